# The faults that `incident` draws from. docs/reference/lesson-files.md#incidents explains the fields and variables.
format: 1

faults:
  # Images
  - id: image-tag
    target: workload
    change: ["{{kubectl}} set image {{object}} {{container}}={{repository}}:v9.9.9", &replace "{{replacePods}}"]
    repair: &undo ["{{kubectl}} rollout undo {{object}}", "{{resumePods}}"]
    cause: {en: "A release of {{object}} named the image tag v9.9.9, which the registry doesn't have.", zh-Hans: "{{object}} 的一次发布使用了镜像标签 v9.9.9，但镜像仓库里没有这个标签。"}
    hints:
      - &pods {en: "Start with the pods: `{{kubectl}} get pods`. Are they all there, running and ready?", zh-Hans: "先用 `{{kubectl}} get pods` 查看 Pod：是否都在、都在运行、都已就绪？"}
      - &pull {en: "The kubelet can't get the image. Read its error in `{{kubectl}} describe pods -l {{selector}}`.", zh-Hans: "kubelet 拉不到镜像，请在 `{{kubectl}} describe pods -l {{selector}}` 中查看报错。"}
      - &history {en: "The pod template has changed. `{{kubectl}} rollout history {{object}}` lists its revisions, and `--revision=N` shows one.", zh-Hans: "Pod 模板被改过。`{{kubectl}} rollout history {{object}}` 列出各个版本，加上 `--revision=N` 可查看其中一个。"}
    step: troubleshooting@image

  - id: image-registry
    target: workload
    change: ["{{kubectl}} set image {{object}} {{container}}=mirror.corp.invalid/{{name}}:stable", *replace]
    repair: *undo
    cause: {en: "{{object}} was moved to an image in mirror.corp.invalid, a registry that the nodes can't reach.", zh-Hans: "{{object}} 改用了 mirror.corp.invalid 中的镜像，而节点访问不到这个镜像仓库。"}
    hints: [*pods, *pull, *history]
    step: troubleshooting@image

  - id: wrong-image
    target: workload
    change: ["{{kubectl}} set image {{object}} {{container}}=busybox:1.36", *replace]
    repair: *undo
    cause: {en: "{{object}} was released with the image busybox, which doesn't contain the application.", zh-Hans: "{{object}} 发布时用成了 busybox 镜像，其中并没有这个应用。"}
    hints:
      - *pods
      - &exits {en: "The container doesn't stay up. Read `Last State` in `{{kubectl}} describe pods -l {{selector}}`, and the logs.", zh-Hans: "容器无法持续运行。请查看 `{{kubectl}} describe pods -l {{selector}}` 中的 `Last State` 和容器日志。"}
      - *history
    step: troubleshooting@previous

  # Commands
  - id: missing-program
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p
        '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["/opt/bin/start"]}]'
      - *replace
    repair: *undo
    cause: {en: "The command of {{object}} became /opt/bin/start, which isn't in the image.", zh-Hans: "{{object}} 的启动命令被改成了 /opt/bin/start，而镜像里没有这个程序。"}
    hints: [*pods, *exits, *history]
    step: troubleshooting@previous

  - id: one-off-command
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p
        '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sh","-c","echo Cache warmed"]}]'
      - *replace
    repair: *undo
    cause: {en: "The command of {{object}} became a script that exits at once, so the server never starts.", zh-Hans: "{{object}} 的启动命令被改成了一个立即退出的脚本，服务进程根本没有启动。"}
    hints: [*pods, *exits, *history]
    step: troubleshooting@previous

  - id: failing-init-container
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"migrate","image":"busybox:1.36",
        "command":["cat","/migrations/001.sql"]}]}}}}'
      - *replace
    repair: *undo
    cause: {en: "{{object}} got an init container, migrate, which fails. The application's container waits for it to succeed.", zh-Hans: "{{object}} 新增的 Init 容器 migrate 执行失败，而应用容器要等它成功才会启动。"}
    hints:
      - *pods
      - {en: "A status that starts with `Init:` is about an init container. Pass its name to `kubectl logs` with `-c`.", zh-Hans: "以 `Init:` 开头的状态说的是 Init 容器。用 `kubectl logs` 的 `-c` 指定容器名，查看日志。"}
      - *history
    step: manifests@init

  # Probes
  - id: readiness-port
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p
        '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":8099}}}]'
      - *replace
    repair: *undo
    cause: {en: "The readiness probe of {{object}} tests port 8099, where nothing listens, so no pod becomes ready.", zh-Hans: "{{object}} 的就绪探针检测的是 8099 端口，而该端口上没有进程监听，所以 Pod 始终无法就绪。"}
    hints:
      - *pods
      - &unready {en: "The containers start, but the pods aren't ready. Read the events in `{{kubectl}} describe pods -l {{selector}}`.", zh-Hans: "容器能启动，但 Pod 没有就绪。请查看 `{{kubectl}} describe pods -l {{selector}}` 中的事件。"}
      - *history
    step: troubleshooting@not-ready

  - id: readiness-file
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p
        '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"exec":{"command":["cat","/tmp/ready"]}}}]'
      - *replace
    repair: *undo
    cause: {en: "The readiness probe of {{object}} reads /tmp/ready, a file that the application never writes.", zh-Hans: "{{object}} 的就绪探针要读取 /tmp/ready，而应用从不写这个文件。"}
    hints: [*pods, *unready, *history]
    step: workloads@readiness

  - id: startup-port
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p
        '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe","value":{"httpGet":{"path":"/healthz","port":9009}}}]'
      - *replace
    repair: *undo
    cause: {en: "The startup probe of {{object}} tests port 9009, where nothing listens, so the kubelet keeps restarting the container.", zh-Hans: "{{object}} 的启动探针检测的是 9009 端口，而该端口上没有进程监听，所以 kubelet 不断重启容器。"}
    hints: [*pods, *unready, *history]
    step: workloads@startup

  # Resources
  - id: memory-limit
    target: workload
    change: ["{{kubectl}} set resources {{object}} -c {{container}} --requests=memory=6Mi --limits=memory=6Mi", *replace]
    repair: *undo
    cause: {en: "The memory limit of {{object}} was cut to 6Mi, which is less than the application needs to start.", zh-Hans: "{{object}} 的内存上限被降到 6Mi，不够应用启动。"}
    hints: [*pods, *exits, *history]
    step: troubleshooting@memory

  - id: cpu-request
    target: workload
    change: ["{{kubectl}} set resources {{object}} -c {{container}} --requests=cpu=250 --limits=cpu=250", *replace]
    repair: *undo
    cause: {en: "{{object}} requests 250 CPUs instead of 250m, and no node has that many.", zh-Hans: "{{object}} 的 CPU 请求把 250m 写成了 250，没有节点有这么多 CPU。"}
    hints:
      - *pods
      - &pending {en: "The pods have no node. The scheduler says why, in the events of `{{kubectl}} describe pods -l {{selector}}`.", zh-Hans: "Pod 没有分配到节点。调度器把原因写在了 `{{kubectl}} describe pods -l {{selector}}` 的事件里。"}
      - *history
    step: troubleshooting@pending

  - id: quota
    target: workload
    change: ["{{kubectl}} create quota budget --hard=pods=0", *replace]
    repair: ["{{kubectl}} delete quota budget", "{{kubectl}} rollout restart {{object}}"]
    cause: {en: "The ResourceQuota budget allows no pods in the namespace, so the replaced pods of {{object}} couldn't be created.", zh-Hans: "ResourceQuota budget 不允许该命名空间有任何 Pod，所以 {{object}} 的 Pod 被删除后无法重建。"}
    hints:
      - *pods
      - &uncreated {en: "The controller can't create its pods. Look for `FailedCreate` in `{{kubectl}} get events`.", zh-Hans: "控制器无法创建 Pod。请在 `{{kubectl}} get events` 中查找 `FailedCreate`。"}
      - {en: "Look at `{{kubectl}} get quota`.", zh-Hans: "请查看 `{{kubectl}} get quota`。"}
    step: jobs-and-quotas@quota

  # Configuration
  - id: missing-configmap
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"{{container}}",
        "env":[{"name":"FEATURE_FLAGS","valueFrom":{"configMapKeyRef":{"name":"feature-flags","key":"enabled"}}}]}]}}}}'
      - *replace
    repair: *undo
    cause: {en: "A new variable of {{object}} comes from the ConfigMap feature-flags, which was never created.", zh-Hans: "{{object}} 新增的环境变量引用了 ConfigMap feature-flags，但它从未被创建。"}
    hints:
      - *pods
      - &unstarted {en: "The kubelet can't start the container. It says why, in the events of `{{kubectl}} describe pods -l {{selector}}`.", zh-Hans: "kubelet 无法启动容器，原因写在 `{{kubectl}} describe pods -l {{selector}}` 的事件里。"}
      - *history
    step: configuration-and-storage@consume

  - id: secret-key
    target: workload
    change:
      - "{{kubectl}} get secret payments || {{kubectl}} create secret generic payments --from-literal=api-key=example"
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"{{container}}",
        "env":[{"name":"PAYMENTS_KEY","valueFrom":{"secretKeyRef":{"name":"payments","key":"api_key"}}}]}]}}}}'
      - *replace
    repair: *undo
    cause: {en: "A new variable of {{object}} reads the key api_key, which the Secret payments doesn't have.", zh-Hans: "{{object}} 新增的环境变量读取的键是 api_key，而 Secret payments 中没有这个键。"}
    hints: [*pods, *unstarted, *history]
    step: configuration-and-storage@secret

  - id: stale-address
    target: workload
    change: ["{{kubectl}} set env {{object}} -c {{container}} {{staleSetting}}", *replace]
    repair: *undo
    cause: {en: "An environment variable of {{object}} names a Service that doesn't exist, so the application can't reach what it depends on.", zh-Hans: "{{object}} 的一个环境变量指向了不存在的 Service，应用因此连不上所依赖的服务。"}
    hints:
      - &upstream {en: "One part of the application can't reach another. Start with `{{kubectl}} logs {{object}}`.", zh-Hans: "应用的一部分连不上另一部分。请先查看 `{{kubectl}} logs {{object}}`。"}
      - {en: "Compare `{{kubectl}} set env {{object}} --list` with `{{kubectl}} get services`.", zh-Hans: "请对比 `{{kubectl}} set env {{object}} --list` 和 `{{kubectl}} get services`。"}
    step: services@names

  - id: missing-service-account
    target: workload
    change: ["{{kubectl}} set serviceaccount {{object}} {{name}}-runtime", *replace]
    repair: *undo
    cause: {en: "{{object}} runs as the ServiceAccount {{name}}-runtime, which doesn't exist, so the API server refuses its pods.", zh-Hans: "{{object}} 使用的 ServiceAccount {{name}}-runtime 不存在，API server 因此拒绝创建 Pod。"}
    hints: [*pods, *uncreated, *history]
    step: access-control@service-account

  - id: non-root
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true}}}}}'
      - *replace
    repair: *undo
    cause: {en: "{{object}} was given runAsNonRoot, but its image doesn't name a numeric user other than root.", zh-Hans: "{{object}} 加上了 runAsNonRoot，但镜像没有指定非 0 的数字 UID。"}
    hints: [*pods, *unstarted, *history]
    step: access-control@non-root

  # Volumes
  - id: missing-claim
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"volumes":[{"name":"uploads","persistentVolumeClaim":{"claimName":"uploads"}}],
        "containers":[{"name":"{{container}}","volumeMounts":[{"name":"uploads","mountPath":"/uploads"}]}]}}}}'
      - *replace
    repair: *undo
    cause: {en: "{{object}} mounts the PersistentVolumeClaim uploads, which doesn't exist, so its pods can't be scheduled.", zh-Hans: "{{object}} 挂载的 PVC uploads 不存在，Pod 因此无法调度。"}
    hints: [*pods, *pending, *history]
    step: configuration-and-storage@claims

  - id: missing-secret-volume
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"volumes":[{"name":"client-certs","secret":{"secretName":"client-certs"}}],
        "containers":[{"name":"{{container}}","volumeMounts":[{"name":"client-certs","mountPath":"/etc/client-certs"}]}]}}}}'
      - *replace
    repair: *undo
    cause: {en: "{{object}} mounts the Secret client-certs, which doesn't exist, so the kubelet can't set up its volume.", zh-Hans: "{{object}} 挂载的 Secret client-certs 不存在，kubelet 因此无法准备卷。"}
    hints: [*pods, *unstarted, *history]
    step: configuration-and-storage@secret

  # Scheduling
  - id: node-selector
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":"frontend"}}}}}'
      - *replace
    repair: *undo
    cause: {en: "{{object}} selects nodes with the label pool=frontend, which no node has.", zh-Hans: "{{object}} 要求节点带有标签 pool=frontend，但没有这样的节点。"}
    hints:
      - *pods
      - {en: "No node suits the pods. Compare the pod template with `kubectl get nodes --show-labels`.", zh-Hans: "没有节点符合 Pod 的要求。请对比 Pod 模板和 `kubectl get nodes --show-labels`。"}
      - *history
    step: scheduler@node-affinity

  - id: taint
    target: workload
    change: ["kubectl taint nodes --all maintenance=true:NoSchedule", *replace]
    repair: ["kubectl taint nodes --all maintenance-"]
    cause: {en: "Every node kept the taint maintenance=true:NoSchedule, so the replaced pods of {{object}} have nowhere to run.", zh-Hans: "所有节点都残留着污点 maintenance=true:NoSchedule，{{object}} 重建的 Pod 无处可以运行。"}
    hints:
      - *pods
      - {en: "The nodes turn the pods away. Read `kubectl describe nodes | grep -A2 Taints`.", zh-Hans: "是节点不接收这些 Pod。请查看 `kubectl describe nodes | grep -A2 Taints`。"}
    step: scheduler@taint

  - id: cordon
    target: workload
    when: [{not: [{output: kubectl get nodes, contains: SchedulingDisabled}]}]
    change: ["kubectl cordon -l kubernetes.io/os=linux", *replace]
    repair: ["kubectl uncordon -l kubernetes.io/os=linux"]
    cause: {en: "Every node was left cordoned, so the replaced pods of {{object}} can't be scheduled.", zh-Hans: "所有节点都还处于 cordon 状态，{{object}} 重建的 Pod 无法调度。"}
    hints:
      - *pods
      - *pending
      - &nodes {en: "Look at the STATUS column of `kubectl get nodes`.", zh-Hans: "请查看 `kubectl get nodes` 的 STATUS 列。"}
    step: scheduler@taint

  - id: scaled-to-zero
    target: workload
    change: ["{{kubectl}} scale {{object}} --replicas=0"]
    repair: ["{{kubectl}} scale {{object}} --replicas={{replicas}}"]
    cause: {en: "{{object}} was scaled to zero replicas.", zh-Hans: "{{object}} 的副本数被缩到了 0。"}
    hints:
      - *pods
      - {en: "How many pods does `{{kubectl}} get {{object}}` want?", zh-Hans: "`{{kubectl}} get {{object}}` 显示的期望副本数是多少？"}
    step: services@nobody

  # Services
  - id: service-selector
    target: service
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"selector":{"{{selectorKey}}":"green"}}}'
    repair: ["{{kubectl}} patch {{object}} --type=json -p {{restore /spec/selector}}"]
    cause: {en: "The selector of {{object}} was switched to {{selectorKey}}=green, which matches no pod.", zh-Hans: "{{object}} 的选择器被改成了 {{selectorKey}}=green，匹配不到任何 Pod。"}
    hints:
      - &service {en: "The pods are fine. Look at what leads to them: `{{kubectl}} describe {{object}}`.", zh-Hans: "Pod 没有问题。请检查通往 Pod 的环节：`{{kubectl}} describe {{object}}`。"}
      - {en: "The Service has no endpoints. Compare its selector with `{{kubectl}} get pods --show-labels`.", zh-Hans: "Service 没有端点。请对比选择器和 `{{kubectl}} get pods --show-labels`。"}
    step: services@repair

  - id: target-port
    target: service
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":8088}]'
    repair: ["{{kubectl}} patch {{object}} --type=json -p {{restore /spec/ports/0/targetPort}}"]
    cause: {en: "The targetPort of {{object}} was changed to 8088, where the pods don't listen.", zh-Hans: "{{object}} 的 targetPort 被改成了 8088，而 Pod 并不监听这个端口。"}
    hints:
      - *service
      - {en: "Compare the port of its endpoints with the one that the application listens on.", zh-Hans: "请对比端点的端口和应用实际监听的端口。"}
    step: troubleshooting@unreachable

  - id: service-port
    target: service
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p '[{"op":"add","path":"/spec/ports/0/port","value":8008}]'
    repair: ["{{kubectl}} patch {{object}} --type=json -p {{restore /spec/ports/0/port}}"]
    cause: {en: "The port of {{object}} was changed to 8008, but its clients still use the old one.", zh-Hans: "{{object}} 的端口被改成了 8008，而客户端仍在访问原来的端口。"}
    hints:
      - *service
      - {en: "Compare the Service's port with the one that its clients connect to.", zh-Hans: "请对比 Service 的端口和客户端访问的端口。"}
    step: services@expose

  # Ingresses
  - id: ingress-backend
    target: ingress
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p '[{"op":"add","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"storefront-v2"}]'
    repair: ["{{kubectl}} patch {{object}} --type=json -p {{restore /spec/rules/0/http/paths/0/backend/service/name}}"]
    cause: {en: "{{object}} sends requests to the Service storefront-v2, which doesn't exist.", zh-Hans: "{{object}} 把请求转发给了 Service storefront-v2，但它并不存在。"}
    hints:
      - &ingress {en: "The error comes from the Ingress controller, and the pods are fine. Read `{{kubectl}} describe {{object}}`.", zh-Hans: "错误来自 Ingress 控制器，Pod 没有问题。请查看 `{{kubectl}} describe {{object}}`。"}
      - {en: "Compare its backend with `{{kubectl}} get services`.", zh-Hans: "请对比其后端和 `{{kubectl}} get services`。"}
    step: ingress@empty

  - id: ingress-host
    target: ingress
    change:
      - >-
        {{kubectl}} patch {{object}} --type=json -p '[{"op":"add","path":"/spec/rules/0/host","value":"staging.example.net"}]'
    repair: ["{{kubectl}} patch {{object}} --type=json -p {{restore /spec/rules/0/host}}"]
    cause: {en: "The host of {{object}} was changed to staging.example.net, so no rule matches the requests.", zh-Hans: "{{object}} 的域名被改成了 staging.example.net，没有规则能匹配这些请求。"}
    hints:
      - *ingress
      - {en: "A 404 means that no rule matched. Compare the rules with the URL.", zh-Hans: "404 表示没有规则匹配。请对比规则和 URL。"}
    step: ingress@host

  - id: ingress-class
    target: ingress
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"ingressClassName":"internal"}}'
    repair: ["{{kubectl}} patch {{object}} --type=json -p {{restore /spec/ingressClassName}}"]
    cause: {en: "{{object}} was moved to the class internal, which no controller serves.", zh-Hans: "{{object}} 的 IngressClass 被改成了 internal，而没有控制器负责它。"}
    hints:
      - *ingress
      - {en: "Compare its class with `kubectl get ingressclasses`.", zh-Hans: "请对比其 IngressClass 和 `kubectl get ingressclasses`。"}
    step: ingress@controller

  # NetworkPolicies. Without a plugin that enforces them, the trial finds that they break nothing.
  - id: deny-ingress
    target: workload
    change:
      - >-
        echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"lockdown"},
        "spec":{"podSelector":{"matchLabels":{{labels}} },"policyTypes":["Ingress"]}}' | {{kubectl}} create -f -
    repair: &unlock ["{{kubectl}} delete networkpolicy lockdown"]
    cause: {en: "The NetworkPolicy lockdown selects the pods of {{object}}, and allows no traffic to them.", zh-Hans: "NetworkPolicy lockdown 选中了 {{object}} 的 Pod，却没有放行任何入站流量。"}
    hints:
      - &dropped {en: "The pods are ready and the Service has endpoints, so something on the way stops the packets.", zh-Hans: "Pod 已就绪，Service 也有端点，说明数据包在途中被拦下了。"}
      - &policies {en: "Read `{{kubectl}} describe networkpolicies`.", zh-Hans: "请查看 `{{kubectl}} describe networkpolicies`。"}
    step: dns-and-network-policy@ingress

  - id: deny-egress
    target: workload
    change:
      - >-
        echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"lockdown"},
        "spec":{"podSelector":{"matchLabels":{{labels}} },"policyTypes":["Egress"]}}' | {{kubectl}} create -f -
    repair: *unlock
    cause: {en: "The NetworkPolicy lockdown allows no traffic from the pods of {{object}}, not even to DNS.", zh-Hans: "NetworkPolicy lockdown 禁止了 {{object}} 的 Pod 的所有出站流量，连 DNS 也不例外。"}
    hints: [*upstream, *policies]
    step: dns-and-network-policy@egress

  # DNS
  - id: dns-policy
    target: workload
    change:
      - >-
        {{kubectl}} patch {{object}} -p '{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}'
      - *replace
    repair: *undo
    cause: {en: "{{object}} was given dnsPolicy: Default, so its pods ask the node's resolver, which knows no Services.", zh-Hans: "{{object}} 被设为 dnsPolicy: Default，Pod 因此改用节点的 DNS，解析不了 Service 的名称。"}
    hints:
      - *upstream
      - {en: "A name doesn't resolve. Which DNS server do the pods use? Look at `dnsPolicy` in `{{kubectl}} get {{object}} -o yaml`.", zh-Hans: "有名称解析不了。Pod 用的是哪个 DNS 服务器？请查看 `{{kubectl}} get {{object}} -o yaml` 中的 `dnsPolicy`。"}
    step: dns-and-network-policy@dns-policy

  - id: no-coredns
    target: workload
    when: [{object: "kube-system:deployment/coredns", path: .spec.replicas, equals: 2}]
    change: ["kubectl -n kube-system scale deployment coredns --replicas=0"]
    repair: ["kubectl -n kube-system scale deployment coredns --replicas=2"]
    cause: {en: "CoreDNS was scaled to zero replicas, so no pod can resolve a Service's name.", zh-Hans: "CoreDNS 的副本数被缩到了 0，所有 Pod 都无法解析 Service 的名称。"}
    hints:
      - {en: "One part of the application can't reach another by its name. Try the lookup from a pod.", zh-Hans: "应用的一部分无法通过名称访问另一部分。请在 Pod 里试一下域名解析。"}
      - {en: "Is the DNS server running? Look at `kubectl -n kube-system get deployments`.", zh-Hans: "DNS 服务器在运行吗？请查看 `kubectl -n kube-system get deployments`。"}
    step: dns-and-network-policy@outage

  # kube-proxy. Its rules outlive it, so requests fail only once the pods have new addresses.
  - id: kube-proxy-stopped
    target: workload
    when: [{not: [{object: "kube-system:daemonset/kube-proxy"}]}]
    change: ["for node in $(kubectl get nodes -o name | cut -d/ -f2); do ssh $node sudo systemctl stop kube-proxy; done", *replace]
    repair: ["for node in $(kubectl get nodes -o name | cut -d/ -f2); do ssh $node sudo systemctl start kube-proxy; done"]
    cause: {en: "kube-proxy was stopped on the nodes, so their rules still lead to pods of {{object}} that have been replaced.", zh-Hans: "各节点上的 kube-proxy 被停止了，转发规则仍指向 {{object}} 已被替换的旧 Pod。"}
    hints:
      - &rules {en: "The pods are ready. Does a request to a pod's own address work, while one to the Service doesn't?", zh-Hans: "Pod 已就绪。是不是直接访问 Pod 的地址能通，访问 Service 却不通？"}
      - {en: "Which program turns Services into rules on each node? Log in to a node with `ssh`, and run `systemctl status kube-proxy`.", zh-Hans: "是哪个程序把 Service 变成各节点上的规则？用 `ssh` 登录节点，运行 `systemctl status kube-proxy`。"}
    step: services@stale

  - id: kube-proxy-image
    target: workload
    when: [{object: "kube-system:daemonset/kube-proxy"}]
    change:
      - kubectl -n kube-system set image daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.99.0
      - kubectl -n kube-system delete pods -l k8s-app=kube-proxy --now --wait=false
      - *replace
    repair: ["kubectl -n kube-system rollout undo daemonset/kube-proxy"]
    cause: {en: "kube-proxy was upgraded to an image that doesn't exist, so the nodes' rules still lead to pods of {{object}} that have been replaced.", zh-Hans: "kube-proxy 被升级到一个不存在的镜像，各节点的转发规则仍指向 {{object}} 已被替换的旧 Pod。"}
    hints:
      - *rules
      - {en: "Which program turns Services into rules on each node? Look at `kubectl -n kube-system get pods`.", zh-Hans: "是哪个程序把 Service 变成各节点上的规则？请查看 `kubectl -n kube-system get pods`。"}
    step: services@stale

  # flannel. Its VXLAN port: https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md
  - id: tunnel-blocked
    target: workload
    change: ["for node in {{nodes}}; do ssh $node sudo iptables -I INPUT -p udp --dport 8472 -j DROP; done"]
    repair: ["for node in {{nodes}}; do ssh $node sudo iptables -D INPUT -p udp --dport 8472 -j DROP; done"]
    cause: {en: "A firewall rule on {{nodes}} drops UDP port 8472, which carries flannel's traffic between nodes.", zh-Hans: "{{nodes}} 上的防火墙规则丢弃了 UDP 8472 端口的包，而 flannel 的跨节点流量正是走这个端口。"}
    hints:
      - *dropped
      - &across {en: "Does a pod answer from its own node, but not from another one? `{{kubectl}} get pods -o wide` shows the addresses.", zh-Hans: "是不是在 Pod 所在的节点上能访问它，在其他节点上却不能？`{{kubectl}} get pods -o wide` 可查看地址。"}
      - {en: "Log in to a pod's node with `ssh`, and read `sudo iptables -S INPUT`.", zh-Hans: "用 `ssh` 登录 Pod 所在的节点，查看 `sudo iptables -S INPUT`。"}
    step: flannel@firewall

  # Nodes
  - id: no-forwarding
    target: workload
    change: ["for node in {{nodes}}; do ssh $node sudo sysctl -w net.ipv4.ip_forward=0; done"]
    repair: ["for node in {{nodes}}; do ssh $node sudo sysctl -w net.ipv4.ip_forward=1; done"]
    cause: {en: "IP forwarding was turned off on {{nodes}}, so packets from elsewhere don't reach the pods there.", zh-Hans: "{{nodes}} 关闭了 IP 转发，来自别处的数据包到不了节点上的 Pod。"}
    hints:
      - *dropped
      - *across
      - {en: "A node routes packets for its pods. Log in to one with `ssh`, and read `sysctl net.ipv4.ip_forward`.", zh-Hans: "节点要为其上的 Pod 转发数据包。用 `ssh` 登录节点，查看 `sysctl net.ipv4.ip_forward`。"}
    step: network-by-hand@forwarding

  - id: kubelet-stopped
    target: workload
    change: ["for node in {{nodes}}; do ssh $node sudo systemctl stop kubelet; done"]
    repair: ["for node in {{nodes}}; do ssh $node sudo systemctl start kubelet; done"]
    cause: {en: "The kubelet was stopped on {{nodes}}, so the pods there count as not ready and were removed from the Service.", zh-Hans: "{{nodes}} 上的 kubelet 被停止了，节点上的 Pod 被视为未就绪，从 Service 中摘除了。"}
    hints:
      - {en: "The pods seem to run. Does the Service have endpoints, and where do the pods run?", zh-Hans: "Pod 看起来在运行。Service 有端点吗？Pod 运行在哪些节点上？"}
      - *nodes
      - {en: "Log in to the node with `ssh`, and run `systemctl status kubelet`.", zh-Hans: "用 `ssh` 登录该节点，运行 `systemctl status kubelet`。"}
    step: troubleshooting@kubelet
