import Tree

/// The validation of StatefulSets, following `ValidateStatefulSetSpec`.
extension StatefulSet {
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    switch spec.podManagementPolicy {
    case "OrderedReady", "Parallel": break
    default:
      errors.invalid(
        "spec.podManagementPolicy", string: spec.podManagementPolicy,
        "must be 'OrderedReady' or 'Parallel'")
    }
    validateStrategy(&errors)
    if let retention = spec.persistentVolumeClaimRetentionPolicy {
      let path = "spec.persistentVolumeClaimRetentionPolicy"
      for (name, value) in [
        ("whenDeleted", retention.whenDeleted), ("whenScaled", retention.whenScaled),
      ] where value != "Retain" && value != "Delete" {
        errors.unsupported(path + "." + name, value, ["Retain", "Delete"])
      }
    }
    errors.checkNotNegative(spec.replicas.map(Int64.init), "spec.replicas")
    errors.checkNotNegative(Int64(spec.minReadySeconds), "spec.minReadySeconds")
    if let ordinals = spec.ordinals {
      errors.checkNotNegative(Int64(ordinals.start), "spec.ordinals.start")
    }
    validateSelector(&errors)
    errors.checkLabels(spec.template.metadata.labels, "spec.template.labels")
    WorkloadRules.requireAlways(spec.template, "StatefulSet", &errors)
  }

  /// Validates the pod and claim templates, which only newer releases do. In older ones, such
  /// mistakes surface when the controller creates pods and claims.
  public func validateTemplates(_ errors: inout FieldErrors) {
    var template: PodTemplate = spec.template
    var claims: [Volume] = []
    for (index, claim) in spec.volumeClaimTemplates.enumerated() {
      claim.spec.validate(at: "spec.volumeClaimTemplates[\(index)].spec", &errors)
      let name = Value.string(claim.metadata.name)
      let volume = try? Volume(tree: ["name": name, "persistentVolumeClaim": ["claimName": name]])
      if let volume, !claims.contains(volume) { claims.append(volume) }
    }
    template.spec.volumes.removeAll { volume in claims.contains { $0.name == volume.name } }
    template.spec.volumes.insert(contentsOf: claims, at: 0)
    template.metadata.labels = [:]  // Every release has checked them already.
    WorkloadRules.validate(template, &errors, requireAlways: false)
    if !spec.serviceName.isEmpty {
      errors.check(spec.serviceName, "spec.serviceName", with: NameRules.dns1123Label)
    }
  }

  private func validateStrategy(_ errors: inout FieldErrors) {
    switch spec.updateStrategy.type {
    case "OnDelete":
      if spec.updateStrategy.rollingUpdate != nil {
        errors.invalid(
          "spec.updateStrategy.rollingUpdate",
          "apps.RollingUpdateStatefulSetStrategy{Partition:\(spec.updateStrategy.rollingUpdate?.partition ?? 0), MaxUnavailable:(*intstr.IntOrString)(nil)}",
          "only allowed for updateStrategy 'RollingUpdate'")
      }
    case "RollingUpdate":
      let partition = spec.updateStrategy.rollingUpdate?.partition ?? 0
      errors.checkNotNegative(Int64(partition), "spec.updateStrategy.rollingUpdate.partition")
    default:
      errors.invalid(
        "spec.updateStrategy",
        "apps.StatefulSetUpdateStrategy{Type:\(quoted(spec.updateStrategy.type)), RollingUpdate:(*apps.RollingUpdateStatefulSetStrategy)(nil)}",
        "must be 'RollingUpdate' or 'OnDelete'")
    }
  }

  private func validateSelector(_ errors: inout FieldErrors) {
    guard let selector = spec.selector else { return errors.required("spec.selector") }
    selector.validate(at: "spec.selector", &errors)
    if selector.matchLabels.isEmpty, selector.matchExpressions.isEmpty {
      errors.invalid("spec.selector", selector.goText, "empty selector is invalid for statefulset")
      return
    }
    WorkloadRules.requireMatch(selector, spec.template, &errors)
  }

  public func validateUpdate(
    from old: StatefulSet, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    // Undo the allowed changes, to see whether anything else differs.
    var allowed = spec
    allowed.replicas = old.spec.replicas
    allowed.template = old.spec.template
    allowed.updateStrategy = old.spec.updateStrategy
    allowed.minReadySeconds = old.spec.minReadySeconds
    allowed.ordinals = old.spec.ordinals
    if errors.isHistoryLimitMutable { allowed.revisionHistoryLimit = old.spec.revisionHistoryLimit }
    allowed.persistentVolumeClaimRetentionPolicy = old.spec.persistentVolumeClaimRetentionPolicy
    guard allowed != old.spec else { return }
    errors.forbidden(
      "spec",
      "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', "
        + "'updateStrategy', " + (errors.isHistoryLimitMutable ? "'revisionHistoryLimit', " : "")
        + "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
    )
    let mutable: [String] = [
      "replicas", "ordinals", "template", "updateStrategy", "minReadySeconds",
      "persistentVolumeClaimRetentionPolicy",
    ]
    errors.note(
      .immutable(except: mutable + (errors.isHistoryLimitMutable ? ["revisionHistoryLimit"] : [])))
  }
}
