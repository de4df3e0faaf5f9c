format: 1
lesson: access-control

questions:
  - id: request-stages
    step: scene
    source: https://kubernetes.io/docs/concepts/security/controlling-access/
    form: order
    ask:
      en: The API server receives a request to create a pod. Put these stages in order.
      zh-Hans: API 服务器收到创建 Pod 的请求。请按先后顺序排列这些阶段。
    items:
      - {text: {en: Authentication, zh-Hans: 认证}, synonyms: [identity, 身份]}
      - {text: {en: Authorization, zh-Hans: 鉴权}, synonyms: [RBAC, permissions]}
      - {text: {en: Admission control, zh-Hans: 准入控制}, synonyms: [webhooks]}
      - {text: {en: Storage in etcd, zh-Hans: 写入 etcd}, synonyms: [store, persist]}
    explain:
      en: The API server identifies the caller, checks their permissions, and then checks the object before it stores anything.
      zh-Hans: API 服务器先确认调用方的身份，再检查权限，然后检查对象本身，最后才写入 etcd。

  - id: unauthorized-means
    step: two-errors
    source: https://kubernetes.io/docs/concepts/security/controlling-access/#authentication
    form: choice
    ask:
      en: A colleague's kubectl commands fail with `Unauthorized` (401). What could fix that?
      zh-Hans: 同事执行 kubectl 命令时报 `Unauthorized`（401）。哪种做法可能解决问题？
    choices:
      - {text: {en: Renewing their token or certificate, zh-Hans: 更新令牌或证书}, right: true, synonyms: [token, certificate, log in again, new credentials, expired, renew, 续期, 重新登录]}
      - text: {en: Binding them to `cluster-admin`, zh-Hans: 绑定 `cluster-admin`}
        because: {en: The request fails before RBAC is evaluated., zh-Hans: 请求还没走到 RBAC 鉴权就失败了。}
        synonyms: [cluster-admin, permissions, RBAC, role binding]
      - {text: {en: Creating a User object for them, zh-Hans: 创建一个 User 对象}, synonyms: [User object, create a user, 创建用户]}
    explain:
      en: 401 means that authentication failed. A missing permission returns 403 Forbidden, and Kubernetes has no User object.
      zh-Hans: 401 表示认证失败，缺少权限返回的是 403 Forbidden。另外，Kubernetes 没有 User 对象。

  - id: implicit-service-account
    step: service-account
    vars: {ns: [shop, cart, blog]}
    world: {nodes: 1, age: 10, lines: [kubectl create namespace <ns>]}
    form: word
    ask:
      en: You create a pod named `web` in the namespace `<ns>`, without `serviceAccountName`. What is the name of the ServiceAccount that it uses?
      zh-Hans: 在命名空间 `<ns>` 中创建名为 `web` 的 Pod，没有设置 `serviceAccountName`。这个 Pod 使用的 ServiceAccount 叫什么？
    run: kubectl run web -n <ns> --image=nginx:1.27
    answer: {output: "kubectl get pod web -n <ns> -o jsonpath={.spec.serviceAccountName}"}
    synonyms: ["system:serviceaccount:<ns>:default", <ns>/default]
    wrong: [<ns>, web, admin, none]
    explain:
      en: Every namespace has a ServiceAccount named `default`. Pods that don't name another one share it, along with any permissions that you grant it.
      zh-Hans: 每个命名空间都有名为 `default` 的 ServiceAccount。没有指定账号的 Pod 共用这个账号，也共享授予该账号的权限。

  - id: get-without-list
    step: grant
    study: false
    vars: {user: [jane, omar, priya]}
    world:
      nodes: 1
      age: 10
      lines:
        - kubectl run web --image=nginx:1.27
        - kubectl create role reader --verb=get --resource=pods
        - kubectl create rolebinding reader --role=reader --user=<user>
    form: choices
    fails:
      - kubectl get pods --as=<user>
      - kubectl get pods -l run=web --as=<user>
    ask:
      en: The user `<user>` has only the verb `get` on pods. Which commands work?
      zh-Hans: 用户 `<user>` 对 Pod 只有 `get` 权限。哪些命令能执行成功？
    choices:
      - {text: "`kubectl get pod web`", when: [{output: kubectl get pod web --as=<user>, contains: READY}], right: true, synonyms: [get pod web, by name]}
      - {text: "`kubectl get pods -l run=web`", when: [{output: kubectl get pods -l run=web --as=<user>, contains: READY}], synonyms: [selector, "-l", "get pods -l run=web"]}
      - {text: "`kubectl get pods`", when: [{output: kubectl get pods --as=<user>, contains: READY}], synonyms: [get pods, list]}
      - {text: "`kubectl delete pod web`", when: [{output: kubectl auth can-i delete pod/web --as=<user>, equals: "yes"}], synonyms: [delete]}
    explain:
      en: The verb `get` reads one object by name. Without a name, `kubectl get` sends a `list` request, even with a selector.
      zh-Hans: "`get` 权限只能按名称读取单个对象。不带名称时，`kubectl get` 发出的是 `list` 请求，带选择器也一样。"

  - id: binding-sets-scope
    step: cluster-role
    vars: {ns: [shop, cart, blog]}
    world:
      nodes: 1
      age: 10
      lines: [kubectl create namespace <ns>, kubectl create rolebinding jane -n <ns> --clusterrole=cluster-admin --user=jane]
    form: choices
    fails:
      - kubectl get nodes --as=jane
    ask:
      en: A RoleBinding in `<ns>` grants Jane the ClusterRole `cluster-admin`. What can she do?
      zh-Hans: 命名空间 `<ns>` 中的一个 RoleBinding 把 ClusterRole `cluster-admin` 授予了 Jane。她能做什么？
    choices:
      - {text: {en: Read Secrets in `<ns>`, zh-Hans: 读取 `<ns>` 中的 Secret}, when: [{output: kubectl auth can-i get secrets -n <ns> --as=jane, equals: "yes"}], right: true, synonyms: [Secrets]}
      - {text: {en: Delete pods in `<ns>`, zh-Hans: 删除 `<ns>` 中的 Pod}, when: [{output: kubectl auth can-i delete pods -n <ns> --as=jane, equals: "yes"}], right: true, synonyms: [delete pods]}
      - {text: {en: List pods in `default`, zh-Hans: 列出 `default` 中的 Pod}, when: [{output: kubectl auth can-i list pods --as=jane, equals: "yes"}], synonyms: [default]}
      - {text: {en: List nodes, zh-Hans: 列出节点}, when: [{output: kubectl get nodes --as=jane, contains: Ready}], synonyms: [nodes]}
      - {text: {en: Create Roles in `<ns>`, zh-Hans: 在 `<ns>` 中创建 Role}, when: [{output: kubectl auth can-i create roles -n <ns> --as=jane, equals: "yes"}], right: true, synonyms: [Roles]}
    explain:
      en: A RoleBinding grants access only within its namespace, whichever role it refers to. Nodes are cluster-scoped, so they need a ClusterRoleBinding.
      zh-Hans: 无论引用哪个角色，RoleBinding 都只在所在的命名空间内授权。节点是集群级资源，需要 ClusterRoleBinding。

  - id: rbac-has-no-deny
    step: revoke
    source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#role-and-clusterrole
    form: choice
    ask:
      en: Omar has `edit` access to a namespace through a RoleBinding. How do you stop him from deleting Deployments there?
      zh-Hans: Omar 通过 RoleBinding 获得了某个命名空间的 `edit` 权限。怎样禁止他删除其中的 Deployment？
    choices:
      - {text: {en: Replace the binding with one to a narrower role., zh-Hans: 删除这个绑定，改绑权限更小的角色。}, right: true, synonyms: [narrower role, replace the binding, custom role, smaller role, role without delete, remove the binding, fewer permissions, 权限更小, 换绑, 改绑, 自定义角色]}
      - {text: {en: Keep the binding and then add a Role with a deny rule., zh-Hans: 保留绑定，再添加一个带拒绝规则的 Role。}, synonyms: [deny]}
      - {text: {en: Also bind him to `view`., zh-Hans: 再给他绑定 `view`。}, synonyms: [bind view, add view]}
    explain:
      en: RBAC has no deny rules, and permissions add up. To take one away, change or remove whatever grants it.
      zh-Hans: RBAC 没有拒绝规则，权限只会叠加。要收回权限，只能修改或删除授予该权限的角色或绑定。

  - id: non-root-check
    step: non-root
    source: https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#security-context-1
    form: choices
    ask:
      en: "A pod has `runAsNonRoot: true` and fails with `CreateContainerConfigError`, because its image runs as root. Which changes let the container start?"
      zh-Hans: "Pod 设置了 `runAsNonRoot: true`，但镜像以 root 运行，因此报 `CreateContainerConfigError`。哪些修改能让容器启动？"
    choices:
      - {text: {en: "Set `runAsUser: 1000`.", zh-Hans: "设置 `runAsUser: 1000`。"}, right: true, synonyms: [runAsUser, UID, run as user]}
      - {text: {en: "Set `fsGroup: 2000`.", zh-Hans: "设置 `fsGroup: 2000`。"}, synonyms: [fsGroup]}
      - {text: {en: "Set `readOnlyRootFilesystem: true`.", zh-Hans: "设置 `readOnlyRootFilesystem: true`。"}, synonyms: [readOnlyRootFilesystem, read-only, 只读]}
      - {text: {en: Use another ServiceAccount., zh-Hans: 换一个 ServiceAccount。}, synonyms: [ServiceAccount]}
    explain:
      en: "`runAsNonRoot` only checks the user ID, which comes from `runAsUser` or the image. `fsGroup` adds a group. A ServiceAccount is an API identity, not a Linux user."
      zh-Hans: "`runAsNonRoot` 只检查 UID，而 UID 来自 `runAsUser` 或镜像。`fsGroup` 添加的是用户组。ServiceAccount 是访问 API 的身份，与 Linux 用户无关。"

  - id: pods-after-enforce
    step: pod-security
    vars: {replicas: [3, 4, 5], fewer: <replicas> - 1}
    world: {nodes: 1, age: 10, lines: ["kubectl create deployment web --image=nginx:1.27 --replicas=<replicas>"]}
    form: number
    ask:
      en: A Deployment has <replicas> running pods with no security context. You enforce the `restricted` level in its namespace, then delete one pod. How many pods are running a minute later?
      zh-Hans: Deployment 有 <replicas> 个运行中的 Pod，都没有设置安全上下文。你在该命名空间强制执行 `restricted`，然后删除了一个 Pod。一分钟后有几个 Pod 在运行？
    run:
      - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
      - kubectl delete $(kubectl get pods -o name | head -1)
      - sleep 60
    answer: {count: kubectl get pods -o name}
    wrong:
      - answer: <replicas>
        because: {en: The replacement pod is rejected at admission., zh-Hans: 用来补位的 Pod 无法通过准入检查。}
      - answer: 0
        because: {en: Pod Security admission doesn't evict running pods., zh-Hans: Pod 安全准入不会驱逐运行中的 Pod。}
    explain:
      en: The existing pods keep running, but the ReplicaSet can't create a replacement. Its events show `FailedCreate`.
      zh-Hans: 已有的 Pod 继续运行，但 ReplicaSet 无法创建新 Pod，事件中会出现 `FailedCreate`。

  - id: access-mechanisms
    step: summary
    source: https://kubernetes.io/docs/concepts/security/security-checklist/
    form: match
    ask:
      en: Match each mechanism with what it controls.
      zh-Hans: 下面每种机制分别控制什么？
    pairs:
      - {left: RBAC, right: {en: Who can read Secrets through the API, zh-Hans: 谁能通过 API 读取 Secret}}
      - {left: {en: Security context, zh-Hans: 安全上下文}, right: {en: Which user a process runs as, zh-Hans: 进程以哪个用户运行}}
      - {left: {en: Pod Security admission, zh-Hans: Pod 安全准入}, right: {en: Whether a namespace accepts privileged pods, zh-Hans: 命名空间是否允许特权 Pod}}
      - {left: NetworkPolicy, right: {en: Which pods can connect to a database, zh-Hans: 哪些 Pod 能连接数据库}}
    explain:
      en: Each one protects a different layer, so none of them replaces another.
      zh-Hans: 这几种机制各管一层，不能互相替代。

  - id: policy-without-enforcement
    step: allow
    study: {lesson: dns-and-network-policy, step: plugin}
    source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#prerequisites
    form: choice
    ask:
      en: You apply a correct default-deny NetworkPolicy, the only one in its namespace. New connections between its pods still succeed. What's the likely cause?
      zh-Hans: 你创建了一条正确的默认拒绝 NetworkPolicy，命名空间里也没有其他策略，但 Pod 之间仍然能建立新连接。最可能的原因是什么？
    choices:
      - {text: {en: The network plugin doesn't enforce policies., zh-Hans: 网络插件不支持 NetworkPolicy。}, right: true, synonyms: [CNI, "CNI doesn't support policies", "plugin doesn't enforce", flannel, not enforced]}
      - {text: {en: The pods keep their old access until they restart., zh-Hans: Pod 需要重启。}, synonyms: [restart]}
      - {text: {en: Policies don't apply within a namespace., zh-Hans: 策略对同一命名空间内的流量无效。}, synonyms: [same namespace, "doesn't apply within a namespace"]}
    explain:
      en: The API server stores a policy whether or not anything enforces it. Calico and Cilium do; flannel alone doesn't.
      zh-Hans: 不管有没有组件执行，API 服务器都会保存策略。Calico 和 Cilium 支持网络策略，单独使用 flannel 则不支持。

  - id: policies-add-up
    lesson: dns-and-network-policy
    step: ingress
    study: {step: ports}
    source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation
    form: choices
    ask:
      en: Three enforced ingress policies select the pod `db`. One allows nothing, one allows `api`, and one allows `backup`. There are no egress policies. Which pods can connect to `db`?
      zh-Hans: 有三条生效的入站策略选中了 Pod `db`：一条不放行任何流量，一条放行 `api`，一条放行 `backup`。没有出站策略。哪些 Pod 能连接 `db`？
    choices:
      - {text: "`api`", right: true, synonyms: [api]}
      - {text: "`backup`", right: true, synonyms: [backup]}
      - {text: {en: "`web`, in the same namespace", zh-Hans: 同一命名空间的 `web`}, synonyms: [web]}
      - {text: {en: None of them, zh-Hans: 都不能}, synonyms: [no pods, nobody can connect, 谁都连不上]}
    explain:
      en: Policies have no order and no deny rules. A connection is allowed if any policy that selects the pod allows it.
      zh-Hans: 策略不分先后，也没有拒绝规则。选中该 Pod 的策略中只要有一条放行，连接就能建立。

  - id: egress-blocks-dns
    step: allow
    study: {lesson: dns-and-network-policy, step: egress}
    source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-deny-all-egress-traffic
    form: choice
    ask:
      en: An egress policy lets `web` connect only to the `api` pods. Requests to the Service's IP address work, but requests to `http://api` fail. What's missing?
      zh-Hans: 一条出站策略只允许 `web` 访问 `api` 的 Pod。通过 Service 的 IP 访问正常，访问 `http://api` 却失败。缺少什么？
    choices:
      - {text: {en: An egress rule for DNS, zh-Hans: 放行 DNS 的出站规则}, right: true, synonyms: [DNS, port 53, DNS is blocked, "DNS isn't allowed", "can't resolve", no DNS rule, allow DNS]}
      - {text: {en: An ingress rule for the replies, zh-Hans: 放行回包的入站规则}, synonyms: [ingress, replies, 入站, no ingress rule]}
      - {text: {en: RBAC permission to read Services, zh-Hans: 读取 Service 的 RBAC 权限}, synonyms: [RBAC, permissions]}
    explain:
      en: DNS queries are egress traffic too. Allow UDP and TCP port 53 to the cluster's DNS pods.
      zh-Hans: DNS 查询也属于出站流量，需要放行到集群 DNS Pod 的 UDP 和 TCP 53 端口。
