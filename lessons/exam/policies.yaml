# Exam tasks about NetworkPolicies. They use the world canal, whose network plugin enforces policies.
format: 1
topic: network
lesson: access-control

tasks:
  - id: only-one-client
    weight: 6
    lesson: dns-and-network-policy
    step: ingress
    vars: {app: [shop, cart, blog], key: [access, role, team], value: [front, office, partner]}
    world: canal
    before:
      - kubectl create deployment <app> --image=nginx:1.27 --replicas=2
      - kubectl expose deployment <app> --port=80
      - kubectl run friend --image=busybox:1.36 --labels=<key>=<value> -- sleep 100000
      - kubectl run stranger --image=busybox:1.36 --labels=<key>=guest -- sleep 100000
      - kubectl run other --image=nginx:1.27 --port=80 --expose
      - kubectl create namespace external
      - kubectl run outsider -n external --image=busybox:1.36 --labels=<key>=<value> -- sleep 100000
      - sleep 20
    title: {en: Restrict ingress with a NetworkPolicy, zh-Hans: 用 NetworkPolicy 限制入站流量}
    ask:
      en: |
        In the namespace `default`, create a NetworkPolicy named `<app>-clients` for the pods of the Deployment `<app>` (label `app=<app>`).

        - Allow incoming connections only from pods in the same namespace that have the label `<key>=<value>`.
        - Allow them only on TCP port 80.
        - Do not restrict any other traffic, and do not delete or relabel the existing pods.

        To test, run `kubectl exec friend -- wget -T 2 -qO- http://<app>`, and then the same command in `stranger`.
      zh-Hans: |
        在命名空间 `default` 中，为 Deployment `<app>` 的 Pod（标签 `app=<app>`）创建名为 `<app>-clients` 的 NetworkPolicy。

        - 只允许同一命名空间中带 `<key>=<value>` 标签的 Pod 访问；
        - 只允许访问 TCP 80 端口；
        - 不要限制其他流量，也不要删除现有 Pod 或修改其标签。

        测试时先执行 `kubectl exec friend -- wget -T 2 -qO- http://<app>`，再到 `stranger` 中执行同样的命令。
    marks:
      - points: 2
        words: {en: "Only pods in `default` with the label `<key>=<value>` can connect", zh-Hans: "只有 `default` 中带 `<key>=<value>` 标签的 Pod 能访问"}
        step: peers
        when:
          - {object: netpol/<app>-clients, path: .spec.podSelector, matches: {$selects: {app: <app>}}}
          - {ingress: app=<app>, atLeast: [{selector: <key>=<value>, ports: [80]}], atMost: [{selector: <key>=<value>}]}
          - &allowed {request: "http://<app>/", from: pod/friend}
          - &denied {request: "<app>:80", from: pod/stranger, matches: {connected: false}}
      - words: {en: Only TCP port 80 is allowed, zh-Hans: 只放行 TCP 80 端口}
        step: ports
        when:
          - *allowed
          - {ingress: app=<app>, atMost: [{ports: [80]}]}
      - words: {en: "The policy is in effect and restricts no other traffic", zh-Hans: 策略已生效，且没有限制其他流量}
        step: ports
        when:
          - *allowed
          - *denied
          - {ingress: app!=<app>, atLeast: [{}]}
          - {egress: "", atLeast: [{}]}
      - guard: true
        words: {en: "The existing pods keep their labels", zh-Hans: "现有 Pod 都还在，标签未被修改"}
        when:
          - {output: "kubectl get pod friend stranger other -o jsonpath={.items[*].metadata.labels}", unchanged: true}
          - {object: "external:pod/outsider", path: .metadata.labels, unchanged: true}
          - {object: deploy/<app>, path: .spec.template.metadata.labels, unchanged: true}
      - guard: true
        words: {en: "No other traffic is restricted", zh-Hans: "其他流量未受限制"}
        when:
          - {ingress: app!=<app>, atLeast: [{}]}
          - {egress: "", atLeast: [{}]}
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: <app>-clients
        spec:
          podSelector:
            matchLabels: {app: <app>}
          ingress:
            - from:
                - podSelector:
                    matchLabels: {<key>: <value>}
              ports:
                - port: 80
        EOF
    others:
      - - |-
          kubectl apply -f - <<'EOF'
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: <app>-clients}
          spec:
            podSelector: {matchExpressions: [{key: app, operator: In, values: [<app>]}]}
            policyTypes: [Ingress]
            ingress:
              - ports: [{protocol: TCP, port: 80}]
                from:
                  - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
                    podSelector: {matchExpressions: [{key: <key>, operator: In, values: [<value>]}]}
          EOF
      - - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","ports":[{"name":"http","containerPort":80}]}]}}}}'
        - |-
          printf '%s\n' 'apiVersion: networking.k8s.io/v1' 'kind: NetworkPolicy' 'metadata: {name: <app>-clients}' 'spec: {podSelector: {matchLabels: {app: <app>}}, ingress: [{from: [{podSelector: {matchLabels: {<key>: <value>}}}], ports: [{port: http}]}]}' | kubectl apply -f -
    attempts:
      - lines: |-
          kubectl apply -f - <<'EOF'
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: <app>-clients}
          spec:
            podSelector: {}
            ingress: [{from: [{podSelector: {matchLabels: {<key>: <value>}}}], ports: [{port: 80}]}]
          EOF
        earns: 0
      - lines: |-
          kubectl apply -f - <<'EOF'
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: <app>-clients}
          spec:
            podSelector: {matchLabels: {app: <app>}}
            ingress: [{from: [{namespaceSelector: {}, podSelector: {matchLabels: {<key>: <value>}}}], ports: [{port: 80}]}]
          EOF
        earns: 50
      # Each of the following passes a test from the existing pods.
      - lines: |-
          printf '%s\n' 'apiVersion: networking.k8s.io/v1' 'kind: NetworkPolicy' 'metadata: {name: <app>-clients}' 'spec: {podSelector: {matchLabels: {app: <app>}}, ingress: [{from: [{podSelector: {matchExpressions: [{key: <key>, operator: Exists}, {key: <key>, operator: NotIn, values: [guest]}]}}], ports: [{port: 80}]}]}' | kubectl apply -f -
        earns: 50
      - lines:
          - |-
            printf '%s\n' 'apiVersion: networking.k8s.io/v1' 'kind: NetworkPolicy' 'metadata: {name: <app>-clients}' 'spec: {podSelector: {matchLabels: {app: <app>}}, ingress: [{from: [{podSelector: {matchLabels: {<key>: <value>}}}], ports: [{port: 80}]}]}' | kubectl apply -f -
          - |-
            printf '%s\n' 'apiVersion: networking.k8s.io/v1' 'kind: NetworkPolicy' 'metadata: {name: extra}' 'spec: {podSelector: {matchLabels: {app: <app>}}, ingress: [{from: [{ipBlock: {cidr: 198.51.100.0/24}}], ports: [{port: 53, protocol: UDP}]}]}' | kubectl apply -f -
        earns: 25
      - lines: |-
          printf '%s\n' 'apiVersion: networking.k8s.io/v1' 'kind: NetworkPolicy' 'metadata: {name: <app>-clients}' 'spec: {podSelector: {matchExpressions: [{key: app, operator: Exists}]}, ingress: [{from: [{podSelector: {matchLabels: {<key>: <value>}}}], ports: [{port: 80}]}]}' | kubectl apply -f -
        earns: 0
    explain:
      en: "`spec.podSelector` chooses the pods that the policy protects; an empty one selects the whole namespace. Under `from`, a `podSelector` alone matches pods in the policy's namespace. Put `from` and `ports` in the same rule, because separate rules are alternatives."
      zh-Hans: "`spec.podSelector` 决定策略作用于哪些 Pod，留空表示整个命名空间。`from` 中单独的 `podSelector` 只匹配策略所在命名空间的 Pod。`from` 和 `ports` 要写在同一条规则里，因为多条规则之间是“或”的关系。"

  - id: names-behind-a-policy
    weight: 6
    lesson: dns-and-network-policy
    step: allow-dns
    vars: {app: [shop, cart, blog], policy: [closed, strict, quiet]}
    world: canal
    before:
      - kubectl create deployment <app> --image=nginx:1.27
      - kubectl expose deployment <app> --port=80
      - kubectl run client --image=busybox:1.36 --labels=role=client -- sleep 100000
      - kubectl run other --image=nginx:1.27 --port=80 --expose
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: <policy>}
        spec:
          podSelector: {matchLabels: {role: client}}
          policyTypes: [Egress]
          egress:
            - to: [{podSelector: {matchLabels: {app: <app>}}}]
        EOF
      - sleep 20
    title: {en: Allow DNS through an egress policy, zh-Hans: 在出站策略中放行 DNS}
    ask:
      en: |
        The NetworkPolicy `<policy>` allows the pod `client` to connect only to the pods of the Deployment `<app>`. As a result, `client` cannot resolve Service names.

        Change or add a NetworkPolicy so that `client` can use cluster DNS and reach `http://<app>`. Except on the DNS port, all its other outgoing traffic must remain blocked, and other pods must not be restricted.

        To test: `kubectl exec client -- wget -T 2 -qO- http://<app>`
      zh-Hans: |
        NetworkPolicy `<policy>` 只允许 Pod `client` 访问 Deployment `<app>` 的 Pod，导致 `client` 无法解析 Service 的域名。

        请修改或新增 NetworkPolicy，使 `client` 能使用集群 DNS 并访问 `http://<app>`。除 DNS 端口外，`client` 的其他出站流量必须仍被禁止，其他 Pod 不能受到限制。

        测试命令：`kubectl exec client -- wget -T 2 -qO- http://<app>`
    marks:
      - words: {en: "`client` can use only DNS and `<app>`, and other pods are not restricted", zh-Hans: "`client` 只能使用 DNS 和访问 `<app>`，其他 Pod 不受限制"}
        when:
          - {request: "http://<app>/", from: pod/client}
          - {output: kubectl exec client -- nslookup kubernetes.default.svc.cluster.local, matches: {$word: "Address: 10.96.0.1"}}
          - {object: pod/client, path: .metadata.labels.role, equals: client}
          - {egress: role=client, atLeast: [{selector: app=<app>, ports: [80]}], atMost: [{selector: app=<app>}, {ports: [53, 53/UDP]}]}
          - {egress: role!=client, atLeast: [{}]}
          - {ingress: "", namespace: "*", atLeast: [{}]}
    waive:
      widen */egress/0/to: The task allows the DNS port to any destination.
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: dns
        spec:
          podSelector:
            matchLabels: {role: client}
          policyTypes: [Egress]
          egress:
            - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
              ports:
                - {port: 53, protocol: UDP}
                - {port: 53, protocol: TCP}
        EOF
    others:
      - - kubectl patch networkpolicy <policy> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}}]'
      - - kubectl patch networkpolicy <policy> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}],"ports":[{"port":"dns","protocol":"UDP"},{"port":"dns-tcp"}]}}]'
    attempts:
      - {lines: kubectl delete networkpolicy <policy>, earns: 0}
      - lines: kubectl patch networkpolicy <policy> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}}]}}]'
        earns: 0
      # This also opens CoreDNS's other ports.
      - lines: kubectl patch networkpolicy <policy> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}]}}]'
        earns: 0
      - lines:
          - kubectl patch networkpolicy <policy> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"}]}}]'
          - kubectl patch networkpolicy <policy> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"podSelector":{"matchExpressions":[{"key":"app","operator":"Exists"}]}}]}}]'
        earns: 0
    explain:
      en: An egress policy also blocks DNS queries unless a rule allows them. Allow UDP and TCP port 53 to `kube-system`, either in the existing policy or in a new one, because policies are additive.
      zh-Hans: 出站策略如果没有放行 DNS，域名查询也会被拦截。应放行到 `kube-system` 的 UDP 和 TCP 53 端口。多条策略的效果是叠加的，所以修改原策略或新增一条都可以。
