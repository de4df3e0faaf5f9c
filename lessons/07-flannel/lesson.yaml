# A packet from pod to pod over flannel: who decides at each hop, and what three backends do with it.
# What the lesson says of Linux was measured on a real kernel (Linux 6.18, iproute2 6.1): the laboratory worlds
# have the addresses of that recording, and the model gives the same frames. Where a claim is flannel's own,
# "backends" is https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md and paths such as
# pkg/backend/udp are in https://github.com/flannel-io/flannel.
format: 1
id: flannel
version: 1
title: {en: From node to node with flannel, zh-Hans: 用 flannel 跨节点}
minutes: 30
needs: [pod-network]
world: netlab-udp

steps:
  # The TTL of a ping starts at 64 (net.ipv4.ip_default_ttl, kernel Documentation/networking/ip-sysctl.rst).
  - id: scene
    kind: text
    claims:
      - {output: on pod1 ping -c 1 10.244.2.3, contains: ttl=60}
      - {output: on pod4 ip addr show eth0, contains: 10.244.2.3/24}
      - {output: on pod1 ip link show eth0, contains: mtu 1472}

  # pkg/backend/udp/udp_network_amd64.go opens a TUN device flannel%d; a TUN device carries IP packets without an
  # Ethernet header: https://docs.kernel.org/networking/tuntap.html. backends: udp "for debugging only".
  - id: devices
    kind: predict
    form: choice
    claims:
      - {output: on node1 ip addr show flannel0, contains: 10.244.1.0/32}
    experiment:
      - on node1 ip -br link
      - trace --list pod1 pod4 node1/* out ICMP
    answer:
      choices:
        - id: a
          when: [{output: on node1 ip link show flannel0, contains: link/ether}]
        - id: b
          when: [{output: on node1 ip link show flannel0, contains: link/none}]
        - id: c
          when: [{not: [{output: on node1 ip link show flannel0, contains: flannel0}]}]
    wrong: [a, c]
    proves:
      - {output: on node1 ip -d link show flannel0, contains: tun type tun}
      - {output: trace --list pod1 pod4 node1/flannel0 out ICMP, contains: "84  63"}

  # The pod's routes are what the CNI plugins flannel, bridge and host-local make:
  # https://www.cni.dev/plugins/current/main/bridge/ (isGateway), https://www.cni.dev/plugins/current/meta/flannel/.
  - id: gateway
    kind: predict
    form: choice
    world: fresh
    claims:
      - {output: on pod1 ip route, contains: default via 10.244.1.1 dev eth0}
      - {output: on pod1 ip route get 10.244.2.3, contains: 10.244.2.3 via 10.244.1.1 dev eth0}
      - {lines: trace --list --no-headers pod1 pod4 pod1/eth0 out ICMP, equals: 1}
    experiment:
      - on pod1 ip route get 10.244.2.3
      - on pod1 ping -c 1 10.244.2.3
      - on pod1 ip neigh
    answer:
      choices:
        - id: a
          when: [{output: on pod1 ip neigh, contains: "10.244.2.3 dev eth0 lladdr"}]
        - id: b
          when: [{output: on pod1 ip neigh, contains: "lladdr 02:00:00:00:01:a0"}]
        - id: c
          when: [{output: on pod1 ip neigh, contains: "10.244.1.1 dev eth0 lladdr 0a:58:0a:f4:01:01"}]
    wrong: [a, b]
    proves:
      - {output: on node1 ip link show cbr0, contains: "link/ether 0a:58:0a:f4:01:01"}
      - {output: on node1 ip link show veth0, contains: "link/ether 02:00:00:00:01:a0"}

  # A bridge forwards by MAC address and sends a frame for its own MAC up to IP (kernel net/bridge/br_input.c,
  # br_handle_frame_finish); it does not ask ARP to decide. Asking three times and giving up would take three seconds.
  - id: arp
    kind: predict
    form: choice
    world: fresh
    experiment: trace --list pod1 pod4 who-has
    answer:
      choices:
        - id: a
          when: [{lines: trace --list --no-headers pod1 pod4 node1/cbr0 out who-has 10.244.2.3, atLeast: 1}]
        - id: b
          when: [{lines: trace --list --no-headers pod1 pod4 pod1/eth0 out who-has 10.244.2.3, atLeast: 1}]
        - id: c
          when: [{lines: trace --list --no-headers pod1 pod4 node1/* who-has 10.244.2.3, equals: 0}]
    wrong: [a, b]
    proves:
      - {lines: trace --list --no-headers pod1 pod4 node1/* who-has 10.244.1.1, equals: 3}
      - {lines: trace --list --no-headers pod1 pod4 pod1/eth0 in is-at 10.244.1.1, equals: 1}
      - {lines: trace --list --no-headers pod1 pod4 node1/eth0 out who-has 192.168.56.12, equals: 1}
      - {lines: trace --list --no-headers pod1 pod4 node2/cbr0 out who-has 10.244.2.3, equals: 1}

  # Longest prefix: RFC 1812, section 5.2.4.3. pkg/backend/udp: one route for the whole network over the TUN device.
  - id: route
    kind: predict
    form: choice
    needs:
      - {output: on node1 ip route, contains: 10.244.0.0/16 dev flannel0}
      - {output: on node1 ip route, contains: 10.244.1.0/24 dev cbr0}
      - {output: on node1 ip route, contains: default via 192.168.56.1 dev eth0}
    experiment:
      - on node1 ip route get 10.244.2.3
      - on node1 bridge link
    answer:
      choices:
        - id: a
          when: [{output: on node1 bridge link, contains: flannel0}]
        - id: b
          when: [{output: on node1 ip route get 10.244.2.3, contains: dev cbr0}]
        - id: c
          when: [{output: on node1 ip route get 10.244.2.3, contains: dev flannel0}]
        - id: d
          when: [{output: on node1 ip route get 10.244.2.3, contains: dev eth0}]
    wrong: [a, b, d]
    proves:
      - {output: on node1 ip route get 10.244.1.3, contains: dev cbr0}
      - {lines: on node1 bridge link, equals: 2}
      - {output: on node1 sysctl net.ipv4.ip_forward, contains: "= 1"}

  # pkg/subnet/kube/kube.go: an informer watches Nodes; podCIDR and annotations become a lease a node.
  - id: subnets
    kind: predict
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

  # A watch delivers what changes (https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes);
  # between two changes nothing is asked.
  - id: nobody-asked
    kind: predict
    form: choice
    needs:
      - {object: pod/pod1, path: .status.phase, equals: Running}
      - {object: pod/pod4, path: .status.podIP, equals: 10.244.1.2}
      - {output: on pod1 ping -c 1 -W 1 10.244.1.2, contains: 1 received}
      - {output: kubectl get nodes, contains: node-2}
    experiment:
      - stop kube-apiserver
      - kubectl get nodes
      - on pod1 ping -c 1 -W 1 10.244.1.2
    answer:
      choices:
        - id: a
          when: [{output: on pod1 ping -c 1 -W 1 10.244.1.2, contains: 1 received}]
        - id: b
          when: [{output: on pod1 ping -c 1 -W 1 10.244.1.2, contains: 0 received}]
    wrong: [b]
    proves:
      - {output: kubectl get nodes, contains: refused}

  # Ports: backends and pkg/backend/udp (8285). 28 bytes: an IPv4 header of 20 (RFC 791) and a UDP header of 8 (RFC 768).
  - id: wrap
    kind: walk
    world: fresh
    run: trace pod1 pod4
    pauses:
      - id: router
        hop: node1/cbr0 in ICMP
        claims:
          - {output: trace --list pod1 pod4 node1/cbr0 in ICMP, contains: "98  64"}
      - id: tun
        hop: node1/flannel0 out ICMP
        claims:
          - {output: trace --list pod1 pod4 node1/flannel0 out ICMP, contains: "84  63"}
      - id: wrapped
        hop: node1/eth0 out UDP
        claims:
          - {output: inspect flanneld@node1, contains: "10.244.2.0/24 -> 192.168.56.12"}
          - {output: trace --list pod1 pod4 node1/eth0 out UDP, contains: "126  62"}
          - {output: trace --list pod1 pod4 node1/eth0 out UDP, contains: UDP 8285 192.168.56.11 > 192.168.56.12}
      - id: wire
        hop: sw/p1 in UDP
        claims:
          - {not: [{output: on sw ip route, contains: "10.244."}]}
    proves:
      - {output: trace --list pod1 pod4 node2/flannel0 in ICMP, contains: "84  61"}

  # pkg/backend/udp: the proxy reads the UDP socket and writes the inner packet to the TUN device.
  - id: unwrap
    kind: predict
    form: choice
    world: fresh
    claims:
      - {output: on node2 ss -ulnp, contains: "192.168.56.12:8285"}
      - {output: on node2 ss -ulnp, contains: flanneld}
    experiment:
      - hang flanneld@node2
      - on node2 ip addr show flannel0
      - on pod1 ping -c 1 -W 1 10.244.2.3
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

  # The answer to ARP comes from the owner of the address: RFC 826.
  - id: last-hop
    kind: predict
    form: choice
    world: fresh
    claims:
      - {not: [{output: on node2 ip neigh, contains: 10.244.2.3}]}
      - {output: trace --list pod1 pod4 node2/cbr0 out ICMP, contains: "98  60"}
      - {output: on node2 ip -o link show veth1, contains: "02:00:00:00:02:a1"}
    experiment:
      - trace --list pod1 pod4 10.244.2.3 ARP
      - on pod1 ping -c 1 10.244.2.3
      - on node2 ip neigh
      - on node2 bridge fdb show br cbr0 | grep 0a:58:0a:f4:02:03
    answer:
      choices:
        - id: a
          when: [{output: on node2 ip neigh, contains: "10.244.2.3 dev cbr0 lladdr 02:00:00:00:02:a1"}]
        - id: b
          when: [{output: on node2 ip neigh, contains: "10.244.2.3 dev cbr0 lladdr 0a:58:0a:f4:02:03"}]
        - id: c
          when: [{output: on node2 ip neigh, contains: "10.244.2.3 dev cbr0 lladdr 0a:58:0a:f4:02:01"}]
    wrong: [a, c]
    proves:
      - {output: on pod4 ip link show eth0, contains: "0a:58:0a:f4:02:03"}
      - {not: [{output: on node2 ip addr show veth1, contains: "inet "}]}
      - {output: on node2 bridge fdb show br cbr0, contains: "0a:58:0a:f4:02:03 dev veth1"}

  # A neighbour's own request teaches its address: RFC 826, "Packet Reception"; kernel net/ipv4/arp.c, arp_process.
  - id: reply
    kind: predict
    form: choice
    needs:
      - {output: on node2 ip neigh, contains: 10.244.2.3}
      - {output: on pod4 ip neigh, contains: 10.244.2.1}
      - {output: on node1 ip neigh, contains: 192.168.56.12}
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: ttl=60}
    experiment:
      - on pod4 ip neigh
      - trace --list pod4 pod1 who-has
      - trace --list pod4 pod1 pod1/eth0
    answer:
      choices:
        - id: a
          when: [{lines: trace --list --no-headers pod4 pod1 node2/cbr0 out who-has, atLeast: 1}]
        - id: b
          when:
            - {lines: trace --list --no-headers pod4 pod1 pod4/eth0 out who-has, equals: 1}
            - {lines: trace --list --no-headers pod4 pod1 node2/cbr0 out who-has, equals: 0}
        - id: c
          when: [{lines: trace --list --no-headers pod4 pod1 who-has, equals: 0}]
    wrong: [a, b]
    proves:
      - {output: trace --list pod4 pod1 pod1/eth0 in ICMP, contains: "98  60"}

  # Routers lower the TTL: RFC 1812, section 5.3.1. flanneld's proxy does too: pkg/backend/udp/proxy_amd64.c, decrement_ttl.
  - id: ttl
    kind: predict
    form: number
    world: netlab-vxlan
    claims:
      - {output: on node1 ip link show flannel.1, contains: link/ether}
      - {not: [{output: on node1 ip link, contains: flannel0}]}
    experiment:
      - on pod1 ping -c 1 10.244.2.3
      - on pod1 traceroute -n 10.244.2.3
    answer: {output: "on pod1 ping -c 1 10.244.2.3 | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [60, 63, 64]
    proves:
      - {output: on pod1 traceroute -n 10.244.2.3, contains: " 1  10.244.1.1 "}
      - {output: on pod1 traceroute -n 10.244.2.3, contains: " 2  10.244.2.0 "}

  # RFC 7348: outer headers and VNI; Linux uses port 8472 by default (backends). pkg/backend/vxlan/vxlan_network.go
  # writes the neighbour, the FDB entry and the route, in this order.
  - id: kernel
    kind: walk
    world: netlab-vxlan
    run: trace pod1 pod4
    pauses:
      - id: inner
        hop: node1/flannel.1 out ICMP
        claims:
          - {output: on node1 ip route, contains: 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink}
          - {output: on node1 ip neigh, contains: "10.244.2.0 dev flannel.1 lladdr 0e:f1:a0:00:00:02 PERMANENT"}
      - id: outer
        hop: node1/eth0 out UDP
        claims:
          - {output: on node1 bridge fdb show dev flannel.1, contains: "0e:f1:a0:00:00:02 dst 192.168.56.12"}
          - {output: trace --list pod1 pod4 node1/eth0 out UDP, contains: "148  63"}
      - id: out
        hop: node2/flannel.1 in ICMP
        claims:
          - {output: on node2 ip -d link show flannel.1, contains: vxlan id 1 }
          - {output: on node2 ip -d link show flannel.1, contains: dstport 8472}
          - {output: on node2 ip addr show flannel.1, contains: 10.244.2.0/32}
      - id: there
        hop: pod4/eth0 in ICMP
        claims:
          - {output: trace --list pod1 pod4 pod4/eth0 in ICMP, contains: "98  62"}

  - id: daemon
    kind: predict
    form: choice
    world: netlab-vxlan
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
    experiment:
      - stop flanneld@node1
      - stop flanneld@node2
      - on pod1 ping -c 1 -W 1 10.244.2.3
      - on node1 bridge fdb show dev flannel.1
    answer:
      choices:
        - id: a
          when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}]
        - id: b
          when: [{output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}]
    wrong: [b]
    proves:
      - {output: on node1 ip route, contains: dev flannel.1}

  # backends: host-gw "Requires direct layer2 connectivity between hosts running flannel".
  - id: host-gw
    kind: predict
    form: choice
    world: netlab-host-gw
    claims:
      - {not: [{output: on node1 ip link, contains: flannel}]}
      - {output: on node1 ip route, contains: 10.244.2.0/24 via 192.168.56.12 dev eth0}
    experiment:
      - trace --list pod1 pod4 node1/eth0 out
      - on pod1 traceroute -n 10.244.2.3
    answer:
      choices:
        - id: a
          when: [{lines: trace --list --no-headers pod1 pod4 node1/eth0 out UDP, atLeast: 1}]
        - id: b
          when: [{lines: trace --list --no-headers pod1 pod4 node1/eth0 out ICMP, equals: 1}]
        - id: c
          when: [{lines: trace --list --no-headers pod1 pod4 node1/eth0 out 10.244.1.2, equals: 0}, {lines: trace --list --no-headers pod1 pod4 node1/eth0 out UDP, equals: 0}]
    wrong: [a, c]
    proves:
      - {output: trace --list pod1 pod4 sw/p2 out ICMP, contains: "98  63"}
      - {output: on pod1 ping -c 1 10.244.2.3, contains: ttl=62}
      - {output: on pod1 ip link show eth0, contains: mtu 1500}
      - {output: on pod1 traceroute -n 10.244.2.3, contains: " 2  192.168.56.12 "}

  # 50 bytes: outer IPv4 20 + UDP 8 + VXLAN 8 (RFC 7348) + inner Ethernet 14; pkg/backend/vxlan, encapOverhead = 50.
  # A ping of N bytes is N + 8 (ICMP) + 20 (IPv4) long. The udp backend takes 28, host-gw nothing.
  - id: mtu
    kind: predict
    form: number
    world: netlab-vxlan
    claims:
      - {output: on node1 ip link show eth0, contains: mtu 1500}
    experiment:
      - on pod1 ip link show eth0
      - on pod1 ping -c 1 -M do -s 1422 10.244.2.3
      - on pod1 ping -c 1 -M do -s 1423 10.244.2.3
    answer: {output: "on pod1 ip -o link show eth0 | cut -d' ' -f5"}
    wrong: [1500, 1472, 1492]
    proves:
      - {output: on node1 ip link show flannel.1, contains: mtu 1450}
      - {output: on pod1 ping -c 1 -M do -s 1422 10.244.2.3, contains: 1 received}
      - {output: on pod1 ping -c 1 -M do -s 1423 10.244.2.3, contains: message too long}

  # A TUN device goes when the process that opened it ends: https://docs.kernel.org/networking/tuntap.html.
  - id: lost-route
    kind: task
    world: fresh
    before: stop flanneld@node1
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - {output: on pod1 ping -c 1 -W 1 10.244.1.3, contains: 1 received}
      - {output: on node2 ip route, contains: dev flannel0}
      - not: [{output: on node1 ip route, contains: 10.244.0.0/16}]
      - not: [{output: on node1 ip link, contains: flannel0}]
    checks:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
    hints:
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

  # A flanneld that starts writes every entry anew: pkg/backend/vxlan/vxlan_network.go, handleSubnetEvents.
  - id: stale-entry
    kind: task
    world: netlab-vxlan
    before: on node1 bridge fdb replace 0e:f1:a0:00:00:02 dev flannel.1 dst 192.168.56.21
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 0 received}
      - {output: on node1 ping -c 1 -W 1 192.168.56.12, contains: 1 received}
      - {output: on node1 ip route get 10.244.2.3, contains: dev flannel.1}
    checks:
      - {output: on pod1 ping -c 1 -W 1 10.244.2.3, contains: 1 received}
    hints:
      - id: nothing-left
        prompt: true
        when: [{not: [{output: on node1 bridge fdb show dev flannel.1, contains: dst}]}]
      - id: to-itself
        prompt: true
        when: [{output: on node1 bridge fdb show dev flannel.1, contains: dst 192.168.56.11}]
      - id: not-the-route
        prompt: true
        when: [{typed: "on node1 ip route *"}, {output: on node1 bridge fdb show dev flannel.1, contains: dst 192.168.56.21}]
      - id: other-side
        prompt: true
        when: [{typed: "on node2 bridge fdb *"}]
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
      - lines: on node2 bridge fdb replace 0e:f1:a0:00:00:01 dev flannel.1 dst 192.168.56.11
        draws: other-side

  # Measured: a veth pair drops a frame that is longer than the other end's MTU, and tells nobody.
  - id: black-hole
    kind: task
    points: 6
    world: netlab-vxlan
    before: on node2 ip link set eth0 mtu 1400
    claims:
      - {output: on pod1 ping -c 1 10.244.2.3, contains: 1 received}
      - {output: on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3, contains: 0 received}
    checks:
      - {output: on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3, contains: 1 received}
    hints:
      - id: pod-gives-up
        prompt: true
        when: [{output: on pod1 ping -c 1 -W 1 -M do -s 1422 10.244.2.3, contains: message too long}]
      - id: larger-inside
        prompt: true
        when: [{typed: "on pod* ip link set *"}]
      - id: tunnel
        prompt: true
        when: [{typed: "on node* ip link set *flannel.1*"}]
      - id: follow-it
      - id: compare
    solution: on node2 ip link set eth0 mtu 1500
    others:
      - [on node1 ip link set eth0 mtu 1400]
    attempts:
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
