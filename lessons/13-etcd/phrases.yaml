# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  watch/deleted:
    Nothing: [it doesn't know, 它不知道]
    It creates a replacement.: [makes a new pod, replaces it immediately, 马上补一个, 新建一个 pod]
  watch/replaced:
    Every change since then: [all the events, the history, replay, 重放]
  transaction:
    FAILURE: [conflict, rejected]
  election/lost:
    No leader: [split vote, deadlock, 选不出来, 没有 leader]
    Two leaders: [split brain, 脑裂]
    One new leader: [a new leader is elected, one leader, 会选出新的 leader]

questions:
  etcd-access-bypasses-rbac:
    Encryption at rest.:
      [开启静态加密, 把 Secret 加密存储, storing them as ciphertext, an encryption provider, envelope encryption, 落盘加密, 以密文保存,
       写入 etcd 前先加密]
    Strict RBAC rules.: [role-based access control, least-privilege roles, tighter authorization, 收紧权限, 基于角色的访问控制, 最小化授权]
    TLS between the API server and etcd.: [HTTPS to etcd, SSL on the wire, a secure channel to etcd, 链路加密, 连 etcd 走 HTTPS, 用 SSL 通道]
    Base64 encoding.: [b64, encoding the values, storing them base 64 encoded, 转成 b64, 把值编码一下, 存成 base64 字符串]
  etcd-shrink-file:
    etcdctl defrag:
      [you have to defragment it, 要做碎片整理, defragging the db, get rid of fragmentation, defragment each member, 整理一下碎片, 清理数据库碎片,
       去碎片化]
    etcdctl compact: [compacting once more, another compaction, discard old revisions, 再压缩一次历史, 丢掉旧的修订版本, 再做一遍 compact]
    etcdctl snapshot save: [take a backup, dump a snapshot, back up the database, 打个快照, 做一次备份, 导出快照文件]
  etcd-stale-replace:
    It succeeds and keeps the label.:
      [there's no conflict and the label stays, it works and the label survives, both changes are combined, replaced with the label intact,
       替换成功且标签还在, 两边的改动都生效, 能替换也不丢标签]
    It succeeds and removes the label.:
      [会覆盖掉同事加的标签, it clobbers their label, last write wins, my copy wipes the label, 标签被冲掉, 后写的覆盖先写的, 替换后标签丢了]
    It fails with a conflict.: [HTTP 409, optimistic locking stops it, the object has been modified error, 报 409, 被乐观锁拦下, 版本过旧被拒]
  etcd-lease-expiry:
    "1": [only the 1 without a lease]
  etcd-write-path:
    "The follower forwards the request to the leader., The leader replicates the write to the followers., A quorum has the write on disk., The client gets a response.":
      [转发给 leader，复制，多数派落盘，返回客户端]
  etcd-watch-gone:
    "List the objects again, then watch from the list's resourceVersion.":
      [refetch everything and resubscribe, redo the ListWatch, reload the full state then watch, 全量拉取后再监听, 重做一遍 ListWatch,
       拿最新列表重新订阅]
    Keep retrying with the same resourceVersion and an exponential backoff.:
      [back off and reuse the old rv, repeat the identical watch, reconnect with the old version, 拿旧版本号反复试, rv 不变继续重连,
       退避后原样再请求]
    Assume that the objects were deleted.:
      [consider the objects removed, conclude they no longer exist, act as if they vanished, 认为对象都没了, 按已删除处理, 视为资源不存在]
  etcd-without-quorum:
    Running pods serve requests.: [live apps still respond, 现有应用照常响应]
    Services forward traffic to existing pods.: [ClusterIP load balancing, svc 照常分发流量]
    You can scale a Deployment.: [changing the replica count, 调整副本数]
    Pods on a failed node are replaced.: [pod failover, 故障转移]
  etcd-snapshot-scope:
    A Secret that was deleted this morning is back.: [the removed Secret reappears, 删掉的密钥找回来了]
    A Deployment that was created this morning is gone.: [today's deploy vanishes, 新建的部署没了]
    Files that were deleted from a volume this morning are back.: [PV contents are recovered, 磁盘数据找回来了]
    A ConfigMap that was edited this morning has its old values.: [the cm is rolled back, 配置回滚了]

followUps:
  etcd-resource-version/1:
    It fails with 409 Conflict: [a conflict error, 冲突]
    It overwrites the first: [覆盖掉第一个]
  etcd-member-replacement/2:
    "Nothing, not even old data": [it should be empty, 空目录]
    A restored snapshot: [快照]
  etcd-backup-strategy/1:
    It's gone until you apply it again: [it's lost, it disappears, 没了, 会丢失]
    "It stays, because a restore merges the data": [it survives, 还在]
    It's rebuilt from its running pods: [从 pod 重建]
