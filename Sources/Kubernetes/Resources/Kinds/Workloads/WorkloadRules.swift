import Tree

/// Validation rules shared by workloads with a selector and a template.
public enum WorkloadRules {
  /// Validates a selector and its template, following `ValidatePodTemplateSpecForReplicaSet` and
  /// its counterparts. `requireAlways` demands `restartPolicy: Always`.
  public static func validate(
    _ selector: LabelSelector?, _ template: PodTemplate, _ errors: inout FieldErrors,
    requireAlways: Bool
  ) {
    if let selector {
      selector.validate(at: "spec.selector", &errors)
      if selector.matchLabels.isEmpty, selector.matchExpressions.isEmpty {
        errors.invalid(
          "spec.selector", selector.goText, "empty selector is invalid for deployment")
      }
    } else {
      errors.required("spec.selector")
    }
    if let selector, selector.requirements == nil {
      errors.invalid("spec.selector", selector.goText, "invalid label selector")
    } else {
      requireMatch(selector, template, &errors)
    }
    validate(template, &errors, requireAlways: requireAlways)
  }

  static func requireMatch(
    _ selector: LabelSelector?, _ template: PodTemplate, _ errors: inout FieldErrors
  ) {
    if selector?.requirements?.matches(template.metadata.labels) == true { return }
    errors.invalid(
      "spec.template.metadata.labels", goMap(template.metadata.labels),
      "`selector` does not match template `labels`")
    errors.note(.selectorMismatch)
  }

  public static func validate(
    _ template: PodTemplate, _ errors: inout FieldErrors, requireAlways: Bool,
    kind: String = "ReplicaSet", at path: String = "spec.template"
  ) {
    errors.checkLabels(template.metadata.labels, path + ".labels")
    for key in template.metadata.annotations.keys {
      errors.check(key, path + ".annotations") { NameRules.qualifiedName($0.lowercased()) }
    }
    template.spec.validate(at: path + ".spec", &errors)
    if !template.spec.ephemeralContainers.isEmpty {
      errors.forbidden(
        path + ".spec.ephemeralContainers", "ephemeral containers not allowed in pod template")
    }
    if requireAlways { Self.requireAlways(template, kind, &errors) }
  }

  /// Checks that a long-running workload's pods have `restartPolicy: Always` and no active
  /// deadline.
  static func requireAlways(
    _ template: PodTemplate, _ kind: String, _ errors: inout FieldErrors
  ) {
    let policy = template.spec.restartPolicy
    if policy != "Always", !policy.isEmpty {
      errors.unsupported("spec.template.spec.restartPolicy", policy, ["Always"])
    }
    if template.spec.activeDeadlineSeconds != nil {
      errors.forbidden(
        "spec.template.spec.activeDeadlineSeconds",
        "activeDeadlineSeconds in \(kind) is not Supported")
    }
  }

  /// Reports a change to the selector, which is immutable.
  public static func validateSelectorUpdate(
    _ new: LabelSelector?, _ old: LabelSelector?, _ errors: inout FieldErrors
  ) {
    guard let new, new != old else { return }
    errors.invalid("spec.selector", new.goText, "field is immutable")
  }

  /// A map as Go's `%#v` shows it.
  public static func goMap(_ labels: StringMap) -> String {
    labels.isEmpty
      ? "map[string]string(nil)"
      : "map[string]string{"
        + labels.map { quoted($0.key) + ":" + quoted($0.value) }.joined(separator: ", ") + "}"
  }
}

extension LabelSelector {
  /// The selector as Go's `%#v` shows it, as messages about immutable fields do.
  public var goText: String {
    let expressions =
      matchExpressions.isEmpty
      ? "[]v1.LabelSelectorRequirement(nil)"
      : "[]v1.LabelSelectorRequirement{"
        + matchExpressions.map { requirement in
          let values =
            requirement.values.isEmpty
            ? "[]string(nil)"
            : "[]string{" + requirement.values.map(quoted).joined(separator: ", ") + "}"
          return
            "v1.LabelSelectorRequirement{Key:\(quoted(requirement.key)), Operator:\(quoted(requirement.operator)), Values:\(values)}"
        }.joined(separator: ", ") + "}"
    return
      "v1.LabelSelector{MatchLabels:\(WorkloadRules.goMap(matchLabels)), MatchExpressions:\(expressions)}"
  }
}

extension LabelSelector? {
  /// The SELECTOR column.
  public var cell: String { self?.text.orNone ?? "<none>" }
}

extension PodSpec {
  public var containerNames: String { containers.map(\.name).joined(separator: ",") }
  public var imageNames: String { containers.map(\.image).joined(separator: ",") }
}
