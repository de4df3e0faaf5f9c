# Affinity, topology spread, taints and tolerations.
- types: [Affinity]
  fields:
    nodeAffinity: ["Rules that select nodes by their labels.", "节点亲和性，按节点标签选择节点。"]
    podAffinity: ["Rules that place the pod in the same topology domain, such as a node or zone, as certain other pods.", "Pod 亲和性，让该 Pod 与某些 Pod 位于同一拓扑域（如节点、可用区）。"]
    podAntiAffinity: ["Rules that keep the pod out of the topology domains, such as nodes or zones, of certain other pods.", "Pod 反亲和性，让该 Pod 避开某些 Pod 所在的拓扑域（如节点、可用区）。"]
- types: [NodeAffinity]
  fields:
    preferredDuringSchedulingIgnoredDuringExecution: ["Soft preferences. The scheduler favors the node with the highest total weight of matching terms, but can choose another.", "软性偏好。调度器优先选择匹配项权重之和最高的节点，但也可能选择其他节点。"]
    requiredDuringSchedulingIgnoredDuringExecution: ["Hard requirements that a node must meet at scheduling time. A running pod is not evicted if the node's labels change.", "调度时节点必须满足的硬性条件。之后节点标签变化，不会驱逐已运行的 Pod。"]
- types: [NodeSelector]
  fields:
    nodeSelectorTerms: ["The node selector terms. A node must match at least one (logical OR).", "节点选择条件，满足任意一项即可（逻辑或）。"]
- types: [NodeSelectorTerm]
  fields:
    matchExpressions: ["Requirements on the node's labels. All must be met (logical AND).", "对节点标签的要求，必须全部满足（逻辑与）。"]
    matchFields: ["Requirements on the node's fields. Only metadata.name is supported.", "对节点字段的要求，只支持 metadata.name。"]
- types: [NodeSelectorRequirement]
  fields:
    key: ["The label key or field that the requirement applies to.", "该条件针对的标签键或字段。"]
    operator: ["The operator: In, NotIn, Exists, DoesNotExist, Gt or Lt.", "运算符：In、NotIn、Exists、DoesNotExist、Gt 或 Lt。"]
    values: ["The values to compare: at least one for In and NotIn, none for Exists and DoesNotExist, and a single integer for Gt and Lt.", "用于比较的值。In 和 NotIn 至少要有一个，Exists 和 DoesNotExist 必须为空，Gt 和 Lt 只能是一个整数。"]
- types: [PreferredSchedulingTerm, WeightedPodAffinityTerm]
  fields:
    weight: ["The weight of the term, from 1 to 100.", "该项的权重，范围为 1 到 100。"]
- types: [PreferredSchedulingTerm]
  fields:
    preference: ["The node selector term that the weight applies to.", "该权重对应的节点选择条件。"]
- types: [PodAffinity, PodAntiAffinity]
  fields:
    preferredDuringSchedulingIgnoredDuringExecution: ["Soft preferences, each with a weight. The scheduler tries to meet them, but schedules the pod even if it cannot.", "带权重的软性偏好。调度器会尽量满足，无法满足时仍会调度。"]
    requiredDuringSchedulingIgnoredDuringExecution: ["Hard requirements that must all be met at scheduling time. A running pod is not evicted if they stop being met.", "调度时必须全部满足的硬性条件。之后条件不再满足，不会驱逐已运行的 Pod。"]
- types: [PodAffinityTerm]
  fields:
    labelSelector: ["The label selector for the other pods. If unset, the term matches no pods.", "用于选择其他 Pod 的标签选择器。未设置时不匹配任何 Pod。"]
    namespaceSelector: ["Selects by label the namespaces in which to look for the pods. An empty selector selects all namespaces.", "按标签选择在哪些命名空间中查找 Pod。空选择器表示所有命名空间。"]
    namespaces: ["The namespaces in which to look for the pods, in addition to those of namespaceSelector. If both are unset, the pod's own namespace is used.", "在哪些命名空间中查找 Pod，与 namespaceSelector 的结果取并集。都未设置时为该 Pod 所在的命名空间。"]
- types: [PodAffinityTerm, TopologySpreadConstraint]
  fields:
    topologyKey: ["The node label that defines topology domains, such as kubernetes.io/hostname or topology.kubernetes.io/zone. Nodes with the same value are in the same domain.", "用于划分拓扑域的节点标签键，例如 kubernetes.io/hostname、topology.kubernetes.io/zone。标签值相同的节点属于同一拓扑域。"]
- types: [WeightedPodAffinityTerm]
  fields:
    podAffinityTerm: ["The pod affinity term that the weight applies to.", "该权重对应的 Pod 亲和性条件。"]
- types: [TopologySpreadConstraint]
  fields:
    labelSelector: ["The label selector for the pods to count in each topology domain.", "标签选择器，指定在每个拓扑域中统计哪些 Pod。"]
    maxSkew: ["The maximum difference between the number of matching pods in a domain and in the domain with the fewest. Must be greater than 0.", "某个拓扑域中匹配的 Pod 数与最少的拓扑域之间允许的最大差值，必须大于 0。"]
    whenUnsatisfiable: ["What to do if the constraint cannot be met: DoNotSchedule (leave the pod pending) or ScheduleAnyway (prefer nodes that reduce the skew).", "无法满足约束时的处理方式：DoNotSchedule（保持 Pending）或 ScheduleAnyway（仍然调度，优先选择能减小偏差的节点）。"]
- types: [Taint]
  fields:
    effect: ["The effect on pods that do not tolerate the taint: NoSchedule (not scheduled), PreferNoSchedule (avoided if possible) or NoExecute (also evicted if running).", "对不容忍该污点的 Pod 的效果：NoSchedule（不调度）、PreferNoSchedule（尽量不调度）或 NoExecute（不调度，并驱逐已运行的 Pod）。"]
    key: ["The key of the taint.", "污点的键。"]
    timeAdded: ["The time when the taint was added. Set only for NoExecute taints.", "污点的添加时间。仅 NoExecute 污点会填写。"]
    value: ["The value of the taint. Optional.", "污点的值，可选。"]
- types: [Toleration]
  fields:
    effect: ["The taint effect to match: NoSchedule, PreferNoSchedule or NoExecute. Empty matches all effects.", "要匹配的污点效果：NoSchedule、PreferNoSchedule 或 NoExecute。为空表示匹配所有效果。"]
    key: ["The taint key to match. An empty key requires the operator Exists, and matches all keys.", "要匹配的污点键。为空时 operator 必须为 Exists，表示匹配所有键。"]
    operator: ["How the taint's value is matched: Equal (the same value) or Exists (any value).", "污点值的匹配方式：Equal（值相等）或 Exists（任意值）。"]
    tolerationSeconds: ["Seconds that the pod can stay on the node after a NoExecute taint is added. By default, it is never evicted.", "节点出现 NoExecute 污点后，Pod 还能停留的秒数。默认永不驱逐。"]
    value: ["The taint value to match. Must be empty if the operator is Exists.", "要匹配的污点值。operator 为 Exists 时必须为空。"]
