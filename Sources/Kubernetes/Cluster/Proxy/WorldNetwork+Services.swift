import Machines
import Resources
import Store
import Wire

// The Services as kube-proxy and CoreDNS see them, computed only when a packet or a user needs them.
extension WorldNetwork {
  /// Installs kube-proxy's rules when the network is built, and marks every Service as changed.
  mutating func installProxies(podRange: String, _ store: Store) {
    let range = CIDR(parsing: podRange) ?? CIDR(IPv4Address(10, 244, 0, 0), 16)
    let common = ProxyNode(name: "", address: .any, clusterRange: range)
    fabric.installProxies(ProxyRules(common))
    changedServices = store.tables[Catalog.services].sorted().map(\.key)
  }

  /// Marks the Services that the store's changes from a history index on affect.
  mutating func noteServices(in store: Store, since historyIndex: Int) {
    for index in historyIndex..<store.history.endIndex {
      let change = store.history[index]
      let record = change.record
      switch change.kind {
      case Catalog.services: noteService(record.key)
      case Catalog.endpointSlices:
        if let name = record.metadata.labels[EndpointSlice.serviceLabel] {
          noteService(ObjectKey(record.namespace, name))
        }
      default: continue
      }
    }
  }

  private mutating func noteService(_ key: ObjectKey) {
    if !changedServices.contains(key) { changedServices.append(key) }
  }

  /// Gives the kube-proxies and CoreDNS the Services that have changed, and returns their keys.
  mutating func syncServices(from store: Store) -> [ObjectKey] {
    let changed = changedServices
    changedServices = []
    var slices: [ObjectKey: [Object<EndpointSlice>]] = [:]
    for key in changed { slices[key] = [] }
    for record in store.tables[Catalog.endpointSlices].sorted() {
      guard let slice = record as? Object<EndpointSlice>,
        let name = slice.metadata.labels[EndpointSlice.serviceLabel]
      else { continue }
      slices[ObjectKey(slice.namespace, name)]?.append(slice)
    }
    let found = changed.map { key in
      let service = store.get(Service.self, key)
      let all = slices[key] ?? []
      return (
        key: key.text, ports: service.map { ProxyPort.ports(of: $0, all) } ?? [],
        name: service.map { ClusterNames.Service($0, all) }
      )
    }
    fabric.setServices { rules in for item in found { rules.set(item.key, item.ports) } }
    for item in found { fabric.setName(item.key, item.name) }
    return changed
  }
}
