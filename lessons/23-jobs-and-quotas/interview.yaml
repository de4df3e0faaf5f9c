format: 1

questions:
  # https://kubernetes.io/docs/concepts/workloads/controllers/job/
  - id: job-failures
    lesson: jobs-and-quotas
    step: deadline
    topics: [jobs]
    ask: {en: "How does a Job handle failures?", zh-Hans: "Job 如何处理失败？"}
    answer:
      en: "With `restartPolicy: Never`, the Job controller creates a new pod for each attempt. With `OnFailure`, the kubelet restarts the container in place. Either way, the Job fails at its `backoffLimit`, six by default. `activeDeadlineSeconds` limits the whole Job and overrides the remaining retries. I prefer `Never`, because failed pods keep their logs. And I make the work idempotent, since it can start twice even without retries."
      zh-Hans: "重启策略是 `Never` 时，Job 控制器为每次尝试新建 Pod；是 `OnFailure` 时，由 kubelet 原地重启容器。两种情况下，达到 `backoffLimit`（默认 6）Job 就失败。`activeDeadlineSeconds` 限制整个 Job 的时长，优先于剩余的重试次数。我倾向于用 `Never`，失败的 Pod 会保留日志。任务还要幂等，因为即使不重试也可能启动两次。"
    points:
      - {en: "The restart policy decides whether a retry is a new pod or a restarted container.", zh-Hans: "重启策略决定重试是新建 Pod 还是重启容器"}
      - {en: "`backoffLimit` limits retries under both policies.", zh-Hans: "两种策略下都由 `backoffLimit` 限制重试次数"}
      - {en: "The deadline covers the whole Job.", zh-Hans: "运行时限针对整个 Job"}
      - {en: "The work must be idempotent.", zh-Hans: "任务必须幂等"}
    followUps:
      - ask: {en: "A Job with `OnFailure` crashes on every attempt. How does it end?", zh-Hans: "使用 `OnFailure` 的 Job 每次都崩溃，最终会怎样？"}
        step: on-failure
        right: {en: "It fails, and its pod is deleted.", zh-Hans: "Job 失败，Pod 被删除。"}
        wrong:
          - {en: "It keeps restarting forever.", zh-Hans: "容器永远重启下去。"}
          - {en: "It fails, and its pod stays for debugging.", zh-Hans: "Job 失败，Pod 留下供排查。"}
        explain: {en: "Restarts count toward `backoffLimit`, and the controller stops them by deleting the pod.", zh-Hans: "重启次数计入 `backoffLimit`，控制器通过删除 Pod 来终止重启。"}
      - ask: {en: "A Job reaches `activeDeadlineSeconds` with five retries left. What happens?", zh-Hans: "Job 到达 `activeDeadlineSeconds` 时还剩 5 次重试，会怎样？"}
        right: {en: "The Job fails for good.", zh-Hans: "Job 彻底失败。"}
        wrong:
          - {en: "The next attempt gets a fresh deadline.", zh-Hans: "下一次尝试重新计时。"}
          - {en: "The running pod may finish first.", zh-Hans: "先等运行中的 Pod 跑完。"}
        explain: {en: "The deadline belongs to the Job, and it takes precedence over retries.", zh-Hans: "时限属于整个 Job，并且优先于重试次数。"}
      - ask: {en: "With `Never` and `backoffLimit: 0`, how often can the program start?", zh-Hans: "配置了 `Never` 和 `backoffLimit: 0`，程序可能启动几次？"}
        step: write-job
        right: {en: "Usually once, but occasionally twice.", zh-Hans: "通常一次，偶尔两次。"}
        wrong:
          - {en: "Exactly once, guaranteed.", zh-Hans: "保证恰好一次。"}
          - {en: "Until it succeeds.", zh-Hans: "直到成功为止。"}
        explain: {en: "Kubernetes doesn't guarantee exactly-once execution, so the work must be safe to repeat.", zh-Hans: "Kubernetes 不保证只执行一次，所以任务必须可以安全地重复。"}
    next:
      ask: {en: "How do you split work among a Job's pods?", zh-Hans: "如何把工作分给 Job 的多个 Pod？"}
      answer:
        en: "`completions` only counts successes. I use an Indexed Job, where each pod picks its share by its index, or let the pods take items from a queue."
        zh-Hans: "`completions` 只统计成功次数。我会用 Indexed Job，让每个 Pod 按索引处理自己的那一份，或者让 Pod 从队列领取任务。"

  # https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
  - id: cronjob-pitfalls
    lesson: jobs-and-quotas
    step: forbid
    topics: [jobs]
    ask: {en: "What can go wrong with a CronJob?", zh-Hans: "CronJob 有哪些常见问题？"}
    answer:
      en: "By default, slow runs overlap, so I set `concurrencyPolicy` to `Forbid` or `Replace`. With `Forbid`, a hung Job blocks all later runs, so I add `activeDeadlineSeconds`. Of several missed runs, only the latest starts late, and `startingDeadlineSeconds` limits how late. Edits reach only new Jobs, and manual runs bypass the policy. I also set `timeZone`, and I alert on the time of the last success."
      zh-Hans: "默认情况下，跑得慢的任务会重叠，所以我会把并发策略设为 `Forbid` 或 `Replace`。用 `Forbid` 时，一个卡住的 Job 会挡住后续所有任务，因此要加运行时限。错过多次调度只会补跑最近一次，`startingDeadlineSeconds` 限制最多能迟到多久。修改只影响新的 Job，手动运行不受并发策略约束。我还会指定时区，并针对上次成功的时间设置告警。"
    points:
      - {en: "Runs overlap unless `concurrencyPolicy` prevents it.", zh-Hans: "不设置 `concurrencyPolicy`，多次运行就可能重叠"}
      - {en: "A hung Job blocks `Forbid`, so Jobs need a deadline.", zh-Hans: "卡住的 Job 会让 `Forbid` 挡住后续任务，所以要设置时限"}
      - {en: "Only the latest missed run is made up.", zh-Hans: "只补跑最近错过的一次"}
      - {en: "Changes apply only to new Jobs.", zh-Hans: "修改只对新的 Job 生效"}
    followUps:
      - ask: {en: "A run takes longer than the interval, and the CronJob has default settings. What happens at the next start time?", zh-Hans: "一次运行超过了调度间隔，CronJob 使用默认配置。到下一个调度时间会怎样？"}
        step: overlap
        right: {en: "A second Job runs alongside.", zh-Hans: "第二个 Job 同时运行。"}
        wrong:
          - {en: "That run is skipped.", zh-Hans: "跳过这一次。"}
          - {en: "The old Job is replaced.", zh-Hans: "旧 Job 被替换。"}
        explain: {en: "The default policy is `Allow`.", zh-Hans: "默认策略是 `Allow`。"}
      - ask: {en: "With `Forbid` and no starting deadline, a long run covers three start times. What happens when it ends?", zh-Hans: "策略是 `Forbid`，且没有设置启动期限。一次长任务跨过了 3 个调度时间点，它结束时会怎样？"}
        right: {en: "One Job starts right away.", zh-Hans: "立即启动一个 Job。"}
        wrong:
          - {en: "All three run in turn.", zh-Hans: "三次任务依次补跑。"}
          - {en: "Nothing starts until the next scheduled time.", zh-Hans: "等到下一个调度时间才启动。"}
        explain: {en: "The controller keeps no queue. It starts the most recent missed run.", zh-Hans: "控制器不排队，只补跑最近错过的那一次。"}
      - ask: {en: "Which field stops a run that hangs?", zh-Hans: "哪个字段能终止卡住的任务？"}
        step: deadline
        right: activeDeadlineSeconds
        wrong:
          - startingDeadlineSeconds
          - backoffLimit
        explain: {en: "The starting deadline limits only how late a run may begin, and a hung pod never fails, so it uses no retries.", zh-Hans: "启动期限只限制任务最晚何时开始；卡住的 Pod 不会失败，也就不消耗重试次数。"}
    next:
      ask: {en: "How do you test a CronJob without waiting for it?", zh-Hans: "不等调度时间，如何测试 CronJob？"}
      answer:
        en: "I run `kubectl create job NAME --from=cronjob/CRONJOB`. That ignores `concurrencyPolicy`, so I first make sure that no scheduled run is active or about to start."
        zh-Hans: "执行 `kubectl create job NAME --from=cronjob/CRONJOB`。这样做不受并发策略约束，所以我会先确认没有定时任务正在运行或即将开始。"

  # https://kubernetes.io/docs/concepts/policy/resource-quotas/ and https://kubernetes.io/docs/concepts/policy/limit-range/
  - id: quota-or-limit-range
    lesson: jobs-and-quotas
    step: limit-range
    topics: [namespaces-and-quotas]
    ask: {en: "How do ResourceQuota and LimitRange differ?", zh-Hans: "ResourceQuota 和 LimitRange 有什么区别？"}
    answer:
      en: "A ResourceQuota caps a namespace's totals, such as the number of pods or the sum of their requests. A LimitRange applies to each container or pod: it fills in default requests and limits, and enforces a minimum and a maximum. Both act at admission, so they look at declared values, not usage, and leave running pods alone. I use them together, because a CPU or memory quota rejects pods that don't declare that resource."
      zh-Hans: "ResourceQuota 限制命名空间的总量，比如 Pod 数量或资源请求之和。LimitRange 针对单个容器或 Pod，补上默认的请求和限制，并规定最小值和最大值。它们都在准入阶段生效，只看声明的数值，不看实际用量，也不影响运行中的 Pod。我通常一起用，因为有了 CPU 或内存配额，没声明相应资源的 Pod 会被拒绝。"
    points:
      - {en: "A quota caps the totals of a namespace.", zh-Hans: "配额限制命名空间的总量"}
      - {en: "A LimitRange sets defaults and bounds for each container.", zh-Hans: "LimitRange 为每个容器设置默认值和上下限"}
      - {en: "Both act at admission, on declared values.", zh-Hans: "都在准入阶段按声明的数值生效"}
    followUps:
      - ask: {en: "A namespace's idle pods request all of its `requests.cpu` quota. What happens to one more pod that requests CPU?", zh-Hans: "命名空间里的 Pod 都很空闲，但已占满 `requests.cpu` 配额。再创建一个请求 CPU 的 Pod 会怎样？"}
        step: quota
        right: {en: "The API server rejects it.", zh-Hans: "被 API 服务器拒绝。"}
        wrong:
          - {en: "It runs, because usage is low.", zh-Hans: "正常运行，因为用量很低。"}
          - {en: "It stays Pending.", zh-Hans: "一直处于 Pending。"}
        explain: {en: "A quota adds up requests at admission, before the scheduler sees the pod.", zh-Hans: "配额在准入阶段累加资源请求，此时调度器还看不到这个 Pod。"}
      - ask: {en: "You add a LimitRange whose maximum is below the limit of a running pod. What happens to that pod?", zh-Hans: "新增的 LimitRange 的最大值低于某个运行中 Pod 的资源限制。这个 Pod 会怎样？"}
        step: shrink
        right: {en: "It keeps running unchanged.", zh-Hans: "照常运行，没有变化。"}
        wrong:
          - {en: "It's evicted.", zh-Hans: "被驱逐。"}
          - {en: "Its limit is lowered.", zh-Hans: "资源限制被调低。"}
        explain: {en: "The rules apply when a pod is admitted. Its replacement would be rejected.", zh-Hans: "规则只在准入时生效，不过替换它的新 Pod 会被拒绝。"}
      - ask: {en: "A LimitRange has a container `max` of 1Gi of memory. What does that cap?", zh-Hans: "LimitRange 把容器的内存 `max` 设为 1Gi，限制的是什么？"}
        right: {en: "Each container's limit", zh-Hans: "每个容器的资源限制"}
        wrong:
          - {en: "The namespace's total", zh-Hans: "命名空间的总量"}
          - {en: "Each Deployment's total", zh-Hans: "每个 Deployment 的总量"}
        explain: {en: "Totals are the job of a ResourceQuota.", zh-Hans: "总量由 ResourceQuota 负责。"}
    next:
      ask: {en: "How much quota does a Deployment need?", zh-Hans: "一个 Deployment 需要多少配额？"}
      answer:
        en: "Enough for its replicas and for the surge pods of a rolling update. Otherwise I set `maxSurge` to 0 and accept one unavailable pod."
        zh-Hans: "要容得下全部副本，再加上滚动更新时多创建的 Pod。否则就把 `maxSurge` 设为 0，允许一个 Pod 不可用。"

  # https://kubernetes.io/docs/concepts/policy/resource-quotas/ and https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment
  - id: deployment-without-pods
    lesson: jobs-and-quotas
    step: no-pods
    topics: [namespaces-and-quotas]
    ask: {en: "Why would a Deployment have no pods?", zh-Hans: "Deployment 为什么会一个 Pod 都没有？"}
    answer:
      en: "If there isn't even a Pending pod, it's not a scheduling problem. Usually the API server accepted the Deployment but rejects its pods at admission. The ReplicaSet controller gets that error, so I describe the ReplicaSet and read its `FailedCreate` events. Typical causes are a full quota, a request that the quota requires, or a LimitRange. After the fix, the ReplicaSet retries with back-off, and a rollout restart saves the wait."
      zh-Hans: "如果连 Pending 的 Pod 都没有，就不是调度问题。通常是 API 服务器接受了 Deployment，却在准入阶段拒绝了 Pod。错误返回给 ReplicaSet 控制器，所以我会查看 ReplicaSet 的 `FailedCreate` 事件。常见原因有配额已满、缺少配额要求的资源请求、违反 LimitRange。修复后 ReplicaSet 会退避重试，滚动重启可以省去等待。"
    points:
      - {en: "Missing pods were rejected at admission, before scheduling.", zh-Hans: "Pod 缺失说明在调度之前就被准入控制拒绝"}
      - {en: "The error is in the ReplicaSet's events.", zh-Hans: "错误记录在 ReplicaSet 的事件里"}
      - {en: "A quota can be full, or require requests or limits.", zh-Hans: "配额可能已满，也可能要求写明请求或限制"}
    followUps:
      - ask: {en: "No node has enough free CPU for a Deployment's pods. What does `kubectl get pods` show?", zh-Hans: "没有节点有足够的空闲 CPU 运行 Deployment 的 Pod。`kubectl get pods` 会显示什么？"}
        lesson: scheduler
        step: pending
        right: {en: "Pending pods", zh-Hans: "Pending 的 Pod"}
        wrong:
          - {en: "An empty list", zh-Hans: "空列表"}
          - {en: "Failed pods", zh-Hans: "Failed 的 Pod"}
        explain: {en: "The scheduler works on pods that exist. An empty list means that they were never created.", zh-Hans: "调度器处理的是已经存在的 Pod。列表为空，说明 Pod 根本没有创建。"}
      - ask: {en: "You apply a Deployment whose pods would exceed the CPU quota. What does kubectl print?", zh-Hans: "应用一个 Deployment，它的 Pod 会超出 CPU 配额。kubectl 会输出什么？"}
        right: {en: "That it was created", zh-Hans: "创建成功"}
        wrong:
          - {en: "A Forbidden error", zh-Hans: "Forbidden 错误"}
          - {en: "A warning about the quota", zh-Hans: "关于配额的警告"}
        explain: {en: "The CPU quota applies to pods, which the ReplicaSet controller creates later.", zh-Hans: "CPU 配额针对 Pod，而 Pod 是之后由 ReplicaSet 控制器创建的。"}
      - ask: {en: "A `requests.cpu` quota is unused, and there's no LimitRange. What happens to a pod with no resources?", zh-Hans: "`requests.cpu` 配额还没有使用，也没有 LimitRange。没写资源配置的 Pod 会怎样？"}
        right: {en: "It's rejected when it's created.", zh-Hans: "创建时就被拒绝。"}
        wrong:
          - {en: "It runs and counts as zero.", zh-Hans: "正常运行，按 0 计算。"}
          - {en: "It gets the remaining quota.", zh-Hans: "得到剩余的全部配额。"}
        explain: {en: "A quota on CPU or memory requires every new pod to declare it.", zh-Hans: "有了 CPU 或内存配额，每个新 Pod 都必须声明相应的资源。"}
    next:
      ask: {en: "The old pods run, but a rollout creates no new ones. What do you check?", zh-Hans: "旧 Pod 还在运行，滚动更新却不创建新 Pod。你会检查什么？"}
      answer:
        en: "The new ReplicaSet's events. Often the quota has no room for the surge pod, and `maxUnavailable` lets no old pod go first."
        zh-Hans: "新 ReplicaSet 的事件。常见情况是配额容不下多出来的 Pod，而 `maxUnavailable` 又不允许先删除旧 Pod。"

  # https://kubernetes.io/docs/concepts/workloads/pods/downward-api/
  - id: downward-api
    lesson: jobs-and-quotas
    step: downward
    topics: [manifests]
    ask: {en: "What is the downward API?", zh-Hans: "什么是 Downward API？"}
    answer:
      en: "It gives a container facts about its own pod, such as its name, namespace, IP address, node, labels or resource limits. It isn't an endpoint that the app calls. The kubelet supplies the values as environment variables or as files in a volume, so the app needs no client library or permissions. Variables are fixed when the container starts, while the files follow changes to labels and annotations. I mostly use it to tag logs and metrics."
      zh-Hans: "它把 Pod 自身的信息提供给容器，比如名称、命名空间、IP、节点、标签和资源限制。它不是供应用调用的接口，而是由 kubelet 通过环境变量或卷里的文件传入，所以应用不需要客户端库，也不需要权限。环境变量在容器启动时就固定了，文件则会跟随标签和注解更新。我主要用它给日志和指标加上来源信息。"
    points:
      - {en: "It exposes fields of the container's own pod.", zh-Hans: "提供容器所在 Pod 的字段"}
      - {en: "The kubelet supplies variables or files, without API access.", zh-Hans: "由 kubelet 提供环境变量或文件，无需访问 API"}
      - {en: "Files are refreshed, and variables aren't.", zh-Hans: "文件会刷新，环境变量不会"}
    followUps:
      - ask: {en: "What permission does a pod need to use the downward API?", zh-Hans: "Pod 使用 Downward API 需要什么权限？"}
        right: {en: "No permission of any kind", zh-Hans: "不需要任何权限"}
        wrong:
          - {en: "Permission to get pods", zh-Hans: "读取 Pod 的权限"}
          - {en: "A mounted ServiceAccount token", zh-Hans: "挂载 ServiceAccount 令牌"}
        explain: {en: "The kubelet already has the pod's manifest, and the app makes no request.", zh-Hans: "kubelet 本来就有 Pod 的清单，应用不会发出任何请求。"}
      - ask: {en: "A variable comes from a pod label, and you change the label. When does the variable change?", zh-Hans: "某个环境变量来自 Pod 的标签。修改标签后，变量何时改变？"}
        step: relabel
        right: {en: "When the container restarts", zh-Hans: "容器重启时"}
        wrong:
          - {en: "Within about a minute", zh-Hans: "大约一分钟之内"}
          - {en: "Immediately", zh-Hans: "立即改变"}
        explain: {en: "Only a `downwardAPI` volume is updated while the container runs.", zh-Hans: "容器运行期间，只有 `downwardAPI` 卷会更新。"}
      - ask: {en: "Which of these can `fieldRef` provide?", zh-Hans: "`fieldRef` 能提供下面哪一项？"}
        right: {en: "The node's name", zh-Hans: "节点的名称"}
        wrong:
          - {en: "The node's labels", zh-Hans: "节点的标签"}
          - {en: "The Deployment's replica count", zh-Hans: "Deployment 的副本数"}
        explain: {en: "It reads only certain fields of the pod itself, and `spec.nodeName` is one of them.", zh-Hans: "它只能读取 Pod 自身的部分字段，`spec.nodeName` 是其中之一。"}
    next:
      ask: {en: "How can an app find out its own memory limit?", zh-Hans: "应用如何得知自己的内存限制？"}
      answer:
        en: "With `resourceFieldRef` and `limits.memory`. If the container has no limit, it gets the node's allocatable memory instead."
        zh-Hans: "用 `resourceFieldRef` 引用 `limits.memory`。如果容器没有设置限制，得到的是节点的可分配内存。"
