# Cluster DNS, the Corefile and NetworkPolicies.
# "dns" is https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/,
# "customizing" is https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/, and
# "policies" is https://kubernetes.io/docs/concepts/services-networking/network-policies/.
# Paths that start with plugin are in https://github.com/coredns/coredns.
format: 1
id: dns-and-network-policy
version: 1
title: {en: DNS and network policies, zh-Hans: DNS 与网络策略}
summary:
  en: Debug name lookups, add your own names to CoreDNS, and restrict traffic between pods.
  zh-Hans: 排查域名解析故障，给 CoreDNS 添加自定义域名，并限制 Pod 之间的流量。
parts:
  - {title: {en: How pods resolve names, zh-Hans: Pod 如何解析域名}, start: scene, minutes: 12}
  - {title: {en: Configure CoreDNS, zh-Hans: 配置 CoreDNS}, start: corefile, minutes: 15}
  - {title: {en: Restrict traffic, zh-Hans: 限制流量}, start: plugin, minutes: 19}
scene: objects
needs: [services]
world:
  nodes: 2
  age: 30
  dns: true
  objects: [lab.yaml]
  files: [exporter.yaml, hosts.yaml]
  lines:
    - kubectl create namespace billing
    - &web kubectl run web --image=nginx:1.27 --labels=app=web
    - kubectl run api -n billing --image=nginx:1.27 --labels=app=api --port=80 --expose
    - kubectl run toolbox --image=busybox:1.36 -- sleep 86400
    - sleep 10

