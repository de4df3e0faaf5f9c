import Tree

/// The validation of a container's `env[].valueFrom` and `envFrom`, following `ValidateEnv` and
/// `ValidateEnvFrom`.
extension Container {
  func validateSources(at path: String, _ errors: inout FieldErrors) {
    for (index, variable) in env.enumerated() {
      validate(variable, at: "\(path).env[\(index)].valueFrom", &errors)
    }
    for (index, source) in (rest["envFrom"]?.array ?? []).enumerated() {
      let fieldPath = "\(path).envFrom[\(index)]"
      let kinds = ["configMapRef", "secretRef"].filter { source[$0] != nil }
      for kind in kinds {
        let name = source[kind]?["name"]?.string ?? ""
        if name.isEmpty {
          errors.required("\(fieldPath).\(kind).name")
        } else {
          errors.checkObjectName(name, "\(fieldPath).\(kind).name")
        }
      }
      if kinds.isEmpty {
        errors.invalid(
          path + ".envFrom", "\"\"", "must specify one of: `configMapRef` or `secretRef`")
      } else if kinds.count > 1 {
        errors.invalid(
          path + ".envFrom", "\"\"", "may not have more than one field specified at a time")
      }
    }
  }

  private static let sourceKinds = [
    "fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef",
  ]

  private func validate(
    _ variable: EnvVar, at fieldPath: String, _ errors: inout FieldErrors
  ) {
    guard variable.valueFrom.object != nil else { return }
    let kinds = Self.sourceKinds.filter { variable.valueFrom[$0] != nil }
    for kind in kinds {
      let source = variable.valueFrom[kind] ?? .null
      switch kind {
      case "fieldRef":
        Self.validateField(
          source["fieldPath"]?.string ?? "", allowed: Self.podFields, at: "\(fieldPath).fieldRef",
          &errors)
      case "resourceFieldRef":
        Self.validateResource(source, at: "\(fieldPath).resourceFieldRef", &errors)
      case "fileKeyRef":
        for name in ["key", "volumeName", "path"] where source[name]?.string ?? "" == "" {
          errors.required("\(fieldPath).fileKeyRef.\(name)")
        }
      default:
        errors.checkObjectName(source["name"]?.string ?? "", "\(fieldPath).\(kind).name")
        let key = source["key"]?.string ?? ""
        if key.isEmpty { errors.required("\(fieldPath).\(kind).key") }
        for problem in key.isEmpty ? [] : NameRules.configMapKey(key) {
          errors.invalid("\(fieldPath).\(kind).key", string: key, problem)
        }
      }
    }
    if kinds.isEmpty {
      errors.invalid(
        fieldPath, "\"\"",
        "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`")
    } else if !variable.value.isEmpty {
      errors.invalid(fieldPath, "\"\"", "may not be specified when `value` is not empty")
    } else if kinds.count > 1 {
      errors.invalid(fieldPath, "\"\"", "may not have more than one field specified at a time")
    }
  }

  private static let resourceFields = [
    "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu",
    "requests.ephemeral-storage", "requests.memory",
  ]

  private static let podFields = [
    "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName",
    "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs",
  ]

  /// Validates a downward API `resourceFieldRef`.
  static func validateResource(_ source: Value, at fieldPath: String, _ errors: inout FieldErrors) {
    let name = source["resource"]?.string ?? ""
    if name.isEmpty { return errors.required(fieldPath + ".resource") }
    guard resourceFields.contains(name) else {
      return errors.unsupported(fieldPath + ".resource", name, resourceFields)
    }
    let divisor = source["divisor"]?.string ?? "0"
    let sizes = ["1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"]
    let isCPU = name.hasSuffix(".cpu")
    if divisor == "0" || (isCPU ? ["1m", "1"] : sizes).contains(divisor) { return }
    let noun: String =
      if isCPU {
        "cpu"
      } else if name.hasSuffix(".memory") {
        "memory"
      } else {
        "local ephemeral storage"
      }
    errors.invalid(
      fieldPath + ".divisor", string: name,
      "only divisor's values \(isCPU ? "1m and 1" : sizes.joined(separator: ", ")) are supported with the \(noun) resource"
    )
  }

  /// Validates the `fieldPath` of a downward API `fieldRef`.
  static func validateField(
    _ path: String, allowed: [String], at refPath: String, _ errors: inout FieldErrors
  ) {
    if path.isEmpty { return errors.required(refPath + ".fieldPath") }
    let isEntry =
      path.hasSuffix("']")
      && ["metadata.labels['", "metadata.annotations['"].contains(where: path.hasPrefix)
    if allowed.contains(path) || isEntry { return }
    let isKnown = [
      "metadata.annotations", "metadata.labels", "spec.restartPolicy", "spec.schedulerName",
      "status.phase",
    ].contains(path)
    if isKnown || podFields.contains(path) {
      errors.unsupported(refPath + ".fieldPath", path, allowed)
    } else {
      errors.invalid(
        refPath + ".fieldPath", string: path,
        "error converting fieldPath: field label not supported: \(path)")
    }
  }
}

extension ResourceRequirements {
  private static let standard = ["cpu", "memory", "ephemeral-storage"]

  /// A resource name must be one of Kubernetes' own or have a domain prefix.
  static func validateName(_ name: String, at fieldPath: String, _ errors: inout FieldErrors) {
    errors.check(name, fieldPath, with: NameRules.qualifiedName)
    if name.contains("/") || standard.contains(name) || name.hasPrefix("hugepages-") { return }
    if !["storage", "pods", "services"].contains(name), !name.hasPrefix("requests."),
      !name.hasPrefix("limits.")
    {
      errors.invalid(
        fieldPath, resourceName: name, "must be a standard resource type or fully qualified")
    }
    errors.invalid(fieldPath, resourceName: name, "must be a standard resource for containers")
  }

  /// Extended resources cannot be overcommitted, so each request must equal its limit.
  func validateExtended(at path: String, _ errors: inout FieldErrors) {
    for (name, request) in requests
    where name.contains("/") && !name.hasPrefix("kubernetes.io/") && !name.hasPrefix("requests.") {
      guard let limit = limits[name] else {
        errors.required(path + ".limits", "Limit must be set for non overcommitable resources")
        continue
      }
      if limit != request {
        errors.invalid(
          path + ".requests", string: request.text,
          "must be equal to \(name) limit of \(limit.text)")
      }
    }
  }
}

extension FieldErrors {
  fileprivate mutating func checkObjectName(_ name: String, _ field: String) {
    check(name, field, with: NameRules.dns1123Subdomain)
  }
}
