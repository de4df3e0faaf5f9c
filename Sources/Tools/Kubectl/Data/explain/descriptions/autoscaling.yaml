# The metrics of a HorizontalPodAutoscaler.
- types: [ContainerResourceMetricSource, ExternalMetricSource, ObjectMetricSource, PodsMetricSource,
    ResourceMetricSource]
  fields:
    target:
      en: The value that scaling aims at.
      zh-Hans: 扩缩容要达到的目标值。
- types: [ContainerResourceMetricStatus, ExternalMetricStatus, ObjectMetricStatus, PodsMetricStatus,
    ResourceMetricStatus]
  fields:
    current:
      en: The value that was last measured.
      zh-Hans: 最近一次测得的值。
- types: [ContainerResourceMetricSource, ContainerResourceMetricStatus, ResourceMetricSource,
    ResourceMetricStatus]
  fields:
    name:
      en: "The resource that is measured: cpu or memory."
      zh-Hans: 测量的资源：cpu 或 memory。
- types: [ContainerResourceMetricSource, ContainerResourceMetricStatus]
  fields:
    container:
      en: The container that is measured in each pod.
      zh-Hans: 测量每个 Pod 中的哪个容器。
- types: [ExternalMetricSource, ExternalMetricStatus, ObjectMetricSource, ObjectMetricStatus,
    PodsMetricSource, PodsMetricStatus]
  fields:
    metric:
      en: The metric that is read.
      zh-Hans: 读取哪个指标。
- types: [ObjectMetricSource, ObjectMetricStatus]
  fields:
    describedObject:
      en: The object that is measured, such as an Ingress.
      zh-Hans: 被测量的对象，例如某个 Ingress。
- types: [MetricIdentifier]
  fields:
    name:
      en: The metric's name in the metrics API.
      zh-Hans: 指标在指标 API 中的名称。
    selector:
      en: Only the metric's series with these labels.
      zh-Hans: 只取该指标中带有这些标签的序列。
- types: [MetricStatus]
  fields:
    containerResource:
      en: The CPU or memory that one container of each pod uses.
      zh-Hans: 各 Pod 中某个容器的 CPU 或内存用量。
    external:
      en: A reading from outside the cluster, such as a queue's length.
      zh-Hans: 来自集群之外的读数，例如队列长度。
    object:
      en: A reading about one object.
      zh-Hans: 关于单个对象的读数。
    pods:
      en: A reading that each pod gives, averaged.
      zh-Hans: 各 Pod 提供的读数的平均值。
    resource:
      en: The CPU or memory that the pods use.
      zh-Hans: 各 Pod 的 CPU 或内存用量。
    type:
      en: "ContainerResource, External, Object, Pods or Resource: the field that is filled."
      zh-Hans: ContainerResource、External、Object、Pods 或 Resource，表明哪个字段有值。
- types: [MetricTarget, MetricValueStatus]
  fields:
    averageUtilization:
      en: The pods' use in percent of what they request.
      zh-Hans: Pod 的用量占其请求值的百分比。
    averageValue:
      en: The amount for each pod, on average.
      zh-Hans: 平均到每个 Pod 的数值。
    value:
      en: The amount as a whole, not divided among the pods.
      zh-Hans: 总的数值，不按 Pod 平均。
- types: [MetricTarget]
  fields:
    type:
      en: "Utilization, AverageValue or Value: the field that counts."
      zh-Hans: Utilization、AverageValue 或 Value，决定采用哪个字段。
- types: [HorizontalPodAutoscalerStatus]
  fields:
    currentCPUUtilizationPercentage:
      en: The pods' use of CPU in percent of what they request.
      zh-Hans: Pod 的 CPU 用量占其请求值的百分比。
    currentReplicas:
      en: The replicas that there are.
      zh-Hans: 现有的副本数。
    desiredReplicas:
      en: The replicas that the autoscaler wants.
      zh-Hans: 自动扩缩器期望的副本数。
    lastScaleTime:
      en: When it last changed the number.
      zh-Hans: 最近一次调整副本数的时间。
