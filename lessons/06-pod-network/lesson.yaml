# What a pod has of the network, and how two pods of one node reach each other: namespace, veth pair, bridge, ARP.
# Frames, tables and TTLs are those of a real Linux kernel (6.18), which the model was measured against. Of Kubernetes:
# "networking" is https://kubernetes.io/docs/concepts/cluster-administration/networking/, "pods" is
# https://kubernetes.io/docs/concepts/workloads/pods/, and "bridge plugin" is https://www.cni.dev/plugins/current/main/bridge/.
format: 1
id: pod-network
version: 1
title: {en: "A pod's network", zh-Hans: Pod 的网络}
minutes: 20
world:
  nodes: [node1]
  age: 120
  objects: [pods.yaml]
  files: [pod2.yaml]

steps:
  - id: scene
    kind: text
    claims:
      - {count: pods, equals: 2}
      - {object: pod/pod1, path: .status.podIP, equals: 10.244.0.2}
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
      - {output: on pod1 ss -tln, contains: "0.0.0.0:80"}
      - {output: on pod2 ss -tln, contains: "0.0.0.0:80"}

  # network_namespaces(7): a namespace has its own devices, addresses, routes, firewall rules and ports.
  - id: namespace
    kind: predict
    form: number
    claims:
      - {lines: on node1 ip -o link, equals: 6}
    experiment:
      - on pod1 ip addr
    answer: {count: on pod1 ip -o link}
    wrong: [1, 6]
    proves:
      - {not: [{output: on node1 ss -tln, contains: ":80 "}]}
      - {not: [{output: on pod1 ip addr, contains: "192.168.56.11"}]}

  # veth(4): "What is transmitted on one device in the pair is immediately received on the other". ip-link shows NAME@ifN,
  # N being the index of the other end, in the other namespace.
  - id: pair
    kind: predict
    form: number
    experiment:
      - on node1 ip -o link | cut -d' ' -f1-3
    answer: {output: "on pod1 ip -o link show eth0 | cut -d: -f2 | cut -c9-"}
    wrong: [2, 3, 4]
    proves:
      - {lines: "on node1 ip -o link | grep @if2: | grep 'master cni0'", equals: 2}

  # bridge plugin: "creates a bridge (if necessary) and adds the host and the container to it"; "name of the bridge ...
  # Defaults to \"cni0\"".
  - id: bridge
    kind: predict
    form: number
    needs:
      - {count: pods, equals: 2}
    claims:
      - {output: on node1 ip addr show cni0, contains: 10.244.0.1/24}
    experiment:
      - on node1 bridge link | cut -d' ' -f1-2
    answer: {count: on node1 bridge link}
    wrong: [1, 3, 4]
    proves:
      - {not: [{output: on node1 bridge link, contains: flannel}]}
      - {not: [{output: on node1 bridge link, contains: ": eth0"}]}

  # RFC 826. pod2 is in pod1's own /24, so its route has no gateway.
  - id: who-is-asked
    kind: predict
    form: choice
    world: fresh
    claims:
      - {output: on pod1 ip route, contains: 10.244.0.0/24 dev eth0}
    experiment:
      - on pod1 ip route get 10.244.0.3
      - trace --list pod1 pod2 */pod1/eth0 out
    answer:
      choices:
        - id: a
          when: [{lines: trace --list --no-headers pod1 pod2 */pod1/eth0 out who-has 10.244.0.1, atLeast: 1}]
        - id: b
          when: [{lines: trace --list --no-headers pod1 pod2 */pod1/eth0 out who-has 10.244.0.3, atLeast: 1}]
        - id: c
          when: [{lines: trace --list --no-headers pod1 pod2 */pod1/eth0 out who-has, equals: 0}]
    wrong: [a, c]
    proves:
      - {output: on pod1 ip route get 10.244.0.3, contains: 10.244.0.3 dev eth0 src 10.244.0.2}
      - {lines: trace --list --no-headers pod1 pod2 */pod1/eth0 in is-at 10.244.0.3, equals: 1}

  - id: frame
    kind: walk
    world: fresh
    run: trace pod1 pod2
    pauses:
      - id: asked
        hop: node1/veth* in who-has
        claims:
          - {lines: trace --list --no-headers pod1 pod2 node1/veth* out who-has, equals: 2}
          - {lines: trace --list --no-headers pod1 pod2 node1/cni0 in who-has, equals: 1}
      - id: answered
        hop: "*/pod2/eth0 out is-at"
      - id: passed
        hop: node1/veth* out request
        claims:
          - {output: trace --list pod1 pod2 node1/veth* out request, contains: "98  64"}
      - id: arrived
        hop: "*/pod2/eth0 in request"
        claims:
          - {output: trace --list pod1 pod2 */pod2/eth0 in request, contains: "98  64"}

  # A bridge is no router: RFC 1812 (section 5.3.1) lowers the TTL where a packet is forwarded by IP.
  - id: ttl
    kind: predict
    form: number
    world: fresh
    experiment:
      - on pod1 ping -c 1 10.244.0.3
      - on pod1 traceroute -n 10.244.0.3
    answer: {output: "on pod1 ping -c 1 10.244.0.3 | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [63, 62]
    proves:
      - {lines: trace --list --no-headers pod1 pod2 ICMP reply, equals: 4}
      - {lines: trace --list --no-headers pod2 pod1 node1/cni0 ICMP, equals: 0}

  # Measured: a unicast frame goes from port to port; cni0 as a device sees what is for the node, and broadcasts. tcpdump
  # makes the bridge promiscuous unless -p is given (tcpdump(1), --no-promiscuous-mode), and then sees these frames as well.
  - id: seen-on-cni0
    kind: predict
    form: choice
    world: fresh
    experiment: trace --list pod1 pod2 node1/*
    answer:
      choices:
        - id: a
          when: [{lines: trace --list --no-headers pod1 pod2 node1/cni0 ICMP, equals: 2}]
        - id: b
          when: [{lines: trace --list --no-headers pod1 pod2 node1/cni0 ICMP, equals: 1}]
        - id: c
          when: [{lines: trace --list --no-headers pod1 pod2 node1/cni0 ICMP, equals: 0}]
    wrong: [a, b]
    proves:
      - {lines: trace --list --no-headers pod1 pod2 node1/cni0, equals: 1}
      - {lines: trace --list --no-headers pod1 pod2 node1/veth* ICMP, equals: 4}

  # IEEE 802.1D learning; kernel net/bridge/br_fdb.c, br_fdb_update.
  - id: learned
    kind: predict
    form: choice
    world: fresh
    claims:
      - not: [{output: on node1 bridge fdb show br cni0, contains: "0a:58:0a:f4:00:03"}]
    experiment:
      - on pod1 ping -c 1 10.244.0.3
      - on node1 bridge fdb show br cni0 | grep 0a:58:0a:f4:00
    answer:
      choices:
        - id: a
          when: [{output: "on node1 bridge fdb show br cni0 | grep 0a:58:0a:f4:00:03", contains: permanent}]
        - id: b
          when: [{output: "on node1 bridge fdb show br cni0 | grep -v permanent", contains: "0a:58:0a:f4:00:03 dev veth"}]
        - id: c
          when: [{not: [{output: on node1 bridge fdb show br cni0, contains: "0a:58:0a:f4:00:03"}]}]
    wrong: [a, c]
    proves:
      - {output: on pod2 ip link show eth0, contains: "0a:58:0a:f4:00:03"}

  - id: addresses
    kind: predict
    form: choice
    needs:
      - {count: pods, equals: 2}
      - {output: on pod1 ip -4 -o addr, contains: 10.244.0.2/24}
      - {output: on node1 ip -4 -o addr, contains: 10.244.0.1/24}
    experiment:
      - on node1 ip -4 -o addr | cut -d' ' -f1-7
      - on pod1 ip -4 -o addr | cut -d' ' -f1-7
    answer:
      choices:
        - id: a
          when: [{lines: "on node1 ip -4 -o addr | grep cni0", equals: 0}]
        - id: b
          when: [{lines: "on node1 ip -4 -o addr | grep veth", equals: 0}]
        - id: c
          when: [{lines: "on pod1 ip -4 -o addr | grep eth0", equals: 0}]
    wrong: [a, c]

  # The sandbox, made by the container runtime before any container (CRI, RunPodSandbox), holds the pod's namespaces; on Linux
  # a container of the image pause keeps it: https://github.com/kubernetes/kubernetes/tree/master/build/pause. pods: "Each Pod
  # is assigned a unique IP address ... Every container in a Pod shares the network namespace".
  - id: pause
    kind: predict
    form: choice
    before: on clock ip -o link show eth0 > cable
    world: {nodes: [node1], age: 5, objects: [pods.yaml, clock.yaml], files: [pod2.yaml]}
    claims:
      - {object: pod/clock, path: .status.podIP, equals: 10.244.0.4}
      - {object: pod/clock, path: ".status.containerStatuses[0].restartCount", equals: 0}
      - {output: cat cable, contains: eth0@if}
    experiment:
      - sleep 60
      - kubectl get pod clock
      - on clock ip -br addr show eth0
    answer:
      choices:
        - id: a
          when: [{object: pod/clock, path: .status.podIP, equals: 10.244.0.5}]
        - id: b
          when:
            - {object: pod/clock, path: .status.podIP, equals: 10.244.0.4}
            - {output: 'test "$(cat cable)" = "$(on clock ip -o link show eth0)" && echo same', equals: same}
        - id: c
          when:
            - {object: pod/clock, path: .status.podIP, equals: 10.244.0.4}
            - not: [{output: 'test "$(cat cable)" = "$(on clock ip -o link show eth0)" && echo same', equals: same}]
    wrong: [a, c]
    proves:
      - {object: pod/clock, path: ".status.containerStatuses[0].restartCount", equals: 1}

  # host-local gives the next free address after the last one given: plugins/ipam/host-local/backend/allocator
  # (https://github.com/containernetworking/plugins), lastReservedIP.
  - id: replaced
    kind: predict
    form: choice
    world: fresh
    claims:
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
    experiment:
      - kubectl delete pod pod2
      - kubectl apply -f pod2.yaml
      - kubectl get pods -o custom-columns=POD:.metadata.name,IP:.status.podIP
    answer:
      choices:
        - id: a
          when: [{object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}]
        - id: b
          when: [{object: pod/pod2, path: .status.podIP, equals: 10.244.0.4}]
    wrong: [a]

  # Deleting the last address of a device takes its routes too: kernel net/ipv4/fib_frontend.c, fib_inetaddr_event (measured).
  - id: nobody-answers
    kind: task
    points: 6
    world: fresh
    before: on pod2 ip addr del 10.244.0.3/24 dev eth0
    claims:
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
      - {object: pod/pod2, path: .status.phase, equals: Running}
      - {output: on pod1 ping -c 1 10.244.0.3, contains: Host Unreachable}
      - {lines: on pod2 ip route, equals: 0}
    checks:
      - {output: "on pod1 curl -s http://10.244.0.3/", contains: Welcome to nginx}
      - {output: on pod2 ping -c 1 -W 1 192.168.56.11, contains: 1 received}
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
    hints:
      - id: wrong-owner
        prompt: true
        when: [{output: on node1 ip addr show cni0, contains: 10.244.0.3}]
      - id: only-itself
        prompt: true
        when: [{output: on pod2 ip -4 addr show eth0, contains: 10.244.0.3/32}]
      - id: another-pod
        prompt: true
        when: [{not: [{object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}]}]
      - id: remembered
        prompt: true
        when:
          - {output: on pod2 ip -4 addr show eth0, contains: 10.244.0.3/24}
          - {output: on pod1 ip neigh, contains: "10.244.0.3 dev eth0 lladdr 0a:58:0a:f4:00:01"}
      - id: no-way-out
        prompt: true
        when:
          - {output: on pod2 ip -4 addr show eth0, contains: 10.244.0.3/24}
          - not: [{output: on pod2 ip route, contains: default}]
      - id: neighbour
        prompt: true
        when: [{typed: "on pod1 ip neigh *"}, {failed: false}]
      - id: look-there
      - id: and-then
    solution:
      - on pod2 ip addr add 10.244.0.3/24 dev eth0 && on pod2 ip route add default via 10.244.0.1
    others:
      - ["on pod2 ip addr add 10.244.0.3/24 dev eth0", "on pod2 ip route add 0.0.0.0/0 via 10.244.0.1 dev eth0"]
    attempts:
      - lines: on node1 ip addr add 10.244.0.3/24 dev cni0
        draws: wrong-owner
      - lines: on pod2 ip addr add 10.244.0.3/32 dev eth0
        draws: only-itself
      - lines: [kubectl delete pod pod2, kubectl apply -f pod2.yaml]
        draws: another-pod
      - lines: on pod2 ip addr add 10.244.0.3/24 dev eth0
        draws: no-way-out
      - lines: on pod1 ip neigh replace 10.244.0.3 lladdr 0a:58:0a:f4:00:03 dev eth0
        draws: neighbour
      - lines: [on node1 ip addr add 10.244.0.3/24 dev cni0, on pod1 ping -c 1 10.244.0.3, on node1 ip addr del 10.244.0.3/24 dev cni0, on pod2 ip addr add 10.244.0.3/24 dev eth0]
        draws: remembered

  - id: summary
    kind: text
