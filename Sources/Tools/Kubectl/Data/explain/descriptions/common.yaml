# Conditions and references, which many kinds have.
- types: [APIServiceCondition, ComponentCondition, Condition, FlowSchemaCondition,
    PersistentVolumeClaimCondition, PriorityLevelConfigurationCondition]
  fields:
    message:
      en: The details, for people to read.
      zh-Hans: 供人阅读的详细说明。
    status:
      en: True, False or Unknown.
      zh-Hans: True、False 或 Unknown。
    type:
      en: The aspect that is observed.
      zh-Hans: 观察的方面。
- types: [APIServiceCondition, Condition, FlowSchemaCondition, PersistentVolumeClaimCondition,
    PriorityLevelConfigurationCondition]
  fields:
    lastTransitionTime:
      en: When the status last changed.
      zh-Hans: 状态最近一次变化的时间。
    reason:
      en: The cause of that change in one word, for programs.
      zh-Hans: 状态变化的原因，用一个词表示，供程序读取。
- types: [PersistentVolumeClaimCondition, PodCondition]
  fields:
    lastProbeTime:
      en: When it was last checked.
      zh-Hans: 最近一次检查的时间。
- types: [ComponentCondition]
  fields:
    error:
      en: The error that the health check met.
      zh-Hans: 健康检查遇到的错误。
- types: [APIServiceStatus, FlowSchemaStatus, PriorityLevelConfigurationStatus, ServiceStatus,
    ValidatingAdmissionPolicyStatus]
  fields:
    conditions:
      en: Observations about the object.
      zh-Hans: 对该对象的观察结果。
- types: [Condition, HorizontalPodAutoscalerStatus, ValidatingAdmissionPolicyStatus]
  fields:
    observedGeneration:
      en: The generation of the object that this report is about.
      zh-Hans: 本报告所针对的对象代次。
- types: [CrossVersionObjectReference, IngressClassParametersReference, ObjectReference,
    TypedLocalObjectReference, TypedObjectReference]
  fields:
    kind:
      en: The kind of the object that is meant.
      zh-Hans: 所指对象的类别。
    name:
      en: The name of the object that is meant.
      zh-Hans: 所指对象的名称。
- types: [CrossVersionObjectReference, ObjectReference]
  fields:
    apiVersion:
      en: The object's group and version, such as apps/v1.
      zh-Hans: 所指对象的组与版本，例如 apps/v1。
- types: [IngressClassParametersReference, TypedLocalObjectReference, TypedObjectReference]
  fields:
    apiGroup:
      en: The object's API group; left out for the core group.
      zh-Hans: 所指对象的 API 组；核心组不必填写。
- types: [IngressClassParametersReference, ObjectReference, TypedObjectReference]
  fields:
    namespace:
      en: The namespace that the object is in.
      zh-Hans: 所指对象所在的命名空间。
- types: [ObjectReference]
  fields:
    fieldPath:
      en: The part of the object that is meant, such as spec.containers{web}.
      zh-Hans: 指向对象的哪一部分，例如 spec.containers{web}。
- types: [ConfigMapNodeConfigSource, ObjectReference]
  fields:
    resourceVersion:
      en: The revision of the object that is meant.
      zh-Hans: 所指对象的资源版本。
    uid:
      en: The object's UID, which tells it from others that had its name.
      zh-Hans: 对象的 UID，用来区分先后同名的对象。
- types: [LocalObjectReference]
  fields:
    name:
      en: The name of an object in the same namespace.
      zh-Hans: 同一命名空间中某个对象的名称。
- types: [SecretReference]
  fields:
    name:
      en: The name of the Secret.
      zh-Hans: Secret 的名称。
    namespace:
      en: The namespace of the Secret.
      zh-Hans: Secret 所在的命名空间。
- types: [FieldSelectorRequirement, ScopedResourceSelectorRequirement]
  fields:
    operator:
      en: In, NotIn, Exists or DoesNotExist.
      zh-Hans: In、NotIn、Exists 或 DoesNotExist。
    values:
      en: Values for In and NotIn.
      zh-Hans: 用于 In 与 NotIn 的值。
- types: [Event]
  fields:
    action:
      en: The step that was taken or tried, such as Binding.
      zh-Hans: 已执行或尝试执行的动作，例如 Binding。
    eventTime:
      en: When it first happened, to the microsecond.
      zh-Hans: 首次发生的时间，精确到微秒。
    related:
      en: A second object that had a part in it.
      zh-Hans: 事件涉及的另一个对象。
    reportingInstance:
      en: The copy of the component that reported it.
      zh-Hans: 报告事件的是组件的哪个实例。
    series:
      en: The repetitions, if it happened more than once.
      zh-Hans: 事件重复发生时的记录。
- types: [EventSeries]
  fields:
    count:
      en: How often it has happened so far.
      zh-Hans: 至今发生的次数。
    lastObservedTime:
      en: When it last happened.
      zh-Hans: 最近一次发生的时间。
- types: [LeaseSpec]
  fields:
    preferredHolder:
      en: The candidate to whom the holder is asked to hand over.
      zh-Hans: 希望当前持有者让位给哪个候选者。
    strategy:
      en: How a coordinated election chooses, such as OldestEmulationVersion.
      zh-Hans: 协调式选举如何选出领导者，例如 OldestEmulationVersion。
