# Quiz questions on pod networking.
format: 1
lesson: pod-network

worlds:
  pair:
    nodes: [node1]
    age: 30
    objects: [pods.yaml]

questions:
  - id: devices-of-a-pod
    step: namespace
    world: pair
    form: choices
    ask:
      en: "pod1 has its own network namespace. Which of these are separate from the node's?"
      zh-Hans: "pod1 有自己的网络命名空间。下面哪些是与节点隔离的？"
    choices:
      - text: {en: "Its routing table", zh-Hans: 路由表}
        right: true
        when: [{not: [{output: 'test "$(on pod1 ip route)" = "$(on node1 ip route)" && echo same', equals: same}]}]
        synonyms: [routes]
      - text: {en: "Its listening ports", zh-Hans: "监听的端口"}
        right: true
        when: [{output: on pod1 ss -tln, contains: ":80 "}, {not: [{output: on node1 ss -tln, contains: ":80 "}]}]
        synonyms: [ports, sockets]
      - text: {en: "Its neighbor table (ARP cache)", zh-Hans: "邻居表（ARP 表）"}
        right: true
        when: [{output: on pod1 ping -c 1 10.244.0.3, contains: 1 received}, {not: [{output: on node1 ip neigh, contains: "dev eth0 lladdr 0a:58"}]}]
        synonyms: [ARP]
      - text: {en: "Its kernel", zh-Hans: 内核}
        because:
          en: "A pod isn't a virtual machine. Ordinary pods share the node's kernel."
          zh-Hans: "Pod 不是虚拟机，普通的 Pod 都共用宿主机的内核。"
        synonyms: [kernel]
    explain:
      en: "Interfaces, addresses, routes, neighbor entries, firewall rules and ports all belong to a network namespace. That's why two pods on one node can both listen on port 80."
      zh-Hans: "网卡、地址、路由、邻居表、防火墙规则和端口都按网络命名空间隔离，所以同一节点上的两个 Pod 可以都监听 80 端口。"

  - id: ports-of-the-bridge
    step: bridge
    world: {nodes: [node1], age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]}
    vars: {app: [shop, cart, blog], copies: [2, 3, 4], more: [5, 6, 7], double: <more> * 2}
    form: number
    ask:
      en: |
        The Deployment <app> runs <copies> pods on node1, the only node. You scale it to <more> replicas.

        ? How many ports does the bridge cni0 have afterward?
      zh-Hans: |
        集群只有 node1 一个节点，Deployment <app> 在上面运行着 <copies> 个 Pod。现在扩容到 <more> 个副本。

        ? 扩容后，网桥 cni0 有几个端口？
    run: kubectl scale deployment <app> --replicas=<more>
    answer: {count: on node1 bridge link}
    wrong:
      - <copies>
      - answer: <double>
        because:
          en: "Only one end of each veth pair is on the bridge. The other is the pod's eth0."
          zh-Hans: "每个 veth pair 只有一端接在网桥上，另一端是 Pod 的 eth0。"
    explain:
      en: "Each pod adds one port, the node's end of its veth pair. The node's eth0 isn't attached to the bridge. Traffic between the two is routed."
      zh-Hans: "每个 Pod 占一个端口，即 veth pair 在节点上的一端。节点的 eth0 没有接入网桥，与网桥之间靠路由转发。"

  - id: gateway-of-a-pod
    step: addresses
    world:
      nodes: 3
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <pod>}, spec: {nodeName: "node-<k>", containers: [{name: web, image: "nginx:1.27"}]}}
    vars: {pod: [ann, bob, cem], k: [1, 2, 3], net: <k> - 1}
    form: word
    ask:
      en: |
        The pod <pod> runs on node-<k>, whose pod subnet is 10.244.<net>.0/24. The bridge has the first host address in that subnet.

        ? What is the pod's default gateway?
      zh-Hans: |
        Pod <pod> 运行在 node-<k> 上，该节点的 Pod 子网是 10.244.<net>.0/24，网桥使用其中第一个可用地址。

        ? 这个 Pod 的默认网关是哪个地址？
    answer: {output: "on <pod> ip route show default | cut -d' ' -f3"}
    wrong:
      - answer: 10.244.<net>.0
        because:
          en: "That's the network address, not a host address."
          zh-Hans: "这是网络地址，不是主机地址。"
      - 192.168.56.1
    explain:
      en: "The gateway is the bridge, cni0, at {{on node-<k> ip -4 -o addr show cni0 | cut -d' ' -f7}}. The pod sends traffic for other subnets there, and the node routes it."
      zh-Hans: "就是节点网桥 cni0 的地址：{{on node-<k> ip -4 -o addr show cni0 | cut -d' ' -f7}}。目的地不在本 /24 内的包都发往那里，再由节点转发。"

  - id: host-port
    step: namespace
    world: {nodes: 1, age: 30, objects: [{apiVersion: v1, kind: Pod, metadata: {name: first}, spec: {containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80, hostPort: <port>}]}]}}], files: [{path: second.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata: {name: second}\nspec: {containers: [{name: web, image: 'nginx:1.27', ports: [{containerPort: 80, hostPort: <port>}]}]}\n"}]}
    vars: {port: [8080, 8081, 9000]}
    form: choice
    ask:
      en: |
        A cluster has one node. A running pod uses `hostPort: <port>`, which maps that port on the node to the pod. You create a second pod with the same hostPort.

        ? What happens to the second pod?
      zh-Hans: |
        集群只有一个节点。一个运行中的 Pod 设置了 `hostPort: <port>`，把宿主机的这个端口映射到 Pod。现在再创建一个 hostPort 相同的 Pod。

        ? 第二个 Pod 会怎样？
    run: kubectl apply -f second.yaml
    choices:
      - text: {en: "It runs, like the first.", zh-Hans: 和第一个一样正常运行。}
        when: [{object: pod/second, path: .status.phase, equals: Running}]
        synonyms: [runs, starts, runs fine]
      - text: {en: "It stays Pending.", zh-Hans: 一直是 Pending。}
        right: true
        when: [{object: pod/second, path: .status.phase, equals: Pending}]
        synonyms: [pending, not scheduled, "doesn't run", "can't start", stuck, port conflict and pending]
      - text: {en: "The API server rejects it.", zh-Hans: "被 API 服务器拒绝。"}
        when: [{object: pod/second, exists: false}]
        synonyms: [rejected, not created, creation fails]
    explain:
      en: "Each pod has its own ports, but host ports belong to the node. The scheduler can't find a node where the port is free, as `kubectl describe pod second` shows."
      zh-Hans: "每个 Pod 有自己的端口，但 hostPort 占用的是宿主机的端口。调度器找不到该端口空闲的节点，用 `kubectl describe pod second` 可以看到原因。"

  - id: address-after-a-crash
    step: pause
    world: {nodes: 1, age: 30, lines: ["kubectl run <pod> --image=busybox:1.36 -- sleep 20", "kubectl run next --image=nginx:1.27"]}
    vars: {pod: [clock, timer, ticker]}
    form: choice
    ask:
      en: |
        The container in the pod <pod> exits after 20 seconds, and the kubelet restarts it. Another pod has been created in the meantime.

        ? Which IP address does <pod> have after the restart?
      zh-Hans: |
        Pod <pod> 的容器运行 20 秒后退出，随后由 kubelet 重启。在此期间又创建了另一个 Pod。

        ? 容器重启后，<pod> 的 IP 地址是哪个？
    run: [sleep 60, kubectl get pods -o wide]
    choices:
      - text: {en: "The same one as before.", zh-Hans: 和原来一样。}
        right: true
        when: [{object: pod/<pod>, path: .status.podIP, equals: 10.244.0.2}, {object: pod/<pod>, path: ".status.containerStatuses[0].restartCount", atLeast: 1}]
        synonyms: [same, old, keeps its IP, no new IP]
      - text: {en: The next free one., zh-Hans: 下一个空闲地址。}
        when: [{not: [{object: pod/<pod>, path: .status.podIP, equals: 10.244.0.2}]}]
        synonyms: [new IP, different, next, changes, not the same, 重新分配, 下一个]
    explain:
      en: "The IP address belongs to the pod sandbox, which the pause container holds. Restarting an application container doesn't recreate the sandbox."
      zh-Hans: "IP 地址属于 Pod 沙箱，沙箱由 pause 容器持有。重启业务容器不会重建沙箱。"

  - id: ttl-across-nodes
    step: ttl
    world:
      nodes: 3
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: here}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: there}, spec: {nodeName: "node-<k>", containers: [{name: web, image: "nginx:1.27"}]}}
    vars: {k: [1, 2, 3], net: <k> - 1}
    form: number
    ask:
      en: |
        The pod `here` runs on node-1, and the pod `there` runs on node-<k>. Traffic between nodes is routed once by each of the two nodes. Replies start with a TTL of 64.

        ? What TTL does `here` see when it pings `there`?
      zh-Hans: |
        Pod `here` 在 node-1 上，Pod `there` 在 node-<k> 上。跨节点的流量由两端的节点各路由一次。回包的初始 TTL 是 64。

        ? `here` ping `there` 时，看到的 TTL 是多少？
    run: on here ping -c 1 $(kubectl get pod there -o jsonpath={.status.podIP})
    answer: {output: "on here ping -c 1 $(kubectl get pod there -o jsonpath={.status.podIP}) | grep ttl= | cut -d= -f3 | cut -d' ' -f1"}
    wrong: [63, 60]
    explain:
      en: "A bridge doesn't change the TTL, so it stays at 64 on one node. Between nodes, each node subtracts one, which leaves 62."
      zh-Hans: "网桥不修改 TTL，所以同节点通信时仍是 64。跨节点时两个节点各减 1，结果是 62。"

  - id: way-of-a-frame
    step: frame
    world: pair
    form: order
    ask:
      en: "pod1 pings pod2 on the same node. Put the interfaces in the order that the request crosses them."
      zh-Hans: "pod1 ping 同节点的 pod2。请按请求经过的顺序排列这些网卡。"
    listing: trace --list pod1 pod2 request
    items:
      - {text: {en: "pod1's eth0", zh-Hans: pod1 的 eth0}, line: "*pod1/eth0", synonyms: [pod1 eth0]}
      - {text: {en: "The node's end of pod1's veth pair", zh-Hans: pod1 的 veth 在节点上的一端}, line: node1/veth* in, synonyms: [pod1 veth]}
      - {text: {en: "The node's end of pod2's veth pair", zh-Hans: pod2 的 veth 在节点上的一端}, line: node1/veth* out, synonyms: [pod2 veth]}
      - {text: {en: "pod2's eth0", zh-Hans: pod2 的 eth0}, line: "*pod2/eth0", synonyms: [pod2 eth0]}
    explain:
      en: |
        The bridge forwards the frame from port to port by MAC address. There's no IP routing, so the TTL doesn't change.

        ```console
        $ trace --list pod1 pod2 request
        ```
      zh-Hans: |
        网桥按 MAC 地址把帧从一个端口转到另一个端口。其中没有 IP 路由，所以 TTL 不变。

        ```console
        $ trace --list pod1 pod2 request
        ```

  - id: neighbours-in-one-pod
    step: localhost
    world:
      nodes: 1
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <pod>}, spec: {containers: [{name: web, image: "nginx:1.27"}, {name: helper, image: "busybox:1.36", command: [sleep, "100000"]}]}}
    vars: {pod: [duo, pair, twins]}
    form: choice
    fails:
      - kubectl exec <pod> -c helper -- wget -qO- -T 2 http://web
    ask:
      en: |
        The pod <pod> has two containers: web runs nginx on port 80, and helper runs BusyBox.

        ? How can helper reach nginx?
      zh-Hans: |
        Pod <pod> 有两个容器：web 运行 nginx，监听 80 端口；helper 运行 BusyBox。

        ? helper 怎样才能访问 nginx？
    choices:
      - {text: "`http://localhost`", right: true, when: [{output: kubectl exec <pod> -c helper -- wget -qO- -T 2 http://localhost, contains: Welcome to nginx}], synonyms: [localhost, "127.0.0.1", loopback, "localhost:80", 回环]}
      - text: "`http://web`"
        when: [{output: kubectl exec <pod> -c helper -- wget -qO- -T 2 http://web, contains: Welcome to nginx}]
        because:
          en: "Container names aren't hostnames."
          zh-Hans: 容器名不是主机名。
        synonyms: [container name, "http://web"]
      - {text: {en: "It can't without a Service.", zh-Hans: 没有 Service 就访问不到}, synonyms: [needs a Service, "can't reach it"]}
    explain:
      en: "The containers in a pod share one network namespace, including its loopback interface and ports."
      zh-Hans: "同一个 Pod 里的容器共享网络命名空间，包括回环网卡和端口。"

  - id: who-lays-the-cable
    step: replaced
    # The kubelet calls the runtime over CRI, and the runtime the plugins over CNI.
    source:
      - https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
      - https://www.cni.dev/plugins/current/main/bridge/
    form: match
    ask:
      en: "Match each component with its role in setting up a pod's network."
      zh-Hans: "配置 Pod 网络时，各个组件分别负责什么？"
    pairs:
      - left: {en: kubelet, zh-Hans: kubelet}
        right: {en: "requests a sandbox for the pod", zh-Hans: "请求为 Pod 创建沙箱"}
      - left: {en: container runtime, zh-Hans: 容器运行时}
        right: {en: "creates the network namespace and calls the plugin", zh-Hans: 创建网络命名空间并调用插件}
      - left: {en: CNI plugin, zh-Hans: CNI 插件}
        right: {en: "creates the veth pair and configures the address and routes", zh-Hans: "创建 veth pair，配置地址和路由"}
    explain:
      en: "The kubelet asks the container runtime for a sandbox, and the runtime calls the CNI plugin. The kubelet doesn't call the plugin itself."
      zh-Hans: "kubelet 请求容器运行时创建沙箱，运行时再调用 CNI 插件。kubelet 不直接调用插件。"

  - id: cable-pulled
    fails:
      - on pod1 ping -c 1 -W 1 10.244.0.3
    step: nobody-answers
    world: {nodes: [node1], age: 30, objects: [pods.yaml], lines: [on pod2 ip link set eth0 down]}
    ask:
      en: |
        pod1 can't reach pod2. Fix it without recreating pod2 or changing its IP address, 10.244.0.3.

        ```console
        $ on pod1 ping -c 1 -W 1 10.244.0.3
        ```
      zh-Hans: |
        pod1 访问不了 pod2。请修复，不要重建 pod2，也不要改变其 IP 地址 10.244.0.3。

        ```console
        $ on pod1 ping -c 1 -W 1 10.244.0.3
        ```
    marks:
      - words: {en: "pod1 can fetch pod2's page at its original address", zh-Hans: "pod1 能通过原来的地址打开 pod2 的网页"}
        when: [{output: "on pod1 curl -s -m 2 http://10.244.0.3/", contains: Welcome to nginx}]
    solution: on pod2 ip link set eth0 up
    attempts:
      - {lines: on node1 ip link set cni0 up, earns: 0}
      - {lines: kubectl delete pod pod2, earns: 0}
    hints:
      - en: "Compare the state of eth0 in `ip link` in the two pods."
        zh-Hans: "在两个 Pod 里分别执行 `ip link`，对比 eth0 的状态。"
    explain:
      en: "pod2's eth0 was down. The pod still showed as Running, because Running only describes its containers, and no probe was testing the network."
      zh-Hans: "pod2 的 eth0 被关闭了。Pod 仍显示 Running，因为这只反映容器的状态，而且没有配置检查网络的探针。"

  - id: neighbor-after-a-ping
    step: neighbor
    study: {step: frame}
    world: pair
    form: choice
    ask:
      en: pod1 pings pod2 on the same node. In pod1's neighbor table, which interface's MAC address is now listed for pod2's IP?
      zh-Hans: pod1 ping 过同节点的 pod2 之后，pod1 的邻居表里，pod2 的 IP 对应谁的 MAC 地址？
    run: [on pod1 ping -c 1 10.244.0.3, on pod1 ip neigh]
    choices:
      - text: {en: "pod2's eth0", zh-Hans: pod2 的 eth0}
        right: true
        when: [{output: on pod1 ip neigh show 10.244.0.3, contains: "0a:58:0a:f4:00:03"}]
        synonyms: [pod2 eth0, "pod2's own", pod2 网卡]
      - text: {en: The bridge, zh-Hans: 网桥}
        when: [{output: on pod1 ip neigh show 10.244.0.3, contains: "0a:58:0a:f4:00:01"}]
        synonyms: [bridge, cni0]
      - text: {en: "The node's end of pod2's veth pair", zh-Hans: pod2 的 veth 在节点上的一端}
        synonyms: [veth, pod2 veth]
    explain:
      en: The pods are on one subnet, so pod2 replies to the ARP request itself. The bridge and its ports just forward the frames.
      zh-Hans: 两个 Pod 在同一网段，所以由 pod2 自己回复 ARP 请求，网桥及其端口只负责转发。
