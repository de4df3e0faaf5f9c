format: 1

questions:
  - id: ndots-and-search-domains
    lesson: dns-and-network-policy
    step: search
    topics: [dns]
    ask: {en: "What does `ndots:5` do?", zh-Hans: "`ndots:5` 有什么作用？"}
    answer:
      en: "It's a resolver option that the kubelet writes into a pod's resolv.conf. A name with fewer than five dots is tried with each search domain first, and only then as written. That's how api.billing finds a Service. The cost is that outside names go through several NXDOMAIN responses, which adds latency and load on CoreDNS. If that matters, I add a trailing dot to the name, or lower ndots in the pod's dnsConfig."
      zh-Hans: "这是 kubelet 写进 Pod 的 resolv.conf 的解析器选项。少于 5 个点的域名会先逐个拼接搜索域，都失败才按原样查询，api.billing 能找到 Service 靠的就是搜索域。代价是外部域名要先经历几次 NXDOMAIN，增加延迟和 CoreDNS 的负载。需要优化时，我会在域名末尾加点，或者在 Pod 的 dnsConfig 里调低 ndots。"
    points:
      - {en: "Names with fewer than five dots go through the search domains first.", zh-Hans: "少于 5 个点的域名先尝试搜索域"}
      - {en: "The pod's resolver does this, not CoreDNS.", zh-Hans: "由 Pod 的解析器完成，而不是 CoreDNS"}
      - {en: "Outside names cost extra queries.", zh-Hans: "外部域名会产生额外查询"}
      - {en: "A trailing dot or a lower ndots avoids them.", zh-Hans: "末尾加点或调低 ndots 可以避免"}
    followUps:
      - ask:
          en: "A pod with `ndots:5` looks up api.billing.svc.cluster.local, without a trailing dot. What does it try first?"
          zh-Hans: "设置了 `ndots:5` 的 Pod 解析 api.billing.svc.cluster.local，末尾没有点。最先查询的是什么？"
        right: {en: "The name plus a search domain", zh-Hans: "拼接了搜索域的域名"}
        wrong:
          - {en: "The name exactly as written", zh-Hans: "原样的域名"}
          - {en: "The short name api", zh-Hans: "短域名 api"}
        explain:
          en: "Even a full Service name has only four dots."
          zh-Hans: "Service 的完整域名也只有 4 个点。"
      - ask:
          en: "Where do you lower ndots for one application?"
          zh-Hans: "要为某个应用调低 ndots，应该改哪里？"
        right: {en: "In the pod's `dnsConfig`", zh-Hans: "Pod 的 `dnsConfig`"}
        wrong:
          - {en: "In the Corefile", zh-Hans: "Corefile"}
          - {en: "In the Service kube-dns", zh-Hans: "Service kube-dns"}
        explain:
          en: "The client's resolver appends search domains. CoreDNS answers the names that it's sent."
          zh-Hans: "拼接搜索域的是客户端的解析器，CoreDNS 只回答收到的域名。"
      - ask:
          en: "You lower ndots to 2 for a pod in billing. Does the short name `api` still find the Service api there?"
          zh-Hans: "你把 billing 中某个 Pod 的 ndots 调成 2。短域名 `api` 还能找到同一命名空间的 Service api 吗？"
        right: {en: "Yes, through the search domains", zh-Hans: "能，仍会使用搜索域"}
        wrong:
          - {en: "No, it needs at least two dots now", zh-Hans: "不能，现在至少要有 2 个点"}
          - {en: "Only with a trailing dot", zh-Hans: "只有末尾加点才行"}
        explain:
          en: "`api` has fewer than two dots, so the search domains still come first."
          zh-Hans: "`api` 的点少于 2 个，仍然先尝试搜索域。"
    next:
      ask: {en: "Why might dig fail on a name that curl resolves?", zh-Hans: "为什么同一个域名 curl 能解析，dig 却查不到？"}
      answer:
        en: "dig ignores the search domains unless you add +search, so I give it the full name."
        zh-Hans: "dig 默认不使用搜索域，除非加上 +search，所以我会给 dig 写完整域名。"

  - id: dns-policy-of-a-pod
    lesson: dns-and-network-policy
    step: dns-policy
    topics: [dns]
    ask: {en: "How does a pod know which DNS server to use?", zh-Hans: "Pod 怎么知道该用哪台 DNS 服务器？"}
    answer:
      en: "The kubelet writes its resolv.conf according to dnsPolicy. With the default, ClusterFirst, the nameserver is the cluster IP of the kube-dns Service, and CoreDNS answers Service names and forwards the rest. The policy named Default copies the node's settings instead, so Service names don't resolve. A pod on the host network gets that behavior too, unless I set ClusterFirstWithHostNet. With None, everything comes from dnsConfig."
      zh-Hans: "kubelet 按 dnsPolicy 生成 Pod 的 resolv.conf。默认的 ClusterFirst 指向 kube-dns 的 ClusterIP，CoreDNS 解析 Service，其余转发上游。Default 沿用节点配置，解析不了 Service；宿主机网络的 Pod 也是如此，除非设为 ClusterFirstWithHostNet。None 则全看 dnsConfig。"
    points:
      - {en: "The kubelet writes resolv.conf from dnsPolicy.", zh-Hans: "kubelet 按 dnsPolicy 生成 resolv.conf"}
      - {en: "ClusterFirst, the default, sends every query to CoreDNS.", zh-Hans: "默认的 ClusterFirst 把所有查询发给 CoreDNS"}
      - {en: "Default uses the node's settings.", zh-Hans: "Default 沿用节点的配置"}
      - {en: "The host network needs ClusterFirstWithHostNet.", zh-Hans: "宿主机网络要用 ClusterFirstWithHostNet"}
    followUps:
      - ask:
          en: "A manifest sets `dnsPolicy: Default`. What changes, compared with leaving the field out?"
          zh-Hans: "清单里写了 `dnsPolicy: Default`。与不写相比有什么不同？"
        right: {en: "Service names stop resolving", zh-Hans: "Service 的域名解析不了"}
        wrong:
          - {en: "Nothing changes", zh-Hans: "没有任何区别"}
          - {en: "Internet names stop resolving", zh-Hans: "外网域名解析不了"}
        explain:
          en: "The default is `ClusterFirst`. `Default` means the node's resolver."
          zh-Hans: "默认值是 `ClusterFirst`，`Default` 表示使用节点的解析配置。"
      - ask:
          en: "CoreDNS is down. What happens when a `ClusterFirst` pod looks up example.com?"
          zh-Hans: "CoreDNS 挂了。使用 `ClusterFirst` 的 Pod 解析 example.com 会怎样？"
        step: lookup
        right: {en: "The lookup fails, as it does for Services", zh-Hans: "和 Service 域名一样解析失败"}
        wrong:
          - {en: "It falls back to the node's server", zh-Hans: "自动改用节点的服务器"}
          - {en: "Outside names bypass CoreDNS anyway", zh-Hans: "外部域名本来就不经过 CoreDNS"}
        explain:
          en: "The pod has one nameserver. It's CoreDNS that forwards outside names."
          zh-Hans: "Pod 只有一个 nameserver，外部域名是由 CoreDNS 转发的。"
      - ask:
          en: "A pod with `hostNetwork: true` and `ClusterFirst` can't resolve `api.billing`. What fixes it?"
          zh-Hans: "设置了 `hostNetwork: true` 和 `ClusterFirst` 的 Pod 解析不了 `api.billing`。怎么修复？"
        right: {en: "Changing its `dnsPolicy`", zh-Hans: "修改 `dnsPolicy`"}
        wrong:
          - {en: "Using the Service's full name", zh-Hans: "改用 Service 的完整域名"}
          - {en: "Restarting the CoreDNS pods", zh-Hans: "重启 CoreDNS 的 Pod"}
        explain:
          en: "It asks the node's DNS server until you set `ClusterFirstWithHostNet`."
          zh-Hans: "设为 `ClusterFirstWithHostNet` 之前，Pod 查询的一直是节点的 DNS 服务器。"
    next:
      ask: {en: "Why is the Service called kube-dns if the pods run CoreDNS?", zh-Hans: "Pod 运行的是 CoreDNS，Service 为什么叫 kube-dns？"}
      answer:
        en: "CoreDNS replaced an older server named kube-dns, and the Service kept the name for compatibility."
        zh-Hans: "CoreDNS 取代了早期的 kube-dns，Service 为了兼容保留了原名。"

  - id: customize-coredns
    lesson: dns-and-network-policy
    step: corefile
    topics: [dns]
    ask: {en: "How do you customize CoreDNS?", zh-Hans: "如何自定义 CoreDNS？"}
    answer:
      en: "I back up the coredns ConfigMap in kube-system and edit its Corefile. For a few fixed records I use hosts with fallthrough, for an alias I use rewrite, and for a company domain I add a server block that forwards to its server. The reload plugin picks up the change within about two minutes, or I restart the Deployment. Then I read the logs, because a failed reload keeps the old configuration, and I test the new name, a Service and an outside name."
      zh-Hans: "先备份 kube-system 里的 ConfigMap coredns，再修改 Corefile。固定记录用 hosts 加 fallthrough，别名用 rewrite，公司内部域另写一个服务器块做转发。reload 插件约两分钟内生效，也可以重启。之后要看日志，因为加载失败时仍用旧配置，再测试新域名、Service 和外部域名。"
    points:
      - {en: "The Corefile is in the ConfigMap coredns.", zh-Hans: "Corefile 保存在 ConfigMap coredns 中"}
      - {en: "hosts, rewrite and forward add names.", zh-Hans: "用 hosts、rewrite 和 forward 添加域名"}
      - {en: "hosts needs fallthrough.", zh-Hans: "hosts 要配 fallthrough"}
      - {en: "Changes load after a delay or a restart.", zh-Hans: "修改在延迟一段时间或重启后生效"}
      - {en: "Check the logs and test afterward.", zh-Hans: "改完要看日志并测试"}
    followUps:
      - ask:
          en: "A `hosts` block in `.:53` has broken Service names. What fixes that?"
          zh-Hans: "`.:53` 里的 `hosts` 块导致 Service 域名解析失败。怎么修复？"
        step: fallthrough
        right: {en: "Adding `fallthrough` to it", zh-Hans: "在块里加上 `fallthrough`"}
        wrong:
          - {en: "Moving it below `kubernetes`", zh-Hans: "把块移到 `kubernetes` 下面"}
          - {en: "Restarting the client pods", zh-Hans: "重启客户端 Pod"}
        explain:
          en: "The order of plugins is compiled into CoreDNS, so moving lines has no effect."
          zh-Hans: "插件顺序是编译进 CoreDNS 的，调整书写位置没有作用。"
      - ask:
          en: "Five minutes after your edit, CoreDNS is ready and Service names resolve. Is the Corefile valid?"
          zh-Hans: "修改 5 分钟后，CoreDNS 仍然就绪，Service 域名也能解析。Corefile 一定没问题吗？"
        step: typo
        right: {en: "Not necessarily, so read the logs", zh-Hans: "不一定，要看日志"}
        wrong:
          - {en: "Yes, or the pods would have crashed", zh-Hans: "是的，否则 Pod 早就崩溃了"}
          - {en: "Yes, because the API server validated it", zh-Hans: "是的，API 服务器已经校验过"}
        explain:
          en: "After a failed reload, CoreDNS keeps its old configuration until the next restart."
          zh-Hans: "重新加载失败后，CoreDNS 会沿用旧配置，直到下次重启。"
      - ask:
          en: "With kubeadm's default Corefile, what does an edit need in order to take effect?"
          zh-Hans: "使用 kubeadm 默认的 Corefile 时，修改要怎样才能生效？"
        step: edit
        right: {en: "Just a wait of up to two minutes", zh-Hans: "等待最多约两分钟即可"}
        wrong:
          - {en: "A mandatory restart of CoreDNS", zh-Hans: "必须重启 CoreDNS"}
          - {en: "Recreating every client pod", zh-Hans: "重建所有客户端 Pod"}
        explain:
          en: "The kubelet refreshes the file, and the `reload` plugin loads it."
          zh-Hans: "kubelet 会刷新文件，再由 `reload` 插件加载。"
    next:
      ask: {en: "How would you see which names pods are looking up?", zh-Hans: "怎么查看 Pod 都在查询哪些域名？"}
      answer:
        en: "I'd add the log plugin for a while and read the logs of all CoreDNS pods, because queries are spread across them."
        zh-Hans: "临时加上 log 插件，然后查看所有 CoreDNS Pod 的日志，因为查询会分散到各个副本。"

  - id: isolate-a-namespace
    lesson: dns-and-network-policy
    step: plugin
    topics: [network-policy]
    ask: {en: "How would you isolate a namespace?", zh-Hans: "如何隔离一个命名空间？"}
    answer:
      en: "First I make sure that the network plugin enforces policies. Then I apply a default deny, with an empty podSelector, and add one allow policy per application, since policies add up. For a client in another namespace, I put the namespaceSelector and podSelector in the same peer, so that both must match, and I list the pod's port, not the Service's. Finally I test one connection that should work and one that should fail."
      zh-Hans: "先确认网络插件会执行策略，再用空的 podSelector 做默认拒绝。策略效果是叠加的，所以之后为每个应用单独放行。跨命名空间的客户端，要把 namespaceSelector 和 podSelector 写在同一个对端里，端口写 Pod 的而不是 Service 的。最后各测一个该通和不该通的连接。"
    points:
      - {en: "The network plugin must enforce policies.", zh-Hans: "网络插件必须支持策略"}
      - {en: "Start with a default deny, then add allow policies.", zh-Hans: "先默认拒绝，再逐项放行"}
      - {en: "Selectors in one peer must both match.", zh-Hans: "同一个对端里的选择器要同时匹配"}
      - {en: "Rules use the pod's port.", zh-Hans: "规则里写 Pod 的端口"}
      - {en: "Test a connection that should fail.", zh-Hans: "测试本该被拦截的连接"}
    followUps:
      - ask:
          en: "`from` lists a `namespaceSelector` and a `podSelector`, each with its own dash. Which clients are allowed?"
          zh-Hans: "`from` 下的 `namespaceSelector` 和 `podSelector` 各带一个短横线。哪些客户端会被放行？"
        step: peers
        right: {en: "Those that match either selector", zh-Hans: "匹配任意一个选择器的"}
        wrong:
          - {en: "Those that match both selectors", zh-Hans: "同时匹配两个选择器的"}
          - {en: "None, because the policy is invalid", zh-Hans: "都不放行，因为策略无效"}
        explain:
          en: "Each dash starts a peer, and one matching peer is enough."
          zh-Hans: "每个短横线是一个对端，匹配一个即可。"
      - ask:
          en: "An allow policy lets web reach api. You then apply a default deny to api's namespace. Can web still connect?"
          zh-Hans: "已有策略放行 web 访问 api，之后你又在 api 的命名空间加了默认拒绝。web 还能连接吗？"
        step: ports
        right: {en: "Yes, because policies add up", zh-Hans: "能，因为策略效果叠加"}
        wrong:
          - {en: "No, because a deny takes priority", zh-Hans: "不能，因为拒绝优先"}
          - {en: "No, because the newest policy wins", zh-Hans: "不能，因为以最新的策略为准"}
        explain:
          en: "A default deny only isolates pods. It can't cancel what another policy allows."
          zh-Hans: "默认拒绝只是隔离 Pod，不能撤销其他策略的放行。"
      - ask:
          en: "A Service maps port 443 to target port 8443. Which port goes in the ingress rule?"
          zh-Hans: "Service 把 443 端口映射到目标端口 8443。入站规则里写哪个端口？"
        step: ports
        right: {en: "8443, the pod's port", zh-Hans: "Pod 的端口 8443"}
        wrong:
          - {en: "443, the Service's port", zh-Hans: "Service 的端口 443"}
          - {en: "Either one works", zh-Hans: "写哪个都可以"}
        explain:
          en: "The packet has been translated by the time that it reaches the pod."
          zh-Hans: "数据包到达 Pod 时，端口已经转换过了。"
    next:
      ask: {en: "Can a NetworkPolicy allow only one URL path?", zh-Hans: "NetworkPolicy 能只放行某个 URL 路径吗？"}
      answer:
        en: "No. It matches addresses, protocols and ports. For paths, I'd need a proxy, a service mesh or a plugin's own policy type."
        zh-Hans: "不能，策略只匹配地址、协议和端口。按路径控制要用代理、服务网格或网络插件自己的策略类型。"

  - id: egress-policy-and-dns
    lesson: dns-and-network-policy
    step: egress
    topics: [network-policy]
    ask: {en: "An application broke when you added an egress policy. What do you check?", zh-Hans: "加上出站策略后应用出了故障，你会检查什么？"}
    answer:
      en: "DNS first. I try the same request by IP address, and if that works, the policy is dropping queries. I allow UDP and TCP port 53 to the CoreDNS pods, with the kube-system namespace and their label in one peer. If the IP address fails too, I check that the rule matches the destination pods and their target port, and that the server's ingress rules allow the client. Replies don't need a rule."
      zh-Hans: "先查 DNS。改用 IP 地址发同样的请求，如果能通，说明查询被策略丢弃了，要放行到 CoreDNS Pod 的 UDP 和 TCP 53 端口，命名空间和标签写在同一个对端里。如果 IP 也不通，就检查规则是否匹配目标 Pod 及其端口，以及服务端的入站规则是否放行。回包不需要规则。"
    points:
      - {en: "DNS queries are egress traffic.", zh-Hans: "DNS 查询也是出站流量"}
      - {en: "Compare a request by name with one by IP address.", zh-Hans: "对比用域名和用 IP 地址的请求"}
      - {en: "Allow UDP and TCP port 53 to CoreDNS.", zh-Hans: "放行到 CoreDNS 的 UDP 和 TCP 53 端口"}
      - {en: "Both ends must allow a connection.", zh-Hans: "连接两端都要放行"}
    followUps:
      - ask:
          en: "Your DNS rule lists `port: 53` without a protocol. What does it allow?"
          zh-Hans: "你的 DNS 规则只写了 `port: 53`，没有写协议。放行的是什么？"
        step: allow-dns
        right: {en: "TCP only", zh-Hans: "只有 TCP"}
        wrong:
          - {en: "UDP only", zh-Hans: "只有 UDP"}
          - {en: "Every protocol", zh-Hans: "所有协议"}
        explain:
          en: "`protocol` defaults to TCP, so ordinary UDP queries are still dropped."
          zh-Hans: "`protocol` 默认是 TCP，普通的 UDP 查询仍会被丢弃。"
      - ask:
          en: "A policy in default allows port 53 to a peer with just `podSelector` `k8s-app: kube-dns`. Why do lookups still fail?"
          zh-Hans: "default 中的策略放行了 53 端口，对端只有 `podSelector` `k8s-app: kube-dns`。为什么仍然解析失败？"
        step: peers
        right: {en: "The peer also needs a `namespaceSelector`", zh-Hans: "对端还需要 `namespaceSelector`"}
        wrong:
          - {en: "The peer must name the Service instead", zh-Hans: "对端必须改成 Service 的名字"}
          - {en: "Responses need an ingress rule", zh-Hans: "应答需要一条入站规则"}
        explain:
          en: "On its own, a `podSelector` matches pods in the policy's namespace."
          zh-Hans: "单独的 `podSelector` 只匹配策略所在命名空间的 Pod。"
      - ask:
          en: "web's egress policy allows api, but api's namespace has only a default deny for ingress. What happens?"
          zh-Hans: "web 的出站策略放行了 api，但 api 的命名空间只有一条入站默认拒绝。结果会怎样？"
        right: {en: "The connection is blocked", zh-Hans: "连接被拦截"}
        wrong:
          - {en: "It works, because one allow is enough", zh-Hans: "能通，有一处放行就够了"}
          - {en: "The request arrives, but its reply is lost", zh-Hans: "请求能到达，但回包丢失"}
        explain:
          en: "Egress and ingress are checked separately, and both have to allow it."
          zh-Hans: "出站和入站分别检查，两边都要放行。"
    next:
      ask: {en: "How do you allow a database outside the cluster?", zh-Hans: "如何放行集群外的数据库？"}
      answer:
        en: "With an ipBlock peer for its address range, and its port. A standard NetworkPolicy can't match a DNS name."
        zh-Hans: "用 ipBlock 对端写明网段，再加上端口。标准的 NetworkPolicy 不能按域名匹配。"
