format: 1
lesson: load-balancers

worlds:
  exposed:
    nodes: 2
    cloud: true
    age: 5
    lines:
      - kubectl create deployment <app> --image=traefik/whoami:v1.11.0
      - kubectl expose deployment <app> --port=80 --type=LoadBalancer
      - sleep 20

questions:
  - id: lb-builds-on
    step: expose
    vars: {app: [shop, cart, blog]}
    world: exposed
    form: choices
    ask:
      en: You create the Service <app> with `--type=LoadBalancer` and otherwise default settings. Which of these does it have once the load balancer is ready?
      zh-Hans: 你用 `--type=LoadBalancer` 创建了 Service <app>，其余均为默认设置。负载均衡器创建好之后，这个 Service 会有下列哪几项？
    choices:
      - text: {en: A ClusterIP, zh-Hans: ClusterIP}
        when: [{object: service/<app>, path: .spec.clusterIP, contains: "10."}]
        right: true
        synonyms: [cluster IP]
      - text: {en: A node port, zh-Hans: 节点端口}
        when: [{object: service/<app>, path: ".spec.ports[0].nodePort", exists: true}]
        right: true
        synonyms: [node port]
      - text: {en: A load balancer address in its status, zh-Hans: status 中的负载均衡器地址}
        when: [{object: service/<app>, path: ".status.loadBalancer.ingress[0].ip", exists: true}]
        right: true
        synonyms: [load balancer address, external IP]
      - text: "`healthCheckNodePort`"
        when: [{object: service/<app>, path: .spec.healthCheckNodePort, exists: true}]
        synonyms: [health check node port]
    explain:
      en: "A LoadBalancer Service builds on ClusterIP and NodePort. It only gets a `healthCheckNodePort` with `externalTrafficPolicy: Local`."
      zh-Hans: "LoadBalancer 类型建立在 ClusterIP 和 NodePort 之上。只有设置了 `externalTrafficPolicy: Local`，才会分配 `healthCheckNodePort`。"

  - id: lb-provisioning-order
    step: address
    study: {step: manager}
    source: https://github.com/kubernetes/cloud-provider/blob/master/controllers/service/controller.go
    form: order
    ask:
      en: You create a LoadBalancer Service. Put these steps in order.
      zh-Hans: 你创建了一个 LoadBalancer Service。请按发生的先后排序。
    items:
      - text: {en: The API server allocates a ClusterIP and a node port, zh-Hans: API 服务器分配 ClusterIP 和节点端口}
        synonyms: [allocate, 分配]
      - text: {en: The service controller sees the new Service, zh-Hans: Service 控制器发现新的 Service}
        synonyms: [controller]
      - text: {en: The cloud provisions the load balancer, zh-Hans: 云平台创建负载均衡器}
        synonyms: [cloud]
      - text: {en: The address appears in the Service's status, zh-Hans: 地址出现在 Service 的 status 中}
        synonyms: [status, external IP]
    explain:
      en: The API server stores the Service immediately. The rest is asynchronous, which is why `EXTERNAL-IP` starts out as `<pending>`.
      zh-Hans: API 服务器会立即保存 Service，其余步骤都是异步的，所以 `EXTERNAL-IP` 一开始是 `<pending>`。

  - id: lb-manager-controllers
    step: manager
    source: https://kubernetes.io/docs/concepts/architecture/cloud-controller/
    form: choices
    ask:
      en: Which of these does the cloud controller manager do?
      zh-Hans: 下列哪些工作由云控制器管理器负责？
    choices:
      - {text: {en: Delete a Node whose VM no longer exists, zh-Hans: 虚拟机销毁后删除对应的 Node}, right: true, synonyms: [delete nodes, node cleanup, node lifecycle]}
      - {text: {en: Create cloud routes to the nodes' pod ranges, zh-Hans: 为各节点的 Pod 网段创建云上路由}, right: true, synonyms: [routes]}
      - {text: {en: Create load balancers for Services, zh-Hans: 为 Service 创建负载均衡器}, right: true, synonyms: [load balancers]}
      - {text: {en: Forward requests to pods, zh-Hans: 把请求转发给 Pod}, synonyms: [forward, proxy traffic]}
    explain:
      en: It runs the node, route and service controllers. They call the provider's API, and none of them carries traffic.
      zh-Hans: CCM 运行节点、路由和 Service 三个控制器。这些控制器只调用云厂商的 API，不转发流量。

  - id: lb-provider-id
    step: manager
    source: https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/node-v1/
    form: word
    ask:
      en: Which field in a Node's `spec` identifies its VM at the cloud provider?
      zh-Hans: Node 的 `spec` 中，哪个字段标识了对应的云上虚拟机？
    answer: providerID
    synonyms: [spec.providerID, .spec.providerID]
    wrong: [podCIDR, nodeName, externalID, instanceID]
    explain:
      en: The node controller sets `providerID` when it initializes the Node. On GKE it looks like `gce://PROJECT/ZONE/NAME`.
      zh-Hans: 节点控制器在初始化 Node 时设置 `providerID`。在 GKE 上，格式是 `gce://PROJECT/ZONE/NAME`。

  - id: lb-client-address
    step: local
    vars: {app: [shop, cart, blog]}
    world: exposed
    form: choice
    ask:
      en: The pods of <app> are behind a passthrough load balancer, but they log node addresses instead of client addresses. Which Service setting fixes that?
      zh-Hans: <app> 的 Pod 位于透传型负载均衡器之后，日志里记录的却是节点地址，而不是客户端地址。应该给 Service 加上哪项设置？
    reach: [{output: curl -s -m 2 203.0.113.10, contains: "RemoteAddr: 192.168.56.10"}]
    choices:
      - text: "`externalTrafficPolicy: Local`"
        run: kubectl patch service <app> -p '{"spec":{"externalTrafficPolicy":"Local"}}'
        right: true
        synonyms: [externalTrafficPolicy, external traffic policy, 外部流量策略]
      - text: "`internalTrafficPolicy: Local`"
        run: kubectl patch service <app> -p '{"spec":{"internalTrafficPolicy":"Local"}}'
        synonyms: [internalTrafficPolicy, internal traffic policy]
      - text: "`sessionAffinity: ClientIP`"
        run: kubectl patch service <app> -p '{"spec":{"sessionAffinity":"ClientIP"}}'
        synonyms: [sessionAffinity, session affinity, sticky, 会话保持]
    explain:
      en: With the external policy set to `Local`, a node forwards only to its own pods, so it doesn't need SNAT.
      zh-Hans: 外部流量策略设为 `Local` 后，节点只转发给本节点的 Pod，也就不需要 SNAT 了。

  - id: lb-health-status
    step: health-checks
    vars: {app: [shop, cart, blog]}
    world: exposed
    before:
      - kubectl patch service <app> -p '{"spec":{"externalTrafficPolicy":"Local","healthCheckNodePort":32000}}'
      - kubectl scale deployment <app> --replicas=0
    form: number
    ask:
      en: "The Service <app> has `externalTrafficPolicy: Local`. Which HTTP status does its `healthCheckNodePort` return on a node that runs none of its pods?"
      zh-Hans: "Service <app> 设置了 `externalTrafficPolicy: Local`。在没有运行其 Pod 的节点上，`healthCheckNodePort` 返回哪个 HTTP 状态码？"
    answer: {output: "curl -s -o /dev/null -w '%{http_code}' 192.168.56.11:32000"}
    wrong: [200, 404]
    explain:
      en: kube-proxy returns 503 when its node has no ready endpoint, so the load balancer stops sending connections there.
      zh-Hans: 本节点没有就绪的端点时，kube-proxy 返回 503，负载均衡器就不再把连接发给这个节点。

  - id: lb-uneven-share
    step: imbalance
    source: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
    vars: {many: [3, 4, 9]}
    form: number
    ask:
      en: "A Service has `externalTrafficPolicy: Local` and an unweighted load balancer. Node A runs one of its pods, node B runs <many>, and node C runs none. About what percentage of connections does the pod on node A get?"
      zh-Hans: "某个 Service 设置了 `externalTrafficPolicy: Local`，负载均衡器不加权。节点 A 上有 1 个 Pod，节点 B 上有 <many> 个，节点 C 上没有。节点 A 上的 Pod 大约分到百分之多少的连接？"
    answer: 50
    wrong:
      - answer: 33
        because: {en: "Node C fails the health check, so it gets no share.", zh-Hans: 节点 C 通不过健康检查，不参与分配。}
    explain:
      en: The load balancer splits connections between the two healthy nodes, regardless of how many pods each one runs.
      zh-Hans: 负载均衡器在两个健康的节点之间平分连接，与节点上的 Pod 数量无关。

  - id: lb-manager-down
    step: outage
    vars: {app: [shop, cart, blog]}
    world: exposed
    before: stop cloud-controller-manager
    run: [kubectl expose deployment <app> --name=new --port=80 --type=LoadBalancer, sleep 30]
    form: choices
    ask:
      en: The Service <app> has a working load balancer. The cloud controller manager goes down, and you then create another LoadBalancer Service. Which statements are true?
      zh-Hans: Service <app> 的负载均衡器工作正常。云控制器管理器宕机后，你又创建了一个 LoadBalancer Service。下列哪些说法正确？
    choices:
      - text: {en: <app> is still reachable through its load balancer, zh-Hans: <app> 仍能通过负载均衡器访问}
        when: [{output: curl -s -m 2 203.0.113.10, contains: Hostname}]
        right: true
        synonyms: ["<app> works", "<app> reachable", old one reachable, old one works, existing load balancer]
      - text: {en: The new Service gets a node port, zh-Hans: 新 Service 能分到节点端口}
        when: [{object: service/new, path: ".spec.ports[0].nodePort", exists: true}]
        right: true
        synonyms: [node port]
      - text: {en: The new Service gets an external IP, zh-Hans: 新 Service 能分到外部 IP}
        when: [{object: service/new, path: ".status.loadBalancer.ingress[0].ip", exists: true}]
        synonyms: [external IP]
    explain:
      en: Existing load balancers keep running in the cloud, and the API server allocates node ports. Only the external IP needs the cloud controller manager.
      zh-Hans: 已有的负载均衡器仍在云上运行，节点端口由 API 服务器分配。只有外部 IP 依赖云控制器管理器。

  - id: lb-forced-deletion
    lesson: controller-manager
    step: remove-finalizer
    source: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
    form: choice
    ask:
      en: The cloud controller manager is down, and a LoadBalancer Service is stuck in deletion. What do you risk by removing its finalizer by hand?
      zh-Hans: 云控制器管理器宕机，一个 LoadBalancer Service 卡在删除中。手动移除 finalizer 有什么风险？
    choices:
      - {text: {en: You pay for an orphaned load balancer, zh-Hans: 负载均衡器残留并计费}, right: true, synonyms: [orphan, leak, load balancer stays, load balancer left behind, "load balancer isn't deleted", cost, pay, bill, money, 计费, 收费, 扣费, 残留, 泄漏]}
      - {text: {en: The Service's pods are deleted too, zh-Hans: Service 后面的 Pod 也被删除}, synonyms: [pods deleted]}
      - {text: {en: The Service is recreated automatically, zh-Hans: Service 被自动重建}, synonyms: [recreated, comes back]}
    explain:
      en: The finalizer keeps the Service until its load balancer is deleted. Once the Service is gone, nothing tells a restarted controller to clean up.
      zh-Hans: finalizer 的作用是把 Service 保留到负载均衡器删除之后。Service 一旦消失，重启后的控制器就不知道还有资源要清理。

  - id: lb-without-cloud
    step: pending
    vars: {app: [shop, cart, blog]}
    world: {nodes: 1, age: 5, lines: ["kubectl create deployment <app> --image=nginx:1.27"]}
    run: [kubectl expose deployment <app> --port=80 --type=LoadBalancer, sleep 120]
    form: choice
    ask:
      en: A bare-metal cluster has no load balancer implementation. You expose <app> with `--type=LoadBalancer`. What do you find two minutes later?
      zh-Hans: 一个裸金属集群没有安装任何负载均衡器实现。你用 `--type=LoadBalancer` 暴露 <app>，两分钟后会看到什么？
    choices:
      - text: {en: "`EXTERNAL-IP` is `<pending>`, but the node port works", zh-Hans: "`EXTERNAL-IP` 是 `<pending>`，但节点端口可以访问"}
        when:
          - {output: kubectl get service <app>, contains: pending}
          - {output: "curl -s -m 2 192.168.56.11:$(kubectl get service <app> -o jsonpath={.spec.ports[0].nodePort})", contains: nginx}
        right: true
        synonyms: [pending, no external IP, node port works, stuck pending]
      - text: {en: The Service was rejected, zh-Hans: Service 创建失败}
        when: [{object: service/<app>, exists: false}]
        synonyms: [rejected, creation fails, error]
      - text: {en: A node's address has become the external IP, zh-Hans: 某个节点的地址成了外部 IP}
        when: [{object: service/<app>, path: ".status.loadBalancer.ingress[0].ip", exists: true}]
        synonyms: ["node's IP"]
    explain:
      en: Kubernetes doesn't include a load balancer. The Service behaves like a NodePort Service until something like MetalLB assigns it an address.
      zh-Hans: Kubernetes 本身不带负载均衡器。在 MetalLB 之类的组件分配地址之前，这个 Service 相当于 NodePort 类型。

  - id: lb-internal-how
    step: internal
    source: https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer
    form: choice
    ask:
      en: VMs in your VPC need a load-balanced address for a Service, and the internet must not reach it. What do you use?
      zh-Hans: VPC 内的虚拟机要通过负载均衡地址访问某个 Service，同时不能暴露到公网。应该怎么配置？
    choices:
      - {text: {en: "`type: LoadBalancer` with the provider's annotation", zh-Hans: "`type: LoadBalancer` 加上云厂商的注解"}, right: true, synonyms: [annotation, internal annotation on a LoadBalancer]}
      - {text: "`type: InternalLoadBalancer`", synonyms: [InternalLoadBalancer]}
      - {text: "`type: ClusterIP`", synonyms: [ClusterIP]}
      - {text: {en: "`type: LoadBalancer` with `internalTrafficPolicy: Local`", zh-Hans: "`type: LoadBalancer` 加上 `internalTrafficPolicy: Local`"}, synonyms: [internalTrafficPolicy, internal traffic policy]}
    explain:
      en: There is one LoadBalancer type, and a provider-specific annotation makes it internal. A ClusterIP only works inside the cluster.
      zh-Hans: LoadBalancer 类型只有一种，是否为内网由云厂商的注解决定。ClusterIP 只能在集群内访问。

  - id: lb-allowed-clients
    step: source-ranges
    source: https://kubernetes.io/docs/reference/kubernetes-api/service-resources/service-v1/
    vars: {host: [7, 20, 45]}
    form: choices
    ask:
      en: "A Service has `loadBalancerSourceRanges: [198.51.100.0/24, 192.0.2.<host>/32]`. Which clients can connect through its load balancer?"
      zh-Hans: "某个 Service 设置了 `loadBalancerSourceRanges: [198.51.100.0/24, 192.0.2.<host>/32]`。哪些客户端能通过负载均衡器访问？"
    choices:
      - {text: "198.51.100.200", right: true}
      - {text: "192.0.3.<host>"}
      - {text: "192.0.2.200"}
      - {text: "198.51.101.<host>"}
    explain:
      en: A client has to be in one of the ranges, and a `/32` is a single address. Connections from other clients time out.
      zh-Hans: 客户端必须属于其中某个网段，`/32` 表示单个地址。其他客户端的连接会超时。
