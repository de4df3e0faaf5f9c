import Tree

extension Container {
  /// Validates one container of `spec`. `names` collects the pod's container names, to find
  /// duplicates.
  func validate(
    at path: String, spec: PodSpec, isInit: Bool = false, _ names: inout [String],
    _ errors: inout FieldErrors
  ) {
    if name.isEmpty {
      errors.required(path + ".name")
    } else {
      errors.check(name, path + ".name", with: NameRules.dns1123Label)
      if names.contains(name) {
        errors.duplicate(path + ".name", quoted(name))
      } else {
        names.append(name)
      }
    }
    if image.isEmpty { errors.required(path + ".image") }
    validatePorts(at: path + ".ports", &errors)
    validateEnvironment(at: path + ".env", &errors)
    validateSources(at: path, &errors)
    validateMounts(at: path + ".volumeMounts", volumes: spec.volumes, &errors)
    errors.checkOneOf(imagePullPolicy, path + ".imagePullPolicy", "Always", "IfNotPresent", "Never")
    errors.checkOneOf(
      terminationMessagePolicy, path + ".terminationMessagePolicy", "File", "FallbackToLogsOnError")
    resources.validate(at: path + ".resources", &errors)
    if let context = rest["securityContext"] {
      SecurityRules.validate(container: context, at: path + ".securityContext", &errors)
    }
    if !isInit || restartPolicy != nil {
      validateLifecycle(at: path + ".lifecycle", spec.terminationGracePeriodSeconds ?? 30, &errors)
    } else if rest["lifecycle"] != nil {
      errors.forbidden(
        path + ".lifecycle", "may not be set for init containers without restartPolicy=Always")
    }
    for (name, probe) in [
      ("livenessProbe", livenessProbe), ("readinessProbe", readinessProbe),
      ("startupProbe", startupProbe),
    ] {
      guard let probe else { continue }
      if isInit, restartPolicy == nil {
        errors.forbidden(
          path + "." + name, "may not be set for init containers without restartPolicy=Always")
      } else {
        probe.validate(at: path + "." + name, &errors)
        if name == "readinessProbe", let seconds = probe.rest["terminationGracePeriodSeconds"]?.int
        {
          errors.invalid(
            path + ".readinessProbe.terminationGracePeriodSeconds", seconds,
            "must not be set for readinessProbes")
        }
        if name != "readinessProbe", probe.successThreshold != 1 {
          errors.invalid(
            "\(path).\(name).successThreshold", Int64(probe.successThreshold), "must be 1")
        }
      }
    }
  }

  private func validateLifecycle(
    at path: String, _ grace: Int64, _ errors: inout FieldErrors
  ) {
    for name in ["postStart", "preStop"] {
      guard let handler = rest["lifecycle"]?[name] else { continue }
      let fieldPath = path + "." + name
      errors.checkHandler(handler, ["exec", "httpGet", "tcpSocket", "sleep"], fieldPath)
      if let sleep = handler["sleep"] {
        let seconds = sleep["seconds"]?.int ?? 0
        if errors.allowsZeroSleep, seconds < 0 || seconds > grace {
          errors.invalid(
            fieldPath + ".sleep", seconds,
            "must be non-negative and less than terminationGracePeriodSeconds (\(grace))")
        } else if !errors.allowsZeroSleep, seconds <= 0 || seconds > grace {
          errors.invalid(
            fieldPath + ".sleep", seconds,
            "must be greater than 0 and less than terminationGracePeriodSeconds (\(grace)). Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep."
          )
        }
      }
    }
  }

  private func validatePorts(at path: String, _ errors: inout FieldErrors) {
    var names: [String] = []
    for (index, port) in ports.enumerated() {
      let fieldPath = "\(path)[\(index)]"
      if !port.name.isEmpty {
        let problems = NameRules.portName(port.name)
        for problem in problems { errors.invalid(fieldPath + ".name", string: port.name, problem) }
        if problems.isEmpty {
          if names.contains(port.name) {
            errors.duplicate(fieldPath + ".name", quoted(port.name))
          } else {
            names.append(port.name)
          }
        }
      }
      if port.containerPort == 0 {
        errors.required(fieldPath + ".containerPort")
      } else {
        errors.checkPort(Int64(port.containerPort), fieldPath + ".containerPort")
      }
      if port.hostPort != 0 { errors.checkPort(Int64(port.hostPort), fieldPath + ".hostPort") }
      errors.checkOneOf(port.protocol, fieldPath + ".protocol", "SCTP", "TCP", "UDP")
    }
  }

  private func validateEnvironment(at path: String, _ errors: inout FieldErrors) {
    for (index, variable) in env.enumerated() {
      let fieldPath = "\(path)[\(index)]"
      if variable.name.isEmpty {
        errors.required(fieldPath + ".name")
      } else {
        errors.check(variable.name, fieldPath + ".name", with: NameRules.relaxedEnvVarName)
      }
    }
  }

  private func validateMounts(at path: String, volumes: [Volume], _ errors: inout FieldErrors) {
    for (index, mount) in volumeMounts.enumerated() {
      let fieldPath = "\(path)[\(index)]"
      if mount.name.isEmpty { errors.required(fieldPath + ".name") }
      if !volumes.contains(where: { $0.name == mount.name }) {
        errors.notFound(fieldPath + ".name", quoted(mount.name))
      }
      if mount.mountPath.isEmpty { errors.required(fieldPath + ".mountPath") }
      if volumeMounts[..<index].contains(where: { $0.mountPath == mount.mountPath }) {
        errors.invalid(fieldPath + ".mountPath", string: mount.mountPath, "must be unique")
      }
      if !mount.subPath.isEmpty { errors.checkDescending(mount.subPath, path + ".subPath") }
      let rest: Value = mount.tree
      if let text = rest["subPathExpr"]?.string, !text.isEmpty, !mount.subPath.isEmpty {
        errors.invalid(
          fieldPath + ".subPathExpr", string: text, "subPathExpr and subPath are mutually exclusive"
        )
      }
      let mode = rest["mountPropagation"]?.string
      let field = path + ".mountPropagation"
      errors.checkOneOf(mode, field, "Bidirectional", "HostToContainer", "None")
      if mode == "Bidirectional", self.rest["securityContext"]?["privileged"] != true {
        errors.forbidden(
          field, "Bidirectional mount propagation is available only to privileged containers")
      }
    }
  }
}

