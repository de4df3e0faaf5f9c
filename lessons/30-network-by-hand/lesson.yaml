# The learner does a network plugin's job on two bare machines.
# scripts/differential/network_lesson.py runs this file's commands on Linux, and "Measured" refers to that run.
# It takes the lines that start with `on MACHINE`. Only the solutions may rely on device names: the learner can choose others.
# A check waits two seconds for its ping, because after a failed ping the next ARP request can be a second away.
# "backends" is https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md.
format: 1
id: network-by-hand
version: 1
title: {en: Build a pod network by hand, zh-Hans: 手工搭建 Pod 网络}
summary:
  en: Connect network namespaces with veth pairs, a bridge, NAT, routes and a VXLAN tunnel, and find each piece on a flannel node.
  zh-Hans: 用 veth pair、网桥、NAT、路由和 VXLAN 隧道连通网络命名空间，再到 flannel 节点上一一对照。
parts:
  - {title: {en: Wire up one machine, zh-Hans: 连通一台机器}, start: scene, minutes: 19}
  - {title: {en: Reach the other machine, zh-Hans: 连通两台机器}, start: green, minutes: 13}
  - {title: {en: Repair and compare, zh-Hans: 排障与对照}, start: wrapped, minutes: 16}
scene: packet
needs: [flannel]
primer:
  en: |
    A *network plugin*, such as flannel, gives each pod an IP address and connects it to the other pods.

    - A *network namespace* has its own interfaces, addresses and routes. A pod gets one.
    - A *veth pair* is a virtual cable, and a *bridge* is a virtual switch.
    - A *route* names the interface or *gateway* for a subnet. The *default route* takes everything else.
    - *NAT* rewrites a packet's address. `MASQUERADE` replaces the source with the machine's own address.
    - *VXLAN* is a tunnel that carries Ethernet frames in UDP packets.

    The tutor command `on` runs a Linux command on a machine, as in `on node1 ip route`.
  zh-Hans: |
    flannel 这样的*网络插件*负责给每个 Pod 分配 IP，并让 Pod 之间互通。

    - *网络命名空间*有独立的网卡、地址和路由，每个 Pod 一个。
    - *veth pair* 相当于虚拟网线，*网桥*相当于虚拟交换机。
    - *路由*规定发往某个网段的包走哪块网卡或哪个*网关*，其余的包都走*默认路由*。
    - *NAT* 改写数据包的地址，其中 `MASQUERADE` 把源地址换成本机地址。
    - *VXLAN* 是一种隧道，把以太网帧装在 UDP 包里传输。

    教学命令 `on` 可以在某台机器上运行 Linux 命令，例如 `on node1 ip route`。
world: netlab-bare

