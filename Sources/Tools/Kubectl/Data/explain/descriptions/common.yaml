# Metadata, selectors, conditions and references, which many kinds have.
- types: [APIServiceCondition, ComponentCondition, Condition, FlowSchemaCondition,
    PersistentVolumeClaimCondition, PriorityLevelConfigurationCondition]
  fields:
    message: ["A human-readable message with details about the current status.", "当前状态的详细说明。"]
    status: ["The status of the condition: True, False or Unknown.", "状况的取值：True、False 或 Unknown。"]
    type: ["The type of the condition.", "状况的类型。"]
- types: [APIServiceCondition, Condition, FlowSchemaCondition, PersistentVolumeClaimCondition,
    PriorityLevelConfigurationCondition]
  fields:
    lastTransitionTime: ["The time when the condition's status last changed.", "状况的取值最近一次变化的时间。"]
    reason: ["A machine-readable reason for the current status, in CamelCase.", "处于当前状态的原因，采用驼峰写法，供程序读取。"]
- types: [PersistentVolumeClaimCondition, PodCondition]
  fields:
    lastProbeTime: ["The time when the condition was last checked.", "最近一次检查该状况的时间。"]
- types: [ComponentCondition]
  fields:
    error: ["The error from the component's health check.", "组件健康检查返回的错误。"]
- types: [APIServiceStatus, FlowSchemaStatus, PriorityLevelConfigurationStatus, ServiceStatus,
    ValidatingAdmissionPolicyStatus]
  fields:
    conditions: ["The latest observed conditions.", "最近观测到的各项状况。"]
- types: [Condition, HorizontalPodAutoscalerStatus, ValidatingAdmissionPolicyStatus]
  fields:
    observedGeneration: ["The metadata.generation on which this status is based.", "该状态所依据的 metadata.generation。"]
- types: [CrossVersionObjectReference, IngressClassParametersReference, ObjectReference,
    TypedLocalObjectReference, TypedObjectReference]
  fields:
    kind: ["The kind of the referenced object.", "被引用对象的 kind。"]
    name: ["The name of the referenced object.", "被引用对象的名称。"]
- types: [CrossVersionObjectReference, ObjectReference]
  fields:
    apiVersion: ["The API version of the referenced object, such as apps/v1.", "被引用对象的 API 版本，例如 apps/v1。"]
- types: [IngressClassParametersReference, TypedLocalObjectReference, TypedObjectReference]
  fields:
    apiGroup: ["The API group of the referenced object. Omit it for the core group.", "被引用对象所属的 API 组。核心组不填。"]
- types: [IngressClassParametersReference, ObjectReference, TypedObjectReference]
  fields:
    namespace: ["The namespace of the referenced object.", "被引用对象所在的命名空间。"]
- types: [ObjectReference]
  fields:
    fieldPath: ["The path to a part of the referenced object, such as spec.containers{web}.", "指向被引用对象某一部分的路径，例如 spec.containers{web}。"]
- types: [ConfigMapNodeConfigSource, ObjectReference]
  fields:
    resourceVersion: ["The resourceVersion of the referenced object.", "被引用对象的 resourceVersion。"]
    uid: ["The UID of the referenced object.", "被引用对象的 UID。"]
- types: [LocalObjectReference]
  fields:
    name: ["The name of the referenced object, in the same namespace.", "被引用对象的名称，须在同一命名空间中。"]
- types: [SecretReference]
  fields:
    name: ["The name of the Secret.", "Secret 的名称。"]
    namespace: ["The namespace of the Secret.", "Secret 所在的命名空间。"]
- types: [FieldSelectorRequirement, ScopedResourceSelectorRequirement]
  fields:
    operator: ["The operator: In, NotIn, Exists or DoesNotExist.", "运算符：In、NotIn、Exists 或 DoesNotExist。"]
    values: ["The values to compare: at least one for In and NotIn, and none for Exists and DoesNotExist.", "用于比较的值。In 和 NotIn 至少要有一个，Exists 和 DoesNotExist 必须为空。"]
- types: [Event]
  fields:
    action: ["The action that was taken or that failed, such as Binding.", "已执行或执行失败的动作，例如 Binding。"]
    eventTime: ["The time when the event was first observed, in microsecond precision.", "首次观测到事件的时间，精确到微秒。"]
    related: ["An optional second object that the event involves.", "事件涉及的另一个对象，可选。"]
    reportingInstance: ["The ID of the controller instance that reported the event.", "上报事件的控制器实例的 ID。"]
    series: ["Data about the series if the event has recurred. Unset for a single occurrence.", "事件重复发生时的序列信息。只发生一次时为空。"]
- types: [EventSeries]
  fields:
    count: ["The number of occurrences in the series so far.", "该序列至今发生的次数。"]
    lastObservedTime: ["The time of the last observed occurrence.", "最近一次观测到该事件的时间。"]
