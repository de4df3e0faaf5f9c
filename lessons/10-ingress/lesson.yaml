# Ingress and Gateway API: layer 7 routing, controllers, paths, TLS and canary releases.
# "ingress" is https://kubernetes.io/docs/concepts/services-networking/ingress/, "controllers" is
# https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/, and "ingress-nginx" is its documentation,
# https://kubernetes.github.io/ingress-nginx/, version 1.13.3; paths such as internal/ingress are in
# https://github.com/kubernetes/ingress-nginx.
format: 1
id: ingress
version: 5
title: {en: Ingress and Gateway API, zh-Hans: Ingress 与 Gateway API}
summary:
  en: Route HTTP by host and path, terminate TLS, fix 404s and 503s, and release a canary.
  zh-Hans: 按域名和路径转发 HTTP 请求，终止 TLS，排查 404 和 503，再做一次灰度发布。
parts:
  - {title: {en: "Many shops, one address", zh-Hans: 多家网店共用一个地址}, start: scene, minutes: 15}
  - {title: {en: "Backends, paths and TLS", zh-Hans: 后端、路径与 TLS}, start: behind, minutes: 14}
  - {title: {en: Gateway API and canaries, zh-Hans: Gateway API 与灰度发布}, start: gateway, minutes: 12}
scene: objects
needs: [services]
primer:
  en: |
    An app runs in *pods*, groups of containers whose IP addresses change whenever they're replaced.

    - A *Service* is a stable address for the pods with certain labels. The ready ones are its *endpoints*.
    - Clients connect to the Service's `port`, which forwards to the pods' `targetPort`.
    - A *ClusterIP* Service is reachable only inside the cluster. A *LoadBalancer* Service also gets an external address from the cloud.
    - An HTTP request has a *path*, such as /cart, and names its site in the *Host header*.

    `kubectl describe service NAME` shows the ports and endpoints, and `kubectl apply -f FILE` creates or updates the objects in a YAML file.
  zh-Hans: |
    应用运行在 *Pod* 里。Pod 是一组容器，每次被替换，IP 地址都会改变。

    - *Service* 为带有特定标签的 Pod 提供固定的地址，其中已就绪的 Pod 就是它的*端点*。
    - 客户端访问 Service 的 `port`，请求会被转发到 Pod 的 `targetPort`。
    - *ClusterIP* 类型的 Service 只能在集群内访问；*LoadBalancer* 类型还会从云平台获得外部地址。
    - HTTP 请求带有*路径*（如 /cart），并用 *Host 请求头*指明要访问的网站。

    `kubectl describe service 名称` 显示端口和端点，`kubectl apply -f 文件` 按 YAML 文件创建或更新对象。
world:
  nodes: 2
  cloud: true
  age: 120
  objects: [shops.yaml]
  files: [paths.yaml, toys.yaml, media.yaml, tls.yaml]

