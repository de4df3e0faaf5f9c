# Questions about the way from node to node. Frames and tables are those of the laboratory worlds, which were measured on a
# real kernel; flannel's own facts have their source beside them.
format: 1
lesson: flannel

questions:
  - id: ttl-by-backend
    step: ttl
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: number
    ask:
      en: |
        Two nodes, flannel with the backend <backend>. pod1 on node1 pings pod4 on node2; the answer sets out with a TTL of 64.

        ? With which TTL does it arrive?
      zh-Hans: |
        两个节点，flannel 使用 <backend> 后端。node1 上的 pod1 去 ping node2 上的 pod4，应答发出时 TTL 是 64。

        ? 到达时 TTL 是多少？
    run: on pod1 ping -c 1 10.244.2.3
    answer: {output: "on pod1 ping -c 1 10.244.2.3 | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [64, 63, 61]
    hints:
      - en: Who routes by IP on the way? With one of the backends, a program does too.
        zh-Hans: 途中谁在做 IP 路由？有一种后端，连程序也会减 TTL。
    explain:
      en: "The kernels of both nodes take one off each: 62. With udp, flanneld does so as well, on both nodes: 60. What wraps the packet has a TTL of its own."
      zh-Hans: 两个节点的内核各减 1，得 62。使用 udp 后端时，两边的 flanneld 也各减 1，得 60。外层首部有自己的 TTL，不影响内层。

  - id: mtu-by-backend
    step: mtu
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: number
    ask:
      en: |
        The nodes' eth0 has an MTU of 1500. flannel uses the backend <backend>.

        ? Which MTU does it give the pods?
      zh-Hans: |
        节点 eth0 的 MTU 是 1500，flannel 使用 <backend> 后端。

        ? Pod 得到的 MTU 是多少？
    answer: {output: "on pod1 ip -o link show eth0 | sed 's/.*mtu //' | cut -d' ' -f1"}
    wrong: [1400, 1480]
    hints:
      - en: udp puts an IP and a UDP header on top, 20 and 8 bytes. vxlan adds its own 8 and the inner Ethernet header of 14.
        zh-Hans: udp 会多出 IP 首部 20 字节和 UDP 首部 8 字节；vxlan 另加自己的 8 字节和内层以太网首部 14 字节。
    explain:
      en: "1500 less what is put on top: 28 bytes with udp, 50 with vxlan, nothing with host-gw. Where the pods' MTU is larger than that, long packets vanish while pings get through."
      zh-Hans: 用 1500 减去封装所占的字节：udp 占 28，vxlan 占 50，host-gw 不封装。如果 Pod 的 MTU 大于这个值，长包会丢失，而 ping 却是通的。

  - id: entries-of-flanneld
    step: subnets
    world: {nodes: <nodes>, age: 30, lines: ["kubectl create deployment web --image=nginx:1.27 --replicas=<pods>"]}
    vars: {nodes: [3, 4, 5], pods: [8, 9, 10], wrong: <pods> - 1}
    form: number
    ask:
      en: |
        A cluster has <nodes> nodes and <pods> pods.

        ? How many entries does the table of one node's flanneld have?
      zh-Hans: |
        集群有 <nodes> 个节点、<pods> 个 Pod。

        ? 其中一个节点上的 flanneld，表里有几项？
    answer: {count: inspect flanneld@node-1}
    wrong:
      - answer: <pods>
        because:
          en: It knows no pods, only subnets.
          zh-Hans: 它不关心 Pod，只记录子网。
      - <nodes>
    explain:
      en: "One for each other node: its podCIDR, and the address of the node. That is why the interview text's \"map of pod IPs to node IPs\" is wrong."
      zh-Hans: 其他节点各占一项：该节点的 podCIDR 和节点地址。所以面试题里“pods IP 到节点 IP 的映射”是不对的。

  - id: api-server-away
    step: nobody-asked
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: ann}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: bob}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}
    form: choices
    ask:
      en: The API server is stopped. What still works?
      zh-Hans: API 服务器停了。哪些还能正常工作？
    run: stop kube-apiserver
    choices:
      - text: {en: a ping from a pod on node-1 to a pod on node-2, zh-Hans: node-1 上的 Pod ping node-2 上的 Pod}
        right: true
        when: [{output: on ann ping -c 1 -W 1 10.244.1.2, contains: 1 received}]
      - text: {en: "a page of nginx, fetched from pod to pod", zh-Hans: 从一个 Pod 访问另一个 Pod 上的 nginx}
        right: true
        when: [{output: "on ann curl -s -m 2 http://10.244.1.2/", contains: Welcome to nginx}]
      - text: "`kubectl get pods`"
        when: [{output: kubectl get pods, contains: ann}]
      - text: "`kubectl create deployment web --image=nginx`"
        when: [{output: kubectl create deployment web --image=nginx, contains: created}]
    explain:
      en: What runs keeps running, and packets find their way, since flanneld and the kernels have their tables already. What stands still is every change.
      zh-Hans: 已在运行的继续运行，数据包也照常转发，因为 flanneld 和内核早已有了各自的表。停下来的是一切变更。

  - id: which-route
    step: route
    world: netlab-udp
    vars: {to: [10.244.2.3, 10.244.1.3, 192.168.56.12, 203.0.113.7]}
    form: choice
    ask:
      en: |
        ```console
        $ on node1 ip route
        ```

        ? Which line does node1 use for a packet to <to>?
      zh-Hans: |
        ```console
        $ on node1 ip route
        ```

        ? 发往 <to> 的包，node1 使用哪一行？
    choices:
      - {text: "`default via 192.168.56.1 dev eth0`", when: [{output: on node1 ip route get <to>, contains: via 192.168.56.1 dev eth0}]}
      - {text: "`10.244.0.0/16 dev flannel0`", when: [{output: on node1 ip route get <to>, contains: dev flannel0}]}
      - {text: "`10.244.1.0/24 dev cbr0`", when: [{output: on node1 ip route get <to>, contains: dev cbr0}]}
      - {text: "`192.168.56.0/24 dev eth0`", when: [{output: on node1 ip route get <to>, contains: "<to> dev eth0"}]}
    explain:
      en: "Of all lines that fit, the longest prefix wins. `ip route get <to>` asks the kernel itself: {{on node1 ip route get <to> | head -n 1}}."
      zh-Hans: "在所有匹配的行中，前缀最长的优先。`ip route get <to>` 可以直接问内核：{{on node1 ip route get <to> | head -n 1}}。"

  - id: who-asks-for-pod4
    step: arp
    world: netlab-udp
    form: choice
    ask:
      en: pod1 on node1 sends its first packet to pod4 on node2. Who asks by ARP for pod4's address, 10.244.2.3?
      zh-Hans: node1 上的 pod1 第一次向 node2 上的 pod4 发包。是谁用 ARP 查询 pod4 的地址 10.244.2.3？
    choices:
      - text: pod1
        when: [{lines: trace --list --no-headers pod1 pod4 pod1/eth0 out who-has 10.244.2.3, atLeast: 1}]
        because:
          en: pod4 is not in pod1's /24, so pod1 asks for its gateway.
          zh-Hans: pod4 不在 pod1 的 /24 内，所以 pod1 查询的是网关。
      - text: {en: "node1, on its bridge", zh-Hans: node1，在自己的网桥上}
        when: [{lines: trace --list --no-headers pod1 pod4 node1/cbr0 out who-has 10.244.2.3, atLeast: 1}]
        because:
          en: So says the interview text. But node1 routes the packet by IP, and asks for node2.
          zh-Hans: 面试题是这么说的。其实 node1 按 IP 路由，查询的是 node2。
      - text: {en: "node2, on its bridge", zh-Hans: node2，在自己的网桥上}
        right: true
        when: [{lines: trace --list --no-headers pod1 pod4 node2/cbr0 out who-has 10.244.2.3, atLeast: 1}]
      - text: {en: flanneld, zh-Hans: flanneld}
    explain:
      en: ARP reaches as far as the next router. So each asks for the next stretch, and only node2 stands on the same Ethernet as pod4.
      zh-Hans: ARP 越不过路由器，所以每一段只查询下一站；只有 node2 和 pod4 在同一个以太网上。

  - id: sender-as-pod4-sees-it
    step: wrap
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: choice
    ask:
      en: pod1 (10.244.1.2, on node1) sends a packet to pod4 through flannel with the backend <backend>. Which source address does pod4 see?
      zh-Hans: pod1（10.244.1.2，在 node1 上）经 flannel（<backend> 后端）向 pod4 发包。pod4 看到的源地址是哪个？
    choices:
      - {text: {en: "10.244.1.2, that of pod1", zh-Hans: 10.244.1.2，即 pod1 的地址}, right: true, when: [{lines: trace --list --no-headers pod1 pod4 pod4/eth0 in ICMP 10.244.1.2, atLeast: 1}]}
      - {text: {en: "192.168.56.11, that of node1", zh-Hans: 192.168.56.11，即 node1 的地址}, when: [{lines: trace --list --no-headers pod1 pod4 pod4/eth0 in ICMP 192.168.56.11, atLeast: 1}]}
      - {text: {en: "10.244.2.1, that of its own gateway", zh-Hans: 10.244.2.1，即它自己的网关}, when: [{lines: trace --list --no-headers pod1 pod4 pod4/eth0 in ICMP 10.244.2.1, atLeast: 1}]}
    explain:
      en: Wrapping puts headers in front and changes nothing behind them. Kubernetes asks that of every network plugin, that pods reach each other without NAT.
      zh-Hans: 封装只是在前面加首部，里面原样不动。Kubernetes 对所有网络插件都有这个要求：Pod 之间通信不经过 NAT。

  - id: way-over-flannel0
    step: wrap
    world: netlab-udp
    form: order
    ask:
      en: A ping from pod1 to pod4 with the udp backend. In which order does it pass these places?
      zh-Hans: udp 后端下，pod1 去 ping pod4。请求依次经过哪些地方？
    listing: trace --list pod1 pod4
    items:
      - {text: {en: the bridge cbr0 of node1, zh-Hans: node1 的网桥 cbr0}, line: node1/cbr0 in ICMP}
      - {text: {en: flannel0 of node1, zh-Hans: node1 的 flannel0}, line: node1/flannel0 out ICMP}
      - {text: {en: "eth0 of node1, wrapped in UDP", zh-Hans: node1 的 eth0（已封装进 UDP）}, line: node1/eth0 out UDP}
      - {text: {en: flannel0 of node2, zh-Hans: node2 的 flannel0}, line: node2/flannel0 in ICMP}
      - {text: {en: the bridge cbr0 of node2, zh-Hans: node2 的网桥 cbr0}, line: node2/cbr0 out ICMP}
    explain:
      en: Between flannel0 and eth0 stands flanneld on both nodes. It wraps the packet on one side and unwraps it on the other.
      zh-Hans: 在两个节点上，flannel0 与 eth0 之间都是 flanneld：一边封装，一边解封装。

  - id: three-tables
    step: kernel
    # pkg/backend/vxlan/vxlan_network.go writes exactly these three.
    source: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
    form: match
    ask:
      en: With vxlan the kernel carries everything by itself. What does it learn from which table?
      zh-Hans: 使用 vxlan 时，全程由内核转发。它从哪张表得知什么？
    pairs:
      - left: {en: routes, zh-Hans: 路由表}
        right: {en: the next hop is flannel.1 of node2, zh-Hans: 下一跳是 node2 的 flannel.1}
      - left: {en: neighbours, zh-Hans: 邻居表}
        right: {en: its MAC address, zh-Hans: 它的 MAC 地址}
      - left: {en: "FDB of flannel.1", zh-Hans: flannel.1 的 FDB}
        right: {en: the node behind which this MAC address is, zh-Hans: 这个 MAC 地址在哪个节点后面}
    explain:
      en: flanneld writes one entry a node into each of the three. When pods of one node cannot be reached, look at them in this order.
      zh-Hans: flanneld 为每个节点在三张表里各写一项。某个节点上的 Pod 访问不通时，就按这个顺序检查。

  - id: daemon-stopped
    step: daemon
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: choice
    ask:
      en: flannel uses the backend <backend>. flanneld is stopped on node1 and node2. What becomes of a ping from pod1 to pod4?
      zh-Hans: flannel 使用 <backend> 后端。把 node1 和 node2 上的 flanneld 都停掉，pod1 去 ping pod4 会怎样？
    run: [stop flanneld@node1, stop flanneld@node2, on pod1 ping -c 1 -W 1 10.244.2.3]
    choices:
      - {text: {en: It gets its answer., zh-Hans: 能收到应答。}, when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]}
      - {text: {en: It gets none., zh-Hans: 收不到应答。}, when: [{not: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]}]}
    explain:
      en: With udp every packet goes through flanneld itself. With vxlan and host-gw flanneld only writes the kernel's tables, and those stay; what is missed is the next change.
      zh-Hans: 使用 udp 时，每个包都要经过 flanneld。使用 vxlan 和 host-gw 时，flanneld 只负责写内核的表，表还在，错过的只是后续更新。

  - id: port-of-the-tunnel
    step: wrap
    world: netlab-<backend>
    vars: {backend: [udp, vxlan]}
    form: number
    ask:
      en: A firewall stands between the nodes. Which UDP port must it let through for flannel's <backend> backend on Linux?
      zh-Hans: 节点之间有防火墙。在 Linux 上使用 flannel 的 <backend> 后端，要放行哪个 UDP 端口？
    answer: {output: "on node1 sh -c 'ss -uln; ip -d link' | grep -oE '(:|dstport )8[0-9]{3}' | grep -oE '8[0-9]{3}' | sort -u"}
    wrong: [4789, 6443, 179]
    hints:
      - en: "`trace --list pod1 pod4 UDP` shows the wrapped packet."
        zh-Hans: "`trace --list pod1 pod4 UDP` 可以看到封装后的包。"
    explain:
      en: 8285 for udp, 8472 for vxlan. 4789 is VXLAN's port by the standard, but the Linux kernel used 8472 before there was one, and flannel stays with it.
      zh-Hans: udp 用 8285，vxlan 用 8472。标准规定的 VXLAN 端口是 4789，但 Linux 内核在标准出现之前就用了 8472，flannel 沿用至今。

  - id: devices-of-the-backends
    step: host-gw
    # Documentation/backends.md, and the names of the devices in pkg/backend.
    source: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
    form: match
    ask:
      en: Which backend uses what on a node?
      zh-Hans: 各种后端在节点上使用什么？
    pairs:
      - {left: udp, right: {en: "flannel0, a TUN device with flanneld behind it", zh-Hans: flannel0，背后是 flanneld 的 TUN 设备}}
      - {left: vxlan, right: {en: "flannel.1, a device of the kernel that wraps frames", zh-Hans: flannel.1，由内核封装帧的设备}}
      - {left: host-gw, right: {en: "no device, only routes to the other nodes", zh-Hans: 没有专门的设备，只有通往其他节点的路由}}
    explain:
      en: vxlan is the recommended one. host-gw is the fastest and wants all nodes on one Ethernet. udp is for debugging.
      zh-Hans: 推荐使用 vxlan。host-gw 最快，但要求所有节点在同一个二层网络中。udp 只用于调试。

  - id: route-lost
    step: lost-route
    world: netlab-host-gw
    vars: {k: [1, 2], other: 3 - <k>}
    before: on node<k> ip route del 10.244.<other>.0/24
    ask:
      en: |
        flannel uses host-gw. Since somebody tidied up on a node, pod1 and pod4 no longer reach each other. Mend it.

        ```console
        $ on pod1 ping -c 1 -W 1 10.244.2.3
        ```
      zh-Hans: |
        flannel 使用 host-gw。有人在一个节点上做了“清理”，之后 pod1 与 pod4 就不通了。请修复。

        ```console
        $ on pod1 ping -c 1 -W 1 10.244.2.3
        ```
    marks:
      - words: {en: pod1 reaches pod4, zh-Hans: pod1 能访问 pod4}
        when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]
    solution: on node<k> ip route add 10.244.<other>.0/24 via 192.168.56.1<other>
    others:
      - [stop flanneld@node<k>, start flanneld@node<k>]
    attempts:
      - {lines: on node<k> ip route add 10.244.<other>.0/24 dev eth0, earns: 0}
    hints:
      - en: "Each node has one route to the other's pods. Compare `ip route` on both."
        zh-Hans: 每个节点上都应有一条通往对方 Pod 子网的路由。分别查看两个节点的 `ip route`。
    explain:
      en: A request needs a way there, and the answer one back. With host-gw both are plain routes, by way of the other node's address.
      zh-Hans: 请求要有去的路，应答要有回的路。使用 host-gw 时，两条都是普通路由，下一跳是对方节点的地址。

  - id: next-router
    step: route
    world:
      nodes: 3
      age: 30
    vars: {k: [1, 2, 3], net: <k> - 1, from: [1, 2, 3]}
    form: word
    ask:
      en: |
        A packet for the pod 10.244.<net>.7 is on its way from another node.

        ? Which device of that node sends it out first, in flannel's vxlan backend?
      zh-Hans: |
        一个发往 Pod 10.244.<net>.7 的包正要离开另一个节点。

        ? 使用 flannel 的 vxlan 后端时，该节点首先从哪个设备发出它？
    answer: {output: "on node-<from> ip route get 10.244.<net>.7 | grep -o 'dev [^ ]*' | cut -d' ' -f2"}
    wrong:
      - answer: eth0
        because:
          en: Only after it is wrapped. The packet itself is for another subnet, and its route names another device.
          zh-Hans: 那是封装之后的事。包本身的目的地在另一个网段，路由指向另一个设备。
      - cni0
    explain:
      en: "`on node-<from> ip route` shows it. What flannel.1 sends is wrapped in UDP by the kernel, and the wrapped packet then leaves by eth0."
      zh-Hans: 用 `on node-<from> ip route` 可以看到。flannel.1 发出的帧由内核封装成 UDP 包，再从 eth0 发出。
