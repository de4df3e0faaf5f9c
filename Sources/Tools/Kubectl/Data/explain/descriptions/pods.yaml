# Pods, their containers, and how Jobs judge them.
- types: [PodSpec]
  fields:
    automountServiceAccountToken:
      en: false keeps the API token out of the containers; by default the ServiceAccount decides, or else it is mounted.
      zh-Hans: false 表示不把 API 令牌挂载进容器；默认取服务账号的设置，都未设置则挂载。
    dnsConfig:
      en: Additions to the /etc/resolv.conf that dnsPolicy gives.
      zh-Hans: 在 dnsPolicy 生成的 /etc/resolv.conf 上追加的设置。
    ephemeralContainers:
      en: Containers that kubectl debug has added to the running pod.
      zh-Hans: kubectl debug 添加到运行中 Pod 的临时容器。
    hostAliases:
      en: Further lines for the pod's /etc/hosts.
      zh-Hans: 追加到 Pod 的 /etc/hosts 中的条目。
    hostIPC:
      en: Shares the node's shared memory and message queues; false by default.
      zh-Hans: 与节点共用共享内存和消息队列；默认为 false。
    hostPID:
      en: Lets the containers see the node's processes; false by default.
      zh-Hans: 让容器能看到节点上的进程；默认为 false。
    hostUsers:
      en: false gives the pod users of its own, so that its root is not the node's; true by default.
      zh-Hans: false 让 Pod 使用独立的用户命名空间，其 root 不再是节点的 root；默认为 true。
    hostname:
      en: The host name inside the pod; by default the pod's name.
      zh-Hans: Pod 内的主机名；默认为 Pod 的名称。
    imagePullSecrets:
      en: Secrets in this namespace with logins for private registries.
      zh-Hans: 本命名空间中存有私有镜像仓库凭据的 Secret。
    os:
      en: The operating system that the containers need.
      zh-Hans: 容器所需的操作系统。
    overhead:
      en: Resources counted on top of the containers', filled in from the RuntimeClass.
      zh-Hans: 在容器之外额外计入的资源，根据 RuntimeClass 自动填写。
    readinessGates:
      en: Further conditions that must be True before the pod is ready.
      zh-Hans: Pod 就绪前还须为 True 的其他状况。
    resourceClaims:
      en: Claims for devices that must be granted before the pod starts.
      zh-Hans: Pod 启动前必须得到满足的设备申领。
    resources:
      en: CPU and memory for the pod as a whole; needs the feature PodLevelResources.
      zh-Hans: 整个 Pod 的 CPU 与内存；需要开启 PodLevelResources 特性。
    runtimeClassName:
      en: The RuntimeClass to run with; by default the node's usual runtime.
      zh-Hans: 使用哪个 RuntimeClass；默认使用节点的默认运行时。
    setHostnameAsFQDN:
      en: Makes the full DNS name the host name; false by default.
      zh-Hans: 把完整域名用作主机名；默认为 false。
    shareProcessNamespace:
      en: Lets the containers see and signal each other's processes; false by default.
      zh-Hans: 让各容器能看到彼此的进程并向其发送信号；默认为 false。
    subdomain:
      en: With a headless Service of this name, the pod is found as HOSTNAME.SUBDOMAIN.NAMESPACE.svc.
      zh-Hans: 存在同名的无头 Service 时，可通过 主机名.子域.命名空间.svc 找到该 Pod。
- types: [PodStatus]
  fields:
    ephemeralContainerStatuses:
      en: The state of each container that was added for debugging.
      zh-Hans: 各个临时调试容器的状态。
    hostIPs:
      en: The addresses of its node; the first is hostIP.
      zh-Hans: 所在节点的地址；第一个就是 hostIP。
    podIPs:
      en: The pod's addresses, one for each IP family; the first is podIP.
      zh-Hans: Pod 的地址，每个 IP 协议族一个；第一个就是 podIP。
    resize:
      en: How far a change of the running containers' resources has come.
      zh-Hans: 原地调整容器资源的进展。
    resourceClaimStatuses:
      en: The ResourceClaims that were made for the pod.
      zh-Hans: 为该 Pod 创建的 ResourceClaim。
- types: [HostIP]
  fields:
    ip:
      en: An address of the node.
      zh-Hans: 节点的一个地址。
