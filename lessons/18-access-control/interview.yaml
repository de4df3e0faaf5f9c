format: 1

questions:
  # https://kubernetes.io/docs/concepts/security/controlling-access/
  - id: api-request-checks
    lesson: access-control
    step: scene
    topics: [api-server, rbac]
    ask: {en: "The API server rejects a request. Which checks could have failed?", zh-Hans: API 服务器拒绝了一个请求，可能是哪一步检查没通过？}
    answer:
      en: In three stages. Authentication turns a credential, like a client certificate, an OIDC token or a ServiceAccount token, into a user name and groups. If that fails, you get a 401. Authorization, usually RBAC, decides whether that user can perform this verb on this resource. If not, it's a 403. Then writes go through admission control, which can modify or reject the object before it's stored in etcd.
      zh-Hans: 分三步。先是认证，根据客户端证书、OIDC 令牌或 ServiceAccount 令牌确定用户名和用户组，失败返回 401。然后是鉴权，一般用 RBAC，判断这个用户能不能对该资源执行该操作，不能就返回 403。写请求还要经过准入控制，准入控制器可以修改或拒绝对象，全部通过后才写入 etcd。
    points:
      - en: Authentication identifies the caller (401).
        zh-Hans: 认证确定身份（401）
      - en: Authorization checks permissions (403).
        zh-Hans: 鉴权检查权限（403）
      - en: Admission control can modify or reject a write.
        zh-Hans: 准入控制可以修改或拒绝写请求
    followUps:
      - ask: {en: "`kubectl get pods` fails with 401 Unauthorized. What could fix it?", zh-Hans: "`kubectl get pods` 返回 401 Unauthorized。哪种做法可能解决问题？"}
        step: two-errors
        right: {en: "Renewing your certificate or token", zh-Hans: "更新你的凭据"}
        wrong:
          - {en: "Binding a Role to your user", zh-Hans: "给你的用户绑定 Role"}
          - {en: "Relaxing an admission policy", zh-Hans: "放宽准入策略"}
        explain: {en: "Despite its name, 401 means that authentication failed. A missing permission gives 403, and reads don't go through admission.", zh-Hans: "401 虽然叫 Unauthorized，表示的却是认证失败。缺少权限返回的是 403，读请求也不经过准入控制。"}
      - ask: {en: "A cluster administrator's `kubectl run` is Forbidden, although `kubectl auth can-i create pods` says yes. What rejected it?", zh-Hans: "集群管理员执行 `kubectl run` 得到 Forbidden，而 `kubectl auth can-i create pods` 的结果是 yes。是谁拒绝了请求？"}
        right: {en: "Admission control", zh-Hans: "准入控制"}
        wrong:
          - {en: "An RBAC deny rule", zh-Hans: "RBAC 的拒绝规则"}
          - {en: "The scheduler", zh-Hans: "调度器"}
        explain: {en: "Quotas and Pod Security also answer with 403, after authorization has passed. RBAC has no deny rules.", zh-Hans: "鉴权通过之后，配额和 Pod 安全准入也会返回 403。RBAC 没有拒绝规则。"}
    next:
      ask: {en: "How do you create a user?", zh-Hans: 怎么创建一个用户？}
      answer:
        en: There's no User object. You issue a credential and bind roles to the name or groups in it. I prefer OIDC, because Kubernetes can't revoke a client certificate.
        zh-Hans: Kubernetes 没有 User 对象。做法是签发凭据，再给凭据里的用户名或用户组绑定角色。我更倾向于用 OIDC，因为 Kubernetes 不支持吊销客户端证书。
    show:
      fails:
        - kubectl get pods --as=jane
        - kubectl get pods --token=expired 2>&1 | grep -o Unauthorized | tail -n 1
      world: {nodes: 1, age: 5}
      run:
        - kubectl get pods --token=expired 2>&1 | grep -o Unauthorized | tail -n 1
        - kubectl get pods --as=jane
      words:
        en: The bad token fails authentication. Jane is authenticated, but has no permissions.
        zh-Hans: 无效的令牌没有通过认证；jane 通过了认证，但没有权限。

  # https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  - id: rbac-model
    lesson: access-control
    step: rbac
    topics: [rbac]
    ask: {en: "How does RBAC work?", zh-Hans: RBAC 的原理是什么？}
    answer:
      en: Roles list the verbs that are allowed on resources, and bindings grant roles to users, groups or ServiceAccounts. A Role belongs to one namespace, and a ClusterRole doesn't. The binding sets the scope, so a RoleBinding to a ClusterRole grants access in just that namespace, while a ClusterRoleBinding grants it everywhere. Permissions are additive, with no deny rules. I start with the least privilege that works, and verify it with kubectl auth can-i.
      zh-Hans: 角色定义能对哪些资源做哪些操作，绑定把角色授予用户、用户组或 ServiceAccount。Role 属于某个命名空间，ClusterRole 是集群级的。生效范围由绑定决定：RoleBinding 即使引用 ClusterRole，也只在本命名空间生效，ClusterRoleBinding 才是全集群。权限只叠加，没有拒绝规则。我会按最小权限授权，再用 kubectl auth can-i 验证。
    points:
      - en: Roles allow verbs on resources.
        zh-Hans: 角色定义资源和操作
      - en: Bindings grant roles to subjects.
        zh-Hans: 绑定把角色授予主体
      - en: The binding sets the scope.
        zh-Hans: 范围由绑定决定
      - en: Permissions are additive.
        zh-Hans: 权限只会叠加
    followUps:
      - ask: {en: "A RoleBinding in `dev` grants a user a ClusterRole that can list pods. Where can the user list pods?", zh-Hans: "`dev` 里的 RoleBinding 把一个能列出 Pod 的 ClusterRole 授予某用户。该用户能在哪里列出 Pod？"}
        step: cluster-role
        right: {en: "In the `dev` namespace", zh-Hans: "在 `dev` 命名空间"}
        wrong:
          - {en: "In every namespace of the cluster", zh-Hans: "在集群的所有命名空间"}
          - {en: "Nowhere, as the kinds don't match", zh-Hans: "哪里都不行，两种类型不匹配"}
        explain: {en: "The binding sets the scope. A RoleBinding can refer to a ClusterRole, and grants its rules in the binding's namespace.", zh-Hans: "生效范围由绑定决定。RoleBinding 可以引用 ClusterRole，权限只在绑定所在的命名空间生效。"}
      - ask: {en: "A user can delete pods through a group's binding. You also bind a read-only Role directly to the user. Can the user delete pods now?", zh-Hans: "某用户通过所在的组获得了删除 Pod 的权限。你又直接给该用户绑定了一个只读 Role。现在还能删除 Pod 吗？"}
        step: revoke
        right: {en: "Yes, because the permissions add up", zh-Hans: "能，权限是叠加的"}
        wrong:
          - {en: "No, because the stricter role wins", zh-Hans: "不能，以更严格的角色为准"}
          - {en: "No, because the newer binding wins", zh-Hans: "不能，以较新的绑定为准"}
        explain: {en: "RBAC has no deny rules and no precedence. To take a permission away, remove whatever grants it.", zh-Hans: "RBAC 没有拒绝规则，也没有优先级。要收回权限，只能去掉授予该权限的配置。"}
    next:
      ask: {en: "Which permissions are more powerful than they look?", zh-Hans: 哪些权限看着不大，其实很危险？}
      answer:
        en: Listing Secrets returns their contents. Creating pods or Deployments lets you use any Secret or ServiceAccount in the namespace. I also watch for wildcards, and the verbs bind, escalate and impersonate.
        zh-Hans: 对 Secret 执行 list 会返回全部内容。能创建 Pod 或 Deployment，就能使用该命名空间的任何 Secret 和 ServiceAccount。另外还要留意通配符，以及 bind、escalate 和 impersonate。
    show:
      world: {nodes: 1, age: 10, lines: [kubectl create namespace shop]}
      words: {en: A RoleBinding limits a ClusterRole to one namespace., zh-Hans: RoleBinding 把 ClusterRole 的权限限定在一个命名空间。}
      run:
        - kubectl create rolebinding jane --clusterrole=view --user=jane -n shop
        - kubectl auth can-i list pods --as=jane -n shop
        - kubectl auth can-i list pods --as=jane -n default || true

  # https://kubernetes.io/docs/concepts/security/service-accounts/
  - id: pod-identity
    lesson: access-control
    step: service-account
    topics: [rbac]
    ask: {en: "How does a pod authenticate to the API server?", zh-Hans: Pod 如何向 API 服务器认证？}
    answer:
      en: With its ServiceAccount, which is the namespace's default account unless you set another. The kubelet mounts a token that's time-limited and bound to that pod, and rotates it. Client libraries pick it up and send it as a bearer token. That only establishes identity; permissions come from RBAC. I give each application its own account, and turn off token mounting for pods that don't call the API.
      zh-Hans: 靠 ServiceAccount，不指定就用命名空间的 default 账号。kubelet 会挂载一个与该 Pod 绑定、会过期的令牌，并自动轮换；客户端库读取后作为 Bearer Token 发送。令牌只解决身份问题，权限还要靠 RBAC 授予。我会给每个应用单独建账号，不访问 API 的 Pod 则关闭令牌的自动挂载。
    points:
      - en: Each pod runs under a ServiceAccount.
        zh-Hans: Pod 以 ServiceAccount 的身份运行
      - en: The kubelet mounts and rotates a token.
        zh-Hans: kubelet 挂载并轮换令牌
      - en: Permissions come from RBAC.
        zh-Hans: 权限来自 RBAC
      - en: Use one account per application.
        zh-Hans: 每个应用使用单独的账号
    followUps:
      # https://kubernetes.io/docs/reference/access-authn-authz/rbac/#service-account-permissions
      - ask: {en: "A pod names no ServiceAccount, and you've added no bindings. It lists pods with its mounted token. What's the response?", zh-Hans: "Pod 没有指定 ServiceAccount，你也没有添加任何绑定。Pod 用挂载的令牌请求列出 Pod，会得到什么响应？"}
        step: rbac
        right: "403 Forbidden"
        wrong:
          - "401 Unauthorized"
          - "200 OK"
        explain: {en: "The token authenticates the pod as the default ServiceAccount. That's an identity, but no role lets it list pods.", zh-Hans: "令牌能让 Pod 以 default ServiceAccount 的身份通过认证，但这个身份没有列出 Pod 的权限。"}
      - ask: {en: "Somebody copies the mounted token from a pod, and you then delete the pod. What happens to the copy?", zh-Hans: "有人复制了 Pod 里挂载的令牌，随后你删除了这个 Pod。复制出去的令牌会怎样？"}
        right: {en: "The API server stops accepting it", zh-Hans: "API 服务器不再接受"}
        wrong:
          - {en: "It works until it expires", zh-Hans: "过期之前一直有效"}
          - {en: "It lasts as long as the account", zh-Hans: "账户在就有效"}
        explain: {en: "The token is bound to the pod, so it becomes invalid soon after the pod is deleted.", zh-Hans: "令牌绑定在 Pod 上，Pod 删除后很快就会失效。"}
    next:
      ask: {en: "Why doesn't a new ServiceAccount have a token Secret?", zh-Hans: 为什么新建的 ServiceAccount 没有对应的 Secret？}
      answer:
        en: Since 1.24, Kubernetes no longer generates those, because they never expired. Pods get tokens from the TokenRequest API that are bound to the pod and rotated, and you can request one with kubectl create token.
        zh-Hans: 那种令牌永不过期，所以从 1.24 起不再自动生成。Pod 通过 TokenRequest API 获得与自身绑定、自动轮换的令牌，也可以用 kubectl create token 手动申请。
    show:
      world: {nodes: 1, age: 10, lines: ["kubectl run web --image=nginx:1.27", sleep 10]}
      words: {en: The kubelet mounts the credentials into the container., zh-Hans: kubelet 把凭据挂载到了容器里。}
      run:
        - kubectl exec web -- ls /var/run/secrets/kubernetes.io/serviceaccount

  # https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - id: pod-hardening
    lesson: access-control
    step: restricted
    topics: [container-privileges]
    ask: {en: "How do you harden a pod?", zh-Hans: 如何加固 Pod？}
    answer:
      en: In the security context, I run as a non-root user, disable privilege escalation, drop all capabilities and use the default seccomp profile. I also make the root filesystem read-only, with an emptyDir for temporary files. I avoid privileged containers, host namespaces and hostPath volumes. To make that stick, I enforce the restricted level with Pod Security admission, after running it in warn and audit mode to see what would break.
      zh-Hans: 在 securityContext 里用非 root 用户运行，禁止提权，去掉所有 capability，启用默认的 seccomp 配置；根文件系统设为只读，临时文件写到 emptyDir。不用特权容器、宿主机命名空间和 hostPath。然后用 Pod 安全准入强制执行 restricted 级别，正式启用前先用 warn 和 audit 模式评估影响。
    points:
      - en: Run as a non-root user.
        zh-Hans: 以非 root 用户运行
      - en: Disable privilege escalation and drop capabilities.
        zh-Hans: 禁止提权并去掉 capability
      - en: Use a read-only root filesystem.
        zh-Hans: 根文件系统只读
      - en: Enforce a level with Pod Security admission.
        zh-Hans: 用 Pod 安全准入强制执行
    followUps:
      - ask: {en: "After you set `readOnlyRootFilesystem: true`, an app fails to write to /tmp. What fixes it?", zh-Hans: "设置 `readOnlyRootFilesystem: true` 后，应用无法写入 /tmp。怎么解决？"}
        step: run-as-user
        right: {en: "Mounting an emptyDir at /tmp", zh-Hans: "在 /tmp 挂载 emptyDir"}
        wrong:
          - {en: "Running the container as root", zh-Hans: "以 root 身份运行容器"}
          - {en: "Making /tmp world-writable in the image", zh-Hans: "在镜像里把 /tmp 设为所有人可写"}
        explain: {en: "A read-only mount rejects writes regardless of the user or the file mode. A volume is a separate, writable mount.", zh-Hans: "只读挂载会拒绝写入，与用户和文件权限无关。卷是单独的挂载点，可以写。"}
      - ask: {en: "You set `runAsNonRoot: true` and no user, for an image that runs as root. What happens?", zh-Hans: "镜像以 root 运行，你设置了 `runAsNonRoot: true`，但没有指定用户。会怎样？"}
        step: non-root
        right: {en: "The container isn't started", zh-Hans: "容器不会启动"}
        wrong:
          - {en: "It runs as a random user", zh-Hans: "以随机用户运行"}
          - {en: "It runs as root, with a warning", zh-Hans: "仍以 root 运行，但有警告"}
        explain: {en: "The setting is a check, and doesn't change the user. Set `runAsUser`, or a numeric USER in the image.", zh-Hans: "这个设置只做检查，不会更换用户。需要设置 `runAsUser`，或在镜像里用数字指定 USER。"}
    next:
      ask: {en: "What happened to PodSecurityPolicy?", zh-Hans: PodSecurityPolicy 现在还能用吗？}
      answer:
        en: It was removed in 1.25, and Pod Security admission is the built-in replacement. For custom rules, I'd use a ValidatingAdmissionPolicy, or a policy engine like Kyverno or Gatekeeper.
        zh-Hans: 1.25 已经移除了，内置的替代方案是 Pod 安全准入。需要自定义规则时，可以用 ValidatingAdmissionPolicy，或者 Kyverno、Gatekeeper 这类策略引擎。
    show:
      fails:
        - kubectl run web --image=nginx:1.27
      world: {nodes: 1, age: 5}
      run:
        - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
        - kubectl run web --image=nginx:1.27
      words:
        en: Admission rejects the pod and lists the settings that it lacks.
        zh-Hans: 准入控制拒绝了这个 Pod，并列出缺少的设置。

  # https://kubernetes.io/docs/concepts/services-networking/network-policies/
  - id: network-policy-model
    lesson: access-control
    step: allow
    topics: [network-policy]
    ask: {en: "How do NetworkPolicies work?", zh-Hans: NetworkPolicy 的原理是什么？}
    answer:
      en: By default, all pods can talk to each other, even across namespaces. Once a policy selects a pod for ingress or egress, only traffic that some policy allows gets through in that direction, apart from traffic with the pod's own node. Rules match pod labels, namespace labels or IP ranges, plus ports, and they're additive. The network plugin does the enforcing, so with plain flannel they have no effect. I start with default deny, then allow DNS and the flows that each application needs.
      zh-Hans: 默认所有 Pod 互通，跨命名空间也一样。Pod 一旦被入站或出站策略选中，该方向就变成白名单，只有放行的流量能通过，与所在节点之间的流量除外。规则按 Pod 标签、命名空间标签或网段加端口匹配，多条策略取并集。策略由网络插件执行，只装 flannel 是不生效的。我一般先配默认拒绝，再放行 DNS 和业务需要的流量。
    points:
      - en: All traffic is allowed by default.
        zh-Hans: 默认全部放行
      - en: A selected pod accepts only allowed traffic.
        zh-Hans: 被选中的 Pod 只接受放行的流量
      - en: Policies are additive.
        zh-Hans: 多条策略取并集
      - en: The network plugin enforces them.
        zh-Hans: 由网络插件执行
    followUps:
      - ask: {en: "A namespace has one enforced policy, which selects the db pods and allows ingress from api. Which connections from a web pod on another node succeed?", zh-Hans: "命名空间里只有一条已生效的策略：选中 db Pod，允许来自 api 的入站流量。另一节点上的 web Pod 能连上谁？"}
        right: {en: "To api, but not to db", zh-Hans: "能连 api，不能连 db"}
        wrong:
          - {en: "To both api and db", zh-Hans: "api 和 db 都能连"}
          - {en: "To neither api nor db", zh-Hans: "api 和 db 都不能连"}
        explain: {en: "Selecting the db pods isolates them, so they accept just what's allowed. No policy selects api, so it stays open.", zh-Hans: "db Pod 被选中后就处于隔离状态，只接受明确允许的流量。api 没有被任何策略选中，仍然是开放的。"}
      - ask: {en: "A default-deny policy covers a namespace's ingress. You add a policy that allows api to reach db. Can api connect?", zh-Hans: "命名空间已有默认拒绝入站的策略，你又加了一条允许 api 访问 db 的策略。api 能连上吗？"}
        right: {en: "Yes, because one allowing policy is enough", zh-Hans: "能，有一条策略允许就够了"}
        wrong:
          - {en: "No, because a deny overrides an allow", zh-Hans: "不能，拒绝优先于允许"}
          - {en: "Yes, but only if its name sorts first", zh-Hans: "能，但新策略的名称必须排在前面"}
        explain: {en: "Policies are additive and unordered. Default deny is simply a policy that selects the pods and allows nothing.", zh-Hans: "策略是叠加的，不分先后。所谓默认拒绝，只是一条选中 Pod 却不放行任何流量的策略。"}
      - ask: {en: "A namespace has a default-deny policy for ingress only. Which connections can its pods open to the internet?", zh-Hans: "命名空间只配置了入站方向的默认拒绝策略。其中的 Pod 能向互联网发起哪些连接？"}
        lesson: dns-and-network-policy
        step: egress
        right: {en: "Any, and the responses come back", zh-Hans: "都可以，响应也能返回"}
        wrong:
          - {en: "None at all", zh-Hans: "完全不能"}
          - {en: "Any, but responses are dropped", zh-Hans: "能发，但响应被丢弃"}
        explain: {en: "Each direction is isolated separately, and responses on an allowed connection are always let through.", zh-Hans: "两个方向是分别隔离的，而且已放行连接的响应总是可以通过。"}
      - ask: {en: "The cluster's network plugin doesn't support NetworkPolicy. You apply a default deny. What happens?", zh-Hans: "集群的网络插件不支持 NetworkPolicy。你 apply 了一条默认拒绝策略，会怎样？"}
        lesson: dns-and-network-policy
        step: plugin
        right: {en: "It's stored, and traffic still flows", zh-Hans: "保存成功，流量照常通过"}
        wrong:
          - {en: "The API server rejects it", zh-Hans: "被 API 服务器拒绝"}
          - {en: "kube-proxy enforces it", zh-Hans: "由 kube-proxy 执行"}
        explain: {en: "Nothing warns you that a policy isn't enforced. Test a connection that should fail.", zh-Hans: "策略没有生效时不会有任何提示。要找一条应该被拦截的连接来验证。"}
    next:
      ask: {en: "Can a policy allow only certain HTTP paths?", zh-Hans: 能只放行某些 HTTP 路径吗？}
      answer:
        en: Not a standard NetworkPolicy, which works at layers 3 and 4. For layer 7 rules, you need a service mesh or a plugin's own policy type, such as Cilium's.
        zh-Hans: 标准的 NetworkPolicy 做不到，只支持三层和四层。七层规则要靠服务网格，或者 Cilium 等插件自己的策略类型。
    show:
      fails:
        - kubectl exec client -- curl -sSI -m 2 web
      world: canal
      run:
        - kubectl run web --image=nginx:1.27 --port=80 --expose
        - kubectl run client --image=curlimages/curl -- sleep 3600; sleep 20
        - kubectl exec client -- curl -sI -m 2 web | head -n 1
        - echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},"spec":{"podSelector":{}}}' | kubectl apply -f -; sleep 2
        - kubectl exec client -- curl -sSI -m 2 web
      words:
        en: The request worked until a policy selected the pod without allowing any ingress.
        zh-Hans: 起初请求正常；策略选中 Pod 却没有放行任何入站流量后，请求就超时了。

  # https://kubernetes.io/docs/concepts/policy/resource-quotas/
  - id: namespaces-and-quotas
    lesson: jobs-and-quotas
    step: quota
    topics: [namespaces-and-quotas]
    ask:
      en: How do you share a cluster between teams?
      zh-Hans: 多个团队如何共用一个集群？
    answer:
      en: I give each team its own namespaces, which scope object names and policies, and grant access with RoleBindings. A ResourceQuota caps a namespace's total requests, limits and object counts. A LimitRange sets defaults and bounds for each container, which matters because a CPU or memory quota rejects pods that don't specify them. Namespaces don't isolate traffic, so I add NetworkPolicies. Nodes and the kernel are still shared, so tenants that don't trust each other get separate clusters.
      zh-Hans: 每个团队使用自己的命名空间，用 RBAC 授权。ResourceQuota 限制整个命名空间的资源总量和对象数量；LimitRange 为单个容器设置默认值和上下限，否则没写资源的 Pod 会被配额拒绝。命名空间不隔离网络，还要配 NetworkPolicy。节点和内核仍是共享的，互不信任的租户应该分集群。
    points:
      - en: Give each team a namespace, with RBAC.
        zh-Hans: 每个团队一个命名空间，用 RBAC 授权
      - en: A ResourceQuota caps a namespace's total.
        zh-Hans: ResourceQuota 限制总量
      - en: A LimitRange sets defaults for each container.
        zh-Hans: LimitRange 为容器设置默认值
      - en: Network isolation takes NetworkPolicies.
        zh-Hans: 网络隔离要靠 NetworkPolicy
    followUps:
      - ask: {en: "Two teams each have a namespace with a quota and RoleBindings, and nothing else. Can one team's pod connect to the other's?", zh-Hans: "两个团队各有一个命名空间，只配置了配额和 RoleBinding。一个团队的 Pod 能连上另一个团队的 Pod 吗？"}
        lesson: dns-and-network-policy
        step: plugin
        right: {en: "Yes, by pod IP or through a Service", zh-Hans: "能，用 Pod IP 或 Service 都行"}
        wrong:
          - {en: "No, namespaces have separate networks", zh-Hans: "不能，命名空间之间网络隔离"}
          - {en: "Only with a RoleBinding in that namespace", zh-Hans: "只有在对方那里有 RoleBinding 才能"}
        explain: {en: "Namespaces scope names and policies, and RBAC governs API requests. Isolating traffic takes NetworkPolicies.", zh-Hans: "命名空间划分的是名称和策略的范围，RBAC 管的是 API 请求。隔离流量要用 NetworkPolicy。"}
      - ask: {en: "A namespace has a quota on `requests.cpu` and no LimitRange. What happens to a pod with no requests or limits?", zh-Hans: "命名空间对 `requests.cpu` 设了配额，但没有 LimitRange。没有设置请求和限制的 Pod 会怎样？"}
        step: no-pods
        right: {en: "It's rejected when it's created", zh-Hans: "创建时就被拒绝"}
        wrong:
          - {en: "It runs and counts as zero", zh-Hans: "正常运行，按 0 计算"}
          - {en: "It gets a share of the quota", zh-Hans: "分到一部分配额"}
        explain: {en: "A quota sets no defaults, and refuses pods that it can't count. A LimitRange supplies the missing values.", zh-Hans: "配额不提供默认值，无法计量的 Pod 会被拒绝。缺少的值由 LimitRange 补上。"}
    next:
      ask:
        en: What happens when a Deployment exceeds the quota?
        zh-Hans: Deployment 超出配额会怎样？
      answer:
        en: The Deployment is accepted, but admission rejects the extra pods. They never appear, even as Pending, and the ReplicaSet has FailedCreate events.
        zh-Hans: Deployment 能创建成功，但多出来的 Pod 会被准入控制拒绝，连 Pending 都看不到，ReplicaSet 上会有 FailedCreate 事件。
    show:
      world: {nodes: 1, age: 5}
      run:
        - kubectl create quota team --hard=pods=2
        - kubectl create deployment web --image=nginx:1.27 --replicas=3; sleep 10
        - kubectl get deployment,quota
      words:
        en: The quota allows two pods, so the third was never created.
        zh-Hans: 配额只允许 2 个 Pod，所以第 3 个没有创建出来。
