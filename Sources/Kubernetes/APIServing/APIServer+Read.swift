import ClusterAPI
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  func get(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    let type = types[request.kind]
    if request.kind == Catalog.componentStatuses {
      guard let record = health.records.first(where: { $0.name == request.name }) else {
        throw Status(500, "", "Component not found: \(request.name)")
      }
      return readResponse([record], request, moment, single: true)
    }
    if let records = aggregated(request.kind) {
      return readResponse([try found(request, records)], request, moment, single: true)
    }
    guard let record = read(request.kind, ObjectKey(request.namespace, request.name)) else {
      throw .notFound(type.resource, request.name)
    }
    if request.subresource == "scale" {
      let scale = try Scale.tree(of: record)
      guard request.wantsTable else { return Response(.tree(scale)) }
      let counts = ["spec", "status"].map { String(scale[$0]?["replicas"]?.int ?? 0) }
      let cells =
        [record.name] + counts + [elapsed(since: record.metadata.creationTimestamp, moment.now)]
      return Response(
        .table(
          ObjectTable(
            resource: type.resource,
            columns: ["Name", "Desired", "Available", "Age"].map { ($0, 0) },
            rows: [ObjectTable.Row(cells: cells, record: record)], resourceVersion: "")))
    }
    return readResponse([record], request, moment, single: true)
  }

  func list(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    let selection = try selection(of: request)
    if request.kind == Catalog.componentStatuses {
      return readResponse(health.records.filter(selection.matches), request, moment)
    }
    if let records = aggregated(request.kind) {
      return readResponse(
        records.filter {
          (request.namespace.isEmpty || $0.namespace == request.namespace) && selection.matches($0)
        }, request, moment)
    }
    return readResponse(found(selection, request), request, moment)
  }

  /// Gets one object of an aggregated kind; metrics-server first checks that the measured object exists.
  private func found(
    _ request: Request, _ records: [any Record]
  ) throws(Status) -> any Record {
    let key = ObjectKey(request.namespace, request.name)
    if let record = records.first(where: { $0.key == key }) { return record }
    let resource = types[request.kind].resource
    if let kind = Catalog.index(resource.plural), store.get(kind, key) == nil {
      throw .notFound(types[kind].resource, request.name)
    }
    let name = request.namespace.isEmpty ? request.name : request.namespace + "/" + request.name
    var status = Status.notFound(resource, name)
    status.message = "\(resource.singular).\(resource.group) \(quoted(name)) not found"
    throw status
  }

  /// The objects that match a selection, in order; a selection by name needs no scan.
  private func found(_ selection: Selection, _ request: Request) -> [any Record] {
    let table = store.tables[request.kind]
    if request.kind >= Catalog.builtIn.count {
      return table.sorted(namespace: request.namespace.isEmpty ? nil : request.namespace)
        .map { current($0, request.kind) }.filter(selection.matches)
    }
    let isNamespaced = types[request.kind].resource.isNamespaced
    let name =
      selection.name.isEmpty
      ? selection.fields?.exactValue(of: "metadata.name") ?? "" : selection.name
    if !name.isEmpty, !isNamespaced || !request.namespace.isEmpty {
      let record = table[ObjectKey(isNamespaced ? request.namespace : "", name)]
      return record.map { selection.matches($0) ? [$0] : [] } ?? []
    }
    return store.list(
      request.kind, namespace: request.namespace.isEmpty ? nil : request.namespace,
      fields: selection.fields, where: selection.matches)
  }

  /// Builds the response for a read: a table if the client asked for one, and otherwise a list, or
  /// one object if `single` is true.
  private func readResponse(
    _ records: [any Record], _ request: Request, _ moment: Moment, single: Bool = false
  ) -> Response {
    let type = types[request.kind]
    // Kinds that are not stored have no resource version.
    let isStored = request.kind != Catalog.componentStatuses && aggregated(request.kind) == nil
    let version = isStored ? String(store.revision) : ""
    if request.wantsTable {
      let rows = records.map { ObjectTable.Row(cells: $0.cells(moment.now), record: $0) }
      return Response(
        .table(
          ObjectTable(
            resource: type.resource, columns: type.columnNames, rows: rows, resourceVersion: version
          )))
    }
    if single, let record = records.first { return Response(.record(record)) }
    return Response(
      .list(
        ObjectList(
          kind: request.kind, resource: type.resource, records: records, resourceVersion: version)))
  }

  /// Parses a request's selectors; rejects field selectors that the kind does not support.
  package func selection(of request: Request) throws(Status) -> Selection {
    let type = types[request.kind]
    var selection = Selection()
    if type.resource.isNamespaced { selection.namespace = request.namespace }
    selection.name = request.name
    if !request.labelSelector.isEmpty {
      do throws(SelectorError) {
        selection.labels = try Selector(parsing: request.labelSelector)
      } catch { throw .badRequest(error.description) }
    }
    if !request.fieldSelector.isEmpty {
      let fields: FieldSelector
      do throws(SelectorError) { fields = try FieldSelector(parsing: request.fieldSelector) } catch
      {
        throw .badRequest(error.description)
      }
      let supported = ["metadata.name", "metadata.namespace"] + type.selectableFields
      for field in fields.terms.map(\.field) where !supported.contains(field) {
        throw .badRequest("field label not supported: \(field)")
      }
      selection.fields = fields
    }
    return selection
  }

  mutating func watch(_ request: Request) throws(Status) -> Response {
    let selection = try selection(of: request)
    if let since = Int64(request.resourceVersion), since > 0, !request.client.isClusterComponent {
      // Called only to fail if the revision has been compacted.
      _ = try backlog(of: request)
    }
    let id = watches.open(request.kind, request.client, selection)
    return Response(.watching(id))
  }

  /// The initial events of a new watch: all existing objects, or the changes after the requested revision.
  package func backlog(
    of request: Request
  ) throws(Status) -> [(type: WatchEventType, record: any Record, revision: Int64)] {
    let selection = try selection(of: request)
    guard let since = Int64(request.resourceVersion), since > 0 else {
      return found(selection, request).map { (.added, $0, store.revision) }
    }
    let watch = Watch(
      id: WatchID(0), kind: request.kind, client: request.client, selection: selection, node: nil)
    do throws(Compacted) {
      return try store.changes(since: since).compactMap { change in
        guard change.kind == request.kind, let event = watch.event(for: change, in: store) else {
          return nil
        }
        return (event.type, event.record, event.revision)
      }
    } catch {
      throw Status(410, "Expired", "too old resource version: \(error.requested) (\(error.oldest))")
    }
  }
}
