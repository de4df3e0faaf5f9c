import Resources

/// The uncommon parts of a pod's spec that need extra work, found once for all pods of a template.
struct PodOptions: Sendable {
  /// Its volumes or its sandbox have to be checked against the node.
  let needsPreparation: Bool
  /// It sets sysctls or an operating system, which the scheduler does not check.
  let needsAdmission: Bool
  let hasReadinessGates: Bool

  init(_ spec: PodSpec) {
    needsPreparation =
      spec.volumes.contains(where: \.isExternal) || spec.rest["runtimeClassName"] != nil
      || spec.rest["setHostnameAsFQDN"] != nil || spec.containers.contains(where: \.lacksMemory)
    needsAdmission = spec.securityContext["sysctls"] != nil || spec.rest["os"] != nil
    hasReadinessGates = spec.rest["readinessGates"] != nil
  }
}

extension Volume {
  /// False for an emptyDir and for the volumes that the kubelet writes from API objects.
  package var isExternal: Bool { emptyDir.isNull && !VolumeContents.comesFromObjects(self) }
}

extension Container {
  /// True when the memory limit is too low for runc's own init process, which needs a few mebibytes.
  var lacksMemory: Bool {
    resources.limits["memory"].map { (1...4 << 20).contains($0.value) } ?? false
  }
}

extension Object where K == Pod {
  /// A message for each readiness gate whose condition is not true (`GeneratePodReadyCondition`).
  var closedGates: [String] {
    (body.spec.rest["readinessGates"]?.array ?? []).compactMap { gate in
      let type = gate["conditionType"]?.string ?? ""
      guard let status = body.status.condition(type)?.status else {
        return "corresponding condition of pod readiness gate \(quoted(type)) does not exist."
      }
      return status == "True"
        ? nil : "the status of pod readiness gate \(quoted(type)) is not \"True\", but \(status)"
    }
  }
}
