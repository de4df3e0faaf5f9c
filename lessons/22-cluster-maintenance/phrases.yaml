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
    It stays Pending:
      [it still awaits approval,
       the approval doesn't register, its condition is unchanged, 仍在等审批, 批准不生效, 状态没变化]
    "It's approved, but has no certificate":
      [approved but unsigned, Approved without Issued, accepted but nobody signs it, 批了但没人签, 审批通过却未签发, 通过了但证书是空的]
    The certificate is issued as usual: [it gets signed normally, Approved and Issued, the user gets a cert, 顺利拿到证书, 签名成功, 批准后正常发证]
  token-of-a-deleted-account:
    The list of pods:
      [it works, normal, still has access,
       the call succeeds, "200 OK", the token works until expiry, 请求照常成功, 令牌还能用, 正常返回结果]
    Unauthorized:
      [authentication fails, not authenticated, the token is invalid, unauthenticated, a must be logged in error, 令牌失效,
       认证失败, 身份验证不过]
    Forbidden:
      [authorization fails, rbac denies it, not allowed, permission denied, authenticated but lacking rights, insufficient privileges, 权限不足,
       被 RBAC 拦下, 禁止访问]
  stop-a-leaked-certificate:
    Deleting the CertificateSigningRequest:
      [remove the CSR, drop the signing request, get rid of the CSR object, 删掉 CSR, 移除签名请求, 清理证书申请]
    Deleting the RoleBinding: [revoke the group's permissions, unbind the role, remove the RBAC grant, 收回组的权限, 解除角色绑定, 撤销 RBAC 授权]
    Issuing a new certificate for the same name: [rotate the cert, reissue it with the same CN, renew the cert, 轮换证书, 重签一张, 给用户换发证书]
  what-renew-all-renews:
    The API server's: [the kube-apiserver cert, apiserver 服务端证书]
    etcd's: [the datastore's certs, 集群数据库的证书]
    The cluster CA's: [the root cert, 根证书]
    The kubelets': [the node agents' certs, 节点代理的证书]
  restart-after-renewal:
    Restarting the kubelet:
      [bounce the node agent, cycle the kubelet service, stop and start the kubelet, 重启节点代理, 用 systemctl 重启 kubelet, 把 kubelet 停了再开]
    Deleting its pod with kubectl:
      [remove the mirror pod, kill the pod through the API, use kubectl to remove it, 删掉镜像 Pod, 通过 API 删 Pod, 用 kubectl 干掉它]
    Moving its manifest away and back:
      [take the YAML out and return it, temporarily remove the static pod file, move the file out then in, 把 yaml 挪走再放回,
       临时移出 manifests 目录, 文件拿开再还原]
  apply-a-removed-version:
    "It's updated, with a warning":
      [it works with a deprecation notice, it applies but complains, it succeeds and warns, 生效但提示已弃用, 能改只是有告警, 成功并提醒版本过时]
    The command fails and nothing changes:
      [resource mapping not found, it's rejected and the PDB is untouched, refused as an unknown API version, 报错且对象原封不动,
       找不到这个 API 版本, apply 被拒绝]
    The budget is deleted: [the PDB disappears, the object gets wiped, it removes the PDB, PDB 没了, 对象被清掉, PDB 被移除]
  what-upgrade-apply-upgrades:
    The API server: [kube-apiserver, apiserver 组件]
    kube-proxy on the workers: [the proxy DaemonSet, 各节点的服务代理]
    That node's kubelet: [the master's node agent, 主节点的 kubelet]
    That node's kubectl: [the CLI client, 命令行客户端]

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
