import Cluster
import Tree

/// The revision history of a workload's pod template.
struct RolloutRevisions {
  struct Revision {
    let number: Int64
    /// The ReplicaSet or ControllerRevision that stores this revision.
    let tree: Value
    let template: Value
    let changeCause: String
  }

  /// The revisions in ascending order.
  let all: [Revision]
  let workload: Value

  static let annotation = "deployment.kubernetes.io/revision"
  static let causeAnnotation = "kubernetes.io/change-cause"

  /// Lists a workload's revisions. Returns nil for a kind that has no history.
  init?(_ target: Target, _ kubectl: inout KubectlSession) throws(Halt) {
    guard let tree = target.record?.tree else { return nil }
    workload = tree
    let historyResource: String
    switch target.resource.groupResource {
    case "deployments.apps": historyResource = "replicasets.apps"
    case "daemonsets.apps", "statefulsets.apps": historyResource = "controllerrevisions.apps"
    default: return nil
    }
    guard let kind = kubectl.lookUpKind(historyResource) else {
      all = []
      return
    }
    let list = Request(.list, kind, namespace: target.namespace)
    guard case .list(let records) = try kubectl.requireSuccess(list).body else {
      all = []
      return
    }
    let owned = records.records.filter { $0.metadata.controller?.uid == target.record?.uid }
    all = owned.map { RolloutRevisions.revision($0.tree, of: tree) }
      .filter { $0.number > 0 }.sorted { $0.number < $1.number }
  }

  private static func revision(_ stored: Value, of workload: Value) -> Revision {
    let annotations = stored["metadata"]?["annotations"]
    let cause = annotations?[causeAnnotation]?.string ?? ""
    if let number = stored["revision"]?.int {
      let template = stored["data"]?["spec"]?["template"] ?? .emptyObject
      var plain = template
      plain["$patch"] = nil
      return Revision(number: number, tree: stored, template: plain, changeCause: cause)
    }
    let number = Int64(annotations?[annotation]?.string ?? "") ?? 0
    return Revision(
      number: number, tree: stored, template: stored["spec"]?["template"] ?? .emptyObject,
      changeCause: cause)
  }

  subscript(number: Int64) -> Revision? { all.last { $0.number == number } }
}
