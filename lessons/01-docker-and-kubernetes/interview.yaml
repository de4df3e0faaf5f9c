format: 1

worlds:
  shop:
    nodes: 2
    age: 30
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=3"]

questions:
  # https://kubernetes.io/docs/concepts/overview/
  - id: what-is-kubernetes
    lesson: docker-and-kubernetes
    step: interview
    topics: [what-is-kubernetes]
    ask: {en: "What is Kubernetes?", zh-Hans: 什么是 Kubernetes？}
    answer:
      en: Kubernetes is an open source container orchestrator. You declare a desired state, say three replicas of a web server, and its controllers keep the cluster in that state. It schedules pods onto nodes, restarts or replaces them when they fail, and gives you scaling, rolling updates, service discovery and load balancing. The containers themselves are run by a runtime such as containerd. It came out of Google, it's now a CNCF project, and it runs in any major cloud or on premises.
      zh-Hans: Kubernetes 是开源的容器编排系统。用户声明期望状态，比如某个服务要 3 个副本，控制器就让集群保持这个状态。调度、自愈、扩缩容、滚动更新、服务发现和负载均衡都是内置能力，容器本身则由 containerd 等运行时来运行。项目起源于 Google，现在由 CNCF 托管，公有云和自建机房都能部署。
    points:
      - en: It orchestrates containers across a cluster.
        zh-Hans: 在集群中编排容器
      - en: You declare a desired state and controllers maintain it.
        zh-Hans: 用户声明期望状态，控制器负责维持
      - en: It provides scheduling, self-healing, scaling and rolling updates.
        zh-Hans: 提供调度、自愈、扩缩容和滚动更新
      - en: It's an open source CNCF project that isn't tied to one cloud.
        zh-Hans: 开源，由 CNCF 托管，不绑定云厂商
    followUps:
      - ask: {en: "You declared three replicas, and the node that runs one of them fails for good. What does Kubernetes do?", zh-Hans: "你声明了三个副本，其中一个所在的节点彻底坏了。Kubernetes 会怎么做？"}
        step: same-plug
        right: {en: "Creates a new pod on another node", zh-Hans: "在其他节点上新建一个 Pod"}
        wrong:
          - {en: "Migrates the running pod to another node", zh-Hans: "把运行中的 Pod 热迁移到其他节点"}
          - {en: "Stays at two until you redeploy", zh-Hans: "保持两个副本，等你重新部署"}
        explain: {en: "Controllers restore the declared count without you. They replace a lost pod with a new one; a pod never moves between nodes.", zh-Hans: "控制器会自动补足声明的副本数。补上的是一个新 Pod，Pod 本身不会在节点之间迁移。"}
      - ask: {en: "Which of these jobs does Kubernetes leave to other software?", zh-Hans: "下面哪项工作不是 Kubernetes 自己完成的？"}
        step: who-runs-it
        right: {en: "Running the container's process", zh-Hans: "运行容器进程"}
        wrong:
          - {en: "Choosing a node for a pod", zh-Hans: "为 Pod 选择节点"}
          - {en: "Keeping the replica count", zh-Hans: "维持副本数"}
        explain: {en: "A container runtime such as containerd runs the containers. Kubernetes decides what runs where, and keeps it that way.", zh-Hans: "容器由 containerd 这类容器运行时来运行。Kubernetes 负责决定在哪里运行什么，并维持这个状态。"}
    next:
      ask: {en: "When wouldn't you use it?", zh-Hans: 什么情况下你不会用 Kubernetes？}
      answer:
        en: For a few containers on one server, I'd use Docker Compose. Kubernetes is worth its operational cost when you need high availability, the load varies, or several teams share the machines.
        zh-Hans: 只有一台服务器、几个容器时，我会用 Docker Compose。需要高可用、负载波动大或者多个团队共用机器时，才值得承担 Kubernetes 的运维成本。
    show:
      world: shop
      run: [kubectl get pods, "kubectl delete pods --all", kubectl get pods]
      words:
        en: All three pods were deleted, and a controller replaced them, because the desired state is still three replicas.
        zh-Hans: 3 个 Pod 都被删除了，但期望的副本数仍是 3，所以控制器马上补建了 3 个。

  # https://kubernetes.io/blog/2022/02/17/dockershim-faq/
  - id: docker-and-kubernetes
    lesson: docker-and-kubernetes
    step: interview
    topics: [docker-versus-kubernetes]
    ask: {en: "What's the difference between Docker and Kubernetes?", zh-Hans: Docker 和 Kubernetes 有什么区别？}
    answer:
      en: They work at different levels. Docker builds images and runs containers on a single host. Kubernetes orchestrates containers across a cluster, so it handles scheduling, self-healing, scaling and rolling updates. Typically you build an image with Docker, push it to a registry and deploy it on Kubernetes. The nodes don't need Docker. The kubelet talks to a runtime such as containerd or CRI-O through the Container Runtime Interface, and those run any OCI image.
      zh-Hans: Docker 和 Kubernetes 不在一个层面。Docker 负责构建镜像、在单机上运行容器；Kubernetes 负责在集群里编排容器，解决调度、自愈、扩缩容和滚动更新。通常是用 Docker 构建镜像，推送到仓库，再部署到 Kubernetes。节点上不需要 Docker，kubelet 通过 CRI 调用 containerd 或 CRI-O 来运行 OCI 镜像。
    points:
      - en: Docker builds images and runs containers on one host.
        zh-Hans: Docker 构建镜像，在单机上运行容器
      - en: Kubernetes orchestrates containers across a cluster.
        zh-Hans: Kubernetes 在集群中编排容器
      - en: Both use OCI images.
        zh-Hans: 都使用 OCI 镜像
      - en: Nodes use a CRI runtime such as containerd or CRI-O.
        zh-Hans: 节点使用 containerd、CRI-O 等 CRI 运行时
    followUps:
      - ask: {en: "A node has containerd, but no Docker. What starts the containers of a pod that's scheduled there?", zh-Hans: "某节点装了 containerd，没有装 Docker。Pod 调度上去以后，容器由谁启动？"}
        step: who-runs-it
        right: {en: "containerd, at the kubelet's request", zh-Hans: "containerd，由 kubelet 调用"}
        wrong:
          - {en: "Kubernetes' own built-in container engine", zh-Hans: "Kubernetes 自带的容器引擎"}
          - {en: "Nothing, until Docker is installed", zh-Hans: "装上 Docker 之前无法启动"}
        explain: {en: "Kubernetes has no engine of its own and doesn't need Docker. The kubelet calls a runtime such as containerd over CRI.", zh-Hans: "Kubernetes 没有自带的容器引擎，也不依赖 Docker。kubelet 通过 CRI 调用 containerd 等运行时。"}
      - ask: {en: "You build an image with Docker and push it. One cluster uses containerd, and another uses CRI-O. Where can the image run?", zh-Hans: "你用 Docker 构建并推送了一个镜像。一个集群用 containerd，另一个用 CRI-O。镜像能在哪里运行？"}
        step: who-runs-it
        right: {en: "On both of them, just as it is", zh-Hans: "两个都能直接运行"}
        wrong:
          - {en: "Only on containerd, which Docker uses", zh-Hans: "只有 containerd，与 Docker 同源"}
          - {en: "On neither, until you convert it", zh-Hans: "都不能，要先转换格式"}
        explain: {en: "An image doesn't depend on the tool that built it. Both runtimes run OCI images.", zh-Hans: "镜像不依赖构建工具，两种运行时都能运行 OCI 镜像。"}
      - ask: {en: "You have source code and a Dockerfile. What does a Kubernetes cluster need before it can run the app?", zh-Hans: "你手上有源代码和 Dockerfile。Kubernetes 集群要运行这个应用，还需要什么？"}
        step: who-runs-it
        right: {en: "A built image that the nodes can pull", zh-Hans: "构建好、节点能拉取到的镜像"}
        wrong:
          - {en: "The Dockerfile, applied with kubectl", zh-Hans: "用 kubectl 提交 Dockerfile"}
          - {en: "A copy of the source on each node", zh-Hans: "在每个节点上放一份源代码"}
        explain: {en: "Kubernetes doesn't build images. You build one first and push it to a registry.", zh-Hans: "Kubernetes 不构建镜像。要先构建镜像，再推送到镜像仓库。"}
    next:
      ask: {en: "Kubernetes 1.24 removed dockershim. Do images built with Docker still work?", zh-Hans: Kubernetes 1.24 移除了 dockershim，用 Docker 构建的镜像还能用吗？}
      answer:
        en: Yes, unchanged. dockershim was only the kubelet's adapter for Docker Engine. If you still want Docker Engine on the nodes, you can install cri-dockerd.
        zh-Hans: 能用，不需要任何改动。dockershim 只是 kubelet 对接 Docker Engine 的适配层。如果节点仍想用 Docker Engine，可以安装 cri-dockerd。
    show:
      world: shop
      run: ["kubectl get nodes -o custom-columns=NAME:.metadata.name,RUNTIME:.status.nodeInfo.containerRuntimeVersion"]
      words:
        en: Every node uses containerd as its runtime.
        zh-Hans: 每个节点的运行时都是 containerd。

  # https://kubernetes.io/docs/concepts/overview/#why-you-need-kubernetes-and-what-can-it-do
  - id: why-orchestration
    lesson: docker-and-kubernetes
    step: many-machines
    topics: [orchestration]
    ask: {en: "Your microservices already run in containers. Why do you need orchestration?", zh-Hans: 微服务已经容器化了，为什么还需要容器编排？}
    answer:
      en: On one host, I might not. Docker already gives me networking and restart policies. The problems start with several hosts. I have to decide where each container runs, replace containers when a host fails, and let services find each other as their addresses change. I also want to scale with the load and deploy without downtime. An orchestrator automates all of that, which matters once there are too many containers to manage by hand.
      zh-Hans: 如果只有一台机器，未必需要，Docker 自带网络和重启策略。机器一多，问题就来了：容器该放在哪台机器上，机器宕机后怎么恢复，地址变了服务之间怎么互相发现，还有怎么按负载扩缩容、怎么不停机发布。容器多到人工管不过来时，就需要编排系统把这些工作自动化。
    points:
      - en: On a single host, Docker is often enough.
        zh-Hans: 单机场景下 Docker 通常就够了
      - en: Scheduling and self-healing across hosts.
        zh-Hans: 跨主机的调度与自愈
      - en: Service discovery and load balancing.
        zh-Hans: 服务发现与负载均衡
      - en: Scaling and rolling updates.
        zh-Hans: 扩缩容与滚动更新
    followUps:
      - ask: {en: "You have two plain Docker hosts. A container runs on the first with `--restart always`, and that host loses power. What happens?", zh-Hans: "你有两台只装了 Docker 的主机，一个容器以 `--restart always` 运行在第一台上。这台主机断电后会怎样？"}
        right: {en: "The container is down until its host has power again", zh-Hans: "容器停止，直到这台主机恢复"}
        wrong:
          - {en: "Docker restarts it on the second host", zh-Hans: "Docker 在第二台主机上重启容器"}
          - {en: "The second host starts a copy from the registry", zh-Hans: "第二台主机从镜像仓库启动一个副本"}
        explain: {en: "A restart policy is carried out by the Docker daemon on that one host. Replacing containers across hosts takes an orchestrator.", zh-Hans: "重启策略由本机的 Docker 守护进程执行。要跨主机补上容器，就需要编排系统。"}
      - ask: {en: "Two containers on one Docker host have to call each other by name. What's the least that you need?", zh-Hans: "同一台 Docker 宿主机上的两个容器要按名称互相调用。最少需要什么？"}
        step: talking-without
        right: {en: "A user-defined Docker network", zh-Hans: "一个自定义的 Docker 网络"}
        wrong:
          - {en: "An orchestrator with service discovery", zh-Hans: "带服务发现的编排系统"}
          - {en: "A separate DNS server", zh-Hans: "单独部署 DNS 服务器"}
        explain: {en: "Docker resolves container names on a network that you create. Discovery becomes an orchestrator's job once there are several hosts.", zh-Hans: "在自定义网络里，Docker 自己就能解析容器名称。有了多台宿主机，服务发现才需要编排系统。"}
    next:
      ask: {en: "Which Kubernetes objects would you create for each microservice?", zh-Hans: 每个微服务在 Kubernetes 里通常对应哪些对象？}
      answer:
        en: Usually a Deployment to manage its pods, and a Service to give them a stable name and address.
        zh-Hans: 通常用一个 Deployment 管理 Pod，再用一个 Service 提供固定的名字和地址。
    show:
      world: shop
      run: [kubectl expose deployment shop --port=80, "kubectl describe service shop | grep Endpoints", "kubectl delete pods --all", "kubectl describe service shop | grep Endpoints"]
      words:
        en: The replacement pods have new addresses, and the Service's endpoints were updated automatically.
        zh-Hans: 新 Pod 的地址变了，Service 的后端地址也自动更新了。

  # https://kubernetes.io/docs/concepts/architecture/controller/
  - id: desired-state
    lesson: docker-and-kubernetes
    step: wished-state
    topics: [controllers]
    ask: {en: "What does it mean that Kubernetes is declarative?", zh-Hans: 怎么理解 Kubernetes 的“声明式”？}
    answer:
      en: I describe the result that I want instead of the steps to get there. That desired state, say three replicas of an image, is stored as an API object. Controllers continuously reconcile the actual state with it. That's where self-healing comes from, because the loop that creates the pods also replaces one that's lost. It also makes applying a manifest idempotent, so I can keep my manifests in Git and reapply them safely.
      zh-Hans: 声明式就是只描述结果，不描述步骤。比如某个镜像要 3 个副本，这个期望状态保存为 API 对象，控制器不断调谐，让实际状态与之一致。自愈也由此而来：创建 Pod 和补建 Pod 是同一个控制循环。另外，重复提交同一份清单是幂等的，所以清单很适合放在 Git 里管理。
    points:
      - en: You describe the desired state, not the steps.
        zh-Hans: 描述期望状态，而不是操作步骤
      - en: Controllers reconcile the actual state with it.
        zh-Hans: 控制器不断调谐实际状态
      - en: The same loop provides self-healing.
        zh-Hans: 自愈来自同一个控制循环
      - en: Applying a manifest is idempotent.
        zh-Hans: 提交清单是幂等的
    followUps:
      - ask: {en: "A Deployment's manifest says `replicas: 3`, and its pods are running. You apply the same file again. What's the result?", zh-Hans: "清单里写着 `replicas: 3`，Deployment 的 Pod 已经在运行。把同一个文件再 apply 一次，结果是什么？"}
        right: {en: "The same three pods", zh-Hans: "原来的三个 Pod"}
        wrong:
          - {en: "Three new pods in place of the old ones", zh-Hans: "三个 Pod 全部重建"}
          - {en: "Six pods", zh-Hans: "变成六个 Pod"}
          - {en: "An AlreadyExists error", zh-Hans: "报 AlreadyExists 错误"}
        explain: {en: "A manifest describes a state, not an action. The actual state already matches, so there's nothing to do.", zh-Hans: "清单描述的是状态，不是操作。实际状态已经符合期望，所以什么都不用做。"}
      - ask: {en: "A week after you applied a Deployment, one of its pods is deleted. What brings it back?", zh-Hans: "apply 一个 Deployment 一周之后，其中一个 Pod 被删除了。靠什么补回来？"}
        step: delete-pod
        right: {en: "A controller in the cluster, right away", zh-Hans: "集群里的控制器，立即补上"}
        wrong:
          - {en: "Your next kubectl apply", zh-Hans: "你下一次执行 kubectl apply"}
          - {en: "A periodic check of your manifest file", zh-Hans: "定期检查你的清单文件"}
        explain: {en: "The desired state is stored in the cluster, and controllers reconcile continuously. Your file isn't read again.", zh-Hans: "期望状态保存在集群里，控制器会持续调谐，不会再去读你的文件。"}
    next:
      ask: {en: "What's the difference between spec and status?", zh-Hans: spec 和 status 有什么区别？}
      answer:
        en: The spec is the desired state, which you declare. The status is the observed state, which controllers and the kubelet report.
        zh-Hans: spec 是用户声明的期望状态；status 是控制器和 kubelet 上报的实际状态。
    show:
      world: shop
      run: ["stop kube-controller-manager", "kubectl delete pods --all", "kubectl get pods", "start kube-controller-manager", sleep 30, "kubectl get pods"]
      words:
        en: The tutor command `stop` halted the controllers, so the pods weren't replaced. Once the controllers restarted, they read the stored desired state and restored it.
        zh-Hans: 用教学命令 `stop` 停掉控制器后，Pod 没有补建。控制器重新启动后，根据保存的期望状态恢复了 Pod。

  # https://docs.docker.com/get-started/docker-overview/#docker-objects
  - id: image-versus-container
    lesson: docker-and-kubernetes
    step: image-and-container
    topics: [image-versus-container]
    ask: {en: "What's the difference between an image and a container?", zh-Hans: 镜像和容器有什么区别？}
    answer:
      en: An image is an immutable package with an application, its dependencies and a default command. A container is an instance of that image, running as an isolated process with its own writable layer. You can start many containers from one image, and none of them changes it. Removing a container deletes its writable layer, so I treat containers as disposable. Code changes go into a new image, and data goes into a volume.
      zh-Hans: 镜像是不可变的软件包，包含应用、依赖和默认的启动命令。容器是镜像的实例，运行时就是被隔离的进程，外加自己的可写层。一个镜像可以启动多个容器，容器的改动不会影响镜像。可写层随容器一起删除，所以改代码要构建新镜像，数据要放进数据卷。
    points:
      - en: An image is an immutable package.
        zh-Hans: 镜像是不可变的软件包
      - en: A container is an instance of an image.
        zh-Hans: 容器是镜像的实例
      - en: Each container has a writable layer that is deleted with it.
        zh-Hans: 每个容器有自己的可写层，随容器删除
    followUps:
      - ask: {en: "You create a file in a container with no volumes, then start a second container from the same image. Where is the file?", zh-Hans: "你在一个没有挂卷的容器里创建了文件，再用同一个镜像启动第二个容器。这个文件在哪里？"}
        step: own-layer
        right: {en: "In the first container's writable layer", zh-Hans: "在第一个容器的可写层里"}
        wrong:
          - {en: "In both, through their shared image", zh-Hans: "通过共用的镜像，两个容器里都有"}
          - {en: "In the image, once the first one stops", zh-Hans: "第一个容器停止后写入镜像"}
        explain: {en: "Each container writes to its own writable layer. Neither running nor stopping a container changes the image.", zh-Hans: "每个容器都写自己的可写层。无论运行还是停止容器，镜像都不会改变。"}
      - ask: {en: "You write a file in a container, then run `docker stop` and `docker start` on it. What happens to the file?", zh-Hans: "你在容器里写了一个文件，然后对这个容器执行 `docker stop` 和 `docker start`。文件会怎样？"}
        lesson: images-and-containers
        step: writable-layer
        right: {en: "It's still in that container", zh-Hans: "仍在这个容器里"}
        wrong:
          - {en: "It's lost at the stop", zh-Hans: "停止时丢失"}
          - {en: "It becomes part of the image", zh-Hans: "成为镜像的一部分"}
        explain: {en: "The writable layer lasts until the container is removed. Stopping keeps it, and the image never changes.", zh-Hans: "可写层一直保留到容器被删除。停止容器不会清除可写层，镜像也不会改变。"}
    next:
      ask: {en: "How does an image get from your laptop to a cluster?", zh-Hans: 本机构建的镜像怎么交给集群使用？}
      answer:
        en: I tag it with a registry's address and push it. The manifest refers to that name, and each node pulls the image when it needs it.
        zh-Hans: 给镜像名加上仓库地址并推送到镜像仓库，清单里引用这个名称，节点需要时会自己拉取。
    show:
      fails:
        - docker exec two ls /note
      world: {nodes: 1, age: 5, lines: ["docker pull -q nginx:1.27"]}
      run: ["docker run -d --name one nginx:1.27", "docker run -d --name two nginx:1.27", docker exec one touch /note, docker exec two ls /note]
      words:
        en: Both containers come from one image, but the file exists only in the first one's writable layer.
        zh-Hans: 两个容器来自同一个镜像，但新文件只存在于第一个容器的可写层里。

  # https://docs.docker.com/compose/intro/compose-application-model/
  - id: docker-compose
    lesson: docker-and-kubernetes
    step: compose
    topics: [compose]
    ask:
      en: What is Docker Compose, and how does it differ from Kubernetes?
      zh-Hans: Docker Compose 是什么？和 Kubernetes 有什么区别？
    answer:
      en: Compose describes a multi-container application in one YAML file, with its services, networks and volumes, and starts it with one command. Services find each other by name. It works on a single host, so it's great for development, CI and small deployments. It can restart containers, but nothing moves them when the host fails, and there's no autoscaling or rolling update. Kubernetes schedules across a cluster and keeps reconciling, at the price of much more to operate.
      zh-Hans: Compose 用一个 YAML 文件描述多容器应用的服务、网络和数据卷，一条命令就能启动，服务之间按名字互访。Compose 面向单机，适合开发、CI 和小规模部署；容器可以自动重启，但宿主机故障时无法迁移，也没有自动扩缩容和滚动更新。Kubernetes 在集群里调度并持续调谐，代价是运维复杂得多。
    points:
      - en: One YAML file describes several containers.
        zh-Hans: 用一个 YAML 文件描述多个容器
      - en: It runs on a single host.
        zh-Hans: 面向单机
      - en: Kubernetes adds scheduling and failover across a cluster.
        zh-Hans: Kubernetes 提供集群范围的调度和故障转移
    followUps:
      - ask: {en: "A Compose service runs three containers, and its load triples. What does Compose do?", zh-Hans: "某个 Compose 服务运行着三个容器，负载涨到了三倍。Compose 会怎么做？"}
        step: interview
        right: {en: "Nothing until you scale the service", zh-Hans: "什么都不做，等你手动扩容"}
        wrong:
          - {en: "Adds containers on the same host", zh-Hans: "在同一台主机上增加容器"}
          - {en: "Spreads the containers over more hosts", zh-Hans: "把容器分散到更多主机上"}
        explain: {en: "Compose has no autoscaling and works on one host. Reacting to load across machines is an orchestrator's job.", zh-Hans: "Compose 没有自动扩缩容，也只管理一台主机。跨机器应对负载是编排系统的工作。"}
      - ask: {en: "A Compose service has `restart: always`, and its process crashes after `docker compose up -d` has exited. What happens?", zh-Hans: "某个 Compose 服务配置了 `restart: always`。`docker compose up -d` 退出之后，服务的进程崩溃了。会怎样？"}
        step: crash
        right: {en: "The Docker daemon restarts it", zh-Hans: "Docker 守护进程重启容器"}
        wrong:
          - {en: "It stays down until the next `up`", zh-Hans: "一直停着，等下一次 `up`"}
          - {en: "A Compose controller replaces it", zh-Hans: "Compose 的控制器重建容器"}
        explain: {en: "Restarting a crashed container doesn't take Kubernetes. Compose sets the restart policy and exits, and the daemon carries it out.", zh-Hans: "重启崩溃的容器用不着 Kubernetes。Compose 设置好重启策略就退出了，执行策略的是守护进程。"}
    next:
      ask:
        en: Does `depends_on` wait until a database is ready?
        zh-Hans: "`depends_on` 会等数据库就绪吗？"
      answer:
        en: "By default it only orders startup. To wait, give the database a health check and use `condition: service_healthy`. The application should still retry."
        zh-Hans: "默认只控制启动顺序。要等就绪，需要给数据库配健康检查，并使用 `condition: service_healthy`。应用自己仍然应该重试。"
    show:
      world:
        nodes: 1
        age: 5
        files:
          - {path: demo/compose.yaml, text: "services:\n  web:\n    image: nginx:1.27\n  cache:\n    image: redis:7\n"}
        lines:
          - docker pull -q nginx:1.27
          - docker pull -q redis:7
      run:
        - docker compose -f demo/compose.yaml up -d
      words:
        en: One command created a network and both containers, all on one host.
        zh-Hans: 一条命令创建了网络和两个容器，全都在同一台宿主机上。
