# A packet's path from pod1 to pod4 with flannel's udp, host-gw and vxlan backends.
# The lab worlds reproduce frames that were recorded on Linux 6.18 with iproute2 6.1. Sources are beside the steps.
# "backends" is https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md, and paths such as
# pkg/backend/udp are in https://github.com/flannel-io/flannel.
format: 1
id: flannel
version: 5
title: {en: Cross-node traffic with flannel, zh-Hans: flannel 跨节点通信}
summary:
  en: Follow a packet from node to node, and compare the udp, vxlan and host-gw backends.
  zh-Hans: 跟踪数据包如何跨节点传输，比较 udp、vxlan 和 host-gw 三种后端。
parts:
  - {title: {en: Follow a packet to another node, zh-Hans: 跟踪跨节点的数据包}, start: scene, minutes: 18}
  - {title: {en: Compare the backends, zh-Hans: 比较各种后端}, start: subnets, minutes: 15}
  - {title: {en: Outbound traffic and the MTU, zh-Hans: 出站流量与 MTU}, start: snat, minutes: 8}
scene: packet
needs: [pod-network]
primer:
  en: |
    A *pod* is a group of containers with its own IP address, on a machine called a *node*.

    - A *veth pair* is a virtual cable from the pod's eth0 to the node's *bridge*, a virtual switch.
    - Each node has a subnet for its pods. 10.244.1.0/24 is every address that starts with 10.244.1.
    - A *route* names the interface or *gateway* for a subnet. The most specific route wins.
    - *ARP* finds the MAC address for an IP address on the same link.
    - Each router lowers a packet's *TTL* by one. A bridge doesn't.

    The tutor command `on` runs a Linux command on a node or in a pod's network, as in `on node1 ip route`.
  zh-Hans: |
    *Pod* 是一组容器，有自己的 IP 地址，运行它的机器叫*节点*。

    - *veth pair* 相当于一根虚拟网线，把 Pod 的 eth0 接到节点的*网桥*（虚拟交换机）上。
    - 每个节点有一个 Pod 子网。10.244.1.0/24 指所有以 10.244.1 开头的地址。
    - *路由*规定发往某个网段的包走哪块网卡或哪个*网关*，最精确的那条优先。
    - *ARP* 在同一链路上根据 IP 地址查询 MAC 地址。
    - 数据包每经过一个路由器，*TTL* 就减 1；经过网桥则不变。

    教学命令 `on` 可以在节点上或 Pod 的网络中运行 Linux 命令，例如 `on node1 ip route`。
world: netlab-udp