- types: [HostAlias]
  fields:
    hostnames:
      en: The names that lead to the address.
      zh-Hans: 解析到该地址的名称。
    ip:
      en: The address that the names lead to.
      zh-Hans: 这些名称解析到的地址。
- types: [PodDNSConfig]
  fields:
    nameservers:
      en: Addresses of further DNS servers; three at most.
      zh-Hans: 追加的 DNS 服务器地址；最多三个。
    options:
      en: Options of the resolver; they replace those of the same name.
      zh-Hans: 解析器选项；会覆盖同名的选项。
    searches:
      en: Further domains that are tried behind short names.
      zh-Hans: 追加的搜索域，用于补全短名称。
- types: [PodDNSConfigOption]
  fields:
    name:
      en: The option, such as ndots.
      zh-Hans: 选项名，例如 ndots。
    value:
      en: Its value as text, if it takes one.
      zh-Hans: 选项的值（如果需要），写成字符串。
- types: [PodOS]
  fields:
    name:
      en: linux or windows.
      zh-Hans: linux 或 windows。
- types: [PodReadinessGate]
  fields:
    conditionType:
      en: The type of the condition in status.conditions to wait for.
      zh-Hans: 等待 status.conditions 中哪种类型的状况。
- types: [PodResourceClaim]
  fields:
    name:
      en: The name by which containers ask for the claim.
      zh-Hans: 容器引用该申领时使用的名称。
    resourceClaimName:
      en: An existing ResourceClaim in this namespace.
      zh-Hans: 本命名空间中已有的 ResourceClaim。
    resourceClaimTemplateName:
      en: A template from which the pod gets a claim of its own.
      zh-Hans: 用来为该 Pod 单独创建申领的模板。
- types: [PodResourceClaimStatus, ResourceClaim]
  fields:
    name:
      en: The entry of the pod's spec.resourceClaims that is meant.
      zh-Hans: 对应 Pod 的 spec.resourceClaims 中的哪一项。
- types: [PodResourceClaimStatus]
  fields:
    resourceClaimName:
      en: The ResourceClaim that was made for it.
      zh-Hans: 为它创建的 ResourceClaim。
- types: [ResourceClaim]
  fields:
    request:
      en: One request of the claim; by default all of them.
      zh-Hans: 只使用申领中的某个请求；默认全部使用。
- types: [PodAffinityTerm, TopologySpreadConstraint]
  fields:
    matchLabelKeys:
      en: Only pods that have this pod's values for these labels count.
      zh-Hans: 只计入这些标签的值与本 Pod 相同的 Pod。
- types: [PodAffinityTerm]
  fields:
    mismatchLabelKeys:
      en: Only pods that do not have this pod's values for these labels count.
      zh-Hans: 只计入这些标签的值与本 Pod 不同的 Pod。
- types: [TopologySpreadConstraint]
  fields:
    minDomains:
      en: With fewer domains than this, the skew is counted from zero pods; 1 by default.
      zh-Hans: 拓扑域少于此数时，以零个 Pod 为基准计算偏差；默认为 1。
    nodeAffinityPolicy:
      en: Honor (the default) counts only nodes that the pod's node affinity and nodeSelector allow.
      zh-Hans: Honor（默认）只计入符合 Pod 的节点亲和性和 nodeSelector 的节点。
    nodeTaintsPolicy:
      en: Honor leaves out nodes whose taints the pod does not tolerate; Ignore by default.
      zh-Hans: Honor 不计入带有 Pod 不能容忍的污点的节点；默认为 Ignore。
- types: [EnvFromSource]
  fields:
    configMapRef:
      en: A ConfigMap whose keys all become variables.
      zh-Hans: 把这个 ConfigMap 的每个键都变成环境变量。
    prefix:
      en: Text put before each variable's name.
      zh-Hans: 加在每个变量名前面的前缀。
    secretRef:
      en: A Secret whose keys all become variables.
      zh-Hans: 把这个 Secret 的每个键都变成环境变量。
- types: [EnvVarSource]
  fields:
    configMapKeyRef:
      en: The value of one key of a ConfigMap, read when the container starts.
      zh-Hans: 取 ConfigMap 中某个键的值，在容器启动时读取。
    fieldRef:
      en: A field of the pod itself, such as metadata.name or status.podIP.
      zh-Hans: 取 Pod 自身的字段，例如 metadata.name 或 status.podIP。
    secretKeyRef:
      en: The value of one key of a Secret, read when the container starts.
      zh-Hans: 取 Secret 中某个键的值，在容器启动时读取。
