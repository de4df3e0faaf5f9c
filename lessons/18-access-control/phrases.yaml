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
    Renewing their token or certificate: [their token expired, get a new certificate]
  get-without-list:
    kubectl get pod web: [只有 get pod web 那条能成功]
  rbac-has-no-deny:
    Keep the binding and then add a Role with a deny rule.: [加一条 deny 规则]
  egress-blocks-dns:
    An ingress rule for the replies: [you need to allow the return traffic with an ingress rule]
    An egress rule for DNS: [egress to port 53, DNS is blocked by the policy, 要放行 DNS]
    RBAC permission to read Services: [it needs RBAC permissions]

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
