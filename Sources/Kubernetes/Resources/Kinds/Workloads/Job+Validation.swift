import Tree

/// The validation of Jobs, following `validateJobSpec` and `ValidateJobSpecUpdate`.
extension JobSpec {
  public func validate(at path: String, _ errors: inout FieldErrors) {
    errors.checkNotNegative(parallelism.map(Int64.init), path + ".parallelism")
    errors.checkNotNegative(completions.map(Int64.init), path + ".completions")
    errors.checkNotNegative(activeDeadlineSeconds, path + ".activeDeadlineSeconds")
    errors.checkNotNegative(backoffLimit.map(Int64.init), path + ".backoffLimit")
    errors.checkNotNegative(
      ttlSecondsAfterFinished.map(Int64.init), path + ".ttlSecondsAfterFinished")
    errors.checkNotNegative(backoffLimitPerIndex.map(Int64.init), path + ".backoffLimitPerIndex")
    errors.checkNotNegative(maxFailedIndexes.map(Int64.init), path + ".maxFailedIndexes")
    validateMode(at: path, &errors)
    WorkloadRules.validate(template, &errors, requireAlways: false, at: path + ".template")
    switch template.spec.restartPolicy {
    case "OnFailure" where rest["podFailurePolicy"] != nil:
      errors.invalid(
        path + ".template.spec.restartPolicy", string: "OnFailure",
        "only \"Never\" is supported when podFailurePolicy is specified")
    case "OnFailure", "Never": break
    // Defaulting has already turned an omitted policy into Always.
    case "Always", "":
      errors.required(
        path + ".template.spec.restartPolicy", "valid values: \"OnFailure\", \"Never\"")
    case let policy:
      errors.unsupported(
        path + ".template.spec.restartPolicy", policy, ["OnFailure", "Never"])
    }
    let policies: [String] = ["Failed", "TerminatingOrFailed"]
    if let policy = podReplacementPolicy, !policies.contains(policy) {
      let supported: [String] = rest["podFailurePolicy"] == nil ? policies : ["Failed"]
      errors.unsupported(path + ".podReplacementPolicy", policy, supported)
    }
  }

  private func validateMode(at path: String, _ errors: inout FieldErrors) {
    let mode = completionMode ?? "NonIndexed"
    errors.checkOneOf(mode, path + ".completionMode", "NonIndexed", "Indexed")
    if mode == "Indexed" {
      if completions == nil {
        errors.required(path + ".completions", "when completion mode is Indexed")
      }
      if let parallelism, parallelism > 100_000 {
        errors.invalid(
          path + ".parallelism", Int64(parallelism),
          "must be less than or equal to 100000 when completion mode is Indexed")
      }
    } else if let backoffLimitPerIndex {
      errors.invalid(
        path + ".backoffLimitPerIndex", Int64(backoffLimitPerIndex),
        "requires indexed completion mode")
    }
  }
}

extension Job {
  /// Checks that the generated labels and selector match the Job's name and UID. An exported Job
  /// fails this check, because it still has the original's UID.
  func validateGeneratedLabels(_ metadata: Metadata, _ errors: inout FieldErrors) {
    let labels = spec.template.metadata.labels
    func text(_ map: StringMap) -> String {
      "map[string]string{"
        + map.map { "\(quoted($0.key)):\(quoted($0.value))" }.joined(separator: ", ") + "}"
    }
    let expected = [
      ("controller-uid", metadata.uid), ("job-name", metadata.name), (Self.uidLabel, metadata.uid),
      (Self.nameLabel, metadata.name),
    ]
    for (key, value) in expected where labels[key] != nil && labels[key] != value {
      errors.invalid("spec.template.metadata.labels[\(key)]", text(labels), "must be '\(value)'")
    }
    guard let matchLabels = spec.selector?.matchLabels,
      !matchLabels.allSatisfy({ pair in expected.contains { $0 == (pair.key, pair.value) } })
    else { return }
    errors.invalid(
      "spec.selector",
      "v1.LabelSelector{MatchLabels:\(text(matchLabels)), MatchExpressions:[]v1.LabelSelectorRequirement(nil)}",
      "`selector` not auto-generated")
  }

  public func validateUpdate(from old: Job, _ metadata: Metadata, _ errors: inout FieldErrors) {
    let isElastic =
      spec.completionMode == "Indexed" && old.spec.completions != nil
      && spec.completions == spec.parallelism
    if spec.completions != old.spec.completions, !isElastic {
      errors.invalid(
        "spec.completions", spec.completions.map { String($0) } ?? "null", "field is immutable")
    }
    WorkloadRules.validateSelectorUpdate(spec.selector, old.spec.selector, &errors)
    var allowed = spec.template
    if old.spec.suspend == true, old.status.startTime == nil {
      // The scheduling constraints of a suspended Job that has never started may change (KEP-2926).
      allowed.metadata.labels = old.spec.template.metadata.labels
      allowed.metadata.annotations = old.spec.template.metadata.annotations
      allowed.spec.nodeSelector = old.spec.template.spec.nodeSelector
      allowed.spec.affinity = old.spec.template.spec.affinity
      allowed.spec.tolerations = old.spec.template.spec.tolerations
      allowed.spec.schedulingGates = old.spec.template.spec.schedulingGates
    }
    if allowed != old.spec.template {
      errors.invalid(
        "spec.template", errors.shown(spec.template.tree, PodTemplate.shape), "field is immutable")
    }
    if spec.completionMode != old.spec.completionMode {
      errors.invalid(
        "spec.completionMode", string: spec.completionMode ?? "", "field is immutable")
    }
    for name in ["podFailurePolicy", "successPolicy", "managedBy"]
    where spec.rest[name] != old.spec.rest[name] {
      errors.invalid("spec." + name, "null", "field is immutable")
    }
    if spec.backoffLimitPerIndex != old.spec.backoffLimitPerIndex {
      errors.invalid(
        "spec.backoffLimitPerIndex", spec.backoffLimitPerIndex.map { String($0) } ?? "null",
        "field is immutable")
    }
  }
}
