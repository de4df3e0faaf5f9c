# Nodes and their runtimes.
- types: [NodeSpec]
  fields:
    podCIDR: ["The CIDR range from which the node's pods get their IP addresses.", "分配给该节点的 Pod IP 网段（CIDR）。"]
    podCIDRs: ["The node's pod CIDR ranges, at most one for each IP family. The first must equal podCIDR.", "该节点的 Pod 网段，每个 IP 协议族最多一个。第一项必须与 podCIDR 相同。"]
    providerID: ["The cloud provider's ID for the machine, as PROVIDER://ID.", "云厂商为该机器分配的 ID，格式为 PROVIDER://ID。"]
    taints: ["Taints that repel pods without a matching toleration.", "节点的污点，用于排斥没有对应容忍度的 Pod。"]
    unschedulable: ["If true, new pods are not scheduled on the node. kubectl cordon sets this field. Defaults to false.", "设为 true 时不再向该节点调度新 Pod。kubectl cordon 设置的就是该字段。默认为 false。"]
    configSource: ["Deprecated. It was the source for dynamic kubelet configuration, which has been removed.", "已弃用。曾用于指定动态 kubelet 配置的来源，该特性已被移除。"]
    externalID: ["Deprecated. Use providerID instead.", "已弃用，请改用 providerID。"]
- types: [NodeStatus]
  fields:
    addresses: ["The node's IP addresses and host names.", "节点的 IP 地址和主机名。"]
    allocatable: ["The resources available to pods: capacity minus system reservations and eviction thresholds.", "可分配给 Pod 的资源，即总量减去系统预留和驱逐阈值。"]
    capacity: ["The node's total resources, such as cpu, memory and pods.", "节点的资源总量，例如 cpu、memory、pods。"]
    daemonEndpoints: ["The ports of daemons on the node, such as the kubelet.", "节点上守护进程（如 kubelet）的端口。"]
    images: ["The container images stored on the node.", "节点上已有的容器镜像。"]
    nodeInfo: ["The node's IDs and software versions.", "节点的标识和软件版本信息。"]
    config: ["The status of dynamic kubelet configuration, which has been removed.", "动态 kubelet 配置的状态，该特性已被移除。"]
    features: ["The features that the container runtime supports.", "容器运行时支持的特性。"]
    phase: ["Deprecated and no longer set. Use conditions instead.", "已弃用，不再填写。请改看 conditions。"]
    runtimeHandlers: ["The runtime handlers on the node, which a RuntimeClass can name.", "节点上可用的运行时处理程序，可供 RuntimeClass 引用。"]
    volumesAttached: ["The volumes that are attached to the node.", "已挂接到该节点的卷。"]
    volumesInUse: ["The attachable volumes that are mounted on the node.", "节点上正在使用（已挂载）的可挂接卷。"]
- types: [AttachedVolume]
  fields:
    devicePath: ["The device path of the volume on the node.", "卷在节点上的设备路径。"]
    name: ["The unique name of the attached volume.", "已挂接的卷的唯一名称。"]
- types: [NodeConfigSource]
  fields:
    configMap: ["The ConfigMap that holds the kubelet configuration.", "保存 kubelet 配置的 ConfigMap。"]
- types: [ConfigMapNodeConfigSource]
  fields:
    kubeletConfigKey: ["The ConfigMap key that holds the KubeletConfiguration.", "ConfigMap 中保存 KubeletConfiguration 的键。"]
    name: ["The name of the ConfigMap.", "ConfigMap 的名称。"]
    namespace: ["The namespace of the ConfigMap.", "ConfigMap 所在的命名空间。"]
- types: [NodeConfigStatus]
  fields:
    active: ["The configuration that the kubelet is using.", "kubelet 正在使用的配置。"]
    assigned: ["The configuration that the kubelet will try to use.", "分配给 kubelet、将尝试使用的配置。"]
    error: ["Why the assigned configuration could not be used.", "无法使用所分配配置的原因。"]
    lastKnownGood: ["The configuration to fall back to if the assigned one fails.", "所分配的配置出错时要回退到的配置。"]
