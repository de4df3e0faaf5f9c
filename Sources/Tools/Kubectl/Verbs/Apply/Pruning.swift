import Cluster
import Flags
import Tree

/// `apply --prune`, which deletes previously applied objects that are not in the current manifests.
struct Pruning {
  private let keptUIDs: [String]
  private let namespaces: [String]
  private let allowed: [String]

  /// The kinds that kubectl prunes, namespaced ones first.
  private static let kinds = [
    "configmaps", "endpoints", "persistentvolumeclaims", "pods", "replicationcontrollers",
    "secrets", "services", "cronjobs.batch", "jobs.batch", "daemonsets.apps", "deployments.apps",
    "replicasets.apps", "statefulsets.apps", "ingresses.networking.k8s.io", "namespaces",
    "persistentvolumes",
  ]

  init(_ applied: [Value], _ flags: ParsedFlags) {
    keptUIDs = applied.compactMap { $0["metadata"]?["uid"]?.string }
    namespaces = applied.compactMap { $0["metadata"]?["namespace"]?.string }
      .reduce(into: []) { if !$0.contains($1) { $0.append($1) } }.sortedByBytes()
    allowed = flags.list("prune-allowlist")
  }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) {
    if allowed.isEmpty {
      kubectl.warn(
        "W\(kubectl.logStamp())       1 prune.go:71] Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag."
      )
    }
    for groupResource in Pruning.kinds {
      guard let kind = kubectl.lookUpKind(groupResource) else { continue }
      let resource = kubectl.resource(kind)
      let name =
        "\(resource.group.isEmpty ? "core" : resource.group)/\(resource.version)/\(resource.kind)"
      if !allowed.isEmpty, !allowed.contains(name) { continue }
      for namespace in resource.isNamespaced ? namespaces : [""] {
        try prune(kind, namespace, flags, &kubectl)
      }
    }
  }

  private func prune(
    _ kind: Int, _ namespace: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    var apiRequest = Request(.list, kind, namespace: namespace)
    apiRequest.labelSelector = flags.string("selector")
    guard case .list(let list) = try kubectl.requireSuccess(apiRequest).body else { return }
    for record in list.records {
      if record.metadata.annotations[LastApplied.annotation] == nil { continue }
      if keptUIDs.contains(record.uid) { continue }
      let target = Target(kind, record)
      if flags.dryRun == .none {
        var deletion = target.request(.delete)
        deletion.propagation = try DeletionOptions.propagation(flags, kubectl)
        if flags.int("grace-period") >= 0 {
          deletion.gracePeriod = Int64(flags.int("grace-period"))
        }
        _ = try kubectl.requireSuccess(deletion)
      }
      try kubectl.report(record.tree, "pruned", flags)
    }
  }
}
