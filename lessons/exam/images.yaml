# Exam tasks about images and containers outside a cluster (CKAD). The workstation has Docker.
format: 1
topic: images
lesson: docker-and-kubernetes

tasks:
  - id: build-and-save
    weight: 5
    lesson: images-and-containers
    step: shrink
    vars: {name: [shop, cart, blog], tag: ["1.0", "1.1", "2.0"], word: [hello, welcome, open]}
    world:
      nodes: 1
      age: 5
      files:
        - path: <name>/Dockerfile
          text: |
            FROM nginx:1.27
            COPY index.html /usr/share/nginx/html/
        - path: <name>/index.html
          text: |
            <h1><word></h1>
    title: {en: Build and export an image, zh-Hans: 构建并导出镜像}
    ask:
      en: |
        The directory `~/<name>` contains a Dockerfile. Use Docker to:

        - Build the image `<name>:<tag>` from it.
        - Export the image, including its name and tag, to `~/<name>.tar`.
        - Run a background container named `<name>` from the image, and publish its port 80 on host port 8080.
      zh-Hans: |
        目录 `~/<name>` 下有一个 Dockerfile。请用 Docker 完成以下操作：

        - 用该 Dockerfile 构建镜像 `<name>:<tag>`。
        - 把镜像导出为 `~/<name>.tar`，保留镜像名和标签。
        - 用该镜像在后台运行容器 `<name>`，把容器的 80 端口映射到宿主机的 8080 端口。
    marks:
      - words: {en: "The image `<name>:<tag>` was built from the Dockerfile", zh-Hans: "已用 Dockerfile 构建出镜像 `<name>:<tag>`"}
        step: layers
        when:
          - {output: "docker history --no-trunc <name>:<tag>", contains: COPY index.html}
          - {output: "docker run --rm <name>:<tag> cat /usr/share/nginx/html/index.html", contains: "<h1><word></h1>"}
      - words: {en: "`docker load` restores the image from `<name>.tar`", zh-Hans: "`docker load` 能从 `<name>.tar` 恢复该镜像"}
        when:
          - output: >-
              docker rm -f <name> > /dev/null; docker rmi -f <name>:<tag> > /dev/null;
              docker load -i ~/<name>.tar && docker run --rm <name>:<tag> cat /usr/share/nginx/html/index.html
            contains: "<h1><word></h1>"
      - words: {en: "The container `<name>` runs the image and serves its page on host port 8080", zh-Hans: "容器 `<name>` 运行该镜像，宿主机的 8080 端口能访问到页面"}
        lesson: docker-and-kubernetes
        step: run
        when:
          - {output: "docker ps -f ancestor=<name>:<tag> --format '{{.Names}}' | grep -x <name>", equals: <name>}
          - {output: docker port <name> 80, contains: ":8080"}
          - {output: "curl -s -m 2 localhost:8080", contains: "<h1><word></h1>"}
    solution:
      - docker build -t <name>:<tag> <name>
      - docker save -o <name>.tar <name>:<tag>
      - "docker run -d --name <name> -p 8080:80 <name>:<tag>"
    others:
      - - cd <name>; docker build -t draft .
        - docker tag draft <name>:<tag>
        - docker image save <name>:<tag> > ../<name>.tar
        - "docker create --name <name> -p 127.0.0.1:8080:80 draft && docker start <name>"
    attempts:
      - lines:
          - docker build -t <name>:<tag> <name>
          - "docker run -d --name <name> -p 8080:80 <name>:<tag>"
          - docker export -o <name>.tar <name>
        earns: 67
      - lines:
          - docker pull -q nginx:1.27 && docker tag nginx:1.27 <name>:<tag>
          - docker save -o <name>.tar <name>:<tag>
          - "docker run -d --name <name> -p 8080:80 -v ~/<name>:/usr/share/nginx/html <name>:<tag>"
        earns: 33
    explain:
      en: "`docker save` exports an image with its layers and tags; `docker export` only exports a container's filesystem. In `-p 8080:80`, the host port comes first."
      zh-Hans: "`docker save` 导出的是镜像，包含各层和标签；`docker export` 只导出容器的文件系统。`-p 8080:80` 中，宿主机端口在前，容器端口在后。"

  # https://docs.docker.com/engine/containers/start-containers-automatically/
  - id: container-that-returns
    weight: 4
    lesson: images-and-containers
    step: start
    vars: {name: [clock, ticker, timer], key: [ZONE, MODE, COLOR], value: [north, south, west]}
    world: {nodes: 1, age: 5}
    title: {en: Set a restart policy, zh-Hans: 设置容器的重启策略}
    ask:
      en: |
        Use Docker to run a background container named `<name>` from the image `nginx:1.27`.

        - Set the environment variable `<key>=<value>`.
        - Docker must restart the container whenever it exits, with any exit code. If you stop it manually, it must stay stopped, even after the Docker daemon restarts.
      zh-Hans: |
        用 Docker 在后台运行容器 `<name>`，镜像为 `nginx:1.27`。

        - 设置环境变量 `<key>=<value>`。
        - 容器退出后，无论退出码是多少都要自动重启；但手动停止后要保持停止，即使 Docker 守护进程重启也不再启动。
    marks:
      - words: {en: "`<name>` is running `nginx:1.27` with `<key>=<value>`", zh-Hans: "`<name>` 正在运行，镜像为 `nginx:1.27`，环境变量 `<key>=<value>`"}
        when:
          - &nginx {output: "docker ps -f ancestor=nginx:1.27 --format '{{.Names}}' | grep -x <name>", equals: <name>}
          - {output: docker exec <name> printenv <key>, equals: <value>}
          - {output: docker exec <name> nginx -v, contains: nginx/1.27}
      - words: {en: "It runs with the restart policy `unless-stopped`", zh-Hans: "运行中的容器使用重启策略 `unless-stopped`"}
        when:
          - *nginx
          - {output: docker container inspect <name>, path: "[0]", matches: {HostConfig: {RestartPolicy: {Name: unless-stopped}}}}
    solution: docker run -d --name <name> --restart unless-stopped -e <key>=<value> nginx:1.27
    others:
      - - echo <key>=<value> > vars.env
        - docker run -d --name <name> --env-file vars.env docker.io/library/nginx:1.27
        - docker update --restart unless-stopped <name>
    attempts:
      - {lines: docker run -d --name <name> --restart always -e <key>=<value> nginx:1.27, earns: 50}
      - {lines: docker run -d --name <name> --restart unless-stopped -e <key>=<value> httpd, earns: 0}
      - {lines: [docker pull -q httpd, "docker tag httpd nginx:1.27", "docker run -d --name <name> --restart unless-stopped -e <key>=<value> nginx:1.27"], earns: 50}
    explain:
      en: "Use `--restart unless-stopped`. With `always`, a manually stopped container starts again when the daemon restarts. `on-failure` ignores exit code 0."
      zh-Hans: "应使用 `--restart unless-stopped`。用 `always` 时，手动停止的容器会在守护进程重启后再次启动；用 `on-failure` 时，退出码为 0 的容器不会重启。"

  # https://docs.docker.com/engine/network/drivers/bridge/
  - id: containers-by-name
    weight: 4
    lesson: images-and-containers
    step: namespaces
    vars: {net: [shop, team, lab], app: [web, page, front]}
    world: {nodes: 1, age: 5, lines: ["docker run -d --name <app> nginx:1.27", "docker run -d --name client busybox:1.36 sleep 100000"]}
    title: {en: Connect containers by name, zh-Hans: 让容器通过名称互访}
    ask:
      en: |
        The Docker containers `<app>` and `client` are running. Create a network named `<net>` and connect both containers to it, so that `client` can reach `<app>` by name. Do not recreate either container.

        You can test with `docker exec client wget -T 2 -qO- http://<app>`.
      zh-Hans: |
        Docker 容器 `<app>` 和 `client` 正在运行。请创建网络 `<net>`，把两个容器都接入该网络，使 `client` 能通过容器名访问 `<app>`。不要重建容器。

        可以用 `docker exec client wget -T 2 -qO- http://<app>` 验证。
    marks:
      - words: {en: "The original containers are on `<net>`, and `client` reaches `<app>` by name", zh-Hans: "原有的两个容器都已接入 `<net>`，`client` 能通过容器名访问 `<app>`"}
        when:
          - {output: "docker container inspect -f '{{.Id}}' <app> client", unchanged: true}
          - {output: docker container inspect <app> client, matches: {$every: {NetworkSettings: {Networks: {<net>: {$exists: true}}}}}}
          - {output: "docker exec client wget -T 2 -qO- http://<app>", contains: Welcome to nginx}
    solution:
      - docker network create <net>
      - docker network connect <net> <app>
      - docker network connect <net> client
    others:
      - - docker network create --driver bridge --subnet 172.30.0.0/24 <net>
        - for c in client <app>; do docker network disconnect bridge $c; docker network connect <net> $c; done
    attempts:
      - lines:
          - docker network create <net>
          - docker rm -f <app> client
          - docker run -d --name <app> --network <net> nginx:1.27
          - docker run -d --name client --network <net> busybox:1.36 sleep 100000
        earns: 0
      - lines:
          - docker network create <net>
          - docker exec client sh -c "echo $(docker inspect -f '{{.NetworkSettings.IPAddress}}' <app>) <app> >> /etc/hosts"
        earns: 0
    explain:
      en: Docker's embedded DNS server resolves container names on user-defined networks, but not on the default bridge. `docker network connect` attaches a running container to a network.
      zh-Hans: Docker 内置的 DNS 只在自定义网络上解析容器名，默认的 bridge 网络不支持。`docker network connect` 可以把运行中的容器接入网络。
