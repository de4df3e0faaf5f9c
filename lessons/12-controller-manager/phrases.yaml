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
    It moves to the default namespace.:
      [it gets moved to default, it migrates to default, it ends up in default, it's relocated to default, 迁移到 default, 挪到默认命名空间,
       跑到 default 下面去]
    "It stays, and it blocks the deletion.":
      [命名空间删不掉，Deployment 还在, it prevents the namespace's removal, it survives and holds up the namespace,
       the namespace must be emptied first, 它会卡住命名空间, 得先手动清空才能删, 命名空间非空就不让删]
    "It's deleted, along with its pods.":
      [the deployment is deleted too, it's deleted together with its pods, everything in the namespace is deleted,
       the deployment and its pods are removed, deleting the namespace deletes the deployment, it's wiped out with the namespace,
       the deletion cascades to it, the whole workload is destroyed, 被级联删除, 跟着命名空间一起没了, 整个应用都被清掉]
  informer-reads:
    It watches etcd directly.:
      [直接监听 etcd, it subscribes straight to the datastore, its own connection to etcd, it follows the database directly, 直连 etcd,
       自己订阅 etcd, 绕过 apiserver 盯着数据库]
    It keeps polling the API server about once every second.:
      [定时轮询 apiserver, periodic queries, it asks over and over, it checks on a timer, 隔一秒查一遍, 周期性拉取, 反复去问 apiserver]
    It lists once and then watches the API server.:
      [through an informer, ListWatch, it subscribes to apiserver events, 靠 informer 机制, 订阅 apiserver 的事件, 先全量拉取再增量监听]
    kubectl notifies it.:
      [the CLI tells it, kubectl pings the controller, a message from kubectl, 命令行工具告诉它, kubectl 推送给它, kubectl 给它发消息]
  deleted-slice:
    A controller creates a new one.:
      [the slice is recreated, it's recreated automatically, the service gets a new slice, the controller recreates it immediately,
       the endpoint slice controller recreates it, 会被自动重建, 控制器马上再建一个, EndpointSlice 会被重建, it's regenerated, it self-heals,
       the slice reappears, 重新生成一份, 自动补回来, 会自愈]
    The Service has no endpoints until a pod restarts.:
      [no backends until you bounce a pod, traffic breaks until a pod restart, empty until the pods are cycled, 重启 Pod 前没有后端,
       要重启 Pod 才恢复, 流量中断到 Pod 重启为止]
    The Service is garbage collected.:
      [the svc disappears too, GC removes the Service, it cascades to the Service, svc 也跟着没了, Service 被 GC 掉, 服务被级联删除]
  what-cascades:
    "The pods., The ReplicaSet.": ["the ReplicaSet and the pods, the Service stays", ReplicaSet 和 Pod 会删，Service 不会]
    The ReplicaSet.: [its rs, 副本集]
    The pods.: [the running instances, 容器组]
    The Service.: [the svc, 暴露出来的服务]
  orphaned-replicaset-heals:
    No pods are left.:
      ["they're gone for good, nothing recreates them", zero pods remain, nobody replaces them, the pod count stays at zero, Pod 全没了, 没人补副本,
       副本数归零]
    Two new pods are created.:
      [the ReplicaSet creates two other pods, the rs replaces both, the pods respawn, two replacements appear, rs 会补齐副本, 又拉起两个,
       副本集再补俩]
    The Deployment comes back.:
      [the deploy reappears, the Deployment is restored, the Deployment is resurrected, Deployment 复活, deploy 又冒出来, Deployment 自动恢复]
  force-and-finalizers:
    It's removed.:
      [force deletes it right away, 直接就删掉了, it vanishes, force bypasses the finalizer, it's wiped at once, 强删成功, 立马消失,
       跳过 finalizer 删干净]
    "It stays, with a deletionTimestamp.":
      [删不掉, it lingers marked for deletion, force can't bypass finalizers, it hangs on the finalizer, 只打上删除标记, 强删也绕不过 finalizer,
       卡在删除中]
  active-controller-managers:
    The holder of the Lease does all of it.:
      [they use leader election, only the leader does the work, "only the leader is active, the others are on standby", 只有 leader 在工作,
       active-passive, one works while two idle, whoever has the lock does everything, 一主两备, 谁抢到锁谁干活, 主备模式]
    Each instance runs a third of the controllers.:
      [the load is spread evenly, the controllers are partitioned, each takes an equal share, 各管一部分, 三个实例负载均衡, 控制器均分给三个]
    "All three reconcile, and the majority decides.":
      [they all work and reach consensus, two out of three must agree, a quorum approves each action, 少数服从多数, 都干活再达成共识,
       过半同意才执行]
  leader-election-lost:
    The latency of the API server and etcd.:
      [check whether etcd is slow, whether the API server is slow, etcd latency, 看 etcd 的延迟, apiserver response times, sluggish etcd disks,
       whether the apiserver is timing out, apiserver 是不是太慢, etcd 磁盘卡不卡, apiserver 的响应时间]
    CoreDNS and kube-proxy.:
      [name resolution and service routing, kube-dns and the proxy, cluster DNS and Service forwarding, 域名解析和服务转发, 集群 DNS 和代理,
       查 kube-dns 和转发规则]
    The resource requests of application pods.:
      [the workloads' CPU and memory requests, how much the apps reserve, what the workloads ask for, 业务容器申请的资源, 应用预留的 CPU 和内存,
       工作负载的 requests]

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
