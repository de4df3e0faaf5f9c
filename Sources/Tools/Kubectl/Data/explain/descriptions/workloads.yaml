# Deployments, StatefulSets, DaemonSets, Jobs and other workloads.
- types: [ControllerRevision]
  fields:
    data: ["The pod template, serialized as a patch.", "以补丁形式保存的 Pod 模板。"]
    revision: ["The revision number.", "修订版本号。"]
- types: [PodTemplate]
  fields:
    template: ["The template from which pods can be created.", "可用于创建 Pod 的模板。"]
- types: [CronJobSpec]
  fields:
    concurrencyPolicy: ["What to do if the previous Job is still running: Allow (run both), Forbid (skip the new run) or Replace (cancel the old one).", "上一个 Job 仍在运行时的并发策略：Allow（同时运行）、Forbid（跳过本次）或 Replace（取消旧的 Job）。"]
    failedJobsHistoryLimit: ["The number of failed Jobs to keep.", "保留的失败 Job 数量。"]
    jobTemplate: ["The template from which Jobs are created.", "用于创建 Job 的模板。"]
    schedule: ["The schedule in cron format: minute, hour, day of month, month and day of week. For example, */5 * * * * runs every five minutes.", "Cron 格式的时间表，依次为分、时、日、月、星期。例如 */5 * * * * 表示每 5 分钟运行一次。"]
    startingDeadlineSeconds: ["Seconds after its scheduled time by which a Job must start, or that run is skipped. No deadline by default.", "Job 错过计划时间后最多还能延迟多少秒启动，超过则跳过本次。默认不限制。"]
    successfulJobsHistoryLimit: ["The number of successful Jobs to keep.", "保留的成功 Job 数量。"]
    suspend: ["Whether to suspend future runs. Jobs that have already started keep running.", "是否暂停后续的运行。已启动的 Job 不受影响。"]
    timeZone: ["The IANA time zone of the schedule, such as Asia/Shanghai. Defaults to the time zone of kube-controller-manager.", "时间表使用的 IANA 时区，例如 Asia/Shanghai。默认为 kube-controller-manager 的时区。"]
- types: [JobTemplateSpec]
  fields:
    metadata: ["The labels and annotations of the new Jobs.", "新建 Job 的标签和注解。"]
    spec: ["The desired state of the Job.", "Job 的期望状态。"]
- types: [CronJobStatus]
  fields:
    active: ["References to the Jobs that are running.", "正在运行的 Job 的引用。"]
    lastScheduleTime: ["The last time that a Job was scheduled.", "最近一次调度 Job 的时间。"]
    lastSuccessfulTime: ["The last time that a Job completed successfully.", "Job 最近一次成功完成的时间。"]
- types: [DaemonSetSpec, DeploymentSpec, ReplicaSetSpec, StatefulSetSpec]
  fields:
    selector: ["The label selector for the pods that it manages. It must match the template's labels. Immutable.", "标签选择器，用于选择受管理的 Pod。必须与模板的标签匹配，创建后不可修改。"]
- types: [DaemonSetSpec]
  fields:
    template: ["The template for the pod on each node. Its nodeSelector, affinity and tolerations determine the eligible nodes.", "每个节点上的 Pod 的模板。其中的 nodeSelector、亲和性和容忍度决定哪些节点符合条件。"]
- types: [DaemonSetSpec, StatefulSetSpec]
  fields:
    revisionHistoryLimit: ["The number of old revisions to keep for rollbacks.", "为回滚保留多少个旧修订版本。"]
    updateStrategy: ["How pods are replaced when the template changes.", "更新策略，决定模板变更后如何替换 Pod。"]
- types: [DaemonSetSpec, DeploymentSpec, ReplicaSetSpec, ReplicationControllerSpec, StatefulSetSpec]
  fields:
    minReadySeconds: ["Seconds that a new pod must stay ready before it counts as available. Defaults to 0.", "新 Pod 需要持续就绪多少秒才算可用。默认为 0。"]
- types: [DaemonSetUpdateStrategy, StatefulSetUpdateStrategy]
  fields:
    type: ["The update strategy: RollingUpdate, or OnDelete to replace a pod only when you delete it.", "更新策略：RollingUpdate（滚动更新）或 OnDelete（手动删除 Pod 后才替换）。"]
- types: [DaemonSetUpdateStrategy, DeploymentStrategy, StatefulSetUpdateStrategy]
  fields:
    rollingUpdate: ["The parameters of a rolling update. Allowed only if type is RollingUpdate.", "滚动更新的参数。仅当 type 为 RollingUpdate 时可以设置。"]
