# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  manager/ensuring:
    The three shop pods.: [the pods, 直接到 Pod]
    The two nodes that run shop pods.: [两个节点]
    All three nodes.: [every node, 所有节点]
  source-ip/node-port:
    The customer's address.: [the client's ip, the original ip, the real client ip, 客户端的真实 IP]
    An address of this node.: [snat, 节点 IP]
  health-checks:
    About a third of them time out.: [some time out, some hang, some fail, 一部分连不上]
    All of them succeed.: [no impact, they all work, 都正常, 都能成功]
  imbalance:
    About half.: [half each, 对半分, 两边对半分, 两个对半分]
    About a quarter.: [an equal share, its fair share, same as the others, one in four, "25 percent", 和其他几个平分, 和其他一样, 平均分]
  outage:
    They lose access.: [it goes down, can't connect, the site goes down, 访问不了]
    Nothing changes.: [it's ignored, stays the same, no address, they don't notice, 照常访问, 没影响]
  source-ranges:
    An HTTP 403 response.: [forbidden, "403 错误"]
    A timeout.: [it hangs, dropped, waits forever, 卡着没反应]
    The usual response.:
      [it works, normal, "200", it connects, it's allowed, nothing changes, gets a response, works as usual, a normal response, 正常返回]

questions:
  lb-manager-controllers:
    "Create cloud routes to the nodes' pod ranges, Create load balancers for Services, Delete a Node whose VM no longer exists":
      [除了转发请求，其他都是]
    Delete a Node whose VM no longer exists: [removing nodes of terminated instances, 清理实例已释放的节点]
    Create cloud routes to the nodes' pod ranges: [programming the VPC routing table, 配置 VPC 路由表]
    Create load balancers for Services: [provisioning LBs, 开通 LB]
    Forward requests to pods: [relaying client traffic, 代理业务流量]
  lb-provider-id:
    providerid: [the provider ID field]
  lb-client-address:
    "externalTrafficPolicy: Local":
      [set the external traffic policy to Local, ETP Local, keep outside traffic on the receiving node, local endpoints only for outside traffic,
       ETP 设为 Local, 外来流量只给本节点 Pod, 外部请求不跨节点转发]
    "internalTrafficPolicy: Local":
      [ITP Local, keep in-cluster traffic on its node, local endpoints only for in-cluster traffic, ITP 设为 Local, 内部流量策略设为本地,
       集群内请求不跨节点转发]
    "sessionAffinity: ClientIP":
      [session persistence, pin each client to a pod, source IP stickiness, 会话亲和性, 粘性会话, 同一客户端固定到同一 Pod]
  lb-uneven-share:
    "50": [about half of them]
  lb-manager-down:
    "<app> is still reachable through its load balancer, The new Service gets a node port":
      ["the old one is still reachable and the new one gets a node port, but no external IP"]
    "<app> is still reachable through its load balancer": [the original LB keeps serving, 原有的 LB 照常工作]
    The new Service gets a node port: [a nodePort is still allocated, NodePort 照常分配]
    The new Service gets an external IP: [the new one receives a public address, 新服务拿到公网地址]
  lb-forced-deletion:
    You pay for an orphaned load balancer:
      [the load balancer is left behind and you keep paying, a dangling LB, ongoing cloud charges, nobody cleans up the LB, LB 成了孤儿资源,
       白白烧钱, 云上的 LB 没人回收]
    The Service's pods are deleted too:
      [后端 Pod 会被一起删掉, the backends get wiped, deletion cascades to the pods, losing the workload, 级联删除 Pod, 后端跟着没了,
       业务容器被连带清掉]
    The Service is recreated automatically:
      [the svc reappears, the Service respawns, the Service gets resurrected, 服务又冒出来, svc 自己复活, 服务会重新生成]
  lb-without-cloud:
    A node's address has become the external IP:
      [会拿节点的 IP 当外部 IP, it borrows a host's address, a worker's IP is shown as external, a machine's IP fills EXTERNAL-IP, 借用宿主机地址,
       外部地址显示为主机 IP, 用机器的 IP 顶上]
    "EXTERNAL-IP is <pending>, but the node port works":
      [it acts like a plain NodePort, no LB address but NodePort is usable, still awaiting an IP yet reachable by NodePort, 退化成 NodePort,
       外部地址一直等待但 NodePort 能用, 没有公网地址只能走 NodePort]
    The Service was rejected: [the API refuses it, admission denies it, the svc never gets created, 服务建不出来, 被 API 拒绝, 校验不通过]
  lb-builds-on:
    A ClusterIP: [an internal virtual IP, 集群内部虚拟 IP]
    A node port: [a traffic port on every host, 每台主机上的流量端口]
    A load balancer address in its status: [the LB's IP, 外部地址]
    healthCheckNodePort: [the health probe port, 健康检查端口]
  lb-internal-how:
    "type: LoadBalancer with the provider's annotation":
      [annotate the LB as private, a vendor-annotated LB, an LB annotated with the internal scheme, 给 LB 加内网注解, 用注解声明私网 LB,
       LB 配云平台的 annotation]
    "type: InternalLoadBalancer":
      [a dedicated internal Service type, a special type for private LBs, the built-in internal LB type, 专门的内网 LB 类型, 内置的私网负载均衡类型,
       type 直接写内部负载均衡器]
    "type: ClusterIP": [the default Service type, a plain in-cluster Service, the cluster's virtual IP, 默认的服务类型, 集群 IP, 普通的集群内服务]
    "type: LoadBalancer with internalTrafficPolicy: Local":
      [an LB with ITP Local, an LB with node-local internal routing, an LB with the in-cluster policy set to Local, LB 加内部流量策略,
       LB 的 ITP 设为 Local, 负载均衡器配内部流量本地策略]
  lb-allowed-clients:
    "198.51.100.200": [the client in 198.51.100.x, "198.51.100 网段的客户端"]
    "192.0.3.<host>": [the client in 192.0.3.x, "192.0.3 网段的客户端"]
    "192.0.2.200": [the client at 192.0.2.200, 来自 192.0.2.200 的客户端]
    "198.51.101.<host>": [the client in 198.51.101.x, "198.51.101 网段的客户端"]

followUps:
  load-balancer/1:
    A cluster IP and a node port: [both, clusterip and nodeport, 两个都有]
    "A cluster IP, but no node port": [only a cluster ip]
    Neither a cluster IP nor a node port: [neither, 都没有]
  load-balancer/2:
    The node forwards to a pod elsewhere: [转发到别的节点]
    The connection is refused: [connection reset, rst, refused, 拒绝连接]
  cloud-controller/1:
    Provisioning a load balancer for a new Service: [creating a new LB]
    Traffic through existing load balancers: [existing lb traffic, 已有的负载均衡]
    Provisioning a new disk through CSI: [new disks, 创建磁盘]
  external-traffic-policy/1:
    About 50%: [half of the traffic, 百分之五十]
    About 33%: [one third]
  external-traffic-policy/2:
    The traffic is dropped: [packets get dropped, 直接丢包]
    It goes to the nearest pod: [转给最近的]
    It's forwarded with SNAT: [snat and forward]
