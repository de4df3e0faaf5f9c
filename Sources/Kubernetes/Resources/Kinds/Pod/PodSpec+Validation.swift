import Tree

/// The API server's rules for pods, after `pkg/apis/core/validation/validation.go`.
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
    validateEnumerations(at: path, &errors)
    validateNames(at: path, &errors)
    validateNetwork(at: path, &errors)
    errors.checkLabels(nodeSelector, path + ".nodeSelector")
    for (index, toleration) in tolerations.enumerated() {
      toleration.validate(at: "\(path).tolerations[\(index)]", &errors)
    }
    for (index, constraint) in topologySpreadConstraints.enumerated() {
      constraint.validate(at: "\(path).topologySpreadConstraints[\(index)]", &errors)
    }
    affinity?.validate(at: path + ".affinity", &errors)
    if !nodeName.isEmpty {
      errors.check(nodeName, path + ".nodeName", with: NameRules.dns1123Subdomain)
    }
    if !serviceAccountName.isEmpty {
      errors.check(
        serviceAccountName, path + ".serviceAccountName", with: NameRules.dns1123Subdomain)
    }
    if let seconds = terminationGracePeriodSeconds, seconds < 0 {
      errors.invalid(
        path + ".terminationGracePeriodSeconds", seconds, "must be greater than or equal to 0")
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
    } else if !["Always", "OnFailure", "Never"].contains(restartPolicy) {
      errors.unsupported(
        path + ".restartPolicy", restartPolicy, ["Always", "OnFailure", "Never"])
    }
    if !["ClusterFirst", "ClusterFirstWithHostNet", "Default", "None"].contains(dnsPolicy) {
      errors.unsupported(
        path + ".dnsPolicy", dnsPolicy,
        ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"])
    }
    if let preemptionPolicy, !["Never", "PreemptLowerPriority"].contains(preemptionPolicy) {
      errors.unsupported(
        path + ".preemptionPolicy", preemptionPolicy, ["PreemptLowerPriority", "Never"])
    }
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
  func validate(at path: String, _ errors: inout FieldErrors) {
    if maxSkew <= 0 {
      errors.invalid(path + ".maxSkew", Int64(maxSkew), "must be greater than zero")
    }
    if topologyKey.isEmpty { errors.required(path + ".topologyKey", "can not be empty") }
    if !["DoNotSchedule", "ScheduleAnyway"].contains(whenUnsatisfiable) {
      errors.unsupported(
        path + ".whenUnsatisfiable", whenUnsatisfiable, ["DoNotSchedule", "ScheduleAnyway"])
    }
    if let minDomains, whenUnsatisfiable != "DoNotSchedule" {
      errors.invalid(
        path + ".minDomains", Int64(minDomains),
        "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not \(whenUnsatisfiable)")
    }
    labelSelector?.validate(at: path + ".labelSelector", &errors)
  }
}

extension Affinity {
  func validate(at path: String, _ errors: inout FieldErrors) {
    if let required = nodeAffinity?.required {
      let place = path + ".nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"
      if required.nodeSelectorTerms.isEmpty {
        errors.required(place + ".nodeSelectorTerms", "must have at least one node selector term")
      }
      for (index, term) in required.nodeSelectorTerms.enumerated() {
        term.validate(at: "\(place).nodeSelectorTerms[\(index)]", &errors)
      }
    }
    for (name, half) in [("podAffinity", podAffinity), ("podAntiAffinity", podAntiAffinity)] {
      for (index, term) in (half?.required ?? []).enumerated() {
        let place = "\(path).\(name).requiredDuringSchedulingIgnoredDuringExecution[\(index)]"
        if term.topologyKey.isEmpty { errors.required(place + ".topologyKey", "can not be empty") }
        errors.check(term.topologyKey, place + ".topologyKey", with: NameRules.qualifiedName)
        term.labelSelector?.validate(at: place + ".labelSelector", &errors)
      }
      for (index, term) in (half?.preferred ?? []).enumerated() where !(1...100 ~= term.weight) {
        errors.invalid(
          "\(path).\(name).preferredDuringSchedulingIgnoredDuringExecution[\(index)].weight",
          Int64(term.weight), "must be in the range 1-100")
      }
    }
    for (index, term) in (nodeAffinity?.preferred ?? []).enumerated()
    where !(1...100 ~= term.weight) {
      errors.invalid(
        "\(path).nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[\(index)].weight",
        Int64(term.weight), "must be in the range 1-100")
    }
  }
}

extension NodeSelectorTerm {
  func validate(at path: String, _ errors: inout FieldErrors) {
    for (index, requirement) in matchExpressions.enumerated() {
      let place = "\(path).matchExpressions[\(index)]"
      if !["Gt", "Lt"].contains(requirement.operator) {
        errors.checkExpression(requirement.operator, requirement.values, place)
      } else if requirement.values.count != 1 {
        errors.required(
          place + ".values", "must be specified single value when `operator` is 'Lt' or 'Gt'")
      }
      errors.check(requirement.key, place + ".key", with: NameRules.qualifiedName)
    }
  }
}