- types: [RollingUpdateDaemonSet]
  fields:
    maxSurge: ["The maximum number or percentage of nodes that can run an old and a new pod at once during an update.", "更新期间最多允许多少节点同时运行新旧两个 Pod，可以是数量或百分比。"]
    maxUnavailable: ["The maximum number or percentage of nodes whose pod can be unavailable during an update. It cannot be 0 if maxSurge is 0.", "更新期间最多允许多少节点上的 Pod 不可用，可以是数量或百分比。不能与 maxSurge 同时为 0。"]
- types: [DaemonSetStatus]
  fields:
    currentNumberScheduled: ["The number of nodes that should run the daemon pod and do.", "应当运行且正在运行该 Pod 的节点数。"]
    desiredNumberScheduled: ["The number of nodes that should run the daemon pod.", "应当运行该 Pod 的节点数。"]
    numberAvailable: ["The number of nodes whose daemon pod has been ready for at least minReadySeconds.", "Pod 已就绪至少 minReadySeconds 秒的节点数。"]
    numberMisscheduled: ["The number of nodes that run the daemon pod but should not.", "不应运行却在运行该 Pod 的节点数。"]
    numberReady: ["The number of nodes whose daemon pod is ready.", "Pod 已就绪的节点数。"]
    numberUnavailable: ["The number of nodes that should run the daemon pod but have none available.", "应当运行该 Pod、但没有可用 Pod 的节点数。"]
    updatedNumberScheduled: ["The number of nodes that run a daemon pod from the latest template.", "已运行最新模板的 Pod 的节点数。"]
- types: [DaemonSetStatus, StatefulSetStatus]
  fields:
    collisionCount: ["The number of hash collisions, used to generate a unique name for the next ControllerRevision.", "哈希冲突的次数，用于为下一个 ControllerRevision 生成唯一的名称。"]
- types: [DeploymentSpec, ReplicaSetSpec, ReplicationControllerSpec, StatefulSetSpec]
  fields:
    replicas: ["The desired number of pods.", "期望的 Pod 数量。"]
- types: [DeploymentSpec]
  fields:
    paused: ["Whether the rollout is paused. While it is, template changes do not start a rollout. Defaults to false.", "是否暂停发布。暂停期间修改模板不会触发更新。默认为 false。"]
    progressDeadlineSeconds: ["Seconds without progress after which the rollout is reported as ProgressDeadlineExceeded. It is not rolled back automatically.", "发布持续多少秒没有进展后报告 ProgressDeadlineExceeded。不会自动回滚。"]
    revisionHistoryLimit: ["The number of old ReplicaSets to keep for rollbacks.", "为回滚保留多少个旧 ReplicaSet。"]
    strategy: ["How new pods replace old ones.", "用新 Pod 替换旧 Pod 的策略。"]
    template: ["The template from which pods are created. Changing it starts a rollout. Its restartPolicy must be Always.", "用于创建 Pod 的模板，修改模板会触发新一轮发布。restartPolicy 必须为 Always。"]
- types: [DeploymentStrategy]
  fields:
    type: ["The update strategy: RollingUpdate (replace pods gradually) or Recreate (delete all old pods first).", "更新策略：RollingUpdate（逐步替换 Pod）或 Recreate（先删除所有旧 Pod）。"]
- types: [RollingUpdateDeployment]
  fields:
    maxSurge: ["The maximum number or percentage (rounded up) of pods that can exist above the desired count during an update.", "更新期间最多可以比期望副本数多出多少 Pod，可以是数量或百分比（向上取整）。"]
    maxUnavailable: ["The maximum number or percentage (rounded down) of desired pods that can be unavailable during an update. It cannot be 0 if maxSurge is 0.", "更新期间最多允许多少 Pod 不可用，可以是数量或百分比（向下取整）。不能与 maxSurge 同时为 0。"]
- types: [DeploymentStatus, ReplicaSetStatus, ReplicationControllerStatus, StatefulSetStatus]
  fields:
    availableReplicas: ["The number of pods that have been ready for at least minReadySeconds.", "已就绪至少 minReadySeconds 秒的 Pod 数量。"]
    readyReplicas: ["The number of pods that are ready.", "已就绪的 Pod 数量。"]
    replicas: ["The number of pods that currently exist.", "当前的 Pod 数量。"]
- types: [DeploymentStatus, StatefulSetStatus]
  fields:
    updatedReplicas: ["The number of pods created from the latest template.", "使用最新模板的 Pod 数量。"]
- types: [DeploymentStatus]
  fields:
    collisionCount: ["The number of hash collisions, used to generate a unique name for the next ReplicaSet.", "哈希冲突的次数，用于为下一个 ReplicaSet 生成唯一的名称。"]
    unavailableReplicas: ["The number of pods that are still needed for full availability, including those not yet created.", "距离全部可用还差的 Pod 数量，包括尚未创建的。"]
