format: 1
topic: images
lesson: images-and-containers

tasks:
  # https://docs.docker.com/engine/containers/resource_constraints/
  - id: container-with-limits
    weight: 4
    step: cgroups
    vars: {name: [cache, sessions, queue], memory: [64, 96, 128], bytes: <memory> * 1048576}
    world: {nodes: 1, age: 5, lines: ["docker pull -q redis:7"]}
    title: {en: Limit a container's resources, zh-Hans: 限制容器的资源}
    ask:
      en: Use Docker to run a background container named `<name>` from `redis:7`. Limit it to <memory> MiB of memory and half a CPU.
      zh-Hans: 用 Docker 在后台运行容器 `<name>`，镜像为 `redis:7`，内存限制为 <memory> MiB，CPU 限制为 0.5 核。
    marks:
      - words: {en: "`<name>` is running `redis:7`", zh-Hans: "`<name>` 正在运行，镜像为 `redis:7`"}
        step: start
        when: [{output: "docker ps -f ancestor=redis:7 --format '{{.Names}}' | grep -x <name>", equals: <name>}]
      - words: {en: Its memory limit is <memory> MiB, zh-Hans: 内存限制为 <memory> MiB}
        when: [{output: docker exec <name> cat /sys/fs/cgroup/memory.max, equals: <bytes>}]
      - words: {en: Its CPU limit is half a CPU, zh-Hans: CPU 限制为 0.5 核}
        when: [{output: "docker exec <name> cat /sys/fs/cgroup/cpu.max | awk '{print $2 - 2 * $1}'", equals: 0}]
    solution: docker run -d --name <name> --memory <memory>m --cpus 0.5 redis:7
    others:
      - ["docker create --name <name> -m <bytes> --cpus=.5 redis:7", docker start <name>]
    attempts:
      - {lines: "docker run -d --name <name> --memory-reservation <memory>m --cpus 0.5 redis:7", earns: 67}
      - {lines: "docker run -d --name <name> -m <memory>m --cpu-shares 512 redis:7", earns: 67}
    explain:
      en: "`--memory` and `--cpus` set hard cgroup limits. `--cpu-shares` only sets a relative weight for when the CPU is busy."
      zh-Hans: "`--memory` 和 `--cpus` 设置的是 cgroup 硬限制；`--cpu-shares` 只是 CPU 繁忙时的相对权重。"

  # https://docs.docker.com/engine/storage/volumes/
  - id: move-data-to-volume
    weight: 6
    step: volumes
    vars: {name: [wiki, notes, blog], word: [draft, agenda, minutes]}
    world:
      nodes: 1
      age: 5
      lines:
        - docker run -d --name <name> nginx:1.27
        - docker exec <name> sh -c 'mkdir /data; echo <word> > /data/page.txt'
    title: {en: Move a container's data to a volume, zh-Hans: 把容器的数据迁移到数据卷}
    ask:
      en: |
        The Docker container `<name>` keeps /data/page.txt in its writable layer.

        - Preserve the file as page.txt at the top level of a volume named `<name>-data`.
        - Replace the container with a running `nginx:1.27` container that has the same name and mounts that volume at /data.
      zh-Hans: |
        Docker 容器 `<name>` 的 /data/page.txt 目前保存在可写层里。

        - 把这个文件保存到数据卷 `<name>-data` 的根目录下，文件名不变。
        - 用 `nginx:1.27` 运行一个同名的新容器来替换旧容器，并把该数据卷挂载到 /data。
    marks:
      - words: {en: The volume holds the original file, zh-Hans: 数据卷里有原来的文件}
        step: writable-layer
        when: [{output: "docker run --rm -v <name>-data:/check nginx:1.27 cat /check/page.txt", equals: <word>}]
      - words: {en: "`<name>` runs `nginx:1.27` with the volume at /data", zh-Hans: "`<name>` 运行 `nginx:1.27`，数据卷挂载在 /data"}
        when:
          # `docker ps -f ancestor` would also accept an image committed from the old container.
          - output: >-
              test "$(docker container inspect -f '{{.Image}}' <name>)" = "$(docker image inspect -f '{{.Id}}' nginx:1.27)" && echo same
            equals: same
          - {output: docker container inspect <name>, path: "[0]", matches: {State: {Status: running}, Mounts: [{Type: volume, Name: <name>-data, Destination: {$anyOf: [/data, /data/]}}]}}
    solution:
      - docker cp <name>:/data/page.txt page.txt
      - docker rm -f <name>
      - docker run -d --name <name> -v <name>-data:/data nginx:1.27
      - docker cp page.txt <name>:/data/page.txt
    others:
      - - docker exec <name> tar -C /data -cf - . | docker run --rm -i -v <name>-data:/data busybox:1.36 tar -C /data -xf -
        - docker rm -f <name>
        - docker run -d --name <name> -v <name>-data:/data nginx:1.27
      - - docker commit <name> backup
        - docker run --rm -v <name>-data:/new backup cp /data/page.txt /new/
        - docker rm -f <name>
        - docker run -d --name <name> --mount src=<name>-data,dst=/data nginx:1.27
    attempts:
      - {lines: [docker rm -f <name>, "docker run -d --name <name> -v <name>-data:/data nginx:1.27"], earns: 50}
      - {lines: [docker cp <name>:/data <name>-data, docker rm -f <name>, "docker run -d --name <name> -v ~/<name>-data:/data nginx:1.27"], earns: 0}
    explain:
      en: You can't add a mount to an existing container. Copy the data out first, for example with `docker cp`, because removing the container deletes its writable layer.
      zh-Hans: 已有的容器不能追加挂载。删除容器会丢掉可写层，所以要先用 `docker cp` 等方式把数据复制出来。

  # https://docs.docker.com/build/building/multi-stage/
  - id: multi-stage-lookup-tool
    weight: 7
    step: shrink
    vars: {name: [prices, lookup, stock], price: [20, 25, 30]}
    world:
      nodes: 1
      age: 5
      files:
        - {path: <name>/generate.py, text: "print(\"hat <price>\")\nprint(\"scarf 15\")\n"}
        - {path: <name>/lookup.sh, text: "grep \"$1\" /prices.txt\n"}
        - path: <name>/Dockerfile
          text: |
            FROM python:3.12
            COPY generate.py lookup.sh /
            RUN python /generate.py > /prices.txt
            CMD ["sh", "/lookup.sh", "hat"]
    title: {en: Build a small command-line image, zh-Hans: 构建精简的命令行工具镜像}
    ask:
      en: |
        Edit `<name>/Dockerfile` and build the image `<name>:2`.

        - The image is under 20 MB, and the build still generates the price list with generate.py.
        - `docker run <name>:2 PRODUCT` prints that product's line from the price list. Without an argument, it prints the line for `hat`.
      zh-Hans: |
        请修改 `<name>/Dockerfile`，构建镜像 `<name>:2`。

        - 镜像小于 20 MB，价格表仍在构建时由 generate.py 生成。
        - `docker run <name>:2 商品名` 输出价格表中该商品所在的行；不带参数时输出 `hat` 所在的行。
    marks:
      - words: {en: The image is under 20 MB and has a generated price list, zh-Hans: 镜像小于 20 MB，价格表在构建时生成}
        step: multi-stage
        when:
          - {output: "docker inspect -f '{{.Size}}' <name>:2 | awk '{print int($1 / 1000000)}'", atMost: 19}
          - {output: "sed -i 's/hat <price>/hat 99/' ~/<name>/generate.py; docker run --rm $(docker build -q ~/<name>)", contains: hat 99}
      - words: {en: "It takes a product as an argument and defaults to hat", zh-Hans: 接受商品名参数，默认为 hat}
        step: entrypoint
        when:
          - {output: "docker run --rm <name>:2", equals: hat <price>}
          - {output: "docker run --rm <name>:2 scarf", equals: scarf 15}
    solution:
      - sed -i -e 's/^FROM.*/& AS build/' -e '/^CMD/d' <name>/Dockerfile
      - printf 'FROM alpine:3.20\nCOPY --from=build /prices.txt /lookup.sh /\n' >> <name>/Dockerfile
      - printf 'ENTRYPOINT ["sh", "/lookup.sh"]\nCMD ["hat"]\n' >> <name>/Dockerfile
      - docker build -t <name>:2 <name>
    others:
      - - printf 'FROM busybox:1.36\nCOPY --from=0 /prices.txt /\nCOPY lookup.sh /bin/\nENTRYPOINT ["sh", "/bin/lookup.sh"]\nCMD ["hat"]\n' >> <name>/Dockerfile
        - docker build -t <name>:2 <name>
    attempts:
      - lines:
          - printf 'ENTRYPOINT ["sh", "/lookup.sh"]\nCMD ["hat"]\n' >> <name>/Dockerfile
          - docker build -t <name>:2 <name>
        earns: 50
      - lines:
          - printf 'hat <price>\nscarf 15\n' > <name>/prices.txt
          - printf 'FROM alpine:3.20\nCOPY prices.txt lookup.sh /\nENTRYPOINT ["sh", "/lookup.sh"]\nCMD ["hat"]\n' > <name>/Dockerfile
          - docker build -t <name>:2 <name>
        earns: 50
    explain:
      en: Generate the list in a Python stage and copy it into a small final stage. Put the script in `ENTRYPOINT` and the default product in `CMD`.
      zh-Hans: 在 Python 阶段生成价格表，再复制到精简的最终阶段。脚本写在 `ENTRYPOINT` 里，默认商品写在 `CMD` 里。
