# Writing a Gateway, TLS, redirects, moving from an Ingress, and references across namespaces.
# Paths that start with guides or reference are pages of https://gateway-api.sigs.k8s.io/, and "migrating" is
# guides/getting-started/migrating-from-ingress. Paths that start with apis are in https://github.com/kubernetes-sigs/gateway-api.
format: 1
id: gateway-api
version: 1
title: {en: Gateway API in practice, zh-Hans: Gateway API 实战}
summary:
  en: Replace an Ingress with a Gateway, add TLS and a redirect, and share it across namespaces.
  zh-Hans: 用 Gateway 取代 Ingress，配置 TLS 和重定向，再让多个命名空间共用。
parts:
  - {title: {en: From Ingress to Gateway, zh-Hans: 从 Ingress 到 Gateway}, start: scene, minutes: 17}
  - {title: {en: Go live and share the Gateway, zh-Hans: 上线并共用 Gateway}, start: plain-http, minutes: 14}
  - {title: {en: References across namespaces, zh-Hans: 跨命名空间引用}, start: backend, minutes: 11}
scene: objects
needs: [ingress]
world:
  base: shop.yaml
  lines:
    - kubectl create ingress tea --class=nginx --rule='tea.example/*=tea:80,tls=tea-cert' --rule='tea.example/cart*=cart:8080'
    - kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/cloud/deploy.yaml
    - sleep 75

