# Quotas, limit ranges, priorities and disruption budgets.
- types: [LimitRange]
  fields:
    spec: ["The limits to enforce.", "要实施的限制。"]
- types: [LimitRangeSpec]
  fields:
    limits: ["The constraints and defaults, each for one type of object.", "约束和默认值，每项针对一类对象。"]
- types: [LimitRangeItem]
  fields:
    default: ["The default limits for containers that do not specify them. Defaults to max.", "容器未设置 limits 时使用的默认值。省略时取 max。"]
    defaultRequest: ["The default requests for containers that do not specify them. Defaults to the default limits, or else min.", "容器未设置 requests 时使用的默认值。省略时取 default，其次取 min。"]
    max: ["The maximum amount of each resource.", "各项资源的最大值。"]
    maxLimitRequestRatio: ["The maximum ratio of limit to request for each resource.", "各项资源的 limit 与 request 之比的上限。"]
    min: ["The minimum amount of each resource.", "各项资源的最小值。"]
    type: ["The type of object to constrain: Container, Pod or PersistentVolumeClaim.", "受约束的对象类型：Container、Pod 或 PersistentVolumeClaim。"]
- types: [PodDisruptionBudgetSpec]
  fields:
    maxUnavailable: ["The number or percentage of selected pods that can be unavailable after an eviction. Cannot be combined with minAvailable.", "驱逐后最多允许多少 Pod 不可用，可以是数量或百分比。不能与 minAvailable 同时设置。"]
    minAvailable: ["The number or percentage of selected pods that must remain available after an eviction. Cannot be combined with maxUnavailable.", "驱逐后至少要有多少 Pod 可用，可以是数量或百分比。不能与 maxUnavailable 同时设置。"]
    selector: ["The pods that the budget protects. An empty selector selects all pods in the namespace, and a missing one selects none.", "受保护的 Pod。空选择器表示命名空间中的所有 Pod，未设置则不选择任何 Pod。"]
    unhealthyPodEvictionPolicy: ["When running pods that are not ready can be evicted: IfHealthyBudget (only while the budget is met) or AlwaysAllow. Defaults to IfHealthyBudget.", "何时可以驱逐运行中但未就绪的 Pod：IfHealthyBudget（仅当预算得到满足时）或 AlwaysAllow。默认为 IfHealthyBudget。"]
- types: [PodDisruptionBudgetStatus]
  fields:
    currentHealthy: ["The current number of healthy pods.", "当前健康的 Pod 数量。"]
    desiredHealthy: ["The minimum number of healthy pods that the budget requires.", "预算要求的最少健康 Pod 数量。"]
    disruptedPods: ["Pods whose eviction was accepted but not yet observed by the controller, with the time of each eviction.", "驱逐请求已被接受、但控制器尚未观测到删除的 Pod，以及各自的驱逐时间。"]
    disruptionsAllowed: ["The number of pods that can be evicted now.", "当前允许驱逐的 Pod 数量。"]
    expectedPods: ["The total number of pods that the budget counts.", "该预算统计的 Pod 总数。"]
- types: [PriorityClass]
  fields:
    description: ["Free-form text that explains when to use this class.", "说明文字，描述何时应使用该优先级类。"]
    globalDefault: ["Whether pods without a priorityClassName get this class. Only one class can be the default. Defaults to false.", "是否作为未设置 priorityClassName 的 Pod 的默认类。集群中只能有一个默认类。默认为 false。"]
    preemptionPolicy: ["Whether pods of this class can preempt pods with lower priority: PreemptLowerPriority or Never.", "该类 Pod 能否抢占优先级更低的 Pod：PreemptLowerPriority 或 Never。"]
    value: ["The priority; higher values come first. User-defined classes can go up to 1000000000. Immutable.", "优先级数值，越大越优先。用户定义的类最大为 1000000000。创建后不可修改。"]
- types: [ResourceQuotaSpec]
  fields:
    hard: ["The hard limit for each resource, such as requests.cpu, limits.memory, pods or count/deployments.apps.", "各项资源的配额上限，例如 requests.cpu、limits.memory、pods、count/deployments.apps。"]
    scopeSelector: ["Filters objects like scopes, but with operators and values, for example by PriorityClass. Both fields must match if both are set.", "作用与 scopes 相同，但可使用运算符和值，例如按 PriorityClass 筛选。与 scopes 同时设置时必须都满足。"]
    scopes: ["Counts only objects that match all of these scopes, such as BestEffort, NotBestEffort, Terminating or NotTerminating. Empty counts all objects.", "只统计符合全部这些作用域的对象，例如 BestEffort、NotBestEffort、Terminating、NotTerminating。为空时统计所有对象。"]
- types: [ResourceQuotaStatus]
  fields:
    hard: ["The hard limits that are being enforced.", "当前生效的配额上限。"]
    used: ["The current total usage in the namespace.", "命名空间当前的总用量。"]
