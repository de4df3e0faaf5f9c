# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  lookup/sent:
    The office's DNS server.: [the upstream one, the office one, the corporate DNS server, 上游, 办公网的, 公司的 DNS, 办公室的 DNS]
    "The cluster's server, CoreDNS.":
      [the cluster one, "10.96.0.10", coredns, 集群里的, 集群的 DNS, 交给集群的 DNS, 先到 CoreDNS, 交给 coredns, 发给集群内部的 DNS]
  dns-policy:
    Both names.: [both resolve, both of them, 都能, 都可以解析]
    "Only the outside name, example.com.":
      [external example.com, the external name, the external one, the internet name, "example.com works, the cluster name doesn't", example.com,
       example.com only, just example.com, only the outside one, just the external one, it falls back to the node's dns so external only, 外网域名,
       外面的能，集群里的不能, example.com 可以，集群域名不行, 只有外网域名, 只能解析 example.com, 只能解析外网的 example.com]
    Neither name.: [none, 都不行, 都解析不了]
  edit:
    Immediately.: [doesn't wait, 改完就生效]
    In a minute or two.:
      [a minute or two, after a minute, after a while, when it reloads, after a minute or two, after a couple of minutes,
       in a couple of minutes when it reloads, 一两分钟, 热加载，要等一会, 几十秒, 两分钟左右, 要等配置同步过去，大概一分多钟]
    Only after a restart of CoreDNS.:
      [after a restart, you have to restart coredns, you need to restart coredns, you have to restart the pods, 重建 Pod 才行, 重启之后, 要重启才行]
  hosts/started:
    Both names.: [both will work, 都可以, 都能解析]
    Only the nas name.:
      ["nas works, api doesn't work", the office name, nas, "nas works, api breaks", cluster names break, only the nas one,
       no fallthrough so i guess nas works and api breaks, nas 能，api 不能, nas 可以，api 挂了, 集群域名解析不了]
    Only the api name.:
      ["api works, nas doesn't work", the cluster name, the service name, api, "api works, nas breaks", api 能，nas 不能, nas 不行，api 可以]
  typo/started:
    Skip the bad line and become ready.:
      [starts fine, it runs, becomes ready, it ignores the line, ignores the bad line, 照常启动, 忽略那行, 跳过那行, 忽略那一行]
    "Fail to start, and exit with an error.":
      [crashes, fails to start, never ready, dies on the bad config, errors out, CrashLoopBackOff, 报错, 起不来, 启动失败, 直接崩溃,
       配置解析出错，直接崩了]
  plugin:
    The request is blocked and times out.: [it hangs, dropped, waits forever, it's blocked, 卡着没反应, 不通, 连不上, 超时, 会被拦住]
    kubectl apply fails with an error.: [the policy is rejected, apply 不上去, 策略创建失败, 策略被拒绝]
    The request succeeds.:
      ["200", gets a reply, gets the page, nothing changes, not blocked, it connects, the policy does nothing, the policy is ignored,
       flannel doesn't enforce it, still works, goes through, "it still works, flannel doesn't enforce policies", flannel 不支持策略, 策略不生效,
       策略是摆设, 能通, 照样能通, 能访问，flannel 不支持策略, flannel 不支持策略，照样能访问]
  ports/sent:
    "It works, and gets the page.":
      [it works, normal, "200", it connects, it's allowed, nothing changes, gets a response, it should load the page fine, 能正常访问]
    The connection is refused.: [connection reset, rst, refused, 拒绝连接]
    It times out.:
      [it hangs, dropped, waits forever, blocked by the policy, packets get dropped, 卡着没反应, 包被丢了一直卡着, 包被丢了, 被策略挡住, 卡住没响应]
  peers:
    Only web.: [web and nobody else, 只有 web 能, 只有 web 能访问]
    web and batch.: [batch and web, batch as well as web]
    web and preview.: [preview and web]
    All three.: [everyone, all of them, 谁都能, 都能, 三个都行]
  egress/applied:
    Both.: [both work, they both go through, 都成功, 都能成功]
    Only the one by IP address.:
      ["the ip works, the name doesn't work", dns fails, "the ip works, the name fails", "the ip works, the name doesn't resolve", dns is blocked,
       only by ip, the IP works but the name doesn't, IP 能通，域名不行, DNS 被挡了, 域名解析不了，IP 可以, IP 可以, IP 那个, 只有 IP 那个]
    Only the one by name.: ["the name works, the ip doesn't work", "the name works, the ip fails", the name one, 域名的通，IP 不通]
    Neither.: [none, 全被拦, 都失败, 都不通]

questions:
  port-in-a-policy:
    "The target port, 80":
      [the pod's port, the containerPort, the port after DNAT, the one the app listens on,
       Pod 的端口, 容器端口, DNAT 之后的端口, 后端实际监听的端口]
    "The Service port, <port>": [the one clients dial, the port before DNAT, the svc's front port, 客户端访问的端口, DNAT 之前的端口, 服务对外的端口]
  dns-rule-without-protocol:
    The connection is refused:
      [connection reset, rst, ECONNREFUSED, the server rejects the handshake, TCP is actively rejected, 对端拒连, 握手被重置, 收到 RST 包]
    It gets the page: ["200 OK", the request goes through, a normal response, 能正常访问, 返回 200, 请求能通]
    The DNS lookup fails: [could not resolve host, UDP 53 is blocked, name resolution times out, 域名解析超时, UDP 53 被拦, 找不到主机名]
  policy-types-omitted:
    Both directions: [ingress and egress, inbound and outbound, incoming as well as outgoing, traffic in and out, 进出都限制, 双向, 入站加出站]
    Only outgoing: [just outbound, egress alone, just what the pods send, 仅出方向, 只管往外发的, 只限制出口流量]
    Neither direction: [nothing is blocked, it has no effect, all traffic stays open, 进出都不限, 策略不起作用, 全部放行]
  without-coredns:
    To a Service's full name: [the fully qualified svc name, 服务的全限定名]
    To example.com: [a public domain, 公网域名]
    To a cluster IP: [the Service's VIP, 服务的虚拟 IP]
    To a pod IP: [straight to a pod's address, 直连 Pod 地址]
  dns-on-the-host-network:
    ClusterFirst:
      [plain cluster first, regular ClusterFirst, ClusterFirst without the suffix, 普通的集群优先, 不带后缀的 ClusterFirst, 常规 ClusterFirst]
    Default:
      [inherit the node's resolver, the policy named Default, use the host's resolv.conf, 继承节点的 DNS, 名叫 Default 的策略, 沿用宿主机的解析配置]
    ClusterFirstWithHostNet:
      [cluster first with host network, the WithHostNet variant, the host-network version of ClusterFirst, 带 HostNet 的那个, 主机网络版的集群优先,
       加 WithHostNet 后缀]
  hosts-without-fallthrough:
    Only the new name:
      [just the hosts entry, nothing but the custom record, the corp host alone, 仅 hosts 里的记录, 只剩自定义域名, 就刚加的那条能解析]
    Only Service names:
      [just the cluster.local records, nothing but Services, the svc records alone, 仅集群内的服务, 只剩 svc 域名, 就 cluster.local 能解析]
    Both: [the custom record and Services alike, the hosts entry plus svc names, either kind works, 两种都行, 新域名和服务名都通, 全能解析]
  corefile-syntax-error:
    It serves the old configuration:
      [it sticks with the last good config, the bad edit is ignored, reload fails but DNS is fine, 沿用原来的配置, 错误改动被忽略,
       热加载失败但解析照常]
    It's in CrashLoopBackOff: [it restarts endlessly, the pods keep dying, a crash loop, 反复重启, 进程不停挂掉, Pod 起不来]
    It returns SERVFAIL for every name:
      [all lookups get server failure, it's up but every query errors, it answers everything with an error, 所有查询都返回错误, 活着但解析全失败,
       一律回服务器失败]
  both-ends-must-allow:
    Only ingress to api:
      [just inbound on the server, the receiving side alone, just api's incoming traffic, 仅放行服务端入站, 只开接收方, 开 api 的入方向就够]
    Only egress from client:
      [just outbound on the caller, the sending side alone, just client's outgoing traffic, 仅放行客户端出站, 只开发起方, 开 client 的出方向就够]
    Both of those directions:
      [client egress plus api ingress, a rule at each end, outbound and inbound, 两头都要放行, 客户端出站加服务端入站, 一出一入各一条]

followUps:
  dns-policy-of-a-pod/1:
    Service names stop resolving: [it can't resolve services, 解析不了 Service]
    Nothing changes: [it's ignored, stays the same, no address, nothing, 没区别]
  isolate-a-namespace/1:
    Those that match either selector: [either one, 满足任意一个]
    Those that match both selectors: [must match both]
