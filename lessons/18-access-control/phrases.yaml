# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  two-errors:
    The pods.: [the list of pods, 能看到 Pod]
    Unauthorized.: [authentication fails, certificate is rejected, not authenticated, "401"]
    Forbidden.: [authorization fails, rbac denies it, not allowed, "403", 没权限, 禁止访问]
  rbac/role:
    It succeeds.:
      ["200", gets a reply, gets the page, nothing changes, not blocked, it connects, it works now, it works this time, 这次能成功, 这次成功了]
    It's forbidden again.: [still forbidden, fails again, denied, 没权限, 还是被拒]
  cluster-role:
    In every namespace.: [cluster-wide, 整个集群]
    Only in shop.: [仅限 shop]
  non-root:
    The container runs as an unprivileged user.: [runs as non-root]
    The container doesn't start.: [CreateContainerConfigError, it fails to start, 容器起不来]
    The API server rejects the Deployment.: [被拒绝]
  pod-security/enforced:
    It's evicted.: [kicked out, 会被赶走]
    It keeps running.: [nothing changes, nothing happens, "nothing, it stays running", 不受影响, 照常运行]
  pod-security/deleted:
    The API server refuses to create it.: [it's refused, it can't be created, the api server blocks it, 创建被拒, 建不出来, 创建不了]
    "It's created, but its container doesn't start.": [created but won't start, 能创建但起不来]

questions:
  unauthorized-means:
    Renewing their token or certificate:
      [their token expired, get a new certificate, reauthenticate, refresh their login, rotate the client cert, 刷新凭据, 重新认证, 重签客户端证书]
    Binding them to cluster-admin: [make them an admin, grant superuser rights, give them full privileges, 给管理员权限, 提权成超管, 授予最高权限]
    Creating a User object for them:
      [add a User resource, register them as a user, apply a User manifest, 新建 User 资源, 在集群里注册账号, 加一个用户对象]
  get-without-list:
    kubectl get pod web: [只有 get pod web 那条能成功, fetching the single named pod, 按名字查单个 Pod]
    kubectl get pods -l run=web: [filtering by label, 按标签筛选]
    kubectl get pods: [showing every pod, 列出全部 Pod]
    kubectl delete pod web: [removing the pod, 删掉那个 Pod]
  rbac-has-no-deny:
    Keep the binding and then add a Role with a deny rule.:
      [加一条 deny 规则, blacklist the delete verb, add an explicit prohibition, layer a negative rule on top, 把删除加入黑名单, 显式禁止删除,
       叠加一条禁止规则]
    Replace the binding with one to a narrower role.:
      [swap edit for something more limited, rebind with least privilege, downgrade his role, 把 edit 换成受限角色, 收回后按最小权限授权,
       换成不含删除的角色]
    Also bind him to view.:
      [give him read-only as well, stack a viewer role on top, an extra read-only binding, 再给个只读角色, 叠加 view 权限, 额外授予查看权限]
  egress-blocks-dns:
    An ingress rule for the replies:
      [you need to allow the return traffic with an ingress rule, permit inbound responses, open the return path, let the answers back in, 放行回包,
       允许响应进来, 回程流量的规则]
    An egress rule for DNS:
      [egress to port 53, DNS is blocked by the policy, 要放行 DNS, open UDP 53, permit name lookups, let it reach CoreDNS, 放开 53 端口,
       允许域名解析, 允许访问 CoreDNS]
    RBAC permission to read Services:
      [it needs RBAC permissions, a Role to get Services, authorization to view the svc, API rights for its service account, 查看 svc 的授权,
       给服务账号授权, 缺少读服务的角色]
  binding-sets-scope:
    Read Secrets in <ns>: [view credentials in that namespace, 查看该命名空间的密钥]
    Delete pods in <ns>: [kill pods in that namespace, 干掉该命名空间的 Pod]
    List pods in default: [see the default namespace's pods, 查看默认命名空间的 Pod]
    List nodes: [see the cluster's machines, 查看集群的机器]
    Create Roles in <ns>: [define roles in that namespace, 在该命名空间新建角色]
  non-root-check:
    "Set runAsUser: 1000.": [specify a nonzero user ID, 指定非零用户 ID]
    "Set fsGroup: 2000.": [set the volume's group owner, 设置卷的属组]
    "Set readOnlyRootFilesystem: true.": [make the rootfs immutable, 让根文件系统不可写]
    Use another ServiceAccount.: [switch the sa, 换个服务账号]
  policy-without-enforcement:
    The network plugin doesn't enforce policies.:
      [the CNI ignores netpols, nothing implements the policy, there's no policy engine, CNI 忽略了策略, 没有组件落实策略, 网络方案不具备策略能力]
    The pods keep their old access until they restart.:
      [the pods need recreating, existing pods are grandfathered, it only affects new pods, 要重建 Pod 才生效, 只对新 Pod 有效, 老 Pod 不受影响]
    Policies don't apply within a namespace.:
      [intra-namespace traffic is exempt, it only filters cross-namespace traffic, pods in one ns are always allowed, 只管跨命名空间流量,
       同 ns 总是互通, 命名空间内部不受限]
  policies-add-up:
    api: [the api workload, api 那个应用]
    backup: [the backup workload, 备份应用]
    "web, in the same namespace": [the neighboring web pod, 同 ns 的 web]
    None of them: [everything is blocked, 全被拦住]

followUps:
  api-request-checks/2:
    Admission control: [准入控制器]
    An RBAC deny rule: [rbac]
  rbac-model/2:
    "Yes, because the permissions add up": ["yes, permissions are additive", 能删]
    "No, because the stricter role wins": ["no, the stricter one applies", 不能，按更严格的来]
  pod-identity/1:
    "403 Forbidden": [forbidden, 返回 403]
    "401 Unauthorized": [unauthorised, "401 未授权"]
    "200 OK": [it works, normal, the page, still works, "it works, 200", 照常]
  pod-hardening/2:
    The container isn't started: [it fails to start, 起不来]
    It runs as a random user: [随机用户]
  namespaces-and-quotas/2:
    It's rejected when it's created: [会被拒]
    It runs and counts as zero: [it runs, 能跑]