steps:
  # Pods communicate without NAT: https://kubernetes.io/docs/concepts/services-networking/, "The Kubernetes network model".
  # The initial TTL is 64: net.ipv4.ip_default_ttl in https://docs.kernel.org/networking/ip-sysctl.html.
  - id: scene
    kind: text
    claims:
      - {output: on pod1 ping -c 1 10.244.2.3, contains: ttl=60}
      - {output: on pod4 ip addr show eth0, contains: 10.244.2.3/24}
      - {output: on pod1 ip link show eth0, contains: mtu 1472}

  # The bridge plugin sets up the gateway (isGateway): https://www.cni.dev/plugins/current/main/bridge/. ARP: RFC 826.
  - id: gateway
    kind: predict
    mark: [who-has]
    form: choice
    world: fresh
    claims:
      - {output: on pod1 ip route get 10.244.2.3, contains: 10.244.2.3 via 10.244.1.1 dev eth0}
      - {output: on node1 ip addr show cbr0, contains: 10.244.1.1/24}
    experiment: trace --list pod1 pod4 pod1/eth0 out
    answer:
      choices:
        - id: a
          when: [{lines: trace --list --no-headers pod1 pod4 pod1/eth0 out who-has 10.244.2.3, atLeast: 1}]
        - id: b
          when: [{lines: trace --list --no-headers pod1 pod4 pod1/eth0 out who-has 192.168.56.12, atLeast: 1}]
        - id: c
          when: [{lines: trace --list --no-headers pod1 pod4 pod1/eth0 out who-has 10.244.1.1, atLeast: 1}]
    wrong: [a, b]
    proves:
      - {lines: trace --list --no-headers pod1 pod4 node1/* who-has 10.244.2.3, equals: 0}

  # Longest prefix match: RFC 1812, section 5.2.4.3. pkg/backend/udp adds one route for the whole pod network.
  - id: route
    kind: task
    # Unscored, so that learners who passed this step in version 1 are not sent back to it.
    points: 0
    mark: [default]
    world: fresh
    before: on node1 ip route del 10.244.0.0/16
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - {output: on node1 ip route get 10.244.2.3, contains: via 192.168.56.1 dev eth0}
    checks:
      - goal: {en: "pod1 reaches pod4 through flannel0.", zh-Hans: "pod1 能经 flannel0 访问 pod4。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
          - {output: on node1 ip route get 10.244.2.3, contains: dev flannel0}
      - goal: {en: "Internet traffic still leaves through eth0.", zh-Hans: "访问外网的流量仍从 eth0 发出。"}
        when:
          - {output: on node1 ip route get 203.0.113.7, contains: dev eth0}
    hints:
      - {id: template, free: true}
      - id: bridge
        prompt: true
        when: [{output: on node1 ip route get 10.244.2.3, contains: dev cbr0}]
      - id: bypass
        prompt: true
        when: [{output: "on node1 ip route | grep eth0", contains: "10.244."}]
      - id: everything
        prompt: true
        when: [{output: on node1 ip route get 203.0.113.7, contains: flannel0}]
      - id: wrong-place
        prompt: true
        when: [{any: [{typed: "on pod* ip r* add *"}, {typed: "on node2 ip r* add *"}]}]
      - id: compare
    solution: on node1 ip route add 10.244.0.0/16 dev flannel0
    others:
      - [on node1 ip route add 10.244.2.0/24 dev flannel0]
    attempts:
      - {lines: on node1 ip route add 10.244.0.0/16 dev cbr0, draws: bridge}
      - {lines: on node1 ip route add 10.244.2.0/24 via 192.168.56.12, draws: bypass}
      - {lines: on node1 ip route replace default dev flannel0, draws: everything}
      - {lines: on pod1 ip route add 10.244.0.0/16 dev flannel0, draws: wrong-place}
    proves:
      - {output: on node1 ip route get 10.244.1.3, contains: dev cbr0}

  # pkg/backend/udp/udp_network_amd64.go opens a TUN device, which carries IP packets without an Ethernet header:
  # https://docs.kernel.org/networking/tuntap.html. backends: udp is for debugging and very old kernels.
  - id: devices
    kind: predict
    mark: [flannel0]
    form: choice
    world: fresh
    claims:
      - {output: on node1 ip -d link show flannel0, contains: tun type tun}
      - {output: trace --list pod1 pod4 node1/cbr0 in ICMP, contains: "98  64"}
    experiment: trace --list pod1 pod4 node1/flannel0 out ICMP
    answer:
      choices:
        - id: a
          when: [{output: trace --list pod1 pod4 node1/flannel0 out ICMP, contains: "98  64"}]
        - id: b
          when: [{output: trace --list pod1 pod4 node1/flannel0 out ICMP, contains: "84  64"}]
        - id: c
          when: [{output: trace --list pod1 pod4 node1/flannel0 out ICMP, contains: "84  63"}]
    wrong: [a, b]

  # Ports: backends and pkg/backend/udp (8285). 28 bytes: an IPv4 header of 20 (RFC 791) and a UDP header of 8 (RFC 768).
  - id: wrap
    kind: walk
    autostart: true
    world: fresh
    claims:
      - {not: [{output: on sw ip route, contains: "10.244."}]}
    run: trace pod1 pod4
    pauses:
      - id: tun
        hop: node1/flannel0 out ICMP
        details: [interfaces, routes]
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when: [{output: trace --list pod1 pod4 node2/flannel0 in ICMP, contains: "> 192.168.56.12"}]
              - id: b
                when: [{output: trace --list pod1 pod4 node1/eth0 out UDP, contains: "> 192.168.56.12"}]
      - id: wrapped
        hop: node1/eth0 out UDP
        details: [ethernet]
        claims:
          - {output: inspect flanneld@node1, contains: "10.244.2.0/24 -> 192.168.56.12"}
          - {output: trace --list pod1 pod4 node1/eth0 out UDP, contains: "126  62"}
          - {output: trace --list pod1 pod4 node1/eth0 out UDP, contains: UDP 8285 192.168.56.11 > 192.168.56.12}
        inspect: {command: on node2 ss -ulnp, shows: "192.168.56.12:8285"}
    proves:
      - {output: trace --list pod1 pod4 node2/flannel0 in ICMP, contains: "84  61"}

  # backends: the udp backend uses UDP port 8285, and vxlan uses 8472 on Linux. iptables(8): rules are evaluated in order.
  - id: firewall
    kind: task
    points: 2
    mark: [DROP]
    world: fresh
    before: on node2 iptables -A INPUT -p udp -j DROP
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - {output: on node1 ping -c 1 -W 1 192.168.56.12, contains: 1 received}
    checks:
      - goal: {en: "pod1 can ping pod4.", zh-Hans: "pod1 能 ping 通 pod4。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
      - goal: {en: "node2 still has its DROP rule.", zh-Hans: "node2 上的 DROP 规则还在。"}
        when:
          - {output: on node2 iptables -S INPUT, contains: "-p udp -j DROP"}
      - goal: {en: "A rule on node2 accepts flannel's port.", zh-Hans: "node2 上有规则放行 flannel 的端口。"}
        when:
          - {output: "on node2 iptables -S INPUT | grep udp | grep ACCEPT", contains: "8285"}
      - goal: {en: "No rule on node2 accepts anything else.", zh-Hans: "node2 上没有放行其他流量的规则。"}
        when:
          - {lines: &extra "on node2 iptables -S INPUT | grep 'j ACCEPT' | grep -v 'udp.* 8285 '", equals: 0}
    hints:
      - id: removed
        prompt: true
        when: [{not: [{output: on node2 iptables -S INPUT, contains: "-p udp -j DROP"}]}]
      - id: extra
        prompt: true
        when:
          - {lines: *extra, atLeast: 1}
          - {output: "on node2 iptables -S INPUT | grep udp", contains: "8285"}
          - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
      - id: protocol
        prompt: true
        when: [{typed: "on node2 iptables*tcp*8285*"}, {not: [{output: "on node2 iptables -S INPUT | grep udp", contains: "8285"}]}]
      - id: order
        prompt: true
        when: [{output: "on node2 iptables -S INPUT | tail -n 1", contains: "8285"}]
      - id: inner
        prompt: true
        when: [{typed: "*iptables*icmp*"}]
      - id: other-port
        prompt: true
        when: [{typed: "on node2 iptables*ACCEPT*"}, {not: [{typed: "*8285*"}]}]
      - id: outer-header
    solution: on node2 iptables -I INPUT -p udp --dport 8285 -j ACCEPT
    others:
      - [on node2 iptables -I INPUT 1 -s 192.168.56.0/24 -p udp --dport 8285 -j ACCEPT]
      - - on node2 iptables -I INPUT -p udp --dport 8472 -j ACCEPT
        - on node2 iptables -I INPUT -p udp --dport 8285 -j ACCEPT
        - on node2 iptables -D INPUT -p udp --dport 8472 -j ACCEPT
    attempts:
      - {lines: on node2 iptables -F INPUT, draws: removed}
      - {lines: on node2 iptables -A INPUT -p udp --dport 8285 -j ACCEPT, draws: order}
      - {lines: on node2 iptables -I INPUT -p tcp --dport 8285 -j ACCEPT, draws: protocol}
      - {lines: on node2 iptables -I INPUT -p icmp -j ACCEPT, draws: inner}
      - {lines: on node2 iptables -I INPUT -p udp --dport 8472 -j ACCEPT, draws: other-port}
      - lines: [on node2 iptables -I INPUT -p udp --dport 8472 -j ACCEPT, on node2 iptables -I INPUT -p udp --dport 8285 -j ACCEPT]
        draws: extra

  # pkg/backend/udp: the proxy reads the UDP socket and writes the inner packet to the TUN device.
  - id: unwrap
    kind: predict
    fails:
      - on pod1 ping -c 1 -W 1 10.244.2.3 | grep packets
    scene: packet
    mark: [packet loss]
    form: choice
    world: fresh
    claims:
      - {output: on node2 ss -ulnp, contains: "192.168.56.12:8285"}
      - {output: on node2 ss -ulnp, contains: flanneld}
    experiment:
      - hang flanneld@node2
      - on node2 ip -br addr show flannel0
      - on pod1 ping -c 1 -W 1 10.244.2.3 | grep packets
    answer:
      choices:
        - id: a
          when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]
        - id: b
          when:
            - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
            - {output: on node2 ip link show flannel0, contains: "LOWER_UP"}
        - id: c
          when: [{not: [{output: on node2 ip link show flannel0, contains: "LOWER_UP"}]}]
    wrong: [a, c]

  # RFC 826: the host that has the address replies to the ARP request.
  - id: last-hop
    kind: walk
    autostart: true
    world: fresh
    claims:
      - {not: [{output: on node2 ip neigh, contains: 10.244.2.3}]}
      - {output: on node2 ip -o link show veth1, contains: "02:00:00:00:02:a1"}
    run: trace pod1 pod4
    pauses:
      - id: unwrapped
        hop: node2/flannel0 in ICMP
        details: [interfaces]
        inspect: {command: on node2 ip route get 10.244.2.3, shows: dev cbr0}
      - id: asked
        hop: node2/cbr0 out who-has
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when: [{output: trace --list pod1 pod4 node2/cbr0 in is-at, contains: "02:00:00:00:02:a1"}]
              - id: b
                when: [{output: trace --list pod1 pod4 node2/cbr0 in is-at, contains: "0a:58:0a:f4:02:03"}]
              - id: c
                when: [{output: trace --list pod1 pod4 node2/cbr0 in is-at, contains: "0a:58:0a:f4:02:01"}]
      - id: arrived
        hop: pod4/eth0 in ICMP
        details: [interfaces, ethernet]
        claims:
          - {output: trace --list pod1 pod4 pod4/eth0 in ICMP, contains: "98  60"}
    proves:
      - {output: on pod4 ip link show eth0, contains: "0a:58:0a:f4:02:03"}
      - {not: [{output: on node2 ip addr show veth1, contains: "inet "}]}

  # A nonpersistent TUN device and its routes disappear when its process exits: https://docs.kernel.org/networking/tuntap.html.
  - id: lost-route
    kind: task
    fails:
      - on pod1 ping -c 1 -W 1 10.244.2.3 | grep packets
    diagnosis: true
    picture: hosts
    mark: [100% packet loss]
    world: fresh
    before: stop flanneld@node1
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - {output: on pod1 ping -c 1 -W 1 10.244.1.3, contains: 1 received}
      - {output: on node2 ip route, contains: dev flannel0}
      - not: [{output: on node1 ip route, contains: 10.244.0.0/16}]
      - not: [{output: on node1 ip link, contains: flannel0}]
    checks:
      - goal: {en: "pod1 can ping pod4.", zh-Hans: "pod1 能 ping 通 pod4。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
    hints:
      - {id: template, free: true}
      - id: no-device
        prompt: true
        when: [{typed: "*ip route *flannel0*"}, {failed: true}]
      - id: other-node
        prompt: true
        when: [{typed: "*flanneld@node2*"}]
      - id: one-way
        prompt: true
        when: [{output: on node1 ip route, contains: "10.244.2.0/24 via 192.168.56.12"}]
      - id: silent-default
      - id: whose-device
    solution: start flanneld@node1
    attempts:
      - lines: on node1 ip route add 10.244.0.0/16 dev flannel0
        draws: no-device
      - lines: [stop flanneld@node2, start flanneld@node2]
        draws: other-node
      - lines: on node1 ip route add 10.244.2.0/24 via 192.168.56.12
        draws: one-way

  # pkg/subnet/kube/kube.go watches Nodes and reads their podCIDR and annotations. kube-controller-manager assigns podCIDR
  # (--allocate-node-cidrs): https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/.
  - id: subnets
    kind: predict
    picture: nodes addresses .spec.podCIDR
    result: component/flanneld@node-1 flannel-routes node/node-2 node/node-3 addresses .spec.podCIDR .status.addresses[0].address
    mark: [VTEP]
    form: number
    world: {nodes: 3, objects: [pods.yaml]}
    claims:
      - {count: nodes, equals: 3}
      - {count: pods, equals: 2}
      - {object: pod/pod4, path: .status.podIP, equals: 10.244.1.2}
    experiment:
      - kubectl create deployment web --image=nginx:1.27 --replicas=12
      - inspect flanneld@node-1
    answer: {count: inspect flanneld@node-1}
    wrong: [14, 12, 3]
    proves:
      - {count: pods, selector: app=web, equals: 12}
      - {output: "kubectl get nodes -o jsonpath={.items[1].spec.podCIDR}", equals: 10.244.1.0/24}
      - {output: inspect flanneld@node-1, contains: 10.244.1.0/24}

  # A watch delivers changes as they happen: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes.
  - id: nobody-asked
    kind: predict
    fails:
      - kubectl get nodes
    picture: component/kube-apiserver pod/pod1 pod/pod4 addresses
    mark: [packet loss]
    form: choice
    needs:
      - {object: pod/pod1, path: .status.phase, equals: Running}
      - {object: pod/pod4, path: .status.podIP, equals: 10.244.1.2}
      - {output: on pod1 ping -c 1 -W 1 10.244.1.2, contains: 1 received}
      - {output: kubectl get nodes, contains: node-2}
    experiment:
      - stop kube-apiserver
      - kubectl get nodes
      - on pod1 ping -c 1 -W 1 10.244.1.2 | grep packets
    answer:
      choices:
        - id: a
          when: [{output: on pod1 ping -c 1 -W 1 10.244.1.2, contains: 1 received}]
        - id: b
          when: [{output: on pod1 ping -c 1 -W 1 10.244.1.2, contains: 0 received}]
    wrong: [b]
    proves:
      - {output: kubectl get nodes, contains: refused}

  # backends: host-gw needs direct layer 2 connectivity between the nodes.
  # Calico: https://docs.tigera.io/calico/latest/networking/determine-best-networking. README.md: flanneld doesn't enforce NetworkPolicy.
  - id: host-gw
    kind: task
    # Unscored, as above.
    points: 0
    world: netlab-host-gw
    before:
      - stop flanneld@node1
      - stop flanneld@node2
      - on node1 ip route del 10.244.2.0/24
      - on node2 ip route del 10.244.1.0/24
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - not: [{output: on node1 ip link, contains: flannel}]
    checks:
      - goal: {en: "pod1 can ping pod4.", zh-Hans: "pod1 能 ping 通 pod4。"}
        when:
          - &routed {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
      - goal: {en: "You added the routes yourself, and flanneld is still stopped.", zh-Hans: "路由是手动添加的，flanneld 仍然处于停止状态。"}
        when:
          - *routed
          - &stopped-1 {output: on node1 systemctl is-active flanneld, equals: inactive}
          - &stopped-2 {output: on node2 systemctl is-active flanneld, equals: inactive}
          - {any: [{ran: "* via *"}, {ran: "* gw *"}, {not: [{ran: "*start*flanneld*"}]}]}
      - goal: {en: "Internet traffic still goes to the LAN's router.", zh-Hans: "访问外网的流量仍然发给局域网的路由器。"}
        when:
          - &outside-1 {output: on node1 ip route get 203.0.113.7, contains: via 192.168.56.1 dev}
          - &outside-2 {output: on node2 ip route get 203.0.113.7, contains: via 192.168.56.1 dev}
    hints:
      - {id: template, free: true}
      - {id: daemon, prompt: true, when: [{not: [*stopped-1, *stopped-2]}]}
      - id: everything
        prompt: true
        when: [{not: [*outside-1, *outside-2]}]
      - id: no-next-hop
        prompt: true
        when:
          - any:
              - {output: on node1 ip route, contains: 10.244.2.0/24 dev eth0}
              - {output: on node2 ip route, contains: 10.244.1.0/24 dev eth0}
      - id: not-on-link
        prompt: true
        when: [{typed: "*via 10.244.*"}]
      - id: return-path
        prompt: true
        when: [{output: on node1 ip route get 10.244.2.3, contains: via 192.168.56.12}]
      - id: one-each
    solution: on node1 ip route add 10.244.2.0/24 via 192.168.56.12 && on node2 ip route add 10.244.1.0/24 via 192.168.56.11
    others:
      - [on node2 ip route add 10.244.1.0/24 via 192.168.56.11 dev eth0, on node1 ip route add 10.244.2.0/24 via 192.168.56.12 dev eth0]
    attempts:
      - {lines: [start flanneld@node1, start flanneld@node2], draws: daemon}
      - {lines: on node1 ip route add 10.244.2.0/24 dev eth0, draws: no-next-hop}
      - {lines: on node1 ip route add 10.244.2.0/24 via 10.244.2.1, draws: not-on-link}
      - {lines: on node1 ip route add 10.244.2.0/24 via 192.168.56.12, draws: return-path}
      - lines:
          - on node1 ip route replace default via 192.168.56.12
          - on node2 ip route replace default via 192.168.56.11
        draws: everything
    proves:
      - {output: trace --list pod1 pod4 node1/eth0 out ICMP, contains: "98  63"}
      - {output: on pod1 ping -c 1 10.244.2.3, contains: ttl=62}

  # https://github.com/flannel-io/flannel/blob/master/Documentation/running.md, "Zero-downtime restarts".
  # Its caveat about expiring ARP entries does not apply to the permanent entries that pkg/backend/vxlan/device.go adds.
  - id: daemon
    kind: predict
    scene: packet
    mark: [packet loss]
    form: choice
    world: netlab-vxlan
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
    experiment:
      - stop flanneld@node1
      - stop flanneld@node2
      - on pod1 ping -c 1 -W 1 10.244.2.3 | grep packets
    answer:
      choices:
        - id: a
          when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]
        - id: b
          when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}]
    wrong: [b]
    proves:
      - {output: on node1 ip route, contains: dev flannel.1}

  # Routers decrement the TTL: RFC 1812, section 5.3.1. So does the udp backend: decrement_ttl in pkg/backend/udp/proxy_amd64.c.
  - id: ttl
    kind: predict
    mark: [ttl=]
    form: number
    world: netlab-vxlan
    claims:
      - {output: on node1 ip link show flannel.1, contains: link/ether}
      - {not: [{output: on node1 ip link, contains: flannel0}]}
    experiment:
      - on pod1 ping -c 1 10.244.2.3 | grep ttl
      - on pod1 traceroute -n 10.244.2.3 | tail -3
    answer: {output: "on pod1 ping -c 1 10.244.2.3 | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [60, 63, 64]
    proves:
      - {output: on pod1 traceroute -n 10.244.2.3, contains: " 1  10.244.1.1 "}
      - {output: on pod1 traceroute -n 10.244.2.3, contains: " 2  10.244.2.0 "}

  # RFC 7348 defines the headers and the VNI. backends: Linux uses port 8472 by default. pkg/backend/vxlan/vxlan_network.go
  # writes the neighbor entry, the FDB entry and the route.
  - id: kernel
    kind: walk
    autostart: true
    world: netlab-vxlan
    run: trace pod1 pod4
    pauses:
      - id: router
        hop: node1/cbr0 in ICMP
        # No check can read a frame's MAC addresses. The claims of the next pause pin the entries that decide them.
        predict: {form: choice, answer: {known: c}}
      - id: inner
        hop: node1/flannel.1 out ICMP
        claims:
          - {output: on node1 ip route, contains: 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink}
          - {output: on node1 ip neigh, contains: "10.244.2.0 dev flannel.1 lladdr 0e:f1:a0:00:00:02 PERMANENT"}
          - {output: on node2 ip link show flannel.1, contains: "0e:f1:a0:00:00:02"}
        inspect: {command: on node1 bridge fdb show dev flannel.1, shows: dst 192.168.56.12}
      - id: outer
        hop: node1/eth0 out UDP
        details: [interfaces, ethernet]
        claims:
          - {output: on node1 bridge fdb show dev flannel.1, contains: "0e:f1:a0:00:00:02 dst 192.168.56.12"}
          - {output: trace --list pod1 pod4 node1/eth0 out UDP, contains: "148  63"}
        inspect: {command: on node2 ip -d link show flannel.1, shows: dstport 8472}
    proves:
      - {output: on node2 ip -d link show flannel.1, contains: vxlan id 1 }
      - {output: on node2 ip addr show flannel.1, contains: 10.244.2.0/32}
      - {output: trace --list pod1 pod4 pod4/eth0 in ICMP, contains: "98  62"}

  # flanneld rewrites its entries when it starts: handleSubnetEvents in pkg/backend/vxlan/vxlan_network.go.
  # ip-neighbour(8): a stale entry is valid but suspicious.
  - id: stale-entry
    kind: task
    fails:
      - on pod1 ping -c 1 -W 1 10.244.2.3 | grep packets
    diagnosis: true
    mark: [100% packet loss]
    world: netlab-vxlan
    before: on node1 bridge fdb replace 0e:f1:a0:00:00:02 dev flannel.1 dst 192.168.56.21
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - {output: on node1 ping -c 1 -W 1 192.168.56.12, contains: 1 received}
      - {output: on node1 ip route get 10.244.2.3, contains: dev flannel.1}
    checks:
      - goal: {en: "pod1 can ping pod4.", zh-Hans: "pod1 能 ping 通 pod4。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
      - goal: {en: "The packets still go through flannel.1.", zh-Hans: "数据包仍然经过 flannel.1。"}
        when:
          - {output: on node1 ip route get 10.244.2.3, contains: dev flannel.1}
    hints:
      - {id: template, free: true}
      - id: nothing-left
        prompt: true
        when: [{not: [{output: on node1 bridge fdb show dev flannel.1, contains: dst}]}]
      - id: to-itself
        prompt: true
        when: [{output: on node1 bridge fdb show dev flannel.1, contains: dst 192.168.56.11}]
      - id: not-the-route
        prompt: true
        when: [{typed: "on node1 ip route *via*"}, {output: on node1 bridge fdb show dev flannel.1, contains: dst 192.168.56.21}]
      - id: not-the-neighbor
        prompt: true
        when: [{any: [{typed: "on node* ip n* replace *"}, {typed: "on node* ip n* del*"}, {typed: "on node* ip n* flush*"}]}]
      - id: other-side
        prompt: true
        when: [{typed: "on node2 bridge fdb *dst*"}]
      - id: where-it-ends
      - id: three-tables
    solution: on node1 bridge fdb replace 0e:f1:a0:00:00:02 dev flannel.1 dst 192.168.56.12
    others:
      - [stop flanneld@node1, start flanneld@node1]
      - ["on node1 bridge fdb del 0e:f1:a0:00:00:02 dev flannel.1", "on node1 bridge fdb add 0e:f1:a0:00:00:02 dev flannel.1 dst 192.168.56.12"]
    attempts:
      - lines: on node1 bridge fdb del 0e:f1:a0:00:00:02 dev flannel.1
        draws: nothing-left
      - lines: on node1 bridge fdb replace 0e:f1:a0:00:00:02 dev flannel.1 dst 192.168.56.11
        draws: to-itself
      - lines: on node1 ip route replace 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink
        draws: not-the-route
      - lines: on node1 ip neigh flush dev eth0
        draws: not-the-neighbor
      - lines: on node2 bridge fdb replace 0e:f1:a0:00:00:01 dev flannel.1 dst 192.168.56.11
        draws: other-side

  # kube-flannel.yml starts flanneld with --ip-masq, and pkg/trafficmngr/iptables installs the MASQUERADE rules.
  - id: snat
    kind: task
    points: 2
    world: netlab-vxlan
    claims:
      - {output: on pod1 ping -c 1 -W 1 192.168.56.1, contains: 0 received}
      - not: [{output: on sw ip route, contains: "10.244."}]
    checks:
      - goal: {en: "pod1 reaches the router, using node1's address.", zh-Hans: "pod1 能以 node1 的地址访问路由器。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 192.168.56.1, contains: 1 received}
          - {output: trace --list pod1 192.168.56.1 node1/eth0 out ICMP, contains: "192.168.56.11 > 192.168.56.1"}
      - goal: {en: "pod4 still sees pod1's own IP.", zh-Hans: "pod4 看到的仍是 pod1 的 IP。"}
        when:
          - {output: trace --list pod1 pod4 pod4/eth0 in ICMP, contains: "10.244.1.2 > 10.244.2.3"}
    hints:
      - id: too-much
        prompt: true
        when: [{not: [{output: trace --list pod1 pod4 pod4/eth0 in ICMP, contains: "10.244.1.2 > 10.244.2.3"}]}]
      - id: wrong-node
        prompt: true
        when: [{any: [{typed: "on node2 iptables*MASQUERADE*"}, {typed: "on pod* iptables*MASQUERADE*"}]}]
      - id: no-match
        prompt: true
        when: [{output: on node1 iptables -t nat -S, contains: MASQUERADE}]
      - id: both-ranges
    solution: on node1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 ! -d 10.244.0.0/16 -j MASQUERADE
    others:
      - [on node1 iptables -t nat -A POSTROUTING -s 10.244.1.0/24 -o eth0 -j MASQUERADE]
    attempts:
      - {lines: on node1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 -j MASQUERADE, draws: too-much}
      - {lines: on node2 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 ! -d 10.244.0.0/16 -j MASQUERADE, draws: wrong-node}
      - {lines: on node1 iptables -t nat -A POSTROUTING -s 192.168.56.0/24 ! -d 10.244.0.0/16 -j MASQUERADE, draws: no-match}

  # 50 bytes: outer IPv4 20 + UDP 8 + VXLAN 8 (RFC 7348) + inner Ethernet 14; pkg/backend/vxlan, encapOverhead = 50.
  # A ping of N bytes is N + 8 (ICMP) + 20 (IPv4) long. The udp backend takes 28, host-gw nothing.
  - id: mtu
    kind: predict
    result: commands
    fails:
      - on pod1 ping -c 1 -M do -s 1423 10.244.2.3 2>&1 | grep mtu
    mark: [mtu=1450]
    form: number
    world: netlab-vxlan
    claims:
      - {output: on node1 ip link show eth0, contains: mtu 1500}
    experiment:
      - on pod1 ping -c 1 -M do -s 1422 10.244.2.3 | grep packets
      - on pod1 ping -c 1 -M do -s 1423 10.244.2.3 2>&1 | grep mtu
    answer: {output: "on pod1 ip -o link show eth0 | cut -d' ' -f5"}
    wrong: [1500, 1472, 1492]
    proves:
      - {output: on node1 ip link show flannel.1, contains: mtu 1450}
      - {output: on pod1 ping -c 1 -M do -s 1422 10.244.2.3, contains: 1 received}
      - {output: on pod1 ping -c 1 -M do -s 1423 10.244.2.3, contains: message too long}

  # Measured: a veth pair drops a frame that exceeds the receiving end's MTU, and sends no ICMP error.
  - id: black-hole
    kind: task
    fails:
      - on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3 | grep packets
    diagnosis: true
    mark: [100% packet loss]
    points: 6
    world: netlab-vxlan
    before: on node2 ip link set eth0 mtu 1400
    claims:
      - {output: on pod1 ping -c 1 10.244.2.3, contains: 1 received}
      - {output: on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3, contains: 0 received}
    checks:
      - goal: {en: "The 1450-byte ping from pod1 to pod4 works.", zh-Hans: "pod1 发往 pod4 的 1450 字节 ping 包能通。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3, contains: 1 received}
      - goal: {en: "The misconfigured interface is fixed.", zh-Hans: "配置有误的网卡已修复。"}
        when:
          - not: [{output: on node2 ip link show eth0, contains: mtu 1400}]
    hints:
      - {id: template, free: true}
      - id: pod-gives-up
        prompt: true
        when: [{output: on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3, contains: message too long}]
      - id: larger-inside
        prompt: true
        when: [{typed: "on pod* ip link set *"}]
      - id: tunnel
        prompt: true
        when: [{typed: "on node* ip link set *flannel.1*"}]
      - id: healthy-side
        prompt: true
        when: [{not: [{output: on node1 ip link show eth0, contains: mtu 1500}]}]
      - id: follow-it
      - id: compare
    solution: on node2 ip link set eth0 mtu 1500
    others:
      - [on node2 ip link, on node2 ip link set dev eth0 mtu 1500]
    attempts:
      - lines: on node1 ip link set eth0 mtu 1400
        draws: healthy-side
      - lines: on pod1 ip link set eth0 mtu 1350
        draws: pod-gives-up
      - lines: on pod1 ip link set eth0 mtu 1500
        draws: larger-inside
      - lines: on node2 ip link set flannel.1 mtu 1400
        draws: tunnel
      - lines: on node1 ip link set flannel.1 mtu 1500
        draws: tunnel

  - id: summary
    kind: text
