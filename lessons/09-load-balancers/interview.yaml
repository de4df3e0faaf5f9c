format: 1

worlds:
  cloud-shop:
    nodes: 2
    cloud: true
    age: 5
    lines: ["kubectl create deployment shop --image=traefik/whoami:v1.11.0"]
  bare-metal-shop:
    nodes: 2
    age: 5
    lines: ["kubectl create deployment shop --image=traefik/whoami:v1.11.0"]

questions:
  # https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer
  - id: load-balancer
    lesson: load-balancers
    step: manager
    topics: [services]
    ask: {en: "What happens when you create a LoadBalancer Service?", zh-Hans: 创建 LoadBalancer Service 后会发生什么？}
    answer:
      en: The API server allocates a ClusterIP and, by default, a node port. The service controller in the cloud controller manager sees the Service, adds a finalizer and asks the provider for a load balancer. When that's ready, it writes the address to the Service's status. Traffic typically goes from the load balancer to a healthy node, where kube-proxy's rules forward it to a ready pod. Some providers can target pod IPs directly.
      zh-Hans: API 服务器先分配 ClusterIP，默认还会分配节点端口。CCM 里的 Service 控制器监听到这个 Service 后，加上 finalizer，调用云厂商的 API 创建负载均衡器，创建好再把地址写回 status。流量一般从负载均衡器到某个健康的节点，再由 kube-proxy 的规则转给就绪的 Pod。有些云厂商也支持直连 Pod IP。
    points:
      - en: It builds on ClusterIP and NodePort.
        zh-Hans: 建立在 ClusterIP 和 NodePort 之上
      - en: The service controller provisions the load balancer asynchronously.
        zh-Hans: Service 控制器异步创建负载均衡器
      - en: The address is published in the status.
        zh-Hans: 地址写在 status 中
      - en: Traffic goes from the load balancer to a node, then to a pod.
        zh-Hans: 流量经负载均衡器到节点，再到 Pod
    followUps:
      - ask: {en: "You create a LoadBalancer Service with default settings on a cloud. What does it get besides the external address?", zh-Hans: "在云上用默认配置创建 LoadBalancer Service。除了外部地址，还会分配什么？"}
        step: expose
        right: {en: "A cluster IP and a node port", zh-Hans: "集群 IP 和节点端口"}
        wrong:
          - {en: "A cluster IP, but no node port", zh-Hans: "有集群 IP，没有节点端口"}
          - {en: "Neither a cluster IP nor a node port", zh-Hans: "集群 IP 和节点端口都没有"}
        explain: {en: "The types build on each other. The load balancer typically sends traffic to the node port, and clients inside use the cluster IP.", zh-Hans: "几种类型是层层叠加的。负载均衡器通常把流量发到节点端口，集群内的客户端则使用集群 IP。"}
      - ask: {en: "With default settings, a cloud load balancer targets node ports. It picks a node that runs none of the Service's pods. What happens?", zh-Hans: "默认设置下，云负载均衡器把流量发到节点端口。如果选中的节点上没有该 Service 的 Pod，会怎样？"}
        step: local
        right: {en: "The node forwards to a pod elsewhere", zh-Hans: "该节点转发给其他节点上的 Pod"}
        wrong:
          - {en: "The connection is refused", zh-Hans: "连接被拒绝"}
          - {en: "The node starts one of the pods on demand", zh-Hans: "在该节点上启动一个 Pod"}
        explain: {en: "The node port is open on every node, and kube-proxy's rules can choose any ready pod.", zh-Hans: "每个节点都开放这个节点端口，kube-proxy 的规则可以选择任何就绪的 Pod。"}
    next:
      ask: {en: "Do ten services need ten load balancers?", zh-Hans: 十个服务就要十个负载均衡器吗？}
      answer:
        en: Not for HTTP. I'd put one load balancer in front of an Ingress controller or a Gateway, and route by host and path.
        zh-Hans: HTTP 服务不需要。在 Ingress 控制器或 Gateway 前面放一个负载均衡器，再按域名和路径做七层转发就行。
    show:
      world: cloud-shop
      run: [kubectl expose deployment shop --port=80 --type=LoadBalancer, kubectl get service shop, sleep 20, kubectl get service shop]
      words:
        en: The ClusterIP and node port are there immediately. The external IP follows when the cloud has finished.
        zh-Hans: ClusterIP 和节点端口立即就有，外部 IP 要等云平台创建完成。

  # https://kubernetes.io/docs/concepts/architecture/cloud-controller/
  # https://kubernetes.io/blog/2024/05/20/completing-cloud-provider-migration/
  - id: cloud-controller
    lesson: load-balancers
    step: manager
    topics: [controllers]
    ask: {en: "What does the cloud controller manager do?", zh-Hans: 云控制器管理器负责什么？}
    answer:
      en: It runs the controllers that call the cloud provider's API. The node controller initializes Nodes with their provider ID, zone and addresses, and deletes them when the VM is gone. The route controller sets up routes for pod ranges if the network needs them. The service controller manages load balancers. Storage is handled separately, by CSI drivers. The cloud controller manager isn't in the data path, so if it goes down, existing load balancers keep working but changes stall.
      zh-Hans: CCM 运行需要调用云厂商 API 的控制器。节点控制器为 Node 填上 providerID、可用区和地址，虚拟机销毁后删除 Node；路由控制器按需为 Pod 网段配置路由；Service 控制器管理负载均衡器。存储不归 CCM 管，由 CSI 驱动负责。CCM 不在数据面上，宕机后已有的负载均衡器照常工作，只是变更无法生效。
    points:
      - en: It initializes and removes Nodes.
        zh-Hans: 初始化和清理 Node
      - en: It manages routes and load balancers.
        zh-Hans: 管理路由和负载均衡器
      - en: CSI drivers handle storage.
        zh-Hans: 存储由 CSI 驱动负责
      - en: It's not in the data path.
        zh-Hans: 不在数据面上
    followUps:
      - ask: {en: "The cloud controller manager is down. What fails?", zh-Hans: "云控制器管理器挂了。哪件事会失败？"}
        step: outage
        right: {en: "Provisioning a load balancer for a new Service", zh-Hans: "为新 Service 创建负载均衡器"}
        wrong:
          - {en: "Traffic through existing load balancers", zh-Hans: "经已有负载均衡器访问应用"}
          - {en: "Provisioning a new disk through CSI", zh-Hans: "通过 CSI 创建新磁盘"}
        explain: {en: "It configures load balancers but carries no traffic. Disks are handled by CSI drivers, which run separately.", zh-Hans: "云控制器管理器只配置负载均衡器，不转发流量。磁盘由独立运行的 CSI 驱动负责。"}
      - ask: {en: "Somebody deletes a worker's VM in the cloud console. What does the cloud controller manager do?", zh-Hans: "有人在云控制台删除了一个工作节点的虚拟机。云控制器管理器会做什么？"}
        right: {en: "Deletes the Node object", zh-Hans: "删除对应的 Node 对象"}
        wrong:
          - {en: "Creates a replacement VM", zh-Hans: "新建一台虚拟机补上"}
          - {en: "Restores the VM's disk", zh-Hans: "恢复虚拟机的磁盘"}
        explain: {en: "Its node controller keeps Nodes in step with the cloud. Creating VMs is up to a node group or a node autoscaler.", zh-Hans: "其中的节点控制器让 Node 对象与云上的实际情况保持一致。创建虚拟机是节点池或节点自动扩缩容组件的工作。"}
    next:
      ask: {en: "Why is it a separate component?", zh-Hans: 为什么要拆成独立的组件？}
      answer:
        en: So that each provider can release its integration on its own schedule, and core Kubernetes stays vendor-neutral. Providers build it from a shared library, and the last in-tree integrations were removed in 1.31.
        zh-Hans: 这样各云厂商可以按自己的节奏发版，Kubernetes 核心代码也能保持厂商中立。云厂商基于公共库构建自己的 CCM，内置的云厂商代码到 1.31 已全部移除。
    show:
      world: cloud-shop
      run: [stop cloud-controller-manager, kubectl expose deployment shop --port=80 --type=LoadBalancer, sleep 60, kubectl get service shop]
      words:
        en: With the cloud controller manager stopped, a new Service gets no load balancer.
        zh-Hans: 云控制器管理器停止后，新的 Service 分不到负载均衡器。

  # https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer
  - id: internal-and-external-load-balancers
    lesson: load-balancers
    step: internal
    topics: [services]
    ask: {en: "How do internal and external load balancers differ?", zh-Hans: 内网和公网负载均衡器有什么区别？}
    answer:
      en: The difference is who can reach them. An external load balancer has a public address. An internal one has a private address in the VPC, so it serves VMs, other clusters and connected networks, but not the internet. In Kubernetes, both are a Service of type LoadBalancer, and a provider-specific annotation selects the internal kind. If all the clients are in the same cluster, I'd just use a ClusterIP.
      zh-Hans: 区别在于谁能访问。公网负载均衡器使用公网地址；内网负载均衡器使用 VPC 内的私有地址，供虚拟机、其他集群和打通的网络访问，公网访问不到。在 Kubernetes 里都是 LoadBalancer 类型的 Service，靠云厂商的注解来区分。如果客户端都在同一个集群里，用 ClusterIP 就够了。
    points:
      - en: One has a public address, the other a private one.
        zh-Hans: 一个用公网地址，一个用私有地址
      - en: Both are the same Service type.
        zh-Hans: Service 类型相同
      - en: A provider-specific annotation makes it internal.
        zh-Hans: 由云厂商的注解决定
    followUps:
      - ask: {en: "VMs in your VPC, outside the cluster, need a stable address for an app that must stay off the internet. Which Service do you create?", zh-Hans: "VPC 里、集群外的虚拟机需要用固定地址访问某个应用，而应用不能暴露到公网。该创建哪种 Service？"}
        right: {en: "LoadBalancer, with a provider annotation", zh-Hans: "LoadBalancer，加云厂商的注解"}
        wrong:
          - {en: "ClusterIP, since its address is private", zh-Hans: "ClusterIP，因为地址是私有的"}
          - {en: "LoadBalancer, with `internalTrafficPolicy: Local`", zh-Hans: "LoadBalancer，设置 `internalTrafficPolicy: Local`"}
        explain: {en: "An internal load balancer is a LoadBalancer Service with the provider's annotation. A cluster IP is for clients inside the cluster.", zh-Hans: "内部负载均衡器就是加了云厂商注解的 LoadBalancer Service。集群 IP 是给集群内的客户端用的。"}
      - ask: {en: "An API's only clients are pods in the same cluster. What's the simplest Service that gives them one stable address?", zh-Hans: "某个 API 的客户端全是同一集群里的 Pod。要提供一个固定地址，最简单的是哪种 Service？"}
        lesson: services
        step: expose
        right: {en: "An ordinary ClusterIP Service", zh-Hans: "普通的 ClusterIP Service"}
        wrong:
          - {en: "An internal load balancer", zh-Hans: "内网负载均衡器"}
          - {en: "A NodePort Service", zh-Hans: "NodePort Service"}
        explain: {en: "\"Internal\" means inside the VPC, not inside the cluster. Traffic between pods needs no cloud load balancer.", zh-Hans: "“内网”指的是 VPC 之内，而不是集群之内。Pod 之间的流量用不着云负载均衡器。"}
    next:
      ask: {en: "How would you open a public load balancer to just one partner?", zh-Hans: 公网负载均衡器只想对一个合作方开放，怎么做？}
      answer:
        en: I'd list the partner's CIDRs in `loadBalancerSourceRanges` and check that the provider enforces it. I'd also make sure that the node ports aren't reachable directly, and still require authentication.
        zh-Hans: 把合作方的网段写进 `loadBalancerSourceRanges`，并确认云厂商支持这个字段。另外要保证节点端口不能被直连，应用层的认证也不能省。
    show:
      world: cloud-shop
      run: [kubectl expose deployment shop --port=80 --type=LoadBalancer, kubectl annotate service shop networking.gke.io/load-balancer-type=Internal, sleep 20, kubectl get service shop]
      words:
        en: The type is still LoadBalancer, but the address is private.
        zh-Hans: 类型仍是 LoadBalancer，但地址是私有的。

  # https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
  - id: external-traffic-policy
    lesson: load-balancers
    step: local
    topics: [services]
    ask: {en: "When would you use `externalTrafficPolicy: Local`?", zh-Hans: "什么时候用 `externalTrafficPolicy: Local`？"}
    answer:
      en: When the application needs the client's IP, as an Ingress controller usually does. With the default, Cluster, any node can forward to any pod, which requires SNAT and can add a hop. With Local, a node only forwards to its own pods, so the source address survives. Nodes without a ready pod fail the load balancer's health check. The catch is that traffic is balanced per node, so I spread the pods evenly.
      zh-Hans: 应用需要客户端源 IP 的时候，典型的是 Ingress 控制器。默认的 Cluster 策略下，任何节点都能转发给任何 Pod，所以要做 SNAT，还可能多一跳。Local 只转发给本节点的 Pod，源 IP 得以保留；没有就绪 Pod 的节点通不过健康检查，会被摘除。代价是流量按节点均分，所以要把 Pod 均匀打散。
    points:
      - en: Cluster uses SNAT and can add a hop.
        zh-Hans: Cluster 要做 SNAT，可能多一跳
      - en: Local preserves the client IP.
        zh-Hans: Local 保留客户端源 IP
      - en: Health checks exclude nodes without a ready pod.
        zh-Hans: 健康检查摘除没有就绪 Pod 的节点
      - en: Load can be uneven.
        zh-Hans: 负载可能不均
    followUps:
      - ask: {en: "With `externalTrafficPolicy: Local`, node-1 has one pod and node-2 has three. The load balancer weights nodes equally. What share does the pod on node-1 get?", zh-Hans: "使用 `externalTrafficPolicy: Local`，node-1 上有一个 Pod，node-2 上有三个，负载均衡器对各节点的权重相同。node-1 上的 Pod 分到多少流量？"}
        step: imbalance
        right: {en: "About 50%", zh-Hans: "约 50%"}
        wrong:
          - {en: "About 25%", zh-Hans: "约 25%"}
          - {en: "About 33%", zh-Hans: "约 33%"}
        explain: {en: "Each node gets half and forwards it to its own pods, so that one pod takes node-1's whole share.", zh-Hans: "每个节点分到一半，而且只转发给本节点的 Pod，所以 node-1 的那一半全落在这一个 Pod 上。"}
      - ask: {en: "With `externalTrafficPolicy: Local`, an outside client calls the node port on a node with none of the Service's pods. What happens?", zh-Hans: "设置 `externalTrafficPolicy: Local` 后，外部客户端访问某个节点的节点端口，而该节点上没有这个 Service 的 Pod。会怎样？"}
        right: {en: "The traffic is dropped", zh-Hans: "流量被丢弃"}
        wrong:
          - {en: "It goes to the nearest pod", zh-Hans: "转发给最近的 Pod"}
          - {en: "It's forwarded with SNAT", zh-Hans: "做 SNAT 后转发"}
        explain: {en: "Local is a rule, not a preference. The health check is what keeps the load balancer away from such nodes.", zh-Hans: "Local 是硬性规则，不是优先选择。负载均衡器靠健康检查避开这样的节点。"}
      - ask: {en: "With the default policy, Cluster, a client's connection is forwarded to a pod on another node. Which source address does the pod see?", zh-Hans: "使用默认的 Cluster 策略时，客户端的连接被转发给另一个节点上的 Pod。Pod 看到的源地址是什么？"}
        step: source-ip
        right: {en: "One of the forwarding node's", zh-Hans: "转发节点的地址"}
        wrong:
          - {en: "The client's own", zh-Hans: "客户端自己的地址"}
          - {en: "The cluster IP of the Service", zh-Hans: "Service 的集群 IP"}
        explain: {en: "The node applies SNAT so that the response returns through it. Local avoids that, which is the main reason to use it.", zh-Hans: "节点会做 SNAT，让响应原路返回。Local 不需要这一步，这正是使用 Local 的主要原因。"}
    next:
      ask: {en: "What if the load balancer is a proxy?", zh-Hans: 如果负载均衡器是代理型的呢？}
      answer:
        en: Then the connection comes from the proxy, whatever the policy is. The client's address has to travel in the PROXY protocol or an `X-Forwarded-For` header.
        zh-Hans: 那么无论用哪种策略，连接都是代理发起的。客户端地址要通过 PROXY 协议或 `X-Forwarded-For` 请求头传递。
    show:
      world: cloud-shop
      run:
        - kubectl expose deployment shop --port=80 --type=LoadBalancer
        - sleep 20
        - curl -s 203.0.113.10 | grep RemoteAddr
        - kubectl patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
        - curl -s 203.0.113.10 | grep RemoteAddr
      words:
        en: The pod first sees a node's address, and then the client's.
        zh-Hans: Pod 先看到的是节点地址，修改后看到的是客户端地址。

  # https://kubernetes.io/docs/concepts/services-networking/service/#load-balancer-class
  - id: external-ip-pending
    lesson: load-balancers
    step: pending
    topics: [services]
    ask: {en: "Why would `EXTERNAL-IP` stay pending?", zh-Hans: "`EXTERNAL-IP` 为什么一直 pending？"}
    answer:
      en: It means that no controller has written an address to the status, so I start with the Service's events. If there's a sync error, the cloud refused, usually over quota, permissions or subnets. If a new Service has no events, nothing is handling it. Either the cluster has no implementation, as on bare metal without MetalLB, or the cloud controller manager is down, or `loadBalancerClass` names a controller that isn't installed.
      zh-Hans: 这说明还没有控制器把地址写进 status，所以先看 Service 的事件。有同步失败的事件，就是云平台报错了，多半是配额、权限或子网的问题。新建的 Service 没有事件，就是没有控制器在处理：要么集群没有负载均衡器实现，比如裸金属集群没装 MetalLB；要么 CCM 挂了；要么 `loadBalancerClass` 指定的控制器没有安装。
    points:
      - en: Check the Service's events first.
        zh-Hans: 先看 Service 的事件
      - en: The cloud may have returned an error.
        zh-Hans: 可能是云平台报错
      - en: The controller may be missing or down.
        zh-Hans: 可能是控制器没装或宕机
      - en: "`loadBalancerClass` may name another controller."
        zh-Hans: "`loadBalancerClass` 可能指定了别的控制器"
    followUps:
      - ask: {en: "On a fresh bare-metal kubeadm cluster, a LoadBalancer Service has been pending for an hour, with no events. What fixes it?", zh-Hans: "刚用 kubeadm 搭好的裸金属集群里，LoadBalancer Service 已经 pending 一小时，没有任何事件。怎么解决？"}
        right: {en: "Installing MetalLB and giving it addresses", zh-Hans: "安装并配置 MetalLB"}
        wrong:
          - {en: "Restarting kube-proxy on the nodes", zh-Hans: "重启各节点的 kube-proxy"}
          - {en: "Getting the Service's pods to be ready", zh-Hans: "让 Service 的 Pod 就绪"}
        explain: {en: "No events means that no controller is handling the Service. Kubernetes doesn't ship a load balancer, and neither pods nor kube-proxy assign the address.", zh-Hans: "没有事件，说明没有控制器在处理这个 Service。Kubernetes 不自带负载均衡器，地址分配也与 Pod 和 kube-proxy 无关。"}
      - ask: {en: "A LoadBalancer Service has a pending address and no ready pods. How are the two related?", zh-Hans: "一个 LoadBalancer Service 的地址一直是 pending，也没有就绪的 Pod。这两件事有什么关系？"}
        right: {en: "They're separate problems", zh-Hans: "是两个互不相干的问题"}
        wrong:
          - {en: "The address waits for a ready pod", zh-Hans: "要有就绪的 Pod 才会分配地址"}
          - {en: "The pods wait for the address", zh-Hans: "Pod 要等地址分配后才能就绪"}
        explain: {en: "A controller provisions the load balancer whether or not there are endpoints. Read the Service's events.", zh-Hans: "不论有没有端点，控制器都会创建负载均衡器。应当查看 Service 的事件。"}
    next:
      ask: {en: "Can you reach the application in the meantime?", zh-Hans: 这期间还能访问应用吗？}
      answer:
        en: Yes. The ClusterIP and the node port don't depend on the load balancer, and `kubectl port-forward` works for a quick test.
        zh-Hans: 能。ClusterIP 和节点端口都不依赖负载均衡器，临时测试还可以用 `kubectl port-forward`。
    show:
      world: bare-metal-shop
      run: [kubectl expose deployment shop --port=80 --type=LoadBalancer, sleep 60, kubectl get service shop]
      words:
        en: This cluster has no load balancer implementation, so the address stays pending.
        zh-Hans: 这个集群没有负载均衡器实现，所以地址一直是 pending。
