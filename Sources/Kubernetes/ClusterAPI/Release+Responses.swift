import Resources
import Tree

// The table columns and serialization that have changed since 1.32.
extension Release {
  /// A response as this release's API server sends it.
  public func adjusted(_ response: Response, to request: Request) -> Response {
    guard minor > Self.defaultRelease.minor else { return response }
    var response: Response = response
    if case .table(let table) = response.body, request.subresource != "scale" {
      response.body = .table(
        ObjectTable(
          resource: table.resource,
          columns: adjusted(table.columns, of: request.kind),
          rows: table.rows.map { adjusted($0) }, resourceVersion: table.resourceVersion))
    }
    return response
  }

  /// A kind's columns as this release's API server has them.
  public func adjusted(
    _ columns: [(name: String, priority: Int)], of kind: Int
  ) -> [(name: String, priority: Int)] {
    if has(.quotaAgeLast), kind == Catalog.index(of: ResourceQuota.self) {
      return columns.filter { $0.name != "Age" } + columns.filter { $0.name == "Age" }
    }
    return has(.noAccountSecretsColumn) && kind == Catalog.index(of: ServiceAccount.self)
      ? columns.filter { $0.name != "Secrets" } : columns
  }

  /// A table row as this release's API server prints it.
  public func adjusted(_ row: ObjectTable.Row) -> ObjectTable.Row {
    var cells: [String] = row.cells
    if has(.noAccountSecretsColumn), row.record is Object<ServiceAccount> {
      cells.remove(at: 1)
    } else if has(.quotaAgeLast), row.record is Object<ResourceQuota> {
      cells.append(cells.remove(at: 1))
    } else if has(.nodeArchitectureColumn), let node = row.record as? Object<Node> {
      // The kernel version is the second-to-last column.
      let architecture: String = node.body.status.nodeInfo.architecture
      if !architecture.isEmpty { cells[cells.count - 2] += " (\(architecture))" }
    } else if has(.defaultIngressClassMark), row.record is Object<IngressClass>,
      row.record.metadata.annotations["ingressclass.kubernetes.io/is-default-class"] == "true"
    {
      cells[0] += " (default)"
    }
    return ObjectTable.Row(cells: cells, record: row.record)
  }

  /// An object as this release serializes it: newer ones omit `creationTimestamp: null`, also in templates.
  public func serialized(_ tree: Value) -> Value {
    guard has(.noNullCreationTimestamp) else { return tree }
    switch tree {
    case .array(let items): return .array(items.map(serialized))
    case .object(let fields):
      let kept = fields.filter { $0.key != "creationTimestamp" || !$0.value.isNull }
      return .object(Fields(kept.map { ($0.key, serialized($0.value)) }))
    default: return tree
    }
  }
}
