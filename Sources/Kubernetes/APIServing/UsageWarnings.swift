import ClusterAPI
import Resources
import Tree

import struct Wire.CIDR

/// Warnings about fields that are valid but deprecated or surprising (`WarningsOnCreate`, `pkg/api/pod/warnings.go`).
enum UsageWarnings {
  private static let deprecatedLabels: [String: (since: String, instead: String)] = [
    "beta.kubernetes.io/arch": ("1.14", "kubernetes.io/arch"),
    "beta.kubernetes.io/os": ("1.14", "kubernetes.io/os"),
    "failure-domain.beta.kubernetes.io/region": ("1.17", "topology.kubernetes.io/region"),
    "failure-domain.beta.kubernetes.io/zone": ("1.17", "topology.kubernetes.io/zone"),
    "beta.kubernetes.io/instance-type": ("1.17", "node.kubernetes.io/instance-type"),
  ]

  /// `old` is nil for a new object. An update warns only if it changes the spec.
  static func of(_ record: any Record, old: (any Record)?, _ release: Release) -> [String] {
    if let volume = record as? Object<PersistentVolume>,
      volume.tree["spec"]?["persistentVolumeReclaimPolicy"] == "Recycle"
    {
      return [
        "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning."
      ]
    }
    if record is Object<PersistentVolumeClaim>,
      let size = record.tree[["spec", "resources", "requests", "storage"]]
    {
      return fraction(try? Quantity(tree: size), at: "spec.resources.requests[storage]")
    }
    if let service = record as? Object<Service> { return of(service.spec, release) }
    if let secret = record as? Object<Secret>, secret.type == "kubernetes.io/tls",
      !String(decoding: Base64.decoded(secret.data["tls.crt"] ?? "") ?? [], as: UTF8.self).contains(
        "-----BEGIN ")
    {
      return ["tls: failed to find any PEM data in certificate input"]
    }
    if let old, old.metadata.generation == record.metadata.generation { return [] }
    if let policy = record as? Object<NetworkPolicy> {
      return release.has(.warningOnAmbiguousCIDR) ? ambiguousRanges(policy.tree) : []
    }
    if let ingress = record as? Object<Ingress> {
      let usesClassAnnotation =
        old == nil && ingress.spec.ingressClassName == nil
        && ingress.metadata.annotations["kubernetes.io/ingress.class"] != nil
      return usesClassAnnotation
        ? [
          "annotation \"kubernetes.io/ingress.class\" is deprecated, please use 'spec.ingressClassName' instead"
        ] : []
    }
    guard let (spec, path) = podSpec(of: record) else { return [] }
    var warnings: [String] = []
    let problems = NameRules.dns1123Label(record.name)
    if old == nil, !problems.isEmpty, !(record is Object<DaemonSet>) {
      let use = record is Object<Pod> ? "the Pod's hostname" : "Pod names and hostnames"
      warnings.append(
        "metadata.name: this is used in \(use), which can result in surprising behavior; a DNS label is recommended: [\(problems.joined(separator: " "))]"
      )
    }
    warnings += ofScheduling(spec, at: path)
    let metadataPath: [String] =
      path.split(separator: ".").dropLast().map(String.init) + ["metadata"]
    for key in record.tree[metadataPath]?["annotations"]?.object?.names ?? [] {
      for (prefix, text) in annotations where key.hasPrefix(prefix) {
        warnings.append(
          "\(metadataPath.joined(separator: ".")).annotations[\(key)]: \(text) field instead")
      }
    }
    if spec.terminationGracePeriodSeconds ?? 0 < 0, !(record is Object<Pod>) {
      warnings.append(
        "\(path).terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1"
      )
    }
    for (list, containers) in [
      ("initContainers", spec.initContainers), ("containers", spec.containers),
    ] {
      for (index, container) in containers.enumerated() {
        warnings += of(container, at: "\(path).\(list)[\(index)]")
      }
    }
    var seen: [[String]: String] = [:]
    for (containerIndex, container) in spec.containers.enumerated() {
      for (index, port) in container.ports.enumerated() {
        let portPath: String = "\(path).containers[\(containerIndex)].ports[\(index)]"
        let key: [String] = [
          "\(port.containerPort)", port.protocol, "\(port.hostPort)", port.hostIP,
        ]
        guard let first = seen[key] else {
          seen[key] = portPath
          continue
        }
        warnings.append("\(portPath): duplicate port definition with \(first)")
      }
    }
    return warnings
  }

  /// The prefixes of deprecated pod annotations, each with the start of its warning.
  private static let annotations: KeyValuePairs<String, String> = [
    "container.apparmor.security.beta.kubernetes.io/":
      #"deprecated since v1.30; use the "appArmorProfile""#,
    "seccomp.security.alpha.kubernetes.io/pod":
      #"non-functional in v1.27+; use the "seccompProfile""#,
    "scheduler.alpha.kubernetes.io/critical-pod":
      #"non-functional in v1.16+; use the "priorityClassName""#,
  ]

