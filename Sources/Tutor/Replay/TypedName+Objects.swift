import Cluster
import Resources
import Store
import TranscriptFormat

// A `TypedName` is a generated name in an input, such as a pod's. Another release may generate a
// different name, so the recorder also stores the object's kind, namespace and index among its
// siblings, from which a replay finds it. A name's *shape* masks its generated parts: `web-*-*`.
extension TypedName {
  /// Identifies the object that has a generated name. `kind` stays empty if there is none.
  init(_ name: String, in api: APIServer) {
    self.init(name: name)
    let namespaces: [String] = api.store.tables[Catalog.namespaces].records.map(\.name)
    for table in api.store.tables where table.count > 0 {
      guard let record = (namespaces + [""]).lazy.compactMap({ table[ObjectKey($0, name)] }).first
      else { continue }
      kind = record.resource.kind
      namespace = record.namespace
      index = siblings(in: api).firstIndex(of: name) ?? 0
      return
    }
  }

  /// The names that the object may have in this replay, most likely first.
  func candidates(in api: APIServer) -> [String] {
    let names: [String] = siblings(in: api)
    return Array(names.dropFirst(index)) + names.prefix(index)
  }

  /// The names of the same kind, namespace and shape, sorted by creation time, node and name.
  private func siblings(in api: APIServer) -> [String] {
    guard let table = api.types.firstIndex(where: { $0.resource.kind == kind }) else { return [] }
    let shape: String? = NameShape.of(name[...])
    var found: [(created: Int64, node: String, name: String)] = []
    for record in api.store.tables[table].records
    where record.namespace == namespace && NameShape.of(record.name[...]) == shape {
      let node: String = (record as? Object<Pod>)?.spec.nodeName ?? ""
      found.append((record.metadata.creationTimestamp?.unixSeconds ?? 0, node, record.name))
    }
    return found.sorted { $0 < $1 }.map(\.name)
  }
}