- types: [LeaseSpec]
  fields:
    preferredHolder: ["The candidate to which the holder should give up the lease. Requires the CoordinatedLeaderElection feature gate.", "当前持有者应把租约让给的候选者。需要启用 CoordinatedLeaderElection 特性门控。"]
    strategy: ["The strategy for coordinated leader election, such as OldestEmulationVersion. Requires the CoordinatedLeaderElection feature gate.", "协调式领导者选举的策略，例如 OldestEmulationVersion。需要启用 CoordinatedLeaderElection 特性门控。"]
- types: [CronJob, DaemonSet, Deployment, HorizontalPodAutoscaler, Ingress, Job, Namespace,
    NetworkPolicy, Node, PersistentVolumeClaim, PodDisruptionBudget, ReplicaSet,
    ReplicationController, ResourceQuota, Service, StatefulSet]
  fields:
    spec: ["The desired state.", "期望状态。"]
- types: [CronJob, DaemonSet, Deployment, FlowSchema, HorizontalPodAutoscaler, Ingress, Job,
    Namespace, Node, PersistentVolume, PersistentVolumeClaim, Pod, PodDisruptionBudget,
    PriorityLevelConfiguration, ReplicaSet, ReplicationController, ResourceQuota, Service,
    StatefulSet, ValidatingAdmissionPolicy]
  fields:
    status: ["The most recently observed state. Set by the system; read-only.", "最近观测到的实际状态。由系统填写，只读。"]
- types: [ComponentStatus, CustomResourceDefinitionStatus, DaemonSetStatus, DeploymentStatus,
    HorizontalPodAutoscalerStatus, JobStatus, NodeStatus, PersistentVolumeClaimStatus,
    PodDisruptionBudgetStatus, PodStatus, ReplicaSetStatus, ReplicationControllerStatus,
    StatefulSetStatus]
  fields:
    conditions: ["The latest observed conditions.", "最近观测到的各项状况。"]
- types: [NodeCondition]
  fields:
    lastHeartbeatTime: ["The time when the condition was last reported.", "最近一次上报该状况的时间。"]
    type: ["The type of the condition, such as Ready, MemoryPressure, DiskPressure, PIDPressure or NetworkUnavailable.", "状况的类型，例如 Ready、MemoryPressure、DiskPressure、PIDPressure、NetworkUnavailable。"]
- types: [CertificateSigningRequestCondition, CustomResourceDefinitionCondition, DaemonSetCondition,
    DeploymentCondition, HorizontalPodAutoscalerCondition, JobCondition, NamespaceCondition,
    NodeCondition, PodCondition, ReplicaSetCondition, ReplicationControllerCondition,
    StatefulSetCondition]
  fields:
    lastTransitionTime: ["The time when the condition's status last changed.", "状况的取值最近一次变化的时间。"]
    message: ["A human-readable message with details about the current status.", "当前状态的详细说明。"]
    reason: ["A machine-readable reason for the current status, in CamelCase.", "处于当前状态的原因，采用驼峰写法，供程序读取。"]
    status: ["The status of the condition: True, False or Unknown.", "状况的取值：True、False 或 Unknown。"]
- types: [PodCondition]
  fields:
    type: ["The type of the condition, such as PodScheduled, Initialized, ContainersReady or Ready.", "状况的类型，例如 PodScheduled、Initialized、ContainersReady、Ready。"]
- types: [HorizontalPodAutoscalerCondition]
  fields:
    type: ["The type of the condition: AbleToScale, ScalingActive or ScalingLimited.", "状况的类型：AbleToScale、ScalingActive 或 ScalingLimited。"]
- types: [DaemonSetStatus, DeploymentStatus, PodDisruptionBudgetStatus, ReplicaSetStatus,
    ReplicationControllerStatus, StatefulSetStatus]
  fields:
    observedGeneration: ["The most recent metadata.generation that the controller has observed.", "控制器最近观测到的 metadata.generation。"]
- types: [CertificateSigningRequestCondition, CustomResourceDefinitionCondition, DaemonSetCondition,
    DeploymentCondition, NamespaceCondition, ReplicaSetCondition, ReplicationControllerCondition,
    StatefulSetCondition]
  fields:
    type: ["The type of the condition.", "状况的类型。"]
- types: [JobCondition]
  fields:
    lastProbeTime: ["The time when the condition was last checked.", "最近一次检查该状况的时间。"]
    type: ["The type of the condition, such as Complete, Failed or Suspended.", "状况的类型，例如 Complete、Failed、Suspended。"]
- types: [CertificateSigningRequestCondition, DeploymentCondition]
  fields:
    lastUpdateTime: ["The time when the condition was last updated.", "该状况最近一次更新的时间。"]
