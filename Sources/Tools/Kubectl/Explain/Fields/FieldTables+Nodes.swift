extension FieldTables {
  /// Nodes and their runtimes.
  static let nodes = """
    # NodeSpec
    configSource | Once the source of the kubelet's settings; no longer used. | 曾用于指定 kubelet 配置的来源；已不再使用。
    externalID | Once the machine's ID at its provider; see providerID. | 曾是机器在云厂商处的标识；参见 providerID。
    # NodeStatus
    config | Once the state of the settings from configSource; no longer used. | 曾用于报告 configSource 配置的状态；已不再使用。
    features | The abilities of the container runtime. | 容器运行时支持的功能。
    phase | No longer filled in; see conditions. | 已不再填写；请看 conditions。
    runtimeHandlers | The handlers that a RuntimeClass can name here. | 此节点上可供 RuntimeClass 指定的处理程序。
    volumesAttached | The volumes that are attached to the machine. | 已挂接到这台机器的卷。
    volumesInUse | The attachable volumes that the kubelet is using. | kubelet 正在使用的可挂接卷。
    # AttachedVolume
    devicePath | The device as which it appears on the node. | 它在节点上对应的设备。
    name | The volume's unique name. | 卷的唯一名称。
    # NodeConfigSource
    configMap | The ConfigMap with the kubelet's settings. | 存放 kubelet 配置的 ConfigMap。
    # ConfigMapNodeConfigSource
    kubeletConfigKey | The key that holds the settings. | 存放配置的键。
    name | The name of the ConfigMap. | ConfigMap 的名称。
    namespace | The namespace of the ConfigMap. | ConfigMap 所在的命名空间。
    # NodeConfigStatus
    active | The settings in use. | 正在使用的配置。
    assigned | The settings that the kubelet was told to use. | 指派给 kubelet 的配置。
    error | Why the assigned settings are not in use. | 指派的配置未能生效的原因。
    lastKnownGood | The settings to return to if the assigned ones fail. | 指派的配置出错时回退到的配置。
    # NodeDaemonEndpoints
    kubeletEndpoint | Where the kubelet listens. | kubelet 监听的位置。
    # DaemonEndpoint
    Port | The port; a kubelet's is usually 10250. | 端口；kubelet 通常使用 10250。
    # NodeFeatures
    supplementalGroupsPolicy | True if it can follow a pod's supplementalGroupsPolicy. | 支持 Pod 的 supplementalGroupsPolicy 时为 true。
    # NodeRuntimeHandler
    features | The abilities of this handler. | 该处理程序支持的功能。
    name | A name such as runc; empty for the default handler. | 名称，例如 runc；默认处理程序的名称为空。
    # NodeRuntimeHandlerFeatures
    recursiveReadOnlyMounts | True if it can make the mounts below a mount read-only too. | 能把挂载点之下的挂载也设为只读时为 true。
    userNamespaces | True if it can run pods with hostUsers: false. | 能运行 hostUsers: false 的 Pod 时为 true。
    # Overhead
    podFixed | The resources that the runtime itself takes for each pod. | 运行时自身为每个 Pod 占用的资源。
    # Scheduling
    nodeSelector | Labels of the nodes with this runtime, added to each pod's nodeSelector. | 具备该运行时的节点的标签，会并入每个 Pod 的 nodeSelector。
    tolerations | Tolerations that each pod of this class is given. | 为使用该类的每个 Pod 添加的容忍度。
    """
}
