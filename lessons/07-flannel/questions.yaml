# Quiz questions on cross-node traffic. Facts that the model does not compute have a source.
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
        flannel uses the <backend> backend. pod1 on node1 pings pod4 on node2, and the reply starts with a TTL of 64.

        ? What is its TTL when it arrives?
      zh-Hans: |
        flannel 使用 <backend> 后端。node1 上的 pod1 ping node2 上的 pod4，回包的初始 TTL 是 64。

        ? 到达时 TTL 是多少？
    run: on pod1 ping -c 1 10.244.2.3
    answer: {output: "on pod1 ping -c 1 10.244.2.3 | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [64, 63, 61]
    hints:
      - en: "Count everything that forwards the inner packet. With one backend, that includes flanneld."
        zh-Hans: "数一数内层的包被转发了几次。有一种后端连 flanneld 也参与转发。"
    explain:
      en: "Each node's kernel subtracts one, which leaves 62. With udp, flanneld also subtracts one on each node, which leaves 60. The outer header has its own TTL."
      zh-Hans: 两个节点的内核各减 1，得 62。使用 udp 后端时，两边的 flanneld 也各减 1，得 60。外层首部有自己的 TTL，不影响内层。

  - id: mtu-by-backend
    step: mtu
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: number
    ask:
      en: |
        The nodes' eth0 has an MTU of 1500, and flannel uses the <backend> backend.

        ? What MTU do the pods get?
      zh-Hans: |
        节点 eth0 的 MTU 是 1500，flannel 使用 <backend> 后端。

        ? Pod 网卡的 MTU 是多少？
    answer: {output: "on pod1 ip -o link show eth0 | sed 's/.*mtu //' | cut -d' ' -f1"}
    wrong: [1400, 1480]
    hints:
      - en: "udp adds a 20-byte IP header and an 8-byte UDP header. vxlan also adds an 8-byte VXLAN header and a 14-byte inner Ethernet header."
        zh-Hans: "udp 增加 20 字节的 IP 首部和 8 字节的 UDP 首部；vxlan 还要再加 8 字节的 VXLAN 首部和 14 字节的内层以太网首部。"
    explain:
      en: "Subtract the encapsulation overhead from 1500: 28 bytes for udp, 50 for vxlan and none for host-gw. If the pods' MTU is too high, large packets can be lost while small ones get through."
      zh-Hans: "用 1500 减去封装开销：udp 是 28 字节，vxlan 是 50 字节，host-gw 没有开销。Pod 的 MTU 过大时，可能出现小包正常、大包丢失的现象。"

  - id: entries-of-flanneld
    step: subnets
    world: {nodes: <nodes>, age: 30, lines: ["kubectl create deployment web --image=nginx:1.27 --replicas=<pods>"]}
    vars: {nodes: [3, 4, 5], pods: [8, 9, 10], wrong: <pods> - 1}
    form: number
    ask:
      en: |
        A cluster has <nodes> nodes and <pods> pods.

        ? How many entries does flanneld on one node need to reach all the remote pods?
      zh-Hans: |
        集群有 <nodes> 个节点、<pods> 个 Pod。

        ? 要访问其他节点上的所有 Pod，一个节点上的 flanneld 需要几条表项？
    answer: {count: inspect flanneld@node-1}
    wrong:
      - answer: <pods>
        because:
          en: "flanneld tracks subnets, not pods."
          zh-Hans: "flanneld 记录的是子网，不是 Pod。"
      - <nodes>
    explain:
      en: "It needs one entry for each remote node, mapping that node's podCIDR to its IP address. The number of pods doesn't matter."
      zh-Hans: "每个远端节点一条，记录 podCIDR 到节点 IP 的映射，与 Pod 数量无关。"

  - id: api-server-away
    step: nobody-asked
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: ann}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: bob}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}
    form: choices
    fails:
      - kubectl get pods
      - kubectl create deployment web --image=nginx
      - kubectl exec ann -- hostname
    ask:
      en: "The API server is down. What still works?"
      zh-Hans: "API 服务器宕机了，下面哪些操作不受影响？"
    run: stop kube-apiserver
    choices:
      - text: {en: "A ping from a pod on node-1 to a pod on node-2", zh-Hans: node-1 上的 Pod ping node-2 上的 Pod}
        right: true
        when: [{output: on ann ping -c 1 -W 1 10.244.1.2, contains: 1 received}]
        synonyms: [ping, pod to pod traffic]
      - text: "`kubectl exec ann -- hostname`"
        when: [{output: kubectl exec ann -- hostname, equals: ann}]
        synonyms: [exec]
      - text: "`kubectl get pods`"
        when: [{output: kubectl get pods, contains: ann}]
        synonyms: [kubectl get pods]
      - text: "`kubectl create deployment web --image=nginx`"
        when: [{output: kubectl create deployment web --image=nginx, contains: created}]
        synonyms: [create deployment]
    explain:
      en: "The data plane keeps working, because the nodes already have their routes. kubectl sends its requests to the API server, even for `exec`."
      zh-Hans: "节点上的路由都还在，所以数据平面照常工作。kubectl 的请求都发给 API 服务器，`exec` 也不例外。"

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

        ? Which route does node1 use for a packet to <to>?
      zh-Hans: |
        ```console
        $ on node1 ip route
        ```

        ? 发往 <to> 的包，node1 会选择哪条路由？
    choices:
      - {text: "`default via 192.168.56.1 dev eth0`", when: [{output: on node1 ip route get <to>, contains: via 192.168.56.1 dev eth0}], synonyms: [default route, "192.168.56.1", 默认路由]}
      - {text: "`10.244.0.0/16 dev flannel0`", when: [{output: on node1 ip route get <to>, contains: dev flannel0}], synonyms: [flannel0, "/16", "10.244.0.0/16"]}
      - {text: "`10.244.1.0/24 dev cbr0`", when: [{output: on node1 ip route get <to>, contains: dev cbr0}], synonyms: [cbr0, "10.244.1.0/24"]}
      - {text: "`192.168.56.0/24 dev eth0`", when: [{output: on node1 ip route get <to>, contains: "<to> dev eth0"}], synonyms: ["192.168.56.0/24"]}
    explain:
      en: "Among the matching routes, the longest prefix wins. `ip route get <to>` shows the kernel's choice: {{on node1 ip route get <to> | head -n 1}}."
      zh-Hans: "多条路由匹配时，前缀最长的优先。用 `ip route get <to>` 可以查看内核的选择：{{on node1 ip route get <to> | head -n 1}}。"

  - id: who-asks-for-pod4
    step: last-hop
    world: netlab-udp
    form: choice
    ask:
      en: "pod1 on node1 sends its first packet to pod4 on node2. Which of these sends the ARP request for pod4's address, 10.244.2.3?"
      zh-Hans: node1 上的 pod1 第一次向 node2 上的 pod4 发包。是谁用 ARP 查询 pod4 的地址 10.244.2.3？
    choices:
      - text: pod1
        when: [{lines: trace --list --no-headers pod1 pod4 pod1/eth0 out who-has 10.244.2.3, atLeast: 1}]
        because:
          en: "pod4 is outside pod1's /24, so pod1 looks up its gateway."
          zh-Hans: pod4 不在 pod1 的 /24 内，所以 pod1 查询的是网关。
        synonyms: [pod1]
      - text: {en: "node1, on its bridge", zh-Hans: node1，在自己的网桥上}
        when: [{lines: trace --list --no-headers pod1 pod4 node1/cbr0 out who-has 10.244.2.3, atLeast: 1}]
        because:
          en: "node1 routes the packet by IP address. Its ARP request is for node2."
          zh-Hans: "node1 按 IP 地址路由，用 ARP 查询的是 node2。"
        synonyms: [node1]
      - text: {en: "node2, on its bridge", zh-Hans: node2，在自己的网桥上}
        right: true
        when: [{lines: trace --list --no-headers pod1 pod4 node2/cbr0 out who-has 10.244.2.3, atLeast: 1}]
        synonyms: [node2]
      - text: {en: flanneld, zh-Hans: flanneld}
        synonyms: [flannel, flannel daemon]
    explain:
      en: "ARP doesn't cross routers, so each sender looks up its next hop. For node2, the next hop is pod4 itself, because pod4 is on its bridge."
      zh-Hans: "ARP 不能跨越路由器，每一跳只查询自己的下一跳。pod4 就接在 node2 的网桥上，所以由 node2 来查询。"

  - id: sender-as-pod4-sees-it
    step: wrap
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: choice
    ask:
      en: "flannel uses the <backend> backend. pod1 on node1 sends a packet to pod4 on node2. Which source address does pod4 see?"
      zh-Hans: flannel 使用 <backend> 后端。node1 上的 pod1 向 node2 上的 pod4 发包，pod4 看到的源地址是哪个？
    choices:
      - {text: {en: "10.244.1.2, pod1's address", zh-Hans: 10.244.1.2，即 pod1 的地址}, right: true, when: [{lines: trace --list --no-headers pod1 pod4 pod4/eth0 in ICMP 10.244.1.2, atLeast: 1}], synonyms: [pod1, "10.244.1.2", original address, unchanged, no NAT]}
      - {text: {en: "192.168.56.11, node1's address", zh-Hans: 192.168.56.11，即 node1 的地址}, when: [{lines: trace --list --no-headers pod1 pod4 pod4/eth0 in ICMP 192.168.56.11, atLeast: 1}], synonyms: [node1, "192.168.56.11"]}
      - {text: {en: "10.244.2.1, pod4's gateway", zh-Hans: "10.244.2.1，即 pod4 的网关"}, when: [{lines: trace --list --no-headers pod1 pod4 pod4/eth0 in ICMP 10.244.2.1, atLeast: 1}], synonyms: [gateway, "10.244.2.1"]}
    explain:
      en: "Neither routing nor encapsulation changes the original addresses. The Kubernetes network model expects pods to reach each other without NAT."
      zh-Hans: "路由和封装都不会改变原来的地址。Kubernetes 的网络模型要求 Pod 之间不经 NAT 直接通信。"

  - id: way-over-flannel0
    step: wrap
    study: {step: last-hop}
    world: netlab-udp
    form: order
    ask:
      en: "pod1 pings pod4 with the udp backend. Put the interfaces in the order that the request crosses them."
      zh-Hans: "使用 udp 后端时，pod1 ping pod4。请按请求经过的顺序排列这些网卡。"
    listing: trace --list pod1 pod4
    items:
      - {text: {en: "cbr0 on node1", zh-Hans: node1 的网桥 cbr0}, line: node1/cbr0 in ICMP}
      - {text: {en: "flannel0 on node1", zh-Hans: node1 的 flannel0}, line: node1/flannel0 out ICMP}
      - {text: {en: "eth0 on node1", zh-Hans: "node1 的 eth0"}, line: node1/eth0 out UDP}
      - {text: {en: "flannel0 on node2", zh-Hans: node2 的 flannel0}, line: node2/flannel0 in ICMP}
      - {text: {en: "cbr0 on node2", zh-Hans: node2 的网桥 cbr0}, line: node2/cbr0 out ICMP}
    explain:
      en: "On each node, flanneld sits between flannel0 and eth0. It encapsulates the packet on node1 and decapsulates it on node2."
      zh-Hans: 在两个节点上，flannel0 与 eth0 之间都要经过 flanneld：node1 上负责封装，node2 上负责解封装。

  - id: three-tables
    step: kernel
    # pkg/backend/vxlan/vxlan_network.go writes exactly these three.
    source: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
    form: match
    ask:
      en: "With the vxlan backend, the kernel makes three lookups. What does each table provide?"
      zh-Hans: "使用 vxlan 后端时，内核要查三张表。从每张表里分别查到什么？"
    pairs:
      - left: {en: "routing table", zh-Hans: 路由表}
        right: {en: "the remote VTEP's IP address", zh-Hans: "对端 VTEP 的 IP 地址"}
      - left: {en: "neighbor table", zh-Hans: 邻居表}
        right: {en: "the remote VTEP's MAC address", zh-Hans: "对端 VTEP 的 MAC 地址"}
      - left: {en: "flannel.1's FDB", zh-Hans: flannel.1 的 FDB}
        right: {en: "the remote node's IP address", zh-Hans: "对端节点的 IP 地址"}
    explain:
      en: "flanneld writes one entry in each table for every remote node. If one node's pods are unreachable, check the tables in this order."
      zh-Hans: "flanneld 为每个远端节点在三张表里各写一条表项。某个节点上的 Pod 访问不通时，可以按这个顺序检查。"

  - id: daemon-stopped
    step: daemon
    world: netlab-<backend>
    vars: {backend: [udp, vxlan, host-gw]}
    form: choice
    ask:
      en: "flannel uses the <backend> backend, and you stop flanneld on both nodes. What happens when pod1 pings pod4?"
      zh-Hans: flannel 使用 <backend> 后端。把 node1 和 node2 上的 flanneld 都停掉，pod1 去 ping pod4 会怎样？
    run: [stop flanneld@node1, stop flanneld@node2, on pod1 ping -c 1 -W 1 10.244.2.3]
    choices:
      - {text: {en: "The ping works.", zh-Hans: "能 ping 通。"}, when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}], synonyms: [works, "doesn't fail", unaffected, gets a reply]}
      - {text: {en: "The ping fails.", zh-Hans: "ping 不通。"}, when: [{not: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]}], synonyms: [fails, "doesn't work", no reply, unreachable, packets are dropped, 断]}
    explain:
      en: "With udp, every cross-node packet passes through flanneld. With vxlan and host-gw, flanneld just programs the kernel, so traffic continues, but the nodes miss any later changes."
      zh-Hans: "使用 udp 时，每个跨节点的包都要经过 flanneld。使用 vxlan 和 host-gw 时，flanneld 只维护内核里的表，所以流量不受影响，只是感知不到之后的节点变化。"

  - id: port-of-the-tunnel
    step: stale-entry
    world: netlab-<backend>
    vars: {backend: [udp, vxlan]}
    form: number
    ask:
      en: "There's a firewall between your Linux nodes. Which UDP port must it allow for flannel's <backend> backend?"
      zh-Hans: 节点之间有防火墙。在 Linux 上使用 flannel 的 <backend> 后端，要放行哪个 UDP 端口？
    answer: {output: "on node1 sh -c 'ss -uln; ip -d link' | grep -oE '(:|dstport )8[0-9]{3}' | grep -oE '8[0-9]{3}' | sort -u"}
    wrong: [4789, 6443, 179]
    hints:
      - en: "`trace --list pod1 pod4 UDP` shows the encapsulated packet."
        zh-Hans: "`trace --list pod1 pod4 UDP` 可以看到封装后的包。"
    explain:
      en: "The udp backend uses 8285, and vxlan uses 8472. The standard VXLAN port is 4789, but flannel uses the Linux kernel's default, which predates the standard."
      zh-Hans: udp 用 8285，vxlan 用 8472。标准规定的 VXLAN 端口是 4789，但 Linux 内核在标准出现之前就用了 8472，flannel 沿用至今。

  - id: devices-of-the-backends
    step: host-gw
    study: {step: daemon}
    # Documentation/backends.md, and the names of the devices in pkg/backend.
    source: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
    form: match
    ask:
      en: "Match each backend with what it sets up on a node."
      zh-Hans: "各个后端分别在节点上创建什么？"
    pairs:
      - {left: udp, right: {en: "flannel0, a TUN device that flanneld reads", zh-Hans: "TUN 设备 flannel0，由 flanneld 读写"}}
      - {left: vxlan, right: {en: "flannel.1, a VTEP in the kernel", zh-Hans: "内核里的 VTEP flannel.1"}}
      - {left: host-gw, right: {en: "routes to the other nodes, with no tunnel interface", zh-Hans: "到其他节点的路由，没有隧道网卡"}}
    explain:
      en: "vxlan is the default. host-gw is the fastest, but all the nodes must share a layer 2 network. udp is for debugging."
      zh-Hans: 默认使用 vxlan。host-gw 最快，但要求所有节点在同一个二层网络中。udp 只用于调试。

  - id: route-lost
    fails:
      - on pod1 ping -c 1 -W 1 10.244.2.3
    step: host-gw
    world: netlab-host-gw
    vars: {k: [1, 2], other: 3 - <k>}
    before: on node<k> ip route del 10.244.<other>.0/24
    ask:
      en: |
        flannel uses the host-gw backend. After a cleanup on one node, pod1 and pod4 can't reach each other. Fix it.

        ```console
        $ on pod1 ping -c 1 -W 1 10.244.2.3
        ```
      zh-Hans: |
        flannel 使用 host-gw 后端。清理过某个节点的配置之后，pod1 和 pod4 就不通了。请修复。

        ```console
        $ on pod1 ping -c 1 -W 1 10.244.2.3
        ```
    marks:
      - words: {en: "pod1 can reach pod4", zh-Hans: pod1 能访问 pod4}
        when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]
    solution: on node<k> ip route add 10.244.<other>.0/24 via 192.168.56.1<other>
    others:
      - [stop flanneld@node<k>, start flanneld@node<k>]
    attempts:
      - {lines: on node<k> ip route add 10.244.<other>.0/24 dev eth0, earns: 0}
    hints:
      - en: "Each node needs a route to the other node's pod subnet. Compare `ip route` on both."
        zh-Hans: 每个节点上都应有一条通往对方 Pod 子网的路由。分别查看两个节点的 `ip route`。
    explain:
      en: "Both the request and the reply need a route. With host-gw, each node routes the other's pod subnet via that node's IP address."
      zh-Hans: "请求和回包都需要路由。使用 host-gw 时，到对端 Pod 子网的路由以对端节点的 IP 为网关。"

  - id: next-router
    step: kernel
    study: {step: daemon}
    world:
      nodes: 3
      age: 30
    vars: {k: [1, 3], net: <k> - 1, from: 4 - <k>}
    form: word
    ask:
      en: |
        flannel uses the vxlan backend. A node routes a packet to 10.244.<net>.7, a pod on another node.

        ? Which interface does the matching route point to?
      zh-Hans: |
        flannel 使用 vxlan 后端。某个节点要转发一个包，目的地是另一个节点上的 Pod 10.244.<net>.7。

        ? 匹配到的路由指向哪块网卡？
    answer: {output: "on node-<from> ip route get 10.244.<net>.7 | grep -o 'dev [^ ]*' | cut -d' ' -f2"}
    wrong:
      - answer: eth0
        because:
          en: "The packet leaves through eth0 after encapsulation. The route for the pod subnet points to a different interface."
          zh-Hans: "封装之后才从 eth0 发出，Pod 子网的路由指向的是另一块网卡。"
      - cni0
      - flannel0
      - cbr0
      - docker0
    explain:
      en: "`on node-<from> ip route` shows flannel.1. The kernel encapsulates frames sent there, then routes the outer packet through eth0."
      zh-Hans: 用 `on node-<from> ip route` 可以看到，路由指向 flannel.1。flannel.1 发出的帧由内核封装成 UDP 包，再从 eth0 发出。

  - id: source-outside-the-cluster
    step: snat
    world:
      nodes: [node1]
      age: 30
      lines: ["kubectl run client --image=nginx:1.27", sleep 10]
    form: choice
    ask:
      en: In a cluster with flannel's default settings, a pod pings a router outside the cluster. Which source address does the router see?
      zh-Hans: 集群使用 flannel 的默认配置。一个 Pod ping 集群外的路由器，路由器看到的源地址是哪个？
    choices:
      - text: {en: "The node's IP", zh-Hans: 节点的 IP}
        right: true
        when: [{output: trace --list client 192.168.56.1 node1/eth0 out ICMP, contains: "192.168.56.11 >"}]
        synonyms: [node, host, SNAT, masquerade]
      - text: {en: "The pod's IP", zh-Hans: Pod 的 IP}
        when: [{output: trace --list client 192.168.56.1 node1/eth0 out ICMP, contains: "10.244.0.2 >"}]
        synonyms: [pod IP]
      - text: {en: "The bridge's IP", zh-Hans: 网桥的 IP}
        when: [{output: trace --list client 192.168.56.1 node1/eth0 out ICMP, contains: "10.244.0.1 >"}]
        synonyms: [bridge, cni0]
    explain:
      en: The outside network has no route to pod IPs, so flannel's MASQUERADE rule replaces the source address with the node's.
      zh-Hans: 外部网络没有到 Pod IP 的路由，所以 flannel 的 MASQUERADE 规则会把源地址改成节点的 IP。