- types: [NodeDaemonEndpoints]
  fields:
    kubeletEndpoint: ["The endpoint on which the kubelet listens.", "kubelet 监听的端点。"]
- types: [DaemonEndpoint]
  fields:
    Port: ["The port number. The kubelet's default is 10250.", "端口号。kubelet 默认使用 10250。"]
- types: [NodeFeatures]
  fields:
    supplementalGroupsPolicy: ["Whether the runtime supports supplementalGroupsPolicy.", "运行时是否支持 supplementalGroupsPolicy。"]
- types: [NodeRuntimeHandler]
  fields:
    features: ["The features that the handler supports.", "该处理程序支持的特性。"]
    name: ["The name of the runtime handler, such as runc. Empty for the default handler.", "运行时处理程序的名称，例如 runc。默认处理程序的名称为空。"]
- types: [NodeRuntimeHandlerFeatures]
  fields:
    recursiveReadOnlyMounts: ["Whether the handler supports recursive read-only mounts.", "该处理程序是否支持递归只读挂载。"]
    userNamespaces: ["Whether the handler supports user namespaces (hostUsers: false).", "该处理程序是否支持用户命名空间（hostUsers: false）。"]
- types: [Overhead]
  fields:
    podFixed: ["The fixed resource overhead of each pod.", "每个 Pod 的固定资源开销。"]
- types: [Scheduling]
  fields:
    nodeSelector: ["The labels of the nodes that support this runtime. They are merged into each pod's nodeSelector.", "支持该运行时的节点所带的标签，会合并到每个 Pod 的 nodeSelector 中。"]
    tolerations: ["Tolerations that are added to each pod of this class.", "为使用该 RuntimeClass 的每个 Pod 添加的容忍度。"]
- types: [NodeAddress]
  fields:
    address: ["The IP address or host name.", "IP 地址或主机名。"]
    type: ["The address type: Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS.", "地址类型：Hostname、InternalIP、ExternalIP、InternalDNS 或 ExternalDNS。"]
- types: [NodeSystemInfo]
  fields:
    architecture: ["The CPU architecture, such as amd64 or arm64.", "CPU 架构，例如 amd64、arm64。"]
    bootID: ["The boot ID, which changes on every reboot.", "启动 ID，每次重启都会改变。"]
    containerRuntimeVersion: ["The container runtime and its version, as RUNTIME://VERSION.", "容器运行时及其版本，格式为 RUNTIME://VERSION。"]
    kernelVersion: ["The kernel version, as uname -r prints it.", "内核版本，即 uname -r 的输出。"]
    kubeProxyVersion: ["Deprecated. The kube-proxy version as reported by the kubelet, which is unreliable.", "已弃用。kubelet 上报的 kube-proxy 版本，并不可靠。"]
    kubeletVersion: ["Version of the kubelet.", "kubelet 版本。"]
    machineID: ["The machine ID, from /etc/machine-id.", "机器 ID，取自 /etc/machine-id。"]
    operatingSystem: ["The operating system: linux or windows.", "操作系统：linux 或 windows。"]
    osImage: ["The operating system distribution, from /etc/os-release.", "操作系统发行版，取自 /etc/os-release。"]
    systemUUID: ["The system UUID that the hardware reports.", "硬件报告的系统 UUID。"]
- types: [ContainerImage]
  fields:
    names: ["The names of the image, by tag and by digest.", "镜像的名称，包括标签和摘要两种形式。"]
    sizeBytes: ["The size of the image in bytes.", "镜像的大小（字节）。"]
- types: [RuntimeClass]
  fields:
    handler: ["The name of the handler in the container runtime's configuration, such as runc. Immutable.", "容器运行时配置中的处理程序名称，例如 runc。创建后不可修改。"]
    overhead: ["The resources that each pod of this class uses in addition to its containers.", "使用该运行时的每个 Pod 在容器之外的额外资源开销。"]
    scheduling: ["Constraints that schedule pods of this class on nodes that support it. If unset, all nodes are assumed to support it.", "调度约束，确保 Pod 运行在支持该运行时的节点上。未设置时认为所有节点都支持。"]
- types: [Binding]
  fields:
    target: ["The node to bind the pod to.", "Pod 要绑定到的节点。"]
