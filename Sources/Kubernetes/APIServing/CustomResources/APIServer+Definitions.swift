import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// The addition of a kind to API discovery, or its removal.
package struct DiscoveryChange: Hashable, Sendable {
  package let kind: Int
  package let isServed: Bool
}

/// Custom kinds, which are served from the creation of their CustomResourceDefinition until its
/// deletion.
extension APIServer {
  /// The kinds after the first `changes` entries of `discovery`, by their index in the store. A
  /// removed kind appears as a `WithdrawnType`.
  package func kinds(after changes: Int) -> [any KindType] {
    var kinds = Array(types.prefix(Catalog.builtIn.count))
    for change in discovery.prefix(changes) {
      let type: any KindType = types[change.kind]
      if change.kind == kinds.count { kinds.append(type) }
      // A definition that serves no version keeps its objects, but has no API.
      let hasAPI: Bool = change.isServed && !type.resource.version.isEmpty
      kinds[change.kind] = hasAPI ? type : WithdrawnType(type)
    }
    return kinds
  }

  /// The objects of a kind, by its `PLURAL.GROUP`. Empty if the kind is not served.
  package func records(of name: String) -> [any Record] {
    types.indices.last { isServed($0) && types[$0].resource.groupResource == name }
      .map { store.tables[$0].sorted() } ?? []
  }

  /// A stored object as clients see it.
  func read(_ kind: Int, _ key: ObjectKey) -> (any Record)? {
    let record = store.get(kind, key)
    return kind < Catalog.builtIn.count ? record : record.map { current($0, kind) }
  }

  /// A stored custom object under its kind's current definition. Storage changes only with the next write.
  func current(_ record: any Record, _ kind: Int) -> any Record {
    guard let object = record as? CustomObject, let type = types[kind] as? CustomType else {
      return record
    }
    return object.read(under: type.definition)
  }

  package func isServed(_ kind: Int) -> Bool {
    kind < Catalog.builtIn.count || discovery.last { $0.kind == kind }?.isServed == true
  }

  /// Throws unless the request's kind, subresource and verb are served.
  func checkServed(_ request: Request) throws(Status) {
    if !isServed(request.kind), request.verb != .watch {
      throw Status(404, "NotFound", "the server could not find the requested resource")
    }
    let resource = types[request.kind].resource
    guard resource.has(subresource: request.subresource) else {
      throw Status(404, "NotFound", "the server could not find the requested resource")
    }
    // This runs for every request and nearly all kinds support all verbs, so compare the counts
    // first.
    if resource.verbs.count < Resource.allVerbs.count, request.subresource.isEmpty,
      isServed(request.kind), !resource.verbs.contains(request.verb.rawValue)
    {
      throw .methodNotAllowed(resource, request.verb)
    }
  }

  /// The index of a definition's kind, or nil if it is not served.
  private func kindIndex(of definition: DefinitionSpec) -> Int? {
    types.indices.last { kind in
      kind >= Catalog.builtIn.count && isServed(kind)
        && types[kind].resource.groupResource == definition.names.plural + "." + definition.group
    }
  }

  /// Updates aggregation after an object is created and, for a definition, starts to serve its
  /// kind.
  mutating func afterCreate(_ record: any Record, _ moment: Moment) {
    updateAggregation(record, moment)
    guard let definition = record as? Object<CustomResourceDefinition> else { return }
    let kind: Int = register(CustomType(CustomDefinition(definition.body.spec)))
    discovery.append(DiscoveryChange(kind: kind, isServed: true))
    establish(definition, moment)
  }

  /// Returns the index of a custom kind. A definition that is created again gets its old one, so that running
  /// controllers see its objects, as their informers do after a retry.
  private mutating func register(_ type: CustomType) -> Int {
    let former: Int? = types.indices.last { kind in
      let other: Resource = types[kind].resource
      return types[kind] is CustomType && other.groupResource == type.resource.groupResource
        && other.isNamespaced == type.resource.isNamespaced
    }
    if let former {
      types[former] = type
      return former
    }
    types.append(type)
    countsGenerations.append(true)
    watches.addKind()
    return store.addKind()
  }

  /// The follow-up work after an object is updated: a definition's schema may have changed.
  mutating func afterUpdate(_ record: any Record, _ moment: Moment) {
    updateAggregation(record, moment)
    if let definition = record as? Object<CustomResourceDefinition> {
      guard let kind = kindIndex(of: definition.body.spec) else { return }
      types[kind] = CustomType(CustomDefinition(definition.body.spec))
      if definition.metadata.isBeingDeleted { return deleteObjects(definition, kind, moment) }
      var body = definition.body
      body.status.acceptedNames = body.spec.names
      body.status.storedVersions += body.spec.versions.filter(\.storage).map(\.name)
        .filter { !definition.status.storedVersions.contains($0) }
      guard body.status != definition.status else { return }
      _ = commit(Object(definition.metadata, body), Catalog.definitions, moment)
    }
  }

  /// The follow-up work after an object is deleted: a definition may be removed with its last custom object.
  mutating func afterDelete(_ record: any Record, _ moment: Moment) {
    updateAggregation(record, moment)
    if let definition = record as? Object<CustomResourceDefinition> {
      guard let kind = kindIndex(of: definition.body.spec) else { return }
      discovery.append(DiscoveryChange(kind: kind, isServed: false))
    } else if record is CustomObject {
      let key = ObjectKey("", record.resource.groupResource)
      guard let definition = store.get(CustomResourceDefinition.self, key),
        definition.metadata.isBeingDeleted
      else { return }
      finalize(definition, moment)
    }
  }

  /// Deletes all custom objects of a definition that is being deleted.
  private mutating func deleteObjects(
    _ definition: Object<CustomResourceDefinition>, _ kind: Int, _ moment: Moment
  ) {
    for record in store.tables[kind].sorted() where !record.metadata.isBeingDeleted {
      var request = Request(.delete, kind, namespace: record.namespace, name: record.name)
      request.user = .component("kube-apiserver")
      _ = try? delete(request, moment)
    }
    finalize(definition, moment)
  }

  /// Removes a definition's cleanup finalizer once none of its objects is left.
  private mutating func finalize(
    _ definition: Object<CustomResourceDefinition>, _ moment: Moment
  ) {
    guard let kind = kindIndex(of: definition.body.spec), store.tables[kind].count == 0,
      let current = store.get(CustomResourceDefinition.self, definition.key)
    else { return }
    var metadata = current.metadata
    metadata.finalizers.removeAll { $0 == CustomResourceDefinition.finalizer }
    guard metadata != current.metadata else { return }
    _ = commit(Object(metadata, current.body), Catalog.definitions, moment)
  }

  private mutating func establish(
    _ definition: Object<CustomResourceDefinition>, _ moment: Moment
  ) {
    var body = definition.body
    let now = Time(moment.now)
    body.status.acceptedNames = body.spec.names
    body.status.storedVersions = body.spec.versions.filter(\.storage).map(\.name)
    body.status.conditions.set(
      StandardCondition("NamesAccepted", "True", "NoConflicts", "no conflicts found", at: now))
    body.status.conditions.set(
      StandardCondition(
        "Established", "True", "InitialNamesAccepted", "the initial names have been accepted",
        at: now))
    store.put(
      Object(definition.metadata, body), kind: Catalog.definitions, at: moment.now,
      cause: moment.cause)
  }
}
