import Resources
import Tree

/// One rule of the Pod Security Standards that a pod breaks.
struct PodSecurityViolation: Sendable {
  /// The check's short name in the error, such as `privileged`.
  let reason: String
  /// The offending containers and fields.
  let detail: String
  /// What to set in `securityContext`, if that alone repairs it.
  var requirement: String?
}

/// The rules of the Pod Security Standards (`k8s.io/pod-security-admission/policy`), those of `baseline` first, each group by name.
struct PodSecurityChecks {
  let spec: PodSpec
  private let containers: [(name: String, context: Value)]
  /// The pod-level security context.
  private let pod: Value

  init(_ spec: PodSpec) {
    self.spec = spec
    pod = spec.securityContext
    containers = (spec.initContainers + spec.containers + spec.ephemeralContainers).map {
      ($0.name, $0.rest["securityContext"] ?? .emptyObject)
    }
  }

  func violations(of level: PodSecurityLevel) -> [PodSecurityViolation] {
    switch level {
    case .privileged: []
    case .baseline: (basics + [capabilities, seccomp]).compactMap { $0 }
    case .restricted: (basics + restrictions).compactMap { $0 }
    }
  }

  private var basics: [PodSecurityViolation?] {
    [hostNamespaces, hostPaths, hostPorts, privileged, procMount, sysctls]
  }

  private var restrictions: [PodSecurityViolation?] {
    [escalation, allCapabilities, volumeTypes, nonRoot, rootUser, profile]
  }

  // MARK: Messages

  private func names(_ list: [String]) -> String { list.map(goQuoted).joined(separator: ", ") }

  /// Formats a noun and quoted names: `container "a"` or `containers "a", "b"`.
  private func named(_ noun: String, _ list: [String]) -> String {
    "\(noun)\(list.count == 1 ? "" : "s") \(names(list))"
  }

  /// The violation for the containers whose security context satisfies `breaks`, or nil if there
  /// are none.
  private func violation(
    _ reason: String, _ detail: String, requirement: String? = nil, where breaks: (Value) -> Bool
  ) -> PodSecurityViolation? {
    let found = containers.filter { breaks($0.context) }.map(\.name)
    if found.isEmpty { return nil }
    return PodSecurityViolation(
      reason: reason, detail: named("container", found) + " " + detail, requirement: requirement)
  }

  // MARK: baseline

