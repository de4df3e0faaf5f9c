# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  parallel/rest:
    "All five, one per pod.":
      [every batch, each pod takes a different batch, all 5, every batch gets done, 每批都处理, 各处理一批, 全部, 五批都处理, 五批都处理完了]
    "Three of them, one per slot.": [three batches, 三批]
    "The same one, five times.":
      ["one batch, over and over", the same batch, the same batch five times, one batch over and over, the first batch five times, only one batch,
       every pod does batch 1, same one every time, "just one batch, over and over", 都是同一批, 同一批跑五遍, 全在处理第一批, 都干一样的活, 同一批]
  relabel:
    In both places.: [both update, both, 都更新了, 都能看到, 两边都能看到]
    Only in the variable.: [env only, the env var, the env var only, 环境变量]
    Only in the file.:
      ["the file updates, the variable stays the same", "the file changes, the variable keeps the old value", the file updates,
       "the file updates, the variable doesn't", the volume, the file updates but the env var doesn't,
       the file updates but the env var stays the same, 文件会变，环境变量不变, 文件更新，变量不更新, 文件, 文件里, 只有文件里, 文件里会变,
       文件会更新，环境变量不会]
    In neither place.: [both stay old, not until a restart, nowhere, 都还是旧的, 要重启才行, 都看不到]
  deadline/retry:
    It runs for its full 40 seconds.: [it finishes, runs to completion, it succeeds, it runs to the end, 正常跑完, 跑完 40 秒]
    "It's stopped early, and a third one follows.":
      [it's retried, killed and retried, "cut short, then another try", stopped and retried, 终止后再重试, 被中断以后再试一次, 杀掉再来一次]
    "It's stopped early, and the Job fails.":
      [killed at 60 seconds and the whole job fails, the whole job fails, the deadline is hit, deadlineexceeded, times out and the job fails,
       killed and the job fails, killed early and the job fails, the deadline hits and the job is marked failed, 超过期限，不再重试, 时间到了直接失败,
       job 失败, 被杀掉，Job 失败, 超时，整个 Job 失败]
  overlap:
    It skips the new run.: [doesn't start the new one, skips it, 这次不跑, 跳过这一轮, 跳过, 这次跳过]
    It runs both at once.:
      [they overlap, starts a second one, starts another one, starts the new one anyway, a second job starts, both run, they run concurrently,
       starts another one in parallel, starts a second one in parallel, 一起跑, 并发运行, 两个一起跑, 默认是 Allow 吧，那就一起跑]
    It stops the old run.: [kills the first one, replaces the old one, cancels the old one, kills the old one, 新的顶掉旧的, 把旧的停掉, 把旧的杀掉]
  forbid/finished:
    It waits for the next minute.:
      [nothing until the next scheduled time, nothing until the next minute, the next scheduled time, skips them, the next run, doesn't catch up,
       waits, waits for the next scheduled time, 不补, 等下个周期, 等下一次, 等下一分钟]
    It starts one Job right away.:
      [catches up once, only the latest, the most recent one, catches up with only the latest missed run, runs the last missed one, one catch-up run,
       starts one, one right now, runs one job immediately, it catches up with just one, 补一个, 补跑一次, 马上跑一个, 马上补一个, 只补跑一次,
       马上补跑一次]
    It starts all three missed Jobs.: [runs all three, catches up on all, backfills everything, 三个都补]
  manual:
    The API server rejects it.: [被拒绝]
    It waits for the active run to finish.:
      [queued, it has to wait, it waits its turn, it has to wait its turn, it queues behind the current one, 等前一个跑完, 要等, 排队, 排队等着]
    It starts immediately.:
      [runs in parallel, ignores the policy, forbid doesn't apply to manual jobs, starts, it runs right away, 不受 Forbid 限制, 手动的不受限制,
       直接运行, 马上就跑]
  no-pods/accepted:
    "They run, since they request nothing.": [they run fine, they start up fine, 不占配额, 能跑, 能正常跑]
    They stay Pending.: [stuck pending, 调度不上, 会卡在等待调度, 卡在 pending]
    They're never created.:
      [rejected, the quota rejects them, forbidden, blocked by the quota, admission rejects them, "refused, no requests set", they don't get created,
       没写 requests 被拒, 一个 Pod 都没有, 建不出来, 创建不出来, 被配额拒绝]

questions:
  downward-field-path:
    spec.nodeName: [the nodeName field, node name under spec, the spec's assigned node, nodeName 字段, spec 下的节点名, spec 里分配的节点]
    metadata.name: [the name under metadata, the pod's own name, the object's name field, 元数据里的名称, Pod 自己的名字, metadata 下的 name]
    status.hostIP: [the host IP field, the node's address, the host address in status, 宿主机 IP, 节点的地址, status 下的 hostIP]
  cronjob-blocked-after-fix:
    Delete the Job.: [kill the stuck Job, clear the active Job, get rid of the old Job, 干掉卡住的 Job, 清理旧 Job, 移除活跃的 Job]
    Delete the pod.: [kill the stuck pod, bounce the pod, get rid of the old pod, 干掉卡住的 Pod, 重建 Pod, 清理旧 Pod]
    Just wait.: [it recovers by itself, leave it alone, no action needed, 会自己恢复, 不用管, 啥也不用做]
  quota-error-location:
    The ReplicaSet: [the Deployment's replica set, the pods' direct owner, the underlying rs, 副本集, Pod 的直接属主, Deployment 下面的 rs]
    The pod: [on the pods themselves, the individual pod object, in the pod's description, 容器组, Pod 自己身上, Pod 详情里]
    The ResourceQuota: [the quota object itself, the namespace's quota, in the quota's description, 资源配额对象, 命名空间的配额上, quota 详情里]

followUps:
  job-failures/1:
    "It fails, and its pod is deleted.": [the job fails and the pod is removed]
    It keeps restarting forever.: [无限重启]
  quota-or-limit-range/1:
    The API server rejects it.: [被拒绝]
    "It runs, because usage is low.": [能运行]
    It stays Pending.: [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, 没人调度, 调度不了]
  downward-api/1:
    No permission of any kind: [none]
    Permission to get pods: [get pods]
    A mounted ServiceAccount token: [要 token]
  downward-api/2:
    Immediately: [doesn't wait]
