# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  who-is-asked:
    "10.244.0.1, its gateway.": [the gateway, 网关]
    "10.244.0.3, pod2.": [pod2's, "10.244.0.3", pod2's address, 对方的 IP, pod2 的 IP]
    "None, because the bridge knows.": [it doesn't need to, 不需要查]
  frame/asked:
    To the pods on this node.: [the local bridge only, only this node, 本机的 Pod, 不出节点, 只在本节点]
    Across the whole cluster.: [every node in the cluster, 所有节点, 全集群]
  frame/sent:
    "The source MAC address, to the bridge's.": [the source mac, 源 MAC]
    Neither.: [nothing changes]
  learned/replied:
    "To all its ports, like the request.": [everywhere, floods it everywhere, floods it to every port, 所有端口, 广播出去, 广播到所有端口]
    Only to pod1's port.: [unicast, it learned the port, just pod1, only the port pod1 is on, 单播, 只给 pod1, 只发给 pod1]
  pause/exited:
    The IP address.: [it gets a new ip, IP 会变]
    Nothing.: [the pause container holds it, it all stays the same, 都不变]
  replaced/bound:
    "10.244.0.3 again.": [the same one, the old one, reuses it, 还是原来的]
    A different address.: [a new address, the next one, "10.244.0.4", 下一个, 新的 IP]

questions:
  devices-of-a-pod:
    "Its routing table, Its neighbor table (ARP cache), Its listening ports": [路由表、端口和 ARP 表都是独立的，内核是共享的]
  gateway-of-a-pod:
    "10.244.0.1": [网关是网桥的地址 10.244.0.1]
  host-port:
    It stays Pending.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, it's stuck in Pending, it stays pending forever,
       the new pod stays pending, "pending, because the port is taken", 没人调度, 调度不了]
    "It runs, like the first.": ["it isn't pending, it runs"]
  address-after-a-crash:
    The next free one.: [not the same one, 会重新分配一个新 IP]
    The same one as before.: [the same IP as before, 不会变, 和之前一样]
  neighbours-in-one-pod:
    "http://web": ["by the container name, http://web"]
    "http://localhost": ["over localhost, they share a network namespace"]
  who-lays-the-cable:
    "requests a sandbox for the pod, creates the network namespace and calls the plugin, creates the veth pair and configures the address and routes":
      [kubelet 请求沙箱，运行时建网络命名空间，CNI 配 veth 和路由]

followUps:
  pod-on-a-bridge/1:
    The cni0 bridge: [cni0 does, 网桥]
    The flannel.1 tunnel: [the tunnel, 走隧道]
    The kube-proxy process: [kube proxy]
  pause-container/1:
    It stays the same: [it doesn't change, 不变]
    CNI assigns a new one: [it gets a new one, 换一个新的]
  pause-container/2:
    It never handles any: [nothing, 什么都不做]
    It proxies it to the app: [it forwards it to the app, 转发给应用]
  running-but-unreachable/2:
    CoreDNS: [the cluster one, 集群里的]
