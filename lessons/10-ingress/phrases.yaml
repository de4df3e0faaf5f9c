# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  rules:
    The cloud creates a load balancer for it.:
      [gets an external ip, gets an address, an LB is provisioned, a load balancer gets created, 分配公网 ip, 会创建一个负载均衡, 云上会建一个 LB,
       云上会给建一个 LB, 云会分配一个负载均衡器]
    kube-proxy writes rules for the hostnames.: [kube-proxy makes rules, kube-proxy sets up rules, 生成规则, kube-proxy 写规则]
    Nothing happens.:
      [it's ignored, stays the same, no address, "nothing, no controller", nothing, it just sits there, 没有控制器，没反应, 不会生效, 没装控制器,
       没变化, 没动静, 没反应, 什么都不会发生，没有控制器]
  controller/load-balancer:
    The same as tea.: [the tea service's, tea 的地址, tea 的那个]
    A new one of its own.:
      [a new load balancer, a different address, its own ip, a separate one, its own new address, 单独的, 独立的, 新分配一个, 分一个新 IP]
    The same as nginx.:
      [the controller's address, the ingress controller's ip, nginx's load balancer, shares nginx's, the controller's, nginx's, nginx's IP,
       控制器的地址, 共用 nginx 的, 跟 Ingress 控制器共用一个地址, nginx 的外部 IP, nginx 的地址, 用 nginx 的那个地址]
  host:
    The tea shop.:
      [tea.example, the tea shop page, the default route, the root path, the first rule, the tea site, 根路径, 第一条规则, 茶叶店的页面,
       会打开卖茶的那个]
    A 404 error page.:
      ["404", not found, default backend, an error, no rule matches, page not found, no host matches so not found, 报错, 找不到页面, 没有匹配的规则,
       出错的页面, 会报 404]
    The bookshop.: [books, books.example, the bookshop page, the books site, 书店首页]
  packet/nginx:
    To a pod's IP.:
      [the endpoints, bypasses the service, the backend, straight to the pod, skips the service, pod directly, directly to a pod ip,
       绕过 service 直接找后端, 直连 pod, 直接到 Pod, 不经过 Service, 直接连 Pod, 我记得它会绕过 Service 直接找后端]
    To the cluster IP.:
      [the service's ip, the virtual ip, "10.96.7.7", the service, service 的 ip, 连 Service, 连 clusterip, Service 的 ClusterIP,
       Service 的 cluster IP]
  behind/deleted:
    "200 OK": [it works, normal, the page, still works, it works fine, 照常, 正常返回 200]
    "404 Not Found": [no route matches, not found, page not found, I'd guess a 404 error, 找不到, 找不到页面, 返回404]
    "503 Service Temporarily Unavailable": [unavailable, no backend, no endpoints, service unavailable, service unavaliable, 服务不可用, 返回 503]
  prefix:
    The cart.: [the cart service, "cart, the prefix matches", it starts with /cart so cart, 购物车, 前缀匹配到 cart, 给 cart, 转给 cart]
    The tea shop.:
      [tea.example, the tea shop page, the default route, the root path, falls through to tea, the catch-all, it goes to tea,
       "tea, because the prefix matches whole segments", 根路径, 走 tea, 按路径段匹配的，所以还是走 tea]
    "Neither, so nginx returns 404.": [a 404, 都不匹配]
  tls:
    The tea shop's.: [tea.example, the tea shop page, tea's certificate, tea, 茶店的证书, 茶叶店那张]
    The bookshop's.: [books, books.example, the bookshop page, the books certificate, the books one, 书店的证书, 按 Host 选, 拿到的是 books 那张]
    Neither.:
      [the default certificate, a fake certificate, self-signed, nginx's own, a placeholder, a dummy certificate, the default cert,
       "neither, the default one", nginx's fake certificate, 自签名, 假证书, nginx 自带的, 默认证书, 两个都不是]
  gateway/programmed:
    One of the shops.: [the tea shop, the bookshop, 随便一家店, 某个网店]
    "404 Not Found": [no route matches, not found, no route, not found since there's no route, 找不到, 没有路由, 没有路由所以 404]
    "503 Service Temporarily Unavailable": [unavailable, no backend, a 503 error, 服务不可用, 不可用]
  rewrite:
    "/v2": [只剩 /v2 了]
    "/v2/42": [the prefix is replaced, the prefix is swapped so /v2/42, 前缀被替换, cart 换成 v2, 收到 /v2/42, 变成 /v2/42]
    "/v2/cart/42": [the whole path with v2 in front, 变成 /v2/cart/42]

questions:
  without-a-controller:
    An ingress controller:
      [you need an ingress controller, something like Traefik, nothing implements the Ingress, a reverse proxy that reads the rules,
       没装 Traefik 之类的, 没有组件实现这些规则, 缺入口控制器]
    A restart of kube-proxy:
      [bounce kube-proxy, reboot the service proxy, recycle the kube-proxy pods, 重新拉起 kube-proxy, 把节点的服务代理重启, 重建 kube-proxy 的 Pod]
    A LoadBalancer Service for <app>:
      [the app needs its own LB, an LB svc for the backend, expose the app through a cloud LB, 应用缺负载均衡服务, 后端服务要改成 LB, 给业务配个 LB]
    A certificate: [an SSL cert, the HTTPS cert, an X.509 key pair, 没配 SSL, 缺 HTTPS 证书, 少了 cert]
  nobody-behind:
    "503": [没有后端了，返回 503]
  unknown-host:
    "404": [you get a 404 Not Found from the default backend]
  rule-by-command:
    "kubectl create ingress extra --rule='<app>.example/<other>*=<app>:80'":
      [不带 class 的那条, omit the class flag, leave ingressClassName unset, the classless one, 省略类名, 不指定 IngressClass, 只带通配符不写类]
    "kubectl create ingress extra --class=nginx --rule='<app>.example/<other>*=<app>:80'":
      [class plus asterisk, nginx class with Prefix matching, both the star and the class, 指定类并用前缀匹配, 类名和通配符都带, nginx 类加 Prefix]
    "kubectl create ingress extra --class=nginx --rule='<app>.example/<other>=<app>:80'":
      [the Exact path type, without the asterisk, class but no star, 精确匹配那条, 不加通配符, 只指定类不写通配]
  way-of-a-request:
    "The cloud load balancer, The ingress controller's pod, One of the <app> pods": [先到负载均衡器，再到 Ingress 控制器，最后到业务 Pod]
  what-it-means:
    "No rule matches: check the class, host and path, No ready endpoints: check the Service, its port and the pods, The TLS Secret is missing or in another namespace":
      ["404 means no rule matches; 503 means no ready endpoints; fake certificate means the TLS secret is missing"]
  recommended-today:
    "It still works for now, but it will be removed in the next release.":
      [it's deprecated and going to be removed soon, it's going away soon, it gets dropped next version, about to be sunset, 即将下线, 下一版就删,
       很快会被砍掉]
    "It's supported, but new features go only into Gateway API.":
      [maintenance mode, here to stay but not evolving, maintained but no longer extended, 只维护不演进, 进入维护模式, 会保留但不再扩展]
    Ingresses can no longer be changed.:
      [existing Ingress objects are locked, you can't edit your Ingresses, updates to my rules are refused, 现有对象被锁定, 建好的规则不让编辑,
       更新 Ingress 会被拒绝]
  below-a-prefix:
    "/<path>": [the exact prefix itself, 前缀本身]
    "/<path>/7": [the one ending in 7, 以 7 结尾的]
    "/<path>s": [the plural one, 多了个 s 的]
    "/": [the site root, 根路径]
    "/<path>/7/reviews": [the reviews page, 评论页]
    "/<path>/": [the prefix with a trailing slash, 前缀末尾带斜杠的]
  wildcard-host:
    www.<shop>.example: [the single-label subdomain, 只多一层的子域名]
    "<shop>.example": [the naked domain, 主域名本身]
    a.www.<shop>.example: [the nested subdomain, 多层子域名]
  header-rule-wins:
    To preview: [the canary backend, the more specific match wins, the header match takes precedence, 金丝雀版本, 走预览版, 更具体的规则优先]
    To stable: [the catch-all backend, the earlier rule wins, the unconditional rule takes it, 走稳定版, 兜底规则接走, 先写的规则优先]
    Half to each backend: [fifty-fifty, evenly distributed, round robin between them, 五五开, 两边轮询, 平均分配]

followUps:
  ingress/1:
    "It's stored, and nothing routes traffic": [it's saved but does nothing, accepted but no traffic is routed]
    It's rejected until a controller is installed: [会被拒绝]
    "It's stored, and kube-proxy routes traffic": [kube-proxy handles it, kube-proxy 来转发]
  ingress-errors/1:
    A 503 response: [返回 503]
    A 404 response: [not found]
    A refused connection: [connection reset, rst]
  ingress-or-gateway/1:
    A match in an HTTPRoute: [httproute, use an HTTPRoute match, 用 httproute]
    A rule in an Ingress's spec: [an ingress rule, ingress 规则]
    A listener on a Gateway: [gateway listener]
