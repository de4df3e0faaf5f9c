# The sources are in lesson.yaml.
format: 1

questions:
  - id: pod-phases
    lesson: workloads
    step: phases
    topics: [pod-phases]
    ask: {en: "What are the pod phases?", zh-Hans: Pod 有哪些阶段？}
    answer:
      en: There are five. Pending covers scheduling, image pulls and init containers. Running means that the containers have been created and at least one is running or restarting. Succeeded and Failed are final, and mean that every container has stopped for good. Unknown means that the pod's state couldn't be obtained. The STATUS column in kubectl isn't the phase. A pod in CrashLoopBackOff is usually in the Running phase, so to know whether a pod works, I look at readiness and the restart count.
      zh-Hans: 一共五个。Pending 包括等待调度、拉取镜像和执行 init 容器；Running 表示容器都已创建，至少有一个在运行或重启；Succeeded 和 Failed 是终态，容器都已终止且不再重启；Unknown 表示获取不到 Pod 的状态。kubectl 的 STATUS 列并不是阶段，比如 CrashLoopBackOff 的 Pod，阶段通常仍是 Running。所以判断 Pod 是否正常，我会看就绪状态和重启次数。
    points:
      - en: Pending, Running, Succeeded, Failed and Unknown.
        zh-Hans: Pending、Running、Succeeded、Failed 和 Unknown
      - en: Pending includes pulling images.
        zh-Hans: 拉取镜像时也是 Pending
      - en: STATUS isn't the phase.
        zh-Hans: STATUS 列不等于阶段
      - en: Running doesn't mean ready.
        zh-Hans: Running 不代表就绪
    followUps:
      - ask: {en: "A pod's only container has crashed five times, and kubectl shows CrashLoopBackOff. What's in `status.phase`?", zh-Hans: "Pod 里唯一的容器崩溃了五次，kubectl 显示 CrashLoopBackOff。`status.phase` 的值是什么？"}
        step: restart-policy
        right: "Running"
        wrong:
          - "Failed"
          - "CrashLoopBackOff"
          - "Pending"
        explain: {en: "A pod whose container is being restarted is Running. Failed is final, and CrashLoopBackOff isn't a phase.", zh-Hans: "容器还在重启，Pod 就处于 Running 阶段。Failed 是终态，CrashLoopBackOff 则不是阶段。"}
      - ask: {en: "A pod's phase is Running. What does that tell you about the application?", zh-Hans: "Pod 的阶段是 Running。这说明应用处于什么状态？"}
        step: restart-policy
        right: {en: "A container has been started", zh-Hans: "有容器已经启动"}
        wrong:
          - {en: "It has passed its readiness probe", zh-Hans: "已通过就绪探针"}
          - {en: "It's receiving Service traffic", zh-Hans: "正在接收 Service 流量"}
        explain: {en: "Readiness is a separate condition. A Running pod can be unready or crashing.", zh-Hans: "是否就绪要看 Ready 这个 condition。Running 的 Pod 可能没有就绪，也可能在反复崩溃。"}
    next:
      # https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restart-rules
      ask: {en: "What are the restart policies?", zh-Hans: 重启策略有哪几种？}
      answer:
        en: Always, OnFailure and Never. The kubelet applies them to containers within the same pod. Deployments, StatefulSets and DaemonSets require Always, and Jobs require one of the other two. Since 1.35, a container can override the pod's policy.
        zh-Hans: Always、OnFailure 和 Never，由 kubelet 执行，重启的是同一个 Pod 里的容器。Deployment、StatefulSet 和 DaemonSet 只能用 Always，Job 只能用另外两种。从 1.35 起，单个容器可以覆盖 Pod 的策略。
    show:
      world: {nodes: 1, age: 10}
      run: ["kubectl run crash --image=busybox:1.36 -- false", sleep 60, kubectl get pods, "kubectl get pods -o custom-columns=PHASE:.status.phase"]
      words:
        en: STATUS says CrashLoopBackOff, while the phase is Running.
        zh-Hans: STATUS 是 CrashLoopBackOff，阶段却是 Running。

  - id: three-probes
    lesson: workloads
    step: startup
    topics: [probes]
    ask: {en: "How do liveness, readiness and startup probes differ?", zh-Hans: 存活探针、就绪探针和启动探针有什么区别？}
    answer:
      en: The kubelet runs all three, and the difference is what a failure does. If readiness fails, the pod stops getting Service traffic, but keeps running. Readiness also paces rolling updates. If liveness fails, the kubelet restarts the container, which is for things like deadlocks. A startup probe holds off the other two until it succeeds, so a slow starter isn't killed. I give anything that serves traffic a readiness probe, and I keep liveness simple, with no external dependencies.
      zh-Hans: 三种探针都由 kubelet 执行，区别在于失败的后果。就绪探针失败，Pod 会从 Service 摘除，但继续运行；滚动更新也靠它推进。存活探针失败，kubelet 会重启容器，用来应对死锁这类问题。启动探针成功之前，另外两种都不执行，避免启动慢的应用被误杀。只要是接流量的服务，我都会配就绪探针；存活探针则尽量简单，不检查外部依赖。
    points:
      - en: Readiness controls traffic and doesn't restart anything.
        zh-Hans: 就绪探针控制流量，不触发重启
      - en: Liveness restarts the container.
        zh-Hans: 存活探针失败会重启容器
      - en: A startup probe holds off the other two.
        zh-Hans: 启动探针成功前，另外两种不执行
      - en: The kubelet runs them.
        zh-Hans: 都由 kubelet 执行
    followUps:
      - ask: {en: "A container's readiness probe has failed for ten minutes, while its liveness probe passes. What has happened to it?", zh-Hans: "容器的就绪探针连续失败了十分钟，存活探针一直正常。这个容器现在怎么样？"}
        step: readiness
        right: {en: "It keeps running, without Service traffic", zh-Hans: "仍在运行，但收不到 Service 流量"}
        wrong:
          - {en: "The kubelet has restarted it several times", zh-Hans: "已被 kubelet 重启了好几次"}
          - {en: "Its pod has been replaced with a new one", zh-Hans: "所在的 Pod 已被新 Pod 替换"}
        explain: {en: "A readiness failure takes the pod out of Service traffic, however long it lasts. Restarts come from liveness and startup probes.", zh-Hans: "就绪探针失败再久，也只是摘掉 Service 流量。触发重启的是存活探针和启动探针。"}
      - ask: {en: "An app needs two minutes to start, and its liveness probe restarts it after 30 seconds. What fixes that?", zh-Hans: "应用启动需要两分钟，存活探针却在 30 秒后就把容器重启了。怎么解决？"}
        right: {en: "A startup probe that allows three minutes", zh-Hans: "加一个最多等三分钟的启动探针"}
        wrong:
          - {en: "A readiness probe with a three-minute delay", zh-Hans: "加一个延迟三分钟的就绪探针"}
          - {en: "A three-minute termination grace period", zh-Hans: "把终止宽限期设为三分钟"}
        explain: {en: "A startup probe holds off liveness checks until it succeeds. The liveness probe doesn't wait for readiness.", zh-Hans: "启动探针成功之前，存活探针不会执行。存活探针并不会等就绪探针。"}
      - ask: {en: "A liveness probe reaches its failure threshold. What's the result?", zh-Hans: "存活探针的失败次数达到阈值。结果是什么？"}
        step: liveness
        right: {en: "The container restarts in the same pod", zh-Hans: "容器在原 Pod 中重启"}
        wrong:
          - {en: "The pod is replaced by a new one", zh-Hans: "Pod 被替换成新的"}
          - {en: "The pod moves to a healthier node", zh-Hans: "Pod 迁到更健康的节点"}
        explain: {en: "The kubelet restarts the container in place. The pod keeps its name, node and IP address.", zh-Hans: "kubelet 在原地重启容器，Pod 的名称、节点和 IP 地址都不变。"}
    next:
      ask: {en: "Should a liveness probe check the database?", zh-Hans: 存活探针应该检查数据库连接吗？}
      answer:
        en: No. Restarting the application doesn't fix the database. Every replica would restart at once, and then hit the database together as it recovers.
        zh-Hans: 不应该。重启应用修不好数据库，只会让所有副本同时重启，再在数据库恢复时一起涌上去，造成雪崩。
    show:
      world: {nodes: 1, age: 10, objects: [shop.yaml, cart.yaml]}
      run: [kubectl exec shop -- rm /usr/share/nginx/html/index.html, kubectl exec cart -- rm /usr/share/nginx/html/index.html, sleep 30, kubectl get pods]
      words:
        en: The same check failed in both pods. In shop it's a readiness probe, so the pod isn't ready. In cart it's a liveness probe, so the container was restarted.
        zh-Hans: 同样的检查在两个 Pod 里都失败了。shop 用的是就绪探针，所以变为未就绪；cart 用的是存活探针，所以容器被重启。

  - id: rollout-and-rollback
    lesson: workloads
    step: rolling-update
    topics: [rollout-settings]
    ask: {en: "How do rolling updates and rollbacks work?", zh-Hans: 滚动更新和回滚是怎么实现的？}
    answer:
      en: When the pod template changes, the Deployment controller creates a new ReplicaSet, and scales it up while scaling the old one down. maxSurge limits the extra pods and maxUnavailable limits the missing ones; both default to 25%. Progress depends on new pods becoming ready, so a bad release stalls with most old pods still serving. Kubernetes doesn't roll back automatically. Old ReplicaSets are kept, and kubectl rollout undo rolls out one of their templates again.
      zh-Hans: Pod 模板变化后，Deployment 控制器创建新的 ReplicaSet，一边给新的扩容，一边给旧的缩容。maxSurge 限制最多多出几个 Pod，maxUnavailable 限制最多少几个，默认都是 25%。新 Pod 就绪后才会继续推进，所以有问题的发布会卡住，大部分旧 Pod 仍在服务。Kubernetes 不会自动回滚。旧的 ReplicaSet 会保留，kubectl rollout undo 就是用其中的模板再发布一次。
    points:
      - en: A template change creates a new ReplicaSet.
        zh-Hans: 模板变化会产生新的 ReplicaSet
      - en: maxSurge and maxUnavailable set the limits.
        zh-Hans: maxSurge 和 maxUnavailable 控制节奏
      - en: Progress depends on readiness.
        zh-Hans: 靠就绪状态推进
      - en: Rollback is manual, and reuses an old template.
        zh-Hans: 回滚要手动发起，用的是旧模板
    followUps:
      - ask: {en: "You roll out an image whose pods never become ready, using the default strategy. What do you find an hour later?", zh-Hans: "你用默认策略发布了一个镜像，新 Pod 始终无法就绪。一小时后是什么状况？"}
        step: bad-release
        right: {en: "A stalled rollout, with old pods still serving", zh-Hans: "发布卡住，旧 Pod 仍在提供服务"}
        wrong:
          - {en: "An automatic rollback to the previous revision", zh-Hans: "已自动回滚到上一个版本"}
          - {en: "An outage, with the old pods replaced", zh-Hans: "旧 Pod 已被换掉，服务中断"}
        explain: {en: "maxUnavailable stops the rollout from removing more old pods. Kubernetes doesn't roll back; you run `kubectl rollout undo`.", zh-Hans: "maxUnavailable 阻止了继续删除旧 Pod。Kubernetes 不会自动回滚，需要你执行 `kubectl rollout undo`。"}
      - ask: {en: "Which change to a Deployment creates a new revision?", zh-Hans: "对 Deployment 的哪种修改会产生新版本？"}
        right: {en: "Adding an environment variable", zh-Hans: "添加一个环境变量"}
        wrong:
          - {en: "Raising the replica count to ten", zh-Hans: "把副本数增加到 10 个"}
          - {en: "Editing a ConfigMap that it mounts", zh-Hans: "修改所挂载的 ConfigMap"}
        explain: {en: "Only a change to the pod template starts a rollout. Scaling resizes the current ReplicaSet.", zh-Hans: "只有修改 Pod 模板才会触发滚动更新。扩缩容只调整当前的 ReplicaSet。"}
      - ask: {en: "A release changed the image and migrated the database. What does `kubectl rollout undo` restore?", zh-Hans: "一次发布更换了镜像，还迁移了数据库。`kubectl rollout undo` 能恢复什么？"}
        step: rollback
        right: {en: "The earlier pod template", zh-Hans: "之前的 Pod 模板"}
        wrong:
          - {en: "The template and the data", zh-Hans: "模板和数据"}
          - {en: "The original pods themselves", zh-Hans: "原来的那些 Pod"}
        explain: {en: "An undo rolls out new pods from an old ReplicaSet's template. Everything outside the template stays as it is.", zh-Hans: "回滚是用旧 ReplicaSet 的模板创建新 Pod，模板之外的东西都保持现状。"}
    next:
      ask: {en: "What do you need for a zero-downtime release?", zh-Hans: 怎样做到发布不中断服务？}
      answer:
        en: A meaningful readiness probe, maxUnavailable set to 0, and an application that finishes its requests on SIGTERM. Endpoint removal races with shutdown, so a short preStop delay helps. The two versions also have to work side by side.
        zh-Hans: 就绪探针要能反映真实状态，maxUnavailable 设为 0，应用收到 SIGTERM 后要处理完手上的请求。摘除端点和停止容器是同时进行的，所以最好用 preStop 等几秒。另外，新旧版本必须能够共存。
    show:
      world: {nodes: 3, age: 30, objects: [web.yaml]}
      run: ["kubectl set image deployment/web nginx=nginx:1.72", kubectl get rs, kubectl rollout undo deployment/web, kubectl get rs]
      words:
        en: The bad release stalls with three old pods ready. The rollback scales the old ReplicaSet back up.
        zh-Hans: 发布卡住时，还有三个旧 Pod 就绪。回滚把旧 ReplicaSet 重新扩了回去。

  - id: when-statefulset
    lesson: workloads
    step: statefulset
    topics: [statefulsets]
    ask: {en: "When do you need a StatefulSet instead of a Deployment?", zh-Hans: 什么时候要用 StatefulSet，而不是 Deployment？}
    answer:
      en: When the replicas aren't interchangeable, as in a database, Kafka or etcd. Each pod gets a stable numbered name, a DNS record through a headless Service, and its own PVC from a claim template. A replacement pod has the same name and the same volume. By default, pods start in order, and are updated and removed in reverse. It only provides identity and storage, though. Replication, failover and backups are up to the application or an operator.
      zh-Hans: 副本之间不能互相替代时，比如数据库、Kafka、etcd。每个 Pod 有带序号的固定名称，通过 Headless Service 获得固定的 DNS 记录，还有按模板创建的专属 PVC。Pod 重建后，名称和卷都不变。默认按序号依次启动，更新和缩容则倒序进行。不过 StatefulSet 只提供身份和存储，数据同步、故障切换和备份还得靠应用自己或 Operator。
    points:
      - en: Stable pod names and DNS records.
        zh-Hans: 固定的 Pod 名称和 DNS 记录
      - en: Each pod has its own PVC.
        zh-Hans: 每个 Pod 有专属的 PVC
      - en: Ordered startup and scaling.
        zh-Hans: 有序启动和扩缩容
      - en: It doesn't replicate data.
        zh-Hans: 不负责数据同步
    followUps:
      - ask: {en: "You scale a StatefulSet of a plain PostgreSQL image from one replica to two. What's in the new PVC of db-1?", zh-Hans: "一个 StatefulSet 直接使用 PostgreSQL 镜像，从一个副本扩到两个。db-1 的新 PVC 里有什么？"}
        right: {en: "None of db-0's data", zh-Hans: "没有 db-0 的任何数据"}
        wrong:
          - {en: "A one-time copy of db-0's data", zh-Hans: "db-0 数据的一次性拷贝"}
          - {en: "A live replica of db-0's data", zh-Hans: "与 db-0 实时同步的数据"}
        explain: {en: "A StatefulSet gives each pod its own volume and a stable name. Replication is up to the application or an operator.", zh-Hans: "StatefulSet 只给每个 Pod 提供独立的卷和固定的名称。数据复制要靠应用自己或 Operator。"}
      - ask: {en: "You delete the pod db-1 of a StatefulSet. What does its replacement take over?", zh-Hans: "你删除了 StatefulSet 的 Pod db-1。补建的 Pod 会沿用什么？"}
        right: {en: "Both the name and the PVC", zh-Hans: "名称和 PVC 都沿用"}
        wrong:
          - {en: "Only the name", zh-Hans: "只沿用名称"}
          - {en: "The PVC, under a new name", zh-Hans: "沿用 PVC，名称是新的"}
        explain: {en: "The replacement is db-1 again and mounts the same claim. That stable identity is what a StatefulSet adds.", zh-Hans: "新 Pod 还叫 db-1，挂载的也是原来的 PVC。StatefulSet 提供的正是这种稳定的身份。"}
      - ask: {en: "You scale a StatefulSet from three replicas to two. By default, what happens to the PVC of db-2?", zh-Hans: "把 StatefulSet 从 3 个副本缩到 2 个。默认情况下，db-2 的 PVC 会怎样？"}
        step: scale-down
        right: {en: "It's kept, with its data", zh-Hans: "连同数据一起保留"}
        wrong:
          - {en: "It's deleted with the pod", zh-Hans: "随 Pod 一起删除"}
          - {en: "It's handed to db-1", zh-Hans: "转交给 db-1"}
        explain: {en: "Claims outlive their pods unless you set a retention policy. If you scale up again, db-2 gets the same one.", zh-Hans: "除非配置了保留策略，否则 PVC 不随 Pod 删除。再次扩容时，db-2 还会用原来的 PVC。"}
    next:
      ask: {en: "What happens to the data when you scale down?", zh-Hans: 缩容后数据会怎样？}
      answer:
        en: By default the PVCs are kept, even if you delete the StatefulSet, and they're reused when you scale up. You can change that with persistentVolumeClaimRetentionPolicy.
        zh-Hans: 默认 PVC 会保留，即使删除 StatefulSet 也一样，再扩容时会继续使用。可以通过 persistentVolumeClaimRetentionPolicy 改变这个行为。
    show:
      world: {nodes: 3, age: 30, objects: [storage.yaml, db.yaml]}
      run: [kubectl scale statefulset db --replicas=1, kubectl get pods, kubectl get pvc -o name]
      words:
        en: Only db-0 is left, but all three PVCs still exist.
        zh-Hans: Pod 只剩 db-0，三个 PVC 却都还在。

  - id: daemonsets-and-jobs
    lesson: workloads
    step: daemonset
    topics: [daemonsets, jobs]
    ask: {en: "What are DaemonSets and Jobs for?", zh-Hans: DaemonSet 和 Job 各用在什么场景？}
    answer:
      en: A DaemonSet runs one pod on every eligible node, and follows nodes as they join and leave. I use it for log collectors, monitoring agents and network plugins. A Job is for work that finishes, like a migration or a batch run. It runs pods until enough of them succeed, and retries failures up to its backoffLimit. A CronJob creates Jobs on a schedule. A task can end up running more than once, so it should be idempotent.
      zh-Hans: DaemonSet 在每个符合条件的节点上运行一个 Pod，随节点增减自动调整，常用于日志采集、监控 agent 和网络插件。Job 用于会结束的任务，比如数据迁移和批处理：它会运行 Pod，直到成功的数量达到要求，失败了就重试，次数由 backoffLimit 限制。CronJob 则定时创建 Job。任务有可能被重复执行，所以要做成幂等的。
    points:
      - en: A DaemonSet runs one pod per eligible node.
        zh-Hans: DaemonSet 在每个符合条件的节点上运行一个 Pod
      - en: A Job runs to completion and retries failures.
        zh-Hans: Job 运行到完成为止，失败会重试
      - en: A CronJob creates Jobs on a schedule.
        zh-Hans: CronJob 定时创建 Job
    followUps:
      - ask: {en: "A DaemonSet runs on all three workers, and a fourth, identical worker joins. What gets the agent onto it?", zh-Hans: "DaemonSet 运行在全部三个工作节点上，现在加入第四个同样的节点。怎样让新节点也运行这个 Pod？"}
        right: {en: "The controller notices it and adds a pod", zh-Hans: "控制器会自动创建"}
        wrong:
          - {en: "You raise the replica count to four", zh-Hans: "把副本数改成四"}
          - {en: "You restart the DaemonSet's rollout", zh-Hans: "对 DaemonSet 执行滚动重启"}
        explain: {en: "A DaemonSet has no replica count. Its controller follows the eligible nodes as they join and leave.", zh-Hans: "DaemonSet 没有副本数。符合条件的节点加入或离开时，控制器会自动跟进。"}
      - ask: {en: "A Job with one completion charges a customer, and its node fails before the pod's success is recorded. Is the charge sure to happen just once?", zh-Hans: "一个只需成功一次的 Job 负责扣款。扣款后、Pod 的成功状态记录下来之前，节点坏了。能保证只扣一次吗？"}
        step: retries
        right: {en: "No, a new pod may repeat the work", zh-Hans: "不能，新 Pod 可能再执行一遍"}
        wrong:
          - {en: "Yes, a Job runs exactly once", zh-Hans: "能，Job 保证恰好执行一次"}
          - {en: "Yes, the new pod resumes where it stopped", zh-Hans: "能，新 Pod 会从中断处继续"}
        explain: {en: "A Job runs pods until it has seen enough successes, and each pod starts from the beginning. Make the task idempotent.", zh-Hans: "Job 会不断运行 Pod，直到记录的成功次数足够，而每个 Pod 都从头执行。所以任务要做成幂等的。"}
      - ask: {en: "A node has your own NoSchedule taint when you create a DaemonSet with no tolerations. Does that node get a pod?", zh-Hans: "某个节点带有你自己加的 NoSchedule 污点，这时你创建了一个没有配置容忍的 DaemonSet。该节点上会有 Pod 吗？"}
        lesson: scheduler
        step: taint
        right: {en: "No, the taint keeps it off", zh-Hans: "不会，被污点挡住了"}
        wrong:
          - {en: "Yes, regardless of taints", zh-Hans: "会，不受污点限制"}
          - {en: "Yes, after five minutes", zh-Hans: "会，5 分钟之后"}
        explain: {en: "A DaemonSet covers eligible nodes, not all nodes. It tolerates only some built-in taints automatically.", zh-Hans: "DaemonSet 覆盖的是符合条件的节点，而不是所有节点。自动容忍的只有部分内置污点。"}
    next:
      ask: {en: "Why might a DaemonSet skip the control plane nodes?", zh-Hans: DaemonSet 为什么没有运行在控制平面节点上？}
      answer:
        en: Those nodes usually have a NoSchedule taint. The DaemonSet's pod template needs a matching toleration.
        zh-Hans: 控制平面节点通常带有 NoSchedule 污点，需要在 Pod 模板里加上对应的容忍度。
    show:
      world: {nodes: 3, age: 30, objects: [agent.yaml, import.yaml]}
      run: [sleep 30, "kubectl get pods -o custom-columns=POD:.metadata.name,PHASE:.status.phase,NODE:.spec.nodeName"]
      words:
        en: There's one agent on each node. The Job import has failed three times, which is one attempt and two retries.
        zh-Hans: 每个节点上各有一个 agent。Job import 失败了三次：首次运行加两次重试。

  # https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
  - id: init-containers
    lesson: manifests
    step: init
    topics: [init-containers]
    ask:
      en: What are init containers for?
      zh-Hans: Init 容器有什么用？
    answer:
      en: They do setup before the application starts. They run one at a time, in order, and each has to exit successfully before the next one begins. I use them to wait for a dependency, render configuration into a shared volume, or fix file permissions, with tools that I don't want in the application's image. If one fails, the kubelet retries it, unless the restart policy is Never, and the pod stays Pending. They can run again, so they should be idempotent.
      zh-Hans: Init 容器在业务容器启动之前做准备工作，按顺序逐个执行，前一个成功退出，下一个才开始。常用来等待依赖、往共享卷里生成配置或者修改文件权限，这些工具就不必放进业务镜像。失败时 kubelet 会重试，除非重启策略是 Never，期间 Pod 保持 Pending。因为可能重复执行，逻辑要幂等。
    points:
      - en: They run before the application containers.
        zh-Hans: 先于业务容器运行
      - en: They run in order, each to completion.
        zh-Hans: 按顺序执行，每个都要成功退出
      - en: They wait for dependencies or prepare files.
        zh-Hans: 用于等待依赖或准备文件
      - en: A failure is retried and blocks the pod.
        zh-Hans: 失败会重试，并阻塞 Pod 启动
    followUps:
      - ask: {en: "In a Deployment's pod, the first of two init containers keeps exiting with code 1. What else in the pod starts?", zh-Hans: "Deployment 的 Pod 有两个 Init 容器，第一个反复以退出码 1 结束。Pod 里还有哪些容器会启动？"}
        right: {en: "No other container", zh-Hans: "其他容器都不启动"}
        wrong:
          - {en: "The second init container", zh-Hans: "第二个 Init 容器"}
          - {en: "The app, once the retries run out", zh-Hans: "重试次数用完后启动应用容器"}
        explain: {en: "Each init container has to succeed before the next one starts. The kubelet keeps retrying, and the pod stays Pending.", zh-Hans: "前一个 Init 容器成功后，下一个才会启动。kubelet 会一直重试，Pod 停在 Pending。"}
      - ask: {en: "An init container migrates a database, and the Deployment has three replicas. How often does the migration run?", zh-Hans: "Init 容器负责迁移数据库，Deployment 有 3 个副本。迁移会执行几次？"}
        right: {en: "At least once in every pod", zh-Hans: "每个 Pod 至少一次"}
        wrong:
          - {en: "Once for each rollout of a new version", zh-Hans: "每发布一个新版本执行一次"}
          - {en: "Once in the Deployment's life", zh-Hans: "Deployment 存续期间仅一次"}
        explain: {en: "Init containers belong to the pod, so each replica and each replacement runs them. They have to be idempotent.", zh-Hans: "Init 容器属于 Pod，每个副本和每个重建的 Pod 都会执行，所以必须是幂等的。"}
      - ask: {en: "A pod's app container crashes, and the kubelet restarts it. What do the init containers do?", zh-Hans: "Pod 的应用容器崩溃后被 kubelet 重启。Init 容器会怎样？"}
        study: false
        right: {en: "They don't run again", zh-Hans: "不会再执行"}
        wrong:
          - {en: "They all run again first", zh-Hans: "先全部重新执行"}
          - {en: "The last one reruns", zh-Hans: "最后一个重新执行"}
        explain: {en: "They run when the pod starts, not before each container restart. So they can't guard against a dependency that fails later.", zh-Hans: "Init 容器在 Pod 启动时执行，而不是在每次重启容器之前，所以管不了之后才出故障的依赖。"}
    next:
      # The Kubernetes v1.33 release announcement, "Stable: Sidecar containers".
      ask:
        en: How is a sidecar different?
        zh-Hans: Sidecar 和 Init 容器有什么不同？
      answer:
        en: "A sidecar keeps running beside the application. A native sidecar is an init container with `restartPolicy: Always`, so it starts first, stops last and doesn't keep a Job from finishing. The feature has been stable since 1.33."
        zh-Hans: "Sidecar 会一直伴随业务容器运行。原生 Sidecar 就是设置了 `restartPolicy: Always` 的 Init 容器，先启动、后停止，也不会妨碍 Job 结束。这个特性从 1.33 起正式可用。"
    show:
      world:
        nodes: 1
        age: 1
        objects:
          - {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {initContainers: [{name: prepare, image: 'busybox:1.36', command: [sleep, '25']}], containers: [{name: app, image: 'nginx:1.27'}]}}
      run:
        - kubectl get pod app
        - sleep 35
        - kubectl get pod app
      words:
        en: The application started only after the init container had finished.
        zh-Hans: Init 容器结束之后，业务容器才启动。
