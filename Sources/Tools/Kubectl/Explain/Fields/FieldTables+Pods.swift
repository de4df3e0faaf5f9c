extension FieldTables {
  /// Pods, their containers, and how Jobs judge them.
  static let pods = """
    # PodSpec
    automountServiceAccountToken | false keeps the API token out of the containers; by default the ServiceAccount decides, or else it is mounted. | false 表示不把 API 令牌挂载进容器；默认取服务账号的设置，都未设置则挂载。
    dnsConfig | Additions to the /etc/resolv.conf that dnsPolicy gives. | 在 dnsPolicy 生成的 /etc/resolv.conf 上追加的设置。
    ephemeralContainers | Containers that kubectl debug has added to the running pod. | kubectl debug 添加到运行中 Pod 的临时容器。
    hostAliases | Further lines for the pod's /etc/hosts. | 追加到 Pod 的 /etc/hosts 中的条目。
    hostIPC | Shares the node's shared memory and message queues; false by default. | 与节点共用共享内存和消息队列；默认为 false。
    hostPID | Lets the containers see the node's processes; false by default. | 让容器能看到节点上的进程；默认为 false。
    hostUsers | false gives the pod users of its own, so that its root is not the node's; true by default. | false 让 Pod 使用独立的用户命名空间，其 root 不再是节点的 root；默认为 true。
    hostname | The host name inside the pod; by default the pod's name. | Pod 内的主机名；默认为 Pod 的名称。
    imagePullSecrets | Secrets in this namespace with logins for private registries. | 本命名空间中存有私有镜像仓库凭据的 Secret。
    os | The operating system that the containers need. | 容器所需的操作系统。
    overhead | Resources counted on top of the containers', filled in from the RuntimeClass. | 在容器之外额外计入的资源，根据 RuntimeClass 自动填写。
    readinessGates | Further conditions that must be True before the pod is ready. | Pod 就绪前还须为 True 的其他状况。
    resourceClaims | Claims for devices that must be granted before the pod starts. | Pod 启动前必须得到满足的设备申领。
    resources | CPU and memory for the pod as a whole; needs the feature PodLevelResources. | 整个 Pod 的 CPU 与内存；需要开启 PodLevelResources 特性。
    runtimeClassName | The RuntimeClass to run with; by default the node's usual runtime. | 使用哪个 RuntimeClass；默认使用节点的默认运行时。
    setHostnameAsFQDN | Makes the full DNS name the host name; false by default. | 把完整域名用作主机名；默认为 false。
    shareProcessNamespace | Lets the containers see and signal each other's processes; false by default. | 让各容器能看到彼此的进程并向其发送信号；默认为 false。
    subdomain | With a headless Service of this name, the pod is found as HOSTNAME.SUBDOMAIN.NAMESPACE.svc. | 存在同名的无头 Service 时，可通过 主机名.子域.命名空间.svc 找到该 Pod。
    # PodStatus
    ephemeralContainerStatuses | The state of each container that was added for debugging. | 各个临时调试容器的状态。
    hostIPs | The addresses of its node; the first is hostIP. | 所在节点的地址；第一个就是 hostIP。
    podIPs | The pod's addresses, one for each IP family; the first is podIP. | Pod 的地址，每个 IP 协议族一个；第一个就是 podIP。
    resize | How far a change of the running containers' resources has come. | 原地调整容器资源的进展。
    resourceClaimStatuses | The ResourceClaims that were made for the pod. | 为该 Pod 创建的 ResourceClaim。
    # HostIP
    ip | An address of the node. | 节点的一个地址。
    # HostAlias
    hostnames | The names that lead to the address. | 解析到该地址的名称。
    ip | The address that the names lead to. | 这些名称解析到的地址。
    # PodDNSConfig
    nameservers | Addresses of further DNS servers; three at most. | 追加的 DNS 服务器地址；最多三个。
    options | Options of the resolver; they replace those of the same name. | 解析器选项；会覆盖同名的选项。
    searches | Further domains that are tried behind short names. | 追加的搜索域，用于补全短名称。
    # PodDNSConfigOption
    name | The option, such as ndots. | 选项名，例如 ndots。
    value | Its value as text, if it takes one. | 选项的值（如果需要），写成字符串。
    # PodOS
    name | linux or windows. | linux 或 windows。
    # PodReadinessGate
    conditionType | The type of the condition in status.conditions to wait for. | 等待 status.conditions 中哪种类型的状况。
    # PodResourceClaim
    name | The name by which containers ask for the claim. | 容器引用该申领时使用的名称。
    resourceClaimName | An existing ResourceClaim in this namespace. | 本命名空间中已有的 ResourceClaim。
    resourceClaimTemplateName | A template from which the pod gets a claim of its own. | 用来为该 Pod 单独创建申领的模板。
    # PodResourceClaimStatus ResourceClaim
    name | The entry of the pod's spec.resourceClaims that is meant. | 对应 Pod 的 spec.resourceClaims 中的哪一项。
    # PodResourceClaimStatus
    resourceClaimName | The ResourceClaim that was made for it. | 为它创建的 ResourceClaim。
    # ResourceClaim
    request | One request of the claim; by default all of them. | 只使用申领中的某个请求；默认全部使用。
    # PodAffinityTerm TopologySpreadConstraint
    matchLabelKeys | Only pods that have this pod's values for these labels count. | 只计入这些标签的值与本 Pod 相同的 Pod。
    # PodAffinityTerm
    mismatchLabelKeys | Only pods that do not have this pod's values for these labels count. | 只计入这些标签的值与本 Pod 不同的 Pod。
    # TopologySpreadConstraint
    minDomains | With fewer domains than this, the skew is counted from zero pods; 1 by default. | 拓扑域少于此数时，以零个 Pod 为基准计算偏差；默认为 1。
    nodeAffinityPolicy | Honor (the default) counts only nodes that the pod's node affinity and nodeSelector allow. | Honor（默认）只计入符合 Pod 的节点亲和性和 nodeSelector 的节点。
    nodeTaintsPolicy | Honor leaves out nodes whose taints the pod does not tolerate; Ignore by default. | Honor 不计入带有 Pod 不能容忍的污点的节点；默认为 Ignore。
    # EnvFromSource
    configMapRef | A ConfigMap whose keys all become variables. | 把这个 ConfigMap 的每个键都变成环境变量。
    prefix | Text put before each variable's name. | 加在每个变量名前面的前缀。
    secretRef | A Secret whose keys all become variables. | 把这个 Secret 的每个键都变成环境变量。
    # EnvVarSource
    configMapKeyRef | The value of one key of a ConfigMap, read when the container starts. | 取 ConfigMap 中某个键的值，在容器启动时读取。
    fieldRef | A field of the pod itself, such as metadata.name or status.podIP. | 取 Pod 自身的字段，例如 metadata.name 或 status.podIP。
    secretKeyRef | The value of one key of a Secret, read when the container starts. | 取 Secret 中某个键的值，在容器启动时读取。
    # DownwardAPIVolumeFile EnvVarSource
    resourceFieldRef | A request or a limit of a container. | 取容器的资源请求值或限制值。
    # ConfigMapEnvSource ConfigMapKeySelector ConfigMapProjection ConfigMapVolumeSource
    name | The ConfigMap, in the pod's namespace. | ConfigMap 的名称，须与 Pod 在同一命名空间。
    # SecretEnvSource SecretKeySelector SecretProjection
    name | The Secret, in the pod's namespace. | Secret 的名称，须与 Pod 在同一命名空间。
    # ClusterTrustBundleProjection ConfigMapEnvSource ConfigMapKeySelector ConfigMapProjection \
      ConfigMapVolumeSource SecretEnvSource SecretKeySelector SecretProjection SecretVolumeSource
    optional | Lets containers start even if what is named here is missing; false by default. | 所引用的内容不存在时也允许容器启动；默认为 false。
    # ConfigMapKeySelector KeyToPath SecretKeySelector
    key | The key whose value is taken. | 取哪个键的值。
    # ObjectFieldSelector
    apiVersion | The API version that the path belongs to; v1 by default. | 路径所依据的 API 版本；默认为 v1。
    fieldPath | The pod's field, such as metadata.namespace. | Pod 的字段，例如 metadata.namespace。
    # ResourceFieldSelector
    containerName | The container; a volume must name it, a variable means its own by default. | 哪个容器；卷中必须指定，环境变量默认指所在的容器。
    divisor | The unit, such as 1m or 1Mi, to which the amount is rounded up; 1 by default. | 计量单位，例如 1m 或 1Mi，结果向上取整；默认为 1。
    resource | The amount to read, such as limits.memory or requests.cpu. | 读取哪一项，例如 limits.memory 或 requests.cpu。
    # Lifecycle
    postStart | Runs as the container starts; if it fails, the container is killed. | 在容器启动时执行；失败则容器被终止。
    preStop | Runs before SIGTERM is sent, and uses up part of the grace period. | 在发送 SIGTERM 之前执行，耗时计入宽限期。
    # LifecycleHandler
    exec | Runs a command in the container. | 在容器中执行命令。
    httpGet | Sends an HTTP GET request. | 发送 HTTP GET 请求。
    sleep | Just waits for a while. | 只等待一段时间。
    tcpSocket | Accepted for old manifests' sake; such a hook always fails. | 仅为兼容旧清单而保留；这样的回调总会失败。
    # SleepAction
    seconds | How many seconds to wait. | 等待的秒数。
    # Probe
    terminationGracePeriodSeconds | The grace period when this probe has the container killed; by default the pod's. | 因该探针失败而终止容器时的宽限期；默认沿用 Pod 的设置。
    # GRPCAction
    port | The number of the port with the gRPC health service. | gRPC 健康检查服务的端口号。
    service | The service to ask about; by default the server as a whole. | 询问哪个服务的健康状况；默认询问整个服务器。
    # HTTPGetAction
    httpHeaders | Headers to send with the request. | 随请求发送的头部。
    # HTTPHeader
    name | The header's name, such as Host. | 头部的名称，例如 Host。
    value | The text behind the header's colon. | 头部的值。
    # ContainerResizePolicy
    resourceName | cpu or memory. | cpu 或 memory。
    restartPolicy | RestartContainer if a new amount needs a restart; NotRequired by default. | 调整后需要重启则填 RestartContainer；默认为 NotRequired。
    # ContainerStatus
    allocatedResources | The requests that the node has set aside for it. | 节点已按请求为它预留的资源。
    allocatedResourcesStatus | The health of the devices that it was given. | 分配给它的设备的健康状况。
    resources | The requests and limits that are in force now. | 当前实际生效的请求值与限制值。
    user | As whom its first process was started. | 其首个进程以什么身份启动。
    volumeMounts | Its mounts as they were made. | 实际完成的卷挂载。
    # ContainerUser
    linux | The user and groups on Linux. | Linux 上的用户和组。
    # LinuxContainerUser
    gid | The number of its main group. | 主组的 ID。
    supplementalGroups | The numbers of its further groups. | 附加组的 ID。
    uid | The number of its user. | 用户的 ID。
    # ResourceStatus
    name | The resource or claim that the devices belong to. | 设备所属的资源或申领。
    resources | Each device with its health. | 各设备及其健康状况。
    # ResourceHealth
    health | Healthy, Unhealthy or Unknown. | Healthy、Unhealthy 或 Unknown。
    resourceID | The ID of the device. | 设备的标识。
    # PodFailurePolicy
    rules | The first rule that fits a failed pod decides; without one the failure counts as usual. | 由第一条匹配失败 Pod 的规则决定；都不匹配则照常计数。
    # PodFailurePolicyRule
    action | FailJob ends the Job, FailIndex gives up the index, Count counts towards backoffLimit, Ignore does not. | FailJob 使 Job 失败，FailIndex 放弃该索引，Count 计入 backoffLimit，Ignore 不计入。
    onExitCodes | Fits by the containers' exit codes. | 按容器的退出码匹配。
    onPodConditions | Fits if the pod has one of these conditions. | Pod 具有其中任一状况即匹配。
    # PodFailurePolicyOnExitCodesRequirement
    containerName | Only this container; by default any. | 只看这个容器；默认看所有容器。
    operator | In fits a code among the values, NotIn any other but 0. | In 匹配 values 中的退出码，NotIn 匹配其余的非零退出码。
    values | Exit codes, in rising order. | 退出码，按从小到大排列。
    # PodFailurePolicyOnPodConditionsPattern
    status | The status that the condition must have; True by default. | 该状况应处于的状态；默认为 True。
    type | The condition, such as DisruptionTarget. | 状况的类型，例如 DisruptionTarget。
    # SuccessPolicy
    rules | An indexed Job has succeeded as soon as one of these holds. | 任一规则成立，带索引的 Job 即告成功。
    # SuccessPolicyRule
    succeededCount | How many indexes must succeed, among succeededIndexes if that is set. | 须有几个索引成功；设置了 succeededIndexes 时只在其中计数。
    succeededIndexes | The indexes that must succeed, such as 0,2-4. | 哪些索引须成功，例如 0,2-4。
    """
}
