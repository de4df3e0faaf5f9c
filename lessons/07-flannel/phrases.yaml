# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  gateway:
    "10.244.2.3, pod4.": [pod4's ip, the destination pod, pod4's address, 目标 pod, pod4 的]
    "192.168.56.12, node2.": [node2, node2's IP, 查 node2 的]
    "10.244.1.1, node1's bridge.":
      [the gateway, the default gateway, cbr0, the next hop, its gateway, the local bridge, the bridge, "10.244.1.1", the gateway 10.244.1.1,
       different subnet so it asks for the bridge, 下一跳, 默认网关, 网关, 网桥的地址]
  devices:
    "The whole frame, unchanged.":
      ["98 bytes", with the ethernet header, the full frame, everything, all 98 bytes, the whole frame, 整个以太网帧, 整个帧]
    "84 bytes with a TTL of 64.": [the ip packet with ttl 64, "84 bytes ttl 64", "ttl 64, 84 bytes", ttl 是 64]
    "84 bytes with a TTL of 63.":
      [the ip packet with ttl 63, ttl decreased by 1, ttl decremented, "63", ttl 63, "84 bytes, ttl 63", "just the ip packet, with ttl 63",
       只剩 IP 包，TTL 减了一]
  wrap/tun:
    It rewrites the destination IP.: [nat, dnat, changes the destination address, 改目标地址, 做 DNAT]
    It wraps it in another packet.:
      [udp, inside a udp packet, adds an outer header, overlay, encapsulates it in udp, puts it in another packet, encapsulation,
       stuffs it inside a udp packet, it tunnels it inside a UDP packet, udp 封装, 封装, 封装成 UDP 包]
  unwrap:
    "It works, because flannel0 unwraps the packet.": [还能通]
    "It fails, although flannel0 is still up.":
      [it fails, the ping is lost, it times out, doesn't work, "the ping is lost, the interface stays", no reply, packet loss, nobody unwraps it,
       ping fails, the ping is lost but the interface stays, 不通，接口还在, ping 不通, 丢包, 没人拆包, 不通]
    flannel0 disappears.: [the interface is deleted, the device goes away, flannel0 没了]
  last-hop/asked:
    "veth1, the node's end of pod4's veth pair.": [the host side of the veth, the veth, the veth on the host, 宿主机那端的 veth, veth1 的]
    pod4's eth0.: [pod4, pod4's own interface, pod4's mac, eth0 in pod4, pod4 自己的网卡, pod4 的网卡]
    "The bridge, cbr0.": [cbr0, the bridge's mac, 网桥]
  nobody-asked:
    It works as before.:
      ["200", gets a reply, gets the page, nothing changes, not blocked, it connects, "still works, the kernel does it", the kernel handles it,
       the routes are already there, no change, works fine, still works, ping keeps working, "still works, the routes are cached", 内核处理, 照样通,
       路由早就配好了, 能通, 还是通的, 照样能通, 不受影响]
    "It fails, because flanneld can't look up pod4's node.":
      [it times out, no reply, no way to find the node, it breaks, the ping fails, it doesn't work, ping 不通, 会断, 不通了]
  daemon:
    It works as before.:
      ["200", gets a reply, gets the page, nothing changes, not blocked, it connects, "still works, the kernel does it", the kernel handles it,
       the kernel does vxlan, works fine, "it keeps working, the kernel does it", the kernel does vxlan so should be fine, 内核处理, 照样通,
       内核在转发, 没影响, 还能通]
    "It fails, as it did with udp.": [it times out, no reply, ping dies like last time, ping 不通, 会断]
  kernel/router:
    pod4's eth0.: [pod4, pod4's own interface, pod4's mac, pod4 自己的网卡, pod4 的网卡]
    node2's eth0.:
      [node2's physical interface, node2's nic, the physical nic, eth0 on node2, node2's physical nic, the physical nic on node2, node2 的物理网卡,
       物理网卡]
    node2's flannel.1.:
      [node2's vtep, the remote vtep, node2's vxlan interface, the remote flannel.1, the vtep, flannel.1, flannel.1 on node2, 对端 vtep,
       对面的 flannel.1, 对端的 flannel.1]

questions:
  which-route:
    "10.244.0.0/16 dev flannel0":
      [the 10.244.0.0/16 route, it goes out via flannel0, into the tunnel, the overlay route, the TUN device, 走隧道, 覆盖网络那条, 交给 TUN 设备]
    default via 192.168.56.1 dev eth0: [the catch-all, the gateway of last resort, "0.0.0.0/0", 缺省路由, 走默认网关, 兜底那条]
    "10.244.1.0/24 dev cbr0": [the bridge route, the local pod subnet, out through the bridge, 走网桥, 本机 Pod 子网那条, 交给本地网桥]
    "192.168.56.0/24 dev eth0": [the node LAN route, on-link through eth0, eth0 with no gateway, 节点局域网那条, eth0 直连路由, 走 eth0 不经网关]
  who-asks-for-pod4:
    "node2, on its bridge":
      [是 node2 在网桥上发的, the destination node, the receiver's host, the remote machine, 目的节点, 接收方宿主机, pod4 所在的机器]
    pod1: [the source pod, the originating pod, the client pod, 源 Pod, 发包的 Pod 自己, 发起方容器]
    "node1, on its bridge": [the source node, the sender's host, the originating machine, 源节点, 发送方宿主机, pod1 所在的机器]
    flanneld: [the flannel agent, the overlay daemon, the userspace process, flannel 守护进程, 用户态进程, flannel 代理]
  way-over-flannel0:
    "cbr0 on node1, flannel0 on node1, eth0 on node1, flannel0 on node2, cbr0 on node2":
      [node1 的 cbr0，node1 的 flannel0，eth0，node2 的 flannel0，node2 的 cbr0]
  daemon-stopped:
    The ping fails.: [ping stops working, it no longer works, it times out, total packet loss, connectivity breaks, 超时, 全部丢包, 收不到回包]
    The ping works.: [it succeeds, traffic keeps flowing, connectivity survives, 照样通, 不受影响, 能收到回包]
  port-of-the-tunnel:
    "8472": [you have to open UDP 8472]
  devices-of-the-backends:
    "flannel0, a TUN device that flanneld reads, flannel.1, a VTEP in the kernel, routes to the other nodes, with no tunnel interface":
      [udp 是 flannel0，vxlan 是 flannel.1，host-gw 只有路由]
  source-outside-the-cluster:
    The node's IP:
      [做了 SNAT，看到的是节点地址, the machine's address, the worker's eth0, NATed to the worker's address, 宿主机地址, 伪装成主机地址,
       物理网卡的地址]
    The pod's IP:
      [it sees the pod's own address, the container's address, the untranslated source, the original sender's address, 容器自己的地址, 源地址不变,
       没转换过的地址]
    The bridge's IP: [the virtual switch's address, cbr0's address, the pod subnet's gateway, 虚拟交换机的地址, cni0 的地址, Pod 网段的网关地址]
  api-server-away:
    A ping from a pod on node-1 to a pod on node-2: [cross-node connectivity, 跨节点通信]
    kubectl exec ann -- hostname: [running a command in ann, 进容器执行命令]
    kubectl get pods: [listing pods, 查看 Pod 列表]
    kubectl create deployment web --image=nginx: [deploying a new app, 部署新应用]
  sender-as-pod4-sees-it:
    "10.244.1.2, pod1's address": [the sending pod's IP, the source is preserved, it isn't translated, 源 Pod 的真实 IP, 源地址不变, 不做地址转换]
    "192.168.56.11, node1's address":
      [the sending host's IP, masqueraded as the source node, the originating machine's IP, 源节点的 IP, 发送方宿主机地址, 被伪装成源主机]
    "10.244.2.1, pod4's gateway": [node2's bridge IP, the destination bridge, pod4's next hop, node2 网桥的 IP, 目的端网桥地址, pod4 的下一跳]

followUps:
  pod-to-pod-over-nodes/1:
    The receiving node's IP: [the other node's ip, the destination node, 对方节点的 IP]
    The receiving pod's IP: [the pod ip, 目标 pod]
    The IP of the receiving node's bridge: [the bridge, 网桥的地址]
  pod-to-pod-over-nodes/2:
    Its own node's bridge: [the local bridge, 本机网桥]
    The receiving pod: [the destination pod's, 目标 Pod]
  flanneld/2:
    It keeps flowing as before: [unaffected, 不受影响]
    It stops for other nodes: [cross-node traffic breaks]
  flannel-and-calico/2:
    Calico can advertise the routes: [use calico, 用 calico]
    "Neither can, as both need an overlay": [neither supports it, 都不支持, 两个都不行]
  how-calico-works/1:
    "Ordinary IP routing, done by the Linux kernel": [plain routing, the kernel routes it, 普通路由, 内核转发]
    The BGP session between the BIRD daemons: [bgp, bgp 会话]
    A connection between the Felix agents: [felix]