  private static func of(_ spec: ServiceSpec, _ release: Release) -> [String] {
    let isHeadless: Bool = spec.clusterIP == "None" && release.has(.warningsOnHeadlessServices)
    let isExternalName: Bool = spec.type == "ExternalName"
    let hasIPs: Bool = !spec.externalIPs.isEmpty
    let all: [(applies: Bool, text: String)] = [
      (isHeadless && hasIPs, "externalIPs is ignored for headless services"),
      (
        isHeadless && spec.sessionAffinity != "None",
        "SessionAffinity is ignored for headless services"
      ),
      (isExternalName && hasIPs, #"externalIPs is ignored when spec.type is "ExternalName""#),
      (
        !isExternalName && spec.externalName != "",
        #"externalName is ignored when spec.type is not "ExternalName""#
      ),
    ]
    return all.filter(\.applies).map { "spec." + $0.text }
  }

  /// Warnings for a NetworkPolicy's CIDRs that have host bits set.
  private static func ambiguousRanges(_ policy: Value) -> [String] {
    var warnings: [String] = []
    for (direction, side) in [("ingress", "from"), ("egress", "to")] {
      for (number, rule) in (policy["spec"]?[direction]?.array ?? []).enumerated() {
        for (index, peer) in (rule[side]?.array ?? []).enumerated() {
          guard let text = peer["ipBlock"]?["cidr"]?.string, let range = CIDR(parsing: text),
            range != range.network
          else { continue }
          warnings.append(
            #"spec.\#(direction)[\#(number)].\#(side)[\#(index)].ipBlock.cidr: CIDR value "\#(text)" is ambiguous in this context (should be "\#(range.network)" or "\#(range.address)/32"?)"#
          )
        }
      }
    }
    return warnings
  }

  private static func ofScheduling(_ spec: PodSpec, at path: String) -> [String] {
    var warnings: [String] = []
    func check(_ key: String, at fieldPath: String) {
      if let text = deprecation(of: key) { warnings.append("\(fieldPath): \(key) is \(text)") }
    }
    let nullSelectorWarning: String =
      ".labelSelector: a null labelSelector results in matching no pod"
    for key in spec.nodeSelector.keys {
      warnings += deprecation(of: key).map { ["\(path).nodeSelector[\(key)]: \($0)"] } ?? []
    }
    for (fieldPath, term) in spec.affinity?.nodeTerms(at: path + ".affinity") ?? [] {
      for (index, expression) in term.matchExpressions.enumerated() {
        check(expression.key, at: "\(fieldPath).matchExpressions[\(index)].key")
      }
    }
    for (index, constraint) in spec.topologySpreadConstraints.enumerated() {
      let fieldPath: String = "\(path).topologySpreadConstraints[\(index)]"
      check(constraint.topologyKey, at: fieldPath + ".topologyKey")
      if constraint.labelSelector == nil { warnings.append(fieldPath + nullSelectorWarning) }
    }
    let terms = spec.affinity?.podTerms(at: path + ".affinity") ?? []
    return warnings
      + terms.filter { $0.term.labelSelector == nil }.map { $0.path + nullSelectorWarning }
  }

  private static func deprecation(of label: String) -> String? {
    if label == "node-role.kubernetes.io/master" {
      return "use \"node-role.kubernetes.io/control-plane\" instead"
    }
    return deprecatedLabels[label].map {
      "deprecated since v\($0.since); use \(quoted($0.instead)) instead"
    }
  }

  /// The warning for a byte quantity that is not a whole number.
  private static func fraction(_ amount: Quantity?, at path: String) -> [String] {
    guard let amount, amount.value < 1 << 50, amount.milliValue % 1000 != 0 else { return [] }
    return ["\(path): fractional byte value \(quoted(amount.text)) is invalid, must be an integer"]
  }

  private static func of(_ container: Container, at path: String) -> [String] {
    var warnings: [String] = []
    for name in ["memory", "ephemeral-storage"] {
      for (part, amounts) in [
        ("limits", container.resources.limits), ("requests", container.resources.requests),
      ] {
        warnings += fraction(amounts[name], at: "\(path).resources.\(part)[\(name)]")
      }
    }
    var names: Set<String> = []
    for (index, variable) in container.env.enumerated() where !names.insert(variable.name).inserted
    {
      warnings.append(
        "\(path).env[\(index)]: hides previous definition of \(quoted(variable.name)), which may be dropped when using apply"
      )
    }
    return warnings
  }

  /// The pod spec of a pod or workload, and its field path.
  static func podSpec(of record: any Record) -> (PodSpec, String)? {
    let path = "spec.template.spec"
    switch record {
    case let pod as Object<Pod>: return (pod.spec, "spec")
    case let set as Object<Deployment>: return (set.spec.template.spec, path)
    case let set as Object<ReplicaSet>: return (set.spec.template.spec, path)
    case let set as Object<StatefulSet>: return (set.spec.template.spec, path)
    case let set as Object<DaemonSet>: return (set.spec.template.spec, path)
    case let set as Object<ReplicationController>: return (set.spec.template.spec, path)
    case let job as Object<Job>: return (job.spec.template.spec, path)
    case let job as Object<CronJob>:
      return (job.spec.jobTemplate.spec.template.spec, "spec.jobTemplate." + path)
    default: return nil
    }
  }
}
