# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  address:
    "Only node-2, where the pods run.": [the node with the pods, node-2, 有 Pod 的那台, 就node-2有, node-2 上有, 在Pod所在的那台机器上]
    Both nodes.: [every node, every node has it, 所有节点, 两个都有, 每个节点都有]
    Neither node.:
      [it's virtual, no interface has it, only in iptables, it's just a rule, none, no node has it, 不在任何节点上, 只是规则, 都没有, 哪个都没有,
       哪个节点都没有, 都没有，是虚拟 IP]
  packet/sent:
    "node-1, where client sends the request.":
      [the source node, the local node, the client's node, the sender's node, the first one it leaves, the originating node, 发起请求的节点, 本节点,
       客户端所在节点, 发送方, 源节点, 出发的节点, 客户端那边, 在发请求的那个节点上, 在客户端那边就改掉了]
    "node-2, where the web pods receive it.":
      [the destination node, the pod's node, the receiving node, on arrival, the node with the web pods, pod 所在节点, 目标节点, 接收方, 节点 2,
       web 那个节点, 在 node-2 上]
  packet/reply:
    The pod's IP address.: [the real pod ip, the backend's ip, the pod's own address, it sees the pod's address, 后端的 ip, Pod 自己的地址]
    The cluster IP.:
      [the service's ip, the virtual ip, "10.96.7.7", translated back to the service ip, the one it dialed, the address it connected to,
       the nat gets reversed so it should be the service address, 会被改回Service的地址]
    node-1's IP address.: [the node's ip]
  shares:
    "Exactly 50 each, in turn.":
      [round robin, "50/50", evenly, equally, half and half, exactly 50/50, 轮询, 一半一半, 平均分, 一个一个轮着来, 轮着来, 五五开, 平均分，每个50,
       一人一半，正好 50]
    "Unevenly, at random.":
      [by probability, "roughly even, not exact", not exactly equal, coin flip, randomly, roughly even but not exact, 概率, 差不多，不完全平均,
       差不多但不精确, 看运气, 随机的, 不均匀, 差不多但不会完全平均]
    "All to the first pod, until it's busy.": [all to one pod, 全给一个]
  kube-proxy:
    It fails.:
      [can't connect, connection refused, not found, it's down, doesn't work, it errors, connection error, it fails because kube-proxy is gone,
       连不上, 代理没了就连不上了]
    It succeeds.:
      ["200", gets a reply, gets the page, nothing changes, not blocked, it connects, the rules are still there, the rules stay in the kernel, works,
       it still goes through, "it goes through, the rules are in the kernel", 没问题, 还能通, 照样成功]
  ready/failing:
    About a quarter.:
      [an equal share, its fair share, same as the others, one in four, one pod in four, a fourth, the same share as everyone, 和其他几个平分,
       和其他一样, 平均分, 跟别人一样多]
    "All of them, because it's closest.":
      ["all, it's on the same node", all the traffic, prefers the local pod, "100%", every single one, it gets everything since it's local, 就近,
       优先本节点, 全给它, 全都发给 slow]
  nobody/unlisted:
    "An error page, with HTTP status 503.": [返回 503]
    "A long wait, then a timeout.":
      [it hangs, dropped, waits forever, it just hangs for ages, 卡着没反应, 一直转圈, 没人应答, 超时, 一直卡着直到超时, 会一直卡着没反应]
    An immediate connection failure.:
      [connection refused, rejected, can't connect, rst, fails fast, refused right away, fails right away, 连接被拒绝, 直接拒绝, 秒失败, 马上失败]
  ping:
    "Yes, from a pod.": [gets a reply, 会有回应, 会, 能通, 能 ping 通]
    No.:
      [it times out, packet loss, no reply, nothing answers, icmp isn't forwarded, ping won't work, "no, it's a virtual ip",
       "nope, only tcp ports are forwarded", 丢包, 没反应, 没人回, 只转发端口, 不能, ping 不通, 不会，ClusterIP 是虚拟的,
       虚拟 IP 只转发端口，ping 应该没反应]
  two-versions:
    None yet.: [no traffic, zero, "0%", nothing, not any, still all to blue, 分不到, 没有流量, 还轮不到它, 还是全走 blue, 一点都没有]
    About a quarter.: [an equal share, its fair share, same as the others, one in four, a quarter or so, 和其他几个平分, 和其他一样, 平均分]
    About half.: [half each, 对半分, 两边对半分, 两个对半分, 五五开]
  names:
    "Yes, as http://cart.": [the short name works, "yes, just cart", 直接写 cart, 短名字就行, 能，直接用 cart, 直接写 cart 应该就可以]
    Only by a longer name.:
      [the full name, name with the namespace, the fqdn, needs the namespace, add the namespace, cart.shop, cart.shop.svc,
       cart.shop.svc.cluster.local, "yes, but with the namespace", "yes, with the full name", only with the full name, 完整域名, 全名, 带命名空间,
       加命名空间后缀, 得写全, 能，但要带命名空间, 得用完整域名, 要带上命名空间, 得在名字后面带上命名空间]
    "No, namespaces block traffic.":
      [namespaces are isolated, it's isolated in another namespace, 不同命名空间是隔开的，访问不了, 跨命名空间不通, 访问不了, 不能，被隔离了]
  environment:
    Yes.: [it gets injected, yes it gets added, 会自动注入]
    No.:
      [not until it restarts, only after a restart, set at startup, env is fixed at start, 不会更新, 启动时就定了, 要重启才有, 得重建 Pod 才有,
       重启后才有, 没有，得重启才有, 环境变量启动时就定了，不会更新, 不会，Pod 比 Service 先创建]
  door/arrived:
    Refuse the connection.: [connection reset, rst, connection refused, rejects it, drops it, 连不上, 直接拒绝]
    Forward it to node-2.:
      [forwards to the other node, forwards to a node with a pod, sends it to a pod, it still works, routes it to the pod, passes it on, proxies it,
       bounces it to node-2, hops to the other node, forwards it, sends it to node-2, passes it along to node-2, 转过去, 转到有 pod 的节点,
       交给有 Pod 的那个节点, 转给另一个节点, 转给 node-2, 转发到 node-2, 转发到有 Pod 的节点]

questions:
  who-is-served:
    ann bob: [ann and bob are ready, "ann and bob, cem isn't ready"]
  kinds-of-services:
    "ClusterIP, NodePort, LoadBalancer, ExternalName":
      ["inside is ClusterIP, port on every node is NodePort, cloud address is LoadBalancer, alias is ExternalName"]
  local-policy:
    "1": [only 1 of the 3 nodes]
  name-server:
    db.test.svc.cluster.local: [it tries db.test.svc.cluster.local first]
  crossing-namespaces:
    "<svc>": [the service name alone, 只写服务名]
    "<svc>.<ns>": [service dot namespace, 服务名在前命名空间在后]
    "<svc>.<ns>.svc.cluster.local": [the one with the cluster domain, 全限定域名]
    "<ns>.<svc>": [namespace dot service, 命名空间在前服务名在后]
    "<svc>.<ns>.svc": [the three-part name, 三段式的名字]
  two-ports:
    kubectl expose deployment <app> --port=<port> --target-port=80:
      [Service on <port> forwarding to 80, targetPort is 80, "<port> outside and 80 inside", 目标端口是 80, 对外 <port> 转到容器 80, 后端端口填 80]
    kubectl expose deployment <app> --port=80 --target-port=<port>:
      [Service on 80 forwarding to <port>, the Service port is 80, "80 outside and <port> inside", 服务端口是 80, 对外 80 转到容器 <port>,
       前端端口填 80]
    kubectl expose deployment <app> --port=<port>:
      [omit targetPort, only the port flag, let the target default, 省略目标端口, 只写 port 参数, 目标端口用默认值]

followUps:
  kube-proxy/1:
    Old and new connections both succeed: [everything keeps working, 都正常]
  debug-a-service/2:
    Nothing about the Service: [nothing at all, 什么都说明不了]
    That kube-proxy is down: [kube-proxy 挂了]
    That it has no endpoints: [no endpoints]
  headless-service/1:
    Two pod IPs: ["2 ips", the two ready pods, 两个 IP]
    Three pod IPs: [all three, 三个都返回]
    One virtual IP: [a single vip, 虚拟 IP]
    No records: [nothing]
