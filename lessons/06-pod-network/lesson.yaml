# A pod's network, and how two pods on one node communicate: network namespace, veth pair, bridge, ARP, pause and CNI.
# The model's frames, tables and TTLs were compared with Linux 6.18. Sources are beside the steps. "pods" is
# https://kubernetes.io/docs/concepts/workloads/pods/ and "bridge plugin" is https://www.cni.dev/plugins/current/main/bridge/.
format: 1
id: pod-network
version: 4
title: {en: Pod networking, zh-Hans: Pod 网络}
summary:
  en: Follow a ping between two pods on one node, through network namespaces, veth pairs and a bridge.
  zh-Hans: 跟踪同一节点上两个 Pod 之间的 ping，认识网络命名空间、veth pair 和网桥。
parts:
  - {title: {en: Connect a pod to its node, zh-Hans: 把 Pod 接入节点}, start: scene, minutes: 10}
  - {title: {en: Follow a ping across the bridge, zh-Hans: 跟踪穿过网桥的 ping}, start: frame, minutes: 12}
  - {title: {en: "Containers, sandboxes and CNI", zh-Hans: 容器、沙箱与 CNI}, start: localhost, minutes: 11}
scene: packet
needs: [architecture]
world:
  nodes: [node1]
  age: 120
  objects: [pods.yaml]
  files: [pod2.yaml]
  # The first change to the network fixes the names of its interfaces, which the tasks refer to.
  lines: [on node1 ip link set cni0 up]

