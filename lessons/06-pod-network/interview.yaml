format: 1

worlds:
  pair: {nodes: [node1], age: 30, objects: [pods.yaml]}

questions:
  # https://www.cni.dev/plugins/current/main/bridge/
  - id: pod-on-a-bridge
    lesson: pod-network
    step: frame
    topics: [cni-and-flannel]
    ask: {en: "How do two pods on the same node communicate?", zh-Hans: "同一节点上的两个 Pod 如何通信？"}
    answer:
      en: "Each pod has its own network namespace, and its eth0 is one end of a veth pair. With a bridge-based plugin like flannel, the other end is attached to a Linux bridge on the node, usually cni0. The pods are on one subnet, so the sender resolves the other pod's MAC address with ARP, and the bridge switches the frame to the right port. There's no NAT or encapsulation. Some plugins, such as Calico, skip the bridge and route to each veth instead."
      zh-Hans: "每个 Pod 有自己的网络命名空间，eth0 是 veth pair 的一端。在 flannel 这类基于网桥的方案里，另一端接在宿主机的网桥 cni0 上。两个 Pod 在同一网段，发送方用 ARP 查到对方的 MAC 地址，网桥再做二层转发，没有 NAT，也不用封装。Calico 等插件则不用网桥，直接按路由转发到各个 veth。"
    points:
      - en: Each pod has a network namespace.
        zh-Hans: 每个 Pod 有自己的网络命名空间
      - en: A veth pair connects it to the node.
        zh-Hans: 通过 veth pair 连到宿主机
      - en: ARP finds the MAC address, and the bridge forwards the frame.
        zh-Hans: ARP 查 MAC 地址，网桥做二层转发
    followUps:
      - ask: {en: "With flannel, a pod sends a packet to the IP of a pod on the same node. What carries it between their veth pairs?", zh-Hans: "使用 flannel 时，Pod 向同节点另一个 Pod 的 IP 发包。两对 veth 之间靠什么转发？"}
        right: {en: "The cni0 bridge", zh-Hans: "cni0 网桥"}
        wrong:
          - {en: "The flannel.1 tunnel", zh-Hans: "flannel.1 隧道"}
          - {en: "The kube-proxy process", zh-Hans: "kube-proxy 进程"}
        explain: {en: "Both pods are on one subnet, so the bridge switches the frame. The overlay is for other nodes, and kube-proxy is for Services.", zh-Hans: "两个 Pod 在同一子网，网桥直接做二层转发。隧道用于跨节点，kube-proxy 负责的是 Service。"}
      - ask: {en: "A pod connects to the IP of another pod on its node. Which source address does the receiver see?", zh-Hans: "一个 Pod 连接同一节点上另一个 Pod 的 IP。接收方看到的源地址是什么？"}
        right: {en: "The sending pod's", zh-Hans: "发送方 Pod 的地址"}
        wrong:
          - {en: "The bridge's", zh-Hans: "节点上 cni0 网桥的地址"}
          - {en: "The node's", zh-Hans: "节点的地址"}
        explain: {en: "Pods reach each other without NAT. The bridge switches the frame and changes no address.", zh-Hans: "Pod 之间通信不做 NAT。网桥只转发帧，不修改地址。"}
    next:
      ask: {en: "What about two containers in one pod?", zh-Hans: "同一个 Pod 里的两个容器呢？"}
      answer:
        en: "They share the network namespace, so they use localhost. They can't listen on the same address and port."
        zh-Hans: "这些容器共享网络命名空间，直接用 localhost 通信，但不能监听相同的地址和端口。"
    show:
      world: pair
      run: ["on node1 bridge link", "trace --list pod1 pod2 request"]
      words:
        en: "Each pod has a port on cni0, and the ping goes from one port to the other."
        zh-Hans: "每个 Pod 在 cni0 上各占一个端口，ping 包直接在两个端口之间转发。"

  # https://github.com/kubernetes/kubernetes/blob/master/build/pause/linux/pause.c
  - id: pause-container
    lesson: pod-network
    step: pause
    topics: [pause-container]
    ask: {en: "What is the pause container for?", zh-Hans: "pause 容器有什么作用？"}
    answer:
      en: "It holds the pod's shared namespaces, most importantly the network namespace. The container runtime starts it as part of the pod sandbox, and the application containers join it. It does almost nothing but sleep, so it stays up when they crash or restart, and the pod keeps its IP address. If the pod shares a process namespace, pause also runs as PID 1 and reaps zombie processes."
      zh-Hans: "pause 容器用来持有 Pod 共享的命名空间，主要是网络命名空间。容器运行时创建沙箱时先启动 pause，业务容器再加入进来。pause 几乎只是休眠，业务容器崩溃或重启都不影响 pause，所以 Pod IP 保持不变。如果 Pod 开启了进程命名空间共享，pause 还会作为 1 号进程回收僵尸进程。"
    points:
      - en: It holds the pod's namespaces.
        zh-Hans: 持有 Pod 的命名空间
      - en: It starts before the application containers.
        zh-Hans: 先于业务容器启动
      - en: The pod IP survives container restarts.
        zh-Hans: 容器重启时 Pod IP 不变
    followUps:
      - ask: {en: "A pod's only app container crashes and is restarted. What happens to the pod's IP address?", zh-Hans: "Pod 里唯一的应用容器崩溃后被重启。Pod 的 IP 会怎样？"}
        right: {en: "It stays the same", zh-Hans: "和原来一样"}
        wrong:
          - {en: "CNI assigns a new one", zh-Hans: "CNI 重新分配一个"}
          - {en: "It's released, then restored from etcd", zh-Hans: "先释放，再从 etcd 恢复"}
        explain: {en: "The pause container holds the network namespace the whole time, and the restarted container joins it again.", zh-Hans: "网络命名空间始终由 pause 容器持有，重启后的容器只是重新加入。"}
      - ask: {en: "What does the pause container do with the pod's network traffic?", zh-Hans: "pause 容器如何处理 Pod 的网络流量？"}
        right: {en: "It never handles any", zh-Hans: "完全不处理"}
        wrong:
          - {en: "It proxies it to the app", zh-Hans: "代理给应用容器"}
          - {en: "It filters it by policy", zh-Hans: "按策略过滤"}
        explain: {en: "It sleeps. The app containers join its network namespace and use the kernel's network stack directly.", zh-Hans: "pause 容器一直在休眠。应用容器加入同一个网络命名空间，直接使用内核协议栈。"}
    next:
      ask: {en: "So when does a pod's IP change?", zh-Hans: "那 Pod IP 什么时候会变？"}
      answer:
        en: "When the pod is replaced, or when its sandbox is recreated, for example after a node reboot. That's why clients use a Service."
        zh-Hans: "Pod 被重建，或者沙箱被重建（例如节点重启）时。所以客户端应该通过 Service 访问。"
    show:
      world: {nodes: 1, age: 10, lines: ["kubectl run web --image=nginx:1.27", sleep 10]}
      run:
        - kubectl get pod web -o custom-columns=IP:.status.podIP,RESTARTS:..restartCount
        - kubectl exec web -- nginx -s quit
        - sleep 15
        - kubectl get pod web -o custom-columns=IP:.status.podIP,RESTARTS:..restartCount
      words:
        en: The container restarted, but the sandbox stayed, so the IP address didn't change.
        zh-Hans: 容器重启了，但沙箱还在，所以 IP 地址没有变。

  # https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  - id: pod-ip-from-cni
    lesson: pod-network
    step: replaced
    topics: [cni-and-flannel]
    ask: {en: "How does a pod get its IP address?", zh-Hans: "Pod 的 IP 是怎么来的？"}
    answer:
      en: "From the CNI plugin. The kubelet asks the container runtime for a pod sandbox. The runtime creates a network namespace and calls the plugin that's configured in /etc/cni/net.d. The plugin typically creates a veth pair, gets an address from IPAM and adds the routes. With flannel, that address comes from the node's podCIDR. The kubelet then reports the IP in the pod's status. When the pod is deleted, the runtime calls the plugin again to release it."
      zh-Hans: "由 CNI 插件分配。kubelet 请求容器运行时创建沙箱，运行时建好网络命名空间，再按 /etc/cni/net.d 里的配置调用插件。插件一般会创建 veth pair，通过 IPAM 分配地址并添加路由；使用 flannel 时，地址来自节点的 podCIDR。最后 kubelet 把 IP 上报到 Pod 状态里。删除 Pod 时，运行时再调用插件回收地址。"
    points:
      - en: The container runtime calls the CNI plugin.
        zh-Hans: 容器运行时调用 CNI 插件
      - en: The plugin sets up the interface and routes.
        zh-Hans: 插件配置网卡和路由
      - en: IPAM allocates the address.
        zh-Hans: IPAM 分配地址
    followUps:
      - ask: {en: "A new pod has the IP 10.244.1.7. Which component picked that address?", zh-Hans: "新 Pod 的 IP 是 10.244.1.7。这个地址是谁选的？"}
        right: {en: "The CNI plugin's IPAM", zh-Hans: "CNI 插件的 IPAM"}
        wrong:
          - {en: "The API server, on creation", zh-Hans: "API 服务器，在创建时分配"}
          - {en: "kube-proxy on the node", zh-Hans: "节点上的 kube-proxy"}
        explain: {en: "The runtime calls the CNI plugin while it sets up the sandbox. The API server learns the address later, from the kubelet.", zh-Hans: "运行时创建沙箱时调用 CNI 插件分配地址。之后 kubelet 上报，API 服务器才知道这个地址。"}
      - ask: {en: "A pod on node-1 is deleted, and its Deployment's replacement starts on node-2. With flannel, which address does it get?", zh-Hans: "node-1 上的一个 Pod 被删除，Deployment 在 node-2 上新建了一个。使用 flannel 时，新 Pod 得到什么地址？"}
        lesson: flannel
        step: subnets
        right: {en: "One from node-2's podCIDR", zh-Hans: "node-2 的 podCIDR 中的地址"}
        wrong:
          - {en: "The address of the deleted pod", zh-Hans: "被删除的那个 Pod 的地址"}
          - {en: "One from the Service range", zh-Hans: "Service 网段中的地址"}
        explain: {en: "Each node hands out addresses from its own range. An address is released with its pod, and doesn't follow the workload.", zh-Hans: "每个节点从自己的网段里分配地址。地址随 Pod 一起释放，不会跟着工作负载走。"}
    next:
      ask: {en: "What do you see when the plugin fails?", zh-Hans: "插件调用失败是什么现象？"}
      answer:
        en: "The pod is stuck in ContainerCreating with FailedCreatePodSandBox events. I'd read those events, then check the plugin's pod on that node and whether the node has run out of IPs."
        zh-Hans: "Pod 卡在 ContainerCreating，事件里有 FailedCreatePodSandBox。我会先看事件，再检查该节点上网络插件的 Pod，以及地址是否已经耗尽。"
    show:
      world: pair
      run: ["kubectl get pod pod1 -o jsonpath='{.status.podIP}{\"\\n\"}'", "on pod1 ip -br addr", "on pod1 ip route"]
      words:
        en: "The IP in the pod's status is the one that the plugin put on eth0."
        zh-Hans: "Pod 状态里的 IP，就是插件配在 eth0 上的地址。"

  # https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
  - id: running-but-unreachable
    lesson: pod-network
    step: nobody-answers
    topics: [cni-and-flannel]
    ask: {en: "A pod is Running but unreachable. How do you debug it?", zh-Hans: "Pod 是 Running 却访问不通，怎么排查？"}
    answer:
      en: "I work outward from the process. First, is it listening on the right port, and on 0.0.0.0 rather than just localhost? Then I check the pod's address and routes. Next I try the pod IP from the same node and from another node. A local failure points to the veth, the bridge or a NetworkPolicy, and a failure from other nodes points to routing or the overlay. If the pod IP works everywhere, I look at the Service and DNS."
      zh-Hans: "我会由内向外排查。先看进程是否监听了正确的端口，是不是只绑定了 127.0.0.1；再看 Pod 里的地址和路由。然后分别从同节点和其他节点访问 Pod IP：同节点不通，查 veth、网桥和 NetworkPolicy；只有跨节点不通，查路由和 Overlay。如果 Pod IP 都能通，再查 Service 和 DNS。"
    points:
      - en: Check the listening address and port.
        zh-Hans: 检查监听的地址和端口
      - en: Check the pod's address and routes.
        zh-Hans: 检查 Pod 的地址和路由
      - en: Compare same-node and cross-node access.
        zh-Hans: 对比同节点和跨节点访问
      - en: Test the pod IP before the Service.
        zh-Hans: 先测 Pod IP，再测 Service
    followUps:
      - ask: {en: "Inside a pod, `curl localhost:8080` works, but the same request to the pod's own IP is refused. What's the likely cause?", zh-Hans: "在 Pod 里执行 `curl localhost:8080` 正常，换成 Pod 自己的 IP 却被拒绝连接。最可能是什么原因？"}
        lesson: troubleshooting
        step: debug
        right: {en: "The app listens only on 127.0.0.1", zh-Hans: "应用只监听了 127.0.0.1"}
        wrong:
          - {en: "The Service's selector is wrong", zh-Hans: "Service 的选择器写错了"}
          - {en: "The overlay between the nodes is down", zh-Hans: "节点之间的 Overlay 网络断了"}
        explain: {en: "This request involves no Service and never leaves the pod. The app has to listen on 0.0.0.0.", zh-Hans: "这个请求不经过 Service，也没有离开 Pod。应用需要监听 0.0.0.0。"}
      - ask: {en: "A pod's IP works from its own node and times out from every other node. What do you check first?", zh-Hans: "某个 Pod 的 IP 在本节点能访问，从其他节点访问都超时。先检查什么？"}
        lesson: flannel
        step: lost-route
        right: {en: "Routes and the overlay", zh-Hans: "路由和 Overlay 网络"}
        wrong:
          - {en: "The Service's selector", zh-Hans: "Service 的选择器"}
          - {en: "CoreDNS", zh-Hans: "CoreDNS"}
        explain: {en: "A request to a pod IP uses neither a Service nor DNS. What differs is the path between the nodes.", zh-Hans: "直接访问 Pod IP 不经过 Service 和 DNS，区别只在于节点之间的路径。"}
    next:
      ask: {en: "What if the image has no network tools?", zh-Hans: "镜像里没有网络工具怎么办？"}
      answer:
        en: "I attach an ephemeral container with `kubectl debug`, which shares the pod's network namespace. With node access, `nsenter` lets me use the node's tools there."
        zh-Hans: "用 `kubectl debug` 添加临时容器，临时容器与 Pod 共享网络命名空间。能登录节点的话，也可以用 `nsenter` 进入，直接使用宿主机的工具。"
    show:
      world: pair
      run: ["on pod2 ss -tln", "on pod2 ip route", "on pod1 ping -c 1 10.244.0.3"]
      words:
        en: "In a healthy pod, the server listens on 0.0.0.0, there's a default route, and other pods can reach it."
        zh-Hans: "正常的 Pod 是这样的：服务监听 0.0.0.0，有默认路由，其他 Pod 也能访问。"