steps:
  # guides/getting-started/migrating-from-ingress-nginx: both controllers can run side by side, at different addresses.
  - id: scene
    kind: text
    stage: svc/tea svc/cart
    picture: ingress/tea plain
    mark: [terminates]
    claims:
      - {object: ingress/tea, path: ".status.loadBalancer.ingress[0].ip", equals: 203.0.113.10}
      - &live {output: on lan curl -sk -m 2 https://tea.example/, contains: "Hostname: tea-"}

  # migrating, "Conversion Step 1": an Ingress's entry points are implicit.
  - id: gateway
    kind: task
    picture: gateway ingress/tea plain
    needs: [*live, {object: gatewayclass/nginx}]
    checks:
      - goal: {en: "The Gateway public uses the installed GatewayClass.", zh-Hans: "Gateway public 使用集群中已有的 GatewayClass。"}
        when: [&class {object: gateway/public, path: .spec.gatewayClassName, equals: nginx}]
      - goal: {en: "Its only listener, http, accepts HTTP on port 80.", zh-Hans: "唯一的监听器 http 在 80 端口接收 HTTP 请求。"}
        when:
          - &one-listener
            object: gateway/public
            path: .spec.listeners
            matches: {$only: [{name: http, protocol: HTTP, port: 80, hostname: {$anyOf: [null, tea.example]}}]}
      - goal: {en: "The Gateway has an address.", zh-Hans: "Gateway 已分到地址。"}
        when: [{object: gateway/public, path: ".status.addresses[0].value"}]
    hints:
      - {id: template, free: true}
      - {id: name, prompt: true, when: [{count: gateways, atLeast: 1}, {object: gateway/public, exists: false}]}
      - {id: class, prompt: true, when: [{object: gateway/public}, {not: [*class]}]}
      - {id: listener, prompt: true, when: [{object: gateway/public}, {not: [*one-listener]}]}
      - id: values
    solution:
      - &write-gateway |-
        cat > gateway.yaml <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata: {name: public}
        spec:
          gatewayClassName: nginx
          listeners:
            - {name: http, protocol: HTTP, port: 80}
        EOF
      - kubectl apply -f gateway.yaml && sleep 35
    others:
      - [*write-gateway, "sed 's/port: 80/&, hostname: tea.example/' gateway.yaml | kubectl create -f -", sleep 35]
    attempts:
      - {lines: [*write-gateway, sed s/public/tea/ gateway.yaml | kubectl apply -f -], draws: name}
      - {lines: [*write-gateway, sed s/nginx/default/ gateway.yaml | kubectl apply -f -], draws: class}
      - {lines: [*write-gateway, sed s/HTTP/TCP/ gateway.yaml | kubectl apply -f -], draws: listener}

  # migrating, "Routing Rules" and "Automatic Conversion of Ingresses". apis/v1/httproute_types.go, HTTPRouteRule.Matches.
  - id: route
    kind: task
    picture: gateway/public ingress/tea plain
    needs:
      - *live
      - *one-listener
      - &address {object: gateway/public, path: ".status.addresses[0].value", equals: 203.0.113.11}
      - &cart-ready {backends: svc/cart, matches: {$count: 1}}
    checks:
      - goal: {en: "The HTTPRoute tea is attached to public, for tea.example only.", zh-Hans: "HTTPRoute tea 已关联到 public，只对 tea.example 生效。"}
        when:
          - &attached {object: httproute/tea, matches: &accepted {status: {parents: [{conditions: [{type: Accepted, status: "True"}]}]}}}
          - &one-host
            any:
              - {object: httproute/tea, path: .spec.hostnames, matches: {$only: [tea.example]}}
              - {object: gateway/public, path: .spec.listeners, matches: {$every: {hostname: tea.example}}}
      - goal: {en: "`/cart` and the paths below it reach cart.", zh-Hans: "`/cart` 及其子路径转发到 cart。"}
        when: [{routes: gateway/public, host: tea.example, under: /cart, matches: {body: {$contains: "Hostname: cart-"}}}]
      - goal: {en: "All other paths reach tea.", zh-Hans: "其他路径都转发到 tea。"}
        when: [{routes: gateway/public, host: tea.example, except: /cart, matches: {body: {$contains: "Hostname: tea-"}}}]
    hints:
      - {id: template, free: true}
      - {id: detached, prompt: true, when: [{count: httproutes, atLeast: 1}, {not: [*attached]}]}
      - id: backend
        prompt: true
        when: [{object: httproute/tea, matches: {status: {parents: [{conditions: [{reason: BackendNotFound}]}]}}}]
      - {id: host, prompt: true, when: [*attached, {not: [*one-host]}]}
      - id: two-rules
    solution:
      - &write-route |-
        cat > route.yaml <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: tea}
        spec:
          parentRefs: [{name: public}]
          hostnames: [tea.example]
          rules:
            - matches: [{path: {type: PathPrefix, value: /}}]
              backendRefs: [{name: tea, port: 80}]
            - matches: [{path: {type: PathPrefix, value: /cart}}]
              backendRefs: [{name: cart, port: 8080}]
        EOF
      - kubectl apply -f route.yaml
    others:
      - [*write-route, "sed 's/name: public/&, sectionName: http/; s/type: PathPrefix, //' route.yaml | kubectl create -f -"]
    attempts:
      - {lines: [*write-route, sed s/public/nginx/ route.yaml | kubectl apply -f -], draws: detached}
      - {lines: [*write-route, sed s/8080/80/ route.yaml | kubectl apply -f -], draws: backend}
      - {lines: [*write-route, sed /hostnames/d route.yaml | kubectl apply -f -], draws: host}

  # migrating, "TLS Termination": TLS is a property of a listener.
  - id: https
    kind: predict
    picture: gateway/public secret/tea-cert plain
    result: gateway/public plain traffic
    form: choice
    needs: [*address, *one-listener, &plain {request: "http://203.0.113.11/", host: tea.example}]
    fails: ["curl *"]
    experiment:
      - &try-https curl -sS -m 2 --cacert tea.crt --resolve tea.example:443:203.0.113.11 https://tea.example
    answer:
      choices:
        - {id: a, when: [{output: *try-https, contains: "Hostname: tea-"}]}
        - {id: b, when: [{output: *try-https, contains: (60)}]}
        - {id: c, when: [{any: [{output: *try-https, contains: (7)}, {output: *try-https, contains: (28)}]}]}
    wrong: [a, b]

  # guides/user-guides/tls, "Client/Server and TLS" and "Listeners and TLS".
  - id: tls
    kind: task
    picture: gateway/public secret/tea-cert plain
    needs: [*address, *plain, {object: secret/tea-cert}]
    checks:
      - goal: {en: "The listener https accepts HTTPS for tea.example on port 443.", zh-Hans: "监听器 https 在 443 端口接收 tea.example 的 HTTPS 请求。"}
        when:
          - &https-listener {object: gateway/public, path: .spec.listeners, matches: [{name: https, protocol: HTTPS, port: 443, hostname: tea.example}]}
      - goal: {en: "The Gateway serves the shop with its certificate.", zh-Hans: "Gateway 使用网店的证书提供服务。"}
        when:
          # A recreated Gateway gets another address.
          - &secure
            output: curl -s -m 2 --cacert ~/tea.crt --resolve tea.example:443:$(kubectl get gateway public -o jsonpath={.status.addresses[0].value}) https://tea.example/
            contains: "Hostname: tea-"
      - goal: {en: "The listener http is still there.", zh-Hans: "监听器 http 仍然保留。"}
        when: [&http-listener {object: gateway/public, path: .spec.listeners, matches: [{name: http, protocol: HTTP, port: 80}]}]
    hints:
      - {id: template, free: true}
      - {id: replaced, prompt: true, when: [{not: [*http-listener]}]}
      - id: secret
        prompt: true
        when: [{object: gateway/public, path: .status.listeners, matches: [{conditions: [{reason: InvalidCertificateRef}]}]}]
      - {id: fields, prompt: true, when: [{object: gateway/public, path: ".spec.listeners[1]"}, {not: [*https-listener]}]}
      - id: pinned
        prompt: true
        when: [*https-listener, {object: httproute/tea, path: .spec.parentRefs, matches: {$every: {sectionName: http}}}]
      - id: values
    solution:
      - &write-tls |-
        cat > gateway.yaml <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata: {name: public}
        spec:
          gatewayClassName: nginx
          listeners:
            - {name: http, protocol: HTTP, port: 80}
            - name: https
              protocol: HTTPS
              port: 443
              hostname: tea.example
              tls:
                mode: Terminate
                certificateRefs: [{name: tea-cert}]
        EOF
      - kubectl apply -f gateway.yaml
    others:
      - - kubectl patch gateway public --type=json -p '[{"op":"add","path":"/spec/listeners/0","value":{"name":"https","protocol":"HTTPS","port":443,"hostname":"tea.example","tls":{"certificateRefs":[{"kind":"Secret","name":"tea-cert"}]}}}]'
    attempts:
      - {lines: [*write-tls, "sed '/port: 80/d' gateway.yaml | kubectl apply -f -"], draws: replaced}
      - {lines: [*write-tls, sed s/tea-cert/tea.crt/ gateway.yaml | kubectl apply -f -], draws: secret}
      - {lines: [*write-tls, sed /hostname/d gateway.yaml | kubectl apply -f -], draws: fields}
      - lines: [*write-tls, "sed 's/name: public/&, sectionName: http/' route.yaml | kubectl apply -f - -f gateway.yaml"]
        draws: pinned

  # apis/v1/shared_types.go, ParentReference.SectionName. ssl-redirect is on by default for an Ingress with a certificate:
  # docs/examples/rewrite/README.md in https://github.com/kubernetes/ingress-nginx.
  - id: plain-http
    kind: predict
    stage: svc/tea svc/cart
    picture: gateway/public ingress/tea plain
    result: traffic
    form: choice
    needs: [*address, *secure, *plain, {object: httproute/tea, path: .spec.parentRefs, matches: {$every: {sectionName: null}}}]
    claims: [{request: "http://203.0.113.10/", host: tea.example, matches: {status: 308}}]
    experiment:
      - &try-http "curl -sI -H 'Host: tea.example' 203.0.113.11 | head -1"
    answer:
      choices:
        - {id: a, when: [{output: *try-http, contains: " 30"}]}
        - {id: b, when: [{output: *try-http, contains: " 200"}]}
        - {id: c, when: [{output: *try-http, contains: " 404"}]}
    wrong: [a, c]

  # guides/user-guides/http-redirect-rewrite, "HTTP-to-HTTPS redirects". apis/v1/httproute_types.go: the default status is 302,
  # a redirect rule has no backendRefs, and the oldest route wins a tie.
  - id: redirect
    kind: task
    picture: httproute plain .spec.parentRefs[0].sectionName
    needs: [*address, *secure, *plain, *cart-ready, *http-listener, *https-listener]
    checks:
      - goal: {en: "Every HTTP request for tea.example gets a 301 to HTTPS.", zh-Hans: "tea.example 的所有 HTTP 请求都以 301 重定向到 HTTPS。"}
        when:
          - &redirected {routes: gateway/public, host: tea.example, matches: {status: 301}}
          - output: "curl -sI -m 2 -H 'Host: tea.example' $(kubectl get gateway public -o jsonpath={.status.addresses[0].value})/cart/7"
            contains: https://tea.example/cart/7
      - goal: {en: "The redirect is a rule without backends, on the listener http only.", zh-Hans: "重定向规则不带后端，并且只关联监听器 http。"}
        when:
          - &on-http
            objects: httproutes
            matches:
              - spec:
                  parentRefs: {$every: {$anyOf: [{sectionName: http}, {port: 80}]}}
                  rules: [{filters: [{type: RequestRedirect}], backendRefs: null}]
      - goal: {en: "The shop still responds over HTTPS.", zh-Hans: "网店仍然能通过 HTTPS 访问。"}
        when: [*secure]
    hints:
      - {id: template, free: true}
      - id: both-listeners
        prompt: true
        when: [{objects: httproutes, matches: [{spec: {rules: [{filters: [{type: RequestRedirect}]}]}}]}, {not: [*on-http]}]
      - {id: shop-wins, prompt: true, when: [*on-http, {request: "http://203.0.113.11/cart", host: tea.example}]}
      - {id: status, prompt: true, when: [{request: "http://203.0.113.11/", host: tea.example, matches: {status: 302}}]}
      - id: two-routes
    solution:
      - &write-redirect |-
        cat > redirect.yaml <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: {name: redirect}
        spec:
          parentRefs: [{name: public, sectionName: http}]
          hostnames: [tea.example]
          rules:
            - filters:
                - type: RequestRedirect
                  requestRedirect: {scheme: https, statusCode: 301}
        EOF
      - &pin "kubectl patch httproute tea --type=merge -p 'spec: {parentRefs: [{name: public, sectionName: https}]}'"
      - kubectl apply -f redirect.yaml
    others:
      - [*write-redirect, *pin, "sed '/hostnames/d; s/scheme: https/&, port: 443/' redirect.yaml | kubectl apply -f -"]
    attempts:
      - {lines: [*write-redirect, kubectl apply -f redirect.yaml], draws: shop-wins}
      - {lines: [*write-redirect, *pin, "sed 's/, sectionName: http//' redirect.yaml | kubectl apply -f -"], draws: both-listeners}
      - {lines: [*write-redirect, *pin, "sed 's/, statusCode: 301//' redirect.yaml | kubectl apply -f -"], draws: status}

  # guides/getting-started/migrating-from-ingress-nginx: each controller has its own address.
  - id: cutover
    kind: walk
    picture: gateway/public plain
    needs: [*address, *secure, *redirected, *live, {object: ingress/tea}, {output: on lan cat /etc/hosts, contains: 203.0.113.10 tea.example}]
    run: kubectl delete ingress tea
    then: sleep 5
    result: request/https://tea.example plain
    pauses:
      - id: deleted
        event: {change: deleted, kind: ingress}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [*live]}
              - {id: b, when: [{output: on lan curl -skv -m 2 https://tea.example/, contains: Fake Certificate}]}
              - {id: c, when: [{not: [{request: "203.0.113.10:443"}]}]}
    proves: [*secure, {output: on lan curl -sk -m 2 https://tea.example/, contains: 404 Not Found}]

  # guides/user-guides/multiple-ns, "Cross-namespace Route Attachment". migrating, "Conversion Step 1": Same is the default.
  - id: attach
    kind: walk
    autostart: true
    stage: gateway/public
    picture: gateway/public marketing:httproute/blog plain .metadata.namespace
    world:
      base: shop.yaml
      files: [gateway.yaml, routes.yaml, blog.yaml, pay.yaml]
      lines:
        - for n in marketing billing; do kubectl create namespace $n; done
        - kubectl run blog -n marketing --image=traefik/whoami:v1.11.0 --port=80 --expose
        - kubectl run pay -n billing --image=traefik/whoami:v1.11.0 --port=80 --expose
        - kubectl apply -f gateway.yaml -f routes.yaml
        - sleep 50
    claims: [*live]
    run: kubectl apply -f blog.yaml
    pauses:
      - id: created
        event: {change: created, kind: httproute}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [&blog {output: on lan curl -sk -m 2 https://tea.example/blog, contains: "Hostname: blog"}]}
              - {id: b, when: [&no-blog {output: on lan curl -sk -m 2 https://tea.example/blog, contains: "Hostname: tea-"}]}
              - {id: c, when: [{output: on lan curl -sk -m 2 https://tea.example/blog, contains: 404 Not Found}]}
      - id: refused
        event: {change: condition, kind: httproute}
        picture: gateway/public marketing:httproute/blog plain .metadata.namespace
        inspect: {command: kubectl describe httproute blog -n marketing | grep Reason, shows: NotAllowedByListeners}

  # guides/user-guides/multiple-ns, "Shared Gateway".
  - id: allowed-routes
    kind: task
    picture: httproute/tea marketing:httproute/blog plain .metadata.namespace
    needs: [*no-blog, {object: "marketing:httproute/blog"}, {backends: "marketing:svc/blog", matches: {$count: 1}}]
    checks:
      - goal: {en: "The listener https admits namespaces labeled `gateway=public`.", zh-Hans: "监听器 https 只接受带 `gateway=public` 标签的命名空间。"}
        when:
          - &by-label
            object: gateway/public
            path: .spec.listeners
            matches:
              - name: https
                allowedRoutes:
                  namespaces:
                    from: Selector
                    selector: {$anyOf: [{matchLabels: {gateway: public}}, {matchExpressions: [{key: gateway, operator: In, values: {$only: [public]}}]}]}
      - goal: {en: "Both the blog and the shop respond over HTTPS.", zh-Hans: "博客和网店都能通过 HTTPS 访问。"}
        when: [*blog, *live]
      - goal: {en: "Only namespaces that need the label have it.", zh-Hans: "只有需要的命名空间带有该标签。"}
        when: [&two-labels {count: namespaces, selector: gateway=public, atMost: 2}]
    hints:
      - {id: template, free: true}
      - id: everyone
        prompt: true
        when: [{any: [{object: gateway/public, path: .spec.listeners, matches: [{allowedRoutes: {namespaces: {from: All}}}]}, {not: [*two-labels]}]}]
      - {id: no-label, prompt: true, when: [*by-label, {not: [{object: ns/marketing, path: .metadata.labels.gateway, equals: public}]}]}
      - {id: own-namespace, prompt: true, when: [*by-label, {not: [{object: ns/default, path: .metadata.labels.gateway, equals: public}]}]}
      - id: label-first
    solution:
      - &label kubectl label namespace default marketing gateway=public
      - &write-selector |-
        cat >> gateway.yaml <<'EOF'
              allowedRoutes:
                namespaces:
                  from: Selector
                  selector: {matchLabels: {gateway: public}}
        EOF
      - kubectl apply -f gateway.yaml
    others:
      - - &select kubectl patch gateway public --type=json -p '[{"op":"add","path":"/spec/listeners/1/allowedRoutes","value":{"namespaces":{"from":"Selector","selector":{"matchExpressions":[{"key":"gateway","operator":"In","values":["public"]}]}}}}]'
        - *label
    attempts:
      - {lines: [*select, kubectl label httproute blog -n marketing gateway=public], draws: no-label}
      - {lines: [*select, kubectl label namespace marketing gateway=public], draws: own-namespace}
      - {lines: [*write-selector, "sed 's/Selector/All/; /selector/d' gateway.yaml | kubectl apply -f -"], draws: everyone}

  # reference/api-types/referencegrant. apis/v1/httproute_types.go, HTTPRouteRule.BackendRefs: an invalid backend gives 500.
  - id: backend
    kind: predict
    stage: gateway/public
    picture: gateway/public billing:svc/pay plain .metadata.namespace
    result: traffic httproute/pay billing:svc/pay plain
    form: choice
    needs:
      - *live
      - &pay-ready {backends: "billing:svc/pay", matches: {$count: 1}}
      - {object: httproute/pay, exists: false}
      - {count: referencegrants, namespace: billing, equals: 0}
    mark: [RefNotPermitted]
    experiment:
      - kubectl apply -f pay.yaml
      - on lan curl -skI https://tea.example/pay | head -1
      - kubectl describe httproute pay | grep Reason
    answer:
      choices:
        - {id: a, when: [&pay {output: on lan curl -sk -m 2 https://tea.example/pay, contains: "Hostname: pay"}]}
        - {id: b, when: [{output: on lan curl -sk -m 2 https://tea.example/pay, contains: "Hostname: tea-"}]}
        - {id: c, when: [&no-pay {output: on lan curl -sk -m 2 https://tea.example/pay, contains: 500 Internal}]}
    wrong: [a, b]
    proves: [{object: httproute/pay, matches: *accepted}]

  # reference/api-types/referencegrant, "Structure" and "Exceptions". CHANGELOG/1.5-CHANGELOG.md: the kind moves to v1.
  - id: grant
    kind: task
    picture: request/https://tea.example/pay httproute/pay billing:svc/pay plain
    needs: [*no-pay, *pay-ready]
    checks:
      - goal: {en: "`https://tea.example/pay` reaches pay.", zh-Hans: "`https://tea.example/pay` 转发到 pay。"}
        when: [*pay]
      - goal: {en: "billing grants only the Service pay, only to HTTPRoutes in default.", zh-Hans: "billing 只允许 default 中的 HTTPRoute 引用 Service pay。"}
        when:
          - &granted {count: referencegrants, namespace: billing, atLeast: 1}
          - &narrow
            objects: referencegrants
            namespace: billing
            matches: {$every: {spec: {from: {$every: {kind: HTTPRoute, namespace: default}}, to: {$every: {kind: Service, name: pay}}}}}
    hints:
      - {id: template, free: true}
      - {id: wrong-side, prompt: true, when: [{count: referencegrants, namespace: default, atLeast: 1}, {not: [*granted]}]}
      - {id: too-wide, prompt: true, when: [*pay, {not: [*narrow]}]}
      - {id: mismatch, prompt: true, when: [*granted, *no-pay]}
      - id: values
    solution:
      - &write-grant |-
        cat > grant.yaml <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1beta1
        kind: ReferenceGrant
        metadata: {name: shop, namespace: billing}
        spec:
          from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]
          to: [{group: "", kind: Service, name: pay}]
        EOF
      - kubectl apply -f grant.yaml
    others:
      - [*write-grant, "sed 's/shop, namespace: billing/allow-pay/' grant.yaml | kubectl create -n billing -f -"]
    attempts:
      - {lines: [*write-grant, sed s/billing/default/ grant.yaml | kubectl apply -f -], draws: wrong-side}
      - {lines: [*write-grant, "sed 's/, name: pay//' grant.yaml | kubectl apply -f -"], draws: too-wide}
      - {lines: [*write-grant, sed s/HTTPRoute/Gateway/ grant.yaml | kubectl apply -f -], draws: mismatch}

  # guides/user-guides/tls, "Cross namespace certificate references".
  - id: certificate
    kind: task
    diagnosis: true
    points: 6
    stage: svc/tea
    picture: request/https://tea.example
    fails: ["on lan curl *"]
    before:
      - kubectl create namespace vault
      - "kubectl get secret tea-cert -o yaml | sed 's/namespace: default/namespace: vault/' | kubectl create -f -"
      - kubectl delete secret tea-cert
      - sleep 5
    needs:
      - {object: "vault:secret/tea-cert"}
      - {object: gateway/public, path: ".spec.listeners[1].name", equals: https}
      - {object: httproute/tea}
      - {backends: svc/tea, matches: {$count: 1}}
      - {request: "http://203.0.113.10/", host: tea.example, matches: {status: 301}}
    claims: [{object: gateway/public, path: .status.conditions, matches: [{type: Programmed, status: "True"}]}]
    checks:
      - goal: {en: "The shop responds over HTTPS, with its own certificate.", zh-Hans: "网店能通过 HTTPS 访问，并使用原来的证书。"}
        when: [*live, *secure]
      - goal: {en: "The private key stays where the security team put it.", zh-Hans: "私钥只保存在安全团队指定的位置。"}
        when: [&one-copy {lines: kubectl get secrets -A | grep kubernetes.io/tls | grep -v -e ^vault -e ^nginx-gateway -e agent-tls, equals: 0}]
      - goal: {en: "You allowed no more access than the shop needs.", zh-Hans: "授权没有超出网店所需的范围。"}
        when:
          - &one-secret
            objects: referencegrants
            namespace: vault
            matches: {$every: {spec: {from: {$every: {kind: Gateway, namespace: default}}, to: {$every: {kind: Secret, name: tea-cert}}}}}
    hints:
      - {id: template, free: true}
      - {id: copied, prompt: true, when: [{not: [*one-copy]}]}
      - {id: too-wide, prompt: true, when: [*live, {not: [*one-secret]}]}
      - id: not-permitted
        prompt: true
        when: [{object: gateway/public, path: .status.listeners, matches: [{conditions: [{reason: RefNotPermitted}]}]}]
      - id: two-changes
    solution:
      - &write-vault |-
        cat > vault.yaml <<'EOF'
        apiVersion: gateway.networking.k8s.io/v1beta1
        kind: ReferenceGrant
        metadata: {name: shop, namespace: vault}
        spec:
          from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: default}]
          to: [{group: "", kind: Secret, name: tea-cert}]
        EOF
      - kubectl apply -f vault.yaml
      - &point kubectl patch gateway public --type=json -p '[{"op":"add","path":"/spec/listeners/1/tls/certificateRefs/0/namespace","value":"vault"}]'
    others:
      - [*write-vault, "sed -i 's/name: tea-cert/&, namespace: vault/' gateway.yaml", kubectl apply -f gateway.yaml -f vault.yaml]
    attempts:
      - {lines: *point, draws: not-permitted}
      - {lines: "kubectl get secret tea-cert -n vault -o yaml | sed s/vault/default/ | kubectl create -f -", draws: copied}
      - {lines: [*write-vault, *point, "sed 's/, name: tea-cert//' vault.yaml | kubectl apply -f -"], draws: too-wide}

  - id: summary
    kind: text
    picture: gateway/public plain
