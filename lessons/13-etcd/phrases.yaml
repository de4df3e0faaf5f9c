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
    Encryption at rest.: [开启静态加密, 把 Secret 加密存储]
  etcd-shrink-file:
    etcdctl defrag: [you have to defragment it, 要做碎片整理]
  etcd-stale-replace:
    It succeeds and keeps the label.: [there's no conflict and the label stays]
    It succeeds and removes the label.: [会覆盖掉同事加的标签]
  etcd-lease-expiry:
    "1": [only the 1 without a lease]
  etcd-write-path:
    "The follower forwards the request to the leader., The leader replicates the write to the followers., A quorum has the write on disk., The client gets a response.":
      [转发给 leader，复制，多数派落盘，返回客户端]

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
