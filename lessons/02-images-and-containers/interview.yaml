format: 1

worlds:
  alpine: {nodes: 1, age: 5, lines: ["docker pull -q alpine:3.20"]}

questions:
  # https://docs.docker.com/engine/security/
  - id: container-versus-vm
    lesson: images-and-containers
    step: kernel
    topics: [containers-versus-vms]
    ask: {en: "How is a container different from a virtual machine?", zh-Hans: 容器和虚拟机有什么区别？}
    answer:
      en: A VM boots its own kernel on virtual hardware that a hypervisor provides. A container is a process on the host's kernel. Namespaces control what it can see, such as processes, networks and mounts, and cgroups limit its CPU and memory. With no guest OS, containers start faster and pack more densely. The tradeoff is weaker isolation, because a kernel exploit can compromise the whole host. In practice we often use both, and run containers on VMs.
      zh-Hans: 虚拟机通过 Hypervisor 虚拟出硬件，运行自己的内核。容器只是宿主机上的进程，共用宿主机内核，靠 namespace 隔离进程、网络和挂载点，靠 cgroup 限制 CPU 和内存。所以容器启动快、部署密度高，但隔离性较弱，内核漏洞可能危及整台宿主机。生产中经常把容器跑在虚拟机里。
    points:
      - en: A VM has its own kernel; containers share the host's.
        zh-Hans: 虚拟机有独立内核，容器共用宿主机内核
      - en: Namespaces isolate and cgroups limit.
        zh-Hans: namespace 负责隔离，cgroup 负责限制资源
      - en: Containers start faster and have less overhead.
        zh-Hans: 容器启动快、开销小
      - en: VMs isolate more strongly.
        zh-Hans: 虚拟机的隔离性更强
    followUps:
      - ask: {en: "You run an Alpine container on an Ubuntu server. Which kernel handles its system calls?", zh-Hans: "在 Ubuntu 服务器上运行一个 Alpine 容器，容器的系统调用由哪个内核处理？"}
        right: {en: "The kernel of the Ubuntu server itself", zh-Hans: "Ubuntu 服务器的内核"}
        wrong:
          - {en: "The kernel in the Alpine image", zh-Hans: "Alpine 镜像里的内核"}
          - {en: "A small guest kernel that Docker boots", zh-Hans: "Docker 启动的精简内核"}
        explain: {en: "A container is a process on the host's kernel. The image supplies files, and no guest kernel boots.", zh-Hans: "容器就是宿主机内核上的进程。镜像只提供文件，不会另外启动内核。"}
      - ask: {en: "You have to run untrusted code from several customers on one server. Which setup isolates them best?", zh-Hans: "你要在一台服务器上运行多个客户的不可信代码。哪种方案隔离性最好？"}
        right: {en: "A virtual machine for each", zh-Hans: "每个客户一台虚拟机"}
        wrong:
          - {en: "A container for each", zh-Hans: "每个客户一个容器"}
          - {en: "They're equally strong", zh-Hans: "隔离性都一样"}
        explain: {en: "One kernel exploit in a container puts the host and every other container at risk. Code in a VM also has to get past the hypervisor.", zh-Hans: "容器里的一个内核漏洞，就会危及宿主机和其他所有容器。虚拟机里的代码还得再突破 Hypervisor。"}
    next:
      ask: {en: "What happens when a container reaches its memory or CPU limit?", zh-Hans: 容器达到内存或 CPU 限制时会怎样？}
      answer:
        en: At the CPU limit, it's throttled. At the memory limit, the kernel tries to reclaim memory, and then OOM-kills a process in the container. If that's the main process, the container exits with code 137.
        zh-Hans: 达到 CPU 限制会被限流。达到内存限制时，内核先尝试回收内存，仍不够就触发 OOM，杀掉容器里的进程。如果被杀的是主进程，容器的退出码就是 137。
    show:
      world: alpine
      run: [uname -r, "docker run --rm alpine:3.20 uname -r", "docker run --rm alpine:3.20 ps"]
      words:
        en: The container reports the host's kernel, but sees only its own process.
        zh-Hans: 容器的内核版本和宿主机相同，但只能看到自己的进程。

  # https://docs.docker.com/build/cache/
  - id: layers-and-cache
    lesson: images-and-containers
    step: layers
    topics: [image-layers]
    ask: {en: "How do image layers and the build cache work?", zh-Hans: 镜像分层和构建缓存的原理是什么？}
    answer:
      en: Each instruction that changes files produces a read-only layer. At run time, a union filesystem such as OverlayFS stacks the layers and adds a copy-on-write layer for the container. Images share identical layers, which saves disk space and pull time. During a build, Docker reuses a step if the instruction and its inputs haven't changed, and one cache miss reruns every later step in that stage. So I copy the dependency list and install dependencies before I copy the source code.
      zh-Hans: 每条改动文件的指令生成一个只读层。运行时由 OverlayFS 这样的联合文件系统把各层叠加起来，再加一个写时复制的可写层。相同的层可以在镜像之间共用。构建时，指令和输入都没变就命中缓存；某一步失效，同一阶段的后续步骤都要重做。所以我会先复制依赖清单、安装依赖，最后再复制源码。
    points:
      - en: Layers are read-only and shared between images.
        zh-Hans: 镜像层只读，可在镜像之间共用
      - en: A container adds a copy-on-write layer.
        zh-Hans: 容器另有写时复制的可写层
      - en: A cache miss invalidates the later steps.
        zh-Hans: 一步缓存失效，后续步骤都会失效
      - en: Install dependencies before copying code.
        zh-Hans: 先安装依赖，再复制代码
    followUps:
      - ask: {en: "A Dockerfile has `COPY . .` and then `RUN npm ci`. You edit one source file and rebuild. Which of the two steps run?", zh-Hans: "Dockerfile 里先是 `COPY . .`，然后是 `RUN npm ci`。改动一个源文件后重新构建，哪些步骤会重新执行？"}
        step: cache
        right: {en: "Both, because COPY's input changed", zh-Hans: "COPY 的输入变了，两步都执行"}
        wrong:
          - {en: "COPY, while RUN stays cached", zh-Hans: "只执行 COPY，RUN 仍命中缓存"}
          - {en: "Neither, since the Dockerfile is unchanged", zh-Hans: "Dockerfile 没变，都命中缓存"}
        explain: {en: "The edit changes the input of COPY, and a cache miss reruns every later step. Install dependencies before you copy the source.", zh-Hans: "文件改动使 COPY 的输入变了，而一步缓存失效，后面的步骤都要重做。所以应当先装依赖，再复制源码。"}
      - ask: {en: "Ten containers start from one 500 MB image and write nothing. About how much disk space do they take with the image?", zh-Hans: "用一个 500 MB 的镜像启动 10 个容器，都不写文件。连同镜像大约占多少磁盘空间？"}
        right: {en: "500 MB", zh-Hans: "500 MB"}
        wrong:
          - {en: "1 GB", zh-Hans: "1 GB"}
          - {en: "5.5 GB", zh-Hans: "5.5 GB"}
        explain: {en: "The read-only layers are shared. Each container adds only its own writable layer, which starts empty.", zh-Hans: "只读层是共享的。每个容器只多出自己的可写层，而可写层一开始是空的。"}
    next:
      ask: {en: "Where should a container keep data that has to last?", zh-Hans: 需要持久保存的数据应该放在哪里？}
      answer:
        en: In a volume, because the writable layer is deleted with the container. Docker manages a volume's storage, whereas a bind mount exposes a host path that I choose.
        zh-Hans: 放在数据卷里，因为可写层会随容器删除。数据卷的存储由 Docker 管理，绑定挂载则是直接挂载指定的宿主机路径。
    show:
      world:
        nodes: 1
        age: 5
        files:
          - {path: app/Dockerfile, text: "FROM alpine:3.20\nRUN touch /dependencies\nCOPY code /code\n"}
          - {path: app/code, text: "one\n"}
        lines:
          - docker build -q -t app app
      run:
        - echo two > app/code
        - docker build --progress=plain -t app app 2>&1 | grep -E 'RUN|COPY|CACHED'
      words:
        en: Only the code changed, so the RUN step came from the cache and COPY ran again.
        zh-Hans: 只有代码变了，所以 RUN 命中缓存，只有 COPY 重新执行。

  # https://docs.docker.com/reference/dockerfile/#understand-how-cmd-and-entrypoint-interact
  - id: cmd-versus-entrypoint
    lesson: images-and-containers
    step: cmd
    topics: [cmd-versus-entrypoint]
    ask: {en: "What's the difference between CMD and ENTRYPOINT?", zh-Hans: CMD 和 ENTRYPOINT 有什么区别？}
    answer:
      en: ENTRYPOINT is the executable, and CMD supplies its default arguments. Without an ENTRYPOINT, CMD is the whole command. Arguments after the image name in docker run replace CMD, whereas replacing ENTRYPOINT takes the --entrypoint flag. I write both in exec form, as JSON arrays, so that the application runs as PID 1 and receives SIGTERM. In shell form, ENTRYPOINT ignores CMD, and the shell may not forward signals.
      zh-Hans: ENTRYPOINT 指定程序，CMD 提供默认参数；没有 ENTRYPOINT 时，CMD 就是完整的命令。docker run 镜像名之后的参数会覆盖 CMD，覆盖 ENTRYPOINT 则要用 --entrypoint。我一般都写成 exec 格式，让应用作为 1 号进程收到 SIGTERM。shell 格式的 ENTRYPOINT 会忽略 CMD，还可能不转发信号。
    points:
      - en: ENTRYPOINT is the executable and CMD its default arguments.
        zh-Hans: ENTRYPOINT 是程序，CMD 是默认参数
      - en: Arguments to docker run replace CMD.
        zh-Hans: docker run 的参数会覆盖 CMD
      - en: Exec form lets the application receive signals.
        zh-Hans: exec 格式让应用能收到信号
    followUps:
      - ask: {en: "The image `greet` has `ENTRYPOINT [\"echo\"]` and `CMD [\"hello\"]`. What does `docker run greet date` print?", zh-Hans: "镜像 `greet` 设置了 `ENTRYPOINT [\"echo\"]` 和 `CMD [\"hello\"]`。`docker run greet date` 输出什么？"}
        right: {en: "The word \"date\"", zh-Hans: "单词 date"}
        wrong:
          - {en: "The words \"hello date\"", zh-Hans: "hello date 两个单词"}
          - {en: "The current date", zh-Hans: "当前日期"}
          - {en: "The word \"hello\"", zh-Hans: "单词 hello"}
        explain: {en: "Arguments after the image name replace CMD and leave ENTRYPOINT alone, so the container runs `echo date`.", zh-Hans: "镜像名后面的参数替换 CMD，不影响 ENTRYPOINT，所以容器执行的是 `echo date`。"}
      - ask: {en: "An image has `ENTRYPOINT echo hi`, in shell form, and `CMD [\"there\"]`. What does the container print?", zh-Hans: "镜像里是 shell 形式的 `ENTRYPOINT echo hi`，以及 `CMD [\"there\"]`。容器输出什么？"}
        step: entrypoint
        right: {en: "\"hi\", because CMD is ignored", zh-Hans: "hi，因为 CMD 被忽略"}
        wrong:
          - {en: "\"hi there\", with CMD appended", zh-Hans: "hi there，CMD 追加在后面"}
          - {en: "\"there\", because CMD wins", zh-Hans: "there，以 CMD 为准"}
        explain: {en: "A shell-form ENTRYPOINT ignores CMD. Write it as a JSON array to pass CMD as arguments.", zh-Hans: "shell 形式的 ENTRYPOINT 会忽略 CMD。要把 CMD 当作参数传入，应写成 JSON 数组。"}
      - ask: {en: "In a pod, which field replaces the image's ENTRYPOINT?", zh-Hans: "在 Pod 里，哪个字段会替换镜像的 ENTRYPOINT？"}
        right: {en: "`command`", zh-Hans: "`command`"}
        wrong:
          - {en: "`args`", zh-Hans: "`args`"}
          - {en: "`entrypoint`", zh-Hans: "`entrypoint`"}
        explain: {en: "The names don't line up: `command` replaces ENTRYPOINT, and `args` replaces CMD.", zh-Hans: "名称并不对应：`command` 替换的是 ENTRYPOINT，`args` 替换的是 CMD。"}
    next:
      ask: {en: "How do you override them in Kubernetes?", zh-Hans: 在 Kubernetes 里怎么覆盖这两项？}
      answer:
        en: The container's command field overrides ENTRYPOINT, and args overrides CMD. If you set only command, the image's CMD is ignored too.
        zh-Hans: 容器的 command 字段覆盖 ENTRYPOINT，args 覆盖 CMD。如果只写 command，镜像的 CMD 也会被忽略。
    show:
      world:
        nodes: 1
        age: 5
        files: [{path: greet/Dockerfile, text: "FROM alpine:3.20\nENTRYPOINT [\"echo\", \"Hello,\"]\nCMD [\"world\"]\n"}]
        lines: [docker build -q -t greet greet]
      run: [cat greet/Dockerfile, docker run --rm greet, docker run --rm greet Ada]
      words:
        en: The argument replaced CMD, and ENTRYPOINT stayed the same.
        zh-Hans: 参数替换了 CMD，ENTRYPOINT 保持不变。

  # https://docs.docker.com/build/building/best-practices/#add-or-copy
  - id: copy-versus-add
    lesson: images-and-containers
    step: copy-or-add
    topics: [copy-versus-add]
    ask: {en: "What's the difference between COPY and ADD?", zh-Hans: COPY 和 ADD 有什么区别？}
    answer:
      en: Both put files in the image. COPY just copies them, from the build context or, with --from, from another stage or image. ADD also unpacks local tar archives automatically, and it can fetch URLs and Git repositories. I default to COPY because it's predictable. I use ADD when I really want to unpack an archive, or to download a file and verify it with --checksum.
      zh-Hans: 两条指令都能把文件放进镜像。COPY 只做复制，来源是构建上下文，加 --from 也可以是其他阶段或镜像。ADD 还会自动解开本地的 tar 包，并支持 URL 和 Git 仓库。我默认用 COPY，因为行为明确；确实需要解压，或者要下载文件并用 --checksum 校验时，才用 ADD。
    points:
      - en: COPY copies files unchanged.
        zh-Hans: COPY 原样复制文件
      - en: ADD unpacks local tar archives and fetches URLs.
        zh-Hans: ADD 会解开本地 tar 包，还能下载 URL
      - en: Prefer COPY because it's predictable.
        zh-Hans: 优先用行为明确的 COPY
    followUps:
      - ask: {en: "A Dockerfile has `COPY app.tar.gz /opt/`. What ends up in /opt?", zh-Hans: "Dockerfile 里有一行 `COPY app.tar.gz /opt/`。/opt 里会有什么？"}
        right: {en: "The unchanged archive", zh-Hans: "原样的压缩包"}
        wrong:
          - {en: "The unpacked files", zh-Hans: "解压后的文件"}
          - {en: "The archive and the unpacked files", zh-Hans: "压缩包和解压后的文件"}
        explain: {en: "COPY copies files as they are. It's ADD that unpacks a local tar archive.", zh-Hans: "COPY 原样复制文件。会自动解压本地 tar 包的是 ADD。"}
      - ask: {en: "A Dockerfile uses ADD with the URL of a .tar.gz file, and no flags. What ends up in the image?", zh-Hans: "Dockerfile 用 ADD 添加一个 .tar.gz 文件的 URL，不带任何选项。镜像里得到什么？"}
        right: {en: "The archive, still packed", zh-Hans: "未解压的压缩包"}
        wrong:
          - {en: "The extracted files", zh-Hans: "解压后的文件"}
          - {en: "A link to the file", zh-Hans: "指向文件的链接"}
        explain: {en: "By default, ADD unpacks local tar archives, but not those that it downloads.", zh-Hans: "默认情况下，ADD 只解压本地的 tar 包，不解压下载的文件。"}
    next:
      ask: {en: "Does ADD unpack every archive?", zh-Hans: 所有压缩包 ADD 都会解压吗？}
      answer:
        en: No. It unpacks local tar archives, compressed or not. It doesn't unpack zip files, and by default it doesn't unpack downloads.
        zh-Hans: 不是。ADD 解开的是本地的 tar 包，压缩与否都可以。zip 文件不会解压，从 URL 下载的文件默认也不解压。
    show:
      world:
        nodes: 1
        age: 5
        files:
          - {path: theme/Dockerfile, text: "FROM alpine:3.20\nCOPY theme.tar.gz /copied/\nADD theme.tar.gz /added/\n"}
          - {path: theme/style.css, text: "h1 { color: teal; }\n"}
        lines: [tar czf theme/theme.tar.gz -C theme style.css, docker build -q -t theme theme]
      run: [cat theme/Dockerfile, docker run --rm theme find /copied /added -type f]
      words:
        en: COPY kept the archive as it was, and ADD unpacked it.
        zh-Hans: COPY 保留了压缩包，ADD 则自动解压了。

  # https://docs.docker.com/build/building/best-practices/ and https://docs.docker.com/build/building/secrets/
  - id: smaller-images
    lesson: images-and-containers
    step: multi-stage
    topics: [smaller-images]
    ask: {en: "How do you make an image smaller?", zh-Hans: 如何减小镜像体积？}
    answer:
      en: I start with docker history to see which layers are big. The largest gain usually comes from a multi-stage build, where I compile in one stage and copy only the artifact into a slim, Alpine or distroless base. Then I install only runtime dependencies, and clean up package caches in the same RUN that creates them, because deleting files in a later layer saves nothing. Finally, a .dockerignore file keeps things like .git out of the build context.
      zh-Hans: 我会先用 docker history 看哪些层最大。收益最大的通常是多阶段构建：在前一个阶段编译，只把产物复制到 slim、Alpine 或 distroless 基础镜像里。其次是只装运行时依赖，并在同一条 RUN 里清理缓存，因为在后面的层里删除文件不会减小体积。最后用 .dockerignore 排除 .git 等无关文件。
    points:
      - en: Use a multi-stage build.
        zh-Hans: 使用多阶段构建
      - en: Choose a small base image.
        zh-Hans: 选择精简的基础镜像
      - en: Clean up in the same RUN instruction.
        zh-Hans: 在同一条 RUN 里清理临时文件
      - en: Exclude unneeded files with .dockerignore.
        zh-Hans: 用 .dockerignore 排除无关文件
    followUps:
      - ask: {en: "One RUN step downloads a 200 MB file, and the next RUN step deletes it. How much do the two add to the image?", zh-Hans: "一条 RUN 下载了 200 MB 的文件，下一条 RUN 把文件删掉。这两步让镜像增大多少？"}
        step: deleted-file
        right: {en: "About 200 MB", zh-Hans: "约 200 MB"}
        wrong:
          - {en: "Almost nothing", zh-Hans: "几乎不增大"}
          - {en: "About 400 MB", zh-Hans: "约 400 MB"}
        explain: {en: "The file is still in the earlier layer, and the later layer just hides it. Download and delete in the same RUN.", zh-Hans: "文件还在前一层里，后一层只是把文件遮住了。下载和删除要写在同一条 RUN 里。"}
      - ask: {en: "In a multi-stage build, the first stage installs a 600 MB compiler. The last stage copies one binary from it. What does the image contain?", zh-Hans: "多阶段构建中，第一个阶段安装了 600 MB 的编译器，最后一个阶段从中复制一个二进制文件。镜像里有什么？"}
        right: {en: "The last stage's base and the binary", zh-Hans: "最后阶段的基础镜像和二进制文件"}
        wrong:
          - {en: "The layers of both stages", zh-Hans: "两个阶段的所有层"}
          - {en: "The compiler too, but compressed", zh-Hans: "二进制文件和压缩后的整套编译器"}
        explain: {en: "Only the final stage's layers are in the image. Earlier stages stay behind in the build cache.", zh-Hans: "镜像只包含最后一个阶段的层，前面的阶段只留在构建缓存里。"}
    next:
      ask: {en: "A Dockerfile copies in a private key and deletes it in a later step. Is that safe?", zh-Hans: Dockerfile 先复制了私钥，又在后面的步骤里删除，这样安全吗？}
      answer:
        en: No. Anyone who can pull the image can extract the key from the earlier layer. I'd rotate the key and use a build secret, with `RUN --mount=type=secret`.
        zh-Hans: 不安全。只要能拉取镜像，就能从前面的层里提取私钥。应该更换私钥，并改用 `RUN --mount=type=secret` 在构建时临时挂载。
    show:
      world:
        nodes: 1
        age: 5
        files: [{path: cleanup/Dockerfile, text: "FROM alpine:3.20\nRUN dd if=/dev/zero of=/download bs=1M count=2\nRUN rm /download\n"}]
        lines: [docker build -q -t cleanup cleanup]
      run: ["docker history cleanup | grep -oE '(RUN|ADD).*B'"]
      words:
        en: The file was deleted, but the layer that created it is still part of the image.
        zh-Hans: 文件虽然删除了，生成这个文件的那一层仍在镜像里。

  # https://man7.org/linux/man-pages/man7/namespaces.7.html
  - id: kernel-isolation
    lesson: images-and-containers
    step: cgroups
    topics: [kernel-isolation]
    ask:
      en: How does Linux isolate a container?
      zh-Hans: Linux 靠什么隔离容器？
    answer:
      en: "A container is an ordinary process with three kinds of restrictions. Namespaces decide what it can see: its own process IDs, network stack, mounts and hostname, and optionally its own users. Cgroups decide how much it can use, such as CPU, memory and the number of processes. Capabilities, seccomp and AppArmor or SELinux restrict what it can ask the kernel to do. The kernel is still shared, so for untrusted code I'd add a sandbox such as gVisor or Kata Containers."
      zh-Hans: 容器就是加了三类限制的普通进程。namespace 决定能看到什么，包括进程号、网络、挂载点和主机名；cgroup 决定能用多少 CPU、内存和进程数；capability、seccomp 和 SELinux 限制能让内核做什么。内核仍然是共享的，所以运行不可信的代码时，我会再用 gVisor 或 Kata 这类安全容器。
    points:
      - en: Namespaces control what a process can see.
        zh-Hans: namespace 决定进程能看到什么
      - en: Cgroups limit what it can use.
        zh-Hans: cgroup 限制资源用量
      - en: Capabilities and seccomp restrict what it can do.
        zh-Hans: capability 和 seccomp 限制权限
      - en: The kernel is shared.
        zh-Hans: 内核是共享的
    followUps:
      - ask: {en: "A container can't see the host's processes, but it can use up the host's memory. What's missing?", zh-Hans: "某个容器看不到宿主机的进程，却能耗尽宿主机的内存。缺的是什么？"}
        right: {en: "A cgroup limit", zh-Hans: "cgroup 限制"}
        wrong:
          - {en: "Another namespace", zh-Hans: "再加一种命名空间"}
          - {en: "A seccomp profile", zh-Hans: "seccomp 配置"}
        explain: {en: "Namespaces control what a process sees, and seccomp controls which system calls it makes. How much it uses is up to cgroups.", zh-Hans: "命名空间管能看到什么，seccomp 管能发起哪些系统调用，能用多少资源则由 cgroup 决定。"}
      - ask: {en: "With Docker Engine's default settings on Linux, a container's process runs as UID 0. Which user is it on the host?", zh-Hans: "Linux 上的 Docker Engine 使用默认设置，容器进程以 UID 0 运行。这个进程在宿主机上是哪个用户？"}
        study: false
        right: {en: "Root, with fewer capabilities", zh-Hans: "root，但 capability 更少"}
        wrong:
          - {en: "An unprivileged, remapped user", zh-Hans: "重新映射后的普通用户"}
          - {en: "The user who ran docker", zh-Hans: "执行 docker 命令的用户"}
        explain: {en: "User namespaces are optional and off by default. Dropped capabilities and seccomp are what restrict that root.", zh-Hans: "用户命名空间是可选的，默认不启用。限制这个 root 的是被去掉的 capability 和 seccomp。"}
    next:
      ask:
        en: Is root in a container root on the host?
        zh-Hans: 容器里的 root 就是宿主机的 root 吗？
      answer:
        en: By default it's the same user ID, with fewer capabilities. A user namespace maps it to an unprivileged ID on the host.
        zh-Hans: 默认是同一个 UID，只是 capability 更少。启用 user namespace 后，才会映射为宿主机上的普通用户。
    show:
      world: alpine
      run:
        - docker run --rm --hostname box alpine:3.20 sh -c 'hostname; ps'
        - docker run --rm --memory 64m alpine:3.20 cat /sys/fs/cgroup/memory.max
      words:
        en: Namespaces give the container its own hostname and process IDs, and its cgroup holds the memory limit.
        zh-Hans: namespace 让容器有自己的主机名和进程号，内存上限则记录在 cgroup 里。

  # https://docs.docker.com/engine/storage/
  - id: docker-volumes
    lesson: images-and-containers
    step: volumes
    topics: [docker-volumes]
    ask:
      en: How do you persist data in Docker?
      zh-Hans: Docker 如何持久化数据？
    answer:
      en: A container's writable layer is deleted with the container, so data has to go in a mount. A named volume is managed by Docker and outlives any container, which makes it my default for databases. A bind mount maps a host path into the container. That's handy for source code and configuration, but it depends on the host's layout and permissions. There's also tmpfs, for scratch data in memory. A local volume lives on one host, so it still needs backups.
      zh-Hans: 容器的可写层会随容器删除，所以数据要放在挂载的卷或目录里。命名数据卷由 Docker 管理，生命周期独立于容器，数据库我默认用数据卷。绑定挂载把宿主机目录映射进容器，适合源码和配置，但依赖宿主机的目录结构和权限。临时数据可以用内存里的 tmpfs。本地数据卷只在一台机器上，仍然要备份。
    points:
      - en: The writable layer is deleted with the container.
        zh-Hans: 可写层随容器删除
      - en: Docker manages volumes, which outlive containers.
        zh-Hans: 数据卷由 Docker 管理，独立于容器
      - en: A bind mount maps a host path.
        zh-Hans: 绑定挂载映射宿主机路径
    followUps:
      - ask: {en: "A container writes to a named volume at /data, and also to /cache. You remove it and start a new one with the same volume. Which files are there?", zh-Hans: "容器往挂在 /data 的具名卷和 /cache 目录都写了文件。删除容器，再挂同一个卷启动新容器，哪些文件还在？"}
        right: {en: "Those in /data", zh-Hans: "/data 里的"}
        wrong:
          - {en: "Those in both directories", zh-Hans: "两个目录里的都在"}
          - {en: "None from either directory", zh-Hans: "两个目录里的都没了"}
        explain: {en: "A named volume outlives its containers. /cache was in the writable layer, which is deleted with the container.", zh-Hans: "具名卷不随容器删除。/cache 在可写层里，会和容器一起删除。"}
      - ask: {en: "A database keeps its files in a named volume with the default driver. The host's disk fails. Where is the data?", zh-Hans: "数据库把文件放在使用默认驱动的命名数据卷里。宿主机磁盘损坏后，数据在哪里？"}
        study: false
        right: {en: "Lost, unless you have a backup", zh-Hans: "丢了，除非有备份"}
        wrong:
          - {en: "In the registry, with the image", zh-Hans: "和镜像一起保存在镜像仓库"}
          - {en: "On the other Docker hosts", zh-Hans: "在其他 Docker 宿主机上"}
        explain: {en: "A local volume outlives containers, but it's a directory on one host. Nothing replicates it.", zh-Hans: "本地数据卷不随容器删除，但只是一台宿主机上的目录，没有任何副本。"}
    next:
      ask:
        en: What happens to files that the image has at the mount point?
        zh-Hans: 镜像在挂载点下原有的文件会怎样？
      answer:
        en: Docker copies them into an empty volume by default. A bind mount, or a volume that already has data, just hides them.
        zh-Hans: 如果是空的数据卷，Docker 默认会把这些文件复制进去。绑定挂载和已有数据的卷则会遮住这些文件。
    show:
      world: alpine
      run:
        - docker run --rm -v notes:/data alpine:3.20 sh -c 'echo kept > /data/note'
        - docker run --rm -v notes:/data alpine:3.20 cat /data/note
      words:
        en: The first container was removed, and the second one read its file from the volume.
        zh-Hans: 第一个容器已经删除，第二个容器仍能从数据卷里读到文件。

  # https://docs.docker.com/engine/network/drivers/
  - id: docker-network-modes
    lesson: images-and-containers
    study: false
    topics: [docker-network-modes]
    ask:
      en: What network modes does Docker have?
      zh-Hans: Docker 有哪几种网络模式？
    answer:
      en: The default is bridge. The container gets a private address behind the host's NAT, and I publish ports to reach it from outside. In host mode, it uses the host's network stack, so there's no port mapping, and ports can conflict. With none, it only has loopback. Container mode joins another container's network namespace, which is how a pod works. Across hosts there are overlay and macvlan. For an application, I create a user-defined bridge, because it resolves container names.
      zh-Hans: 默认是 bridge：容器使用私有地址，出站走 NAT，外部访问靠端口映射。host 模式直接使用宿主机的网络栈，不用映射，但端口可能冲突。none 只有回环接口。container 模式加入另一个容器的网络命名空间，Pod 也是这个原理。跨主机还有 overlay 和 macvlan。部署应用时我会建自定义网桥，因为可以按容器名解析。
    points:
      - en: Bridge is the default, with NAT and published ports.
        zh-Hans: 默认是 bridge，使用 NAT 和端口映射
      - en: Host mode uses the host's network stack.
        zh-Hans: host 模式使用宿主机的网络栈
      - en: None has only loopback.
        zh-Hans: none 只有回环接口
      - en: Container mode shares another container's network.
        zh-Hans: container 模式共用另一个容器的网络
    followUps:
      - ask: {en: "On a Linux host, two containers use `--network host`, and both try to listen on 0.0.0.0:80. What happens?", zh-Hans: "Linux 主机上有两个容器都使用 `--network host`，并且都要监听 0.0.0.0:80。会怎样？"}
        right: {en: "The second finds the port in use", zh-Hans: "第二个容器发现端口已被占用"}
        wrong:
          - {en: "Each listens on its own IP address", zh-Hans: "各自监听自己的 IP 地址"}
          - {en: "Docker maps the second to a free port", zh-Hans: "Docker 给第二个容器映射空闲端口"}
        explain: {en: "In host mode, both use the host's network stack. They have no addresses of their own, and there's no port mapping.", zh-Hans: "host 模式下两个容器都用宿主机的网络栈，没有自己的地址，也没有端口映射。"}
      - ask: {en: "Two containers start with no `--network` flag. How can one reach the other?", zh-Hans: "两个容器启动时都没有指定 `--network`。一个容器怎样才能访问另一个？"}
        right: {en: "By its IP address", zh-Hans: "通过 IP 地址"}
        wrong:
          - {en: "By its container name", zh-Hans: "通过容器名称"}
          - {en: "At localhost", zh-Hans: "通过 localhost"}
        explain: {en: "The default bridge connects them but doesn't resolve names. A user-defined bridge does.", zh-Hans: "默认网桥能让两个容器互通，但不解析名称。自定义网桥才会解析。"}
    next:
      ask:
        en: Why can't two containers on the default bridge find each other by name?
        zh-Hans: 默认网桥上的两个容器，为什么不能用名字互访？
      answer:
        en: Docker's embedded DNS server only serves user-defined networks. Compose creates one for each project, so service names work there.
        zh-Hans: Docker 内置的 DNS 只对自定义网络生效。Compose 会给每个项目创建自定义网络，所以服务名可以直接用。
    show:
      world: alpine
      run:
        - docker network ls
        - docker run --rm alpine:3.20 ip addr | grep 'inet '
        - docker run --rm --network none alpine:3.20 ip addr | grep 'inet '
      words:
        en: On the bridge, the container has a private address. With none, it only has loopback.
        zh-Hans: 使用 bridge 时容器有一个私有地址，使用 none 时只有回环地址。