steps:
  # A Service of type LoadBalancer gets a load balancer of its own:
  # https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer.
  - id: scene
    kind: text
    picture: svc/tea svc/books
    claims:
      - {object: service/tea, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.10}
      - {object: service/books, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.11}
      - {output: on lan curl -s http://203.0.113.10, contains: "Hostname: tea-"}

  # https://kubernetes.io/docs/reference/kubectl/generated/kubectl_create/kubectl_create_ingress/
  - id: first
    kind: task
    picture: ingress svc/tea svc/books
    points: 2
    checks:
      - goal: {en: "The Ingress shops has the class nginx.", zh-Hans: "Ingress shops 的 class 是 nginx。"}
        when:
          - {object: ingress/shops, path: .spec.ingressClassName, equals: nginx}
      - goal: {en: "Every path on tea.example goes to port 80 of tea.", zh-Hans: "tea.example 的所有路径都转给 tea 的 80 端口。"}
        when:
          - output: "kubectl get ingress shops -o jsonpath='{range .spec.rules[*]}[{.host}{.http.paths[0].path} {.http.paths[0].pathType} {.http.paths[0].backend.service.name}:{.http.paths[0].backend.service.port.number}]{end}'"
            contains: "[tea.example/ Prefix tea:80]"
      - goal: {en: "Every path on books.example goes to port 80 of books.", zh-Hans: "books.example 的所有路径都转给 books 的 80 端口。"}
        when:
          - output: "kubectl get ingress shops -o jsonpath='{range .spec.rules[*]}[{.host}{.http.paths[0].path} {.http.paths[0].pathType} {.http.paths[0].backend.service.name}:{.http.paths[0].backend.service.port.number}]{end}'"
            contains: "[books.example/ Prefix books:80]"
      - goal: {en: "The Ingress handles only these two hostnames.", zh-Hans: "Ingress 只处理这两个域名。"}
        when:
          - &two-hosts {object: ingress/shops, path: .spec, matches: {defaultBackend: null, rules: {$every: {host: {$anyOf: [tea.example, books.example]}}}}}
    hints:
      - id: no-class
        prompt: true
        when: [{object: ingress/shops}, {not: [{object: ingress/shops, path: .spec.ingressClassName, equals: nginx}]}]
      - id: no-star
        prompt: true
        when: [{output: "kubectl get ingress -o jsonpath={..pathType}", contains: Exact}]
      - id: other-hosts
        prompt: true
        when: [{object: ingress/shops}, {not: [*two-hosts]}]
      - id: both-rules
        prompt: true
        when: [{count: ingresses, atLeast: 1}]
      - id: repeat-the-flag
    solution: "kubectl create ingress shops --class=nginx --rule='tea.example/*=tea:80' --rule='books.example/*=books:80'"
    others:
      - ["kubectl create ingress shops --class nginx --rule='books.example/*=books:80' --rule='tea.example/*=tea:80'"]
    attempts:
      - {lines: "kubectl create ingress shops --rule='tea.example/*=tea:80' --rule='books.example/*=books:80'", draws: no-class}
      - {lines: "kubectl create ingress shops --class=nginx --rule='tea.example/*=tea:80'", draws: both-rules}
      - {lines: "kubectl create ingress shops --class=nginx --rule='tea.example/=tea:80' --rule='books.example/=books:80'", draws: no-star}
      - lines: "kubectl create ingress shops --class=nginx --rule='tea.example/*=tea:80' --rule='books.example/*=books:80' --default-backend=tea:80"
        draws: other-hosts

  # ingress, "Prerequisites": "You must have an Ingress controller to satisfy an Ingress. Only creating an Ingress resource
  # has no effect."
  - id: rules
    kind: predict
    picture: ingress/shops
    result: cause/ingress/shops plain
    mark: [shops]
    form: choice
    needs:
      - {object: ingress/shops}
      - {object: ingressclass/nginx, exists: false}
      - {output: on lan curl -s -m 2 http://203.0.113.10, contains: "Hostname: tea-"}
      - {output: on lan curl -s -m 2 http://203.0.113.11, contains: "Hostname: books-"}
    experiment:
      - sleep 60
      - kubectl get ingress
    answer:
      choices:
        - id: a
          when: [{lines: "kubectl get services -A | grep LoadBalancer", atLeast: 3}]
        - id: b
          when: [{output: on node-1 iptables-save, contains: shops}]
        - id: c
          when:
            - {object: ingress/shops, path: ".status.loadBalancer.ingress[0]", exists: false}
            - {lines: "kubectl get services -A | grep LoadBalancer", equals: 2}
    wrong: [a, b]

  # controllers: "Ingress controllers are not started automatically with a cluster." The manifest is that of "Quick start" in
  # ingress-nginx. A controller's informers list what is there before they watch:
  # https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes.
  # It copies the address of its own Service to each Ingress every 60 seconds: internal/ingress/status/status.go.
  - id: controller
    kind: walk
    stage: svc/tea svc/books ingress/shops
    autostart: true
    picture: ingress-nginx:svc/ingress-nginx-controller ingress/shops plain ingress-nginx:pod/ingress-nginx-controller-*
    needs:
      - {object: ingress/shops}
      - {object: ingressclass/nginx, exists: false}
    run: kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml > /dev/null
    then: sleep 60
    pauses:
      - id: ready
        event: {change: ready, name: ingress-nginx-controller-*}
        picture: ingress-nginx:pod/ingress-nginx-controller-* ingress/shops plain
        claims: [{output: kubectl logs -n ingress-nginx deploy/ingress-nginx-controller, contains: default/shops}]
        inspect: {command: kubectl get services -n ingress-nginx, shows: <pending>}
      - id: load-balancer
        event: {change: address, kind: service}
        claims:
          - {object: ingress/shops, path: ".status.loadBalancer.ingress[0]", exists: false}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{object: ingress/shops, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.10}]}
              - {id: b, when: [{object: ingress/shops, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.13}]}
              - {id: c, when: [{object: ingress/shops, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.12}]}
      - id: published
        event: {change: address, kind: ingress}
    proves:
      - {output: "kubectl get service -n ingress-nginx ingress-nginx-controller -o jsonpath={.status.loadBalancer.ingress[0].ip}", equals: 203.0.113.12}
      - {output: "on lan curl -s -m 2 -H 'Host: tea.example' http://203.0.113.12", contains: "Hostname: tea-"}

  # https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types
  - id: release
    kind: task
    stage: ingress-nginx:pod/ingress-nginx-controller-* svc/tea svc/books ingress/shops
    picture: request/tea.example@203.0.113.12 balancer plain
    points: 2
    needs:
      - {output: "on lan curl -s -m 2 -H 'Host: tea.example' http://203.0.113.12", contains: "Hostname: tea-"}
      - {object: service/tea, path: .spec.type, equals: LoadBalancer}
    checks:
      - goal: {en: "The Service tea has the type ClusterIP.", zh-Hans: "Service tea 是 ClusterIP 类型。"}
        when:
          - {object: service/tea, path: .spec.type, equals: ClusterIP}
      - goal: {en: "The Service books has the type ClusterIP.", zh-Hans: "Service books 是 ClusterIP 类型。"}
        when:
          - {object: service/books, path: .spec.type, equals: ClusterIP}
      - goal: {en: "Both shops respond through the controller.", zh-Hans: "两家网店都能通过控制器访问。"}
        when:
          - {output: "on lan curl -s -m 2 -H 'Host: tea.example' http://203.0.113.12", contains: "Hostname: tea-"}
          - {output: "on lan curl -s -m 2 -H 'Host: books.example' http://203.0.113.12", contains: "Hostname: books-"}
    hints:
      - id: template
        free: true
      - id: no-space
        prompt: true
        when: [{any: [{typed: "*patch*type:C*"}, {typed: "*patch*type：*"}]}]
      - id: deleted
        prompt: true
        when: [{not: [{object: service/tea}, {object: service/books}]}]
      - id: node-port
        prompt: true
        when: [{output: kubectl get services, contains: NodePort}]
      - id: one-left
        prompt: true
        when: [{lines: kubectl get services | grep LoadBalancer, equals: 1}]
      - id: the-type
    solution: "kubectl patch service tea -p '{\"spec\":{\"type\":\"ClusterIP\"}}' && kubectl patch service books -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"
    others:
      - [kubectl delete service tea books, kubectl expose deployment tea --port=80, kubectl expose deployment books --port=80]
    attempts:
      - {lines: "kubectl patch service tea -p 'spec: {type:ClusterIP}'", draws: no-space}
      - {lines: kubectl delete service tea books, draws: deleted}
      - lines: "kubectl patch service tea -p '{\"spec\":{\"type\":\"NodePort\"}}'"
        draws: node-port
      - lines: "kubectl patch service tea -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"
        draws: one-left

  # RFC 9110, section 7.2: "The Host header field in a request provides the host and port information from the target URI,
  # enabling the origin server to distinguish among resources while servicing requests for multiple host names."
  - id: host
    kind: predict
    picture: ingress/shops plain
    result: traffic
    mark: ["404"]
    form: choice
    needs:
      - {output: "on lan curl -s -m 2 -H 'Host: books.example' http://203.0.113.12", contains: "Hostname: books-"}
    before:
      - on lan sh -c 'echo 203.0.113.12 tea.example books.example >> /etc/hosts'
    claims:
      - {output: on lan curl -s -m 2 http://tea.example, contains: "Hostname: tea-"}
      - {output: on lan curl -s -m 2 http://books.example, contains: "Hostname: books-"}
      - {output: kubectl get service tea, contains: ClusterIP}
    experiment:
      - on lan curl -si http://203.0.113.12 | head -n 1
      - "on lan curl -s -H 'Host: books.example' http://203.0.113.12 | grep ^Host"
    answer:
      choices:
        - {id: a, when: [{output: &by-address on lan curl -s -m 2 http://203.0.113.12, contains: "Hostname: tea-"}]}
        - {id: b, when: [{output: *by-address, contains: 404 Not Found}]}
        - {id: c, when: [{output: *by-address, contains: "Hostname: books-"}]}
    wrong: [a, c]
    proves:
      - {output: "on lan curl -s -m 2 -H 'Host: books.example' http://tea.example", contains: "Hostname: books-"}

  # ingress-nginx, "How it works" and "Why endpoints and not services": "The Ingress-Nginx Controller does not use Services to
  # route traffic to the pods. Instead it uses the Endpoints API in order to bypass kube-proxy".
  - id: packet
    kind: walk
    autostart: true
    picture: request
    mark: [RemoteAddr, Forwarded-For]
    needs:
      - {output: on lan curl -s -m 2 http://tea.example, contains: "Hostname: tea-"}
    run: trace lan http://tea.example/
    pauses:
      - id: nginx
        hop: ingress-nginx/*/eth0 in TCP SYN
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{lines: "trace --list --no-headers lan http://tea.example/ GET | grep '> 10.244.'", atLeast: 1}]}
              - {id: b, when: [{lines: "trace --list --no-headers lan http://tea.example/ GET | grep '> 10.96.7.7'", atLeast: 1}]}
      - id: pod
        hop: default/tea-*/eth0 in TCP SYN
        inspect: {command: on lan curl -s http://tea.example | grep -e RemoteAddr -e Forwarded-For, shows: X-Forwarded-For}
    proves:
      - {output: on lan curl -s http://tea.example, contains: "X-Forwarded-For: 192.168.56.1"}
      - lines: 'on lan curl -s http://tea.example | grep "RemoteAddr: $(kubectl get pods -n ingress-nginx -o jsonpath={.items[0].status.podIP}):"'
        equals: 1

  # ingress, "Ingress class" and "Default IngressClass"; ingress-nginx ignores an Ingress without a matching class:
  # internal/ingress/controller/store/store.go, "Ignoring ingress because of error while validating ingress class".
  - id: lost
    kind: task
    picture: request/http://toys.example
    result: request/http://toys.example ingress/toys ingress/shops plain .spec.ingressClassName
    diagnosis: true
    mark: ["404"]
    before:
      - kubectl apply -f toys.yaml
      - on lan sh -c 'echo 203.0.113.12 toys.example >> /etc/hosts'
    needs:
      - {object: ingress/toys, path: .metadata.name, equals: toys}
      - {object: ingress/toys, path: .spec.ingressClassName, exists: false}
      - {output: on lan curl -s -m 2 http://toys.example, contains: 404 Not Found}
      - {object: ingress/shops, path: .spec.ingressClassName, equals: nginx}
      - {output: on lan curl -s -m 2 http://tea.example, contains: "Hostname: tea-"}
      - &no-catch-all {routes: 203.0.113.12, host: unknown.example, matches: {status: 404}}
    checks:
      - goal: {en: "`http://toys.example` serves the toy shop.", zh-Hans: "`http://toys.example` 能打开玩具店。"}
        when:
          - {output: on lan curl -s -m 2 http://toys.example, contains: "Hostname: toys-"}
      - goal: {en: "Unknown hostnames don't reach any shop.", zh-Hans: "未知的域名不会转给任何网店。"}
        when:
          - *no-catch-all
    hints:
      - id: catch-all
        prompt: true
        when: [{not: [*no-catch-all]}]
      - id: wrong-class
        prompt: true
        when:
          - {object: ingress/toys, path: .spec.ingressClassName}
      - id: pods-are-fine
        prompt: true
        when:
          - any:
              - {typed: "kubectl delete pod*"}
              - {typed: "kubectl rollout restart deploy* toys"}
              - {typed: "kubectl rollout restart deploy*/toys"}
              - {typed: "kubectl scale deploy*"}
      - id: field-name
        prompt: true
        when: [{typed: "*patch*lass*"}, {failed: false}]
      - id: still-no-class
        prompt: true
        when:
          - {failed: false}
          - any:
              - {typed: "kubectl create ingress*"}
              - {typed: "kubectl edit ingress*"}
              - {typed: "kubectl patch ingress*"}
              - {typed: "kubectl apply*"}
      - id: compare
      - id: the-class
    solution: "kubectl patch ingress toys -p '{\"spec\":{\"ingressClassName\":\"nginx\"}}'"
    others:
      - ["kubectl delete ingress toys", "kubectl create ingress toys --class=nginx --rule='toys.example/*=toys:80'"]
      - ["kubectl annotate ingress toys kubernetes.io/ingress.class=nginx"]
    attempts:
      - lines: "kubectl patch ingress toys -p '{\"spec\":{\"ingressClassName\":\"ingress-nginx\"}}'"
        draws: wrong-class
      - lines: kubectl rollout restart deployment toys
        draws: pods-are-fine
      - lines: "kubectl patch ingress toys -p 'spec: {class: nginx}'"
        draws: field-name
      - lines: ["kubectl delete ingress toys", "kubectl create ingress toys --rule='toys.example/*=toys:80'"]
        draws: still-no-class
      - lines:
          - kubectl delete ingress toys
          - kubectl create ingress toys --class=nginx --default-backend=toys:80
        draws: catch-all
      - lines:
          - kubectl delete ingress toys
          - "kubectl create ingress toys --class=nginx --rule='/*=toys:80'"
        draws: catch-all

  # A Service that is gone leaves an upstream without servers: internal/ingress/controller/controller.go,
  # getBackendServers and serviceEndpoints.
  - id: behind
    kind: walk
    stage: ingress-nginx:pod/ingress-nginx-controller-* ingress/shops
    autostart: true
    picture: pod/tea-*
    needs:
      - {output: on lan curl -s -m 2 http://tea.example, contains: "Hostname: tea-"}
      - {object: service/tea}
    run: kubectl delete service tea
    then: kubectl expose deployment tea --port=80
    pauses:
      - id: deleted
        event: {change: deleted, kind: service}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: on lan curl -s -m 2 http://tea.example, contains: "Hostname: tea-"}]}
              - {id: b, when: [{output: on lan curl -s -m 2 http://tea.example, contains: 404 Not Found}]}
              - {id: c, when: [{output: on lan curl -s -m 2 http://tea.example, contains: 503 Service}]}
      - id: no-endpoints
        event: {change: endpoint-removed, name: tea}
        picture: request/http://tea.example pod/tea-*
        claims:
          - {count: pods, selector: app=tea, equals: 2}
        inspect: {command: kubectl describe ingress shops, shows: not found}
      - id: restored
        event: {change: endpoint-added, name: tea}
        picture: request/http://tea.example
    proves:
      - {output: on lan curl -s -m 2 http://tea.example, contains: "Hostname: tea-"}

  # `kubectl describe ingress` lists the addresses behind each rule: kubectl pkg/describe, describeBackendV1.
  - id: empty
    kind: task
    diagnosis: true
    picture: request/http://music.example
    result: request/http://music.example svc/films
    points: 6
    before:
      - kubectl apply -f media.yaml
      - on lan sh -c 'echo 203.0.113.12 music.example films.example >> /etc/hosts'
    needs:
      - {output: on lan curl -s -m 2 http://books.example, contains: "Hostname: books-"}
      - {output: on lan curl -s -m 2 http://music.example, contains: 503 Service}
      - {output: on lan curl -s -m 2 http://films.example, contains: 503 Service}
      - *no-catch-all
    checks:
      - goal: {en: "`http://music.example` serves the music shop.", zh-Hans: "`http://music.example` 能打开网店 music。"}
        when:
          - {output: on lan curl -s -m 2 http://music.example, contains: "Hostname: music-"}
      - goal: {en: "`http://films.example` serves the films shop.", zh-Hans: "`http://films.example` 能打开网店 films。"}
        when:
          - {output: on lan curl -s -m 2 http://films.example, contains: "Hostname: films-"}
      - goal: {en: "Unknown hostnames don't reach any shop.", zh-Hans: "未知的域名不会转给任何网店。"}
        when:
          - *no-catch-all
    hints:
      - id: catch-all
        prompt: true
        when: [{not: [*no-catch-all]}]
      - id: only-music
        prompt: true
        when: [{output: on lan curl -s -m 2 http://music.example, contains: "Hostname: music-"}]
      - id: only-films
        prompt: true
        when: [{output: on lan curl -s -m 2 http://films.example, contains: "Hostname: films-"}]
      - id: now-not-found
        prompt: true
        when: [{output: on lan curl -s -m 2 http://music.example, contains: 404 Not Found}]
      - id: restarted
        prompt: true
        when:
          - any:
              - {typed: "kubectl rollout restart*"}
              - {typed: "kubectl delete pod*"}
      - id: backends
      - id: two-fixes
    solution: "kubectl scale deployment films --replicas=1 && kubectl patch service music -p '{\"spec\":{\"ports\":[{\"port\":80,\"name\":\"http\"}]}}'"
    others:
      - ["sed -i 's/{name: http}/{name: web}/; s/replicas: 0/replicas: 2/' media.yaml", "kubectl apply -f media.yaml"]
      - - "kubectl patch ingress media --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/0/http/paths/0/backend/service/port/name\",\"value\":\"web\"}]'"
        - kubectl scale deployment films --replicas=2
    attempts:
      - lines: kubectl scale deployment films --replicas=1
        draws: only-films
      - lines: "kubectl patch service music -p '{\"spec\":{\"ports\":[{\"port\":80,\"name\":\"http\"}]}}'"
        draws: only-music
      - lines: kubectl delete ingress media
        draws: now-not-found
      - lines: kubectl rollout restart deployment music films
        draws: restarted
      - lines:
          - kubectl delete ingress media
          - "kubectl create ingress media --class=nginx --default-backend=music:80 --rule='films.example/*=films:80'"
          - kubectl scale deployment films --replicas=1
        draws: catch-all

  # ingress, "Path types": Prefix "Matches based on a URL path prefix split by /", "done on a path element by element basis".
  # "Exact: Matches the URL path exactly and with case sensitivity"; its table has /foo and /foo/: no.
  - id: prefix
    kind: predict
    picture: ingress/shops ingress/more plain
    result: traffic
    mark: ["Hostname: tea-"]
    form: choice
    before: kubectl apply -f paths.yaml
    needs:
      - {object: deploy/tea, path: .status.readyReplicas, equals: 2}
      - {object: ingress/more}
    claims:
      - {output: on lan curl -s -m 2 http://tea.example/cartoons, contains: "Hostname: tea-"}
    experiment:
      - on lan curl -s http://tea.example/cart/42 | grep -e Hostname -e GET
      - on lan curl -s http://tea.example/cartoons | grep -e Hostname -e GET
    answer:
      choices:
        - id: a
          when: [{output: on lan curl -s -m 2 http://tea.example/cartoons, contains: "Hostname: cart-"}]
        - id: b
          when: [{output: on lan curl -s -m 2 http://tea.example/cartoons, contains: "Hostname: tea-"}]
        - id: c
          when: [{output: on lan curl -s -m 2 http://tea.example/cartoons, contains: 404 Not Found}]
    wrong: [a, c]
    proves:
      - {output: on lan curl -s -m 2 http://tea.example/cart/42, contains: "Hostname: cart-"}
      - {output: on lan curl -s -m 2 http://tea.example/cart/42, contains: GET /cart/42}
      - {output: on lan curl -s -m 2 http://tea.example/books, contains: "Hostname: books-"}
      - {output: on lan curl -s -m 2 http://tea.example/books/, contains: "Hostname: tea-"}

  # `kubectl create ingress`: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_create/kubectl_create_ingress/;
  # without a star a path is Exact.
  - id: open
    kind: task
    picture: request/http://books.example/cart
    points: 6
    needs:
      - {output: on lan curl -s -m 2 http://books.example, contains: "Hostname: books-"}
      - {output: "kubectl get ingress -o jsonpath={..host}", contains: books.example}
    checks:
      - goal: {en: "`http://books.example/cart` goes to cart.", zh-Hans: "`http://books.example/cart` 转给 cart。"}
        when:
          - {output: on lan curl -s -m 2 http://books.example/cart, contains: "Hostname: cart-"}
      - goal: {en: "Everything under `/cart` goes to cart.", zh-Hans: "`/cart` 的子路径都转给 cart。"}
        when:
          - {output: on lan curl -s -m 2 http://books.example/cart/7, contains: "Hostname: cart-"}
      - goal: {en: "All other paths still go to books.", zh-Hans: "其他路径仍然转给 books。"}
        when:
          - {routes: 203.0.113.12, host: books.example, except: /cart, matches: {body: {$contains: "Hostname: books-"}}}
    hints:
      - id: template
        free: true
      - id: no-class
        prompt: true
        when: [{lines: "kubectl get ingress | grep books.example | grep '<none>'", atLeast: 1}]
      - id: only-exact
        prompt: true
        when:
          - {output: on lan curl -s -m 2 http://books.example/cart, contains: "Hostname: cart-"}
          - {not: [{output: on lan curl -s -m 2 http://books.example/cart/7, contains: "Hostname: cart-"}]}
      - id: everything
        prompt: true
        when: [{output: on lan curl -s -m 2 http://books.example/novels, contains: "Hostname: cart-"}]
      - id: longer-path
        prompt: true
        when: [{output: on lan curl -s -m 2 http://books.example/cartoons, contains: "Hostname: cart-"}]
      - id: shop-gone
        prompt: true
        when: [{not: [{output: on lan curl -s -m 2 http://books.example/, contains: "Hostname: books-"}]}]
      - id: own-ingress
    solution: "kubectl create ingress books-cart --class=nginx --rule='books.example/cart*=cart:80'"
    others:
      - - "kubectl patch ingress shops --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/rules/1/http/paths/-\",\"value\":{\"path\":\"/cart\",\"pathType\":\"Prefix\",\"backend\":{\"service\":{\"name\":\"cart\",\"port\":{\"number\":80}}}}}]'"
    attempts:
      - lines: "kubectl create ingress books-cart --rule='books.example/cart*=cart:80'"
        draws: no-class
      - lines: "kubectl create ingress books-cart --class=nginx --rule='books.example/cart=cart:80'"
        draws: only-exact
      - lines: "kubectl patch ingress shops --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/rules/1/http/paths/0/backend/service/name\",\"value\":\"cart\"}]'"
        draws: everything
      - lines: "kubectl create ingress books-cart --class=nginx --rule='books.example/cart*=cart:80' --dry-run=client -o yaml | sed s/Prefix/ImplementationSpecific/ | kubectl apply -f -"
        draws: longer-path

  # RFC 6066, section 3: the client names the host in its first message (SNI). ingress, "TLS", and ingress-nginx, "TLS/HTTPS":
  # a Secret of type kubernetes.io/tls; the default certificate if none matches. RFC 8446: the request follows encrypted.
  - id: tls
    kind: predict
    picture: ingress/shops secret/*-cert plain
    result: commands
    mark: [Fake]
    form: choice
    before:
      - openssl req -x509 -newkey rsa:2048 -nodes -keyout tea.key -out tea.crt -days 365 -subj /CN=tea.example -addext subjectAltName=DNS:tea.example
      - openssl req -x509 -newkey rsa:2048 -nodes -keyout books.key -out books.crt -days 365 -subj /CN=books.example -addext subjectAltName=DNS:books.example
      - kubectl create secret tls tea-cert --cert=tea.crt --key=tea.key
      - kubectl create secret tls books-cert --cert=books.crt --key=books.key
      - kubectl apply -f tls.yaml
      - sleep 5
    needs:
      - {object: secret/tea-cert, path: .type, equals: kubernetes.io/tls}
      - {object: secret/books-cert, path: .type, equals: kubernetes.io/tls}
      - {output: on lan curl -sk -m 2 https://tea.example, contains: "Hostname: tea-"}
      - {output: on lan curl -sk -m 2 https://books.example, contains: "Hostname: books-"}
    experiment:
      - "on lan curl -skv -H 'Host: books.example' https://203.0.113.12 2>&1 | grep subject:"
      - "on lan curl -skv https://books.example 2>&1 | grep subject:"
    answer:
      choices:
        - {id: a, when: [{output: &no-name "on lan curl -skv -m 2 -H 'Host: books.example' https://203.0.113.12", contains: "subject: CN=tea.example"}]}
        - {id: b, when: [{output: *no-name, contains: "subject: CN=books.example"}]}
        - {id: c, when: [{output: *no-name, contains: Kubernetes Ingress Controller Fake Certificate}]}
    wrong: [a, b]
    proves:
      - {output: on lan curl -skv -m 2 https://books.example, contains: "subject: CN=books.example"}
      - {output: "on lan curl -si -m 2 http://tea.example", contains: 308 Permanent Redirect}

  # ingress: the Secret is found in the Ingress's own namespace (IngressTLS.secretName); ingress-nginx shows its
  # own certificate where there is none.
  - id: stranger
    kind: task
    picture: ingress/shops default:secret/*-cert plain
    diagnosis: true
    mark: [Fake]
    before:
      - kubectl delete secret books-cert
      - kubectl create namespace vault
      - kubectl create secret tls books-cert -n vault --cert=books.crt --key=books.key
      - sleep 5
    needs:
      - {output: kubectl get secret books-cert -n vault, contains: kubernetes.io/tls}
      - {output: on lan curl -skv -m 2 https://books.example, contains: Fake Certificate}
      - {output: on lan curl -sk -m 2 https://books.example, contains: "Hostname: books-"}
    checks:
      - goal: {en: "`https://books.example` presents the bookshop's certificate.", zh-Hans: "`https://books.example` 出示书店的证书。"}
        when:
          - {output: on lan curl -skv -m 2 https://books.example, contains: "subject: CN=books.example"}
      - goal: {en: "The bookshop responds over HTTPS.", zh-Hans: "书店能通过 HTTPS 访问。"}
        when:
          - {output: on lan curl -sk -m 2 https://books.example, contains: "Hostname: books-"}
    hints:
      - id: other-certificate
        prompt: true
        when: [{object: secret/books-cert}, {output: on lan curl -skv -m 2 https://books.example, contains: Fake Certificate}]
      - id: with-a-slash
        prompt: true
        when: [{typed: "*vault/books-cert*"}]
      - id: not-the-controller
        prompt: true
        when:
          - any:
              - {typed: "kubectl rollout restart*"}
              - {typed: "kubectl delete pod*"}
      - id: other-name
        prompt: true
        when: [{lines: kubectl get secrets | grep kubernetes.io/tls, atLeast: 2}]
      - id: where-it-looks
    solution: kubectl create secret tls books-cert --cert=books.crt --key=books.key
    others:
      - ["kubectl get secret books-cert -n vault -o yaml | sed 's/namespace: vault/namespace: default/' | kubectl apply -f -"]
    attempts:
      - lines: kubectl rollout restart deployment ingress-nginx-controller -n ingress-nginx
        draws: not-the-controller
      - lines: "kubectl patch ingress shops --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/tls/1/secretName\",\"value\":\"vault/books-cert\"}]'"
        draws: with-a-slash
      - lines: kubectl create secret tls books-cert --cert=tea.crt --key=tea.key
        draws: other-certificate
      - lines: kubectl create secret tls books --cert=books.crt --key=books.key
        draws: other-name

  # ingress: "The Kubernetes project recommends using Gateway instead of Ingress. The Ingress API has been frozen."
  # https://kubernetes.io/blog/2025/11/11/ingress-nginx-retirement/: "Best-effort maintenance will continue until March 2026."
  # Who owns what: https://gateway-api.sigs.k8s.io/docs/concepts/roles-and-personas/. Accepted and Programmed:
  # https://gateway-api.sigs.k8s.io/docs/concepts/troubleshooting/. NGINX Gateway Fabric 2 gives each Gateway an
  # nginx and a Service of its own: https://docs.nginx.com/nginx-gateway-fabric/overview/gateway-architecture/.
  # Its release 2.4.2 supports Gateway API 1.4.1: https://docs.nginx.com/nginx-gateway-fabric/overview/technical-specifications/.
  - id: gateway
    kind: walk
    stage: gateway/public pod/public-nginx-*
    autostart: true
    picture: gateway/public
    world:
      nodes: 2
      cloud: true
      age: 120
      objects: [shops.yaml]
      files: [gateway.yaml, route.yaml, cart-route.yaml, bookshop.yaml]
      lines:
        - "kubectl patch service tea -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"
        - "kubectl patch service books -p '{\"spec\":{\"type\":\"ClusterIP\"}}'"
        - kubectl create deployment tea-new --image=traefik/whoami:v1.11.0
        - kubectl expose deployment tea-new --port=80
        - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
        - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.4.2/deploy/crds.yaml
        - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.4.2/deploy/default/deploy.yaml
        - on lan sh -c 'echo 203.0.113.12 tea.example books.example >> /etc/hosts'
        - sleep 30
    run: kubectl apply -f gateway.yaml
    then: sleep 30
    pauses:
      - id: proxy
        event: {change: created, kind: deployment, name: public-nginx}
        picture: nginx-gateway:pods gateway/public deploy/public-nginx
        inspect: {command: kubectl get services, shows: <pending>}
      - id: programmed
        event: {change: condition, kind: gateway}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: on lan curl -s -m 2 http://203.0.113.12, contains: "Hostname: "}]}
              - {id: b, when: [{output: on lan curl -s -m 2 http://203.0.113.12, contains: 404 Not Found}]}
              - {id: c, when: [{output: on lan curl -s -m 2 http://203.0.113.12, contains: 503 Service}]}
      - id: address
        event: {change: address, kind: gateway}
        picture: gateway/public request/http://203.0.113.12
    proves:
      - {output: kubectl get service public-nginx, contains: LoadBalancer}

  # https://gateway-api.sigs.k8s.io/guides/user-guides/traffic-splitting/: a weight is a share of the sum of weights.
  - id: weights
    kind: predict
    picture: svc/tea svc/tea-new
    result: traffic
    mark: [tea-new-]
    form: number
    needs:
      - {output: kubectl get gateway public, contains: 203.0.113.12}
      - {output: kubectl get gateway public, contains: "True"}
      - {object: deploy/tea-new, path: .status.readyReplicas, equals: 1}
      - {object: deploy/tea, path: .status.readyReplicas, equals: 2}
    experiment:
      - kubectl apply -f route.yaml
      - load 200 http://tea.example/
    answer: {known: 20}
    wrong: [67, 100]
    proves:
      - {object: httproute/tea, path: ".spec.rules[0].backendRefs[0].weight", equals: 9}
      - {object: httproute/tea, path: ".spec.rules[0].backendRefs[1].weight", equals: 1}
      - {output: load 60 http://tea.example/, contains: tea-new-}

  # kubernetes-sigs/gateway-api, apis/v1/httproute_types.go, HTTPRouteRule.Matches: among rules with the same path and method,
  # the one with the most header matches has precedence. A rule without matches has the prefix /.
  - id: canary
    kind: task
    picture: httproute/tea
    points: 2
    needs:
      - {output: kubectl get gateway public, contains: 203.0.113.12}
      - {object: deploy/tea-new, path: .status.readyReplicas, equals: 1}
      - {object: deploy/tea, path: .status.readyReplicas, equals: 2}
      - &shared {objects: httproute, matches: [{spec: {rules: [{matches: [{headers: null}], backendRefs: [{name: tea-new, weight: {$atLeast: 1}}]}]}}]}
    checks:
      - goal: {en: "Requests with the header `X-Canary: always` go to tea-new.", zh-Hans: "带有请求头 `X-Canary: always` 的请求转给 tea-new。"}
        when:
          - &by-header {objects: httproute, matches: [{spec: {rules: [{matches: [{headers: [{value: always}]}]}]}}]}
          - &testers {output: "on lan curl -s -m 2 -H 'X-Canary: always' http://tea.example/menu", contains: "Hostname: tea-new-"}
      - goal: {en: "All other requests go to tea.", zh-Hans: "其他请求全部转给 tea。"}
        when:
          - {not: [*shared]}
          - &served {output: on lan curl -s -m 2 http://tea.example/menu, contains: "Hostname: tea-"}
    hints:
      - id: template
        free: true
      - id: no-default
        prompt: true
        when: [{not: [*served]}]
      - id: still-shared
        prompt: true
        when: [*by-header, *shared]
      - id: no-testers
        prompt: true
        when: [{not: [*shared]}, {not: [*testers]}]
      - id: two-rules
    solution:
      - &withdraw "sed -i 's/weight: 1/weight: 0/' route.yaml"
      - |-
        echo '    - matches:
                - headers: [{name: X-Canary, value: always}]
              backendRefs: [{name: tea-new, port: 80}]' >> route.yaml
      - kubectl apply -f route.yaml
    others:
      - - "kubectl patch httproute tea --type=merge -p 'spec: {rules: [{matches: [{headers: [{name: x-canary, value: always}]}], backendRefs: [{name: tea-new, port: 80}]}, {backendRefs: [{name: tea, port: 80}]}]}'"
    attempts:
      - {lines: [*withdraw, kubectl apply -f route.yaml], draws: no-testers}
      - lines:
          - &add-rule "echo '    - {matches: [{headers: [{name: X-Canary, value: always}]}], backendRefs: [{name: tea-new, port: 80}]}' >> route.yaml"
          - kubectl apply -f route.yaml
        draws: still-shared
      - lines: ["sed -i '/backendRefs/d; /weight/d' route.yaml", *add-rule, kubectl apply -f route.yaml]
        draws: no-default

  # apis/v1/httproute_types.go, HTTPPathModifier.ReplacePrefixMatch: only the matched prefix is replaced. URLRewrite has
  # extended support, which means that it is optional for an implementation.
  # https://gateway-api.sigs.k8s.io/guides/http-redirect-rewrite/
  - id: rewrite
    kind: predict
    picture: httproute/cart plain .spec.rules[0].filters[0].urlRewrite.path.replacePrefixMatch
    result: httproute/cart plain .spec.rules[0].filters[0].urlRewrite.path.replacePrefixMatch traffic commands
    mark: [GET]
    form: choice
    before: kubectl apply -f cart-route.yaml
    needs:
      - {output: kubectl get gateway public, contains: 203.0.113.12}
      - {object: deploy/cart, path: .status.readyReplicas, equals: 1}
      - {object: service/cart}
    experiment:
      - on lan curl -s http://tea.example/cart/42 | grep -e Hostname -e GET
    answer:
      choices:
        - {id: a, when: [{output: on lan curl -s -m 2 http://tea.example/cart/42, contains: GET /v2 HTTP}]}
        - {id: b, when: [{output: on lan curl -s -m 2 http://tea.example/cart/42, contains: GET /v2/42 HTTP}]}
        - {id: c, when: [{output: on lan curl -s -m 2 http://tea.example/cart/42, contains: GET /v2/cart/42 HTTP}]}
    wrong: [a, c]
    proves:
      - {output: on lan curl -s -m 2 http://tea.example/cart/42, contains: "Hostname: cart-"}

  # The conditions of a route, and no status for an invalid parentRef: https://gateway-api.sigs.k8s.io/docs/concepts/troubleshooting/.
  # 500 for a rule without a backend: https://gateway-api.sigs.k8s.io/reference/api-types/httproute/, "BackendRefs".
  - id: route
    kind: task
    diagnosis: true
    stage: pod/public-nginx-* svc/books
    picture: request/http://books.example
    points: 6
    before: kubectl apply -f bookshop.yaml
    needs:
      - {output: kubectl get gateway public, contains: 203.0.113.12}
      - {output: kubectl get gateway public, contains: "True"}
      - {output: on lan curl -s -m 2 http://books.example, contains: 404 Not Found}
      - {count: pods, selector: app=books, equals: 2}
      - *no-catch-all
    checks:
      - goal: {en: "`http://books.example` serves the bookshop.", zh-Hans: "`http://books.example` 能打开书店。"}
        when:
          - {output: on lan curl -s -m 2 http://books.example, contains: "Hostname: books-"}
      - goal: {en: "Unknown hostnames don't reach any shop.", zh-Hans: "未知的域名不会转给任何网店。"}
        when:
          - *no-catch-all
    hints:
      - id: catch-all
        prompt: true
        when: [{not: [*no-catch-all]}]
      - id: now-500
        prompt: true
        when: [{output: on lan curl -s -m 2 http://books.example, contains: "500 "}]
      - id: second-gateway
        prompt: true
        when: [{object: gateway/main}]
      - id: only-backend
        prompt: true
        when: [{output: "kubectl get httproute bookshop -o jsonpath={..backendRefs[0].name}", equals: books}]
      - id: conditions
      - id: two-names
    solution:
      - "sed -i 's/name: main}/name: public}/; s/name: bookshop, port/name: books, port/' bookshop.yaml"
      - kubectl apply -f bookshop.yaml
    others:
      - ["kubectl patch httproute bookshop --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/parentRefs/0/name\",\"value\":\"public\"},{\"op\":\"replace\",\"path\":\"/spec/rules/0/backendRefs/0/name\",\"value\":\"books\"}]'"]
    attempts:
      - lines: "sed -i 's/name: main}/name: public}/' bookshop.yaml && kubectl apply -f bookshop.yaml"
        draws: now-500
      - lines: "sed -i 's/name: bookshop, port/name: books, port/' bookshop.yaml && kubectl apply -f bookshop.yaml"
        draws: only-backend
      - lines: "sed 's/name: public/name: main/' gateway.yaml | kubectl apply -f -"
        draws: second-gateway
      - lines:
          - "sed -i 's/name: main}/name: public}/; s/name: bookshop, port/name: books, port/; /hostnames/d' bookshop.yaml"
          - kubectl apply -f bookshop.yaml
        draws: catch-all

  - id: summary
    kind: text
    picture: gateway/public plain