- types: [DownwardAPIVolumeFile, EnvVarSource]
  fields:
    resourceFieldRef:
      en: A request or a limit of a container.
      zh-Hans: 取容器的资源请求值或限制值。
- types: [ConfigMapEnvSource, ConfigMapKeySelector, ConfigMapProjection, ConfigMapVolumeSource]
  fields:
    name:
      en: The ConfigMap, in the pod's namespace.
      zh-Hans: ConfigMap 的名称，须与 Pod 在同一命名空间。
- types: [SecretEnvSource, SecretKeySelector, SecretProjection]
  fields:
    name:
      en: The Secret, in the pod's namespace.
      zh-Hans: Secret 的名称，须与 Pod 在同一命名空间。
- types: [ClusterTrustBundleProjection, ConfigMapEnvSource, ConfigMapKeySelector,
    ConfigMapProjection, ConfigMapVolumeSource, SecretEnvSource, SecretKeySelector,
    SecretProjection, SecretVolumeSource]
  fields:
    optional:
      en: Lets containers start even if what is named here is missing; false by default.
      zh-Hans: 所引用的内容不存在时也允许容器启动；默认为 false。
- types: [ConfigMapKeySelector, KeyToPath, SecretKeySelector]
  fields:
    key:
      en: The key whose value is taken.
      zh-Hans: 取哪个键的值。
- types: [ObjectFieldSelector]
  fields:
    apiVersion:
      en: The API version that the path belongs to; v1 by default.
      zh-Hans: 路径所依据的 API 版本；默认为 v1。
    fieldPath:
      en: The pod's field, such as metadata.namespace.
      zh-Hans: Pod 的字段，例如 metadata.namespace。
- types: [ResourceFieldSelector]
  fields:
    containerName:
      en: The container; a volume must name it, a variable means its own by default.
      zh-Hans: 哪个容器；卷中必须指定，环境变量默认指所在的容器。
    divisor:
      en: The unit, such as 1m or 1Mi, to which the amount is rounded up; 1 by default.
      zh-Hans: 计量单位，例如 1m 或 1Mi，结果向上取整；默认为 1。
    resource:
      en: The amount to read, such as limits.memory or requests.cpu.
      zh-Hans: 读取哪一项，例如 limits.memory 或 requests.cpu。
- types: [Lifecycle]
  fields:
    postStart:
      en: Runs as the container starts; if it fails, the container is killed.
      zh-Hans: 在容器启动时执行；失败则容器被终止。
    preStop:
      en: Runs before SIGTERM is sent, and uses up part of the grace period.
      zh-Hans: 在发送 SIGTERM 之前执行，耗时计入宽限期。
- types: [LifecycleHandler]
  fields:
    exec:
      en: Runs a command in the container.
      zh-Hans: 在容器中执行命令。
    httpGet:
      en: Sends an HTTP GET request.
      zh-Hans: 发送 HTTP GET 请求。
    sleep:
      en: Just waits for a while.
      zh-Hans: 只等待一段时间。
    tcpSocket:
      en: Accepted for old manifests' sake; such a hook always fails.
      zh-Hans: 仅为兼容旧清单而保留；这样的回调总会失败。
- types: [SleepAction]
  fields:
    seconds:
      en: How many seconds to wait.
      zh-Hans: 等待的秒数。
- types: [Probe]
  fields:
    terminationGracePeriodSeconds:
      en: The grace period when this probe has the container killed; by default the pod's.
      zh-Hans: 因该探针失败而终止容器时的宽限期；默认沿用 Pod 的设置。
- types: [GRPCAction]
  fields:
    port:
      en: The number of the port with the gRPC health service.
      zh-Hans: gRPC 健康检查服务的端口号。
    service:
      en: The service to ask about; by default the server as a whole.
      zh-Hans: 询问哪个服务的健康状况；默认询问整个服务器。
- types: [HTTPGetAction]
  fields:
    httpHeaders:
      en: Headers to send with the request.
      zh-Hans: 随请求发送的头部。