- types: [JobSpec]
  fields:
    activeDeadlineSeconds: ["Seconds after startTime at which the Job's pods are terminated and the Job fails. It takes precedence over backoffLimit. No deadline by default.", "Job 自 startTime 起最多可运行的秒数，超时后终止所有 Pod 并标记为失败。优先于 backoffLimit。默认不限制。"]
    backoffLimit: ["The number of retries before the Job is marked as failed.", "Job 被标记为失败之前的重试次数。"]
    backoffLimitPerIndex: ["The number of retries for each index of an Indexed Job. Requires restartPolicy Never.", "Indexed 模式下每个索引的重试次数。restartPolicy 必须为 Never。"]
    completionMode: ["How completions are tracked: NonIndexed (pods are interchangeable) or Indexed (one pod must succeed for each index from 0 to completions-1).", "完成模式：NonIndexed（各 Pod 没有区别）或 Indexed（0 到 completions-1 的每个索引都要有一个 Pod 成功）。"]
    completions: ["The number of pods that must succeed. If you set only parallelism, this stays unset and one success is enough.", "需要成功完成的 Pod 数量。只设置 parallelism 时该字段保持为空，任意一个 Pod 成功即可。"]
    managedBy: ["The controller that manages the Job. The built-in controller skips the Job unless this is unset or kubernetes.io/job-controller. Immutable.", "管理该 Job 的控制器。只有未设置或为 kubernetes.io/job-controller 时，内置控制器才会处理。创建后不可修改。"]
    manualSelector: ["If true, you provide the selector and must keep it unique. Defaults to false.", "设为 true 时由用户提供选择器，并自行保证其唯一。默认为 false。"]
    maxFailedIndexes: ["The maximum number of failed indexes before the whole Job fails. Requires backoffLimitPerIndex.", "最多允许多少个索引失败，超过则整个 Job 失败。需要同时设置 backoffLimitPerIndex。"]
    parallelism: ["The maximum number of pods that run at the same time.", "同时运行的 Pod 数量上限。"]
    podFailurePolicy: ["Rules that handle pod failures by exit code or condition. By default, every failure counts toward backoffLimit. Requires restartPolicy Never.", "按退出码或状况处理 Pod 失败的规则。默认每次失败都计入 backoffLimit。restartPolicy 必须为 Never。"]
    podReplacementPolicy: ["When to create a replacement pod: TerminatingOrFailed, or Failed to wait until the old pod has fully terminated. Defaults to Failed with a podFailurePolicy, and TerminatingOrFailed otherwise.", "何时创建替换的 Pod：TerminatingOrFailed（旧 Pod 开始终止时）或 Failed（旧 Pod 完全终止后）。设置了 podFailurePolicy 时默认为 Failed，否则为 TerminatingOrFailed。"]
    selector: ["The label selector for the Job's pods. The API server generates it unless manualSelector is true.", "Job 的 Pod 标签选择器。除非 manualSelector 为 true，否则由 API 服务器生成。"]
    successPolicy: ["Rules that let an Indexed Job succeed before all of its indexes do.", "成功策略，允许 Indexed 模式的 Job 在部分索引成功后即判定成功。"]
    suspend: ["Whether the Job is suspended. Suspending it deletes its active pods.", "是否挂起 Job。挂起时会删除正在运行的 Pod。"]
    template: ["The template from which pods are created. Its restartPolicy must be Never or OnFailure.", "用于创建 Pod 的模板。restartPolicy 必须为 Never 或 OnFailure。"]
    ttlSecondsAfterFinished: ["Seconds after the Job completes or fails until it is deleted with its pods. 0 deletes it immediately. By default, it is kept.", "Job 完成或失败多少秒后，连同 Pod 一起自动删除。0 表示立即删除。默认不删除。"]
- types: [JobStatus]
  fields:
    active: ["The number of pending and running pods that are not terminating.", "处于 Pending 或 Running 且未在终止的 Pod 数量。"]
    completedIndexes: ["The indexes that succeeded, as numbers and ranges, such as 1,3-5.", "已成功的索引，用数字和范围表示，例如 1,3-5。"]
    completionTime: ["The time when the Job completed. Set only if it succeeded.", "Job 完成的时间。仅在成功时设置。"]
    failed: ["The number of pods that failed.", "失败的 Pod 数量。"]
    failedIndexes: ["The indexes that failed, as numbers and ranges. Set only with backoffLimitPerIndex.", "已失败的索引，用数字和范围表示。仅在设置了 backoffLimitPerIndex 时填写。"]
    ready: ["The number of pods that are ready.", "已就绪的 Pod 数量。"]
    startTime: ["The time when the controller started the Job. It is reset when a suspended Job resumes.", "控制器开始处理 Job 的时间。挂起的 Job 恢复时会重置。"]
    succeeded: ["The number of pods that succeeded.", "成功结束的 Pod 数量。"]
    terminating: ["The number of terminating pods.", "正在终止的 Pod 数量。"]
    uncountedTerminatedPods: ["The UIDs of terminated pods that the controller has not yet added to the counters.", "已终止、但控制器尚未计入统计的 Pod 的 UID。"]
