# Namespaces, ConfigMaps, Secrets, ServiceAccounts, events and leases.
- types: [Event]
  fields:
    count: ["The number of times that the event has occurred.", "事件发生的次数。"]
    firstTimestamp: ["The time when the event was first recorded.", "事件首次记录的时间。"]
    involvedObject: ["The object that the event is about.", "事件涉及的对象。"]
    lastTimestamp: ["The time of the most recent occurrence.", "事件最近一次发生的时间。"]
    message: ["A human-readable description of the event.", "事件的详细说明。"]
    reason: ["A short, machine-readable reason, such as FailedScheduling.", "简短的机器可读原因，例如 FailedScheduling。"]
    reportingComponent: ["The name of the controller that reported the event, such as kubelet.", "上报事件的控制器名称，例如 kubelet。"]
    source: ["The component and node that reported the event.", "上报事件的组件和节点。"]
    type: ["The type of the event: Normal or Warning.", "事件类型：Normal 或 Warning。"]
- types: [EventSource]
  fields:
    component: ["The component that reported the event.", "上报事件的组件。"]
    host: ["The node on which the event was reported.", "产生事件的节点。"]
- types: [Lease]
  fields:
    spec: ["The holder and timing of the lease.", "租约的持有者和时间信息。"]
- types: [LeaseSpec]
  fields:
    acquireTime: ["The time when the current holder acquired the lease.", "当前持有者获得租约的时间。"]
    holderIdentity: ["The identity of the current holder.", "当前持有者的标识。"]
    leaseDurationSeconds: ["Seconds after the last renewal until the lease expires and another candidate can acquire it.", "租约自最近一次续约起的有效秒数，过期后其他候选者可以获取。"]
    leaseTransitions: ["The number of times that the lease has changed holders.", "租约更换持有者的次数。"]
    renewTime: ["The time when the holder last renewed the lease.", "持有者最近一次续约的时间。"]
- types: [ConfigMap, Secret]
  fields:
    immutable: ["If true, the data cannot be changed, and this field cannot be unset. Defaults to false.", "设为 true 后数据不可修改，该字段也不能再改回。默认为 false。"]
- types: [ConfigMap]
  fields:
    binaryData: ["Base64-encoded binary values by key. A key cannot also appear in data.", "经 Base64 编码的二进制数据。键不能与 data 中的重复。"]
    data: ["UTF-8 values by key. Keys can contain letters, digits, '-', '_' and '.'.", "UTF-8 文本形式的键值对。键只能包含字母、数字、-、_ 和 .。"]
- types: [Secret]
  fields:
    data: ["Base64-encoded values by key. Keys can contain letters, digits, '-', '_' and '.'.", "键值对，值须经 Base64 编码。键只能包含字母、数字、-、_ 和 .。"]
    stringData: ["Plain-text values by key. The API server merges them into data, overwriting the same keys, and never returns this field.", "明文形式的键值对。API 服务器会将其合并到 data 并覆盖同名的键，读取时不返回该字段。"]
    type: ["The type of the Secret, which determines its required keys, such as kubernetes.io/tls or kubernetes.io/dockerconfigjson. Immutable.", "Secret 的类型，决定必须包含哪些键，例如 kubernetes.io/tls、kubernetes.io/dockerconfigjson。创建后不可修改。"]
- types: [ServiceAccount]
  fields:
    automountServiceAccountToken: ["Whether to mount an API token in pods that use this ServiceAccount. A pod's own setting takes precedence. Defaults to true.", "是否为使用该 ServiceAccount 的 Pod 自动挂载 API 令牌。Pod 自身的设置优先。默认为 true。"]
    imagePullSecrets: ["Image pull Secrets to add to pods that use this ServiceAccount and specify none of their own.", "镜像拉取 Secret。使用该 ServiceAccount 且未自行指定的 Pod 会自动获得。"]
    secrets: ["The Secrets that pods of this ServiceAccount can use. Enforced only with the deprecated kubernetes.io/enforce-mountable-secrets annotation.", "使用该 ServiceAccount 的 Pod 可以使用的 Secret。仅在设置了已弃用的 kubernetes.io/enforce-mountable-secrets 注解时才强制检查。"]
- types: [NamespaceSpec]
  fields:
    finalizers: ["Finalizers that must be removed before the namespace is deleted.", "必须全部移除后，命名空间才会被删除的 finalizer。"]
- types: [NamespaceStatus]
  fields:
    conditions: ["Conditions that report the progress of the namespace's deletion.", "反映命名空间删除进度的状况。"]
    phase: ["The lifecycle phase: Active, or Terminating while its contents are being deleted.", "生命周期阶段：Active，或正在删除其中资源时的 Terminating。"]
