extension FieldTables {
  /// Conditions and references, which many kinds have.
  static let common = """
    # APIServiceCondition ComponentCondition Condition FlowSchemaCondition \
      PersistentVolumeClaimCondition PriorityLevelConfigurationCondition
    message | The details, for people to read. | 供人阅读的详细说明。
    status | True, False or Unknown. | True、False 或 Unknown。
    type | The aspect that is observed. | 观察的方面。
    # APIServiceCondition Condition FlowSchemaCondition PersistentVolumeClaimCondition \
      PriorityLevelConfigurationCondition
    lastTransitionTime | When the status last changed. | 状态最近一次变化的时间。
    reason | The cause of that change in one word, for programs. | 状态变化的原因，用一个词表示，供程序读取。
    # PersistentVolumeClaimCondition PodCondition
    lastProbeTime | When it was last checked. | 最近一次检查的时间。
    # ComponentCondition
    error | The error that the health check met. | 健康检查遇到的错误。
    # APIServiceStatus FlowSchemaStatus PriorityLevelConfigurationStatus ServiceStatus \
      ValidatingAdmissionPolicyStatus
    conditions | Observations about the object. | 对该对象的观察结果。
    # Condition HorizontalPodAutoscalerStatus ValidatingAdmissionPolicyStatus
    observedGeneration | The generation of the object that this report is about. | 本报告所针对的对象代次。
    # CrossVersionObjectReference IngressClassParametersReference ObjectReference \
      TypedLocalObjectReference TypedObjectReference
    kind | The kind of the object that is meant. | 所指对象的类别。
    name | The name of the object that is meant. | 所指对象的名称。
    # CrossVersionObjectReference ObjectReference
    apiVersion | The object's group and version, such as apps/v1. | 所指对象的组与版本，例如 apps/v1。
    # IngressClassParametersReference TypedLocalObjectReference TypedObjectReference
    apiGroup | The object's API group; left out for the core group. | 所指对象的 API 组；核心组不必填写。
    # IngressClassParametersReference ObjectReference TypedObjectReference
    namespace | The namespace that the object is in. | 所指对象所在的命名空间。
    # ObjectReference
    fieldPath | The part of the object that is meant, such as spec.containers{web}. | 指向对象的哪一部分，例如 spec.containers{web}。
    # ConfigMapNodeConfigSource ObjectReference
    resourceVersion | The revision of the object that is meant. | 所指对象的资源版本。
    uid | The object's UID, which tells it from others that had its name. | 对象的 UID，用来区分先后同名的对象。
    # LocalObjectReference
    name | The name of an object in the same namespace. | 同一命名空间中某个对象的名称。
    # SecretReference
    name | The name of the Secret. | Secret 的名称。
    namespace | The namespace of the Secret. | Secret 所在的命名空间。
    # FieldSelectorRequirement ScopedResourceSelectorRequirement
    operator | In, NotIn, Exists or DoesNotExist. | In、NotIn、Exists 或 DoesNotExist。
    values | Values for In and NotIn. | 用于 In 与 NotIn 的值。
    # Event
    action | The step that was taken or tried, such as Binding. | 已执行或尝试执行的动作，例如 Binding。
    eventTime | When it first happened, to the microsecond. | 首次发生的时间，精确到微秒。
    related | A second object that had a part in it. | 事件涉及的另一个对象。
    reportingInstance | The copy of the component that reported it. | 报告事件的是组件的哪个实例。
    series | The repetitions, if it happened more than once. | 事件重复发生时的记录。
    # EventSeries
    count | How often it has happened so far. | 至今发生的次数。
    lastObservedTime | When it last happened. | 最近一次发生的时间。
    # LeaseSpec
    preferredHolder | The candidate to whom the holder is asked to hand over. | 希望当前持有者让位给哪个候选者。
    strategy | How a coordinated election chooses, such as OldestEmulationVersion. | 协调式选举如何选出领导者，例如 OldestEmulationVersion。
    """
}
