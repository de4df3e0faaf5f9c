# Nodes and their runtimes.
- types: [NodeSpec]
  fields:
    configSource:
      en: Once the source of the kubelet's settings; no longer used.
      zh-Hans: 曾用于指定 kubelet 配置的来源；已不再使用。
    externalID:
      en: Once the machine's ID at its provider; see providerID.
      zh-Hans: 曾是机器在云厂商处的标识；参见 providerID。
- types: [NodeStatus]
  fields:
    config:
      en: Once the state of the settings from configSource; no longer used.
      zh-Hans: 曾用于报告 configSource 配置的状态；已不再使用。
    features:
      en: The abilities of the container runtime.
      zh-Hans: 容器运行时支持的功能。
    phase:
      en: No longer filled in; see conditions.
      zh-Hans: 已不再填写；请看 conditions。
    runtimeHandlers:
      en: The handlers that a RuntimeClass can name here.
      zh-Hans: 此节点上可供 RuntimeClass 指定的处理程序。
    volumesAttached:
      en: The volumes that are attached to the machine.
      zh-Hans: 已挂接到这台机器的卷。
    volumesInUse:
      en: The attachable volumes that the kubelet is using.
      zh-Hans: kubelet 正在使用的可挂接卷。
- types: [AttachedVolume]
  fields:
    devicePath:
      en: The device as which it appears on the node.
      zh-Hans: 它在节点上对应的设备。
    name:
      en: The volume's unique name.
      zh-Hans: 卷的唯一名称。
- types: [NodeConfigSource]
  fields:
    configMap:
      en: The ConfigMap with the kubelet's settings.
      zh-Hans: 存放 kubelet 配置的 ConfigMap。
- types: [ConfigMapNodeConfigSource]
  fields:
    kubeletConfigKey:
      en: The key that holds the settings.
      zh-Hans: 存放配置的键。
    name:
      en: The name of the ConfigMap.
      zh-Hans: ConfigMap 的名称。
    namespace:
      en: The namespace of the ConfigMap.
      zh-Hans: ConfigMap 所在的命名空间。
- types: [NodeConfigStatus]
  fields:
    active:
      en: The settings in use.
      zh-Hans: 正在使用的配置。
    assigned:
      en: The settings that the kubelet was told to use.
      zh-Hans: 指派给 kubelet 的配置。
    error:
      en: Why the assigned settings are not in use.
      zh-Hans: 指派的配置未能生效的原因。
    lastKnownGood:
      en: The settings to return to if the assigned ones fail.
      zh-Hans: 指派的配置出错时回退到的配置。
- types: [NodeDaemonEndpoints]
  fields:
    kubeletEndpoint:
      en: Where the kubelet listens.
      zh-Hans: kubelet 监听的位置。
- types: [DaemonEndpoint]
  fields:
    Port:
      en: The port; a kubelet's is usually 10250.
      zh-Hans: 端口；kubelet 通常使用 10250。
- types: [NodeFeatures]
  fields:
    supplementalGroupsPolicy:
      en: True if it can follow a pod's supplementalGroupsPolicy.
      zh-Hans: 支持 Pod 的 supplementalGroupsPolicy 时为 true。
- types: [NodeRuntimeHandler]
  fields:
    features:
      en: The abilities of this handler.
      zh-Hans: 该处理程序支持的功能。
    name:
      en: A name such as runc; empty for the default handler.
      zh-Hans: 名称，例如 runc；默认处理程序的名称为空。
- types: [NodeRuntimeHandlerFeatures]
  fields:
    recursiveReadOnlyMounts:
      en: True if it can make the mounts below a mount read-only too.
      zh-Hans: 能把挂载点之下的挂载也设为只读时为 true。
    userNamespaces:
      en: "True if it can run pods with hostUsers: false."
      zh-Hans: "能运行 hostUsers: false 的 Pod 时为 true。"
- types: [Overhead]
  fields:
    podFixed:
      en: The resources that the runtime itself takes for each pod.
      zh-Hans: 运行时自身为每个 Pod 占用的资源。
- types: [Scheduling]
  fields:
    nodeSelector:
      en: Labels of the nodes with this runtime, added to each pod's nodeSelector.
      zh-Hans: 具备该运行时的节点的标签，会并入每个 Pod 的 nodeSelector。
    tolerations:
      en: Tolerations that each pod of this class is given.
      zh-Hans: 为使用该类的每个 Pod 添加的容忍度。
