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
    ADD app.tar.gz /app/: [ADD with the local tarball]
  arguments-replace-cmd:
    buy socks <word>: [it prints buy socks <word>]
  volume-or-bind-mount:
    "docker run -v <name>:/data alpine:3.20": [不带路径的才是数据卷]
    "docker run -v ./<name>:/data alpine:3.20": [带 ./ 的那个]
  final-stage-contents:
    "/config, /binary": ["binary and config, but not source", "/binary 和 /config 这两个"]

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
