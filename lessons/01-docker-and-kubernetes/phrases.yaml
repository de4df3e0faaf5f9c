# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  own-layer:
    "SALE, as on Friday":
      [the edited page, the edit survives, the change is saved, my edit, the edited version, the modified page, the change stays,
       the change is still there, still says sale, the sale page, "sale, the change is saved in the container", 改过的页面, 修改还在, 我改的, 改过的,
       改完的, 修改后的, 还是显示 SALE, 页面上还是 SALE]
    "Hat shop, as on the original page":
      [the original page, the old page, the edit is lost, the change is lost, it resets, it reverts, the edit is gone, back to the original,
       the image's version, the sale is gone, hat shop again, back to hat shop, the original hat shop page, it goes back to the original page,
       it's back to Hat shop since the edit was lost, 修改没了, 改动丢了, 恢复原样, 镜像里的, 初始页面, 最初的, SALE 没了, 恢复成 hat shop,
       变回 Hat shop 了, 应该是 Hat shop，改动没保存到镜像里]
    "An error, because the file is gone": ["404", not found, the page is missing, broken, it 404s because the file is gone, 打不开, 会出错]
  talking-without:
    "localhost:5678": [localhost, "127.0.0.1", loopback, localhost should work, 走本机回环地址, localhost 就可以]
    "catalog:5678":
      [by name, the service name, the dns name, the container name, its name, catalog, catalog and the port, its container name and port,
       use the name catalog, 用名字, catalog 加端口, 用容器名, 用 catalog, 用容器名 catalog]
    "Neither, until the port is published":
      [publish the port first, expose the port first, needs a port mapping, need -p, neither works, you have to publish the port first,
       you'd have to publish the port first, "none of them, you have to publish it first", 先映射端口, 先暴露端口, 先发布端口, 先开端口,
       端口没映射，都连不上, 端口没发布, 都访问不了, 得先映射端口, 两个都连不上]
  crash/web:
    Docker restarts the container.:
      [docker brings it back, comes back up, restarts automatically, it auto-restarts, it gets restarted, docker brings it back up,
       docker starts it back up, docker brings the same container back up, 自己恢复, 自动恢复, 自动拉起, 自动重启, docker 会把它拉起来,
       docker 会自动把它拉起来]
    Docker creates a new container.: [a fresh one, docker starts a new one, docker replaces it, a new container, 起一个新的]
    Nothing. web stays down until someone starts it.:
      [Nothing. web stays down., "什么也不会发生，web 一直停着。",
       "nothing, no restart policy", nobody restarts it, doesn't come back, stays down, stays stopped, stays exited, stays dead, remains offline,
       nobody notices, down until i wake up, down until i restart it, it just sits there dead, down all night, nothing happens, web remains stopped,
       没人管, 没人重启, 一直挂着, 不会自己起来, 不会恢复, 等我醒来, 没有重启策略, 挂到天亮, 啥都不会发生, 网站一直是挂的]
  many-machines:
    "On server-2, where Docker has restarted it.":
      [the other server, the second server, moves to server-2, the other machine, moves to the second server, moves to the other server,
       on the surviving server, on server 2, docker moves it to server-2, it moves over to the second server, 切到另一台, 另一台机器, 第二台,
       另一台上, 换到 2 号机, 在 server-2 上]
    Nowhere. It stays down.:
      [can't reach, it's gone, it's offline, unavailable, nobody moves it, doesn't move, it died with the server, nowhere, they can't,
       "nowhere, it's down", they can't reach it anywhere, 访问不了, 不会迁移, 服务没了, 没人接手, 哪儿都不行, 哪都访问不到, 没地方能访问,
       顾客在哪儿都打不开]
  same-crash/down:
    The container restarts in the same pod.:
      [restarts in place, the kubelet restarts the container, same pod, it just restarts, pretty sure it just restrats in place, 原地重启,
       kubelet 把容器重启一下]
    A new pod replaces this one.:
      [a new pod is created, it's recreated, the replicaset creates a pod, a fresh pod, starts a new pod, spins up another pod, a replacement,
       it gets replaced, it spins up a new one, a new one gets created, k8s spins up a fresh pod, kubernetes makes a fresh pod,
       a replacement pod gets created, 起一个新的, 补一个, 新建一个, 换个新 Pod, 换一个新的 pod, 再建一个新的 Pod]
  same-plug/not-ready:
    Right away.: [doesn't wait, a few seconds, imediately, 几秒钟, 马上就换]
    After waiting a few minutes.:
      [five minutes, "300 seconds", after a timeout, after a grace period, after a delay, "not right away, it waits", after 5 minutes,
       after a few minutes, it waits a bit first, it waits a while first, 等超时, 不会马上，要等一会, 过几分钟, 五分钟后]
    Only when you tell it to.:
      [manually, never by itself, when I tell it, only if I do it manually, 手动才会换, 要我手动操作, 要我手动下命令, 大概得我手动操作才会换]
  when-not:
    Docker Compose: [compose, compose is enough, "compose, kubernetes is overkill", just use compose, compose 就够了, 用 compose 就够了]
    A three-node Kubernetes cluster: [kubernetes, a cluster, a k8s cluster, go with kubernetes, 上 k8s, 上 k8s 集群]
    "No containers, because they need an orchestrator": [skip containers, bare metal, skip containers altogether, 裸机, 直接装在机器上, 别用容器]
  who-runs-it:
    "Docker, because it built the image.": [用的 docker]
    The kubelet itself.: [kubelet, the kubelet runs them, kubelet 本身]
    Some other program.:
      [containerd, runc, something else, "not docker, something else", a separate runtime, another runtime, "not docker, some other runtime",
       其他程序, 别的运行时, 应该是另外一个东西吧，名字忘了]
  interview:
    It restarts containers that crash.: [automatic restarts, restarting crashed containers, 自动重启, 挂了自动拉起, 崩溃自动重启]
    "When a server fails, it runs the containers on another machine.":
      [handles a machine failing, "a server dies, runs the containers on another one", runs containers on another server, another server,
       machine failure, failover, moves containers to another machine, reschedules, survives a machine failure, high availability, multiple machines,
       across machines, "a node dies, moves the containers", survives losing a server, a server dies it runs the containers on another one,
       failover across machines, It moves workloads off a dead server, 故障转移, 高可用, 跨机器, 多台机器, 换一台机器, 一台机器挂了换一台接着跑,
       迁到别的机器, 容灾, 跨机器故障转移, 机器挂了能在别的机器上重建, 一台机器挂了能换一台接着跑]
    "It builds our images, so we can stop using Docker.": [building images, 帮我们构建镜像]
  rolling-update/extra:
    An old pod is shut down.:
      [an old pod is deleted, an old pod is killed, the old one is scaled down, the old one first, kills an old one, old one goes away,
       an old pod goes away, old one is terminated, it kills one of the old ones first, 先关旧的, 先删旧的, 先停旧的, 先停掉一个旧的, 先删旧 Pod]
    The new pod becomes ready.:
      [the new pod starts, the new pod runs, a new pod is created, the new one first, the new one comes up, "new first, then old", new pod ready,
       the new one starts up first, the new one gets ready first, it waits for the new pod to be ready, 先起新的, 先起新的，再关旧的, 新的先起来,
       新的先就绪, 先等新 Pod 准备好]

questions:
  replaced:
    "4": ["back to 4, the Deployment replaces it", 先是 3 个，然后恢复到 4 个]
  image-not-container:
    "2": ["2 containers, one per run"]
  names-on-networks:
    containers on <net>:
      [only containers on the same network, 只有同一个网络里的容器可以, peers attached to its network, members of its custom bridge,
       whatever joined <net>, 同网的容器, 加入了 <net> 的, 接在同一个自建网桥上的]
    all containers on the host:
      [everything on the machine, any of them regardless of network, every local container, 本机任意容器, 不管在哪个网络都行, 整台机器上的都可以]
  layer-gone:
    "<word>": [还是显示 <word>, my edit survives, the modified version, what I wrote, 修改还在, 改过的页面, 我写进去的内容]
    the original page from the image: [it reverts, the stock index.html, my edit is wiped, 恢复原样, 改动丢了, 默认首页]
  runtime:
    containerd:
      [the node uses containerd, "it's running containerd, not Docker", containerd via CRI, plain containerd, containerd directly,
       底层是 containerd, 通过 CRI 调 containerd, 直接跑 containerd]
    Docker: [the Docker daemon, Moby, Docker via dockershim, Docker 引擎, Docker 守护进程, 底层是 Docker]
  what-stays:
    "the image nginx:1.27, /data/a": [卷里的文件和镜像还在]
    "/data/a": [the mounted data, 挂载目录里的数据]
    "/tmp/b": [the temp file, 临时文件]
    "the image nginx:1.27": [the pulled image, 拉下来的镜像]
  ways-to-end:
    "asks it to exit, and kills it if it hasn't after 10 seconds, kills it immediately, suspends it, stops it, then starts it again in the same container":
      [stop 是先通知再强杀，kill 立即终止，pause 暂停，restart 重新启动]
  published-port:
    "docker run -d -p <port>:80 nginx:1.27":
      [map host <port> to container 80, publish container port 80 as <port>, "<port> outside and 80 inside", 宿主机 <port> 映射到容器 80,
       外面 <port> 里面 80, 主机端口写在冒号前]
    "docker run -d -p 80:<port> nginx:1.27":
      [map host 80 to container <port>, publish container port <port> as 80, "80 outside and <port> inside", 宿主机 80 映射到容器 <port>,
       外面 80 里面 <port>, 容器端口写在冒号前]
    "docker run -d --expose <port> nginx:1.27":
      [just declare the port, the one without -p, no mapping needed, 只声明端口, 不带 -p 的那条, 不用做映射]

followUps:
  what-is-kubernetes/1:
    Creates a new pod on another node: [在别的节点再起一个]
    Migrates the running pod to another node: [live migrates it]
    Stays at two until you redeploy: [就剩两个]
  why-orchestration/1:
    The container is down until its host has power again: [the container is just down, 容器就停了, 等主机恢复才行]
    Docker restarts it on the second host: [在第二台上重启]
  why-orchestration/2:
    A user-defined Docker network: [a custom network]
    An orchestrator with service discovery: [需要编排系统]
  desired-state/1:
    The same three pods: [same pods as before, 还是原来那三个]
    Three new pods in place of the old ones: [three new ones, 全部重建]
    An AlreadyExists error: [already exists error, 报错]
  image-versus-container/1:
    In the first container's writable layer: [writable layer, 可写层]
    "In both, through their shared image": [both containers have it, 两个都有]
    "In the image, once the first one stops": [in the image]
  docker-compose/1:
    Nothing until you scale the service: [nothing, "nothing, you have to scale it yourself", 什么也不做, 要手动扩容]
    Spreads the containers over more hosts: [分散到多台主机]
  docker-compose/2:
    The Docker daemon restarts it: [dockerd restarts it, Docker 会重启它]
    It stays down until the next up: [it stays dead, 一直停着]
