# Exam-sized tasks about networking.
format: 1
topic: network
lesson: ingress

tasks:
  - id: ingress-with-tls
    weight: 8
    step: stranger
    full: true
    vars: {ns: [retail, media, travel], app: [shop, books, music], other: [api, cart, search]}
    world:
      nodes: 1
      cloud: true
      age: 5
      lines:
        - &namespace kubectl create namespace <ns>
        - &backends for d in <app> <other>; do kubectl create deployment $d -n <ns> --image=traefik/whoami:v1.11.0; done
        - kubectl expose deployment <app> -n <ns> --port=80
        - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml
        - &certificate openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -days 90 -subj /CN=<app>.example -addext subjectAltName=DNS:<app>.example
        - on lan sh -c 'echo 203.0.113.10 <app>.example >> /etc/hosts'
        - &trust cat tls.crt | on lan tee /tmp/ca.crt
        - sleep 45
    title: {en: Publish a site through an Ingress, zh-Hans: 通过 Ingress 发布网站}
    ask:
      en: |
        Publish two Deployments of the namespace `<ns>` at `https://<app>.example`. Both listen on port 80.

        - Create the ClusterIP Service `<other>` with port 8080 for the Deployment `<other>`.
        - Store `~/tls.crt` and `~/tls.key` in the TLS Secret `<app>-tls`.
        - Create the Ingress `<app>` of class `nginx` for that host, and terminate TLS with the Secret.
        - Route the path prefix `/<other>` to the Service `<other>`, and all other paths to the Service `<app>`.

        To test from outside the cluster: `on lan curl --cacert /tmp/ca.crt https://<app>.example/`
      zh-Hans: |
        请通过 `https://<app>.example` 发布命名空间 `<ns>` 中的两个 Deployment，它们都监听 80 端口。

        - 为 Deployment `<other>` 创建 ClusterIP 类型的 Service `<other>`，端口为 8080；
        - 把 `~/tls.crt` 和 `~/tls.key` 存入 TLS Secret `<app>-tls`；
        - 为该域名创建 Ingress `<app>`，IngressClass 为 `nginx`，并用该 Secret 终止 TLS；
        - 路径前缀 `/<other>` 转发到 Service `<other>`，其他所有路径转发到 Service `<app>`。

        从集群外测试：`on lan curl --cacert /tmp/ca.crt https://<app>.example/`
    marks:
      - words: {en: The Service reaches the Deployment <other> on port 8080, zh-Hans: Service 通过 8080 端口转发到 Deployment <other>}
        lesson: services
        step: expose
        when:
          - {object: "<ns>:svc/<other>", path: .spec.type, equals: ClusterIP}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <other> -n <ns> -o jsonpath={.spec.clusterIP}):8080", contains: "Hostname: <other>-"}
      - words: {en: The Secret holds the certificate and its key, zh-Hans: Secret 中保存了证书和私钥}
        when:
          - {object: "<ns>:secret/<app>-tls", path: .type, equals: kubernetes.io/tls}
          - output: for f in crt key; do test "$(kubectl get secret <app>-tls -n <ns> -o jsonpath="{.data.tls\.$f}" | base64 -d)" = "$(cat ~/tls.$f)" && echo same; done | xargs
            equals: same same
      - points: 2
        words: {en: The Ingress serves HTTPS with the certificate, zh-Hans: Ingress 使用该证书提供 HTTPS}
        step: tls
        when:
          - {object: "<ns>:ingress/<app>", path: .spec, matches: {tls: [{secretName: <app>-tls}], rules: [{host: <app>.example}]}}
          - {output: "on lan curl -s -m 5 --cacert /tmp/ca.crt https://<app>.example/", contains: "Hostname: <app>-"}
      - points: 2
        words: {en: Each path reaches the right Service, zh-Hans: 各路径都转发到了正确的 Service}
        step: open
        when:
          - output: for p in "" about/team <other>s <other> <other>/ <other>/v1/7; do on lan curl -sk -m 5 https://<app>.example/$p | grep Hostname | cut -d' ' -f2 | cut -d- -f1; done | xargs
            equals: <app> <app> <app> <other> <other> <other>
          - {object: "<ns>:ingress/<app>", path: .spec.rules, matches: {$every: {http: {paths: {$every: {$anyOf: [{backend: {service: {name: <app>}}, path: {$not: {$like: /<other>/*}}}, {path: {$like: /<other>*}, backend: {service: {name: <other>}}}]}}}}}}
    solution:
      - &expose kubectl expose deployment <other> -n <ns> --port=8080 --target-port=80
      - &secret kubectl create secret tls <app>-tls -n <ns> --cert=tls.crt --key=tls.key
      - kubectl create ingress <app> -n <ns> --class=nginx --rule='<app>.example/*=<app>:80,tls=<app>-tls' --rule='<app>.example/<other>*=<other>:8080'
    others:
      - - kubectl create service clusterip <other> -n <ns> --tcp=8080:80
        - kubectl create secret generic <app>-tls -n <ns> --type=kubernetes.io/tls --from-file=tls.crt --from-file=tls.key
        - kubectl create ingress <app> -n <ns> --class=nginx --rule='<app>.example/<other>/*=<other>:8080,tls=<app>-tls' --rule='<app>.example/<other>=<other>:8080' --rule='<app>.example/*=<app>:80'
    attempts:
      # The controller falls back to its own certificate.
      - lines:
          - *expose
          - kubectl create secret tls <app>-tls --cert=tls.crt --key=tls.key
          - kubectl create ingress <app> -n <ns> --class=nginx --rule='<app>.example/*=<app>:80,tls=<app>-tls' --rule='<app>.example/<other>*=<other>:8080'
        earns: 50
      - {lines: [*expose, *secret, "kubectl create ingress <app> -n <ns> --class=nginx --rule='<app>.example/*=<app>:80,tls=<app>-tls' --rule='<app>.example/<other>=<other>:8080'"], earns: 67}
    explain:
      en: The Secret must be in the Ingress's namespace, and `spec.tls` must list the host. Otherwise, the controller serves its default certificate, which `curl -k` would hide. Use the path type `Prefix` for both paths.
      zh-Hans: Secret 必须与 Ingress 位于同一命名空间，`spec.tls` 中也要列出该域名，否则控制器会使用默认证书，而 `curl -k` 会掩盖这个问题。两条路径的类型都应为 `Prefix`。

  # https://gateway-api.sigs.k8s.io/guides/user-guides/tls/
  - id: ingress-to-gateway
    weight: 9
    step: rewrite
    study: {lesson: gateway-api, step: tls}
    full: true
    vars: {ns: [retail, media, travel], app: [shop, books, music], other: [api, cart, search]}
    world:
      nodes: 1
      cloud: true
      age: 5
      lines:
        - *namespace
        - *backends
        - kubectl expose deployment <app> -n <ns> --port=80
        - *expose
        - *certificate
        - *secret
        - *trust
        - rm tls.crt tls.key
        - kubectl create ingress <app> -n <ns> --class=retired --rule='<app>.example/*=<app>:80,tls=<app>-tls' --rule='<app>.example/<other>*=<other>:8080'
        - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml
        - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/crds.yaml
        - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/default/deploy.yaml
        - sleep 45
    title: {en: Migrate to the Gateway API, zh-Hans: 迁移到 Gateway API}
    ask:
      en: |
        The controller of the Ingress `<app>` in the namespace `<ns>` has been removed. Replace the Ingress with Gateway API resources in that namespace.

        - Create the Gateway `public` of class `nginx`. It must serve the Ingress's host over HTTPS on port 443, with the same certificate.
        - Create the HTTPRoute `<app>`, which routes the same paths to the same backends.
        - On port 80, redirect every request for that host to HTTPS with status 301.
        - When the Gateway works, delete the Ingress.

        To test from outside the cluster, with the Gateway's address: `on lan curl --cacert /tmp/ca.crt --resolve <app>.example:443:ADDRESS https://<app>.example/`
      zh-Hans: |
        命名空间 `<ns>` 中 Ingress `<app>` 的控制器已经下线。请在该命名空间中用 Gateway API 资源取代这个 Ingress。

        - 创建 Gateway `public`，GatewayClass 为 `nginx`，在 443 端口用同一张证书为该 Ingress 的域名提供 HTTPS；
        - 创建 HTTPRoute `<app>`，路径和后端与 Ingress 保持一致；
        - 在 80 端口上，把该域名的所有请求以 301 状态码重定向到 HTTPS；
        - Gateway 正常工作后，删除该 Ingress。

        从集群外测试（把 ADDRESS 换成 Gateway 的地址）：`on lan curl --cacert /tmp/ca.crt --resolve <app>.example:443:ADDRESS https://<app>.example/`
    marks:
      - points: 2
        words: {en: The Gateway serves HTTPS with the certificate, zh-Hans: Gateway 使用该证书提供 HTTPS}
        when:
          - {object: "<ns>:gateway/public", path: .spec, matches: {gatewayClassName: nginx, listeners: [{protocol: HTTPS, port: 443}]}}
          # A recreated Gateway gets another address.
          - &https
            output: a=$(kubectl get gateway public -n <ns> -o jsonpath={.status.addresses[0].value}); on lan curl -s -m 5 --cacert /tmp/ca.crt --resolve <app>.example:443:$a https://<app>.example/
            contains: "Hostname: <app>-"
      - points: 2
        words: {en: Each path reaches the same backend as before, zh-Hans: 各路径的后端与原来一致}
        study: {lesson: gateway-api, step: route}
        when:
          - {object: "<ns>:httproute/<app>"}
          - output: >-
              a=$(kubectl get gateway public -n <ns> -o jsonpath={.status.addresses[0].value});
              for p in "" about/team <other>s <other> <other>/ <other>/v1/7; do on lan curl -sk -m 5 --resolve <app>.example:443:$a https://<app>.example/$p | grep Hostname | cut -d' ' -f2 | cut -d- -f1; done | xargs
            equals: <app> <app> <app> <other> <other> <other>
      - words: {en: Every HTTP request is redirected to HTTPS, zh-Hans: 所有 HTTP 请求都被重定向到 HTTPS}
        study: {lesson: gateway-api, step: redirect}
        when:
          - {routes: "<ns>:gateway/public", host: <app>.example, matches: {status: 301}}
          - output: a=$(kubectl get gateway public -n <ns> -o jsonpath={.status.addresses[0].value}); on lan curl -skL -m 5 --resolve <app>.example:80:$a --resolve <app>.example:443:$a http://<app>.example/<other>
            contains: "Hostname: <other>-"
      - words: {en: The Gateway has replaced the Ingress, zh-Hans: Gateway 已取代 Ingress}
        step: gateway
        study: {lesson: gateway-api, step: cutover}
        when: [*https, {object: "<ns>:ingress/<app>", exists: false}]
    solution:
      - &gateway |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata: {name: public}
        spec:
          gatewayClassName: nginx
          listeners:
            - {name: http, protocol: HTTP, port: 80}
            - {name: https, protocol: HTTPS, port: 443, hostname: <app>.example, tls: {certificateRefs: [{name: <app>-tls}]}}
        EOF
      - &route |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: <app>}
        spec:
          parentRefs: [{name: public, sectionName: https}]
          hostnames: [<app>.example]
          rules:
            - matches: [{path: {type: PathPrefix, value: /<other>}}]
              backendRefs: [{name: <other>, port: 8080}]
            - backendRefs: [{name: <app>, port: 80}]
        EOF
      - &redirect |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: redirect}
        spec:
          parentRefs: [{name: public, sectionName: http}]
          hostnames: [<app>.example]
          rules:
            - filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]
        EOF
      - &drop kubectl delete ingress <app> -n <ns>
    others:
      - - *gateway
        - sleep 45; kubectl delete gateway public -n <ns>
        - "printf '%s\\n' --- '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: public}, spec: {gatewayClassName: nginx, listeners: [{name: http, protocol: HTTP, port: 80, hostname: <app>.example}, {name: https, protocol: HTTPS, port: 443, tls: {mode: Terminate, certificateRefs: [{kind: Secret, name: <app>-tls}]}}]}}' | kubectl create -n <ns> -f -"
        - *route
        - "printf '%s\\n' --- '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: upgrade}, spec: {parentRefs: [{name: public, sectionName: http}], rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https, port: 443, statusCode: 301}}]}]}}' | kubectl create -n <ns> -f -"
        - *drop
    attempts:
      # Without sectionName, the route also serves plain HTTP.
      - {lines: [*gateway, *route, *redirect, *drop, "kubectl patch httproute <app> -n <ns> --type=merge -p '{\"spec\":{\"parentRefs\":[{\"name\":\"public\"}]}}'"], earns: 83}
      - {lines: [*gateway, *drop], earns: 0}
    explain:
      en: TLS moves to the Gateway's listener, and the paths move to the HTTPRoute. Use `sectionName` to attach that route to the HTTPS listener only, and attach a second route with a `RequestRedirect` filter to the HTTP listener.
      zh-Hans: TLS 配置移到 Gateway 的监听器上，路径规则移到 HTTPRoute 中。用 `sectionName` 让该路由只关联 HTTPS 监听器，再为 HTTP 监听器关联一条带 `RequestRedirect` 过滤器的路由。

  # https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
  - id: custom-dns-names
    weight: 7
    full: true
    lesson: dns-and-network-policy
    step: fallthrough
    vars: {ns: [payments, booking, mail], app: [api, stock, rates], host: [db, ldap, files], last: [20, 35, 47], domain: [corp.internal, lab.internal]}
    world:
      nodes: 1
      age: 5
      dns: true
      lines:
        - *namespace
        - kubectl run <app> -n <ns> --image=nginx:1.27 --port=80 --expose
        - kubectl run toolbox -n <ns> --image=busybox:1.36 -- sleep 100000
        - sleep 5
    title: {en: Customize cluster DNS, zh-Hans: 定制集群 DNS}
    ask:
      en: |
        Change the configuration of CoreDNS. The standard Service names must keep working. You can test from the Pod `toolbox` in the namespace `<ns>`.

        - First, save the current ConfigMap of CoreDNS as the manifest `~/coredns-backup.yaml`.
        - `<host>.office.example` must resolve to `192.0.2.<last>`.
        - Every Service must also resolve as `SERVICE.NAMESPACE.svc.<domain>`, including Services that are created later.
      zh-Hans: |
        请修改 CoreDNS 的配置，标准的 Service 域名必须仍然可用。可以在命名空间 `<ns>` 的 Pod `toolbox` 中测试。

        - 先把 CoreDNS 当前的 ConfigMap 保存为清单 `~/coredns-backup.yaml`；
        - `<host>.office.example` 必须解析为 `192.0.2.<last>`；
        - 每个 Service 还必须能通过 `SERVICE.NAMESPACE.svc.<domain>` 解析，包括以后创建的 Service。
    marks:
      - words: {en: The backup has the original ConfigMap, zh-Hans: 备份中是原始的 ConfigMap}
        step: edit
        when:
          - output: kubectl create --dry-run=client -f ~/coredns-backup.yaml -o json | jq '(.items // [.])[] | select(.metadata.name == "coredns") | .data'
            matches: {Corefile: {$allOf: [{$contains: kubernetes cluster.local in-addr.arpa}, {$not: {$contains: office.example}}, {$not: {$contains: <domain>}}]}}
      - points: 2
        words: {en: <host>.office.example resolves to its address, zh-Hans: <host>.office.example 解析到指定地址}
        when:
          - {output: kubectl exec -n <ns> toolbox -- nslookup <host>.office.example 10.96.0.10, matches: {$word: "Address: 192.0.2.<last>"}}
      - points: 2
        words: {en: Services resolve under <domain>, zh-Hans: Service 可以通过 <domain> 解析}
        step: stub-domain
        when:
          - {request: "http://<app>.<ns>.svc.<domain>/", from: "<ns>:pod/toolbox"}
          - {output: "kubectl expose pod <app> -n <ns> --name=added-later > /dev/null; sleep 5; kubectl exec -n <ns> toolbox -- wget -T 2 -qO- http://added-later.<ns>.svc.<domain>", contains: Welcome to nginx}
      - guard: true
        words: {en: The standard Service names still work, zh-Hans: 标准的 Service 域名仍然可用}
        step: fallthrough
        when: [{request: "http://<app>.<ns>.svc.cluster.local/", from: "<ns>:pod/toolbox"}]
    waive:
      drop kubectl rollout restart *: CoreDNS also reloads its configuration by itself.
    solution:
      - &backup kubectl get configmap coredns -n kube-system -o yaml > coredns-backup.yaml
      - sed 's/kubernetes cluster.local/& <domain>/; s/^        ready/&\n        hosts {\n          192.0.2.<last> <host>.office.example\n          fallthrough\n        }/' coredns-backup.yaml | kubectl replace -f -
      - &restart kubectl rollout restart deployment coredns -n kube-system
    others:
      - - *backup
        - sed 's/^        ready/&\n        rewrite name suffix .<domain>. .cluster.local. answer auto/; s/^    \.:53 {/    office.example:53 {\n        hosts {\n          192.0.2.<last> <host>.office.example\n        }\n    }\n&/' coredns-backup.yaml | kubectl replace -f -
        - kubectl delete pods -n kube-system -l k8s-app=kube-dns
    attempts:
      # Without fallthrough, hosts answers for every name.
      - {lines: [*backup, "sed 's/^        ready/&\\n        hosts {\\n          192.0.2.<last> <host>.office.example\\n        }/' coredns-backup.yaml | kubectl replace -f -", *restart], earns: 0}
      - {lines: ["kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/& <domain>/' | kubectl replace -f -", *restart, *backup], earns: 40}
    explain:
      en: Add `<domain>` to the zones of the `kubernetes` plugin, and add a `hosts` block for the fixed name. Without `fallthrough`, `hosts` also takes the queries for Services. Restart CoreDNS, or wait for it to reload the Corefile.
      zh-Hans: 把 `<domain>` 加到 `kubernetes` 插件的区域列表中，再用 `hosts` 配置块添加固定域名。如果不写 `fallthrough`，对 Service 的查询也会被 `hosts` 拦下。最后重启 CoreDNS，或等待 Corefile 自动重新加载。

  - id: isolate-a-backend
    weight: 9
    full: true
    lesson: dns-and-network-policy
    step: ingress
    vars: {front: [storefront, portal, mobile], back: [orders, billing, stock]}
    world: canal
    before:
      - kubectl create namespace <front>; kubectl create namespace <back>
      - kubectl run api -n <back> --image=nginx:1.27 --labels=app=api --port=80 --expose
      - kubectl run db -n <back> --image=redis:7 --labels=app=db --port=6379 --expose
      - for p in web batch; do kubectl run $p -n <front> --image=busybox:1.36 --labels=app=$p -- sleep 100000; done
      - sleep 15
    title: {en: Restrict traffic between tiers, zh-Hans: 限制各层之间的流量}
    ask:
      en: |
        Create NetworkPolicies in the namespace `<back>` that allow only the following. Don't modify the Pods.

        - Pods labeled `app=api` accept connections only from Pods labeled `app=web` in the namespace `<front>`, on TCP port 80.
        - Pods labeled `app=db` accept connections only from the `app=api` Pods of `<back>`, on TCP port 6379.
        - All other Pods in `<back>`, including future ones, accept no connections.
        - The `app=api` Pods can connect only to the `app=db` Pods on TCP port 6379, and to DNS on UDP and TCP port 53.
      zh-Hans: |
        请在命名空间 `<back>` 中创建 NetworkPolicy，只放行以下流量。不要修改 Pod。

        - 带 `app=api` 标签的 Pod 只接受命名空间 `<front>` 中带 `app=web` 标签的 Pod 访问，且仅限 TCP 80 端口；
        - 带 `app=db` 标签的 Pod 只接受 `<back>` 中 `app=api` 的 Pod 访问，且仅限 TCP 6379 端口；
        - `<back>` 中的其他 Pod（包括以后创建的）不接受任何连接；
        - `app=api` 的 Pod 只能访问 `app=db` 的 Pod 的 TCP 6379 端口，以及 DNS（UDP 和 TCP 53 端口）。
    marks:
      - words: {en: Only the web Pods of <front> reach the API, zh-Hans: 只有 <front> 的 web Pod 能访问 API}
        step: peers
        when:
          - {ingress: app=api, namespace: <back>, exactly: [{namespace: <front>, selector: app=web, ports: [80]}]}
          - {request: "http://api.<back>/", from: "<front>:pod/web"}
          - {request: "api.<back>:80", from: "<front>:pod/batch", matches: {connected: false}}
      - words: {en: Only the API reaches the database, zh-Hans: 只有 API 能访问数据库}
        step: ports
        when: [{ingress: app=db, namespace: <back>, exactly: [{namespace: <back>, selector: app=api, ports: [6379]}]}]
      - words: {en: Other Pods accept no connections, zh-Hans: 其他 Pod 不接受任何连接}
        step: plugin
        when: [{ingress: "app notin (api,db)", namespace: <back>, exactly: []}]
      - words: {en: The API reaches only the database and DNS, zh-Hans: API 只能访问数据库和 DNS}
        step: allow-dns
        when:
          - {egress: app=api, namespace: <back>, atLeast: [{namespace: kube-system, selector: k8s-app=kube-dns, ports: [53, 53/UDP]}], atMost: [{namespace: <back>, selector: app=db, ports: [6379]}, {ports: [53, 53/UDP]}]}
          - {request: "db:6379", from: "<back>:pod/api"}
      - guard: true
        words: {en: The Pods are unchanged, zh-Hans: Pod 未被修改}
        when: [{objects: pods, namespace: <back>, unchanged: true}, {objects: pods, namespace: <front>, unchanged: true}]
    solution:
      - &policies |-
        cat > policies.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: default-deny}
        spec: {podSelector: {}, policyTypes: [Ingress]}
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: api}
        spec:
          podSelector: {matchLabels: {app: api}}
          policyTypes: [Ingress, Egress]
          ingress:
            - from:
                - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <front>}}
                  podSelector: {matchLabels: {app: web}}
              ports: [{port: 80}]
          egress:
            - to: [{podSelector: {matchLabels: {app: db}}}]
              ports: [{port: 6379}]
            - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: db}
        spec:
          podSelector: {matchLabels: {app: db}}
          ingress:
            - from: [{podSelector: {matchLabels: {app: api}}}]
              ports: [{port: 6379}]
        EOF
      - kubectl apply -n <back> -f policies.yaml
    others:
      - - *policies
        - "sed 's/- ports: .*53.*/&\\n      to: [{namespaceSelector: {matchLabels: {kubernetes.io\\/metadata.name: kube-system}}}]/; s/podSelector: {},/podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [api, db]}]},/' policies.yaml | kubectl apply -n <back> -f -"
    attempts:
      # Two list items allow either peer, instead of requiring both selectors.
      - {lines: [*policies, "sed '/app: web/s/  podSelector/- podSelector/' policies.yaml | kubectl apply -n <back> -f -"], earns: 75}
      - {lines: [*policies, "sed '1,5d; /port: 53/d' policies.yaml | kubectl apply -n <back> -f -"], earns: 50}
    explain:
      en: Start with a policy that selects every Pod and allows no ingress. To require both a namespace and a Pod label, put both selectors in the same `from` item. An egress policy also blocks DNS unless a rule allows it.
      zh-Hans: 先创建一条选中所有 Pod 且不放行任何入站流量的策略。要同时限定命名空间和 Pod 标签，必须把两个选择器写在 `from` 的同一项中。出站策略如果没有放行 DNS，域名解析也会被阻断。