steps:
  # network_namespaces(7): a namespace has its own devices, routes and firewall rules.
  - id: scene
    kind: text
    claims:
      - {lines: on node1 ip netns list, equals: 0}
      - {output: on node1 ip addr show eth0, contains: 192.168.56.11/24}
      - {output: on node2 ip addr show eth0, contains: 192.168.56.12/24}

  # veth(4): the devices come in pairs, and a packet sent into one end appears at the other. Measured: new devices are down.
  - id: veth
    kind: task
    mark: [netns red]
    points: 2
    checks:
      - goal: {en: "red can ping node1 at 10.244.1.1.", zh-Hans: "red 能 ping 通 node1 的 10.244.1.1。"}
        when:
          - &red-gateway {output: on node1 ip netns exec red ping -c 1 -W 2 10.244.1.1, contains: 1 received}
          - {output: on node1 ip addr, contains: 10.244.1.1/}
      - goal: {en: "node1 can ping red at 10.244.1.2.", zh-Hans: "node1 能 ping 通 red 的 10.244.1.2。"}
        when:
          - {output: on node1 ping -c 1 -W 2 10.244.1.2, contains: 1 received}
          - &red-address {output: on node1 ip -n red addr, contains: 10.244.1.2/}
    hints:
      - {id: outside, prompt: true, when: [{output: on node1 ip addr, contains: 10.244.1.2/}]}
      - id: prefix
        prompt: true
        when:
          - any:
              - {output: on node1 ip addr, contains: 10.244.1.1/32}
              - {output: on node1 ip -n red addr, contains: 10.244.1.2/32}
      - id: down
        when:
          - *red-address
          - any:
              - {output: on node1 ip link, contains: DOWN}
              - {output: on node1 ip -n red link | grep -v LOOPBACK, contains: DOWN}
      - id: both-ends
    solution:
      - on node1 ip netns add red
      - on node1 ip link add veth-red type veth peer name eth0 netns red
      - on node1 ip addr add 10.244.1.1/24 dev veth-red
      - on node1 ip link set veth-red up
      - on node1 ip -n red addr add 10.244.1.2/24 dev eth0
      - on node1 ip -n red link set eth0 up
    others:
      - - ssh node1
        - ip netns add red
        - ip link add v0 type veth peer name v1
        - ip link set v1 netns red
        - ip addr add 10.244.1.1/24 dev v0; ip link set v0 up
        - ip netns exec red ip addr add 10.244.1.2/24 dev v1
        - ip netns exec red ip link set v1 up
    attempts:
      - lines:
          - &pair on node1 'ip netns add red; ip link add veth-red type veth peer name eth0 netns red'
          - on node1 ip addr add 10.244.1.2/24 dev veth-red
        draws: outside
      - {lines: [*pair, on node1 ip addr add 10.244.1.1 dev veth-red], draws: prefix}
      - {lines: [*pair, on node1 ip -n red addr add 10.244.1.2/24 dev eth0], draws: down}

  # Measured: lo starts down, and a ping to the namespace's own address is lost. The answer follows a learner who brought lo up.
  - id: loopback
    kind: predict
    form: choice
    mark: [packet loss]
    needs: [*red-gateway, *red-address]
    fails: ["*ping*"]
    experiment: on node1 ip netns exec red ping -c 1 -W 1 10.244.1.2 | grep loss
    answer:
      choices:
        - {id: a, when: [&red-itself {output: on node1 ip netns exec red ping -c 1 -W 2 10.244.1.2, contains: 1 received}]}
        - {id: b, when: [{not: [*red-itself]}]}
    wrong: [a]

  # The bridge plugin gives the bridge the gateway's address (isGateway): https://www.cni.dev/plugins/current/main/bridge/.
  - id: bridge
    kind: task
    mark: [bridge br0  10.244.1.1]
    points: 2
    needs: [*red-address]
    checks:
      - goal: {en: "On node1, only a bridge has the address 10.244.1.1.", zh-Hans: "node1 上只有网桥配置了 10.244.1.1。"}
        when:
          - &on-bridge
            output: "on node1 'for name in $(ip -o link show type bridge | cut -d: -f2); do ip addr show $name; done'"
            contains: 10.244.1.1/
          - {lines: &gateways on node1 ip addr | grep -F 10.244.1.1/, equals: 1}
      - goal: {en: "red can ping the bridge.", zh-Hans: "red 能 ping 通网桥。"}
        when: [*on-bridge, *red-gateway]
    hints:
      - {id: twice, when: [{lines: *gateways, atLeast: 2}]}
      - {id: loose, when: [*on-bridge, {lines: on node1 bridge link, equals: 0}]}
      - {id: down, when: [{output: on node1 ip link show type bridge, contains: state DOWN}]}
      - id: move
    solution:
      - on node1 ip link add br0 type bridge
      - on node1 'VETH=$(ip -o addr | grep -F 10.244.1.1/ | cut -d" " -f2); ip link set $VETH master br0; ip addr flush dev $VETH'
      - on node1 ip addr add 10.244.1.1/24 dev br0
      - on node1 ip link set br0 up
    others:
      - - on node1 ip addr flush dev veth-red
        - on node1 'ip link add name cni0 up type bridge; ip addr add 10.244.1.1/24 dev cni0'
        - on node1 ip link set dev veth-red master cni0
    attempts:
      - {lines: [&switch "on node1 'ip link add br0 type bridge; ip addr add 10.244.1.1/24 dev br0'"], draws: twice}
      - {lines: [on node1 ip addr flush dev veth-red, *switch, on node1 ip link set br0 up], draws: loose}
      - {lines: [on node1 ip addr flush dev veth-red, *switch, on node1 ip link set veth-red master br0], draws: down}

  # Measured: the reply crosses the bridge with a TTL of 64, while ip_forward is 0.
  - id: blue
    kind: task
    mark: [netns blue]
    needs: [*on-bridge, {lines: *gateways, equals: 1}, *red-gateway]
    checks:
      - goal: {en: "blue, at 10.244.1.3, can ping the bridge.", zh-Hans: "blue（10.244.1.3）能 ping 通网桥。"}
        when:
          - &blue-gateway {output: on node1 ip netns exec blue ping -c 1 -W 2 10.244.1.1, contains: 1 received}
          - &blue-address {output: on node1 ip -n blue addr, contains: 10.244.1.3/}
      - goal: {en: "blue can ping red.", zh-Hans: "blue 能 ping 通 red。"}
        when:
          - &blue-red {output: on node1 ip netns exec blue ping -c 1 -W 2 10.244.1.2, contains: ttl=64}
    hints:
      - {id: template, free: true}
      - {id: port-address, prompt: true, when: [{lines: on node1 ip addr | grep -F 'inet 10.244.', atLeast: 2}]}
      - {id: loose, when: [*blue-address, {lines: on node1 bridge link, equals: 1}]}
      - {id: down, when: [*blue-address, {output: on node1 ip link, contains: DOWN}]}
      - id: like-red
    solution:
      - on node1 ip netns add blue
      - on node1 ip link add veth-blue type veth peer name eth0 netns blue
      - on node1 'ip link set veth-blue up master $(ip -o addr | grep -F 10.244.1.1/ | cut -d" " -f2)'
      - on node1 ip -n blue addr add 10.244.1.3/24 dev eth0
      - on node1 ip -n blue link set eth0 up
    others:
      - - on node1 'ip netns add blue; ip link add b0 type veth peer name b1; ip link set b1 netns blue'
        - on node1 'ip -n blue addr add 10.244.1.3/24 dev b1; ip -n blue link set b1 up; ip link set b0 up'
        - on node1 ip link set b0 master br0
    attempts:
      - lines:
          - &blue-pair on node1 'ip netns add blue; ip link add veth-blue type veth peer name eth0 netns blue'
          - on node1 ip addr add 10.244.1.1/24 dev veth-blue
        draws: port-address
      - lines: [*blue-pair, &blue-end "on node1 'ip -n blue addr add 10.244.1.3/24 dev eth0; ip -n blue link set eth0 up'"]
        draws: loose
      - {lines: [*blue-pair, *blue-end, on node1 ip link set veth-blue master br0], draws: down}

  # ip_forward is off by default: https://docs.kernel.org/networking/ip-sysctl.html.
  # Measured: a machine answers for any of its addresses without it.
  - id: forwarding
    kind: predict
    form: choice
    mark: [packet loss]
    before: on node1 sysctl -w net.ipv4.ip_forward=0
    needs: [*red-gateway, *blue-gateway, *blue-red]
    fails: ["*ping*"]
    experiment:
      - on node1 ip -n red route replace default via 10.244.1.1
      - on node1 ip netns exec red ping -c 1 -W 1 192.168.56.11 | grep loss
      - on node1 ip netns exec red ping -c 1 -W 1 8.8.8.8 | grep loss
    answer:
      choices:
        - {id: a, when: [&red-outside {output: on node1 ip netns exec red ping -c 1 -W 2 8.8.8.8, contains: 1 received}]}
        - id: b
          when:
            - &red-node1 {output: on node1 ip netns exec red ping -c 1 -W 2 192.168.56.11, contains: 1 received}
            - not: [*red-outside]
        - {id: c, when: [{not: [*red-node1]}]}
    wrong: [a, c]
    proves:
      - {lines: trace --list --no-headers red 8.8.8.8 node1/eth0 out 8.8.8.8, equals: 0}

  # 10.0.0.0/8 is private, and isn't routed between networks on the internet: RFC 1918, section 3.
  - id: no-reply
    kind: walk
    autostart: true
    before: on node1 sysctl -w net.ipv4.ip_forward=1
    claims:
      - *red-node1
      - {output: trace --list red 8.8.8.8 node1/eth0 out ICMP, contains: "10.244.1.2 > 8.8.8.8"}
      - &no-pod-routes {not: [{output: on lan ip route, contains: " via "}]}
    fails: ["*ping*"]
    run: trace red 8.8.8.8
    pauses:
      - id: forwarded
        hop: node1/eth0 out ICMP
        details: [interfaces]
        predict:
          form: choice
          answer: {choices: [{id: a, when: [*red-outside]}, {id: b, when: [{not: [*red-outside]}]}]}
      - id: router
        hop: lan/br0 in ICMP
        details: [interfaces]
        inspect: {command: on lan ip route, shows: blackhole default}

  # iptables-extensions(8), MASQUERADE. Pods communicate without NAT: https://kubernetes.io/docs/concepts/services-networking/.
  - id: nat
    kind: task
    mark: [192.168.56.11/24]
    needs: [*red-node1, *blue-gateway]
    checks:
      - goal: {en: "red can ping 8.8.8.8.", zh-Hans: "red 能 ping 通 8.8.8.8。"}
        when: [*red-outside]
      - goal: {en: "blue can ping 8.8.8.8.", zh-Hans: "blue 能 ping 通 8.8.8.8。"}
        when:
          - &blue-outside {output: on node1 ip netns exec blue ping -c 1 -W 2 8.8.8.8, contains: 1 received}
      - goal: {en: "The router still has no route to your namespaces.", zh-Hans: "路由器上仍然没有到这些命名空间的路由。"}
        when: [*no-pod-routes]
    hints:
      - &router-hint {id: router, prompt: true, when: [{not: [*no-pod-routes]}]}
      - id: no-match
        prompt: true
        when: [{output: on node1 iptables -t nat -S, contains: MASQUERADE}, {not: [*red-outside]}]
      - {id: blue-route, when: [*red-outside, {not: [{output: on node1 ip -n blue route, contains: default}]}]}
      - id: ranges
    solution:
      - on node1 iptables -t nat -A POSTROUTING -s 10.244.1.0/24 ! -d 10.244.0.0/16 -j MASQUERADE
      - on node1 ip -n blue route add default via 10.244.1.1
    others:
      - - on node1 ip netns exec blue ip route add default via 10.244.1.1
        - on node1 iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE
    attempts:
      - {lines: on lan ip route add 10.244.1.0/24 via 192.168.56.11, draws: router}
      - {lines: on node1 iptables -t nat -A POSTROUTING -s 192.168.56.0/24 -j MASQUERADE, draws: no-match}
      - {lines: on node1 iptables -t nat -A POSTROUTING -s 10.244.1.0/24 -j MASQUERADE, draws: blue-route}

  # Measured: the packet follows node1's default route, and is lost.
  - id: green
    kind: predict
    form: choice
    mark: [packet loss]
    before:
      - on node2 ip netns add green
      - on node2 ip link add br0 type bridge
      - on node2 ip addr add 10.244.2.1/24 dev br0
      - on node2 ip link set br0 up
      - on node2 ip link add veth-green type veth peer name eth0 netns green
      - on node2 ip link set veth-green master br0 up
      - on node2 ip -n green addr add 10.244.2.2/24 dev eth0
      - on node2 ip -n green link set eth0 up
      - on node2 ip -n green route add default via 10.244.2.1
      - on node2 sysctl -w net.ipv4.ip_forward=1
    claims:
      - *red-outside
      - *blue-outside
      - &red-node2 {output: on node1 ip netns exec red ping -c 1 -W 2 192.168.56.12, contains: 1 received}
      - &green-gateway {output: on node2 ip netns exec green ping -c 1 -W 2 10.244.2.1, contains: 1 received}
      - {output: on node1 ip route get 10.244.2.2, contains: via 192.168.56.1 dev}
      - *no-pod-routes
    fails: ["*ping*"]
    experiment:
      - on node1 ip netns exec red ping -c 1 -W 1 192.168.56.12 | grep loss
      - on node1 ip netns exec red ping -c 1 -W 1 10.244.2.2 | grep loss
    answer:
      choices:
        - id: a
          when:
            - *red-node2
            - not: [&red-green {output: on node1 ip netns exec red ping -c 1 -W 2 10.244.2.2, contains: 1 received}]
        - {id: b, when: [*red-node2, *red-green]}
        - {id: c, when: [{not: [*red-node2]}]}
    wrong: [b, c]

  # backends: host-gw creates routes to the subnets via the other machines' addresses.
  - id: routes
    kind: task
    mark: [bridge br0]
    needs: [*red-node2, *green-gateway]
    checks:
      - &both-ways
        goal: {en: "red and green can ping each other.", zh-Hans: "red 和 green 能互相 ping 通。"}
        when:
          - *red-green
          - &green-red {output: on node2 ip netns exec green ping -c 1 -W 2 10.244.1.2, contains: 1 received}
      - &own-address
        goal: {en: "green sees red's own address.", zh-Hans: "green 看到的是 red 自己的地址。"}
        when:
          - &unchanged {output: trace --list red green green@node2/* in ICMP, contains: "10.244.1.2 > 10.244.2.2"}
      - &router-untouched
        goal: {en: "The router still has no route to your namespaces.", zh-Hans: "路由器上仍然没有到这些命名空间的路由。"}
        when: [*no-pod-routes]
    hints:
      - {id: template, free: true}
      - *router-hint
      - {id: masqueraded, prompt: true, when: [*red-green, {not: [*unchanged]}]}
      - {id: not-on-link, prompt: true, when: [{typed: "*via 10.244.*"}, {failed: true}]}
      - {id: return-path, when: [{output: on node1 ip route get 10.244.2.2, contains: via 192.168.56.12}]}
      - id: one-each
    solution:
      - on node1 ip route add 10.244.2.0/24 via 192.168.56.12
      - on node2 ip route add 10.244.1.0/24 via 192.168.56.11
    others:
      - [on node2 ip route add 10.244.0.0/16 via 192.168.56.11, on node1 ip route add 10.244.0.0/16 via 192.168.56.12 dev eth0]
    attempts:
      - {lines: on lan ip route add 10.244.2.0/24 via 192.168.56.12, draws: router}
      - {lines: on node1 ip route add 10.244.2.0/24 via 10.244.2.1, draws: not-on-link}
      - {lines: on node1 ip route add 10.244.2.0/24 via 192.168.56.12, draws: return-path}
      - lines:
          - on node1 iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE
          - on node1 ip route add 10.244.2.0/24 via 192.168.56.12
        draws: masqueraded

  # backends: host-gw requires direct layer 2 connectivity. Measured: the kernel refuses a gateway that isn't on a link.
  - id: router
    kind: predict
    form: choice
    mark: [packet loss, Error]
    before:
      - on lan ip link set p2 nomaster
      - on lan ip addr add 192.168.57.1/24 dev p2
      # Measured: the router's bridge can get another MAC address when it loses a port.
      - on node1 ip neigh flush dev eth0
      - on node2 ip addr flush dev eth0
      - on node2 ip addr add 192.168.57.12/24 dev eth0
      - on node2 ip route add default via 192.168.57.1
    claims:
      - &underlay {output: on node1 ping -c 1 -W 2 192.168.57.12, contains: ttl=63}
      - *red-gateway
      - *green-gateway
      - not: [*red-green]
    fails: ["*ping*", "*route replace*"]
    experiment:
      - &new-gateway on node1 ip route replace 10.244.2.0/24 via 192.168.57.12
      - on node1 ip netns exec red ping -c 1 -W 1 10.244.2.2 | grep loss
    answer:
      choices:
        - {id: a, when: [*red-green]}
        - {id: b, when: [{output: on node1 ip route, contains: via 192.168.57.12}, {not: [*red-green]}]}
        - {id: c, when: [{output: *new-gateway, contains: Nexthop has invalid gateway}]}
    wrong: [a, b]

  # https://docs.kernel.org/networking/vxlan.html: 4789 is the standard port, and Linux defaults to another one.
  - id: tunnel
    kind: task
    mark: [vxlan]
    needs: [*underlay]
    checks:
      - goal: {en: "node1 can ping node2 at 10.244.0.2.", zh-Hans: "node1 能 ping 通 node2 的 10.244.0.2。"}
        when:
          - &through {output: on node1 ping -c 1 -W 2 10.244.0.2, contains: ttl=64}
          - &end-2 {output: on node2 ip addr, contains: 10.244.0.2/}
      - goal: {en: "node2 can ping node1 at 10.244.0.1.", zh-Hans: "node2 能 ping 通 node1 的 10.244.0.1。"}
        when:
          - {output: on node2 ping -c 1 -W 2 10.244.0.1, contains: ttl=64}
          - &end-1 {output: on node1 ip addr, contains: 10.244.0.1/}
      # A VXLAN device learns the sender of each frame, so it can reply for a while despite a wrong remote.
      - goal: {en: "Each device sends to the other machine from the start.", zh-Hans: "每个设备一开始就把包发往对方机器。"}
        when:
          - {output: on node1 bridge fdb | grep 00:00:00:00:00:00, contains: "dst 192.168.57.12 "}
          - {output: on node2 bridge fdb | grep 00:00:00:00:00:00, contains: "dst 192.168.56.11 "}
    hints:
      - id: remote
        prompt: true
        when:
          - any:
              - {lines: on node1 ip -d link show type vxlan | grep remote | grep -v 'remote 192.168.57.12 ', atLeast: 1}
              - {lines: on node2 ip -d link show type vxlan | grep remote | grep -v 'remote 192.168.56.11 ', atLeast: 1}
      - id: down
        when:
          - any:
              - {output: on node1 ip link show type vxlan, contains: state DOWN}
              - {output: on node2 ip link show type vxlan, contains: state DOWN}
      - {id: mismatch, when: [*end-1, *end-2]}
      - id: mirror
    solution:
      - on node1 ip link add vx0 type vxlan id 42 remote 192.168.57.12 dstport 4789 dev eth0
      - on node1 ip addr add 10.244.0.1/24 dev vx0
      - on node1 ip link set vx0 up
      - on node2 ip link add vx0 type vxlan id 42 remote 192.168.56.11 dstport 4789 dev eth0
      - on node2 ip addr add 10.244.0.2/24 dev vx0
      - on node2 ip link set vx0 up
    others:
      - - on node1 'ip link add t1 up type vxlan id 7 remote 192.168.57.12 dstport 8472; ip addr add 10.244.0.1/30 dev t1'
        - on node2 'ip link add t2 up type vxlan id 7 remote 192.168.56.11 dstport 8472; ip addr add 10.244.0.2/30 dev t2'
    attempts:
      - {lines: on node1 ip link add vx0 type vxlan id 42 remote 192.168.56.12 dstport 4789 dev eth0, draws: remote}
      - {lines: on node1 ip link add vx0 type vxlan id 42 remote 192.168.57.12 dstport 4789 dev eth0, draws: down}
      - lines:
          - on node1 'ip link add vx0 up type vxlan id 1 remote 192.168.57.12 dstport 4789; ip addr add 10.244.0.1/24 dev vx0'
          - on node2 'ip link add vx0 up type vxlan id 2 remote 192.168.56.11 dstport 4789; ip addr add 10.244.0.2/24 dev vx0'
        draws: mismatch
      - lines:
          - on node1 'ip link add vx0 up type vxlan id 42 remote 192.168.57.12 dstport 4789; ip addr add 10.244.0.1/24 dev vx0'
          - on node2 'ip link add vx0 up type vxlan id 42 remote 192.168.56.99 dstport 4789; ip addr add 10.244.0.2/24 dev vx0'
          - on node1 ping -c 1 -W 1 10.244.0.2
        draws: remote

  # Measured. node2 lost its route to 10.244.1.0/24 with its old address.
  - id: unused
    kind: predict
    form: choice
    mark: [packet loss]
    before:
      # Undoes the next task, for a learner who has run ahead.
      - on node1 ip route replace 10.244.2.0/24 via 192.168.56.12
    claims: [*through, *red-gateway, *green-gateway]
    fails: ["*ping*"]
    experiment: on node1 ip netns exec red ping -c 1 -W 1 10.244.2.2 | grep loss
    answer: {choices: [{id: a, when: [*red-green]}, {id: b, when: [{not: [*red-green]}]}]}
    wrong: [a]

  # backends: vxlan encapsulates the packets in the kernel.
  - id: overlay
    kind: task
    mark: [vxlan]
    needs: [*through, *red-node1, *green-gateway]
    checks: [*both-ways, *own-address, *router-untouched]
    hints:
      - *router-hint
      - {id: exists, prompt: true, when: [{typed: "*route add 10.244.2.0/24 via 10.244.0.2*"}, {failed: true}]}
      - {id: return-path, when: [{output: on node1 ip route get 10.244.2.2, contains: via 10.244.0.2}]}
      - id: far-end
    solution:
      - on node1 ip route replace 10.244.2.0/24 via 10.244.0.2
      - on node2 ip route replace 10.244.1.0/24 via 10.244.0.1
    others:
      - - on node1 'ip route del 10.244.2.0/24; ip route add 10.244.0.0/16 via 10.244.0.2'
        - on node2 ip route add 10.244.0.0/16 via 10.244.0.1 dev vx0
    attempts:
      - {lines: on lan ip route add 10.244.2.0/24 via 192.168.57.12, draws: router}
      - {lines: on node1 ip route add 10.244.2.0/24 via 10.244.0.2, draws: exists}
      - {lines: on node1 ip route replace 10.244.2.0/24 via 10.244.0.2, draws: return-path}

  # Measured: the reply arrives with a TTL of 62, although the router is between the machines.
  - id: wrapped
    kind: walk
    autostart: true
    claims:
      - {output: on node1 ip netns exec red ping -c 1 -W 2 10.244.2.2, contains: ttl=62}
      - {output: trace --list red green lan/p2 out UDP, contains: "192.168.56.11 > 192.168.57.12"}
      - {output: on node2 ip route get 10.244.1.2, contains: via 10.244.0.1}
    run: trace red green
    pauses:
      - id: start
        hop: red@node1/eth0 out ICMP
        details: [interfaces]
        predict:
          form: number
          answer: {output: "trace --list --no-headers red green green@node2/* in ICMP request | awk '{print $5}'"}
      - id: outer
        hop: lan/p1 in UDP
        details: [interfaces]
        inspect: {command: on lan ip route, shows: 192.168.57.0/24}
      - id: arrived
        hop: green@node2/eth0 in ICMP
        details: [interfaces]
        inspect: {command: on node2 ip route get 10.244.1.2, shows: via 10.244.0.1}

  # Measured, for each fault.
  - id: repair
    kind: task
    diagnosis: true
    points: 6
    # The seed determines red's MAC address, and so the fault.
    background: |
      case $(on node1 ip -n red link | awk '/ether/ {print $2}') in
        [0-3]*) on node1 sysctl -w net.ipv4.ip_forward=0 ;;
        [4-7]*) on node1 'ip link set $(ip -o link | grep "link-netns red$" | cut -d: -f2 | cut -d@ -f1) nomaster' ;;
        [89ab]*) on node2 'for subnet in $(ip route | grep "^10.* via " | cut -d" " -f1); do ip route del $subnet; done' ;;
        *) on node1 ip -n red route del default ;;
      esac
    claims: [{not: [*red-green]}, *underlay, *red-address, *blue-address, *green-gateway]
    checks:
      - *both-ways
      - goal: {en: "red can ping blue and 8.8.8.8.", zh-Hans: "red 能 ping 通 blue 和 8.8.8.8。"}
        when:
          - {output: on node1 ip netns exec red ping -c 1 -W 2 10.244.1.3, contains: 1 received}
          - *red-outside
      - *router-untouched
    hints:
      - {id: template, free: true}
      - *router-hint
      - {id: underlay, prompt: true, when: [{not: [*underlay]}]}
      - {id: no-nat, prompt: true, when: [{not: [{output: on node1 iptables -t nat -S, contains: " -j "}]}]}
      - {id: first-hop, when: [{not: [*red-gateway]}]}
      - {id: red-routes, when: [*red-gateway, {not: [*red-node1]}]}
      - {id: node1, when: [*red-node1, {not: [*red-outside]}]}
      - {id: node2, when: [*red-outside, {not: [*red-green]}]}
      - id: pieces
    # These lines repair all four faults. Those for the other three change nothing.
    solution:
      - on node1 sysctl -w net.ipv4.ip_forward=1
      - >-
        on node1 'VETH=$(ip -o link | grep "link-netns red$" | cut -d: -f2 | cut -d@ -f1);
        ip link set $VETH master $(ip -o addr | grep -F 10.244.1.1/ | cut -d" " -f2)'
      - on node1 ip -n red route replace default via 10.244.1.1
      - on node2 ip route replace 10.244.1.0/24 via 10.244.0.1
    waive:
      drop *: The solution repairs every fault, and the seed picks one.
    attempts:
      - {lines: on lan ip route add 10.244.2.0/24 via 192.168.57.12, draws: router}
      - {lines: on node1 ip route del default, draws: underlay}
      - {lines: on node1 iptables -t nat -F, draws: no-nat}

  # The flannel CNI plugin delegates to the bridge plugin, with the MTU from flanneld: https://github.com/flannel-io/cni-plugin.
  # backends: the VNI defaults to 1 and the port to 8472. The pause container holds the namespace: see the lesson pod-network.
  - id: real-node
    kind: walk
    autostart: true
    mark: [/pause, master cni0, vxlan id]
    world:
      base: kubeadm
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: red}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: green}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}
    claims:
      - {output: on red ping -c 1 -W 2 10.244.2.2, contains: ttl=62}
      - {output: on red ip link show eth0, contains: mtu 1450}
    run: trace red green
    pauses:
      - id: namespace
        hop: "*red/eth0 out ICMP"
        details: [interfaces]
        inspect: {command: on node-1 lsns -t net, shows: /pause}
      - id: bridge
        hop: node-1/veth* in ICMP
        details: [interfaces]
        inspect: {command: on node-1 bridge link, shows: master cni0}
      - id: route
        hop: node-1/cni0 in ICMP
        details: [interfaces]
        inspect: {command: on node-1 ip route, shows: via 10.244.2.0 dev flannel.1}
      - id: tunnel
        hop: node-1/flannel.1 out ICMP
        details: [interfaces]
        inspect: {command: on node-1 ip -d link show flannel.1, shows: dstport 8472}
    proves:
      - {output: on node-1 ip -d link show flannel.1, contains: "vxlan id 1 local"}
      - {output: on node-1 bridge fdb show dev flannel.1, contains: dst 192.168.56.12}

  # pkg/trafficmngr/iptables/iptables.go in https://github.com/flannel-io/flannel: the chain, and its RETURN rules.
  - id: real-nat
    kind: question
    form: word
    needs:
      - {output: on node-1 iptables -t nat -S FLANNEL-POSTRTG, contains: "-s 10.244.1.0/24 -d 10.244.0.0/16"}
      - {output: on node-1 sysctl -n net.ipv4.ip_forward, equals: 1}
    answer: {output: "on node-1 iptables -t nat -S | grep MASQUERADE | grep -m1 10.244.0.0/16 | cut -d' ' -f2"}
    wrong: [POSTROUTING, KUBE-POSTROUTING]

  - id: real-repair
    kind: task
    diagnosis: true
    points: 2
    background: on node-1 ip link set cni0 down
    claims: [{not: [&pods-ping {output: on red ping -c 1 -W 2 10.244.2.2, contains: 1 received}]}]
    checks:
      - goal: {en: "The pod red can ping green.", zh-Hans: "Pod red 能 ping 通 green。"}
        when: [*pods-ping]
    hints:
      - {id: template, free: true}
      - {id: tunnel, prompt: true, when: [{not: [{output: on node-1 ip route, contains: via 10.244.2.0}]}]}
      - {id: forwarding, prompt: true, when: [{output: on node-1 sysctl -n net.ipv4.ip_forward, equals: 0}]}
      - {id: address, prompt: true, when: [{not: [{output: on node-1 ip addr show cni0, contains: 10.244.1.1}]}]}
      - id: bridge
    solution: on node-1 ip link set cni0 up
    attempts:
      - {lines: on node-1 ip link set flannel.1 down, draws: tunnel}
      - {lines: on node-1 sysctl -w net.ipv4.ip_forward=0, draws: forwarding}
      - {lines: on node-1 ip addr flush dev cni0, draws: address}

  - id: summary
    kind: text
