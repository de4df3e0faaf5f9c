# Questions about cluster DNS and NetworkPolicies.
format: 1
lesson: dns-and-network-policy

worlds:
  names:
    nodes: 1
    age: 5
    dns: true
    lines:
      - kubectl run client --image=nginx:1.27
      - kubectl run api --image=nginx:1.27 --port=80 --expose
      - sleep 5

questions:
  - id: names-tried-first
    step: search
    vars: {host: [example.com, www.example.com]}
    world: names
    before:
      - kubectl scale deployment coredns -n kube-system --replicas=1
      - kubectl get configmap coredns -n kube-system -o yaml | sed 's/^        errors/&\n        log/' | kubectl replace -f -
      - &restart kubectl rollout restart deployment coredns -n kube-system
      - sleep 10
    form: number
    ask:
      en: "A pod's resolv.conf has three search domains and `ndots:5`. The pod fetches `http://<host>`. How many names get NXDOMAIN before the lookup succeeds?"
      zh-Hans: "某个 Pod 的 resolv.conf 有 3 个搜索域和 `ndots:5`。这个 Pod 访问 `http://<host>`，解析成功之前，有几个域名会得到 NXDOMAIN？"
    run: kubectl exec client -- curl -s http://<host>
    answer: {count: "kubectl logs -n kube-system deploy/coredns | grep '\"A IN .*NXDOMAIN'"}
    wrong:
      - {answer: 0, because: {en: "The name has fewer than five dots, so the search domains come first.", zh-Hans: "域名里的点少于 5 个，所以会先尝试搜索域。"}}
      - {answer: 5, because: {en: "`ndots` counts the dots in a name, not the attempts.", zh-Hans: "`ndots` 数的是域名里的点，不是尝试次数。"}}
    explain:
      en: "The resolver tries each search domain, and then the name as written. A trailing dot skips the search."
      zh-Hans: "解析器先逐个尝试搜索域，最后才查询原始域名。末尾加一个点就能跳过搜索域。"

  - id: without-coredns
    step: lookup
    world: names
    form: choices
    fails:
      - kubectl exec client -- curl -sS -m 3 http://example.com
    ask:
      en: "You scale CoreDNS to zero replicas. Which new requests from an ordinary pod still succeed?"
      zh-Hans: "你把 CoreDNS 缩容到 0 个副本。普通 Pod 新发出的请求中，哪些还能成功？"
    run: [kubectl scale deployment coredns -n kube-system --replicas=0, sleep 10]
    choices:
      - text: {en: "To a Service's full name", zh-Hans: "用 Service 的完整域名访问"}
        synonyms: [FQDN, full name, 完整域名]
        when: [{request: "http://api.default.svc.cluster.local/", from: pod/client}]
      - text: {en: "To example.com", zh-Hans: "访问 example.com"}
        synonyms: [internet, external, 外网]
        when: [{output: kubectl exec client -- curl -sS -m 3 http://example.com, contains: Example Domain}]
      - text: {en: "To a cluster IP", zh-Hans: "访问 ClusterIP"}
        right: true
        when: [{output: "kubectl exec client -- curl -sS -m 3 $(kubectl get service api -o jsonpath={.spec.clusterIP})", contains: Welcome}]
      - text: {en: "To a pod IP", zh-Hans: "访问 Pod IP"}
        right: true
        when: [{output: "kubectl exec client -- curl -sS -m 3 $(kubectl get pod api -o jsonpath={.status.podIP})", contains: Welcome}]
    explain:
      en: "A pod sends every query to CoreDNS, including those for outside names. Connections to IP addresses need no lookup."
      zh-Hans: "Pod 的所有查询都发给 CoreDNS，外部域名也不例外。直接连接 IP 地址不需要解析。"

  - id: dns-on-the-host-network
    step: dns-policy
    world: names
    form: choice
    ask:
      en: "A pod has `hostNetwork: true` and no `dnsConfig`. Which `dnsPolicy` lets it resolve Service names?"
      zh-Hans: "某个 Pod 设置了 `hostNetwork: true`，没有 `dnsConfig`。哪种 `dnsPolicy` 能让这个 Pod 解析 Service 的域名？"
    reach: [{output: "sleep 5; kubectl exec agent -- wget -T 2 -qO- http://api", contains: Welcome}]
    choices:
      - text: "`ClusterFirst`"
        run: "kubectl run agent --image=busybox:1.36 --overrides='{\"spec\":{\"hostNetwork\":true,\"dnsPolicy\":\"ClusterFirst\"}}' -- sleep 600"
        because: {en: "On the host network, it falls back to the node's resolver.", zh-Hans: "在宿主机网络中，会退回到节点的解析配置。"}
      - text: "`Default`"
        run: "kubectl run agent --image=busybox:1.36 --overrides='{\"spec\":{\"hostNetwork\":true,\"dnsPolicy\":\"Default\"}}' -- sleep 600"
        because: {en: "`Default` means the node's resolver.", zh-Hans: "`Default` 表示使用节点的解析配置。"}
      - text: "`ClusterFirstWithHostNet`"
        run: "kubectl run agent --image=busybox:1.36 --overrides='{\"spec\":{\"hostNetwork\":true,\"dnsPolicy\":\"ClusterFirstWithHostNet\"}}' -- sleep 600"
        right: true
    explain:
      en: "The node's DNS server doesn't know Service names, so the pod has to ask CoreDNS."
      zh-Hans: "节点的 DNS 服务器不认识 Service 的域名，所以 Pod 必须查询 CoreDNS。"

  - id: hosts-without-fallthrough
    step: hosts
    vars: {host: [printer, backup, git]}
    world: names
    form: choice
    ask:
      en: "You add a `hosts` block for <host>.corp.example as the last plugin in the server block `.:53`, without `fallthrough`. What resolves after CoreDNS restarts?"
      zh-Hans: "你在服务器块 `.:53` 的最后为 <host>.corp.example 加了一个 `hosts` 块，没有写 `fallthrough`。CoreDNS 重启后，哪些域名能解析？"
    run:
      - kubectl get configmap coredns -n kube-system -o yaml | sed 's/^        loadbalance/&\n        hosts {\n          192.0.2.9 <host>.corp.example\n        }/' | kubectl replace -f -
      - *restart
      - sleep 10
    choices:
      - text: {en: "Only the new name", zh-Hans: "只有新域名"}
        when:
          - &new {output: kubectl exec client -- getent hosts <host>.corp.example, contains: 192.0.2.9}
          - {not: [&service {request: "http://api/", from: pod/client}]}
      - text: {en: "Only Service names", zh-Hans: "只有 Service 的域名"}
        when: [{not: [*new]}, *service]
      - text: {en: "Both", zh-Hans: "两者都能"}
        synonyms: [everything, all, 全部]
        when: [*new, *service]
    explain:
      en: "Plugins run in a fixed order, and `hosts` comes before `kubernetes` and `forward`. Without `fallthrough`, it fails every other name."
      zh-Hans: "插件按固定顺序执行，`hosts` 排在 `kubernetes` 和 `forward` 之前。没有 `fallthrough`，其他域名都会失败。"

  - id: corefile-syntax-error
    step: typo
    world: names
    form: choice
    ask:
      en: "You save a Corefile with a misspelled plugin name. CoreDNS has the `reload` plugin, and nothing restarts it. What's its state two minutes later?"
      zh-Hans: "你保存的 Corefile 里有一个插件名拼错了。CoreDNS 启用了 `reload` 插件，期间没有重启。两分钟后 CoreDNS 是什么状态？"
    run:
      - kubectl get configmap coredns -n kube-system -o yaml | sed 's/^        loop/        lopo/' | kubectl replace -f -
      - sleep 120
    choices:
      - text: {en: "It serves the old configuration", zh-Hans: "继续使用旧配置"}
        synonyms: [keeps working, previous configuration, 正常]
        when: [*service, {output: kubectl logs -n kube-system -l k8s-app=kube-dns, contains: reload failed}]
      - text: {en: "It's in CrashLoopBackOff", zh-Hans: "进入 CrashLoopBackOff"}
        synonyms: [crashes, 崩溃]
        when: [{output: kubectl get pods -n kube-system, contains: CrashLoopBackOff}]
      - text: {en: "It returns SERVFAIL for every name", zh-Hans: "对所有域名返回 SERVFAIL"}
        when: [{not: [*service]}]
    explain:
      en: "A failed reload is only logged. The pods crash the next time that they start."
      zh-Hans: "重新加载失败只会记录日志，Pod 要到下次启动时才会崩溃。"

  - id: coredns-plugins
    step: stub-domain
    source: https://coredns.io/plugins/
    form: match
    ask: {en: "Match each CoreDNS plugin with its job.", zh-Hans: "请把 CoreDNS 插件与各自的用途配对。"}
    pairs:
      - {left: "`kubernetes`", right: {en: "Answers for Services", zh-Hans: "解析 Service 的域名"}}
      - {left: "`hosts`", right: {en: "Serves fixed addresses", zh-Hans: "返回固定的地址"}}
      - {left: "`rewrite`", right: {en: "Turns one name into another", zh-Hans: "把一个域名改写成另一个"}}
      - {left: "`forward`", right: {en: "Asks another DNS server", zh-Hans: "查询另一台 DNS 服务器"}}
    explain:
      en: "Use `hosts` for a few fixed records, `rewrite` for an alias, and `forward` for a domain that has its own server."
      zh-Hans: "少量固定记录用 `hosts`，别名用 `rewrite`，有独立服务器的域用 `forward`。"

  - id: port-in-a-policy
    step: ports
    vars: {port: [8080, 9000, 8443]}
    world: canal
    before:
      - &client kubectl run client --image=nginx:1.27 --labels=app=client
      - kubectl run api --image=nginx:1.27 --labels=app=api
      - kubectl expose pod api --port=<port> --target-port=80
      - |-
        cat > policy.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: api}
        spec: {podSelector: {matchLabels: {app: api}}, ingress: [{ports: [{port: PORT}]}]}
        EOF
      - sleep 10
    form: choice
    ask:
      en: "Clients call a Service on port <port>, and its `targetPort` is 80. Which port must an ingress rule for its pods allow?"
      zh-Hans: "客户端访问某个 Service 的 <port> 端口，`targetPort` 是 80。后端 Pod 的入站规则必须放行哪个端口？"
    reach: [{request: "http://api:<port>/", from: pod/client}]
    choices:
      - text: {en: "The target port, 80", zh-Hans: "目标端口 80"}
        run: sed s/PORT/80/ policy.yaml | kubectl apply -f -
        right: true
      - text: {en: "The Service port, <port>", zh-Hans: "Service 端口 <port>"}
        run: sed s/PORT/<port>/ policy.yaml | kubectl apply -f -
    explain:
      en: "The client's node has already translated the port when Calico checks the packet. Policies apply to pods, not Services, so a rule for <port> doesn't match, and the node drops the packet."
      zh-Hans: "Calico 检查数据包时，客户端所在的节点已经转换了端口。策略作用于 Pod 而不是 Service，所以 <port> 的规则匹配不上，数据包会被丢弃。"

  - id: two-peers
    step: peers
    vars: {ns: [ops, audit, sales]}
    world: canal
    before:
      - kubectl create namespace <ns>
      - kubectl run api --image=nginx:1.27 --labels=app=api --port=80 --expose
      - kubectl run ann --image=nginx:1.27 --labels=role=admin; kubectl run bob --image=nginx:1.27
      - kubectl run cem -n <ns> --image=nginx:1.27 --labels=role=admin; kubectl run dan -n <ns> --image=nginx:1.27
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: api}
        spec:
          podSelector: {matchLabels: {app: api}}
          ingress:
            - from:
                - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <ns>}}
                - podSelector: {matchLabels: {role: admin}}
        EOF
      - sleep 10
    form: list
    fails:
      - for p in default/ann default/bob <ns>/cem <ns>/dan; do on $p curl -s *
    ask:
      en: |
        The only policy for api, in the namespace default, has two peers under `from`: a `namespaceSelector` for <ns>, and a `podSelector` for `role=admin`.

        - ann is in default, with `role=admin`.
        - bob is in default, without it.
        - cem is in <ns>, with `role=admin`.
        - dan is in <ns>, without it.

        ? Which pods can connect to api?
      zh-Hans: |
        default 命名空间中的 api 只有一条策略，`from` 下有两个对端：一个是选择 <ns> 的 `namespaceSelector`，一个是选择 `role=admin` 的 `podSelector`。

        - ann 在 default，带 `role=admin`；
        - bob 在 default，不带该标签；
        - cem 在 <ns>，带 `role=admin`；
        - dan 在 <ns>，不带该标签。

        ? 哪些 Pod 能连接 api？
    answer: {words: "for p in default/ann default/bob <ns>/cem <ns>/dan; do on $p curl -s -m 1 api.default > /dev/null && basename $p; done"}
    wrong:
      - {answer: cem, because: {en: "That would be right if both selectors were in one peer.", zh-Hans: "两个选择器写在同一个对端里才是这个结果。"}}
      - {answer: ann cem, because: {en: "The `namespaceSelector` alone allows every pod in <ns>.", zh-Hans: "单独的 `namespaceSelector` 会放行 <ns> 中的所有 Pod。"}}
      - {answer: cem dan, because: {en: "The `podSelector` alone matches pods in the policy's own namespace.", zh-Hans: "单独的 `podSelector` 匹配策略所在命名空间的 Pod。"}}
      - ann bob cem dan
    explain:
      en: "A connection needs to match only one peer. Put both selectors in one peer to require both."
      zh-Hans: "连接只要匹配任意一个对端即可。要求同时满足，就把两个选择器写进同一个对端。"

  - id: dns-rule-without-protocol
    step: allow-dns
    world: canal
    before:
      - *client
      - &api kubectl run api --image=nginx:1.27 --labels=app=api --port=80 --expose
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: client}
        spec:
          podSelector: {matchLabels: {app: client}}
          policyTypes: [Egress]
          egress: [{ports: [{port: 80}, {port: 53}]}]
        EOF
      - sleep 10
    form: choice
    ask:
      en: "A pod's only egress rule is `ports: [{port: 80}, {port: 53}]`. What happens when it runs `curl http://api`, for a healthy Service on port 80?"
      zh-Hans: "某个 Pod 唯一的出站规则是 `ports: [{port: 80}, {port: 53}]`。Service api 在 80 端口正常工作，在这个 Pod 里执行 `curl http://api` 会怎样？"
    choices:
      - text: {en: "It gets the page", zh-Hans: "得到页面"}
        synonyms: [works, succeeds, 成功]
        when: [*service]
      - text: {en: "The DNS lookup fails", zh-Hans: "域名解析失败"}
        synonyms: [cannot resolve, 解析不了]
        when: [{output: kubectl exec client -- curl -sS -m 2 http://api, contains: Resolving timed out}]
      - text: {en: "The connection is refused", zh-Hans: "连接被拒绝"}
        when: [{output: kubectl exec client -- curl -sS -m 2 http://api, contains: (7)}]
    explain:
      en: "`protocol` defaults to TCP, and DNS queries normally use UDP. Allow port 53 for both."
      zh-Hans: "`protocol` 默认是 TCP，而 DNS 查询通常走 UDP。两种协议的 53 端口都要放行。"

  - id: both-ends-must-allow
    step: egress
    world: canal
    before:
      - *client
      - *api
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: default-deny}
        spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
        EOF
      - |-
        cat > rule.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: POD-WAY}
        spec: {podSelector: {matchLabels: {app: POD}}, policyTypes: [Ingress, Egress], WAY: [{}]}
        EOF
      - sleep 10
    form: choice
    ask:
      en: "A namespace denies all ingress and egress. What's the least that you must allow for client to fetch a page from api's IP address?"
      zh-Hans: "某个命名空间拒绝所有入站和出站流量。要让 client 通过 IP 地址获取 api 的页面，至少要放行什么？"
    reach: [{output: "kubectl exec client -- curl -sS -m 2 $(kubectl get pod api -o jsonpath={.status.podIP})", contains: Welcome}]
    choices:
      - text: {en: "Only ingress to api", zh-Hans: "只放行 api 的入站"}
        run: &in sed 's/POD/api/; s/WAY/ingress/' rule.yaml | kubectl apply -f -
      - text: {en: "Only egress from client", zh-Hans: "只放行 client 的出站"}
        run: &out sed 's/POD/client/; s/WAY/egress/' rule.yaml | kubectl apply -f -
      - text: {en: "Both of those directions", zh-Hans: "两个方向都放行"}
        run: [*in, *out]
        right: true
    explain:
      en: "The client's egress and the server's ingress must both allow a connection. Its replies need no rule."
      zh-Hans: "客户端的出站和服务端的入站都允许，连接才能建立。回包不需要另写规则。"

  - id: policy-types-omitted
    step: allow-dns
    study: false
    world: {nodes: 1, age: 5}
    form: choice
    ask:
      en: "A NetworkPolicy has one `egress` rule, no `ingress` rules and no `policyTypes`. Which traffic of its pods does it restrict?"
      zh-Hans: "某条 NetworkPolicy 有一条 `egress` 规则，没有 `ingress` 规则，也没有写 `policyTypes`。这条策略会限制 Pod 的哪些流量？"
    run: |-
      kubectl apply -f - <<'EOF'
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: out}
      spec: {podSelector: {}, egress: [{ports: [{port: 443}]}]}
      EOF
    choices:
      - text: {en: "Only outgoing", zh-Hans: "只有出站"}
        synonyms: [egress]
        when: [&open-in {ingress: "", atLeast: [{}]}, {not: [&open-out {egress: "", atLeast: [{}]}]}]
      - text: {en: "Both directions", zh-Hans: "两个方向都限制"}
        when: [{not: [*open-in]}, {not: [*open-out]}]
      - text: {en: "Neither direction", zh-Hans: "都不限制"}
        when: [*open-in, *open-out]
    explain:
      en: "Without `policyTypes`, a policy always covers ingress, and this one allows none. Write `policyTypes: [Egress]`."
      zh-Hans: "不写 `policyTypes` 时，策略总会限制入站，而这条策略没有放行任何入站流量。应写明 `policyTypes: [Egress]`。"
