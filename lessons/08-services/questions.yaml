# Questions about Services.
format: 1
lesson: services

questions:
  - id: crossing-namespaces
    step: names
    vars: {ns: [dev, test, stage], svc: [shop, cart, blog]}
    # DNS for Services and Pods: the search list of a pod begins with its own namespace.
    source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    form: choices
    ask:
      en: "A pod in the namespace default needs to reach the Service <svc> in the namespace <ns>. With the default cluster domain, which names work?"
      zh-Hans: default 命名空间中的 Pod 要访问 <ns> 命名空间中的 Service <svc>。在默认集群域名下，哪些域名可以访问？
    choices:
      - {text: "`<svc>`", synonyms: [short name, bare name, 短名]}
      - {text: "`<svc>.<ns>`", right: true}
      - {text: "`<svc>.<ns>.svc.cluster.local`", right: true, synonyms: [FQDN, full name, fully qualified, 完整域名, 全名]}
      - {text: "`<ns>.<svc>`"}
      - {text: "`<svc>.<ns>.svc`", right: true}
    explain:
      en: "A bare name resolves in the pod's own namespace. To reach another namespace, add the namespace after the Service's name. The search domains supply the rest of the full name."
      zh-Hans: 只写 Service 名时，会在 Pod 自己的命名空间里查找。跨命名空间访问，要在 Service 名后面加上命名空间，完整域名的其余部分由搜索域补全。

  - id: one-label-less
    lesson: selectors
    step: set-free
    study: {step: release}
    world:
      nodes: 2
      age: 30
      lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>", kubectl expose deployment <app> --port=80]
    vars: {app: [shop, cart, blog], copies: [3, 4, 5], less: <copies> - 1, more: <copies> + 1}
    form: number
    ask:
      en: |
        The Service <app> selects the <copies> pods of the Deployment <app>. To debug one of them, you remove its `app` label.

        ? How many pods are receiving traffic a minute later?
      zh-Hans: |
        Service <app> 后面有 Deployment <app> 的 <copies> 个 Pod。为了排查问题，你去掉了其中一个的标签 `app`。

        ? 一分钟后，有几个 Pod 会收到请求？
    run: ["kubectl label $(kubectl get pods -o name | head -1) app-", sleep 60]
    answer: {count: "kubectl get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{range .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{\"\\n\"}{end}'"}
    wrong:
      - answer: <less>
        because:
          en: "That's true briefly, until the ReplicaSet creates a replacement."
          zh-Hans: 只是暂时如此。ReplicaSet 也会发现少了一个 Pod，并补上新的。
      - answer: <more>
        because:
          en: "That's the number of pods, but one of them no longer has the label."
          zh-Hans: 现在确实有这么多 Pod，但其中一个已经没有该标签。
    explain:
      en: "The Service and the ReplicaSet both select on that label. The pod keeps running without traffic or an owner, so you can debug it while a replacement takes over."
      zh-Hans: Service 和 ReplicaSet 都靠这个标签选择 Pod。去掉标签的 Pod 继续运行，不再收到请求，也不归任何控制器管理。排查有问题的 Pod 时，这个办法很好用。

  - id: who-is-served
    step: ready
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: ann, labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: bob, labels: {app: <app>, tier: back}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: cem, labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {path: /ready, port: 80}}}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: dan, labels: {tier: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>}, ports: [{port: 80}]}}
    vars: {app: [shop, cart, blog]}
    form: list
    ask:
      en: |
        The Service <app> has the selector `app=<app>`. Four pods are running:

        - ann has the label `app=<app>`.
        - bob has `app=<app>` and `tier=back`.
        - cem has `app=<app>`, and its readiness probe gets a 404.
        - dan has `tier=<app>`.

        ? Which pods receive traffic?
      zh-Hans: |
        Service <app> 的选择器是 `app=<app>`。有 4 个 Pod 在运行：

        - ann 的标签是 `app=<app>`；
        - bob 的标签是 `app=<app>` 和 `tier=back`；
        - cem 的标签是 `app=<app>`，但它的就绪探针返回 404；
        - dan 的标签是 `tier=<app>`。

        ? 哪些 Pod 会收到请求？
    answer: {words: "kubectl get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{range .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{\"\\n\"}{end}'"}
    wrong:
      - answer: ann bob cem
        because:
          en: "cem is running, but it isn't ready."
          zh-Hans: cem 在运行，但没有就绪。
      - answer: ann
        because:
          en: "Extra labels don't prevent a match."
          zh-Hans: 标签比选择器要求的多，也同样匹配。
      - ann bob cem dan
    explain:
      en: "A pod receives traffic when it matches the whole selector *and* is ready. `kubectl describe service <app>` lists those endpoints."
      zh-Hans: "Pod 要匹配选择器的全部条件，*并且*已经就绪，才会收到请求。`kubectl describe service <app>` 会列出这些端点。"

  - id: two-ports
    step: expose
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=2", "kubectl run client --image=nginx:1.27"]}
    vars: {app: [shop, cart, blog], port: [8080, 8000, 9090]}
    form: choice
    ask:
      en: "The nginx pods of <app> listen on port 80. Which command exposes them on port <port> of a Service?"
      zh-Hans: <app> 的 nginx Pod 监听 80 端口，其他程序要通过 Service 的 <port> 端口访问。哪条命令能做到？
    reach: [{output: "on client curl -s -m 2 http://$(kubectl get svc <app> -o jsonpath={.spec.clusterIP}):<port>", contains: Welcome to nginx}]
    choices:
      - {run: kubectl expose deployment <app> --port=<port> --target-port=80, right: true}
      - run: kubectl expose deployment <app> --port=80 --target-port=<port>
        because:
          en: "The ports are reversed. `port` belongs to the Service, and `targetPort` to the pod."
          zh-Hans: 写反了。`port` 是 Service 的端口，`targetPort` 才是 Pod 的端口。
      - run: kubectl expose deployment <app> --port=<port>
        because:
          en: "`targetPort` defaults to the value of `port`, and nginx isn't listening there."
          zh-Hans: 不写 `targetPort` 时，Pod 端口与 Service 端口相同，而 Pod 并不监听该端口。
        synonyms: [no target port]
    explain:
      en: "All three commands create a Service with endpoints. A wrong `targetPort` doesn't show up until you send a request."
      zh-Hans: 另外两条也能顺利创建 Service，而且有端点，只有真正发出请求才会发现不通。

  - id: kinds-of-services
    step: door
    # Publishing Services (ServiceTypes); headless Services.
    source: https://kubernetes.io/docs/concepts/services-networking/service/
    form: match
    ask:
      en: "Match each requirement to a Service type."
      zh-Hans: 各种需求分别用哪种 Service？
    pairs:
      - left: {en: "Access from inside the cluster", zh-Hans: 只供集群内的 Pod 访问}
        right: ClusterIP
      - left: {en: "External access through a port on every node", zh-Hans: 从集群外通过每个节点的端口访问}
        right: NodePort
      - left: {en: "External access through an address from the cloud provider", zh-Hans: 从集群外通过云平台分配的地址访问}
        right: LoadBalancer
      - left: {en: "A DNS alias for a server outside the cluster", zh-Hans: 给集群外的服务器起一个 DNS 别名}
        right: ExternalName
    explain:
      en: "The first three build on each other: a NodePort Service has a cluster IP, and a LoadBalancer Service has both by default. ExternalName is a CNAME record, with no virtual IP or forwarding rules."
      zh-Hans: "前三种层层叠加：NodePort 类型也有 ClusterIP，LoadBalancer 类型默认同时有 ClusterIP 和节点端口。ExternalName 只是一条 CNAME 记录，没有虚拟 IP，也没有转发规则。"

  - id: headless
    step: headless
    world:
      nodes: 2
      age: 60
      objects: [dns.yaml]
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>
        - kubectl create service clusterip <app> --clusterip=None
        - kubectl run client --image=busybox:1.36 -- sleep 100000
    vars: {app: [shop, cart, blog], copies: [3, 4, 5]}
    form: number
    ask:
      en: |
        The Service <app> has `clusterIP: None` and selects <copies> ready pods. A pod looks up its name.

        ? How many addresses does it get?
      zh-Hans: |
        Service <app> 设置了 `clusterIP: None`，后面有 <copies> 个就绪的 Pod。某个 Pod 解析这个 Service 的域名。

        ? 会得到几个地址？
    run: kubectl exec client -- nslookup <app>.default.svc.cluster.local
    answer: {count: "kubectl exec client -- nslookup <app>.default.svc.cluster.local | grep 'Address: 10.244'"}
    wrong:
      - answer: 1
        because:
          en: "A regular Service resolves to one address, its cluster IP. This Service doesn't have one."
          zh-Hans: 普通 Service 才返回一个地址，也就是 ClusterIP；这个 Service 没有。
      - answer: 0
        because:
          en: "`None` means that the Service has no virtual IP. Its name resolves to the pods instead."
          zh-Hans: "`None` 表示 Service 没有虚拟 IP，域名直接解析到各个 Pod。"
    explain:
      en: "A *headless* Service has no virtual IP. DNS returns the ready pods' addresses, and the client chooses one. StatefulSets use this to make individual replicas addressable."
      zh-Hans: "这是 *Headless Service*：没有虚拟 IP，DNS 直接返回就绪 Pod 的地址，由客户端自己选择。StatefulSet 就靠它让客户端访问特定的副本。"

  - id: local-policy
    step: door
    world:
      nodes: 3
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <app>, labels: {app: <app>}}, spec: {nodeName: "node-<k>", containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {type: NodePort, externalTrafficPolicy: <policy>, selector: {app: <app>}, ports: [{port: 80, nodePort: 30080}]}}
    vars: {app: [shop, cart, blog], k: [1, 2, 3], policy: [Local, Cluster]}
    form: number
    fails:
      - on lan sh -c 'for i in 11 12 13; do curl -s -m 2 http://192.168.56.$i:30080 | grep title; done'
    ask:
      en: |
        A NodePort Service has one pod and `externalTrafficPolicy: <policy>`. From outside the cluster, you try port 30080 on each of the three nodes.

        ? How many nodes return the page?
      zh-Hans: |
        一个 NodePort 类型的 Service 设置了 `externalTrafficPolicy: <policy>`，后面只有一个 Pod。集群有 3 个节点，你从集群外逐个访问它们的 30080 端口。

        ? 有几个节点能返回网页？
    run: "on lan sh -c 'for i in 11 12 13; do curl -s -m 2 http://192.168.56.$i:30080 | grep title; done'"
    answer: {count: "on lan sh -c 'for i in 11 12 13; do curl -s -m 2 http://192.168.56.$i:30080 | grep title; done'"}
    wrong: [0, 2]
    explain:
      en: "With `Cluster`, the default, every node forwards to any ready pod, and SNAT hides the client's IP. With `Local`, a node forwards only to its own pods, and the client's IP is preserved."
      zh-Hans: "默认的 `Cluster` 策略下，每个节点都能转发给任意就绪的 Pod，但 SNAT 会隐藏客户端 IP。`Local` 策略下，节点只转发给本节点的 Pod，并保留客户端 IP。"

  - id: way-through-a-service
    step: packet
    world:
      nodes: 2
      age: 60
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: <app>, labels: {app: <app>}}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {clusterIP: 10.96.7.7, selector: {app: <app>}, ports: [{port: 80}]}}
    vars: {app: [shop, cart, blog]}
    form: order
    ask:
      en: "The pod client on node-1 connects to the Service <app>, whose only pod runs on node-2. Put these events in order."
      zh-Hans: node-1 上的 client 访问 Service <app>，它唯一的 Pod 在 node-2 上。请按发生的先后排序。
    listing: trace --list client svc/<app> TCP
    items:
      - {text: {en: "A packet for 10.96.7.7 leaves client.", zh-Hans: 目的地址为 10.96.7.7 的包离开 client。}, line: "*client/eth0 out 10.96.7.7"}
      - {text: {en: "node-1 forwards it with the pod's IP as the destination.", zh-Hans: node-1 把目的地址换成 Pod 的地址，再发出去。}, line: node-1/flannel.1 out 10.244.1.2}
      - {text: {en: "The pod receives it.", zh-Hans: Pod 收到这个包。}, line: "*<app>/eth0 in 10.244.1.2"}
      - {text: {en: "A reply from 10.96.7.7 reaches client.", zh-Hans: "client 收到来自 10.96.7.7 的回包。"}, line: "*client/eth0 in 10.96.7.7"}
    explain:
      en: "The client's node performs DNAT, and conntrack reverses it on the reply. node-2 never sees 10.96.7.7, and the packet doesn't pass through kube-proxy."
      zh-Hans: "客户端所在的节点做 DNAT，回包再由 conntrack 还原。node-2 看不到 10.96.7.7，数据包也不经过 kube-proxy。"

  - id: name-server
    step: names
    study: {lesson: dns-and-network-policy, step: scene}
    world: {nodes: 2, age: 60, objects: [dns.yaml], lines: [kubectl create namespace <ns>, "kubectl run <pod> -n <ns> --image=busybox:1.36 -- sleep 100000"]}
    vars: {pod: [ann, bob, cem], ns: [dev, test, stage]}
    form: word
    ask:
      en: |
        The pod <pod> runs in the namespace <ns>. It looks up the short name `db`.

        ? Which fully qualified name does its resolver try first?
      zh-Hans: |
        Pod <pod> 在命名空间 <ns> 中运行，要解析短域名 `db`。

        ? 首先尝试的完整域名是什么？
    answer: {output: "echo db.$(kubectl exec -n <ns> <pod> -- cat /etc/resolv.conf | grep search | cut -d' ' -f2)"}
    wrong:
      - answer: db.default.svc.cluster.local
        because:
          en: "That's what a pod in the namespace default would try."
          zh-Hans: default 命名空间里的 Pod 才会先尝试这个域名。
      - db.<ns>
    hints:
      - en: "`kubectl exec -n <ns> <pod> -- cat /etc/resolv.conf` shows the search domains."
        zh-Hans: "`kubectl exec -n <ns> <pod> -- cat /etc/resolv.conf` 可以看到搜索域。"
    explain:
      en: "The kubelet writes the search domains to the pod's /etc/resolv.conf, starting with the pod's own namespace. That's why the same manifest finds a different `db` in each namespace."
      zh-Hans: kubelet 会把搜索域写进每个 Pod 的 /etc/resolv.conf，自己的命名空间排在最前。所以同一份清单放在不同的命名空间，找到的是各自的 `db`。

  - id: another-name
    step: open
    study: {step: expose}
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
        - kubectl expose deployment <app> --port=80
    vars: {app: [shop, cart, blog], name: [front, edge, public]}
    ask:
      en: |
        The pods of the Deployment <app> listen on port 80. Make them reachable on port 8080 of a second Service, named <name>. Leave the Service <app> unchanged.
      zh-Hans: |
        Deployment <app> 的 Pod 监听 80 端口。请再创建一个名为 <name> 的 Service，通过 8080 端口访问这些 Pod。原来的 Service <app> 保持不变。
    marks:
      - words: {en: "<name> forwards to port 80 on both pods, and <app> is unchanged", zh-Hans: "<name> 转发到两个 Pod 的 80 端口，<app> 保持不变"}
        when: [{backends: service/<name>, matches: {$count: 2, $every: {ports: [80]}}}, {object: svc/<app>, path: ".spec.ports[0].port", equals: 80}]
      - words: {en: "The pods respond on the Service's port 8080", zh-Hans: "通过 Service 的 8080 端口能访问 Pod"}
        when: [{object: svc/<name>, path: ".spec.ports[0].port", equals: 8080}, {output: "on node-1 curl -s -m 2 $(kubectl get service <name> -o jsonpath={.spec.clusterIP}):8080", contains: Welcome to nginx}]
    solution: kubectl expose deployment <app> --name=<name> --port=8080 --target-port=80
    others:
      - ["kubectl create service clusterip <name> --tcp=8080:80", kubectl set selector service <name> app=<app>]
    attempts:
      - {lines: kubectl expose deployment <app> --name=<name> --port=8080, earns: 0}
      - {lines: "kubectl create service clusterip <name> --tcp=8080:80", earns: 0}
      - {lines: kubectl expose deployment <app> --name=<name> --port=8080 --target-port=80 --protocol=UDP, earns: 50}
    explain:
      en: "Several Services can select the same pods. `kubectl expose` copies the Deployment's selector, while `kubectl create service` derives one from the Service's name."
      zh-Hans: 多个 Service 可以选择同一组 Pod。`kubectl expose` 的选择器来自 Deployment；`kubectl create service` 则根据 Service 的名称生成选择器。
