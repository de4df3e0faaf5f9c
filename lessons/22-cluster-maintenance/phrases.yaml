# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  shared-file:
    Forbidden.:
      [authorization fails, rbac denies it, not allowed, rbac says no, "403", permission denied, 没权限, "403 禁止", 没权限，被拒绝,
       她没有权限，会被禁止]
    Unauthorized.:
      [authentication fails, certificate is rejected, not authenticated, doesn't know who she is, not signed by the ca, the certificate isn't trusted,
       "401", 不认识她, 证书不被信任, 身份不认, 未认证]
    It allows the deletion.: [she's in an admin group, it works, it lets her delete it, 管理员组，放行, 允许, 能删]
  lost-laptop:
    Unauthorized.:
      [authentication fails, certificate is rejected, not authenticated, the certificate is revoked, "401", unauthorized error, 证书失效了, 证书作废,
       认证失败, "401 认证失败"]
    Forbidden.: [authorization fails, rbac denies it, not allowed, "forbidden, she has no role", 权限没了, 没权限]
    The list of pods.:
      [it works, normal, she sees the pods, the certificate is still valid, can't revoke a certificate, still has access, pods,
       it still lists the pods, 证书还有效, 证书没法吊销, 正常返回, 能看到 pod, 还能列出 Pod, 还是能列出 Pod, 证书又没吊销，应该还是能看到 Pod]
  reload/stopped:
    It restarts too.:
      [it bounces too, goes down with it, it gets restarted, it gets restarted as well, it gets restarted along with it, 也会重启, 一起重启]
    It keeps running.:
      [nothing changes, it doesn't restart, nothing, unaffected, keeps going, it stays up, it's not affected, the scheduler stays up,
       the container is left alone, 容器不会停, 不会重启, 没影响, 不受影响, 照常运行, 调度器照常跑]
  removal/created:
    An error.:
      [can't connect, connection refused, not found, it's down, doesn't work, it can't be read, fails to decode, it fails, it errors out, 读不出来,
       会出错, 查不到]
    "The object in the old version, v1beta1.": [the old version, as stored, v1beta1, 存的那个版本]
    "The object in the new version, v1.":
      [converted to the new version, the new version, converted to v1, v1, the object as v1, 转成新版本, 转成 v1, 返回 v1 的, 会自动转成新版本]
  skew:
    An upgrade to 1.36.: ["1.36", the new version, the next minor version, upgrade, go to 1.36, 下一个版本, 要升级, 建议升级, 建议升到 1.36]
    No upgrade.:
      [nothing, up to date, no new version, already the latest, it won't offer anything, kubeadm is still old, stay on the current version,
       no upgrade needed, nothing to upgrade, it says we're up to date, 没有可升级的版本, kubeadm 还是旧的, 不用升, 不用升级]
  apply/etcd:
    Connection errors.: [can't connect, connection refused, not found, it's down, doesn't work, downtime, 报错, 连不上]
    "The shop's page, as usual.":
      [it works, normal, "200", it connects, it's allowed, nothing changes, gets a response, normal page, works as usual, the shop still works,
       the site works as usual, 照常访问, 业务不受影响, 还能买东西, 正常访问, 正常页面, 网店照常, 能看到页面, 照样能看到页面]

questions:
  csr-without-a-signer:
    It stays Pending: [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, 没人调度, 调度不了]
  token-of-a-deleted-account:
    The list of pods:
      [it works, normal, she sees the pods, the certificate is still valid, can't revoke a certificate, still has access, 证书还有效, 证书没法吊销]
    Unauthorized: [authentication fails, certificate is rejected, not authenticated]
    Forbidden: [authorization fails, rbac denies it, not allowed]

followUps:
  access-for-a-new-engineer/2:
    Forbidden: [authorization fails, rbac denies it, not allowed]
    Unauthorized: [authentication fails, certificate is rejected, not authenticated]
    The list of pods:
      [it works, normal, she sees the pods, the certificate is still valid, can't revoke a certificate, still has access, 证书还有效, 证书没法吊销]
  expired-cluster-certificates/1:
    Moving its manifest away and back: [move the manifest out and back in, 把清单挪走再放回去]
    Restarting the kubelet: [重启 kubelet 就行]
  upgrade-a-kubeadm-cluster/1:
    None of the cluster's kubelets: [none, 都不升]
    Only the one on that node: [只有当前节点]
    "All of them, in a rolling update": [all of them]
