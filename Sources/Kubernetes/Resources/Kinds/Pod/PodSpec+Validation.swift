import Tree

/// The validation of pod specs, following `pkg/apis/core/validation/validation.go`.
extension PodSpec {
  public func validate(at path: String, _ errors: inout FieldErrors) {
    var mountable = self
    if let valid = validateVolumes(at: path + ".volumes", &errors) { mountable.volumes = valid }
    if containers.isEmpty { errors.required(path + ".containers") }
    var names: [String] = []
    for (index, container) in containers.enumerated() {
      container.validate(at: "\(path).containers[\(index)]", spec: mountable, &names, &errors)
    }
    for (index, container) in initContainers.enumerated() {
      container.validate(
        at: "\(path).initContainers[\(index)]", spec: mountable, isInit: true, &names, &errors)
    }
    validateHostPorts(at: path, &errors)
    SecurityRules.validate(pod: securityContext, at: path + ".securityContext", &errors)
    if rest["hostPID"] == true, rest["shareProcessNamespace"] == true {
      errors.invalid(
        path + ".securityContext.shareProcessNamespace", "true",
        "ShareProcessNamespace and HostPID cannot both be enabled")
    }
    validateEnumerations(at: path, &errors)
    validateDNSConfig(at: path, &errors)
    validateNetwork(at: path, &errors)
    errors.checkLabels(nodeSelector, path + ".nodeSelector")
    for (index, toleration) in tolerations.enumerated() {
      toleration.validate(at: "\(path).tolerations[\(index)]", &errors)
    }
    for (index, constraint) in topologySpreadConstraints.enumerated() {
      let fieldPath = "\(path).topologySpreadConstraints[\(index)]"
      let pair = constraint.pair
      if topologySpreadConstraints[(index + 1)...].contains(where: { $0.pair == pair }) {
        errors.duplicate(fieldPath + ".{topologyKey, whenUnsatisfiable}", quoted(pair))
      }
      constraint.validate(at: fieldPath, &errors)
    }
    affinity?.validate(at: path + ".affinity", &errors)
    for (field, name) in [
      ("nodeName", nodeName), ("serviceAccountName", serviceAccountName),
      ("priorityClassName", priorityClassName),
      ("runtimeClassName", rest["runtimeClassName"]?.string ?? ""),
    ] where !name.isEmpty {
      errors.check(name, path + "." + field, with: NameRules.dns1123Subdomain)
    }
    if rest["os"]?["name"] == "" {
      errors.required(path + ".os.name", "cannot be empty")
    } else {
      errors.checkOneOf(rest["os"]?["name"]?.string, path + ".os", "linux", "windows")
    }
    if let seconds = activeDeadlineSeconds, seconds < 1 || seconds > Int64(Int32.max) {
      errors.invalid(
        path + ".activeDeadlineSeconds", seconds, "must be between 1 and 2147483647, inclusive")
    }
    for (index, gate) in schedulingGates.enumerated() {
      errors.check(gate.name, "\(path).schedulingGates[\(index)]", with: NameRules.qualifiedName)
      if schedulingGates[..<index].contains(gate) {
        errors.duplicate("\(path).schedulingGates[\(index)]", quoted(gate.name))
      }
    }
  }

  private func validateEnumerations(at path: String, _ errors: inout FieldErrors) {
    if restartPolicy.isEmpty {
      errors.required(path + ".restartPolicy")
    } else {
      errors.checkOneOf(restartPolicy, path + ".restartPolicy", "Always", "OnFailure", "Never")
    }
    errors.checkOneOf(
      dnsPolicy, path + ".dnsPolicy", "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None")
    errors.checkOneOf(preemptionPolicy, path + ".preemptionPolicy", "PreemptLowerPriority", "Never")
  }
}

extension Toleration {
  func validate(at path: String, _ errors: inout FieldErrors) {
    if !key.isEmpty {
      errors.check(key, path + ".key", with: NameRules.qualifiedName)
    }
    if key.isEmpty, `operator` != "Exists" {
      errors.invalid(
        path + ".operator", string: `operator`,
        "operator must be Exists when `key` is empty, which means \"match all values and all keys\""
      )
    }
    if tolerationSeconds != nil, effect != "NoExecute" {
      errors.invalid(
        path + ".effect", string: effect,
        "effect must be 'NoExecute' when `tolerationSeconds` is set")
    }
    switch `operator` {
    case "", "Equal":
      errors.check(value, path + ".operator", with: NameRules.labelValue)
    case "Exists":
      if !value.isEmpty {
        errors.invalid(
          path + ".operator", string: value, "value must be empty when `operator` is 'Exists'")
      }
    default: errors.unsupported(path + ".operator", `operator`, ["Equal", "Exists"])
    }
    if !effect.isEmpty, !["NoSchedule", "PreferNoSchedule", "NoExecute"].contains(effect) {
      errors.unsupported(path + ".effect", effect, ["NoSchedule", "PreferNoSchedule", "NoExecute"])
    }
  }
}

