# HorizontalPodAutoscalers and their metrics.
- types: [ContainerResourceMetricSource, ExternalMetricSource, ObjectMetricSource, PodsMetricSource,
    ResourceMetricSource]
  fields:
    target: ["The target value of the metric.", "指标的目标值。"]
- types: [ContainerResourceMetricStatus, ExternalMetricStatus, ObjectMetricStatus, PodsMetricStatus,
    ResourceMetricStatus]
  fields:
    current: ["The current value of the metric.", "指标的当前值。"]
- types: [ContainerResourceMetricSource, ContainerResourceMetricStatus, ResourceMetricSource,
    ResourceMetricStatus]
  fields:
    name: ["The name of the resource, such as cpu or memory.", "资源的名称，例如 cpu、memory。"]
- types: [ContainerResourceMetricSource, ContainerResourceMetricStatus]
  fields:
    container: ["The name of the container to measure in each pod.", "要在每个 Pod 中统计的容器名称。"]
- types: [ExternalMetricSource, ExternalMetricStatus, ObjectMetricSource, ObjectMetricStatus,
    PodsMetricSource, PodsMetricStatus]
  fields:
    metric: ["Identifies the metric by name and selector.", "通过名称和选择器指定指标。"]
- types: [ObjectMetricSource, ObjectMetricStatus]
  fields:
    describedObject: ["The object that the metric describes, such as an Ingress.", "指标所描述的对象，例如某个 Ingress。"]
- types: [MetricIdentifier]
  fields:
    name: ["The name of the metric.", "指标的名称。"]
    selector: ["A label selector that narrows the metric to specific time series.", "标签选择器，用于筛选该指标的时间序列。"]
- types: [MetricStatus]
  fields:
    containerResource: ["The current value of a resource metric of one container in each pod.", "每个 Pod 中指定容器的资源指标的当前值。"]
    external: ["The current value of a metric from outside the cluster.", "集群外部指标的当前值。"]
    object: ["The current value of a metric that describes a single object.", "描述单个对象的指标的当前值。"]
    pods: ["The current value of a custom pod metric, averaged across the pods.", "Pod 自定义指标的当前值，取所有 Pod 的平均值。"]
    resource: ["The current value of a resource metric of the pods, such as CPU or memory.", "Pod 资源指标（如 CPU、内存）的当前值。"]
    type: ["The type of metric source: Resource, ContainerResource, Pods, Object or External. The field of the same name is set.", "指标来源的类型：Resource、ContainerResource、Pods、Object 或 External。同名字段中有对应的值。"]
- types: [MetricTarget, MetricValueStatus]
  fields:
    averageUtilization: ["The average usage across the pods, as a percentage of their requests. Only for resource metrics.", "所有 Pod 的平均利用率，即占请求量的百分比。仅适用于资源指标。"]
    averageValue: ["The average value of the metric per pod, as a quantity.", "指标在每个 Pod 上的平均值。"]
    value: ["The total value of the metric, as a quantity.", "指标的总值，不按 Pod 平均。"]
- types: [MetricTarget]
  fields:
    type: ["The type of target: Utilization (set averageUtilization), AverageValue (set averageValue) or Value (set value).", "目标值的类型：Utilization（设置 averageUtilization）、AverageValue（设置 averageValue）或 Value（设置 value）。"]
- types: [HorizontalPodAutoscalerStatus]
  fields:
    currentMetrics: ["The most recent values of the metrics.", "各项指标的最新值。"]
    currentCPUUtilizationPercentage: ["The current average CPU utilization, as a percentage of the pods' requests.", "当前的平均 CPU 利用率，即占 Pod 请求量的百分比。"]
    currentReplicas: ["The current number of replicas, as last seen by the autoscaler.", "HPA 最近观测到的副本数。"]
    desiredReplicas: ["The desired number of replicas, as last calculated by the autoscaler.", "HPA 最近计算出的期望副本数。"]
    lastScaleTime: ["The time when the autoscaler last changed the number of replicas.", "最近一次调整副本数的时间。"]
- types: [HorizontalPodAutoscalerSpec]
  fields:
    behavior: ["The stabilization windows and rate limits for scaling up and down.", "扩容和缩容的稳定窗口与速率限制。"]
    maxReplicas: ["The maximum number of replicas. It cannot be less than minReplicas.", "最大副本数，不能小于 minReplicas。"]
    metrics: ["The metrics and their targets. The metric that needs the most replicas wins. Defaults to 80% average CPU utilization.", "指标及其目标值。多个指标时取所需副本数最大的结果。默认为平均 CPU 利用率 80%。"]
    minReplicas: ["The minimum number of replicas.", "最小副本数。"]
    scaleTargetRef: ["The workload to scale. It must have a scale subresource.", "要扩缩容的工作负载，必须支持 scale 子资源。"]
- types: [MetricSpec]
  fields:
    containerResource: ["A resource metric of one named container in each pod.", "每个 Pod 中指定容器的资源指标。"]
    external: ["A metric from outside the cluster, such as the length of a message queue.", "来自集群外部的指标，例如消息队列的长度。"]
    object: ["A metric that describes a single object, such as an Ingress's request rate.", "描述单个对象的指标，例如 Ingress 的请求速率。"]
    pods: ["A custom metric of each pod, averaged across the pods.", "每个 Pod 的自定义指标，取所有 Pod 的平均值。"]
    resource: ["A resource metric of the pods, such as CPU utilization relative to requests.", "Pod 的资源指标，例如相对于请求量的 CPU 利用率。"]
    type: ["The type of metric source: Resource, ContainerResource, Pods, Object or External. Set the field of the same name.", "指标来源的类型：Resource、ContainerResource、Pods、Object 或 External。须同时设置同名字段。"]
- types: [HorizontalPodAutoscalerBehavior]
  fields:
    scaleDown: ["The rules for scaling down. By default, it can go straight to minReplicas after a 300-second stabilization window.", "缩容规则。默认稳定窗口为 300 秒，之后可直接缩到 minReplicas。"]
    scaleUp: ["The rules for scaling up. By default, every 15 seconds can add 4 pods or double the count, whichever is more, with no stabilization window.", "扩容规则。默认每 15 秒最多增加 4 个 Pod 或翻倍（取较大者），没有稳定窗口。"]
- types: [HPAScalingRules]
  fields:
    policies: ["The policies that limit how much the replica count can change in a period.", "限制一段时间内副本数变化量的策略。"]
    selectPolicy: ["Which policy to use: Max (allows the largest change), Min (the smallest) or Disabled (no scaling in this direction).", "选用哪条策略：Max（变化最大的）、Min（变化最小的）或 Disabled（禁止该方向的扩缩容）。"]
    stabilizationWindowSeconds: ["Seconds for which past recommendations are considered, to prevent flapping, from 0 to 3600. Defaults to 0 for scaling up and 300 for scaling down.", "稳定窗口（秒），窗口内的历史建议值都会纳入考虑，以避免抖动。范围为 0 到 3600。扩容默认为 0，缩容默认为 300。"]
- types: [HPAScalingPolicy]
  fields:
    periodSeconds: ["The length of the period in seconds, from 1 to 1800.", "周期的长度（秒），范围为 1 到 1800。"]
    type: ["The unit of value: Pods or Percent.", "value 的单位：Pods 或 Percent。"]
    value: ["The maximum change allowed in the period. Must be greater than 0.", "一个周期内允许的最大变化量，必须大于 0。"]
