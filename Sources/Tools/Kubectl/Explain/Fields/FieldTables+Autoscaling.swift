extension FieldTables {
  /// The metrics of a HorizontalPodAutoscaler.
  static let autoscaling = """
    # ContainerResourceMetricSource ExternalMetricSource ObjectMetricSource PodsMetricSource \
      ResourceMetricSource
    target | The value that scaling aims at. | 扩缩容要达到的目标值。
    # ContainerResourceMetricStatus ExternalMetricStatus ObjectMetricStatus PodsMetricStatus \
      ResourceMetricStatus
    current | The value that was last measured. | 最近一次测得的值。
    # ContainerResourceMetricSource ContainerResourceMetricStatus ResourceMetricSource \
      ResourceMetricStatus
    name | The resource that is measured: cpu or memory. | 测量的资源：cpu 或 memory。
    # ContainerResourceMetricSource ContainerResourceMetricStatus
    container | The container that is measured in each pod. | 测量每个 Pod 中的哪个容器。
    # ExternalMetricSource ExternalMetricStatus ObjectMetricSource ObjectMetricStatus \
      PodsMetricSource PodsMetricStatus
    metric | The metric that is read. | 读取哪个指标。
    # ObjectMetricSource ObjectMetricStatus
    describedObject | The object that is measured, such as an Ingress. | 被测量的对象，例如某个 Ingress。
    # MetricIdentifier
    name | The metric's name in the metrics API. | 指标在指标 API 中的名称。
    selector | Only the metric's series with these labels. | 只取该指标中带有这些标签的序列。
    # MetricStatus
    containerResource | The CPU or memory that one container of each pod uses. | 各 Pod 中某个容器的 CPU 或内存用量。
    external | A reading from outside the cluster, such as a queue's length. | 来自集群之外的读数，例如队列长度。
    object | A reading about one object. | 关于单个对象的读数。
    pods | A reading that each pod gives, averaged. | 各 Pod 提供的读数的平均值。
    resource | The CPU or memory that the pods use. | 各 Pod 的 CPU 或内存用量。
    type | ContainerResource, External, Object, Pods or Resource: the field that is filled. | ContainerResource、External、Object、Pods 或 Resource，表明哪个字段有值。
    # MetricTarget MetricValueStatus
    averageUtilization | The pods' use in percent of what they request. | Pod 的用量占其请求值的百分比。
    averageValue | The amount for each pod, on average. | 平均到每个 Pod 的数值。
    value | The amount as a whole, not divided among the pods. | 总的数值，不按 Pod 平均。
    # MetricTarget
    type | Utilization, AverageValue or Value: the field that counts. | Utilization、AverageValue 或 Value，决定采用哪个字段。
    # HorizontalPodAutoscalerStatus
    currentCPUUtilizationPercentage | The pods' use of CPU in percent of what they request. | Pod 的 CPU 用量占其请求值的百分比。
    currentReplicas | The replicas that there are. | 现有的副本数。
    desiredReplicas | The replicas that the autoscaler wants. | 自动扩缩器期望的副本数。
    lastScaleTime | When it last changed the number. | 最近一次调整副本数的时间。
    """
}
