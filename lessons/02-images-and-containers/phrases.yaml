# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  kernel:
    The version of Alpine's own kernel: [alpine's, 容器自己的, alpine 的内核, alpine 自己的]
    The same version as on the host: [the host's kernel, shares the kernel, same as host, 宿主机的]
  namespaces:
    A different one: [pid 1, 不一样的号, "1 号", 不一样的]
    The same one: [号一样]
  out-of-memory:
    It slows down.: [it gets throttled, it just gets slower, 卡顿, 变慢]
    The kernel kills it.: ["137", it gets killed, 被 OOM 杀掉, 会被 oom 干掉]
    It borrows the host's free memory.: [takes more from the host]
  deleted-file/download:
    About the same size: [no bigger, 大小差不多]
    About 10 MB bigger: [the file is still in a layer, "10 MB larger", 多 10MB]
  deleted-file/delete:
    "No": ["no, it was removed", 看不到]
    "Yes": [yes it's still there, 看得到, 能看到]
  cache/copy:
    "No, it comes from the cache.": ["no, cached", 走缓存]
    "Yes, it runs again.": [cache is invalidated, reinstalls, 缓存失效, 会重跑]
  copy-or-add:
    style.css: [the extracted file, the css file, unpacked, the extracted css file, 解压, 解压出来的 style.css]
    theme.tar.gz: [the tarball, the archive, 压缩包]
  cmd:
    A list of files: [runs ls, the files, it lists the files, a directory listing, 列出文件]
    "Hello, ls": [输出 hello ls]
  writable-layer/term:
    It exits right away.: [stops immediately, 秒退]
    It keeps running indefinitely.: [一直跑]
    "Docker waits, then kills it.":
      [killed after 10 seconds, sigkill after a timeout, killed after a while, it gets killed after a wait, 过一会被强杀, 等 10 秒后被强杀]
  writable-layer/exited:
    "Yes, it's still there.": [在的]
    "No, it's gone.": [it's lost, 丢了]
  health/unhealthy:
    It restarts the container.: [会重启]
    It just checks again.:
      [nothing, keeps checking, no restart, only marks it unhealthy, "nothing, just checks again later", 不会重启, 继续检查, 过会再检查]
  multi-stage:
    Under 10 MB: [tiny, small, a few MB, less than 10mb, "tiny, under 10 megs", "tiny, just a few MB", 很小, "10MB 以内", 很小，几 MB]
    About 1 GB: [huge, as big as node, around a gig, 很大, "1G 左右"]

questions:
  deleted-in-later-layer:
    "50": ["still about 50 MB, the earlier layer keeps it"]
  add-unpacks:
    ADD app.tar.gz /app/:
      [ADD with the local tarball, ADD from the build context, ADD with the file on disk, ADD without a link, ADD 构建上下文里的包,
       ADD 本机的压缩包, 不带网址的 ADD]
    COPY app.tar.gz /app/: [the plain copy instruction, copying extracts it, COPY untars it, 复制指令, 拷贝那条, COPY 会自动解压]
    "ADD https://example.com/app.tar.gz /app/":
      [ADD with a link, the one that downloads, ADD from the web, 带网址的 ADD, 从网上下载的那条, ADD 加链接]
  arguments-replace-cmd:
    buy socks <word>:
      [it prints buy socks <word>, all three words, "<word> is tacked on after socks", CMD and my argument are concatenated, 三个词都打印,
       参数拼在 socks 后面, CMD 和参数都保留]
    buy <word>:
      ["<word> takes the place of socks", entrypoint plus my argument only, socks is swapped for <word>, 参数覆盖 CMD, socks 被换成 <word>,
       默认参数被顶掉]
    buy socks: [my argument has no effect, just the default output, my argument is discarded, 传的参数不起作用, 还是默认输出, 只用镜像自带的参数]
  volume-or-bind-mount:
    "docker run -v <name>:/data alpine:3.20":
      [不带路径的才是数据卷, "-v with a bare name", "-v without the dot slash", mount by volume name, 具名卷, "-v 后直接写卷名", 不带点斜杠的 -v]
    "docker run -v ./<name>:/data alpine:3.20":
      [带 ./ 的那个, the relative path, mount the host folder, with the dot slash, 绑定挂载, 挂宿主机目录, 带点斜杠的]
    "docker run --name <name> alpine:3.20":
      [just name the container, no mount flag, set the container's name, 只给容器起名, 不加挂载参数, 指定容器名]
  final-stage-contents:
    "/config, /binary": ["binary and config, but not source", "/binary 和 /config 这两个"]
    "/source": [the source code, 源码]
    "/binary": [the executable, 可执行文件]
    "/config": [the settings file, 设置文件]
  what-keeps-the-layer:
    docker restart box: [rebooting the container, 重启容器]
    docker kill box; docker start box: [force stopping then starting it, 强杀后再启动]
    "docker rm -f box; docker run -d --name box alpine:3.20 sleep 3600": [deleting and recreating it, 删掉重建]
    docker pause box; docker unpause box: [freezing and resuming it, 暂停再恢复]

followUps:
  cmd-versus-entrypoint/1:
    "The word \"date\"": [it prints date, 输出 date 这个词]
    The current date: [today's date, 今天的日期]
    "The word \"hello\"": [just hello]
  cmd-versus-entrypoint/2:
    "\"hi\", because CMD is ignored": [just hi, 只输出 hi]
    "\"hi there\", with CMD appended": [hi there, 输出 hi there]
  kernel-isolation/1:
    A cgroup limit: [cgroups]
    Another namespace: [a namespace]
    A seccomp profile: [seccomp]
