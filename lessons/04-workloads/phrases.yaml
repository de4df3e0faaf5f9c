# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  restart-policy/exited:
    The pod succeeds.:
      [completed, it finishes, exits and stays stopped, marked completed, the pod completes, 正常结束, 正常退出, 成功, 变成 Completed,
       Pod 变成 Completed]
    The container restarts and runs the command again.:
      [runs again, crashloopbackoff, restart loop, it loops, keeps restarting, it gets restarted anyway, the kubelet starts it again, 反复重启,
       再跑一遍, 再执行一次, 又被拉起来, 不停重启, 容器被重新拉起, 默认是 Always 吧，所以还会重起]
    The pod is deleted and replaced.: [a new pod, deleted and a new one is made, 换个新的, 重建 Pod, 删了换新的, 换一个新 Pod]
  readiness/first-failure:
    The container is restarted.: [把容器重启]
    The pod is deleted.: [kills the pod, 把 Pod 删了]
    The pod stops getting traffic.:
      [remove it from the service, remove it from the endpoints, stop its traffic, no traffic, "0/1", marked not ready, not ready, no more requests,
       removed from the load balancer, out of rotation, taken out of rotation, no more traffic, it goes unready, no more traffic to it,
       take it out of the service, 摘流量, 摘掉流量, 不给流量, 不转发流量, 不接请求, 变成没就绪, 变成未就绪, 不再转发请求, 不再给它发流量,
       变成 NotReady]
  readiness/removed:
    One passing probe.:
      [one success, one passing check, just one, a single pass, first success, just one success, a single successful check, 一次就行, 成功一次,
       成功一次就行]
    Three passing probes.:
      [three successes, three checks, three again, three passes, three successes in a row, 成功三次, 要三次, 连续成功三次, 探针成功三次,
       也要连续成功三次]
    A restart.: [it has to restart, it needs a restart, 得重启]
  slow-start/started:
    It waits until the application has loaded and is ready.:
      [waits for the application to load, waits for the app to start, nothing yet, it doesn't run yet, waits for readiness, holds off, it's patient,
       it waits, holds off until it's ready, 等应用加载完, 等就绪, 先不探测, 先等着, 先等就绪, 等就绪了再探测, 它会等应用启动好]
    "It fails, and the container is killed.":
      [restarts the container, it fails and the container is restarted, restart loop, crashloopbackoff, kills it, restarts it, it kills the container,
       the container gets killed, probly fails and the contianer gets killed, 杀掉重启, 被重启, 会把容器杀掉, 探测失败，容器被重启]
  rolling-update/new-replicaset:
    A new pod becomes ready.:
      [the new pod starts, the new pod runs, a new pod is created, the new one first, the new one comes up, "new first, then old", surge first,
       new pod first, a new pod comes up first, the new one starts first, 先起新的, 先起新的，再关旧的, 新的先起来, 先扩新的, 新的先就绪,
       新 Pod 先就绪]
    An old pod is shut down.:
      [an old pod is deleted, an old pod is killed, the old one is scaled down, the old one first, kills an old one, old one goes, an old one stops,
       kills an old pod first, an old one is terminated, 先关旧的, 先删旧的, 先停旧的, 先减旧的, 旧的先下线, 先关一个旧的]
  rolling-update/first-ready:
    Add a third new pod.:
      [another new pod, scale up the new replicaset, scale up, one more new pod, another new one, starts another new one, add another new one,
       create another new pod, create a third new pod, 再起一个新的, 再加一个新的, 创建第三个新 Pod]
    Remove another old pod.:
      [scale down the old replicaset, scale down, delete an old pod, take down an old one, take down another old one, 再关掉一个旧的, 减一个旧 pod,
       再删一个旧的, 缩旧的, 删旧的, 先缩旧的, 删一个旧的]
  statefulset:
    "A pod named db-3, with an empty volume.": [a new name, db-3]
    "A pod named db-1, with an empty volume.":
      ["same name, empty volume", "db-1, the data is lost", db-1 with a new volume, "db-1, the file is gone", "same name, no data",
       "same name, the data is gone", db-1 but empty, same name but the disk is blank, db-1，数据没了, 同名，文件没了, db-1，文件没了,
       db-1，但是卷空了]
    "A pod named db-1, with the file.":
      ["same name, the data isn't lost", "db-1, the data isn't lost", db-1 with the same volume, "same name, same data", "same name, same volume",
       db-1 with its data, db-1 with the same pvc, "same name, the file is kept", "db-1, the data is still there", "db-1, the file is still there",
       "same name, keeps its data", "db-1 again, same disk", "db-1, data intact", db-1 with the same data, "same name, and the file is still there",
       同名，数据不会丢, 同名，数据还在, db-1，数据还在, 名字不变，文件还在, 还叫 db-1，存的也没丢, db-1，挂回原来的卷, 同名同数据, db-1，文件还在,
       同名 Pod，文件也在]

questions:
  replicasets-of-a-deployment:
    "3": [每个版本一个，共三个, "3 个，旧的两个会保留"]
  undo-goes-one-back:
    "1.27":
      [又回到 1.27 了, the undos cancel out, same as before the rollbacks, it toggles back to the current version, 两次回滚抵消, 等于没回滚,
       还是当前版本]
    "1.25": ["two steps back, so 1.25", the earliest release, two versions back, revision 1's image, 最初的版本, 往回退两个版本, 最旧的镜像]
    "1.26": [the intermediate version, only one version back, revision 2's image, 中间版本, 只退了一个版本, 次新的版本]
  last-of-a-statefulset:
    "<app>-<last>":
      [the one with the highest ordinal, the youngest pod, the biggest index, the most recently created, 最晚创建的, 倒序删除, 后缀数字最高的]
    "<app>-0": [ordinal zero, the oldest pod, the earliest created, 零号 Pod, 最老的, 最早创建的]
    "<app>-1": [ordinal one, the pod with index 1, the pod with suffix 1, 序号为 1 的, 后缀是 1 的, 下标为 1 的]
    It could be any of them.: [an arbitrary pod, no guaranteed order, it's unpredictable, 随便删一个, 没有固定顺序, 任意一个]
  restarts-by-readiness:
    "0": [不会重启，就绪探针只影响流量]
  startup-allowance:
    "300": [roughly 300 seconds (10 x 30)]
  exit-with-an-error:
    CrashLoopBackOff: [crashlooping, restarted over and over, backing off between retries, 崩溃循环, 反复重启, 退避重试]
    Completed: [finished successfully, a clean exit, ended normally, 成功结束, 正常退出, 顺利跑完]
    Error: [errored out, terminated as a failure, marked unsuccessful, 错误状态, 显示失败, 报错退出不再重启]
    Running: [still up, alive and well, still executing, 运行中, 还在跑, 还活着]
  config-in-a-variable:
    "<old>": [the stale value, whatever it was at startup, same as before, 还是旧值, 启动时的值, 不会热更新]
    "<new>": [it hot reloads, it picks up the edit, it syncs automatically, 变成新值, 自动同步了, 热更新生效]
    It's no longer set.: [undefined, the variable disappears, it's blank, 未定义, 变量没了, 被清掉了]

followUps:
  pod-phases/2:
    A container has been started: [only that a container started, 只说明容器启动了]
    It has passed its readiness probe: [it's ready, 已经就绪]
  three-probes/1:
    "It keeps running, without Service traffic": [it just doesn't get traffic, still running but gets no traffic]
    The kubelet has restarted it several times: [restarted a bunch of times, 重启了很多次]
    Its pod has been replaced with a new one: [replaced, 被换掉了]
  three-probes/2:
    A startup probe that allows three minutes: [startupProbe, add a startup probe, 用启动探针]
    A readiness probe with a three-minute delay: [readiness probe, 加就绪探针]
  three-probes/3:
    The container restarts in the same pod: [restarts in place, the kubelet restarts the container, same pod, 原地重启, 还是那个 Pod]
  rollout-and-rollback/3:
    The earlier pod template: [just the pod template, 只恢复模板]
    The template and the data: [both template and data]
  daemonsets-and-jobs/3:
    "No, the taint keeps it off": [no it doesn't tolerate it, 不会，没有容忍]
  init-containers/1:
    No other container: [none, nothing else starts, 都不会启动]
    "The app, once the retries run out": [the app eventually, 应用容器]
