format: 1

worlds:
  shop:
    nodes: 2
    age: 30
    objects: [dns.yaml]
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=2", "kubectl expose deployment shop --port=80"]

questions:
  - id: what-is-a-service
    lesson: services
    step: scene
    topics: [services]
    ask: {en: "What is a Service?", zh-Hans: "什么是 Service？"}
    answer:
      en: "Pods come and go, and their IPs change, so a Service gives a group of them a stable DNS name and virtual IP. It selects pods by label, EndpointSlices track which ones are ready, and kube-proxy programs each node to spread connections across them at layer 4. ClusterIP is the default type, for internal traffic. NodePort adds a port on every node, LoadBalancer adds a cloud load balancer, and ExternalName is just a DNS alias."
      zh-Hans: "Pod 会重建，IP 会变，Service 为一组 Pod 提供固定的域名和虚拟 IP。它按标签选择 Pod，由 EndpointSlice 记录就绪状态，kube-proxy 在各节点下发规则，做四层负载均衡。默认类型 ClusterIP 供集群内访问，NodePort 在节点上开端口，LoadBalancer 对接云负载均衡器，ExternalName 是 DNS 别名。"
    points:
      - en: It provides a stable name and virtual IP.
        zh-Hans: 提供固定的域名和虚拟 IP
      - en: It selects pods by label and sends traffic to the ready ones.
        zh-Hans: 按标签选择 Pod，把流量转给就绪的 Pod
      - en: It balances connections at layer 4.
        zh-Hans: 以连接为单位做四层负载均衡
      - en: The main types are ClusterIP, NodePort and LoadBalancer.
        zh-Hans: 主要类型有 ClusterIP、NodePort 和 LoadBalancer
    followUps:
      - ask: {en: "A Service selects `app=web`. You start a standalone pod with that label in its namespace, and the pod becomes ready. When does it get traffic?", zh-Hans: "Service 选择 `app=web`。你在同一命名空间单独创建了一个带该标签的 Pod，Pod 已就绪。这个 Pod 什么时候能收到流量？"}
        step: ready
        right: {en: "As soon as the endpoints update", zh-Hans: "端点自动更新后就能收到"}
        wrong:
          - {en: "After you reapply the Service", zh-Hans: "重新 apply Service 之后"}
          - {en: "After a Deployment takes ownership of it", zh-Hans: "被 Deployment 接管之后"}
        explain: {en: "A Service follows labels and readiness continuously. It doesn't matter what created the pod.", zh-Hans: "Service 持续跟踪标签和就绪状态，与 Pod 由谁创建无关。"}
      - ask: {en: "A ClusterIP Service should send /api to one group of pods and /web to another. Can the Service do that?", zh-Hans: "你想让一个 ClusterIP Service 把 /api 和 /web 分别转发给两组 Pod。Service 能做到吗？"}
        step: nobody
        right: {en: "No, it can't see the paths", zh-Hans: "不能，Service 看不到路径"}
        wrong:
          - {en: "Yes, with one selector per path", zh-Hans: "能，每个路径写一个选择器"}
          - {en: "Yes, if its type is NodePort", zh-Hans: "能，把类型改成 NodePort"}
        explain: {en: "A Service spreads connections and doesn't read HTTP. Routing by path takes an Ingress or an HTTPRoute.", zh-Hans: "Service 分配的是连接，不解析 HTTP。按路径路由要用 Ingress 或 HTTPRoute。"}
      - ask: {en: "A client opens one connection to a ClusterIP Service and sends 100 requests over it. How many pods receive them?", zh-Hans: "客户端与 ClusterIP Service 建立一条连接，并在这条连接上发送 100 个请求。有几个 Pod 会收到？"}
        step: shares
        right: {en: "One pod gets all of them", zh-Hans: "只有一个 Pod"}
        wrong:
          - {en: "Every ready pod, in turn", zh-Hans: "所有就绪的 Pod 轮流收到"}
          - {en: "The two least busy pods", zh-Hans: "最空闲的两个 Pod"}
        explain: {en: "A Service balances connections, not requests. Long-lived connections can therefore load pods unevenly.", zh-Hans: "Service 均衡的是连接，而不是请求，所以长连接可能造成各个 Pod 负载不均。"}
    next:
      ask: {en: "What's the difference between port, targetPort and nodePort?", zh-Hans: "port、targetPort 和 nodePort 有什么区别？"}
      answer:
        en: "Clients connect to port on the cluster IP, the container listens on targetPort, and nodePort is opened on the nodes for external clients."
        zh-Hans: "port 是 ClusterIP 上的端口，targetPort 是容器监听的端口，nodePort 是节点上供集群外访问的端口。"
    show:
      world: shop
      run:
        - "kubectl describe service shop | grep -e ^IP: -e Endpoints"
        - "kubectl delete pods -l app=shop"
        - "kubectl describe service shop | grep -e ^IP: -e Endpoints"
      words:
        en: "The endpoints changed with the pods, and the cluster IP stayed the same."
        zh-Hans: "Pod 重建后端点变了，ClusterIP 没有变。"

  - id: kube-proxy
    lesson: services
    step: kube-proxy
    topics: [kube-proxy]
    ask: {en: "What does kube-proxy do?", zh-Hans: "kube-proxy 是做什么的？"}
    answer:
      en: "It implements Services on each node. It watches Services and EndpointSlices and programs the kernel to DNAT connections from a cluster IP to a ready pod. The default mode is iptables. With many Services I'd use nftables, which scales better and replaces IPVS mode, deprecated in 1.35. It isn't in the data path, so if it dies, traffic keeps flowing, but the rules go stale. Some network plugins, such as Cilium, can replace it with eBPF."
      zh-Hans: "kube-proxy 在每个节点上实现 Service：监听 Service 和 EndpointSlice，向内核下发规则，把访问 ClusterIP 的连接 DNAT 到就绪的 Pod。默认是 iptables 模式，规模大时 nftables 性能更好，IPVS 模式从 1.35 起弃用。流量不经过这个进程，所以进程挂了仍能转发，只是规则不再更新。Cilium 等插件可以用 eBPF 替代它。"
    points:
      - en: It watches Services and EndpointSlices.
        zh-Hans: 监听 Service 和 EndpointSlice
      - en: It programs iptables, nftables or IPVS rules.
        zh-Hans: 下发 iptables、nftables 或 IPVS 规则
      - en: The kernel forwards the packets.
        zh-Hans: 转发由内核完成
      - en: Some network plugins replace it.
        zh-Hans: 有的网络插件可以替代 kube-proxy
    followUps:
      - ask: {en: "kube-proxy, in iptables mode, dies on one node. No pods or Services change. What happens to Service traffic from that node?", zh-Hans: "某节点上 iptables 模式的 kube-proxy 挂了，Pod 和 Service 都没有变化。从该节点访问 Service 会怎样？"}
        right: {en: "Old and new connections both succeed", zh-Hans: "已有连接和新连接都正常"}
        wrong:
          - {en: "Old connections work, and new ones fail", zh-Hans: "已有连接正常，新连接失败"}
          - {en: "Old and new connections both fail", zh-Hans: "已有连接和新连接都失败"}
        explain: {en: "The kernel forwards the traffic, using rules that outlast kube-proxy. Trouble starts when endpoints change and the rules go stale.", zh-Hans: "转发由内核完成，kube-proxy 退出后规则还在。等端点变化、规则过时，才会出问题。"}
      - ask: {en: "In iptables mode, where is a cluster IP translated to a pod IP for a client pod?", zh-Hans: "在 iptables 模式下，客户端 Pod 访问的集群 IP 在哪里被转换成 Pod IP？"}
        step: packet
        right: {en: "In the kernel of the client's node", zh-Hans: "客户端所在节点的内核里"}
        wrong:
          - {en: "On the node of the chosen pod", zh-Hans: "目标 Pod 所在的节点上"}
          - {en: "On a control plane node", zh-Hans: "控制平面节点上"}
        explain: {en: "Every node has the rules. The packet gets its pod IP before it leaves the client's node.", zh-Hans: "每个节点都有这些规则。报文离开客户端所在的节点之前，目的地址就已经换成 Pod IP 了。"}
      - ask: {en: "A pod connects straight to another pod's IP. What part does kube-proxy play?", zh-Hans: "一个 Pod 直接连接另一个 Pod 的 IP。kube-proxy 起什么作用？"}
        right: {en: "It has no part in that path", zh-Hans: "与这条路径无关"}
        wrong:
          - {en: "It set up the route between the nodes", zh-Hans: "配置了节点之间的路由"}
          - {en: "It assigned both addresses", zh-Hans: "分配了双方的地址"}
        explain: {en: "kube-proxy implements Services and nothing else. Pod addresses and routes come from the network plugin.", zh-Hans: "kube-proxy 只负责实现 Service。Pod 的地址和路由由网络插件提供。"}
    next:
      ask: {en: "Can you ping a cluster IP?", zh-Hans: "ClusterIP 能 ping 通吗？"}
      answer:
        en: "Normally not in iptables mode, because the rules match the Service's protocol and port, and no interface has the address. In IPVS mode, the node itself may reply. Either way, I test the port with curl."
        zh-Hans: "iptables 模式下通常不能，因为规则匹配的是协议和端口，也没有网卡持有这个地址。IPVS 模式下节点自己可能会响应。所以我都是用 curl 直接测端口。"
    show:
      world: shop
      run:
        - "on node-1 iptables-save -t nat | grep -o 'shop -> [0-9.:]*'"
      words:
        en: "The node has one rule for each ready endpoint."
        zh-Hans: "每个就绪的端点在节点上对应一条规则。"

  - id: service-discovery
    lesson: services
    step: names
    topics: [dns]
    ask: {en: "How does service discovery work in Kubernetes?", zh-Hans: "Kubernetes 的服务发现是怎么实现的？"}
    answer:
      en: "Mostly through DNS. CoreDNS watches Services and resolves `service.namespace.svc.cluster.local` to the cluster IP. Each pod's resolv.conf has search domains, so the bare name works within a namespace, and `service.namespace` works across namespaces. The kubelet also injects environment variables, but they only cover the Services that existed when the container started, so I don't rely on them."
      zh-Hans: "主要靠 DNS。CoreDNS 监听 Service，把 `服务名.命名空间.svc.cluster.local` 解析为 ClusterIP。Pod 的 resolv.conf 里配了搜索域，同一命名空间直接写服务名，跨命名空间再加上命名空间名。kubelet 也会注入环境变量，但只包含容器启动时已有的 Service，所以我一般不用。"
    points:
      - en: CoreDNS resolves Service names.
        zh-Hans: CoreDNS 解析 Service 的域名
      - en: Search domains make short names work.
        zh-Hans: 短域名靠搜索域补全
      - en: Environment variables are set at container startup.
        zh-Hans: 环境变量在容器启动时注入
    followUps:
      - ask: {en: "A pod in the namespace `web` needs the Service `db` in the namespace `data`. Which name works?", zh-Hans: "`web` 命名空间里的 Pod 要访问 `data` 命名空间里的 Service `db`。该用哪个名称？"}
        right: "`db.data`"
        wrong:
          - "`db`"
          - "`data.db`"
          - "`db.svc.cluster.local`"
        explain: {en: "The bare name is looked up in the pod's own namespace. Across namespaces, put the namespace after the Service's name.", zh-Hans: "短名称只在 Pod 自己的命名空间里查找。跨命名空间时，要在 Service 名称后面加上命名空间。"}
      - ask: {en: "A ClusterIP Service has three ready pods. What does a DNS lookup of its name return?", zh-Hans: "一个 ClusterIP Service 有 3 个就绪的 Pod。解析这个 Service 的名称会得到什么？"}
        right: {en: "The Service's virtual IP", zh-Hans: "Service 的虚拟 IP"}
        wrong:
          - {en: "The IPs of all three ready pods", zh-Hans: "全部 3 个就绪 Pod 的 IP"}
          - {en: "A different pod IP each time", zh-Hans: "每次一个不同的 Pod IP"}
        explain: {en: "DNS doesn't do the balancing. It returns the cluster IP, and kube-proxy's rules choose a pod.", zh-Hans: "负载均衡不是 DNS 做的。DNS 返回集群 IP，再由 kube-proxy 的规则选择 Pod。"}
    next:
      ask: {en: "When would you use a headless Service?", zh-Hans: "什么时候用 Headless Service？"}
      answer:
        en: "When clients need individual pod addresses, as with a StatefulSet's replicas or client-side load balancing for gRPC. DNS returns the pod IPs instead of a virtual IP."
        zh-Hans: "客户端需要具体的 Pod 地址时，比如访问 StatefulSet 的某个副本，或者 gRPC 做客户端负载均衡。DNS 返回的是 Pod IP，而不是虚拟 IP。"
    show:
      world:
        nodes: 2
        age: 20
        objects:
          - dns.yaml
        lines:
          - kubectl run web --image=nginx:1.27 --port=80 --expose
          - kubectl run client --image=busybox:1.36 -- sleep 3600
          - sleep 10
      run:
        - kubectl exec client -- cat /etc/resolv.conf
        - kubectl exec client -- nslookup web.default.svc.cluster.local
      words:
        en: The search domains complete short names, and the full name resolves to the cluster IP.
        zh-Hans: 搜索域用来补全短域名，完整域名解析为 ClusterIP。

  - id: debug-a-service
    lesson: services
    step: repair
    topics: [services]
    ask: {en: "The pods are running, but their Service is unreachable. What do you check?", zh-Hans: "Pod 在运行，Service 却访问不通，你会查什么？"}
    answer:
      en: "I start with the endpoints. If there aren't any, either the selector doesn't match or the pods aren't ready. If there are, I curl a pod IP on the target port, which catches a wrong port or an app bound to localhost. Then I compare the cluster IP with the DNS name to isolate DNS problems. If it fails from just one node, I check kube-proxy there. I also look for NetworkPolicies that block the traffic."
      zh-Hans: "先看端点。没有端点，要么选择器不匹配，要么 Pod 没就绪。有端点，就直接 curl Pod IP 和 targetPort，排除端口写错或应用只监听 localhost。再分别用 ClusterIP 和域名访问，判断是不是 DNS 的问题。如果只有某个节点不通，就查那里的 kube-proxy。另外还要看有没有 NetworkPolicy 拦截。"
    points:
      - en: With no endpoints, check the selector and readiness.
        zh-Hans: 没有端点：查选择器和就绪状态
      - en: Test a pod directly on the target port.
        zh-Hans: 直接访问 Pod 的 targetPort
      - en: Then check DNS and kube-proxy.
        zh-Hans: 再查 DNS 和 kube-proxy
    followUps:
      - ask: {en: "The pods are ready, but their Service has no endpoints. What's the likely cause?", zh-Hans: "Pod 都已就绪，Service 却没有端点。最可能是什么原因？"}
        right: {en: "The selector doesn't match their labels", zh-Hans: "选择器与 Pod 的标签不匹配"}
        wrong:
          - {en: "A NetworkPolicy blocks their traffic", zh-Hans: "NetworkPolicy 拦截了流量"}
          - {en: "kube-proxy is down on their nodes", zh-Hans: "Pod 所在节点的 kube-proxy 挂了"}
        explain: {en: "Endpoints come from labels and readiness. A policy or a broken kube-proxy can break connections, but neither empties the list.", zh-Hans: "端点取决于标签和就绪状态。网络策略或 kube-proxy 故障会导致连接失败，但不会清空端点。"}
      - ask: {en: "A Service doesn't answer a ping to its cluster IP, in iptables mode. What does that prove?", zh-Hans: "在 iptables 模式下，ping Service 的集群 IP 没有响应。这能说明什么？"}
        step: ping
        right: {en: "Nothing about the Service", zh-Hans: "说明不了 Service 有问题"}
        wrong:
          - {en: "That kube-proxy is down", zh-Hans: "kube-proxy 已经停止"}
          - {en: "That it has no endpoints", zh-Hans: "Service 没有端点"}
        explain: {en: "The rules match only the Service's protocol and ports. Test with a real connection to one of those.", zh-Hans: "规则只匹配 Service 的协议和端口。要用真实的连接访问这些端口来测试。"}
    next:
      ask: {en: "Why might one pod get most of the traffic?", zh-Hans: "为什么流量会集中到某一个 Pod？"}
      answer:
        en: "A Service balances connections, not requests, so long-lived connections stay on one pod. The usual fix is a layer 7 proxy or client-side load balancing."
        zh-Hans: "Service 按连接而不是按请求做负载均衡，长连接会一直落在同一个 Pod 上。通常用七层代理或客户端负载均衡来解决。"
    show:
      world: shop
      run:
        - "kubectl set selector service shop app=shpo"
        - "kubectl describe service shop | grep -e Selector -e Endpoints"
      words:
        en: "A typo in the selector is accepted, and it leaves the Service with no endpoints."
        zh-Hans: "选择器拼错了也不会报错，只是 Service 没有端点了。"

  # https://kubernetes.io/docs/concepts/services-networking/service/#headless-services
  - id: headless-service
    lesson: services
    step: headless
    topics: [headless-services]
    ask:
      en: What is a headless Service, and when do you need one?
      zh-Hans: 什么是 Headless Service？什么时候需要？
    answer:
      en: It's a Service with clusterIP set to None. There's no virtual IP, and kube-proxy ignores it. DNS returns the addresses of the ready pods instead, so the client chooses which one to call. With a StatefulSet, each pod also gets its own stable DNS name, which is how database replicas find their peers. I also use it for client-side load balancing, as with gRPC. The client has to resolve the name again when pods change.
      zh-Hans: 就是 clusterIP 设为 None 的 Service，没有虚拟 IP，kube-proxy 也不处理。DNS 直接返回就绪 Pod 的地址，由客户端自己选择。配合 StatefulSet 时，每个 Pod 还有固定的域名，数据库副本靠这个互相发现。gRPC 这类客户端负载均衡也会用到。Pod 变化后，客户端需要重新解析。
    points:
      - en: It has no cluster IP.
        zh-Hans: 没有 ClusterIP
      - en: DNS returns the pod addresses.
        zh-Hans: DNS 直接返回 Pod 的地址
      - en: It serves StatefulSets and client-side load balancing.
        zh-Hans: 用于 StatefulSet 和客户端负载均衡
    followUps:
      - ask: {en: "A headless Service selects three pods, and two are ready. By default, what does a DNS lookup of its name return?", zh-Hans: "无头 Service 选中三个 Pod，其中两个就绪。默认情况下，解析 Service 名称会得到什么？"}
        right: {en: "Two pod IPs", zh-Hans: "两个 Pod IP"}
        wrong:
          - {en: "Three pod IPs", zh-Hans: "三个 Pod IP"}
          - {en: "One virtual IP", zh-Hans: "一个虚拟 IP"}
          - {en: "No records", zh-Hans: "没有记录"}
        explain: {en: "There's no virtual IP, so DNS returns the ready pods' addresses, and the client picks one.", zh-Hans: "无头 Service 没有虚拟 IP，DNS 直接返回就绪 Pod 的地址，由客户端自己选。"}
      - ask: {en: "What spreads connections over the pods of a headless Service?", zh-Hans: "访问 Headless Service 时，由谁把连接分配到各个 Pod？"}
        right: {en: "The client", zh-Hans: "客户端"}
        wrong:
          - {en: "kube-proxy", zh-Hans: "kube-proxy"}
          - {en: "The StatefulSet controller", zh-Hans: "StatefulSet 控制器"}
        explain: {en: "There's no virtual IP, so kube-proxy isn't involved. The client picks from the addresses that DNS returns.", zh-Hans: "没有虚拟 IP，kube-proxy 也就不参与。客户端自己从 DNS 返回的地址中选择。"}
    next:
      ask:
        en: How do peers find each other before they're ready?
        zh-Hans: 副本还没就绪时，怎么互相发现？
      answer:
        en: Set `publishNotReadyAddresses` on the Service, so that DNS includes pods that aren't ready yet.
        zh-Hans: 在 Service 上设置 `publishNotReadyAddresses`，DNS 就会包含尚未就绪的 Pod。
    show:
      world: shop
      run:
        - kubectl expose deployment shop --name=peers --port=80 --cluster-ip=None
        - kubectl run client --image=busybox:1.36 -- sleep 3600; sleep 10
        - kubectl exec client -- nslookup peers.default.svc.cluster.local
      words:
        en: DNS returns one address for each ready pod.
        zh-Hans: 每个就绪的 Pod 对应一条 DNS 记录。

  # https://kubernetes.io/docs/reference/networking/virtual-ips/
  - id: ipvs-versus-iptables
    lesson: services
    study: false
    topics: [ipvs-versus-iptables]
    ask:
      en: How do kube-proxy's iptables and IPVS modes differ?
      zh-Hans: kube-proxy 的 iptables 模式和 IPVS 模式有什么区别？
    answer:
      en: Both forward in the kernel. In iptables mode, the first packet of a connection walks a linear list of rules, and the backend is picked at random. With many thousands of Services, lookups and rule updates get slow. IPVS uses hash tables, so lookups stay fast, and it offers algorithms such as round robin and least connections. It still needs some iptables rules. For a new large cluster I'd choose nftables mode or eBPF, because IPVS mode is deprecated as of 1.35.
      zh-Hans: 都是在内核里转发。iptables 模式下，连接的首包要线性匹配规则，后端随机选择，Service 上万时匹配和更新都会变慢。IPVS 用哈希表，查找速度基本不受规模影响，还支持轮询、最少连接等算法，但仍要借助少量 iptables 规则。IPVS 模式从 1.35 起弃用，新的大集群我会选 nftables 或 eBPF。
    points:
      - en: iptables matches rules linearly, which is slow at scale.
        zh-Hans: iptables 线性匹配，规模大时变慢
      - en: IPVS uses hash tables.
        zh-Hans: IPVS 使用哈希表
      - en: IPVS has more balancing algorithms.
        zh-Hans: IPVS 支持更多负载均衡算法
      - en: nftables is the successor.
        zh-Hans: 后继方案是 nftables
    followUps:
      - ask: {en: "In iptables mode, a Service has the pods web-1, web-2 and web-3. The last connection went to web-1. Where does the next one go?", zh-Hans: "iptables 模式下，Service 后面有 web-1、web-2、web-3 三个 Pod。上一个连接去了 web-1，下一个连接会去哪里？"}
        step: shares
        right: {en: "To any of the three, at random", zh-Hans: "三个中随机选一个"}
        wrong:
          - {en: "To web-2, the next in turn", zh-Hans: "按顺序轮到 web-2"}
          - {en: "To the one with the fewest connections", zh-Hans: "去连接数最少的那个"}
        explain: {en: "iptables mode picks a backend at random. Round robin and least connections are IPVS algorithms.", zh-Hans: "iptables 模式随机选择后端。轮询和最少连接是 IPVS 的算法。"}
      - ask: {en: "Why does iptables mode slow down with many thousands of Services?", zh-Hans: "Service 多达数千个时，iptables 模式为什么会变慢？"}
        right: {en: "Rules are searched in sequence", zh-Hans: "规则要逐条匹配"}
        wrong:
          - {en: "Packets go through user space", zh-Hans: "报文要经过用户态"}
          - {en: "Each connection queries the API server", zh-Hans: "每条连接都要查询 API 服务器"}
        explain: {en: "Both modes forward in the kernel. The difference is a linear list of rules versus a hash table.", zh-Hans: "两种模式都在内核里转发，区别在于一个是线性的规则列表，一个是哈希表。"}
    next:
      ask:
        en: How do you tell which mode a cluster uses?
        zh-Hans: 怎么确认集群用的是哪种模式？
      answer:
        en: I read `mode` in kube-proxy's ConfigMap, or its startup log. On a node, `iptables-save` or `ipvsadm -Ln` shows what's actually programmed.
        zh-Hans: 看 kube-proxy 的 ConfigMap 里的 `mode`，或者启动日志。在节点上用 `iptables-save` 或 `ipvsadm -Ln` 能看到实际下发的规则。
    show:
      world: shop
      run:
        - on node-1 iptables-save -t nat | grep -o 'statistic.*'
      words:
        en: In iptables mode, a rule picks the first of two pods at random. The model doesn't simulate IPVS.
        zh-Hans: 在 iptables 模式下，规则按概率从两个 Pod 中随机选择。模型不模拟 IPVS。
