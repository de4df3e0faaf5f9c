format: 1

worlds:
  shop:
    nodes: 2
    age: 30
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=3"]

questions:
  # https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
  - id: pod-to-pod-over-nodes
    lesson: flannel
    step: kernel
    topics: [cni-and-flannel]
    ask: {en: "With flannel, how does a packet reach a pod on another node?", zh-Hans: "使用 flannel 时，数据包如何到达另一个节点上的 Pod？"}
    answer:
      en: "The destination is outside the pod's subnet, so the pod sends the packet over its veth pair to its gateway, the node's bridge. With the default vxlan backend, the node routes it to flannel.1. The kernel looks up the remote VTEP in the neighbor table and the FDB, encapsulates the frame and sends it to that node on UDP port 8472. The other node decapsulates it and routes it to its bridge, which delivers it to the pod. The pod IPs never change."
      zh-Hans: "目的地址不在本网段，Pod 就经 veth pair 把包发给网关，也就是节点的网桥。在默认的 vxlan 模式下，节点把包路由到 flannel.1，内核查邻居表和 FDB 找到对端 VTEP，封装后发往对端节点的 UDP 8472 端口。对端内核解封装，再按路由交给网桥，送到目标 Pod。内层的源和目的 IP 全程不变。"
    points:
      - en: The pod sends to its gateway, the bridge.
        zh-Hans: Pod 先把包发给网关，即网桥
      - en: The node routes the packet to flannel.1.
        zh-Hans: 节点把包路由到 flannel.1
      - en: VXLAN carries it between nodes in UDP.
        zh-Hans: 节点之间用 VXLAN 封装在 UDP 里传输
      - en: The other node decapsulates and routes it, without NAT.
        zh-Hans: 对端解封装后按路由转发，不做 NAT
    followUps:
      - ask: {en: "You capture a pod-to-pod VXLAN packet on the network between two nodes. What's the destination in its outer IP header?", zh-Hans: "在两个节点之间抓到一个 Pod 互访的 VXLAN 包。外层 IP 头的目的地址是什么？"}
        right: {en: "The receiving node's IP", zh-Hans: "目标节点的 IP"}
        wrong:
          - {en: "The receiving pod's IP", zh-Hans: "目标 Pod 的 IP"}
          - {en: "The IP of the receiving node's bridge", zh-Hans: "目标节点上网桥的 IP"}
        explain: {en: "The outer header goes from node to node. The pod IPs travel unchanged in the inner packet.", zh-Hans: "外层头部是从节点到节点。Pod IP 原封不动地放在内层包里。"}
      - ask: {en: "A pod sends a packet to a pod on another node. Whose MAC address does it put in the frame as the destination?", zh-Hans: "一个 Pod 向另一个节点上的 Pod 发包。发出的帧里，目的 MAC 地址是谁的？"}
        step: gateway
        right: {en: "Its own node's bridge", zh-Hans: "本节点的网桥"}
        wrong:
          - {en: "The receiving pod", zh-Hans: "接收方的 Pod"}
          - {en: "The other node's interface", zh-Hans: "对端节点的网卡"}
        explain: {en: "With flannel, each node has its own subnet, so the pod sends to its gateway, cni0. The node then routes the packet into the tunnel.", zh-Hans: "flannel 给每个节点分配独立的子网，所以 Pod 把包发给网关 cni0，再由节点路由进隧道。"}
    next:
      ask: {en: "Pings work, but large downloads hang. Why?", zh-Hans: "能 ping 通，下载大文件却卡住，可能是什么原因？"}
      answer:
        en: "Probably the MTU. VXLAN adds 50 bytes, so pods need 1450 on a 1500-byte network. I'd confirm it with `ping -M do` at different sizes."
        zh-Hans: "多半是 MTU 的问题。VXLAN 要占 50 字节，底层是 1500 时，Pod 应该是 1450。可以用 `ping -M do` 发不同大小的包来确认。"
    show:
      world: netlab-vxlan
      run: ["trace --list pod1 pod4 request", "trace --list pod1 pod4 node1/eth0 out UDP"]
      words:
        en: "Each line shows the packet at one interface. Between the two flannel.1 interfaces, it travels as UDP."
        zh-Hans: "每一行是数据包经过的一块网卡。在两端的 flannel.1 之间，数据包以 UDP 的形式传输。"

  # https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
  - id: flannel-backends
    lesson: flannel
    step: stale-entry
    topics: [cni-and-flannel]
    ask: {en: "How do flannel's backends differ?", zh-Hans: "flannel 的几种后端有什么区别？"}
    answer:
      en: "vxlan is the default. The kernel encapsulates pod traffic in UDP, so it works across subnets, at a cost of 50 bytes per packet. host-gw adds a route to each node's pod subnet via that node, with no encapsulation. It's the fastest, but the nodes must share a layer 2 network. udp encapsulates in user space, in flanneld, so it's slow and meant for debugging. I'd use vxlan unless I controlled the network and needed the extra throughput."
      zh-Hans: "默认是 vxlan，由内核把 Pod 流量封装在 UDP 里，节点三层可达就行，代价是每个包多 50 字节。host-gw 不封装，直接把对端节点作为其 Pod 子网的下一跳，性能最好，但要求节点二层互通。udp 由 flanneld 在用户态封装，性能差，只适合调试。一般我会选 vxlan，网络可控又追求性能时才用 host-gw。"
    points:
      - en: vxlan encapsulates in the kernel and works across subnets.
        zh-Hans: vxlan 在内核封装，可以跨子网
      - en: host-gw just routes, but needs layer 2 connectivity.
        zh-Hans: host-gw 直接路由，但要求二层互通
      - en: udp encapsulates in user space and is slow.
        zh-Hans: udp 在用户态封装，性能差
    followUps:
      - ask: {en: "Your nodes are in two subnets, with a router between them. Which flannel backend suits production?", zh-Hans: "节点分布在两个子网，中间隔着路由器。生产环境该用 flannel 的哪种后端？"}
        step: daemon
        right: "vxlan"
        wrong:
          - "host-gw"
          - "udp"
        explain: {en: "host-gw needs the nodes on one layer 2 network, and udp is slow because it encapsulates in user space. vxlan crosses routers and runs in the kernel.", zh-Hans: "host-gw 要求节点二层互通，udp 在用户态封装，速度慢。vxlan 能跨路由器，而且在内核里完成封装。"}
      - ask: {en: "You switch from vxlan to host-gw. What's added to each packet between nodes?", zh-Hans: "把后端从 vxlan 换成 host-gw 后，跨节点的报文会多出什么？"}
        step: host-gw
        right: {en: "No extra header", zh-Hans: "没有额外的报文头"}
        wrong:
          - {en: "A smaller tunnel header", zh-Hans: "一个更小的隧道头"}
          - {en: "An encryption header", zh-Hans: "一个加密头"}
        explain: {en: "host-gw isn't a lighter tunnel. It adds a route to each node's pod subnet, and packets travel as they are.", zh-Hans: "host-gw 不是更轻量的隧道，而是为每个节点的 Pod 子网添加一条路由，报文原样转发。"}
    next:
      ask: {en: "Can you combine vxlan and host-gw?", zh-Hans: "vxlan 和 host-gw 能结合使用吗？"}
      answer:
        en: "Yes. With the vxlan backend's DirectRouting option, nodes on the same subnet route directly, and the rest use VXLAN."
        zh-Hans: "可以。开启 vxlan 后端的 DirectRouting 选项后，同一子网的节点直接路由，跨子网才走 VXLAN。"
    show:
      world: netlab-host-gw
      run: ["on node1 ip route", "trace --list pod1 pod4 node1/eth0 out ICMP"]
      words:
        en: "With host-gw, node2 is the next hop, and the packet isn't encapsulated."
        zh-Hans: "使用 host-gw 时，下一跳就是 node2，数据包不做封装。"

  # https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
  - id: who-routes
    lesson: flannel
    step: stale-entry
    topics: [cni-and-flannel]
    ask: {en: "How do you debug a cross-node connectivity failure?", zh-Hans: "Pod 跨节点不通，怎么排查？"}
    answer:
      en: "First I confirm that same-node traffic works and that the nodes can reach each other. Then I run `ip route get` for the remote pod on both nodes, because the routing table decides whether a packet enters the overlay. With VXLAN, I also check the neighbor and FDB entries, and flanneld's logs. If those are right, I capture UDP 8472 on both nodes. Packets that leave but don't arrive usually mean a firewall or security group. If only large packets fail, it's the MTU."
      zh-Hans: "先确认同节点的 Pod 互通、节点之间也互通。再在两端用 `ip route get` 查对端 Pod 的路由，因为包是否进入 Overlay 由路由表决定。VXLAN 模式下还要看邻居表、FDB 和 flanneld 的日志。都没问题就在两端抓 UDP 8472 的包：发出去却收不到，多半是防火墙或安全组；只有大包不通，就查 MTU。"
    points:
      - en: Rule out the local bridge and the underlay.
        zh-Hans: 先排除本节点网桥和底层网络
      - en: Check routes in both directions, then the neighbor table and FDB.
        zh-Hans: 检查双向路由，再查邻居表和 FDB
      - en: Check that the overlay's port is allowed.
        zh-Hans: 确认 Overlay 端口已放行
      - en: Check the MTU.
        zh-Hans: 检查 MTU
    followUps:
      - ask: {en: "Cross-node pod traffic fails. tcpdump shows UDP 8472 packets leaving node-1, and none arriving at node-2. What do you check next?", zh-Hans: "跨节点的 Pod 不通。tcpdump 显示 UDP 8472 的包离开了 node-1，却没有到达 node-2。下一步查什么？"}
        step: firewall
        right: {en: "Firewalls between the two nodes", zh-Hans: "两个节点之间的防火墙"}
        wrong:
          - {en: "The route to flannel.1 on node-1", zh-Hans: "node-1 上指向 flannel.1 的路由"}
          - {en: "The cni0 bridge on node-2", zh-Hans: "node-2 上的 cni0 网桥"}
        explain: {en: "The packets were encapsulated, so node-1's route works, and they never got as far as node-2's bridge. Something on the path drops them.", zh-Hans: "包已经封装发出，说明 node-1 的路由正常；包也还没走到 node-2 的网桥。问题出在中间的链路上。"}
      - ask: {en: "Across nodes, pings and small responses work, but large responses hang. What's the likely cause?", zh-Hans: "跨节点时，ping 和小的响应都正常，大的响应却卡住。最可能的原因是什么？"}
        step: black-hole
        right: {en: "An MTU that's too high", zh-Hans: "MTU 设得太大"}
        wrong:
          - {en: "A missing route", zh-Hans: "缺少路由"}
          - {en: "A blocked UDP port", zh-Hans: "UDP 端口被封"}
        explain: {en: "A missing route or a blocked port would stop small packets too. VXLAN adds 50 bytes, so full-size packets may not fit.", zh-Hans: "缺少路由或端口被封时，小报文同样不通。VXLAN 会增加 50 字节，满长度的报文可能就超限了。"}
    next:
      ask: {en: "Why would a missing route cause a timeout instead of an error?", zh-Hans: "缺少路由时，为什么现象是超时而不是报错？"}
      answer:
        en: "The default route still matches, so the packet goes to a router that has no route to the pod network."
        zh-Hans: "因为还能匹配默认路由，包会被发给一台没有 Pod 网段路由的路由器。"
    show:
      world: netlab-vxlan
      run: ["on node1 ip route get 10.244.2.3", "on node1 ip neigh show dev flannel.1", "on node1 bridge fdb show dev flannel.1"]
      words:
        en: "These are the three lookups on a healthy node: the route, the neighbor entry and the FDB entry."
        zh-Hans: "这是正常节点上三次查表的结果：路由、邻居表项和 FDB 表项。"

  # https://github.com/flannel-io/flannel/tree/master/pkg/subnet/kube
  - id: flanneld
    lesson: flannel
    step: subnets
    topics: [cni-and-flannel]
    ask: {en: "How does flannel know which node a pod is on?", zh-Hans: "flannel 怎么知道 Pod 在哪个节点上？"}
    answer:
      en: "From the pod's subnet. kube-controller-manager assigns each node a podCIDR, and pods get their IPs from their node's range. flanneld runs as a DaemonSet, watches Node objects and programs the kernel with a route to each remote node's subnet. It doesn't track individual pods, and it makes no API calls to forward a packet. So existing pod traffic keeps flowing even when the API server is down."
      zh-Hans: "看 Pod IP 属于哪个子网。kube-controller-manager 给每个节点分配一个 podCIDR，Pod 的 IP 都从所在节点的网段里分配。flanneld 以 DaemonSet 方式运行，监听 Node 对象，把到各个远端子网的路由写进内核。flanneld 不记录单个 Pod，转发时也不查询 API 服务器，所以即使 API 服务器宕机，现有流量也不受影响。"
    points:
      - en: Each node has a podCIDR.
        zh-Hans: 每个节点有一个 podCIDR
      - en: flanneld watches Nodes, not pods.
        zh-Hans: flanneld 监听的是 Node，不是 Pod
      - en: Forwarding doesn't depend on the API server.
        zh-Hans: 转发不依赖 API 服务器
    followUps:
      - ask: {en: "Ten new pods start on node-2. How many routes does flanneld add on node-1?", zh-Hans: "node-2 上新启动了十个 Pod。flanneld 会在 node-1 上增加几条路由？"}
        right: {en: "None at all", zh-Hans: "一条也不用加"}
        wrong:
          - {en: "Ten, right away", zh-Hans: "立即加十条"}
          - {en: "One per pod, on first use", zh-Hans: "首次访问哪个 Pod 就加哪条"}
        explain: {en: "The existing route to node-2's subnet already covers them. flanneld watches Nodes, not pods.", zh-Hans: "指向 node-2 子网的路由已经覆盖了这些 Pod。flanneld 监听的是 Node，不是 Pod。"}
      - ask: {en: "With the vxlan backend, flanneld crashes on one node. What happens to traffic between existing pods?", zh-Hans: "使用 vxlan 后端时，某个节点的 flanneld 崩溃了。现有 Pod 之间的流量会怎样？"}
        step: daemon
        right: {en: "It keeps flowing as before", zh-Hans: "和之前一样照常转发"}
        wrong:
          - {en: "It stops for other nodes", zh-Hans: "跨节点的流量中断"}
          - {en: "The API server relays it", zh-Hans: "API 服务器代转"}
        explain: {en: "flanneld only programs routes and tables, and the kernel forwards. What stops is learning about new nodes.", zh-Hans: "flanneld 只负责写入路由和表项，转发由内核完成。受影响的是无法感知新节点。"}
    next:
      ask: {en: "What happens if flanneld crashes?", zh-Hans: "flanneld 挂了会怎样？"}
      answer:
        en: "With vxlan or host-gw, existing traffic continues, but that node misses changes to other nodes. With udp, its cross-node traffic stops."
        zh-Hans: "使用 vxlan 或 host-gw 时，现有流量不受影响，只是该节点感知不到其他节点的变化。使用 udp 时，该节点的跨节点流量会中断。"
    show:
      world: shop
      run: ["inspect flanneld@node-1", "kubectl scale deployment shop --replicas=12", "inspect flanneld@node-1"]
      words:
        en: "Nine more pods add no entries to the table."
        zh-Hans: "多了 9 个 Pod，表项一条也没有增加。"

  # https://www.rfc-editor.org/rfc/rfc7348
  - id: arriving
    lesson: flannel
    step: kernel
    topics: [cni-and-flannel]
    ask: {en: "What happens when a VXLAN packet arrives at the destination node?", zh-Hans: "VXLAN 包到达目标节点后，是怎么处理的？"}
    answer:
      en: "The kernel receives it on UDP port 8472, matches the VNI to flannel.1 and strips the outer headers. flanneld isn't involved. The inner packet then goes through the node's routing table, which sends the local pod subnet to the bridge. If the node doesn't have the pod's MAC address cached, it sends an ARP request and the pod replies. The bridge then delivers the frame over the pod's veth pair."
      zh-Hans: "内核在 UDP 8472 端口收到包，根据 VNI 找到 flannel.1，去掉外层首部，整个过程不经过 flanneld。内层的包再查节点的路由表，本节点 Pod 子网的路由指向网桥。如果还没有缓存 Pod 的 MAC 地址，节点会先发 ARP 请求，由 Pod 应答。最后网桥经 veth pair 把帧送进 Pod。"
    points:
      - en: The kernel decapsulates it.
        zh-Hans: 内核解封装
      - en: The node routes the inner packet to the bridge.
        zh-Hans: 节点把内层的包路由到网桥
      - en: The node resolves the pod's MAC address with ARP.
        zh-Hans: 节点用 ARP 查询 Pod 的 MAC 地址
    followUps:
      - ask: {en: "A VXLAN packet reaches a node on UDP port 8472. What removes its outer headers?", zh-Hans: "一个 VXLAN 包到达节点的 UDP 8472 端口。外层头部由谁去掉？"}
        right: {en: "The kernel's flannel.1 device", zh-Hans: "内核中的 flannel.1 设备"}
        wrong:
          - {en: "The flanneld process on that node", zh-Hans: "该节点上的 flanneld 进程"}
          - {en: "The eth0 inside the destination pod", zh-Hans: "目标 Pod 内部的 eth0 网卡"}
        explain: {en: "flanneld sets up the device, but the kernel handles the packets. The pod receives an ordinary packet.", zh-Hans: "flanneld 负责配置设备，处理数据包的是内核。Pod 收到的已经是普通的包。"}
      - ask: {en: "The kernel has decapsulated a VXLAN packet. What sends it toward the right pod?", zh-Hans: "内核已经解封装了 VXLAN 报文。接下来靠什么把报文送往目标 Pod？"}
        right: {en: "The node's routing table", zh-Hans: "节点的路由表"}
        wrong:
          - {en: "A kube-proxy rule", zh-Hans: "kube-proxy 的规则"}
          - {en: "The VNI, which identifies the pod", zh-Hans: "用来标识 Pod 的 VNI"}
        explain: {en: "The VNI selects flannel.1, not a pod. The inner packet is then routed to the bridge like any other.", zh-Hans: "VNI 对应的是 flannel.1，而不是某个 Pod。内层报文随后像普通报文一样被路由到网桥。"}
    next:
      ask: {en: "Which source address does the pod see?", zh-Hans: "目标 Pod 看到的源地址是哪个？"}
      answer:
        en: "The sending pod's IP. Pod-to-pod traffic doesn't go through NAT."
        zh-Hans: "发送方 Pod 的 IP。Pod 之间的流量不做 NAT。"
    show:
      world: netlab-vxlan
      run: ["trace --list pod1 pod4 node2/*"]
      words:
        en: "The packet is UDP on node2's eth0, and it's the original ping again on flannel.1."
        zh-Hans: "在 node2 的 eth0 上还是 UDP 包，到了 flannel.1 就还原成了 ping 包。"

  # https://github.com/flannel-io/flannel/tree/master/pkg/trafficmngr
  - id: pod-egress
    lesson: flannel
    step: snat
    topics: [cni-and-flannel]
    ask: {en: "How does a pod reach an address outside the cluster?", zh-Hans: "Pod 如何访问集群外部的地址？"}
    answer:
      en: "The pod sends the packet to its gateway, and the node routes it out of its own interface without using the overlay. The outside network usually has no route back to pod IPs, so the node applies SNAT. With flannel, that's an iptables MASQUERADE rule for traffic that leaves the pod network. Connection tracking reverses the translation for replies. The external service sees the node's IP, so that's what goes on its allowlist, unless there's another NAT gateway on the path."
      zh-Hans: "Pod 把包发给网关，节点按路由从自己的网卡发出，不走 Overlay。外部网络通常没有到 Pod IP 的路由，所以节点要做 SNAT。flannel 用的是 iptables 的 MASQUERADE 规则，回包靠 conntrack 还原地址。外部服务看到的是节点 IP，白名单也要按节点配置；如果中间还有 NAT 网关，就按网关的地址配置。"
    points:
      - en: The node routes the packet without the overlay.
        zh-Hans: 节点直接路由，不走 Overlay
      - en: SNAT replaces the pod IP with the node's IP.
        zh-Hans: SNAT 把 Pod IP 换成节点 IP
      - en: Connection tracking translates the replies.
        zh-Hans: 回包靠连接跟踪还原
    followUps:
      - ask: {en: "A pod in a flannel cluster connects to an external database on the nodes' LAN. Which address belongs on the database's allowlist?", zh-Hans: "flannel 集群里的 Pod 要连接一个集群外的数据库，数据库和节点在同一局域网。白名单里该加哪个地址？"}
        right: {en: "The IP of the pod's node", zh-Hans: "Pod 所在节点的 IP"}
        wrong:
          - {en: "The IP that CNI gave the pod", zh-Hans: "CNI 分配给 Pod 的 IP"}
          - {en: "The cluster IP of the pod's Service", zh-Hans: "Pod 所属 Service 的集群 IP"}
        explain: {en: "The node masquerades traffic that leaves the pod network. A Service's address plays no part in outbound connections.", zh-Hans: "流量离开 Pod 网络时，节点会做 SNAT。Service 的地址与出站连接无关。"}
      - ask: {en: "An external server responds to a pod's request. How does the response find the pod?", zh-Hans: "外部服务器响应了 Pod 的请求。响应怎样回到这个 Pod？"}
        lesson: services
        step: packet
        right: {en: "The node looks up the tracked connection", zh-Hans: "节点查连接跟踪表，还原地址"}
        wrong:
          - {en: "It needs a NodePort Service for the pod", zh-Hans: "需要 NodePort Service"}
          - {en: "It returns through the VXLAN tunnel", zh-Hans: "服务器经 VXLAN 隧道发回"}
        explain: {en: "Connection tracking remembers the translation and reverses it. The server knows nothing about pods or the overlay.", zh-Hans: "连接跟踪记住了这次地址转换，并对响应做反向转换。服务器并不知道 Pod 和 Overlay 网络的存在。"}
    next:
      ask: {en: "Why not masquerade pod-to-pod traffic too?", zh-Hans: "Pod 之间的流量为什么不做 SNAT？"}
      answer:
        en: "The receiver would lose the sender's real IP, which logs and network policies rely on. The Kubernetes network model expects no NAT between pods."
        zh-Hans: "那样接收方就看不到真实的源 IP，日志和网络策略都会受影响。Kubernetes 的网络模型也要求 Pod 之间不做 NAT。"
    show:
      world: {nodes: [node1], age: 30, lines: ["kubectl run client --image=nginx:1.27", sleep 10]}
      run: ["trace --list client 192.168.56.1 node1/* ICMP"]
      words:
        en: "The source address changes on the way out, and the reply's destination is changed back."
        zh-Hans: "请求发出时改写源地址，收到回包时再把目的地址改回来。"

  # https://docs.tigera.io/calico/latest/networking/determine-best-networking
  # https://github.com/flannel-io/flannel/blob/master/Documentation/netpol.md
  - id: flannel-and-calico
    lesson: flannel
    step: host-gw
    topics: [cni-and-flannel, calico]
    ask: {en: "How does flannel compare with Calico?", zh-Hans: "flannel 和 Calico 有什么区别？"}
    answer:
      en: "flannel focuses on connectivity: a subnet per node, a bridge and usually a VXLAN overlay. It's simple to run, but flanneld doesn't enforce NetworkPolicy. Calico routes to each pod without a bridge. It can distribute routes with BGP and avoid encapsulation, or use IP-in-IP or VXLAN where the network can't route pod IPs. It also enforces NetworkPolicy. I'd choose flannel for a small, simple cluster, and Calico or Cilium when I need policy or integration with the physical network."
      zh-Hans: "flannel 只解决连通性：每个节点一个子网，加上网桥，通常走 VXLAN，运维简单，但 flanneld 不支持 NetworkPolicy。Calico 不用网桥，直接路由到每个 Pod，可以用 BGP 分发路由、免去封装，底层网络不支持时再用 IPIP 或 VXLAN，而且支持 NetworkPolicy。小集群我会选 flannel；需要网络隔离或对接物理网络时，选 Calico 或 Cilium。"
    points:
      - en: flannel is simple and usually an overlay.
        zh-Hans: flannel 简单，通常是 Overlay 方案
      - en: Calico can route with BGP or encapsulate.
        zh-Hans: Calico 可以用 BGP 路由，也可以封装
      - en: Calico enforces NetworkPolicy.
        zh-Hans: Calico 支持 NetworkPolicy
    followUps:
      - ask: {en: "Pods must be isolated with NetworkPolicy, and you can install one component for pod networking. Which one works?", zh-Hans: "你需要用 NetworkPolicy 隔离 Pod，而 Pod 网络只能装一个组件。哪个能满足要求？"}
        right: {en: "Calico with VXLAN", zh-Hans: "Calico，用 VXLAN 模式"}
        wrong:
          - {en: "flanneld with vxlan", zh-Hans: "flanneld，用 vxlan 后端"}
          - {en: "flanneld with host-gw", zh-Hans: "flanneld，用 host-gw 后端"}
        explain: {en: "Calico enforces NetworkPolicy. flanneld provides connectivity and enforces no policy, whatever its backend.", zh-Hans: "Calico 会执行 NetworkPolicy。flanneld 只负责连通，换哪种后端都不执行策略。"}
      - ask: {en: "The network team wants its routers to learn pod routes over BGP. What do you tell them?", zh-Hans: "网络团队希望路由器通过 BGP 学到 Pod 的路由。你怎么答复？"}
        right: {en: "Calico can advertise the routes", zh-Hans: "Calico 可以通告这些路由"}
        wrong:
          - {en: "flannel can advertise the routes", zh-Hans: "flannel 可以通告这些路由"}
          - {en: "Neither can, as both need an overlay", zh-Hans: "都不行，两种插件都离不开隧道"}
        explain: {en: "Calico can distribute routes with BGP and skip encapsulation. flannel programs routes on the nodes and doesn't speak BGP.", zh-Hans: "Calico 可以用 BGP 分发路由，不做封装。flannel 只在节点上写路由，不支持 BGP。"}
    next:
      ask: {en: "What happens if you create a NetworkPolicy with flannel alone?", zh-Hans: "只装了 flannel 时创建 NetworkPolicy，会怎样？"}
      answer:
        en: "The API server accepts it, but it has no effect. You need a policy controller. flannel's Helm chart can deploy one, and Canal combines flannel with Calico's."
        zh-Hans: "能创建成功，但不会生效。需要另外部署策略控制器，可以在 flannel 的 Helm chart 里开启，也可以用 Canal，即 flannel 加 Calico 的策略功能。"
    show:
      world: canal
      run:
        - kubectl get daemonsets -A -o custom-columns=NAME:.metadata.name,CONTAINERS:.spec.template.spec.containers[*].name
      words:
        en: This cluster runs Canal, in which flannel carries the packets and Calico enforces policies.
        zh-Hans: 这个集群运行的是 Canal：flannel 负责转发，Calico 负责执行策略。

  # https://docs.tigera.io/calico/latest/reference/architecture/overview
  - id: how-calico-works
    lesson: flannel
    step: host-gw
    topics: [calico]
    ask:
      en: How does Calico work?
      zh-Hans: Calico 的工作原理是什么？
    answer:
      en: It treats every node as a router. Each pod has a veth pair and a host route, with no bridge. Nodes get blocks of addresses from an IP pool, and BIRD advertises those blocks over BGP, so packets can travel without encapsulation. Where the network can't route pod IPs, Calico uses IP-in-IP, or VXLAN, which needs no BGP. Felix, the agent on each node, programs routes and enforces NetworkPolicy with iptables, nftables or eBPF.
      zh-Hans: Calico 把每个节点当作路由器。每个 Pod 有一对 veth 和一条主机路由，不用网桥。节点从 IP 池分到地址块，由 BIRD 通过 BGP 通告出去，数据包无需封装。底层网络无法路由 Pod IP 时，改用 IPIP 或不依赖 BGP 的 VXLAN。每个节点上的 Felix 负责写路由，并用 iptables 或 eBPF 执行 NetworkPolicy。
    points:
      - en: Nodes route to pods at layer 3, without a bridge.
        zh-Hans: 节点做三层路由，不用网桥
      - en: BGP distributes the routes.
        zh-Hans: 通过 BGP 分发路由
      - en: IP-in-IP or VXLAN is the fallback.
        zh-Hans: 必要时用 IPIP 或 VXLAN 封装
      - en: Felix enforces NetworkPolicy.
        zh-Hans: Felix 执行 NetworkPolicy
    followUps:
      - ask: {en: "Calico runs with BGP and no encapsulation. What carries a pod's packet to another node?", zh-Hans: "Calico 使用 BGP，不做封装。Pod 的包靠什么到达另一个节点？"}
        right: {en: "Ordinary IP routing, done by the Linux kernel", zh-Hans: "内核里普通的 IP 路由"}
        wrong:
          - {en: "The BGP session between the BIRD daemons", zh-Hans: "BIRD 之间的 BGP 会话"}
          - {en: "A connection between the Felix agents", zh-Hans: "Felix 之间的连接"}
        explain: {en: "BGP exchanges routes, not pod traffic. BIRD and Felix program the kernel, which forwards the packets.", zh-Hans: "BGP 交换的是路由，不传输 Pod 流量。BIRD 和 Felix 负责配置内核，转发由内核完成。"}
      - ask: {en: "Your nodes are in several subnets, and the routers between them can't learn pod routes. Can you use Calico?", zh-Hans: "节点分布在多个子网，中间的路由器无法学习 Pod 路由。还能用 Calico 吗？"}
        study: false
        right: {en: "Yes, with VXLAN or IP-in-IP", zh-Hans: "能，使用 VXLAN 或 IP-in-IP"}
        wrong:
          - {en: "No, because it never encapsulates", zh-Hans: "不能，Calico 从不封装报文"}
          - {en: "Yes, with a bridge on each node", zh-Hans: "能，在每个节点上加一个网桥"}
        explain: {en: "Calico can run without encapsulation, but it doesn't have to. A tunnel hides the pod IPs from those routers.", zh-Hans: "Calico 可以不封装，但也支持封装。有了隧道，这些路由器就看不到 Pod IP 了。"}
    next:
      ask:
        en: What changes in a large cluster?
        zh-Hans: 集群规模大了要注意什么？
      answer:
        en: A full BGP mesh grows with the square of the node count, so I'd use route reflectors. Typha keeps the Felix agents from overloading the API server.
        zh-Hans: BGP 全互联的连接数随节点数的平方增长，所以要改用路由反射器，再用 Typha 减轻 Felix 对 API 服务器的压力。
