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
    Its routing table: [the FIB, 路由条目]
    Its listening ports: [the port space, 套接字]
    Its neighbor table (ARP cache): [IP to MAC mappings, IP 到 MAC 的映射]
    Its kernel: [the OS core, 操作系统核心]
  gateway-of-a-pod:
    "10.244.0.1": [网关是网桥的地址 10.244.0.1]
  host-port:
    It stays Pending.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, it's stuck in Pending, it stays pending forever,
       the new pod stays pending, "pending, because the port is taken", 没人调度, 调度不了, unschedulable, FailedScheduling, it can't be placed,
       一直挂起, 找不到可用节点, 卡在等待调度]
    "It runs, like the first.":
      ["it isn't pending, it runs", both come up, they share the port happily, they coexist, 两个都能跑, 可以共用端口, 照样起来]
    The API server rejects it.: [admission denies it, a validation error, the create request is refused, 准入不通过, 提交时就报错, 校验失败]
  address-after-a-crash:
    The next free one.:
      [not the same one, 会重新分配一个新 IP, a fresh address, IPAM hands out another, it gets renumbered, 换个地址, IPAM 另分一个, 地址往后顺延]
    The same one as before.:
      [the same IP as before, 不会变, 和之前一样, the sandbox retains it, an identical address, the address is preserved, 沿用旧地址, 沙箱保留着 IP,
       还是老 IP]
  neighbours-in-one-pod:
    "http://web":
      ["by the container name, http://web", use web as the hostname, resolve web through DNS, by its sibling's name, 用容器名, 拿 web 当主机名,
       解析 web 这个名字]
    "http://localhost":
      ["over localhost, they share a network namespace", over the lo interface, local port 80, dial its own port 80, 走 lo 接口, 访问本地 80 端口,
       环回地址]
    It can't without a Service.:
      [only through a svc, a ClusterIP is required, create a svc for it first, 得先建 svc, 必须通过服务暴露, 只能走 ClusterIP]
  who-lays-the-cable:
    "requests a sandbox for the pod, creates the network namespace and calls the plugin, creates the veth pair and configures the address and routes":
      [kubelet 请求沙箱，运行时建网络命名空间，CNI 配 veth 和路由]
  neighbor-after-a-ping:
    pod2's eth0:
      [the destination pod's NIC, the interface inside pod2, the target container's adapter, 目标 Pod 自己的网卡, pod2 内部的接口, 对方容器里的网卡]
    The bridge: [the virtual switch, cbr0, the Linux bridge device, 虚拟交换机, 桥接设备, cbr0 的 MAC]
    The node's end of pod2's veth pair:
      [the host-side veth, the peer in the root namespace, the outer end of pod2's cable, 宿主机侧的 veth, 根命名空间里那一头,
       veth 在 Pod 外面的那头]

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
