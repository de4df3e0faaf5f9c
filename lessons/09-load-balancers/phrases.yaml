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
  lb-provider-id:
    providerid: [the provider ID field]
  lb-client-address:
    "externalTrafficPolicy: Local": [set the external traffic policy to Local]
  lb-uneven-share:
    "50": [about half of them]
  lb-manager-down:
    "<app> is still reachable through its load balancer, The new Service gets a node port":
      ["the old one is still reachable and the new one gets a node port, but no external IP"]
  lb-forced-deletion:
    You pay for an orphaned load balancer: [the load balancer is left behind and you keep paying]
    The Service's pods are deleted too: [后端 Pod 会被一起删掉]
  lb-without-cloud:
    A node's address has become the external IP: [会拿节点的 IP 当外部 IP]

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
