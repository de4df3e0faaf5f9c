# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  level-triggered/leader:
    Scale it to 4.: [goes straight to 4, 直接扩到 4]
    Nothing.: [啥也不干]
  endpoints:
    No endpoints: [空的]
    The same two endpoints: [it's recreated, it comes back, nothing changes, 又建回来了, 会自动重建]
  finalizers:
    It's gone.: [it has been deleted, 已经没了]
    It's unchanged.: [nothing changed]
    It's marked for deletion.:
      [terminating, stuck terminating, a deletion timestamp, deletiontimestamp, waits for the finalizer, still there but terminating,
       被 finalizer 卡住, 还在，标记了删除]
  failover/waiting:
    Right away: [doesn't wait]
    In about 15 seconds: [after the lease expires, after 15s, "15 seconds or so", 等租约过期, 十几秒]
  lost-lease:
    It keeps running.: [nothing changes, keeps going, 接着跑]
    It exits.: [shuts itself down, 自杀]

questions:
  without-controllers:
    "3": ["still 3, no one creates the new pods"]
  namespace-goes:
    It moves to the default namespace.: [it gets moved to default]
    "It stays, and it blocks the deletion.": [命名空间删不掉，Deployment 还在]
    "It's deleted, along with its pods.":
      [the deployment is deleted too, it's deleted together with its pods, everything in the namespace is deleted,
       the deployment and its pods are removed, deleting the namespace deletes the deployment]
  informer-reads:
    It watches etcd directly.: [直接监听 etcd]
    It keeps polling the API server about once every second.: [定时轮询 apiserver]
  deleted-slice:
    A controller creates a new one.:
      [the slice is recreated, it's recreated automatically, the service gets a new slice, the controller recreates it immediately,
       the endpoint slice controller recreates it, 会被自动重建, 控制器马上再建一个, EndpointSlice 会被重建]
  what-cascades:
    "The pods., The ReplicaSet.": ["the ReplicaSet and the pods, the Service stays", ReplicaSet 和 Pod 会删，Service 不会]
  orphaned-replicaset-heals:
    No pods are left.: ["they're gone for good, nothing recreates them"]
    Two new pods are created.: [the ReplicaSet creates two other pods]
  force-and-finalizers:
    It's removed.: [force deletes it right away, 直接就删掉了]
    "It stays, with a deletionTimestamp.": [删不掉]
  active-controller-managers:
    The holder of the Lease does all of it.:
      [they use leader election, only the leader does the work, "only the leader is active, the others are on standby", 只有 leader 在工作]
  leader-election-lost:
    The latency of the API server and etcd.: [check whether etcd is slow, whether the API server is slow, etcd latency, 看 etcd 的延迟]

followUps:
  controller-manager/1:
    "The change is stored, but no pods are created": [no pods get created, saved but no new pods, 能保存但不会建 pod]
    The API server rejects the change: [被拒绝]
    Three new pods appear and stay Pending: [new pods are pending, 新 pod 一直 pending]
  list-watch/1:
    It lists the pods and replaces the missing one: [it relists and creates the missing pod]
    It stays one pod short until the next change: [stays short a pod, 一直少一个]
  stuck-terminating/1:
    Reinstall the operator so that it can clean up: [reinstall it, put the operator back, 重新安装 operator]
    Clear the namespace's own finalizer to force it out: [remove the finalizer from the namespace, 清掉 finalizer]
    Wait for the finalizer to time out: [just wait, 等超时]
  leader-election/1:
    The Lease holder schedules all of them:
      [only the leader schedules, the leader does everything, the lease holder does everything, leader 全包, 只有 leader 干活, 持有 lease 的那个]
    Each instance schedules about a third: [a third each, 各三分之一]
    The instances vote on each placement: [they vote]
