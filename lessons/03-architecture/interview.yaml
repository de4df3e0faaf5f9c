format: 1

worlds:
  shop:
    nodes: 2
    age: 30
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=3"]

questions:
  - id: kubectl
    lesson: architecture
    step: journey
    topics: [pod-creation]
    ask: {en: "What happens when you run kubectl apply on a new Deployment?", zh-Hans: "用 kubectl apply 创建一个 Deployment，之后发生了什么？"}
    answer:
      en: "kubectl reads my kubeconfig and sends the manifest to the API server, which authenticates and authorizes me, runs admission and stores the Deployment in etcd. kubectl is done at that point, and the rest is asynchronous. The Deployment controller sees the object through its watch and creates a ReplicaSet. The ReplicaSet controller creates the pods, the scheduler binds each one to a node, and that node's kubelet has the runtime start the containers and reports their status."
      zh-Hans: "kubectl 读取 kubeconfig，把清单发给 API 服务器；经过认证、鉴权和准入控制，Deployment 写入 etcd。kubectl 到这里就返回了，后面都是异步的：Deployment 控制器通过 List-Watch 收到事件，创建 ReplicaSet；ReplicaSet 控制器创建 Pod；调度器把 Pod 绑定到节点；节点上的 kubelet 调用容器运行时启动容器，并上报状态。"
    points:
      - en: kubectl is an HTTP client that's configured by the kubeconfig.
        zh-Hans: kubectl 是 HTTP 客户端，配置来自 kubeconfig
      - en: The API server checks the request and stores the desired state in etcd.
        zh-Hans: API 服务器检查请求，把期望状态存入 etcd
      - en: Controllers create the ReplicaSet and the pods asynchronously.
        zh-Hans: 控制器异步创建 ReplicaSet 和 Pod
      - en: The scheduler binds the pods, and the kubelet starts them.
        zh-Hans: 调度器绑定 Pod，kubelet 启动容器
    followUps:
      - ask: {en: "`kubectl apply` prints \"deployment.apps/web created\". What do you know at that moment?", zh-Hans: "`kubectl apply` 输出了“deployment.apps/web created”。此刻可以确定什么？"}
        right: {en: "The Deployment is stored in etcd", zh-Hans: "Deployment 已存入 etcd"}
        wrong:
          - {en: "The pods have been assigned to nodes", zh-Hans: "Pod 已经分配到节点"}
          - {en: "The containers have started", zh-Hans: "容器已经启动"}
        explain: {en: "kubectl is done once the API server has stored the object. Creating, scheduling and starting pods all happen asynchronously.", zh-Hans: "API 服务器保存对象后，kubectl 的工作就结束了。Pod 的创建、调度和启动都是异步进行的。"}
      - ask: {en: "After you apply a new Deployment, which component creates its Pod objects?", zh-Hans: "apply 一个新的 Deployment 之后，Pod 对象由哪个组件创建？"}
        right: {en: "The ReplicaSet controller", zh-Hans: "ReplicaSet 控制器"}
        wrong:
          - {en: "The scheduler, as it picks nodes", zh-Hans: "调度器，在选择节点时"}
          - {en: "The Deployment controller", zh-Hans: "Deployment 控制器"}
        explain: {en: "The Deployment controller creates a ReplicaSet, whose controller creates the pods. The scheduler only assigns a node to a pod that exists.", zh-Hans: "Deployment 控制器创建 ReplicaSet，再由 ReplicaSet 控制器创建 Pod。调度器只给已经存在的 Pod 分配节点。"}
    next:
      ask: {en: "What's the difference between apply and create?", zh-Hans: "apply 和 create 有什么区别？"}
      answer:
        en: "create is imperative and fails if the object exists. apply is declarative: it creates the object or patches it to match the manifest, and it leaves alone fields that the manifest has never set."
        zh-Hans: "create 是命令式的，对象已存在就报错。apply 是声明式的，对象不存在就创建，存在就按清单打补丁，不会改动清单从未设置过的字段。"
    show:
      world: shop
      run: [kubectl get pods, "kubectl get --raw /api/v1/namespaces/default/pods | cut -c1-240"]
      words:
        en: "Both commands read the same pods, and the second shows the API's raw JSON. On a real cluster, add `-v=6` to see each request that kubectl sends."
        zh-Hans: "两条命令读取的是同一批 Pod，第二条显示的是 API 返回的原始 JSON。在真实集群里加上 `-v=6`，可以看到 kubectl 发出的每个请求。"

  - id: kubelet
    lesson: architecture
    step: kubelet
    topics: [kubelet]
    ask: {en: "What does the kubelet do?", zh-Hans: kubelet 是做什么的？}
    answer:
      en: "The kubelet is the node agent. It watches the API server for pods bound to its node and makes sure that their containers are running, by calling the container runtime over CRI. It mounts volumes, runs probes and restarts failed containers. It also reports pod and node status and renews a Lease as its heartbeat. It can run static pods from local files too, which is how kubeadm starts the control plane."
      zh-Hans: "kubelet 是节点上的代理。它监听绑定到本节点的 Pod，通过 CRI 调用容器运行时，保证容器按 PodSpec 运行，包括挂载卷、执行探针和重启失败的容器。同时上报 Pod 和节点的状态，并通过续约 Lease 发送心跳。kubelet 还能根据本地文件运行静态 Pod，kubeadm 就是这样启动控制平面的。"
    points:
      - en: It runs on every node and watches for pods bound there.
        zh-Hans: 每个节点一个，监听绑定到本节点的 Pod
      - en: It runs containers through the container runtime.
        zh-Hans: 通过容器运行时启动容器
      - en: It handles probes, restarts and volumes.
        zh-Hans: 负责探针、重启和挂载卷
      - en: It reports status and sends heartbeats.
        zh-Hans: 上报状态，发送心跳
    followUps:
      - ask: {en: "A container in a Deployment's pod crashes. Which component gets it running again?", zh-Hans: "Deployment 的某个 Pod 里，容器崩溃了。哪个组件负责重启？"}
        step: api-server
        right: {en: "The kubelet on that node", zh-Hans: "所在节点的 kubelet"}
        wrong:
          - {en: "The ReplicaSet controller", zh-Hans: "ReplicaSet 控制器"}
          - {en: "The scheduler", zh-Hans: "调度器"}
        explain: {en: "The kubelet restarts containers inside the existing pod. The ReplicaSet controller acts when a whole pod is missing.", zh-Hans: "kubelet 在原来的 Pod 里重启容器。少了整个 Pod 时，才轮到 ReplicaSet 控制器。"}
      - ask: {en: "A node's kubelet process stops. What happens to that node's containers in the next minute?", zh-Hans: "某个节点的 kubelet 进程停了。接下来的 1 分钟里，该节点上的容器会怎样？"}
        step: silence
        right: {en: "They keep running", zh-Hans: "不受影响，继续运行"}
        wrong:
          - {en: "They exit with the kubelet", zh-Hans: "随 kubelet 一起退出"}
          - {en: "They move to other nodes", zh-Hans: "迁移到其他节点"}
        explain: {en: "The runtime runs the containers, so they don't depend on the kubelet's process. Probes and restarts do.", zh-Hans: "容器由运行时运行，不依赖 kubelet 进程。依赖 kubelet 的是探针和重启。"}
    next:
      ask: {en: "What happens if a node's kubelet dies?", zh-Hans: "某个节点的 kubelet 挂了会怎样？"}
      answer:
        en: "The containers keep running. After about 50 seconds, or 40 before version 1.32, the node goes NotReady and its pods are taken out of Services. Five minutes later they're evicted, and their ReplicaSets create replacements on other nodes."
        zh-Hans: "容器会继续运行。大约 50 秒后（1.32 之前是 40 秒）节点变为 NotReady，上面的 Pod 从 Service 中摘除；再过五分钟 Pod 被驱逐，由 ReplicaSet 在其他节点上重建。"
    show:
      world: shop
      run: [stop kubelet@node-2, sleep 60, kubectl get nodes, "kubectl get pods -o wide"]
      words:
        en: "The node is NotReady, but its pods haven't been evicted yet. Run `sleep 360` and look again to see the replacements."
        zh-Hans: "节点已经是 NotReady，但 Pod 还没有被驱逐。执行 `sleep 360` 后再看，就能看到重建的 Pod。"

  - id: architecture
    lesson: architecture
    step: two-parts
    topics: [architecture]
    ask: {en: "Can you describe the Kubernetes architecture?", zh-Hans: "请介绍一下 Kubernetes 的架构。"}
    answer:
      en: "A cluster has a control plane and worker nodes. The API server is the front end, and it stores all cluster state in etcd. The controller manager runs the loops that reconcile the actual state with the desired state, and the scheduler assigns pods to nodes. Each node runs a kubelet, a container runtime and usually kube-proxy, which implements Services. The components are loosely coupled: they list and watch objects through the API server instead of calling each other."
      zh-Hans: "集群分为控制平面和工作节点。API 服务器是统一入口，集群状态都保存在 etcd 里；控制器管理器运行各种控制循环，把实际状态调谐到期望状态；调度器为 Pod 分配节点。每个节点上有 kubelet、容器运行时，通常还有实现 Service 的 kube-proxy。各组件是松耦合的，都通过 List-Watch 围绕 API 服务器协作，而不是互相调用。"
    points:
      - en: A cluster has a control plane and worker nodes.
        zh-Hans: 集群分为控制平面和工作节点
      - en: The API server is the front end, and etcd stores the state.
        zh-Hans: API 服务器是入口，etcd 保存状态
      - en: Controllers reconcile, and the scheduler places pods.
        zh-Hans: 控制器负责调谐，调度器分配节点
      - en: Nodes run a kubelet, a container runtime and kube-proxy.
        zh-Hans: 节点上有 kubelet、容器运行时和 kube-proxy
      - en: Components coordinate through list-watch.
        zh-Hans: 各组件通过 List-Watch 协作
    followUps:
      - ask: {en: "The scheduler picks node-2 for a pod. How does the kubelet on node-2 find out?", zh-Hans: "调度器为 Pod 选中了 node-2。node-2 上的 kubelet 是怎么知道的？"}
        step: journey
        right: {en: "It watches pods through the API server", zh-Hans: "通过 API 服务器 watch Pod"}
        wrong:
          - {en: "The scheduler calls the kubelet's API", zh-Hans: "调度器直接调用 kubelet 的接口"}
          - {en: "It reads the assignment from etcd", zh-Hans: "从 etcd 读取调度结果"}
        explain: {en: "Components coordinate through objects in the API server. The scheduler doesn't call kubelets, and kubelets don't talk to etcd.", zh-Hans: "组件之间通过 API 服务器里的对象协作。调度器不调用 kubelet，kubelet 也不访问 etcd。"}
      - ask: {en: "A kubeadm cluster's control plane node also runs a kubelet. Why?", zh-Hans: "kubeadm 集群的控制平面节点上也运行着 kubelet。为什么？"}
        step: static
        right: {en: "It runs the control plane's pods", zh-Hans: "用来运行控制平面的 Pod"}
        wrong:
          - {en: "It manages the other kubelets", zh-Hans: "用来管理其他 kubelet"}
          - {en: "It stores the cluster's state", zh-Hans: "用来保存集群状态"}
        explain: {en: "Every node has a kubelet, and each manages just its own node. There, it runs the API server, etcd and the rest as static pods.", zh-Hans: "每个节点都有 kubelet，各自只管本节点。在控制平面节点上，kubelet 以静态 Pod 的形式运行 API 服务器、etcd 等组件。"}
      - ask: {en: "A customer's request reaches a pod through a Service. Which control plane component does it pass through?", zh-Hans: "用户的请求经过 Service 到达 Pod。途中经过控制平面的哪个组件？"}
        step: kubectl
        right: {en: "None of them", zh-Hans: "都不经过"}
        wrong:
          - {en: "The API server", zh-Hans: "API 服务器"}
          - {en: "The controller manager", zh-Hans: "控制器管理器"}
        explain: {en: "The control plane configures the nodes. Application traffic goes from node to node, even when the control plane is down.", zh-Hans: "控制平面只负责配置节点。业务流量在节点之间直接转发，控制平面宕机也不受影响。"}
      - ask: {en: "The controller manager needs the list of all pods. Where does it get it?", zh-Hans: "控制器管理器需要所有 Pod 的列表。从哪里获取？"}
        right: {en: "From the API server", zh-Hans: "向 API 服务器查询"}
        wrong:
          - {en: "Straight from the etcd database", zh-Hans: "直接从 etcd 数据库读取"}
          - {en: "From each node's kubelet", zh-Hans: "询问各节点的 kubelet"}
        explain: {en: "Only the API server talks to etcd. Even the other control plane components are its clients.", zh-Hans: "只有 API 服务器访问 etcd，控制平面的其他组件也都是 API 服务器的客户端。"}
    next:
      ask: {en: "What if a controller misses an event?", zh-Hans: "控制器错过了事件怎么办？"}
      answer:
        en: "It catches up, because controllers are level-triggered. A controller resumes its watch from the last resourceVersion, or lists everything again if it can't, and then reconciles from the current state."
        zh-Hans: "没关系，控制器是水平触发的。Watch 断开后，会从上次的 resourceVersion 接着监听；接不上就重新 List，再根据当前状态调谐。"
    show:
      world: kubeadm
      run: [kubectl get pods -n kube-system -o wide]
      words:
        en: "kubeadm runs the control plane as static pods, so you can see every component in kube-system."
        zh-Hans: "kubeadm 以静态 Pod 的形式运行控制平面，所以在 kube-system 里能看到各个组件。"

  - id: pod
    lesson: architecture
    step: pod
    topics: [pods]
    ask: {en: "What is a pod, and why doesn't Kubernetes just run containers?", zh-Hans: "什么是 Pod？为什么不直接管理容器？"}
    answer:
      en: "A pod is the smallest deployable unit: one or more containers that are scheduled together on one node. They share a network namespace, so they have the same IP address and can talk over localhost, and they can share volumes. Most pods have a single container. The grouping exists for tightly coupled helpers, such as a proxy or a log-shipping sidecar. It's also the unit of scaling, so to add capacity I add pods, not containers."
      zh-Hans: "Pod 是最小的部署单元，由一个或多个容器组成，作为整体调度到同一个节点。这些容器共享网络命名空间，IP 地址相同，可以通过 localhost 通信，也可以共享卷。大多数 Pod 只有一个容器；多这一层，是为了容纳代理、日志采集这类与主应用紧密耦合的 Sidecar。Pod 也是扩缩容的单位，扩容加的是 Pod，不是容器。"
    points:
      - en: A pod is one or more containers that run on the same node.
        zh-Hans: 一个或多个容器，运行在同一节点上
      - en: They share an IP address and can share volumes.
        zh-Hans: 共用 IP 地址，可以共享卷
      - en: It's the unit of scheduling and scaling.
        zh-Hans: Pod 是调度和扩缩容的单位
    followUps:
      - ask: {en: "A pod has an app container on port 8080 and a proxy container. How does the proxy reach the app?", zh-Hans: "Pod 里有一个监听 8080 的应用容器和一个代理容器。代理怎么访问应用？"}
        right: {en: "At localhost, on port 8080", zh-Hans: "访问 localhost:8080"}
        wrong:
          - {en: "By the app container's name", zh-Hans: "用应用容器的名称"}
          - {en: "At the app container's separate IP", zh-Hans: "用应用容器独立的 IP"}
        explain: {en: "Containers in a pod share one network namespace, so they have one IP address and talk over localhost.", zh-Hans: "同一个 Pod 的容器共享网络命名空间，只有一个 IP，彼此通过 localhost 通信。"}
      - ask: {en: "A pod with an app container and a proxy container is too big for any one node, but each container would fit on a different node. What happens?", zh-Hans: "Pod 里有应用和代理两个容器。任何一个节点都放不下整个 Pod，但分开放到两个节点就够。会怎样？"}
        right: {en: "Both containers wait, and the pod is Pending", zh-Hans: "两个容器都不启动，Pod 处于 Pending"}
        wrong:
          - {en: "The containers are split across nodes", zh-Hans: "两个容器被分别调度到不同的节点上"}
          - {en: "Only the first container starts", zh-Hans: "只启动第一个容器"}
        explain: {en: "The pod is the unit of scheduling. Its containers go to one node together.", zh-Hans: "调度的单位是 Pod，其中的容器必须一起放到同一个节点上。"}
      - ask: {en: "A pod has two containers and no volumes. One writes /tmp/report. Can the other read it there?", zh-Hans: "Pod 里有两个容器，没有卷。一个容器写入了 /tmp/report，另一个能在同一路径读到吗？"}
        lesson: manifests
        step: add-init
        right: {en: "No, each has its own filesystem", zh-Hans: "不能，各有各的文件系统"}
        wrong:
          - {en: "Yes, a pod shares its files", zh-Hans: "能，Pod 内的文件是共享的"}
          - {en: "Yes, if they use the same image", zh-Hans: "能，只要使用同一个镜像"}
        explain: {en: "The containers share a network namespace, not their files. To share files, mount a volume in both.", zh-Hans: "容器共享的是网络命名空间，而不是文件。要共享文件，需要挂载同一个卷。"}
    next:
      ask: {en: "Would you put a web server and its database in one pod?", zh-Hans: "Web 服务和数据库适合放在同一个 Pod 里吗？"}
      answer:
        en: "No. They need to scale and be released independently. Every new web replica would bring its own database, and every rollout would restart it."
        zh-Hans: "不适合，Web 服务和数据库需要独立扩缩容、独立发布。放在一起，每加一个副本就多一个数据库，每次发布数据库也得跟着重启。"
    show:
      world:
        nodes: 1
        age: 30
        objects:
          - {apiVersion: v1, kind: Pod, metadata: {name: duo}, spec: {containers: [{name: web, image: "nginx:1.27"}, {name: helper, image: "busybox:1.36", command: [sleep, "100000"]}]}}
      run: ["kubectl exec duo -c helper -- wget -qO- http://localhost | head -n 4"]
      words:
        en: "The helper container reached nginx on localhost, even though nginx runs in the other container."
        zh-Hans: "helper 容器通过 localhost 访问到了另一个容器里的 nginx。"

  - id: scheduler
    lesson: architecture
    step: scheduler
    topics: [scheduler]
    ask: {en: "How does the scheduler choose a node?", zh-Hans: 调度器如何选择节点？}
    answer:
      en: "It watches for pods that have no node. For each one, it filters out nodes that can't run the pod, because of insufficient resources, untolerated taints or affinity rules, for example. Then it scores the rest on things like resource balance and spreading, and binds the pod to the best node. It goes by resource requests, not actual usage. The scheduler doesn't start the pod; the kubelet does. It doesn't rebalance running pods either."
      zh-Hans: "调度器监听还没有节点的 Pod。先过滤，也叫预选，排除资源不足、污点不能容忍或亲和性不满足的节点；再打分，也叫优选，考虑资源是否均衡、副本是否分散等因素；最后把 Pod 绑定到得分最高的节点。资源看的是资源请求，不是实际用量。启动 Pod 是 kubelet 的事，调度器也不会重新平衡已经在运行的 Pod。"
    points:
      - en: It filters, scores and binds.
        zh-Hans: 先过滤，再打分，最后绑定
      - en: It uses requests, not actual usage.
        zh-Hans: 依据资源请求，而不是实际用量
      - en: It takes taints and affinity into account.
        zh-Hans: 还要考虑污点和亲和性
      - en: The kubelet starts the pod, not the scheduler.
        zh-Hans: 启动 Pod 的是 kubelet，不是调度器
    followUps:
      - ask: {en: "You add an empty node to a busy cluster that has no Pending pods. What does the scheduler do with the running pods?", zh-Hans: "集群很忙，但没有 Pending 的 Pod。加入一个空节点后，调度器会怎么处理运行中的 Pod？"}
        lesson: scheduler
        step: scheduled-once
        right: {en: "Leaves them on the nodes where they started", zh-Hans: "让这些 Pod 留在原来的节点上"}
        wrong:
          - {en: "Moves some to even out the requests", zh-Hans: "迁走一部分，平衡资源请求"}
          - {en: "Moves the ones that use the most CPU", zh-Hans: "迁走 CPU 用量最高的"}
        explain: {en: "The scheduler only places pods that have no node. The new node fills up as new pods are created.", zh-Hans: "调度器只处理还没有节点的 Pod。以后创建的 Pod 才会用到新节点。"}
      - ask: {en: "Which figures does the scheduler use to decide whether a pod fits on a node?", zh-Hans: "调度器根据什么判断节点能否放下一个 Pod？"}
        lesson: scheduler
        step: full
        right: {en: "The pods' resource requests", zh-Hans: "各个 Pod 的资源请求"}
        wrong:
          - {en: "The node's current usage", zh-Hans: "节点当前的实际用量"}
          - {en: "The pods' limits", zh-Hans: "各个 Pod 的资源限制"}
        explain: {en: "It compares the sum of requests with what's allocatable. An idle node can therefore be full.", zh-Hans: "调度器比较的是资源请求之和与可分配资源，所以空闲的节点也可能放不下。"}
      - ask: {en: "The scheduler has chosen a node for a pod. What does it do next?", zh-Hans: "调度器已经为 Pod 选好节点。下一步做什么？"}
        step: journey
        right: {en: "Writes a binding to the API server", zh-Hans: "向 API 服务器写入绑定"}
        wrong:
          - {en: "Calls the node's kubelet", zh-Hans: "调用该节点的 kubelet"}
          - {en: "Starts the containers there", zh-Hans: "在该节点上启动容器"}
        explain: {en: "The binding sets the pod's nodeName. The kubelet sees that through its watch and does the rest.", zh-Hans: "绑定会设置 Pod 的 nodeName。kubelet 通过监听发现后，完成剩下的工作。"}
    next:
      ask: {en: "A pod is stuck in Pending. Where do you look?", zh-Hans: "Pod 一直 Pending，你怎么排查？"}
      answer:
        en: "I start with `kubectl describe pod`. A FailedScheduling event says why the nodes were ruled out. If there's no node and no event, I check that the scheduler is running and that the pod's schedulerName is right."
        zh-Hans: "先看 `kubectl describe pod`，FailedScheduling 事件会写明节点被排除的原因。如果既没有节点也没有事件，就检查调度器是否在运行，以及 Pod 的 schedulerName 是否正确。"
    show:
      world: {nodes: 2, age: 30}
      run: ["kubectl run big --image=nginx:1.27 --overrides='{\"spec\":{\"containers\":[{\"name\":\"big\",\"image\":\"nginx:1.27\",\"resources\":{\"requests\":{\"cpu\":\"6\"}}}]}}'", "kubectl get events --field-selector reason=FailedScheduling"]
      words:
        en: "The pod requests six CPUs and each node has four, so it can't be scheduled even though both nodes are idle."
        zh-Hans: "Pod 请求 6 核 CPU，而每个节点只有 4 核，所以即使节点都空闲也无法调度。"

  - id: api-server
    lesson: architecture
    step: journey
    topics: [api-server]
    ask: {en: "How does the API server handle a request?", zh-Hans: "API 服务器如何处理一个请求？"}
    answer:
      en: "First it authenticates the caller, typically with a client certificate or a token. Then it authorizes the request, usually with RBAC. A write goes on through mutating admission, object validation and validating admission. Finally, the object is persisted in etcd, and clients that are watching get an event. Controllers and kubelets go through the same pipeline as users. The API server is stateless, so you can run several replicas behind a load balancer."
      zh-Hans: "先认证，一般靠客户端证书或令牌；再鉴权，通常是 RBAC。写请求还要依次经过变更准入、对象校验和验证准入，最后写入 etcd，正在 Watch 的客户端会收到事件。控制器和 kubelet 的请求也走同样的流程。API 服务器本身无状态，可以在负载均衡器后面部署多个实例。"
    points:
      - en: Authentication identifies the caller.
        zh-Hans: 认证：确认调用方的身份
      - en: Authorization, usually RBAC, checks permissions.
        zh-Hans: 鉴权：通常使用 RBAC
      - en: Writes go through admission and validation.
        zh-Hans: 写请求要经过准入控制和校验
      - en: The object is stored in etcd, and watchers are notified.
        zh-Hans: 写入 etcd，并通知 Watch 的客户端
    followUps:
      - ask: {en: "A user with a valid certificate but no permissions creates a pod that also violates an admission policy. Which stage rejects it?", zh-Hans: "某用户证书有效，但没有任何权限，要创建的 Pod 还违反了准入策略。请求在哪一步被拒绝？"}
        lesson: access-control
        step: scene
        right: {en: "Authorization", zh-Hans: "鉴权"}
        wrong:
          - {en: "Authentication", zh-Hans: "认证"}
          - {en: "Validating admission", zh-Hans: "验证准入"}
        explain: {en: "The certificate passes authentication. Authorization comes next, so the request never reaches admission.", zh-Hans: "证书有效，认证能通过。下一步就是鉴权，所以请求到不了准入控制。"}
      - ask: {en: "Which request goes through admission control?", zh-Hans: "哪个请求会经过准入控制？"}
        lesson: access-control
        step: scene
        right: {en: "A controller creating a pod", zh-Hans: "控制器创建 Pod"}
        wrong:
          - {en: "A user listing pods", zh-Hans: "用户列出 Pod"}
          - {en: "A kubelet watching pods", zh-Hans: "kubelet 监听 Pod"}
        explain: {en: "Admission applies to writes, whoever sends them. Reads are only authenticated and authorized.", zh-Hans: "准入控制作用于写请求，不论请求来自谁。读请求只经过认证和鉴权。"}
      - ask: {en: "A cluster has three API server replicas. How many of them serve requests?", zh-Hans: "集群有 3 个 API 服务器副本。有几个在处理请求？"}
        step: kubectl
        right: {en: "All three at once", zh-Hans: "3 个都在处理"}
        wrong:
          - {en: "One elected leader", zh-Hans: "只有当选的 Leader"}
          - {en: "A quorum of two", zh-Hans: "构成多数派的 2 个"}
        explain: {en: "API servers keep their state in etcd, so they're all active and need no election.", zh-Hans: "API 服务器的状态都在 etcd 里，所以各个副本同时工作，不需要选主。"}
    next:
      ask: {en: "What still works when the API server is down?", zh-Hans: "API 服务器挂了，哪些功能还能用？"}
      answer:
        en: "Running pods keep serving, existing Service rules keep forwarding, and kubelets still restart crashed containers. You can't deploy or scale, and lost pods aren't replaced."
        zh-Hans: "运行中的 Pod 照常提供服务，已有的 Service 规则照常转发，kubelet 也还会重启崩溃的容器。但无法发布和扩缩容，丢失的 Pod 也不会重建。"
    show:
      fails:
        - kubectl delete pods --all --as ann
      world: shop
      run: ["kubectl auth can-i delete pods --as ann", "kubectl delete pods --all --as ann"]
      words:
        en: "The request runs as ann and fails authorization. The error names the user, the verb, the resource and the namespace."
        zh-Hans: "请求以 ann 的身份发出，没有通过鉴权。报错里写明了用户、操作、资源和命名空间。"