- types: [HTTPHeader]
  fields:
    name:
      en: The header's name, such as Host.
      zh-Hans: 头部的名称，例如 Host。
    value:
      en: The text behind the header's colon.
      zh-Hans: 头部的值。
- types: [ContainerResizePolicy]
  fields:
    resourceName:
      en: cpu or memory.
      zh-Hans: cpu 或 memory。
    restartPolicy:
      en: RestartContainer if a new amount needs a restart; NotRequired by default.
      zh-Hans: 调整后需要重启则填 RestartContainer；默认为 NotRequired。
- types: [ContainerStatus]
  fields:
    allocatedResources:
      en: The requests that the node has set aside for it.
      zh-Hans: 节点已按请求为它预留的资源。
    allocatedResourcesStatus:
      en: The health of the devices that it was given.
      zh-Hans: 分配给它的设备的健康状况。
    resources:
      en: The requests and limits that are in force now.
      zh-Hans: 当前实际生效的请求值与限制值。
    user:
      en: As whom its first process was started.
      zh-Hans: 其首个进程以什么身份启动。
    volumeMounts:
      en: Its mounts as they were made.
      zh-Hans: 实际完成的卷挂载。
- types: [ContainerUser]
  fields:
    linux:
      en: The user and groups on Linux.
      zh-Hans: Linux 上的用户和组。
- types: [LinuxContainerUser]
  fields:
    gid:
      en: The number of its main group.
      zh-Hans: 主组的 ID。
    supplementalGroups:
      en: The numbers of its further groups.
      zh-Hans: 附加组的 ID。
    uid:
      en: The number of its user.
      zh-Hans: 用户的 ID。
- types: [ResourceStatus]
  fields:
    name:
      en: The resource or claim that the devices belong to.
      zh-Hans: 设备所属的资源或申领。
    resources:
      en: Each device with its health.
      zh-Hans: 各设备及其健康状况。
- types: [ResourceHealth]
  fields:
    health:
      en: Healthy, Unhealthy or Unknown.
      zh-Hans: Healthy、Unhealthy 或 Unknown。
    resourceID:
      en: The ID of the device.
      zh-Hans: 设备的标识。
- types: [PodFailurePolicy]
  fields:
    rules:
      en: The first rule that fits a failed pod decides; without one the failure counts as usual.
      zh-Hans: 由第一条匹配失败 Pod 的规则决定；都不匹配则照常计数。
- types: [PodFailurePolicyRule]
  fields:
    action:
      en: FailJob ends the Job, FailIndex gives up the index, Count counts towards backoffLimit, Ignore does not.
      zh-Hans: FailJob 使 Job 失败，FailIndex 放弃该索引，Count 计入 backoffLimit，Ignore 不计入。
    onExitCodes:
      en: Fits by the containers' exit codes.
      zh-Hans: 按容器的退出码匹配。
    onPodConditions:
      en: Fits if the pod has one of these conditions.
      zh-Hans: Pod 具有其中任一状况即匹配。
- types: [PodFailurePolicyOnExitCodesRequirement]
  fields:
    containerName:
      en: Only this container; by default any.
      zh-Hans: 只看这个容器；默认看所有容器。
    operator:
      en: In fits a code among the values, NotIn any other but 0.
      zh-Hans: In 匹配 values 中的退出码，NotIn 匹配其余的非零退出码。
    values:
      en: Exit codes, in rising order.
      zh-Hans: 退出码，按从小到大排列。
- types: [PodFailurePolicyOnPodConditionsPattern]
  fields:
    status:
      en: The status that the condition must have; True by default.
      zh-Hans: 该状况应处于的状态；默认为 True。
    type:
      en: The condition, such as DisruptionTarget.
      zh-Hans: 状况的类型，例如 DisruptionTarget。
- types: [SuccessPolicy]
  fields:
    rules:
      en: An indexed Job has succeeded as soon as one of these holds.
      zh-Hans: 任一规则成立，带索引的 Job 即告成功。
- types: [SuccessPolicyRule]
  fields:
    succeededCount:
      en: How many indexes must succeed, among succeededIndexes if that is set.
      zh-Hans: 须有几个索引成功；设置了 succeededIndexes 时只在其中计数。
    succeededIndexes:
      en: The indexes that must succeed, such as 0,2-4.
      zh-Hans: 哪些索引须成功，例如 0,2-4。
