import Messages
import Resources
import Store
import Tree

/// Notes for features that tutorials assume of a desktop cluster or of a cluster dump, but that the
/// simulated worlds lack.
package enum DesktopLimitations {
  package static let tables: [LimitationTable] = [table]

  static let table = LimitationTable("Desktop clusters", in: .clusters)

  /// The note for a manifest whose kind the server does not have.
  package static func limitation(ofAPIVersion version: String) -> Limitation? {
    ["traefik.io/", "traefik.containo.us/"].contains(where: version.hasPrefix)
      ? table["Traefik"] : nil
  }

  /// The note for the items of a `List`, if `kubectl get` has written them with their controllers' objects.
  package static func limitation(ofList items: [Value]) -> Limitation? {
    let isDump: Bool = items.contains {
      $0["status"]?.object?.isEmpty == false && $0["metadata"]?["ownerReferences"] != nil
    }
    return isDump ? table["the state in a cluster's dump"]?.asDifference : nil
  }
}

extension World {
  /// Reports a note for a new object that is stored but has no effect in this world.
  mutating func reportDesktopDifference(of change: Change) {
    guard change.old == nil else { return }
    var note: Limitation?
    if change.new is Object<NetworkPolicy>, !AddOnLimitations.hasCalico(api) {
      note = DesktopLimitations.table["NetworkPolicy enforcement in this world"]
    } else if change.new is Object<Ingress>,
      change.record.tree["spec"]?["ingressClassName"] == "traefik"
    {
      note = DesktopLimitations.table["Traefik"]
    }
    if let note { limitations.report(note.asDifference) }
  }

  /// Reports a refused connection from the workstation to a NodePort on its own loopback address.
  mutating func reportDesktopDifference(of request: SentRequest) {
    guard request.place == .workstation,
      request.stages.address?.isLoopback == true, let port = request.stages.port,
      case .connection? = request.stages.failure
    else { return }
    let isNodePort: Bool = api.store.tables[Catalog.index(of: Service.self)].records.contains {
      ($0 as? Object<Service>)?.spec.ports.contains { $0.nodePort == Int32(port) } == true
    }
    if isNodePort, let note = DesktopLimitations.table["a NodePort on localhost"] {
      limitations.report(note.asDifference)
    }
  }
}
