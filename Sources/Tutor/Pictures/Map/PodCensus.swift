import Cluster
import Resources

/// The pods of a world for the web view: listed up to a limit, and always counted.
package struct PodCensus {
  /// In a world with more pods than this, none is listed.
  static let limit: Int = 2_000

  /// Sorted by namespace and name; empty beyond the limit.
  let listed: [any Record]
  let total: Int
  /// Pods that have not terminated, by node name; unscheduled ones are under the empty name.
  private(set) var onNode: [String: Int] = [:]
  /// By the UID of the controller.
  private(set) var ofController: [String: Int] = [:]

  var isPartial: Bool { listed.count < total }

  package init(_ api: APIServer, limit: Int = Self.limit) {
    let table = api.store.tables[Catalog.pods]
    total = table.count
    listed = total > limit ? [] : table.sorted()
    for case let pod as Object<Pod> in table.records {
      if !pod.body.isTerminal { onNode[pod.spec.nodeName, default: 0] += 1 }
      if let uid = pod.metadata.controllerUID { ofController[uid, default: 0] += 1 }
    }
  }
}