extension TopologySpreadConstraint {
  fileprivate var pair: String { "{\(topologyKey), \(whenUnsatisfiable)}" }

  func validate(at path: String, _ errors: inout FieldErrors) {
    if maxSkew <= 0 {
      errors.invalid(path + ".maxSkew", Int64(maxSkew), "must be greater than zero")
    }
    if topologyKey.isEmpty { errors.required(path + ".topologyKey", "can not be empty") }
    errors.checkOneOf(
      whenUnsatisfiable, path + ".whenUnsatisfiable", "DoNotSchedule", "ScheduleAnyway")
    if let minDomains, whenUnsatisfiable != "DoNotSchedule" {
      errors.invalid(
        path + ".minDomains", Int64(minDomains),
        "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not \(whenUnsatisfiable)")
    }
    errors.checkOneOf(nodeAffinityPolicy, path + ".nodeAffinityPolicy", "Honor", "Ignore")
    errors.checkOneOf(nodeTaintsPolicy, path + ".nodeTaintsPolicy", "Honor", "Ignore")
    if labelSelector == nil, !matchLabelKeys.isEmpty {
      errors.forbidden(
        path + ".matchLabelKeys", "must not be specified when labelSelector is not set")
    }
    labelSelector?.validate(at: path + ".labelSelector", &errors)
  }
}

extension Affinity {
  private static let required: String = ".requiredDuringSchedulingIgnoredDuringExecution"
  private static let preferred: String = ".preferredDuringSchedulingIgnoredDuringExecution"

  /// The required and preferred node terms, each with its field path.
  public func nodeTerms(at path: String) -> [(path: String, term: NodeSelectorTerm)] {
    let path = path + ".nodeAffinity"
    let terms = nodeAffinity?.required?.nodeSelectorTerms ?? []
    return terms.enumerated().map { ("\(path)\(Self.required).nodeSelectorTerms[\($0)]", $1) }
      + (nodeAffinity?.preferred ?? []).enumerated().map {
        ("\(path)\(Self.preferred)[\($0)].preference", $1.preference)
      }
  }

  /// The terms of pod affinity and anti-affinity, each with its field path.
  public func podTerms(at path: String) -> [(path: String, term: PodAffinityTerm)] {
    var terms: [(path: String, term: PodAffinityTerm)] = []
    for (name, affinity) in [(".podAffinity", podAffinity), (".podAntiAffinity", podAntiAffinity)] {
      terms += (affinity?.required ?? []).enumerated().map {
        ("\(path + name)\(Self.required)[\($0)]", $1)
      }
      terms += (affinity?.preferred ?? []).enumerated().map {
        ("\(path + name)\(Self.preferred)[\($0)].podAffinityTerm", $1.podAffinityTerm)
      }
    }
    return terms
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    if nodeAffinity?.required?.nodeSelectorTerms.isEmpty == true {
      errors.required(
        "\(path).nodeAffinity\(Self.required).nodeSelectorTerms",
        "must have at least one node selector term")
    }
    let weights: [(String, [Int32]?)] = [
      ("nodeAffinity", nodeAffinity?.preferred.map(\.weight)),
      ("podAffinity", podAffinity?.preferred.map(\.weight)),
      ("podAntiAffinity", podAntiAffinity?.preferred.map(\.weight)),
    ]
    for (name, list) in weights {
      for (index, weight) in (list ?? []).enumerated() where !(1...100 ~= weight) {
        errors.invalid(
          "\(path).\(name)\(Self.preferred)[\(index)].weight", Int64(weight),
          "must be in the range 1-100")
      }
    }
    for (fieldPath, term) in nodeTerms(at: path) { term.validate(at: fieldPath, &errors) }
    for (fieldPath, term) in podTerms(at: path) {
      term.labelSelector?.validate(at: fieldPath + ".labelSelector", &errors)
      if term.topologyKey.isEmpty {
        errors.required(fieldPath + ".topologyKey", "can not be empty")
      }
      errors.check(term.topologyKey, fieldPath + ".topologyKey", with: NameRules.qualifiedName)
    }
  }
}

extension NodeSelectorTerm {
  func validate(at path: String, _ errors: inout FieldErrors) {
    for (index, requirement) in matchExpressions.enumerated() {
      let fieldPath = "\(path).matchExpressions[\(index)]"
      if !["Gt", "Lt"].contains(requirement.operator) {
        errors.checkExpression(requirement.operator, requirement.values, fieldPath)
      } else if requirement.values.count != 1 {
        errors.required(
          fieldPath + ".values", "must be specified single value when `operator` is 'Lt' or 'Gt'")
      }
      errors.check(requirement.key, fieldPath + ".key", with: NameRules.qualifiedName)
    }
  }
}