extension ResourceRequirements {
  public func validate(at path: String, _ errors: inout FieldErrors) {
    for (name, limit) in limits {
      let fieldPath = "\(path).limits[\(name)]"
      Self.validateName(name, at: fieldPath, &errors)
      if limit < Quantity.zero {
        errors.invalid(fieldPath, string: limit.text, "must be greater than or equal to 0")
      }
    }
    validateExtended(at: path, &errors)
    for (name, request) in requests {
      let fieldPath = "\(path).requests[\(name)]"
      Self.validateName(name, at: fieldPath, &errors)
      if request < Quantity.zero {
        errors.invalid(fieldPath, string: request.text, "must be greater than or equal to 0")
      }
      if let limit = limits[name], limit < request {
        // The message names the resource, and the limit that is too low.
        errors.invalid(
          path + ".requests", string: request.text,
          "must be less than or equal to \(name) limit of \(limit.text)")
        errors.note(.requestAboveLimit(resource: name))
      }
    }
  }
}

extension Probe {
  func validate(at path: String, _ errors: inout FieldErrors) {
    errors.checkHandler(tree, ["exec", "httpGet", "tcpSocket", "grpc"], path)
    let numbers = [
      ("initialDelaySeconds", initialDelaySeconds), ("timeoutSeconds", timeoutSeconds),
      ("periodSeconds", periodSeconds), ("successThreshold", successThreshold),
      ("failureThreshold", failureThreshold),
    ]
    for (name, number) in numbers where number < 0 {
      errors.invalid("\(path).\(name)", Int64(number), "must be greater than or equal to 0")
    }
  }
}

extension FieldErrors {
  /// Accepts nil, for a field that is not set.
  public mutating func checkOneOf(_ value: String?, _ path: String, _ supported: String...) {
    if let value, !supported.contains(value) { unsupported(path, value, supported) }
  }

  /// A probe or lifecycle hook has exactly one of the `allowed` actions.
  fileprivate mutating func checkHandler(_ handler: Value, _ allowed: [String], _ path: String) {
    let kinds: [String] = allowed.filter { handler[$0]?.object != nil }
    guard let kind = kinds.first, let action = handler[kind] else {
      return required(path, "must specify a handler type")
    }
    let fieldPath: String = path + "." + kind
    if kind == "exec" {
      if (action["command"]?.array ?? []).isEmpty { required(fieldPath + ".command") }
    } else if let name = action["port"]?.string {
      check(name, fieldPath + ".port", with: NameRules.portName)
    } else if kind != "sleep" {
      checkPort(action["port"]?.int ?? 0, fieldPath + ".port")
    }
    // An empty scheme defaults to HTTP.
    if action["scheme"] != "" {
      checkOneOf(action["scheme"]?.string, fieldPath + ".scheme", "HTTP", "HTTPS")
    }
    for extra in kinds.dropFirst() {
      forbidden(path + "." + extra, "may not specify more than 1 handler type")
    }
  }

  public mutating func checkPort(_ port: Int64, _ path: String) {
    if port < 1 || port > 65535 { invalid(path, port, "must be between 1 and 65535, inclusive") }
  }

  /// Reports each problem that one of the `NameRules` finds.
  public mutating func check(_ name: String, _ path: String, with rule: (String) -> [String]) {
    for problem in rule(name) { invalid(path, string: name, problem) }
  }

  /// Checks the operator and the number of values in a label or node selector's expression.
  mutating func checkExpression(_ operation: String, _ values: [String], _ path: String) {
    switch operation {
    case "In", "NotIn":
      if values.isEmpty {
        required(path + ".values", "must be specified when `operator` is 'In' or 'NotIn'")
      }
    case "Exists", "DoesNotExist":
      if !values.isEmpty {
        forbidden(
          path + ".values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")
      }
    default: invalid(path + ".operator", string: operation, "not a valid selector operator")
    }
  }

  /// The rules for labels and node selectors: qualified names and label values.
  public mutating func checkLabels(_ labels: StringMap, _ path: String) {
    for (key, value) in labels {
      check(key, path, with: NameRules.qualifiedName)
      check(value, path, with: NameRules.labelValue)
    }
  }

  public mutating func checkNotNegative(_ number: Int64?, _ path: String) {
    if let number, number < 0 { invalid(path, number, "must be greater than or equal to 0") }
  }
}

extension LabelSelector {
  public func validate(at path: String, _ errors: inout FieldErrors) {
    errors.checkLabels(matchLabels, path + ".matchLabels")
    for (index, requirement) in matchExpressions.enumerated() {
      let fieldPath = "\(path).matchExpressions[\(index)]"
      errors.checkExpression(requirement.operator, requirement.values, fieldPath)
      errors.check(requirement.key, fieldPath + ".key", with: NameRules.qualifiedName)
      for (valueIndex, value) in requirement.values.enumerated() {
        errors.check(value, "\(fieldPath).values[\(valueIndex)]", with: NameRules.labelValue)
      }
    }
  }
}