steps:
  - id: scene
    kind: text
    mark: ["0.0.0.0:80"]
    claims:
      - {count: pods, equals: 2}
      - {object: pod/pod1, path: .status.podIP, equals: 10.244.0.2}
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
      - {output: on pod1 ss -tln, contains: "0.0.0.0:80"}
      - {output: on pod2 ss -tln, contains: "0.0.0.0:80"}

  # network_namespaces(7): a namespace has its own devices, addresses, routes, firewall rules and ports.
  # https://kubernetes.io/docs/concepts/configuration/overview/#services
  - id: namespace
    kind: predict
    picture: nodes addresses
    result: pod/pod1 sandbox commands
    mark: [eth0]
    form: number
    claims:
      - {lines: on node1 ip -o link, equals: 6}
    experiment:
      - on pod1 ip -br addr
    answer: {count: on pod1 ip -o link}
    wrong: [1, 6]
    proves:
      - {not: [{output: on node1 ss -tln, contains: ":80 "}]}
      - {not: [{output: on pod1 ip addr, contains: "192.168.56.11"}]}

  # veth(4): packets sent on one device of a pair are received on the other, and the link is down when either device is down.
  # ip-link prints NAME@ifN, where N is the index of the peer in its own namespace.
  - id: pair
    kind: task
    fails:
      - on pod2 ping -c 1 -W 1 10.244.0.2 | grep packets
    # Unscored, so that learners who passed this step in version 1 are not sent back to it.
    points: 0
    mark: ["eth0@if6"]
    needs:
      - {output: on pod1 ping -c 1 -W 1 10.244.0.3, contains: 1 received}
      - {output: on node1 ip -o link, contains: "6: vethdf16babf@if2"}
      - {output: on pod2 ip -o link, contains: eth0@if6}
    checks:
      - goal: {en: "pod2's interface on node1 is down.", zh-Hans: "pod2 在 node1 上的网卡已关闭。"}
        when:
          - {output: on node1 ip link show vethdf16babf, contains: state DOWN}
      - goal: {en: "pod1 is still connected.", zh-Hans: "pod1 的网络不受影响。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.0.1, contains: 1 received}
    hints:
      - id: on-the-node
        prompt: true
        when: [{any: [{typed: "ip *"}, {typed: "sudo ip *"}]}]
      - id: wrong-pod
        prompt: true
        when: [{output: on node1 ip link show veth6f850852, contains: state DOWN}]
      - id: pod-side
        prompt: true
        when: [{not: [{output: on pod2 ip link show eth0, contains: ",UP"}]}]
      - id: suffix
        prompt: true
        when: [{typed: "*link set *@*"}]
      - id: not-a-veth
        prompt: true
        when: [{lines: "on node1 ip -o link | grep -v veth | grep -v ,UP", atLeast: 1}]
      - id: index
    solution: on node1 ip link set vethdf16babf down
    others:
      - [on node1 ip link, on node1 ip link set dev vethdf16babf down]
    attempts:
      - {lines: on node1 ip link set veth6f850852 down, draws: wrong-pod}
      - {lines: on pod2 ip link set eth0 down, draws: pod-side}
      - {lines: on node1 ip link set vethdf16babf@if2 down, draws: suffix}
      - {lines: on node1 ip link set cni0 down, draws: not-a-veth}
      - {lines: ip link set vethdf16babf down, draws: on-the-node}

  # bridge plugin: "creates a bridge (if necessary) and adds the host and the container to it"; "name of the bridge ...
  # Defaults to \"cni0\"".
  - id: bridge
    kind: predict
    picture: nodes addresses
    result: nodes sandbox commands
    mark: ["cni0 "]
    form: number
    world: fresh
    claims:
      - {output: on node1 ip addr show cni0, contains: 10.244.0.1/24}
    experiment:
      - on node1 bridge link | cut -d' ' -f1,2,6,7
    answer: {count: on node1 bridge link}
    wrong: [1, 3, 4]
    proves:
      - {not: [{output: on node1 bridge link, contains: flannel}]}
      - {not: [{output: on node1 bridge link, contains: ": eth0"}]}

  # RFC 826. pod2 is in pod1's own /24, so its route has no gateway.
  - id: who-is-asked
    kind: predict
    mark: [who-has]
    form: choice
    world: fresh
    claims:
      - {output: on pod1 ip route, contains: 10.244.0.0/24 dev eth0}
    experiment:
      - trace --list pod1 pod2 */pod1/eth0 out who-has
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

  # ip-neighbour(8): a permanent entry is valid forever, and flush skips permanent entries by default.
  - id: neighbor
    kind: task
    points: 2
    mark: [PERMANENT]
    world: fresh
    before: on pod1 ip neigh replace 10.244.0.3 lladdr 0a:58:0a:f4:00:09 dev eth0 nud permanent
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.0.3, contains: 0 received}
    checks:
      - goal: {en: "pod1 can ping pod2 at its real MAC address.", zh-Hans: "pod1 能用 pod2 原有的 MAC 地址 ping 通 pod2。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.0.3, contains: 1 received}
          - {output: on pod2 ip link show eth0, contains: "0a:58:0a:f4:00:03"}
      - goal: {en: "pod1 has no permanent entry for pod2.", zh-Hans: "pod1 里没有 pod2 的静态表项。"}
        when:
          - not: [{output: on pod1 ip neigh show 10.244.0.3, contains: PERMANENT}]
    hints:
      - id: flush
        prompt: true
        when: [{typed: "on pod1 ip n* flush*"}]
      - id: other-table
        prompt: true
        when: [{any: [{typed: "on node1 ip n* del*"}, {typed: "on pod2 ip n* del*"}]}]
      - id: still-static
        prompt: true
        when: [{output: on pod1 ip neigh, contains: "0a:58:0a:f4:00:03 PERMANENT"}]
      - id: delete-it
    solution: on pod1 ip neigh del 10.244.0.3 dev eth0
    others:
      - [on pod1 ip neigh delete 10.244.0.3 dev eth0, on pod1 ping -c 1 10.244.0.3]
    attempts:
      - {lines: on pod1 ip neigh flush dev eth0, draws: flush}
      - {lines: on node1 ip neigh del 10.244.0.3 dev cni0, draws: other-table}
      - {lines: "on pod1 ip neigh replace 10.244.0.3 lladdr 0a:58:0a:f4:00:03 dev eth0", draws: still-static}

  - id: frame
    kind: walk
    autostart: true
    world: fresh
    run: trace pod1 pod2
    pauses:
      - id: asked
        hop: node1/veth* in who-has
        claims:
          - {lines: trace --list --no-headers pod1 pod2 node1/veth* out who-has, equals: 2}
          - {lines: trace --list --no-headers pod1 pod2 node1/cni0 in who-has, equals: 1}
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when:
                  - {lines: trace --list --no-headers pod1 pod2 */pod2/eth0 in who-has, equals: 1}
                  - {lines: &uplinks "trace --list --no-headers pod1 pod2 out who-has | grep -E 'node1/(eth0|flannel)'", equals: 0}
              - id: b
                when: [{lines: *uplinks, atLeast: 1}]
      - id: answered
        hop: "*/pod1/eth0 in is-at"
        details: [interfaces, ethernet]
        inspect: {command: on pod1 ip neigh, shows: "lladdr 0a:58:0a:f4:00:03"}
      - id: sent
        hop: "*/pod1/eth0 out request"
        details: [interfaces, ethernet, neighbors]
        # No check can read a frame's MAC addresses; the next pause shows them.
        predict: {form: choice, answer: {known: c}}
      - id: arrived
        hop: "*/pod2/eth0 in request"
        details: [interfaces, ethernet]
        claims:
          - {output: trace --list pod1 pod2 */pod2/eth0 in request, contains: "98  64"}
          - {output: trace --list pod1 pod2 */pod2/eth0 in request, contains: "10.244.0.2 > 10.244.0.3"}
          - {lines: trace --list --no-headers pod1 pod2 node1/cni0 ICMP, equals: 0}

  # Linux net/bridge/br_fdb.c, br_fdb_update. The default aging time is 300 seconds (BR_DEFAULT_AGEING_TIME).
  - id: learned
    kind: walk
    autostart: true
    world: fresh
    claims:
      - not: [{output: on node1 bridge fdb show br cni0, contains: "0a:58:0a:f4:00:02"}]
      - not: [{output: on node1 bridge fdb show br cni0, contains: "0a:58:0a:f4:00:03"}]
    run: trace pod1 pod2
    pauses:
      - id: flooded
        hop: "*/pod2/eth0 in who-has"
        details: [interfaces, ethernet]
        inspect: {command: on node1 bridge fdb | grep 0a:58, shows: "0a:58:0a:f4:00:02 dev veth"}
      - id: replied
        hop: "*/pod2/eth0 out is-at"
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when: [{lines: trace --list --no-headers pod1 pod2 node1/cni0 in is-at, equals: 1}]
              - id: b
                when:
                  - {lines: trace --list --no-headers pod1 pod2 node1/veth* out is-at, equals: 1}
                  - {lines: trace --list --no-headers pod1 pod2 node1/cni0 is-at, equals: 0}
      - id: switched
        hop: node1/veth* out is-at
        inspect: {command: on node1 bridge fdb | grep 0a:58, shows: "0a:58:0a:f4:00:03 dev veth"}

  # ip-link(8): "master DEVICE" attaches an interface to a bridge.
  - id: unplugged
    kind: task
    picture: pod1:request/http://10.244.0.3 pod/pod2 addresses
    diagnosis: true
    points: 2
    world: fresh
    before: on node1 ip link set vethdf16babf nomaster
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.0.3, contains: 0 received}
      - {output: on pod2 ip link show eth0, contains: LOWER_UP}
    checks:
      - goal: {en: "pod1 can ping pod2.", zh-Hans: "pod1 能 ping 通 pod2。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 10.244.0.3, contains: 1 received}
    hints:
      - {id: template, free: true}
      - id: already-up
        prompt: true
        when: [{typed: "*link set *up"}]
      - id: in-the-pod
        prompt: true
        when: [{typed: "on pod* master *"}]
      - id: already-a-port
        prompt: true
        when: [{typed: "*veth6f850852 master*"}]
      - id: compare
    solution: on node1 ip link set vethdf16babf master cni0
    others:
      - [on node1 bridge link, on node1 ip link set dev vethdf16babf master cni0]
    attempts:
      - {lines: on node1 ip link set vethdf16babf up, draws: already-up}
      - {lines: on pod2 ip link set eth0 master cni0, draws: in-the-pod}
      - {lines: on node1 ip link set veth6f850852 master cni0, draws: already-a-port}

  # RFC 1812, section 5.3.1: a router decrements the TTL. A bridge forwards frames without routing them.
  - id: ttl
    kind: predict
    result: nodes addresses traffic commands
    mark: [ttl=]
    form: number
    world: fresh
    experiment:
      - on pod1 ping -c 1 10.244.0.3 | grep ttl
      - on pod1 traceroute -n 10.244.0.3
    answer: {output: "on pod1 ping -c 1 10.244.0.3 | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [63, 62]
    proves:
      - {lines: trace --list --no-headers pod1 pod2 ICMP reply, equals: 4}
      - {lines: trace --list --no-headers pod2 pod1 node1/cni0 ICMP, equals: 0}

  # bridge plugin, isGateway: the bridge gets an IP address, which the pods use as their gateway.
  - id: addresses
    kind: task
    # Unscored, as above.
    points: 0
    mark: [default]
    world: fresh
    before: on node1 ip addr del 10.244.0.1/24 dev cni0
    claims:
      - {output: on pod1 ping -c 1 -W 1 10.244.0.3, contains: 1 received}
      - {output: on pod1 ping -c 1 -W 1 192.168.56.11, contains: 0 received}
      - {lines: "on node1 ip -4 -o addr | grep veth", equals: 0}
    checks:
      - goal: {en: "The gateway address is back on node1.", zh-Hans: "node1 上的网关地址已恢复。"}
        when:
          - {output: on node1 ip addr show cni0, contains: 10.244.0.1/24}
      - goal: {en: "pod1 can reach 192.168.56.11.", zh-Hans: "pod1 能访问 192.168.56.11。"}
        when:
          - {output: on pod1 ping -c 1 -W 1 192.168.56.11, contains: 1 received}
    hints:
      - id: wrong-interface
        prompt: true
        when: [{output: "on node1 ip -4 -o addr | grep -v cni0", contains: 10.244.0.1/}]
      - id: prefix
        prompt: true
        when: [{output: on node1 ip addr show cni0, contains: 10.244.0.1/32}]
      - id: other-prefix
        prompt: true
        when:
          - {output: on node1 ip addr show cni0, contains: 10.244.0.1/}
          - not: [{output: on node1 ip addr show cni0, contains: 10.244.0.1/24}]
      - id: wrong-address
        prompt: true
        when:
          - {output: on node1 ip addr show cni0, contains: "inet "}
          - not: [{output: on node1 ip addr show cni0, contains: 10.244.0.1/}]
      - id: default-route
    solution: on node1 ip addr add 10.244.0.1/24 dev cni0
    others:
      - [on node1 ip a add 10.244.0.1/24 dev cni0]
    attempts:
      - {lines: on node1 ip addr add 10.244.0.1/24 dev veth6f850852, draws: wrong-interface}
      - {lines: on node1 ip addr add 10.244.0.1 dev cni0, draws: prefix}
      - {lines: on node1 ip addr add 10.244.0.1/16 dev cni0, draws: other-prefix}
      - {lines: on node1 ip addr add 10.244.0.254/24 dev cni0, draws: wrong-address}

  # pods, "Pod networking": the containers of a pod share its IP address and ports, and reach each other on localhost.
  - id: localhost
    kind: task
    picture: pod/duo containers addresses
    points: 2
    world: {nodes: [node1], age: 30, objects: [duo.yaml]}
    checks:
      - goal: {en: "nginx has served its home page to helper.", zh-Hans: "helper 已取得 nginx 的首页。"}
        # Only helper has wget.
        when: [&served {lines: "kubectl logs duo -c web | grep ' 200 ' | grep Wget", atLeast: 1}]
      - goal: {en: "The request didn't use the pod's IP address.", zh-Hans: "请求没有使用 Pod 的 IP 地址。"}
        when:
          - any:
              - {lines: "kubectl logs duo -c web | grep ' 200 ' | grep Wget | grep -v ^10", atLeast: 1}
              - {typed: "*wget*//duo*"}
              - {typed: "*wget*- duo*"}
    hints:
      - {id: template, free: true}
      - id: container-name
        prompt: true
        when: [{any: [{typed: "*wget*//web*"}, {typed: "*wget* web*"}]}]
      - id: on-the-node
        prompt: true
        when: [{typed: "on node1 *localhost*"}]
      - id: wrong-container
        prompt: true
        when: [{typed: "kubectl exec*localhost*"}, {not: [{typed: "*helper*"}]}]
      - {id: pod-address, prompt: true, when: [*served]}
      - id: loopback
    solution: kubectl exec duo -c helper -- wget -qO- http://localhost | grep title
    others:
      - ["kubectl exec duo -c helper -- sh -c 'wget -qO- 127.0.0.1:80 > /tmp/page'"]
      - [kubectl exec duo -c helper -- wget -O /tmp/page http://localhost]
    attempts:
      - {lines: "kubectl exec duo -c helper -- wget -qO- $(kubectl get pod duo -o jsonpath={.status.podIP})", draws: pod-address}
      - {lines: "kubectl exec duo -c helper -- wget -qO- http://web", draws: container-name}
      - {lines: "on node1 curl http://localhost", draws: on-the-node}
      - {lines: "kubectl exec duo -- curl -so /dev/null http://localhost", draws: wrong-container}

  # The runtime creates the sandbox before any container (CRI, RunPodSandbox). With containerd on Linux, a pause container holds
  # its namespaces: https://github.com/kubernetes/kubernetes/tree/master/build/pause.
  - id: pause
    kind: walk
    autostart: true
    picture: pod/clock containers addresses
    before: on clock ip -o link show eth0 > veth-before
    world: {nodes: [node1], age: 5, objects: [pods.yaml, clock.yaml]}
    claims:
      - {object: pod/clock, path: .status.podIP, equals: 10.244.0.4}
      - {object: pod/clock, path: ".status.containerStatuses[0].restartCount", equals: 0}
      - {output: cat veth-before, contains: eth0@if5}
    mark: [eth0@]
    run: sleep 60
    pauses:
      - id: exited
        event: {change: exited, name: clock}
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when: [{object: pod/clock, path: .status.podIP, equals: 10.244.0.5}]
              - id: b
                when:
                  - {object: pod/clock, path: .status.podIP, equals: 10.244.0.4}
                  - {output: 'test "$(cat veth-before)" = "$(on clock ip -o link show eth0)" && echo same', equals: same}
              - id: c
                when:
                  - {object: pod/clock, path: .status.podIP, equals: 10.244.0.4}
                  - not: [{output: 'test "$(cat veth-before)" = "$(on clock ip -o link show eth0)" && echo same', equals: same}]
      - id: restarted
        picture: pod/clock containers sandbox
        event: {change: restarted, name: clock}
        inspect: {command: on clock ip -br addr show eth0, shows: eth0@if}
    proves:
      - {object: pod/clock, path: ".status.containerStatuses[0].restartCount", equals: 1}

  # The runtime calls CNI ADD and DEL: https://www.cni.dev/docs/spec/. host-local allocates the next free address after the last one
  # that it reserved: plugins/ipam/host-local/backend/allocator in https://github.com/containernetworking/plugins.
  - id: replaced
    kind: walk
    autostart: true
    picture: nodes addresses
    world: fresh
    claims:
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
    run: [kubectl delete pod pod2, kubectl apply -f pod2.yaml]
    pauses:
      - id: created
        event: {change: created, kind: pod, name: pod2}
        claims:
          - {lines: on node1 bridge link, equals: 1}
        inspect: {command: on node1 bridge link, shows: veth6f850852}
      - id: bound
        event: {change: bound, name: pod2}
        predict:
          form: choice
          answer:
            choices:
              - id: a
                when: [{output: on pod2 ip addr, contains: 10.244.0.3/24}]
              - id: b
                when: [{output: on pod2 ip addr, contains: 10.244.0.4/24}]
      - id: ready
        event: {change: ready, kind: pod, name: pod2}
        claims:
          - {lines: on node1 bridge link, equals: 2}
        inspect: {command: on pod2 ip -br addr, shows: 10.244.0.4}

  # Deleting the last address of an interface also removes its routes: Linux net/ipv4/fib_frontend.c, fib_inetaddr_event (measured).
  - id: nobody-answers
    kind: task
    fails:
      - on pod1 ping -c 1 10.244.0.3 | grep From
    picture: pod1:request/http://10.244.0.3 pod/pod2 addresses
    diagnosis: true
    mark: [Unreachable]
    points: 6
    world: fresh
    before: on pod2 ip addr del 10.244.0.3/24 dev eth0
    claims:
      - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
      - {object: pod/pod2, path: .status.phase, equals: Running}
      - {output: on pod1 ping -c 1 10.244.0.3, contains: Host Unreachable}
      - {lines: on pod2 ip route, equals: 0}
    checks:
      - goal: {en: "pod1 can fetch pod2's web page.", zh-Hans: "pod1 能打开 pod2 的网页。"}
        when:
          - {output: "on pod1 curl -s http://10.244.0.3/", contains: Welcome to nginx}
      - goal: {en: "pod2 can ping node1.", zh-Hans: "pod2 能 ping 通 node1。"}
        when:
          - {output: on pod2 ping -c 1 -W 1 192.168.56.11, contains: 1 received}
      - goal: {en: "pod2 hasn't been recreated.", zh-Hans: "pod2 没有被重建。"}
        when:
          - {object: pod/pod2, path: .status.podIP, equals: 10.244.0.3}
    hints:
      - {id: template, free: true}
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
      - id: neighbor
        prompt: true
        when: [{typed: "on pod1 ip neigh *lladdr*"}, {failed: false}]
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
        draws: neighbor
      - lines: [on node1 ip addr add 10.244.0.3/24 dev cni0, on pod1 ping -c 1 10.244.0.3, on node1 ip addr del 10.244.0.3/24 dev cni0, on pod2 ip addr add 10.244.0.3/24 dev eth0]
        draws: remembered

  - id: summary
    kind: text