steps:
  # dns, "What things get DNS names?"; customizing, "Introduction": the kubelet configures each container's resolver.
  - id: scene
    kind: text
    fails:
      - kubectl exec web -- curl -sS http://api
    picture: pod/web billing:svc/api .metadata.namespace
    mark: [search]
    claims:
      - {output: kubectl exec web -- curl -sS http://api, contains: Could not resolve host}
      - &by-name {request: "http://api.billing/", from: pod/web}

  # customizing, "Introduction" (the name kube-dns) and "CoreDNS ConfigMap options" (forward).
  - id: lookup
    kind: walk
    autostart: true
    scene: packet
    needs: [*by-name]
    run: trace web http://example.com
    pauses:
      - id: sent
        hop: default/web/eth0 out UDP
        picture: pod/web kube-system:pod/coredns-* node-1:lookup addresses
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{output: trace --list web http://example.com, contains: "> 192.168.56.1\n"}]}
              - {id: b, when: [{output: "trace --list web http://example.com kube-system/coredns-*/eth0 in UDP", contains: UDP 53}]}
      - id: arrived
        hop: kube-system/coredns-*/eth0 in UDP
        details: []
        inspect: {command: kubectl get endpointslices -n kube-system, shows: kube-dns}

  # resolv.conf(5), "ndots". dns, "Pod's DNS Config".
  - id: search
    kind: predict
    picture: pod/web kube-system:svc/kube-dns
    result: traffic dns
    form: number
    world: fresh
    before:
      - kubectl scale deployment coredns -n kube-system --replicas=1
      - kubectl get configmap coredns -n kube-system -o yaml | sed 's/^        errors/&\n        log/' | kubectl replace -f -
      - &restart kubectl rollout restart deployment coredns -n kube-system
      - sleep 20
    mark: [NOERROR]
    experiment:
      - kubectl exec web -- curl -s http://example.com | grep title
      - kubectl logs -n kube-system deploy/coredns | awk '/"A /{print $7, $12}'
    answer: {count: "kubectl logs -n kube-system deploy/coredns | grep -o ' IN example.com[a-z.]*' | sort -u"}
    wrong: [1, 3]

  # https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
  # https://github.com/docker-library/busybox/issues/61: BusyBox's nslookup doesn't complete a name with a dot.
  - id: outage
    kind: task
    fails:
      - kubectl exec toolbox -- nslookup api.billing.svc.cluster.local
    picture: web:request/http://api.billing kube-system:deploy/coredns
    diagnosis: true
    world: fresh
    before:
      - kubectl patch service kube-dns -n kube-system --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5353}]'
      - sleep 2
    checks:
      - goal: {en: "web can reach `http://api.billing`.", zh-Hans: "web 能访问 `http://api.billing`。"}
        when: [*by-name]
      - goal: {en: "Cluster DNS responds at 10.96.0.10.", zh-Hans: "集群 DNS 在 10.96.0.10 上正常响应。"}
        when:
          - {output: kubectl exec toolbox -- nslookup kubernetes.default.svc.cluster.local 10.96.0.10, contains: "Address: 10.96.0.1"}
    hints:
      - {id: template, free: true}
      - id: address-changed
        prompt: true
        when: [{not: [{object: "kube-system:svc/kube-dns", path: .spec.clusterIP, equals: 10.96.0.10}]}]
      - id: service-port
        prompt: true
        when: [{not: [{object: "kube-system:svc/kube-dns", matches: {spec: {ports: [{port: 53, protocol: UDP}]}}}]}]
      - id: pods-are-fine
        prompt: true
        when: [{any: [{typed: "kubectl*rollout restart*"}, {typed: "kubectl*delete pod*"}, {typed: "kubectl*scale*"}]}]
      - id: compare-ports
    solution: kubectl patch service kube-dns -n kube-system --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":53}]'
    others:
      - ["kubectl get service kube-dns -n kube-system -o yaml | sed s/5353/53/ | kubectl replace -f -"]
    attempts:
      - {lines: *restart, draws: pods-are-fine}
      - {lines: kubectl delete service kube-dns -n kube-system, draws: address-changed}
      - lines: kubectl patch service kube-dns -n kube-system --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":5353}]'
        draws: service-port

  # dns, "Pod's DNS Policy". The fallback is in the kubelet's getPodDNSType (pkg/kubelet/network/dns).
  - id: dns-policy
    kind: predict
    fails:
      - kubectl exec deploy/exporter -- curl -sS http://api.billing.svc.cluster.local
      - kubectl exec deploy/exporter -- getent hosts api.billing.svc.cluster.local
    picture: pod/exporter-* pod/web addresses .spec.hostNetwork .spec.dnsPolicy
    result: pod/exporter-* traffic .spec.hostNetwork .spec.dnsPolicy
    form: choice
    needs: [*by-name]
    before: [kubectl apply -f exporter.yaml, sleep 10]
    mark: [nameserver]
    experiment:
      - kubectl exec deploy/exporter -- getent hosts example.com
      - kubectl exec deploy/exporter -- getent hosts api.billing.svc.cluster.local
      - kubectl exec deploy/exporter -- cat /etc/resolv.conf
    answer:
      choices:
        - id: a
          when:
            - &outside {output: kubectl exec deploy/exporter -- curl -sS http://example.com, contains: Example Domain}
            - &inside {output: kubectl exec deploy/exporter -- curl -sS http://api.billing.svc.cluster.local, contains: Welcome}
        - {id: b, when: [*outside, {not: [*inside]}]}
        - {id: c, when: [{not: [*outside]}, {not: [*inside]}]}
    wrong: [a, c]

  - id: exporter
    kind: task
    fails:
      - kubectl exec deploy/exporter -- sh -c 'curl -sS $TARGET'
    picture: pod/exporter-* $TARGET .spec.hostNetwork .spec.dnsPolicy
    needs: [*by-name, {object: deploy/exporter}]
    checks:
      - goal: {en: "exporter reaches api by name, at `$TARGET`.", zh-Hans: "exporter 能用 `$TARGET` 中的域名访问 api。"}
        when:
          - {rolledOut: deploy/exporter}
          - {output: "kubectl exec deploy/exporter -- sh -c 'curl -sS -m 3 $TARGET'", contains: Welcome to nginx}
          - &named {container: deploy/exporter, matches: {env: {TARGET: {$contains: api}}}}
      - goal: {en: "exporter still uses the host network.", zh-Hans: "exporter 仍然使用宿主机网络。"}
        when: [&host-network {object: deploy/exporter, path: .spec.template.spec.hostNetwork, equals: true}]
    hints:
      - {id: template, free: true}
      - {id: host-network, prompt: true, when: [{not: [*host-network]}]}
      - {id: address, prompt: true, when: [{not: [*named]}]}
      - id: short-name
        prompt: true
        when:
          - &with-host-net {object: deploy/exporter, path: .spec.template.spec.dnsPolicy, equals: ClusterFirstWithHostNet}
          - &short {container: deploy/exporter, matches: {env: {TARGET: "http://api"}}}
      - id: no-svc
        prompt: true
        when: [{container: deploy/exporter, matches: {env: {TARGET: {$contains: billing.cluster}}}}]
      - id: node-resolver
        prompt: true
        when:
          - {not: [*with-host-net]}
          - {not: [*short, {object: deploy/exporter, path: .spec.template.spec.dnsPolicy, equals: ClusterFirst}]}
      - id: two-causes
    solution:
      - "sed -i 's|//api|&.billing|; s/hostNetwork: true/&\\n      dnsPolicy: ClusterFirstWithHostNet/' exporter.yaml"
      - kubectl apply -f exporter.yaml
    others:
      - - &dns-policy kubectl patch deployment exporter -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirstWithHostNet"}}}}'
        - kubectl set env deployment/exporter TARGET=http://api.billing.svc.cluster.local
    attempts:
      - {lines: *dns-policy, draws: short-name}
      - {lines: kubectl set env deployment/exporter TARGET=http://api.billing, draws: node-resolver}
      - {lines: [*dns-policy, kubectl set env deployment/exporter TARGET=http://api.billing.cluster.local], draws: no-svc}
      - {lines: "sed /hostNetwork/d exporter.yaml | kubectl apply -f -", draws: host-network}
      - {lines: "kubectl set env deployment/exporter TARGET=$(kubectl get service api -n billing -o jsonpath={.spec.clusterIP})", draws: address}

  # customizing, "CoreDNS ConfigMap options".
  - id: corefile
    kind: text
    picture: kube-system:cm/coredns kube-system:pod/coredns-* mounts corefile
    world: fresh
    mark: [kubernetes, forward]

  # customizing: a change can take two minutes. plugin/reload/README.md: a check about every 30 seconds.
  - id: edit
    kind: predict
    fails:
      - kubectl exec web -- getent hosts nas.corp.example
    picture: kube-system:cm/coredns kube-system:pod/coredns-* corefile
    form: choice
    world: fresh
    mark: [nas.corp.example]
    experiment:
      - kubectl replace -f hosts.yaml
      - kubectl exec web -- getent hosts nas.corp.example
    answer:
      choices:
        - {id: a, when: [&nas {output: kubectl exec web -- getent hosts nas.corp.example, contains: 192.0.2.20}]}
        - {id: b, when: [{not: [*nas]}, &reloads {object: "kube-system:cm/coredns", path: .data.Corefile, contains: reload}]}
        - {id: c, when: [{not: [*reloads]}]}
    wrong: [a, c]
    proves: [{output: "sleep 120; kubectl exec web -- getent hosts nas.corp.example", contains: 192.0.2.20}]

  # plugin.cfg: hosts runs before kubernetes and forward. plugin/hosts/hosts.go: SERVFAIL without fallthrough.
  - id: hosts
    kind: walk
    autostart: true
    picture: kube-system:cm/coredns kube-system:pod/coredns-* corefile
    needs: [&has-entry {object: "kube-system:cm/coredns", path: .data.Corefile, contains: nas.corp.example}]
    run: *restart
    pauses:
      - id: started
        event: {change: started, kind: pod, name: coredns-*}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [*nas, *by-name]}
              - {id: b, when: [*nas, {not: [*by-name]}]}
              - {id: c, when: [{not: [*nas]}, *by-name]}
      - id: replaced
        event: {change: available, name: coredns}
        picture: web:lookup/nas.corp.example web:lookup/api.billing kube-system:deploy/coredns plain
        claims: [*nas]
        inspect: {command: kubectl exec toolbox -- nslookup api.billing.svc.cluster.local, shows: SERVFAIL}

  - id: fallthrough
    kind: task
    picture: web:request/http://api.billing kube-system:pod/coredns-*
    needs: [*has-entry, {not: [*by-name]}]
    checks:
      - goal: {en: "web resolves Service names and example.com.", zh-Hans: "web 能解析 Service 的域名和 example.com。"}
        when: [*by-name, &example {output: kubectl exec web -- curl -sS -m 3 http://example.com, contains: Example Domain}]
      - goal: {en: "nas.corp.example still resolves.", zh-Hans: "nas.corp.example 仍然能解析。"}
        when: [*nas, *has-entry]
    hints:
      - {id: template, free: true}
      - {id: entry-gone, prompt: true, when: [{not: [*has-entry]}]}
      - id: not-loaded
        prompt: true
        when: [{lines: "kubectl get configmap coredns -n kube-system -o jsonpath={.data.Corefile} | sed -n '/hosts/,/}/p' | grep -x ' *fallthrough *'", equals: 1}]
      - id: misplaced
        prompt: true
        when: [{lines: "kubectl get configmap coredns -n kube-system -o jsonpath={.data.Corefile} | grep fallthrough", atLeast: 2}]
      - {id: same-file, prompt: true, when: [{any: [{typed: "kubectl*rollout restart*"}, {typed: "kubectl*delete pod*"}]}]}
      - id: one-line
    solution:
      - sed -i 's/nas.corp.example/&\n           fallthrough/' hosts.yaml
      - kubectl replace -f hosts.yaml && kubectl rollout restart deployment coredns -n kube-system
    others:
      - - &fall sed 's/nas.corp.example/&\n           fallthrough/' hosts.yaml | kubectl replace -f -
        - sleep 120
      - ["sed 's|hosts {|hosts /etc/hosts corp.example {|' hosts.yaml | kubectl replace -f -", *restart]
    attempts:
      - {lines: *fall, draws: not-loaded}
      - {lines: *restart, draws: same-file}
      - {lines: "sed 's/loadbalance/&\\n        fallthrough/' hosts.yaml | kubectl replace -f -", draws: misplaced}
      - {lines: "sed '/hosts {/,+2d' hosts.yaml | kubectl replace -f -", draws: entry-gone}

  # plugin/reload/README.md: after an error, CoreDNS keeps its old configuration. plugin/rewrite/README.md.
  - id: typo
    kind: walk
    picture: kube-system:cm/coredns kube-system:pod/coredns-* corefile
    world: fresh
    before:
      - kubectl get configmap coredns -n kube-system -o yaml | sed 's/^        ready/&\n        rewirte name pay.corp.example api.billing.svc.cluster.local/' | kubectl replace -f -
      - sleep 120
    claims: [*by-name]
    run: *restart
    pauses:
      - id: started
        event: {change: started, kind: pod, name: coredns-*}
        predict: {next: [{change: ready, kind: pod, name: coredns-*}, {change: exited, name: coredns-*}]}
      - id: exited
        picture: kube-system:pod/coredns-* logs
        event: {change: exited, name: coredns-*}
        inspect: {command: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=1, shows: Unknown directive}
      - id: stalled
        picture: kube-system:svc/kube-dns kube-system:pod/coredns-* plain
        event: {change: back-off, name: coredns-*}
        claims: [*by-name, {backends: "kube-system:svc/kube-dns", matches: {$count: 1}}]

  # customizing, "Configuration of Stub-domain and upstream nameserver using CoreDNS".
  # https://coredns.io/plugins/rewrite: suffix rules and answer auto.
  - id: stub-domain
    kind: task
    picture: kube-system:deploy/coredns web:request/http://pay.corp.example
    points: 6
    needs: [&misspelled {object: "kube-system:cm/coredns", path: .data.Corefile, contains: rewirte}]
    checks:
      - goal: {en: "Both CoreDNS pods are ready.", zh-Hans: "两个 CoreDNS Pod 都已就绪。"}
        when: [{rolledOut: "kube-system:deploy/coredns"}, {not: [*misspelled]}]
      - goal: {en: "web reaches api at `http://pay.corp.example`.", zh-Hans: "web 能通过 `http://pay.corp.example` 访问 api。"}
        when: [{request: "http://pay.corp.example/", from: pod/web}]
      - goal: {en: "Every name in lab.example resolves.", zh-Hans: "lab.example 中的域名都能解析。"}
        when:
          - {output: kubectl exec web -- getent hosts wiki.lab.example, contains: 192.0.2.31}
          - {output: kubectl exec web -- getent hosts builds.lab.example, contains: 192.0.2.32}
      - goal: {en: "Service names and example.com still resolve.", zh-Hans: "Service 的域名和 example.com 仍然能解析。"}
        when: [*by-name, *example]
    hints:
      - {id: template, free: true}
      - id: still-misspelled
        prompt: true
        when: [*misspelled, {any: [&has-server {object: "kube-system:cm/coredns", path: .data.Corefile, contains: 10.96.53.53}, {typed: "kubectl*rollout*"}, {typed: "kubectl*delete pod*"}]}]
      - id: all-forwarded
        prompt: true
        when: [*has-server, {not: [{object: "kube-system:cm/coredns", path: .data.Corefile, contains: forward . /etc/resolv.conf}]}]
      - id: no-rewrite
        prompt: true
        when: [{not: [{object: "kube-system:cm/coredns", path: .data.Corefile, contains: pay.corp.example}]}]
      - {id: no-server, prompt: true, when: [{not: [*misspelled]}, {not: [*has-server]}]}
      - {id: load-it, prompt: true, when: [*has-server]}
      - id: two-edits
    solution:
      - &save kubectl get configmap coredns -n kube-system -o yaml > coredns.yaml
      - &stub sed -i 's/rewirte/rewrite/; s/^    }$/&\n    lab.example:53 {\n        forward . 10.96.53.53\n    }/' coredns.yaml
      - kubectl replace -f coredns.yaml && kubectl rollout restart deployment coredns -n kube-system
    others:
      # A crashed pod can wait five minutes for its next start.
      - [*save, *stub, kubectl replace -f coredns.yaml, sleep 420]
      - - kubectl get configmap coredns -n kube-system -o yaml | sed 's/rewirte/rewrite/; s/^        ready/&\n        forward lab.example 10.96.53.53/' | kubectl replace -f -
        - kubectl delete pods -n kube-system -l k8s-app=kube-dns
    attempts:
      - {lines: *restart, draws: still-misspelled}
      - {lines: "kubectl get configmap coredns -n kube-system -o yaml | sed s/rewirte/rewrite/ | kubectl replace -f -", draws: no-server}
      - {lines: "kubectl get configmap coredns -n kube-system -o yaml | sed /rewirte/d | kubectl replace -f -", draws: no-rewrite}
      - lines: kubectl get configmap coredns -n kube-system -o yaml | sed 's/rewirte/rewrite/; s|/etc/resolv.conf|10.96.53.53|' | kubectl replace -f -
        draws: all-forwarded

  # policies, "Prerequisites" and "Default deny all ingress traffic".
  - id: plugin
    kind: predict
    picture: pod/web billing:netpol billing:svc/api
    form: choice
    world: fresh
    before:
      - &deny |-
        cat > deny.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: default-deny
          namespace: billing
        spec:
          podSelector: {}
          policyTypes: [Ingress]
        EOF
    mark: [Welcome]
    experiment:
      - kubectl apply -f deny.yaml
      - kubectl exec web -- curl -sS -m 2 http://api.billing | grep title
    answer:
      choices:
        - {id: a, when: [&stored {object: "billing:netpol/default-deny"}, {not: [*by-name]}]}
        - {id: b, when: [{not: [*stored]}]}
        - {id: c, when: [*stored, *by-name]}
    wrong: [a, b]

  # policies, "The two sorts of pod isolation". Calico applies policies after kube-proxy's DNAT:
  # https://docs.tigera.io/calico-cloud/reference/host-endpoints/pre-dnat
  - id: ports
    kind: walk
    picture: pod/web billing:svc/api addresses
    world: canal
    before:
      - kubectl create namespace billing; kubectl create namespace staging
      - kubectl run api -n billing --image=nginx:1.27 --labels=app=api
      - *web
      - kubectl run batch --image=nginx:1.27 --labels=app=batch
      - kubectl run preview -n staging --image=nginx:1.27 --labels=app=web
      - kubectl create service clusterip api -n billing --tcp=8080:80 --clusterip=10.96.8.8
      - *deny
      - |-
        cat > allow.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: allow-web
          namespace: billing
        spec:
          podSelector:
            matchLabels: {app: api}
          ingress:
            - from:
                - namespaceSelector:
                    matchLabels: {kubernetes.io/metadata.name: default}
                - podSelector:
                    matchLabels: {app: web}
              ports:
                - port: 8080
        EOF
      - kubectl apply -f deny.yaml -f allow.yaml
      - sleep 15
    mark: ["port: 8080"]
    run: trace web 10.96.8.8:8080
    pauses:
      - id: sent
        hop: default/web/eth0 out SYN
        picture: request billing:svc/api billing:netpol/allow-web addresses
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [&web-in {request: "http://10.96.8.8:8080/", from: pod/web}]}
              - {id: b, when: [{output: "kubectl exec web -- curl -sS -m 2 10.96.8.8:8080", contains: (7)}]}
              - {id: c, when: [{output: "kubectl exec web -- curl -sS -m 2 10.96.8.8:8080", contains: (28)}]}
      - id: dropped
        hop: node-*/flannel.1 in SYN
        picture: request billing:netpol/allow-web addresses
        inspect: {command: kubectl describe service api -n billing | grep Port, shows: TargetPort}

  # policies, "Behavior of to and from selectors" and "Targeting a namespace by its name".
  - id: peers
    kind: predict
    fails:
      - kubectl exec -n staging preview -- curl -sSI -m 2 api.billing:8080
    picture: pod/web pod/batch staging:pod/preview .metadata.namespace .metadata.labels.app
    result: traffic .metadata.namespace .metadata.labels.app
    form: choice
    needs:
      - {object: "billing:netpol/allow-web", path: ".spec.ingress[0].from[1].podSelector.matchLabels.app", equals: web}
      - {count: pods, selector: "app in (web,batch)", equals: 2}
      - {object: "staging:pod/preview"}
      - {backends: "billing:svc/api", matches: {$count: 1}}
    before: [sed -i s/8080/80/ allow.yaml, &allow kubectl apply -f allow.yaml]
    experiment:
      - kubectl exec web -- curl -sSI -m 2 api.billing:8080 | head -1
      - kubectl exec batch -- curl -sSI -m 2 api.billing:8080 | head -1
      - kubectl exec -n staging preview -- curl -sSI -m 2 api.billing:8080
    answer:
      choices:
        - id: a
          when: [*web-in, {not: [&batch-in {request: "http://10.96.8.8:8080/", from: pod/batch}]}, {not: [&preview-in {request: "http://10.96.8.8:8080/", from: "staging:pod/preview"}]}]
        - {id: b, when: [*web-in, *batch-in, {not: [*preview-in]}]}
        - {id: c, when: [*web-in, {not: [*batch-in]}, *preview-in]}
        - {id: d, when: [*web-in, *batch-in, *preview-in]}
    wrong: [a, c, d]

  - id: ingress
    kind: task
    picture: billing:netpol
    result: billing:netpol web:request/http://api.billing:8080 preview:request/http://api.billing:8080 batch:request/http://api.billing:8080 plain
    points: 6
    needs: [*stored, *web-in, *batch-in]
    checks:
      - goal: {en: "web and preview can reach api.", zh-Hans: "web 和 preview 能访问 api。"}
        when:
          - *web-in
          - *preview-in
          - {ingress: app=api, namespace: billing, atLeast: &clients [{namespace: default, selector: app=web, ports: [80]}, {namespace: staging, selector: app=web, ports: [80]}]}
      - goal: {en: "api accepts no other clients or ports.", zh-Hans: "api 不接受其他客户端，也不开放其他端口。"}
        when: [{ingress: app=api, namespace: billing, atMost: *clients}]
      - goal: {en: "Other pods in billing accept nothing.", zh-Hans: "billing 中的其他 Pod 不接受任何连接。"}
        when: [&closed {ingress: app!=api, namespace: billing, exactly: []}]
    hints:
      - {id: template, free: true}
      - {id: others-open, prompt: true, when: [{not: [*closed]}]}
      - id: wrong-namespace
        prompt: true
        when: [{count: networkpolicies, namespace: default, atLeast: 1}]
      - id: whole-namespace
        prompt: true
        when: [*batch-in, *preview-in]
      - id: web-blocked
        prompt: true
        when: [{not: [*web-in]}]
      - id: no-staging
        prompt: true
        when: [{not: [*batch-in]}, {not: [*preview-in]}]
      - id: all-ports
        prompt: true
        when: [{not: [{ingress: app=api, namespace: billing, atMost: [{ports: [80]}]}]}]
      - {id: too-wide, prompt: true, when: [*preview-in]}
      - id: two-entries
    solution:
      - &both |-
        cat > allow.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: allow-web
          namespace: billing
        spec:
          podSelector:
            matchLabels: {app: api}
          ingress:
            - from:
                - namespaceSelector:
                    matchLabels: {kubernetes.io/metadata.name: default}
                  podSelector:
                    matchLabels: {app: web}
                - namespaceSelector:
                    matchLabels: {kubernetes.io/metadata.name: staging}
                  podSelector:
                    matchLabels: {app: web}
              ports:
                - port: 80
        EOF
      - *allow
    others:
      - - "sed 's/- podSelector/  podSelector/; s/matchLabels: {kube.*/matchExpressions: [{key: kubernetes.io\\/metadata.name, operator: In, values: [default, staging]}]/' allow.yaml | kubectl apply -f -"
      - - &and sed -i 's/- podSelector/  podSelector/' allow.yaml
        - *allow
        - &second sed 's/allow-web/allow-staging/; s/default/staging/' allow.yaml | kubectl apply -f -
    attempts:
      - {lines: [*and, *allow], draws: no-staging}
      - {lines: *second, draws: whole-namespace}
      - {lines: kubectl delete networkpolicy default-deny -n billing, draws: others-open}
      - {lines: [*and, "sed s/default/staging/ allow.yaml | kubectl apply -f -"], draws: web-blocked}
      - {lines: [*both, "sed /port/d allow.yaml | kubectl apply -f -"], draws: all-ports}
      - {lines: [*and, "sed 's/matchLabels: {kube.*/matchLabels: {}/' allow.yaml | kubectl apply -f -"], draws: too-wide}
      - {lines: "sed 's/namespace: billing/namespace: default/' allow.yaml | kubectl apply -f -", draws: wrong-namespace}

  # policies, "The two sorts of pod isolation": both ends must allow a connection.
  - id: egress
    kind: walk
    fails:
      - kubectl exec web -- curl -sSI -m 2 api.billing:8080
    picture: web:request/http://api.billing:8080
    result: traffic
    needs: [*web-in, {count: networkpolicies, namespace: default, equals: 0}]
    before:
      - |-
        cat > egress.yaml <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: web-egress
        spec:
          podSelector:
            matchLabels: {app: web}
          policyTypes: [Egress]
          egress:
            - to:
                - namespaceSelector:
                    matchLabels: {kubernetes.io/metadata.name: billing}
              ports:
                - port: 80
        EOF
    mark: [Egress]
    run: kubectl apply -f egress.yaml
    then:
      - kubectl exec web -- curl -sSI -m 2 10.96.8.8:8080 | head -1
      - kubectl exec web -- curl -sSI -m 2 api.billing:8080
    pauses:
      - id: applied
        event: {change: created, name: web-egress}
        picture: netpol/web-egress billing:svc/api addresses .metadata.namespace
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [*web-in, &web-by-name {request: "http://api.billing:8080/", from: pod/web}]}
              - {id: b, when: [*web-in, {not: [*web-by-name]}]}
              - {id: c, when: [{not: [*web-in]}, *web-by-name]}
              - {id: d, when: [{not: [*web-in]}, {not: [*web-by-name]}]}

  # policies, "Default deny all egress traffic". A port's protocol defaults to TCP: the NetworkPolicyPort reference.
  # policies, "The NetworkPolicy resource": without policyTypes, Ingress is always set.
  # RFC 7766: DNS also uses TCP.
  - id: allow-dns
    kind: task
    picture: web:request/http://api.billing:8080 default:netpol
    points: 6
    needs: [*web-in, {not: [*web-by-name]}]
    checks:
      - goal: {en: "web can reach `http://api.billing:8080`.", zh-Hans: "web 能访问 `http://api.billing:8080`。"}
        when: [*web-by-name]
      - goal: {en: "web can query CoreDNS over UDP and TCP.", zh-Hans: "web 能通过 UDP 和 TCP 查询 CoreDNS。"}
        when: [{egress: app=web, atLeast: [&dns {namespace: kube-system, selector: k8s-app=kube-dns, ports: [53, 53/UDP]}]}]
      - goal: {en: "web can reach nothing else outside billing.", zh-Hans: "除此之外，web 不能访问 billing 以外的任何目标。"}
        when: [&narrow {egress: app=web, atMost: [*dns, {namespace: billing, ports: [80]}]}]
      - goal: {en: "No other traffic in default is restricted.", zh-Hans: "default 中的其他流量不受限制。"}
        when: [&free {egress: app!=web, atLeast: [{}]}, &reachable {ingress: "", atLeast: [{}]}]
    hints:
      - {id: template, free: true}
      - {id: unrestricted, prompt: true, when: [{egress: app=web, atLeast: [{}]}]}
      - {id: everyone, prompt: true, when: [{not: [*free]}]}
      - {id: policy-types, prompt: true, when: [{not: [*reachable]}]}
      - {id: api-lost, prompt: true, when: [{not: [*web-in]}]}
      - id: tcp-only
        prompt: true
        when: [{not: [*web-by-name]}, {egress: app=web, atLeast: [{namespace: kube-system, selector: k8s-app=kube-dns, ports: [53]}]}]
      - {id: wrong-peer, prompt: true, when: [{not: [*web-by-name]}, {not: [*narrow]}]}
      - {id: too-wide, prompt: true, when: [{not: [*narrow]}]}
      - {id: udp-only, prompt: true, when: [*web-by-name]}
      - id: second-rule
    solution:
      - &dns-rule |-
        cat >> egress.yaml <<'EOF'
            - to:
                - namespaceSelector:
                    matchLabels: {kubernetes.io/metadata.name: kube-system}
                  podSelector:
                    matchLabels: {k8s-app: kube-dns}
              ports:
                - {port: 53, protocol: UDP}
                - {port: 53, protocol: TCP}
        EOF
      - kubectl apply -f egress.yaml
    others:
      - [*dns-rule, "sed '10,14d; s/web-egress/web-dns/' egress.yaml | kubectl apply -f -"]
    attempts:
      - {lines: kubectl delete networkpolicy web-egress, draws: unrestricted}
      - {lines: [*dns-rule, "sed /UDP/d egress.yaml | kubectl apply -f -"], draws: tcp-only}
      - {lines: [*dns-rule, "sed /TCP/d egress.yaml | kubectl apply -f -"], draws: udp-only}
      - {lines: [*dns-rule, "sed '18s/  podSelector/- podSelector/' egress.yaml | kubectl apply -f -"], draws: too-wide}
      - {lines: [*dns-rule, "sed '16,17d; 18s/  podSelector/- podSelector/' egress.yaml | kubectl apply -f -"], draws: wrong-peer}
      - {lines: [*dns-rule, "sed 10,14d egress.yaml | kubectl apply -f -"], draws: api-lost}
      - {lines: [*dns-rule, "sed 's/{app: web}/{}/' egress.yaml | kubectl apply -f -"], draws: everyone}
      - {lines: [*dns-rule, "sed '/policyTypes/d; s/web-egress/web-dns/' egress.yaml | kubectl apply -f -"], draws: policy-types}

  - id: summary
    kind: text
    picture: web:request/http://api.billing:8080 default:netpol
