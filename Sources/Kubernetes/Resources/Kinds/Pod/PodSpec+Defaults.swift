import Tree

/// The defaults that the API server fills in, after `pkg/apis/core/v1/defaults.go`.
extension PodSpec {
  public mutating func setDefaults() {
    if restartPolicy.isEmpty { restartPolicy = "Always" }
    if terminationGracePeriodSeconds == nil { terminationGracePeriodSeconds = 30 }
    if dnsPolicy.isEmpty { dnsPolicy = "ClusterFirst" }
    if schedulerName.isEmpty { schedulerName = "default-scheduler" }
    if securityContext.isNull { securityContext = .emptyObject }
    // `serviceAccount` is a deprecated alias of `serviceAccountName`, so keep the two equal.
    if serviceAccountName.isEmpty { serviceAccountName = serviceAccount }
    if serviceAccount != serviceAccountName { serviceAccount = serviceAccountName }
    for index in containers.indices { containers[index].setDefaults(hostNetwork: hostNetwork) }
    for index in initContainers.indices {
      initContainers[index].setDefaults(hostNetwork: hostNetwork)
    }
    for index in volumes.indices { volumes[index].setDefaults() }
  }

  /// Defaults each missing request to its limit. This applies to pods, but not to templates.
  public mutating func setDefaultRequests() {
    for list in [\PodSpec.containers, \PodSpec.initContainers] {
      for (index, container) in self[keyPath: list].enumerated() {
        for (name, limit) in container.resources.limits
        where container.resources.requests[name] == nil {
          self[keyPath: list][index].resources.requests[name] = limit
        }
      }
    }
  }

  /// Sets the defaults that apply to pods but not to templates.
  public mutating func setPodDefaults() {
    if enableServiceLinks == nil { enableServiceLinks = true }
    if terminationGracePeriodSeconds ?? 0 < 0 { terminationGracePeriodSeconds = 1 }
  }
}

extension Container {
  mutating func setDefaults(hostNetwork: Bool) {
    if terminationMessagePath.isEmpty { terminationMessagePath = "/dev/termination-log" }
    if terminationMessagePolicy.isEmpty { terminationMessagePolicy = "File" }
    if imagePullPolicy.isEmpty {
      imagePullPolicy = ImageName(image).isLatest ? "Always" : "IfNotPresent"
    }
    resources.requests.roundToMilli()
    resources.limits.roundToMilli()
    for index in ports.indices {
      if ports[index].protocol.isEmpty { ports[index].protocol = "TCP" }
      if hostNetwork, ports[index].hostPort == 0 {
        ports[index].hostPort = ports[index].containerPort
      }
    }
    for index in env.indices where !env[index].valueFrom.isNull {
      env[index].valueFrom.setDownwardDefaults()
    }
    for hook in ["postStart", "preStop"] where rest["lifecycle"]?[hook]?["httpGet"] != nil {
      rest["lifecycle"]?.setDefault("/", at: hook, "httpGet", "path")
      rest["lifecycle"]?.setDefault("HTTP", at: hook, "httpGet", "scheme")
    }
    livenessProbe?.setDefaults()
    readinessProbe?.setDefaults()
    startupProbe?.setDefaults()
  }
}

extension Probe {
  mutating func setDefaults() {
    if timeoutSeconds == 0 { timeoutSeconds = 1 }
    if periodSeconds == 0 { periodSeconds = 10 }
    if successThreshold == 0 { successThreshold = 1 }
    if failureThreshold == 0 { failureThreshold = 3 }
    if !grpc.isNull { grpc.setDefault("", at: "service") }
    if var get = httpGet {
      if get.path.isEmpty { get.path = "/" }
      if get.scheme.isEmpty { get.scheme = "HTTP" }
      httpGet = get
    }
  }
}

extension Volume {
  mutating func setDefaults() {
    // The default mode, 420, is 0644 in octal.
    for path in [\Volume.configMap, \Volume.secret, \Volume.projected] {
      if self[keyPath: path].object != nil, self[keyPath: path]["defaultMode"] == nil {
        self[keyPath: path]["defaultMode"] = 420
      }
    }
    if hostPath.object != nil, hostPath["type"] == nil { hostPath["type"] = "" }
    if !emptyDir.isNull { emptyDir.canonicalizeQuantity("sizeLimit") }
    projected.changeItems("sources") { source in
      source["downwardAPI"]?.changeItems("items") { $0.setDownwardDefaults() }
      source["serviceAccountToken"]?.setDefault(3600, at: "expirationSeconds")
    }
    if !rest.isEmpty {
      rest["downwardAPI"]?.setDefault(420, at: "defaultMode")
      rest["downwardAPI"]?.changeItems("items") { $0.setDownwardDefaults() }
      rest["iscsi"]?.setDefault("default", at: "iscsiInterface")
      rest["ephemeral"]?["volumeClaimTemplate"]?.setDefault("Filesystem", at: "spec", "volumeMode")
      rest["ephemeral"]?["volumeClaimTemplate"]?.setDefault(
        .null, at: "metadata", "creationTimestamp")
    }
    let hasSource = tree.object.map { $0.count > 1 } ?? false
    if !hasSource { emptyDir = .emptyObject }
  }
}

extension Value {
  fileprivate mutating func setDefault(_ value: Value, at path: String...) {
    if object != nil, self[path] == nil { set(path[...], to: value) }
  }

  fileprivate mutating func changeItems(_ name: String, _ change: (inout Value) -> Void) {
    guard var items = self[name]?.array else { return }
    for index in items.indices { change(&items[index]) }
    self[name] = .array(items)
  }

  fileprivate mutating func canonicalizeQuantity(_ name: String) {
    if let written = self[name], let quantity = try? Quantity(tree: written) {
      self[name] = quantity.tree
    }
  }

  /// The defaults of an environment variable's source or of a downward API file.
  fileprivate mutating func setDownwardDefaults() {
    self["fieldRef"]?.setDefault("v1", at: "apiVersion")
    self["resourceFieldRef"]?.setDefault("0", at: "divisor")
    self["resourceFieldRef"]?.canonicalizeQuantity("divisor")
  }
}
