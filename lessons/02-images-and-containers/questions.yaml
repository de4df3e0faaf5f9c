format: 1
lesson: images-and-containers

worlds:
  alpine: {nodes: 1, age: 5, lines: ["docker pull -q alpine:3.20"]}

questions:
  - id: kernels-on-a-host
    step: kernel
    source: https://docs.docker.com/get-started/docker-concepts/the-basics/what-is-a-container/
    vars: {many: [3, 4, 5], more: <many> + 1}
    form: number
    ask:
      en: A physical Linux server runs <many> ordinary Docker containers, each from a different distribution's image. How many kernels are running?
      zh-Hans: 一台 Linux 物理机上运行着 <many> 个普通的 Docker 容器，镜像来自不同的发行版。一共有几个内核在运行？
    answer: 1
    wrong: [<many>, {answer: <more>, because: {en: That would be true of VMs., zh-Hans: 虚拟机才是这样。}}]
    explain:
      en: An image supplies a distribution's programs and libraries. All the containers share the host's kernel.
      zh-Hans: 镜像提供的是发行版的程序和库，所有容器共用宿主机的内核。

  - id: isolation-mechanisms
    step: cgroups
    source: [https://man7.org/linux/man-pages/man7/namespaces.7.html, https://man7.org/linux/man-pages/man7/cgroups.7.html]
    form: match
    ask: {en: "What does each kernel feature give a container?", zh-Hans: 这些内核机制分别为容器提供什么？}
    pairs:
      - {left: PID namespace, right: {en: its own process list, zh-Hans: 独立的进程列表}}
      - {left: network namespace, right: {en: its own IP address and ports, zh-Hans: 独立的 IP 地址和端口}}
      - {left: UTS namespace, right: {en: its own hostname, zh-Hans: 独立的主机名}}
      - {left: cgroup, right: {en: CPU and memory limits, zh-Hans: CPU 和内存限制}}
    explain:
      en: Namespaces control what a process can see, and cgroups control how much it can use.
      zh-Hans: namespace 决定进程能看到什么，cgroup 决定进程能用多少资源。

  - id: main-process-pid
    step: namespaces
    world: alpine
    vars: {name: [box, worker, timer]}
    before: ["docker run -d --name <name> alpine:3.20 sleep 3600"]
    form: number
    ask:
      en: You run `docker run -d --name <name> alpine:3.20 sleep 3600`. What PID does `sleep` have inside the container?
      zh-Hans: 执行 `docker run -d --name <name> alpine:3.20 sleep 3600` 之后，`sleep` 在容器里的 PID 是多少？
    answer: {output: "docker exec <name> ps | awk '/sleep/ {print $1}'"}
    wrong: [0, 2]
    explain:
      en: The first process in a PID namespace is PID 1. On the host, the same process has a different PID.
      zh-Hans: PID namespace 里的第一个进程是 1 号进程。同一个进程在宿主机上另有一个 PID。

  - id: memory-limit-exit-code
    step: out-of-memory
    world: alpine
    vars: {limit: [32, 64, 128]}
    form: number
    fails:
      - docker run --name leak --memory <limit>m alpine:3.20 tail /dev/zero
    ask:
      en: A container runs with `--memory <limit>m`, and its main process leaks memory until the kernel steps in. What's the container's exit code?
      zh-Hans: 容器设置了 `--memory <limit>m`，主进程不断泄漏内存，直到内核介入。容器的退出码是多少？
    run: "docker run --name leak --memory <limit>m alpine:3.20 tail /dev/zero"
    answer: {output: "docker inspect -f '{{.State.ExitCode}}' leak"}
    wrong: [1, {answer: 143, because: {en: "143 means SIGTERM, but the OOM killer sends SIGKILL.", zh-Hans: 143 对应 SIGTERM，而 OOM Killer 发送的是 SIGKILL。}}]
    explain:
      en: The OOM killer sends SIGKILL, which is signal 9, and 128 plus 9 is 137.
      zh-Hans: OOM Killer 发送的是 9 号信号 SIGKILL，128 加 9 等于 137。

  - id: steps-that-rerun
    step: cache
    world:
      nodes: 1
      age: 5
      files:
        - {path: app/Dockerfile, text: "FROM alpine:3.20\nCOPY a.txt /\nRUN echo one\nCOPY b.txt /\nRUN echo two\nCOPY c.txt /\nRUN echo three\n"}
        - {path: app/a.txt, text: "a\n"}
        - {path: app/b.txt, text: "b\n"}
        - {path: app/c.txt, text: "c\n"}
      lines: [docker build -q app]
    vars: {file: [a, b, c]}
    form: number
    ask:
      en: |
        You've built this Dockerfile once. Then you change <file>.txt and rebuild.

        ```console
        $ cat app/Dockerfile
        ```

        ? How many `RUN` instructions execute again?
      zh-Hans: |
        这份 Dockerfile 已经构建过一次。现在修改 <file>.txt，再重新构建。

        ```console
        $ cat app/Dockerfile
        ```

        ? 有几条 `RUN` 指令会重新执行？
    run: ["echo changed > app/<file>.txt", "docker build --progress=plain app > build.log 2>&1", "grep -E 'COPY|RUN|CACHED' build.log"]
    answer: {count: "grep -E '[0-9] (one|two|three)$' build.log"}
    wrong: [0]
    explain:
      en: The `COPY` of the changed file misses the cache, and so does every step after it.
      zh-Hans: 复制该文件的 `COPY` 缓存失效，之后的每一步也都会失效。

  - id: cache-friendly-order
    step: cache-order
    source: https://docs.docker.com/build/cache/optimize/#order-your-layers
    form: order
    ask:
      en: Order these instructions so that a code change doesn't reinstall the dependencies.
      zh-Hans: 给这些指令排序，使得修改代码时不必重装依赖。
    items:
      - text: "`FROM python:3.12-slim`"
      - text: "`COPY requirements.txt .`"
      - text: "`RUN pip install -r requirements.txt`"
      - text: "`COPY . .`"
    explain:
      en: With the code copied last, the installation depends only on the base image and requirements.txt.
      zh-Hans: 最后才复制代码，安装依赖这一步就只取决于基础镜像和 requirements.txt。

  - id: deleted-in-later-layer
    step: deleted-file
    source: https://github.com/opencontainers/image-spec/blob/main/layer.md#whiteouts
    vars: {size: [20, 50, 80]}
    form: number
    ask:
      en: One `RUN` downloads a <size> MB file, and the next `RUN` deletes it. About how many megabytes do the two steps add to the image?
      zh-Hans: 一条 `RUN` 下载了 <size> MB 的文件，下一条 `RUN` 又把文件删除。这两步让镜像增大了大约多少 MB？
    answer: <size>
    wrong: [{answer: 0, because: {en: A later layer can only hide the file., zh-Hans: 后面的层只能把文件遮住。}}]
    explain:
      en: The file stays in the layer that created it. Download, use and delete it in a single `RUN`.
      zh-Hans: 文件仍留在下载时生成的那一层里。应该在同一条 `RUN` 里下载、使用并删除。

  - id: add-unpacks
    step: copy-or-add
    source: https://docs.docker.com/reference/dockerfile/#adding-local-tar-archives
    form: choice
    ask: {en: "Which instruction unpacks the archive into /app?", zh-Hans: 哪条指令会把压缩包解压到 /app？}
    choices:
      - {text: "`ADD app.tar.gz /app/`", right: true, synonyms: [ADD local, ADD 本地, ADD app.tar.gz]}
      - {text: "`COPY app.tar.gz /app/`", because: {en: "`COPY` doesn't unpack anything.", zh-Hans: "`COPY` 不会解压。"}, synonyms: [COPY]}
      - {text: "`ADD https://example.com/app.tar.gz /app/`", because: {en: "By default, downloads aren't unpacked.", zh-Hans: 下载的文件默认不解压。}, synonyms: [URL, remote, https, 远程]}
    explain:
      en: "`ADD` unpacks local tar archives automatically. For plain copying, prefer `COPY`."
      zh-Hans: "`ADD` 会自动解开本地的 tar 包。只是复制文件的话，优先用 `COPY`。"

  - id: arguments-replace-cmd
    step: cmd
    vars: {word: [hats, scarves, gloves]}
    world:
      nodes: 1
      age: 5
      files: [{path: app/Dockerfile, text: "FROM alpine:3.20\nENTRYPOINT [\"echo\", \"buy\"]\nCMD [\"socks\"]\n"}]
      lines: [docker build -q -t app app]
    form: choice
    ask:
      en: The image app has `ENTRYPOINT ["echo", "buy"]` and `CMD ["socks"]`. What does `docker run app <word>` print?
      zh-Hans: 镜像 app 设置了 `ENTRYPOINT ["echo", "buy"]` 和 `CMD ["socks"]`。`docker run app <word>` 会输出什么？
    run: docker run app <word>
    choices:
      - {text: buy <word>, when: [{output: docker run app <word>, equals: buy <word>}], right: true, synonyms: [replaces CMD, overrides CMD, 替换 CMD]}
      - {text: buy socks <word>, when: [{output: docker run app <word>, equals: buy socks <word>}], synonyms: [appended, 追加]}
      - {text: buy socks, when: [{output: docker run app <word>, equals: buy socks}], synonyms: [ignored, 忽略]}
    explain:
      en: Arguments after the image name replace `CMD` and are appended to `ENTRYPOINT`.
      zh-Hans: 镜像名之后的参数会替换 `CMD`，接在 `ENTRYPOINT` 后面。

  - id: what-keeps-the-layer
    step: writable-layer
    world: alpine
    before: ["docker run -d --name box alpine:3.20 sleep 3600", "docker exec box touch /note"]
    form: choices
    ask:
      en: You created /note in the container box, which has no volumes. After which of these commands does box still have the file?
      zh-Hans: 容器 box 没有挂载数据卷，你在里面创建了 /note。执行哪些命令之后，box 里仍有这个文件？
    reach: [{output: docker exec box ls /note, equals: /note}]
    choices:
      - {run: docker restart box, right: true, synonyms: [restart]}
      - {run: docker kill box; docker start box, right: true, synonyms: [kill, kill and start]}
      - {run: "docker rm -f box; docker run -d --name box alpine:3.20 sleep 3600", synonyms: [rm, rm and run]}
      - {run: docker pause box; docker unpause box, right: true, synonyms: [pause, unpause]}
    explain:
      en: The writable layer lasts as long as the container does, even while it's stopped. A new container with the same name gets an empty one.
      zh-Hans: 只要容器还在，即使已经停止，可写层也会保留。同名的新容器用的是全新的可写层。

  - id: volume-or-bind-mount
    step: volumes
    world: alpine
    vars: {name: [orders, uploads, reports]}
    form: choice
    ask:
      en: Which command stores /data in a Docker volume named <name>?
      zh-Hans: 哪条命令会把 /data 保存到名为 <name> 的数据卷里？
    reach: [{output: docker volume ls -q, contains: <name>}]
    choices:
      - {run: "docker run -v <name>:/data alpine:3.20", right: true, synonyms: [named volume, 命名卷, "<name>:/data", no ./]}
      - {run: "docker run -v ./<name>:/data alpine:3.20", synonyms: ["./", bind mount, 相对路径]}
      - {run: "docker run --name <name> alpine:3.20", synonyms: ["--name flag", no -v]}
    explain:
      en: A name before the colon means a volume. A path means a bind mount of a host directory.
      zh-Hans: 冒号前面写名称是数据卷，写路径则是绑定挂载宿主机目录。

  - id: final-stage-contents
    step: multi-stage
    world:
      nodes: 1
      age: 5
      files: [{path: app/Dockerfile, text: "FROM alpine:3.20 AS build\nRUN touch /source /binary\n\nFROM alpine:3.20\nCOPY --from=build /binary /\nRUN touch /config\n"}]
      lines: [docker build -q -t app app]
    form: choices
    fails:
      - docker run --rm app ls /source
    ask:
      en: |
        ```console
        $ cat app/Dockerfile
        ```

        ? Which files are in the final image?
      zh-Hans: |
        ```console
        $ cat app/Dockerfile
        ```

        ? 最终的镜像里有哪些文件？
    choices:
      - {text: /source, when: [{output: docker run --rm app ls /source, equals: /source}], synonyms: [source]}
      - {text: /binary, when: [{output: docker run --rm app ls /binary, equals: /binary}], right: true, synonyms: [binary, 二进制]}
      - {text: /config, when: [{output: docker run --rm app ls /config, equals: /config}], right: true, synonyms: [config, 配置]}
    explain:
      en: The image is the last stage. It gets files from the build stage only through `COPY --from`.
      zh-Hans: 最后一个阶段才是镜像，build 阶段的文件只有经过 `COPY --from` 才会带进来。