- types: [UncountedTerminatedPods]
  fields:
    failed: ["UIDs of pods that failed.", "失败的 Pod 的 UID。"]
    succeeded: ["UIDs of pods that succeeded.", "成功结束的 Pod 的 UID。"]
- types: [ReplicaSetSpec, ReplicationControllerSpec]
  fields:
    template: ["The template from which new pods are created.", "用于创建 Pod 的模板。"]
- types: [ReplicaSetStatus, ReplicationControllerStatus]
  fields:
    fullyLabeledReplicas: ["The number of pods that have all of the template's labels.", "带有模板全部标签的 Pod 数量。"]
- types: [ReplicationControllerSpec]
  fields:
    selector: ["The labels that a pod must have to be managed. Defaults to the template's labels.", "受管理的 Pod 必须带有的标签。默认为模板的标签。"]
- types: [StatefulSetSpec]
  fields:
    ordinals: ["Controls how the pods are numbered.", "控制 Pod 的序号。"]
    persistentVolumeClaimRetentionPolicy: ["What happens to the claims from volumeClaimTemplates when the StatefulSet is deleted or scaled down. By default, they are retained.", "删除或缩容 StatefulSet 时，如何处理由 volumeClaimTemplates 创建的 PVC。默认保留。"]
    podManagementPolicy: ["How pods are created and deleted when scaling: OrderedReady (one at a time, in order) or Parallel (all at once).", "扩缩容时创建和删除 Pod 的方式：OrderedReady（按序号逐个进行）或 Parallel（同时进行）。"]
    serviceName: ["The headless Service that gives each pod the DNS name POD.SERVICE.NAMESPACE.svc.cluster.local. You must create it yourself.", "无头 Service 的名称，每个 Pod 由此获得域名 POD.SERVICE.NAMESPACE.svc.cluster.local。该 Service 需要自行创建。"]
    template: ["The template from which pods are created. Each pod is named after the StatefulSet and its ordinal, such as web-0.", "用于创建 Pod 的模板。Pod 以 StatefulSet 的名称加序号命名，例如 web-0。"]
    volumeClaimTemplates: ["Templates from which each pod gets its own PersistentVolumeClaims. The claims outlive the pod.", "PVC 模板，每个 Pod 据此获得自己的 PVC。Pod 删除后 PVC 仍会保留。"]
- types: [PersistentVolumeClaim]
  fields:
    apiVersion: ["The API version of the claim, which is v1.", "PVC 的 API 版本，即 v1。"]
    kind: ["The kind of the claim, which is PersistentVolumeClaim.", "对象的 kind，即 PersistentVolumeClaim。"]
    metadata: ["The name, labels and annotations of the claim. Containers use the name in volumeMounts.", "PVC 的名称、标签和注解。容器在 volumeMounts 中引用该名称。"]
- types: [RollingUpdateStatefulSetStrategy]
  fields:
    maxUnavailable: ["The maximum number or percentage of pods that can be unavailable during an update. Requires the MaxUnavailableStatefulSet feature gate. Defaults to 1.", "更新期间最多允许多少 Pod 不可用，可以是数量或百分比。需要启用 MaxUnavailableStatefulSet 特性门控。默认为 1。"]
    partition: ["Only pods with an ordinal at or above this value are updated, which allows canary rollouts.", "只更新序号大于等于该值的 Pod，可用于灰度发布。"]
- types: [StatefulSetPersistentVolumeClaimRetentionPolicy]
  fields:
    whenDeleted: ["What happens to the claims when the StatefulSet is deleted: Retain or Delete.", "删除 StatefulSet 时如何处理 PVC：Retain（保留）或 Delete（删除）。"]
    whenScaled: ["What happens to the claims of pods that a scale-down removes: Retain or Delete.", "缩容时如何处理被移除 Pod 的 PVC：Retain（保留）或 Delete（删除）。"]
- types: [StatefulSetOrdinals]
  fields:
    start: ["The ordinal of the first pod.", "第一个 Pod 的序号。"]
- types: [StatefulSetStatus]
  fields:
    currentReplicas: ["The number of pods at currentRevision.", "处于 currentRevision 的 Pod 数量。"]
    currentRevision: ["The ControllerRevision of the pods that have not been updated yet.", "尚未更新的 Pod 所使用的 ControllerRevision。"]
    updateRevision: ["The ControllerRevision that pods are being updated to.", "Pod 要更新到的 ControllerRevision。"]
