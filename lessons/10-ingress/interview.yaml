format: 1

worlds:
  no-controller:
    nodes: 2
    cloud: true
    age: 30
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=2", "kubectl expose deployment shop --port=80", "kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80'"]

questions:
  - id: ingress
    lesson: ingress
    step: rules
    topics: [ingress]
    ask: {en: "What is an Ingress?", zh-Hans: "什么是 Ingress？"}
    answer:
      en: "It's an API object with layer 7 routing rules: requests for this host and path go to that Service, optionally with TLS termination. The object does nothing by itself. You need an ingress controller, which watches Ingresses and configures a reverse proxy or a cloud load balancer, and the IngressClass says which controller is responsible. The benefit is that many applications share one address instead of each paying for its own load balancer."
      zh-Hans: "Ingress 是定义七层路由规则的对象，按域名和路径把请求转给 Service，还可以配置 TLS 终止。对象本身不起作用，需要 Ingress 控制器监听规则，再去配置反向代理或云负载均衡器；由哪个控制器处理，取决于 IngressClass。好处是多个应用共用一个入口，不必各买一个负载均衡器。"
    points:
      - en: It routes HTTP by host and path.
        zh-Hans: 按域名和路径转发 HTTP 请求
      - en: It needs an ingress controller.
        zh-Hans: 需要安装 Ingress 控制器
      - en: The controller configures a proxy, which carries the traffic.
        zh-Hans: 控制器配置代理，由代理转发流量
      - en: Many applications share one address.
        zh-Hans: 多个应用共用一个地址
    followUps:
      - ask: {en: "You apply a valid Ingress in a cluster that has no ingress controller. What happens?", zh-Hans: "集群里没有 Ingress 控制器，你 apply 了一个合法的 Ingress。会怎样？"}
        right: {en: "It's stored, and nothing routes traffic", zh-Hans: "对象保存成功，但没有组件转发流量"}
        wrong:
          - {en: "It's rejected until a controller is installed", zh-Hans: "装好控制器之前，请求会被拒绝"}
          - {en: "It's stored, and kube-proxy routes traffic", zh-Hans: "对象保存成功，由 kube-proxy 转发流量"}
        explain: {en: "An Ingress is just a set of rules. It takes a controller to configure a proxy from them, and kube-proxy implements Services, not Ingresses.", zh-Hans: "Ingress 只是一组规则，要有控制器据此配置代理才会生效。kube-proxy 实现的是 Service，不处理 Ingress。"}
      - ask: {en: "How does outside traffic usually reach an ingress controller that runs as pods?", zh-Hans: "Ingress 控制器以 Pod 形式运行时，外部流量通常怎样到达控制器？"}
        step: controller
        right: {en: "Through a LoadBalancer or NodePort Service", zh-Hans: "通过 LoadBalancer 或 NodePort Service"}
        wrong:
          - {en: "Through a separate port that each Ingress opens", zh-Hans: "每个 Ingress 各自开放一个端口"}
          - {en: "Through the API server", zh-Hans: "通过 API 服务器"}
        explain: {en: "An Ingress doesn't replace Services. The controller is exposed once, and all the Ingresses share that address.", zh-Hans: "Ingress 并不取代 Service。控制器只需暴露一次，所有 Ingress 共用这个地址。"}
    next:
      ask: {en: "How would you expose a database?", zh-Hans: "那数据库怎么对外暴露？"}
      answer:
        en: "I'd avoid it if I could. The Ingress API covers HTTP and HTTPS, so for plain TCP I'd use an internal LoadBalancer Service, or a TCPRoute if our Gateway controller supports it."
        zh-Hans: "能不暴露就不暴露。Ingress API 面向 HTTP 和 HTTPS，普通的 TCP 服务我会用内网 LoadBalancer；如果 Gateway 控制器支持，也可以用 TCPRoute。"
    show:
      world: no-controller
      run:
        - "kubectl get ingress"
        - "kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml | tail -n 1"
        - "sleep 90"
        - "kubectl get ingress"
        - "on lan curl -s -H 'Host: shop.example' http://203.0.113.10 | grep title"
      words:
        en: "The Ingress had no address until a controller was installed."
        zh-Hans: "安装控制器之后，Ingress 才有了地址。"

  - id: ingress-errors
    lesson: ingress
    step: behind
    topics: [ingress]
    ask: {en: "One site behind an Ingress returns 404, and another returns 503. How do you debug them?", zh-Hans: "Ingress 后面的两个网站，一个返回 404，一个返回 503，分别怎么排查？"}
    answer:
      en: "With ingress-nginx, a 404 usually means that no rule matched, so I check ingressClassName, the host, and the path and its type. It can also come from the application, if it doesn't expect the path prefix. A 503 means that a rule matched, but the backend has no ready endpoints. I run `kubectl describe ingress`, then check the Service's name, port and selector, and the pods' readiness."
      zh-Hans: "以 ingress-nginx 为例，404 通常是没有匹配的规则，先看是否设置了 ingressClassName，再核对域名、路径和路径类型；也可能是应用不认路径前缀，自己返回了 404。503 是规则匹配了，但后端没有就绪的端点，我会先 describe Ingress，再查 Service 的名称、端口、选择器和 Pod 的就绪状态。"
    points:
      - en: For a 404, check the class, host and path.
        zh-Hans: 404：查 IngressClass、域名和路径
      - en: For a 503, check the Service, its port and pod readiness.
        zh-Hans: 503：查 Service、端口和就绪状态
      - en: "`kubectl describe ingress` lists each backend's endpoints."
        zh-Hans: "`kubectl describe ingress` 会列出各后端的端点"
    followUps:
      - ask: {en: "A site works behind ingress-nginx. You scale its Deployment to zero. What do clients get?", zh-Hans: "某网站通过 ingress-nginx 正常访问。把 Deployment 缩容到零后，客户端会得到什么？"}
        right: {en: "A 503 response", zh-Hans: "503 响应"}
        wrong:
          - {en: "A 404 response", zh-Hans: "404 响应"}
          - {en: "A refused connection", zh-Hans: "连接被拒绝"}
        explain: {en: "The proxy is up and the rule still matches, but the backend has no ready endpoints. A 404 would suggest that no rule matched.", zh-Hans: "代理还在，规则也能匹配，只是后端没有就绪的端点。404 通常表示没有规则匹配。"}
      - ask: {en: "An Ingress sends /api to a healthy app that serves only `/`. With no rewrite, what does a request for /api get?", zh-Hans: "Ingress 把 /api 转发给一个健康的应用，但应用只提供 `/`。没有配置重写时，请求 /api 会得到什么？"}
        step: prefix
        right: {en: "A 404 from the app", zh-Hans: "应用返回的 404"}
        wrong:
          - {en: "The app's home page", zh-Hans: "应用的首页"}
          - {en: "A 503 from the proxy", zh-Hans: "代理返回的 503"}
        explain: {en: "The proxy forwards the path unchanged. So a 404 doesn't always mean that no rule matched, and the app's log tells you which it is.", zh-Hans: "代理会原样转发路径。所以 404 不一定是没有规则匹配，看应用的日志就能区分。"}
    next:
      ask: {en: "What if there's no response at all?", zh-Hans: "如果完全没有响应呢？"}
      answer:
        en: "Then the request probably isn't reaching the proxy. I check whether the controller is running, whether its Service has an external address, and whether DNS points there."
        zh-Hans: "多半是请求没有到达代理。先看控制器是否在运行、它的 Service 有没有外部地址，再看域名是否解析到这个地址。"
    show:
      world: no-controller
      run:
        - "kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml | tail -n 1"
        - "sleep 90"
        - "on lan curl -si http://203.0.113.10 | head -n 1"
        - "kubectl scale deployment shop --replicas=0"
        - "on lan curl -si -H 'Host: shop.example' http://203.0.113.10 | head -n 1"
      words:
        en: "An unknown host gets a 404. The right host with no pods gets a 503."
        zh-Hans: "域名不匹配，返回 404；域名匹配但没有 Pod，返回 503。"

  - id: ingress-tls
    lesson: ingress
    step: tls
    topics: [ingress]
    ask: {en: "How does TLS work with an Ingress?", zh-Hans: "Ingress 如何处理 TLS？"}
    answer:
      en: "I put the certificate and key in a TLS Secret in the same namespace as the Ingress, and reference it under `spec.tls` with its hostnames. The proxy picks the certificate by SNI, terminates TLS, and by default forwards plain HTTP to the pods. If clients see the controller's default certificate, the Secret is usually missing or doesn't cover that host. In production, I let cert-manager issue and renew the certificates."
      zh-Hans: "把证书和私钥存入 TLS 类型的 Secret，与 Ingress 放在同一命名空间，再在 `spec.tls` 里引用并写明域名。代理根据 SNI 选择证书，完成 TLS 终止，默认用明文 HTTP 转发给 Pod。如果客户端拿到的是默认证书，通常是 Secret 不存在或域名不匹配。生产环境我会用 cert-manager 自动签发和续期。"
    points:
      - en: The Secret is in the Ingress's namespace.
        zh-Hans: Secret 与 Ingress 在同一命名空间
      - en: SNI selects the certificate.
        zh-Hans: 根据 SNI 选择证书
      - en: TLS terminates at the proxy.
        zh-Hans: TLS 在代理处终止
    followUps:
      - ask: {en: "An Ingress in the namespace `shop` names a TLS Secret. The controller runs in `ingress-nginx`. Where does the Secret go?", zh-Hans: "`shop` 命名空间里的 Ingress 引用了一个 TLS Secret，控制器运行在 `ingress-nginx` 命名空间。Secret 该放在哪里？"}
        step: stranger
        right: {en: "In `shop`, with the Ingress", zh-Hans: "放在 `shop`，和 Ingress 一起"}
        wrong:
          - {en: "In `ingress-nginx`, with the controller", zh-Hans: "放在 `ingress-nginx`，和控制器一起"}
          - {en: "In any namespace of the cluster", zh-Hans: "放在集群里任意一个命名空间都行"}
        explain: {en: "The name is looked up in the Ingress's own namespace. If the Secret is elsewhere, clients get the default certificate.", zh-Hans: "Secret 的名称在 Ingress 所在的命名空间里查找。放在别处，客户端拿到的就是默认证书。"}
      - ask: {en: "An Ingress has a `tls` section and no annotations. By default, which leg of a request is encrypted?", zh-Hans: "Ingress 配置了 `tls`，没有任何注解。默认情况下，哪一段链路是加密的？"}
        right: {en: "From the client to the proxy", zh-Hans: "从客户端到代理"}
        wrong:
          - {en: "From the client all the way to the pod", zh-Hans: "从客户端一直到 Pod"}
          - {en: "From the proxy to the backend pod", zh-Hans: "从代理到后端 Pod"}
        explain: {en: "The proxy terminates TLS and forwards plain HTTP. Encryption to the backend is a separate setting.", zh-Hans: "代理终止 TLS 后用明文 HTTP 转发。到后端的加密需要另外配置。"}
    next:
      ask: {en: "How does the application get the client's IP address?", zh-Hans: "应用如何获取客户端的真实 IP？"}
      answer:
        en: "From the X-Forwarded-For header, which it should trust only from the proxy. The load balancer in front has to preserve the address too, for example with `externalTrafficPolicy: Local` or the PROXY protocol."
        zh-Hans: "从 X-Forwarded-For 请求头获取，并且只信任代理传来的值。前面的负载均衡器也要保留源地址，比如使用 `externalTrafficPolicy: Local` 或 PROXY 协议。"
    show:
      world:
        nodes: 2
        cloud: true
        age: 5
        objects:
          - tls.yaml
        lines:
          - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml
          - sleep 90
      run:
        - "on lan curl -skv https://203.0.113.10 2>&1 | grep subject:"
      words:
        en: A request to an IP address sends no SNI name, so the proxy presents its default certificate.
        zh-Hans: 直接访问 IP 时没有 SNI，所以代理返回了默认证书。

  - id: canary-traffic
    lesson: ingress
    step: weights
    topics: [canary-releases]
    ask: {en: "How would you send 10% of your traffic to a new version?", zh-Hans: "灰度发布时，如何把 10% 的流量切给新版本？"}
    answer:
      en: "I run the new version as its own Deployment and Service, and split the traffic at layer 7. With Gateway API, that's two backends in an HTTPRoute, weighted 90 and 10, and a header match lets testers in first. Ingress has no field for it, so it takes controller-specific annotations. The split doesn't depend on replica counts. I watch errors and latency as I raise the weight, and I roll back by setting it to zero."
      zh-Hans: "新版本用单独的 Deployment 和 Service 部署，在七层拆分流量。用 Gateway API，就在 HTTPRoute 里写两个后端，权重 90 和 10，还可以按请求头先放测试人员进来；Ingress 没有对应字段，只能靠各家控制器的注解。比例与副本数无关。放量时观察错误率和延迟，有问题就把权重调成 0。"
    points:
      - en: Each version has its own Service.
        zh-Hans: 每个版本一个 Service
      - en: HTTPRoute weights split the traffic, regardless of replica counts.
        zh-Hans: 用 HTTPRoute 的权重拆分流量，与副本数无关
      - en: Watch metrics, and roll back by changing the weight.
        zh-Hans: 观察指标，通过调整权重回滚
    followUps:
      - ask: {en: "An HTTPRoute weights the stable and canary Services 90 and 10, with two pods each. You scale the canary to eight pods. What share does it get?", zh-Hans: "HTTPRoute 给稳定版和灰度版 Service 的权重是 90 和 10，各有两个 Pod。把灰度版扩到八个 Pod 后，灰度版分到多少流量？"}
        right: {en: "About 10%", zh-Hans: "约 10%"}
        wrong:
          - {en: "About 40%", zh-Hans: "约 40%"}
          - {en: "About 80%", zh-Hans: "约 80%"}
        explain: {en: "The weights choose the Service first. Replica counts affect how that share is divided among its pods, not its size.", zh-Hans: "先按权重选 Service。副本数只影响这份流量在 Pod 之间怎么分，不影响比例。"}
      - ask: {en: "One plain Service selects nine stable pods and one canary pod. You scale stable down to four. What share of connections does the canary get?", zh-Hans: "一个普通的 Service 选中 9 个稳定版 Pod 和 1 个灰度 Pod。把稳定版缩容到 4 个后，灰度 Pod 分到多少连接？"}
        lesson: services
        step: two-versions
        right: {en: "About 20%", zh-Hans: "约 20%"}
        wrong:
          - {en: "About 10%", zh-Hans: "约 10%"}
          - {en: "About 50%", zh-Hans: "约 50%"}
        explain: {en: "A Service has no weights. The split follows the number of ready pods, here one in five.", zh-Hans: "Service 没有权重，分配比例取决于就绪 Pod 的数量，这里是五分之一。"}
    next:
      ask: {en: "Can you do it with just a Service?", zh-Hans: "只用 Service 能做到吗？"}
      answer:
        en: "Roughly. One Service can select nine old pods and one new one. But the ratio is tied to replica counts, and it applies to connections rather than requests."
        zh-Hans: "大致可以，让一个 Service 同时选中 9 个旧 Pod 和 1 个新 Pod。但比例受副本数限制，而且是按连接而不是按请求分配的。"
    show:
      world:
        nodes: 1
        age: 5
        lines:
          - kubectl create deployment stable --image=nginx:1.27 --replicas=3
          - kubectl create deployment canary --image=nginx:1.27
          - sleep 10
          - kubectl label pods --all site=shop
          - kubectl create service clusterip shop --tcp=80
          - kubectl set selector service shop site=shop
      run:
        - kubectl get pods -l site=shop
        - kubectl get endpointslices -l kubernetes.io/service-name=shop
      words:
        en: With only a Service, the canary gets one connection in four, because it's one pod in four. Weights remove that dependence on replica counts.
        zh-Hans: 只用 Service 时，新版本占 4 个 Pod 中的 1 个，就只能分到四分之一的连接。改用权重，比例才与副本数无关。

  # TCPRoute is v1 in the standard channel since 1.6: kubernetes-sigs/gateway-api, apis/v1/tcproute_types.go.
  - id: ingress-or-gateway
    lesson: ingress
    step: gateway
    topics: [ingress]
    ask: {en: "Would you use Ingress or Gateway API?", zh-Hans: "Ingress 和 Gateway API 怎么选？"}
    answer:
      en: "For a new cluster, Gateway API. Ingress is still supported, but it's frozen, and anything beyond host and path routing tends to need controller-specific annotations. Gateway API has traffic splitting and header matching built in. It also separates roles: the platform team owns the Gateway, and application teams own their routes. And it goes beyond HTTP, with TCPRoute, which is standard since Gateway API 1.6, although a LoadBalancer Service is often enough for plain TCP."
      zh-Hans: "新集群我会选 Gateway API。Ingress 仍受支持，但已冻结，高级功能要靠各家控制器的注解。Gateway API 自带流量拆分和请求头匹配，分工也清楚：平台团队管 Gateway，业务团队管路由。Gateway API 1.6 起 TCPRoute 也成了标准资源，不过普通的 TCP 服务用 LoadBalancer 往往就够了。"
    points:
      - en: Ingress is supported but frozen.
        zh-Hans: Ingress 仍受支持，但已冻结
      - en: Gateway API has traffic splitting and header matching built in.
        zh-Hans: Gateway API 自带流量拆分和请求头匹配
      - en: Gateways and routes can have different owners.
        zh-Hans: Gateway 和路由可以由不同团队管理
      - en: For TCP, use TCPRoute or a LoadBalancer Service.
        zh-Hans: TCP 服务用 TCPRoute 或 LoadBalancer
    followUps:
      - ask: {en: "You need to route by an HTTP header, without controller-specific settings. What do you use?", zh-Hans: "你要按 HTTP 请求头路由，又不想依赖某个控制器特有的配置。该用什么？"}
        step: canary
        right: {en: "A match in an HTTPRoute", zh-Hans: "HTTPRoute 的匹配条件"}
        wrong:
          - {en: "A rule in an Ingress's spec", zh-Hans: "Ingress spec 里的规则"}
          - {en: "A listener on a Gateway", zh-Hans: "Gateway 的监听器"}
        explain: {en: "Header matching is built into HTTPRoute, which attaches to a Gateway. Ingress rules match hosts and paths, and the rest takes annotations.", zh-Hans: "HTTPRoute 内置请求头匹配，再挂到 Gateway 上。Ingress 的规则只匹配主机名和路径，其余要靠注解。"}
      - ask: {en: "What's the status of the Ingress API?", zh-Hans: "Ingress API 目前是什么状态？"}
        right: {en: "Supported, but getting no new features", zh-Hans: "仍受支持，但不再增加功能"}
        wrong:
          - {en: "Deprecated, with a removal date", zh-Hans: "已弃用，并定下了移除时间"}
          - {en: "Converted to Gateway API on upgrade", zh-Hans: "升级时自动转换为 Gateway API"}
        explain: {en: "Ingress is stable and frozen. New features go into Gateway API, which needs its own CRDs and a controller.", zh-Hans: "Ingress 已经稳定并冻结。新功能都加在 Gateway API 中，使用时需要安装相应的 CRD 和控制器。"}
    next:
      ask: {en: "Do you have to migrate existing Ingresses now?", zh-Hans: "现有的 Ingress 必须马上迁移吗？"}
      answer:
        en: "No, the API isn't going away. But ingress-nginx was retired in March 2026 and gets no security fixes, so I'd replace that controller. The ingress2gateway tool helps convert the rules."
        zh-Hans: "不必，API 会继续保留。但 ingress-nginx 已于 2026 年 3 月停止维护，不再有安全补丁，这个控制器需要换掉。转换规则可以借助 ingress2gateway。"
    show:
      world:
        nodes: 1
        age: 5
        files:
          - route.yaml
        lines:
          - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml
      run:
        - kubectl api-resources --api-group=gateway.networking.k8s.io -o name
        - grep weight route.yaml
      words:
        en: Gateways and routes are separate resources, and weights are ordinary fields of a route.
        zh-Hans: Gateway 和路由是不同的资源，权重是路由自带的字段。