- types: [OwnerReference]
  fields:
    apiVersion: ["API version of the owner.", "属主的 API 版本。"]
    blockOwnerDeletion: ["Whether foreground deletion of the owner waits for this object to be deleted. Defaults to false.", "前台级联删除属主时，是否要等此对象先被删除。默认为 false。"]
    controller: ["Whether the owner is the object's managing controller. At most one owner can be.", "该属主是否为管理此对象的控制器。最多只能有一个。"]
    kind: ["The kind of the owner.", "属主的 kind。"]
    name: ["Name of the owner.", "属主的名称。"]
    uid: ["The UID of the owner. A re-created object with the same name is not the owner.", "属主的 UID。重新创建的同名对象不是属主。"]
- types: [ManagedFieldsEntry]
  fields:
    apiVersion: ["The API version that the field set refers to.", "字段集合对应的 API 版本。"]
    fieldsType: ["The format of the field set. The only value is FieldsV1.", "字段集合的格式，目前只有 FieldsV1。"]
    fieldsV1: ["The set of fields that the manager owns.", "该管理器拥有的字段集合。"]
    manager: ["The name of the field manager, such as kubectl or kube-controller-manager.", "字段管理器的名称，例如 kubectl、kube-controller-manager。"]
    operation: ["The operation that set the fields: Apply (server-side apply) or Update.", "设置这些字段的操作：Apply（服务端应用）或 Update。"]
    subresource: ["The subresource through which the fields were set, such as status. Empty for the main resource.", "设置字段时经由的子资源，例如 status。为空表示主资源。"]
    time: ["The time when the manager last changed its fields.", "管理器最近一次修改其字段的时间。"]
- types: [ObjectMeta]
  fields:
    annotations: ["Key-value pairs that hold non-identifying metadata for tools and people. Selectors cannot match them.", "供工具和用户保存附加信息的键值对，不能被选择器匹配。"]
    creationTimestamp: ["The time when the object was created, in UTC. Read-only.", "对象的创建时间（UTC）。只读。"]
    deletionGracePeriodSeconds: ["Seconds that the object has to terminate gracefully. Set together with deletionTimestamp. Read-only.", "对象优雅终止的宽限期（秒），与 deletionTimestamp 一起设置。只读。"]
    deletionTimestamp: ["The time after which the object is removed, once its finalizers are gone. The API server sets it when graceful deletion is requested. Read-only.", "对象的删除时间，finalizer 全部移除后才会真正删除。由 API 服务器在收到优雅删除请求时设置。只读。"]
    finalizers: ["Keys that block the object's removal. Each controller removes its key after it finishes cleaning up.", "阻止对象被彻底删除的标记。各控制器完成清理后会移除自己的那一项。"]
    generateName: ["A prefix to which the API server appends a random suffix to generate a name. Used only if name is empty.", "名称前缀，API 服务器会追加随机后缀来生成名称。仅在 name 为空时使用。"]
    generation: ["A sequence number that increases when the desired state changes. Read-only.", "期望状态的版本序号，期望状态变更时递增。只读。"]
    labels: ["Key-value pairs that identify and group objects. Selectors match them.", "用于标识和分组对象的键值对，可被选择器匹配。"]
    managedFields: ["Records which field manager owns each field, for server-side apply.", "记录每个字段归哪个字段管理器所有，供服务端应用使用。"]
    name: ["The name, unique among objects of the same resource type in the namespace. Immutable.", "对象的名称，在同一命名空间的同类资源中唯一。创建后不可修改。"]
    namespace: ["The namespace of the object. Defaults to the namespace of the request, and is empty for cluster-scoped objects. Immutable.", "对象所在的命名空间。默认为请求的命名空间，集群级对象为空。创建后不可修改。"]
    ownerReferences: ["The owners of this object. When all of them are deleted, the object is garbage collected.", "该对象的属主。所有属主都被删除后，该对象会被垃圾回收。"]
    resourceVersion: ["An opaque version that changes on every write, used for optimistic concurrency and watches. Read-only.", "对象的内部版本，每次写入都会改变，用于乐观并发控制和 Watch。只读。"]
    selfLink: ["Deprecated. The API server no longer sets it.", "已弃用，API 服务器不再填写。"]
    uid: ["The object's unique ID, set by the API server. A re-created object with the same name gets a new one.", "对象的唯一标识，由 API 服务器生成。重新创建的同名对象会得到新的 UID。"]
- types: [LabelSelector]
  fields:
    matchExpressions: ["Set-based label requirements. All must be met (logical AND).", "基于集合的标签条件，必须全部满足（逻辑与）。"]
    matchLabels: ["Labels that an object must have, with exactly these values.", "对象必须带有的标签，键和值都要相等。"]
- types: [LabelSelectorRequirement]
  fields:
    key: ["The label key that the requirement applies to.", "该条件针对的标签键。"]
    operator: ["The operator: In, NotIn, Exists or DoesNotExist.", "运算符：In、NotIn、Exists 或 DoesNotExist。"]
    values: ["The values to compare: at least one for In and NotIn, and none for Exists and DoesNotExist.", "用于比较的值。In 和 NotIn 至少要有一个，Exists 和 DoesNotExist 必须为空。"]
