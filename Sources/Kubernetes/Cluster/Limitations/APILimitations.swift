import Getopt
import Resources
import Tree

/// Kinds, fields and annotations that the API server stores but that nothing in the model acts on.
package enum APILimitations {
  package static let tables: [LimitationTable] = [
    kinds, customKinds, versions, allFields, NewerPodFields.table, annotations, gkeIngress,
  ]

  /// The limitations that an object runs into.
  static func limitations(of record: any Record, _ type: any KindType, _ release: Release)
    -> [Limitation]
  {
    let resource = type.resource
    let annotated = record.metadata.annotations.compactMap { key, value -> Limitation? in
      // GKE's Ingress always sends requests straight to pods here, which is what `{"ingress": true}` asks for.
      let isNEG = key == "cloud.google.com/neg" && !value.contains("exposed_ports")
      if isNEG || BalancerController.typeAnnotations.contains(key) { return nil }
      if key == Cloud.Settings.sourceRangesAnnotation { return nil }
      return annotations[key] ?? annotations[key.prefix { $0 != "/" } + "/*", shownAs: key]
    }
    guard Catalog.index(resource.groupResource) != nil else {
      let shown = resource.kind + "." + resource.group
      let found = customKinds[shown] ?? customKinds["*." + resource.group, shownAs: shown]
      return annotated + (found.map { [$0] } ?? [])
    }
    guard SimulatedFields.lists(resource.kind) else {
      return [kinds[resource.kind] ?? unexplained(resource.kind)]
    }
    return annotated + unservedVersions(of: record)
      + NewerPodFields.limitations(of: record, in: release)
      + SimulatedFields.unsimulated(in: record.tree, of: type.structure).compactMap {
        name -> Limitation? in
        if let change = NewerPodFields.simulatedFrom[name], release.has(change) { return nil }
        let shared = name.replacing("EphemeralContainer.", with: "Container.")
        return fields[shared, shownAs: name] ?? NewerPodFields.table[name] ?? unexplained(name)
      }
  }

  /// The versions that a definition serves besides the one that the model does.
  private static func unservedVersions(of record: any Record) -> [Limitation] {
    guard let spec = (record as? Object<CustomResourceDefinition>)?.spec,
      spec.versions.count(where: \.served) > 1
    else { return [] }
    let served = CustomDefinition(spec).resource.version
    return spec.versions.filter { $0.served && $0.name != served }.compactMap {
      versions["other than the storage version", shownAs: spec.group + "/" + $0.name]
    }
  }

  private static let versions = LimitationTable(
    "Versions of custom resources", prefix: Text("the additional served version ", "额外提供的版本 "),
    [
      .init(
        ["other than the storage version"],
        real: Text(
          "A real API server serves the same objects under every served version.",
          "真实的 API 服务器会在每个 served 版本下提供同一批对象。"),
        instead: Text(
          "Here a definition serves one version; mark the one that you want with storage: true.",
          "这里每个定义只提供一个版本；请给需要的版本设置 storage: true。"))
    ])

  /// The limitations that an object runs into only on GKE.
  static func limitationsOnGKE(of record: any Record) -> [Limitation] {
    guard let ingress = record as? Object<Ingress> else { return [] }
    let name = ingress.metadata.annotations[GKEIngressController.classAnnotation] ?? ""
    let hasTLS = GKEIngressController.selects(ingress) && !ingress.spec.tls.isEmpty
    return gkeIngress[hasTLS ? "spec.tls" : name].map { [$0] } ?? []
  }

  private static let gkeIngress = LimitationTable(
    "Ingress on GKE", prefix: Text("GKE Ingress with ", "GKE Ingress 的 "),
    [
      .init(
        ["spec.tls"],
        real: Text("GKE's load balancer also serves HTTPS.", "GKE 的负载均衡器还会提供 HTTPS。"),
        instead: Text(
          "Here it serves only HTTP; install ingress-nginx to try TLS.",
          "这里只提供 HTTP；练习 TLS 请安装 ingress-nginx。")),
      .init(
        ["gce-internal"],
        real: Text("GKE creates an internal HTTP load balancer.", "GKE 会创建内网 HTTP 负载均衡器。"),
        instead: Text(
          "Use a LoadBalancer Service with the annotation networking.gke.io/load-balancer-type: Internal.",
          "请使用带 networking.gke.io/load-balancer-type: Internal 注解的 LoadBalancer Service。")),
    ])

  private static func unexplained(_ name: String) -> Limitation {
    Limitation(name, real: documented, instead: stored)
  }

  /// Every field that can get a note, including those without an explanation of their own.
  private static var allFields: LimitationTable {
    var visited: Set<String> = ["EphemeralContainer"]
    let rest = Catalog.builtIn
      .flatMap { SimulatedFields.unsimulated(of: $0.structure, visited: &visited) }
      .filter { fields[$0] == nil }
    let rows: [LimitationTable.Row] = fields.rows.map { row in
      guard let minor = NewerPodFields.simulatedFrom[row.names[0]]?.origin.minor else { return row }
      let instead = Text(
        "It is simulated from Kubernetes 1.\(minor). In earlier releases, it has no effect.",
        "从 Kubernetes 1.\(minor) 起会模拟该字段。在更早的版本中不会生效。")
      return LimitationTable.Row(row.names, real: row.real, instead: instead)
    }
    return LimitationTable(
      fields.title, rows + [LimitationTable.Row(rest, real: documented, instead: stored)])
  }

  private static let documented = Text(
    "Run kubectl explain to read what it does.", "可以用 kubectl explain 查看其作用。")
  private static let stored = Text(
    "Here it is stored but has no effect; use a real cluster to test it.",
    "这里只保存该设置，不会生效；请在真实集群中验证。")
  private static let builtInAdmission = Text(
    "Here it is stored but never enforced. To practice admission, use Pod Security labels, a LimitRange or a ResourceQuota.",
    "这里只保存该对象，不会执行。练习准入控制可以使用 Pod Security 标签、LimitRange 或 ResourceQuota。")

  private static let kinds = LimitationTable(
    "API kinds", prefix: Text("the kind ", "资源类型 "),
    [
      .init(
        ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"],
        real: Text(
          "A real API server calls the webhook for each matching request, and by default rejects the request if the webhook is unreachable.",
          "真实的 API 服务器会为每个匹配的请求调用 webhook，webhook 不可达时默认拒绝请求。"), instead: builtInAdmission),
      .init(
        ["ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"],
        real: Text(
          "A real API server evaluates the CEL expressions of a bound policy and can deny the request.",
          "真实的 API 服务器会计算已绑定策略中的 CEL 表达式，并可能拒绝请求。"), instead: builtInAdmission),
      .init(
        ["FlowSchema", "PriorityLevelConfiguration"],
        real: Text(
          "A real API server uses it to queue and limit requests under load.",
          "真实的 API 服务器在负载较高时据此对请求排队和限流。"), instead: stored),
      .init(
        ["CSIDriver", "CSINode", "CSIStorageCapacity", "VolumeAttachment"],
        real: Text(
          "A real cluster uses it to work with an installed CSI driver.", "真实集群通过该对象与已安装的 CSI 驱动协作。"
        ),
        instead: Text(
          "No driver can be installed here; use the default StorageClass or a hostPath volume.",
          "这里无法安装驱动；请使用默认的 StorageClass 或 hostPath 卷。")),
    ])

  private static let customKinds = LimitationTable(
    "Custom resources of add-ons", prefix: Text("the kind ", "资源类型 "),
    [
      .init(
        ["*.crd.projectcalico.org", "*.policy.networking.k8s.io"],
        real: Text("Calico configures the network from it.", "Calico 会据此配置网络。"),
        instead: Text(
          "Here only the standard NetworkPolicy (networking.k8s.io) is enforced.",
          "这里只有标准的 NetworkPolicy（networking.k8s.io）会生效。")),
      .init(
        ["BackendTLSPolicy.gateway.networking.k8s.io"],
        real: Text("A real gateway connects to the backend over TLS.", "真实的网关会通过 TLS 连接后端。"),
        instead: Text("Terminate TLS at the Gateway's listener.", "请在 Gateway 的监听器上终止 TLS。")),
      .init(
        ["ListenerSet", "TLSRoute", "TCPRoute", "UDPRoute"].map {
          $0 + ".gateway.networking.k8s.io"
        },
        real: Text(
          "These kinds add listeners to a Gateway, or route its TLS, TCP and UDP traffic to Services.",
          "这些类型用于给 Gateway 添加监听器，或把 TLS、TCP 和 UDP 流量转发到 Service。"),
        instead: Text(
          "Here it is stored unchecked and has no effect; use a Gateway's own listeners and HTTPRoutes.",
          "这里只保存该对象，不做校验，也不会生效；请使用 Gateway 自身的监听器和 HTTPRoute。")),
    ])

  private static let fields = LimitationTable(
    "API fields", prefix: Text("the field ", "字段 "),
    [
      .init(
        [
          "PodSecurityContext.seLinuxOptions", "SecurityContext.seLinuxOptions",
        ],
        real: Text(
          "It sets the SELinux label that limits what the container can access.",
          "它用于设置 SELinux 标签，限制容器可以访问的资源。"),
        instead: Text(
          "Here nothing is confined; try capabilities, runAsUser or readOnlyRootFilesystem.",
          "这里不会施加该限制；可以试试 capabilities、runAsUser 或 readOnlyRootFilesystem。")),
      .init(
        ["PodSecurityContext.windowsOptions", "SecurityContext.windowsOptions"],
        real: Text("It applies to containers on Windows nodes.", "该字段用于 Windows 节点上的容器。"),
        instead: Text("All nodes here run Linux; remove it.", "这里的节点都运行 Linux；请删除该字段。")),
      .init(
        ["PodSecurityContext.sysctls"],
        real: Text(
          "A real runtime sets these kernel parameters in the pod's namespaces.",
          "真实的容器运行时会在 Pod 的命名空间中设置这些内核参数。"),
        instead: Text(
          "Here the kubelet only checks that they are allowed; try sysctl on a node.",
          "这里 kubelet 只检查参数是否被允许；可以在节点上试试 sysctl。")),
      .init(
        [
          "Container.volumeDevices", "PersistentVolumeClaimSpec.volumeMode",
          "PersistentVolumeSpec.volumeMode",
        ],
        real: Text(
          "A Block volume appears in the container as a raw device.", "Block 卷在容器中表现为裸设备。"),
        instead: Text(
          "Use volumeMode Filesystem and volumeMounts.",
          "请使用 volumeMode: Filesystem 和 volumeMounts。")),
      .init(
        [
          "VolumeMount.mountPropagation", "VolumeMount.recursiveReadOnly",
          "PersistentVolumeSpec.mountOptions", "StorageClass.mountOptions",
        ], real: Text("A real node mounts the volume with these options.", "真实的节点会用这些选项挂载卷。"),
        instead: Text("Here only readOnly affects a mount.", "这里只有 readOnly 会影响挂载。")),
      .init(
        ["StorageClass.parameters"],
        real: Text(
          "A real provisioner chooses the disk type and other properties from them.",
          "真实的制备器会据此选择磁盘类型等属性。"),
        instead: Text("All volumes here are alike; you can omit them.", "这里的卷没有类型之分，可以省略这些参数。")),
      .init(
        ["PersistentVolumeClaimSpec.dataSource", "PersistentVolumeClaimSpec.dataSourceRef"],
        real: Text(
          "A CSI driver fills the new volume from the snapshot or claim.",
          "CSI 驱动会用快照或另一个 PVC 填充新卷。"),
        instead: Text(
          "Here the volume starts empty; copy the files with an init container.",
          "这里新卷是空的；请用 Init 容器复制文件。")),
      .init(
        ["PersistentVolumeSpec.persistentVolumeReclaimPolicy"],
        real: Text(
          "With the deprecated Recycle policy, a real cluster erases the volume and makes it Available again.",
          "使用已弃用的 Recycle 策略时，真实集群会清空卷，使其重新变为 Available。"),
        instead: Text("Use Retain or Delete.", "请使用 Retain 或 Delete。")),
      .init(
        [
          "StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted",
          "StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled",
        ],
        real: Text(
          "With Delete, a real cluster removes the claims along with their pods.",
          "设为 Delete 时，真实集群会随 Pod 一起删除 PVC。"),
        instead: Text(
          "Here the claims remain; use kubectl delete pvc.", "这里 PVC 会保留；请用 kubectl delete pvc 删除。")
      ),
      .init(
        ["MetricSpec.external", "MetricSpec.object", "MetricSpec.pods"],
        real: Text(
          "A real autoscaler scales on this metric; custom and external metrics need an adapter.",
          "真实的 HPA 会按该指标扩缩容；自定义指标和外部指标还需要适配器。"),
        instead: Text("Use a Resource metric for cpu or memory.", "请使用 cpu 或 memory 的 Resource 指标。")
      ),
      .init(
        ["ServiceSpec.loadBalancerIP"],
        real: Text("Some providers assign this reserved address.", "部分云厂商会分配这个预留地址。"),
        instead: Text(
          "Here the next free address is assigned; read it with kubectl get service.",
          "这里会分配下一个空闲地址；可用 kubectl get service 查看。")),
      .init(
        ["ServicePort.protocol"],
        real: Text("A real cluster can forward SCTP.", "真实集群可以转发 SCTP。"),
        instead: Text("Use TCP or UDP.", "请使用 TCP 或 UDP。")),
      .init(
        ["IngressBackend.resource", "IngressClassSpec.parameters"],
        real: Text(
          "Some ingress controllers read the object that it refers to.", "部分 Ingress 控制器会读取所引用的对象。"),
        instead: Text(
          "Use a Service as the backend, and annotations for settings.", "请以 Service 为后端，并用注解配置。")),
      .init(
        ["CustomResourceConversion.webhook"],
        real: Text(
          "A real API server calls the webhook to convert between versions.",
          "真实的 API 服务器会调用 webhook 在版本之间转换。"),
        instead: Text("Use the strategy None.", "请使用 None 策略。")),
      .init(
        [
          "JSONSchemaProps.x-kubernetes-validations", "JSONSchemaProps.allOf",
          "JSONSchemaProps.anyOf",
          "JSONSchemaProps.oneOf", "JSONSchemaProps.not", "JSONSchemaProps.format",
        ],
        real: Text(
          "A real API server rejects custom resources that break these CEL rules or constraints.",
          "真实的 API 服务器会拒绝违反这些 CEL 规则或约束的自定义资源。"),
        instead: Text(
          "Here they are not checked; use type, enum, pattern, required and bounds.",
          "这里不检查这些规则；请使用 type、enum、pattern、required 和取值范围。")),
    ] + FlagTables.settings["feature-gated fields"].rows(instead: gated))

  private static let gated = Text(
    "Kubernetes 1.32 drops it unless its feature gate is enabled. Here it is stored but has no effect.",
    "未启用相应特性门控时，Kubernetes 1.32 会丢弃该字段。这里只保存该设置，不会生效。")

  private static let annotations = LimitationTable(
    "Annotations of Kubernetes and cloud providers", prefix: Text("the annotation ", "注解 "),
    [
      .init(
        [
          "service.beta.kubernetes.io/*", "cloud.google.com/*", "networking.gke.io/*",
          "alb.ingress.kubernetes.io/*", "kubernetes.io/ingress.global-static-ip-name",
          "kubernetes.io/ingress.allow-http",
        ],
        real: Text(
          "The provider's controller configures the load balancer from it.", "云厂商的控制器会据此配置负载均衡器。"),
        instead: stored),
      .init(
        ["service.kubernetes.io/topology-mode", "service.kubernetes.io/topology-aware-hints"],
        real: Text(
          "A real cluster prefers endpoints in the client's zone.", "真实集群会优先使用与客户端同一可用区的端点。"),
        instead: Text(
          "Set trafficDistribution: PreferClose.", "请设置 trafficDistribution: PreferClose。")),
      .init(
        ["kubernetes.io/ingress-bandwidth", "kubernetes.io/egress-bandwidth"],
        real: Text(
          "The CNI bandwidth plugin limits the pod's traffic.", "CNI 的 bandwidth 插件会限制 Pod 的流量。"),
        instead: stored),
      .init(
        [
          "container.apparmor.security.beta.kubernetes.io/*",
          "kubernetes.io/enforce-mountable-secrets",
        ],
        real: Text(
          "A real cluster still enforces this deprecated restriction.", "真实集群仍会执行这项已弃用的限制。"),
        instead: stored),
    ])
}