  private var hostNamespaces: PodSecurityViolation? {
    var found = spec.hostNetwork ? ["hostNetwork=true"] : []
    for name in ["hostPID", "hostIPC"] where spec.rest[name]?.bool == true {
      found.append(name + "=true")
    }
    if found.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "host namespaces", detail: found.joined(separator: ", "))
  }

  private var hostPaths: PodSecurityViolation? {
    let found = spec.volumes.filter { !$0.hostPath.isNull }.map(\.name)
    if found.isEmpty { return nil }
    return PodSecurityViolation(reason: "hostPath volumes", detail: named("volume", found))
  }

  private var hostPorts: PodSecurityViolation? {
    let all = spec.initContainers + spec.containers + spec.ephemeralContainers
    let found = all.filter { $0.ports.contains { $0.hostPort != 0 } }
    if found.isEmpty { return nil }
    let ports = found.flatMap(\.ports).map(\.hostPort).filter { $0 != 0 }.map(String.init)
      .sorted { $0.precedes($1) }
    return PodSecurityViolation(
      reason: "hostPort",
      detail: named("container", found.map(\.name)) + (found.count == 1 ? " uses" : " use")
        + (ports.count == 1 ? " hostPort " : " hostPorts ") + ports.joined(separator: ", "))
  }

  private var privileged: PodSecurityViolation? {
    violation("privileged", "must not set securityContext.privileged=true") {
      $0["privileged"]?.bool == true
    }
  }

  private var procMount: PodSecurityViolation? {
    violation("procMount", "must not set securityContext.procMount to \"Unmasked\"") {
      $0["procMount"]?.string == "Unmasked"
    }
  }

  private static let safeSysctls = [
    "kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range", "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.ip_unprivileged_port_start", "net.ipv4.ping_group_range", "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl", "net.ipv4.tcp_keepalive_probes", "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_syncookies",
  ]

  private var sysctls: PodSecurityViolation? {
    let found = (pod["sysctls"]?.array ?? []).compactMap { $0["name"]?.string }
      .filter { !Self.safeSysctls.contains($0) }
    if found.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "forbidden sysctls", detail: found.joined(separator: ", "))
  }

  private static let baselineCapabilities = [
    "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD",
    "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
  ]

  /// The added capabilities that are not in `allowed`, and the containers that add them.
  private func added(
    beyond allowed: [String]
  ) -> (containers: [String], capabilities: [String]) {
    var found: (containers: [String], capabilities: [String]) = ([], [])
    for (name, context) in containers {
      let extra = (context["capabilities"]?["add"]?.array ?? []).compactMap(\.string)
        .filter { !allowed.contains($0) }
      if extra.isEmpty { continue }
      found.containers.append(name)
      found.capabilities += extra.filter { !found.capabilities.contains($0) }
    }
    found.capabilities.sort { $0.precedes($1) }
    return found
  }

  private func refusal(_ found: (containers: [String], capabilities: [String])) -> String? {
    if found.containers.isEmpty { return nil }
    return named("container", found.containers) + " must not include "
      + names(found.capabilities) + " in securityContext.capabilities.add"
  }

  private var capabilities: PodSecurityViolation? {
    refusal(added(beyond: Self.baselineCapabilities)).map {
      PodSecurityViolation(reason: "non-default capabilities", detail: $0)
    }
  }

  private var seccomp: PodSecurityViolation? {
    let detail = "must not set securityContext.seccompProfile.type to \"Unconfined\""
    func isUnconfined(_ context: Value) -> Bool {
      context["seccompProfile"]?["type"]?.string == "Unconfined"
    }
    var found = isUnconfined(pod) ? ["pod"] : []
    let bad = containers.filter { isUnconfined($0.context) }.map(\.name)
    if !bad.isEmpty { found.append(named("container", bad)) }
    if found.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "seccompProfile", detail: found.joined(separator: " and ") + " " + detail)
  }

  // MARK: restricted

  private var escalation: PodSecurityViolation? {
    violation(
      "allowPrivilegeEscalation != false",
      "must set securityContext.allowPrivilegeEscalation=false",
      requirement: "allowPrivilegeEscalation=false"
    ) { $0["allowPrivilegeEscalation"]?.bool != false }
  }

  private var allCapabilities: PodSecurityViolation? {
    let keeping = containers.filter { item in
      let drops = item.context["capabilities"]?["drop"]?.array?.compactMap(\.string) ?? []
      return !drops.contains("ALL")
    }.map(\.name)
    var details: [String] = []
    if !keeping.isEmpty {
      details.append(
        named("container", keeping) + " must set securityContext.capabilities.drop=[\"ALL\"]")
    }
    if let refusal = refusal(added(beyond: ["NET_BIND_SERVICE"])) { details.append(refusal) }
    if details.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "unrestricted capabilities", detail: details.joined(separator: "; "),
      requirement: keeping.isEmpty || details.count > 1 ? nil : "capabilities.drop=[\"ALL\"]")
  }

  private static let allowedVolumeTypes = [
    "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim",
    "projected", "secret",
  ]

  private var volumeTypes: PodSecurityViolation? {
    var found: (volumes: [String], types: [String]) = ([], [])
    for volume in spec.volumes {
      let type = volume.tree.object?.names.first { $0 != "name" } ?? ""
      if type.isEmpty || Self.allowedVolumeTypes.contains(type) { continue }
      found.volumes.append(volume.name)
      if !found.types.contains(type) { found.types.append(type) }
    }
    if found.volumes.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "restricted volume types",
      detail: named("volume", found.volumes) + (found.volumes.count == 1 ? " uses" : " use")
        + " restricted volume " + named("type", found.types))
  }

  /// The containers that lack a setting. Empty if the pod's security context provides it for all of
  /// them.
  private func containersLacking(_ isSet: (Value) -> Bool) -> [String] {
    if isSet(pod) { return [] }
    return containers.filter { !isSet($0.context) }.map(\.name)
  }

  private var nonRoot: PodSecurityViolation? {
    let reason = "runAsNonRoot != true"
    let bad = containers.filter { $0.context["runAsNonRoot"]?.bool == false }.map(\.name)
    if !bad.isEmpty {
      return PodSecurityViolation(
        reason: reason,
        detail: named("container", bad) + " must not set securityContext.runAsNonRoot=false")
    }
    let missing = containersLacking { $0["runAsNonRoot"]?.bool == true }
    if missing.isEmpty { return nil }
    if pod["runAsNonRoot"]?.bool == false {
      return PodSecurityViolation(
        reason: reason, detail: "pod must not set securityContext.runAsNonRoot=false")
    }
    return PodSecurityViolation(
      reason: reason,
      detail: "pod or " + named("container", missing)
        + " must set securityContext.runAsNonRoot=true", requirement: "runAsNonRoot=true")
  }

  private var rootUser: PodSecurityViolation? {
    var found = pod["runAsUser"]?.int == 0 ? ["pod"] : []
    let bad = containers.filter { $0.context["runAsUser"]?.int == 0 }.map(\.name)
    if !bad.isEmpty { found.append(named("container", bad)) }
    if found.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "runAsUser=0", detail: found.joined(separator: " and ") + " must not set runAsUser=0")
  }

  private var profile: PodSecurityViolation? {
    let allowed = ["RuntimeDefault", "Localhost"]
    let missing = containersLacking {
      allowed.contains($0["seccompProfile"]?["type"]?.string ?? "")
    }
    if missing.isEmpty { return nil }
    return PodSecurityViolation(
      reason: "seccompProfile",
      detail: "pod or " + named("container", missing)
        + " must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"",
      requirement: "seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"")
  }
}
