import ClusterAPI
import Messages
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  /// Handles server-side apply, following `Updater.Apply` in structured-merge-diff.
  mutating func apply(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    guard case .tree(let body) = request.body else {
      throw .badRequest("the request has no body")
    }
    let type = types[request.kind]
    let configuration: Value = OlderVersion.converted(body)
    try checkConfiguration(configuration, request, type.resource)
    try checkSchema(body, request)
    var request: Request = request
    var warnings: [String] = []
    request.fieldValidation = .ignore
    let schema = SchemaNode.root(of: type)
    let fields = FieldSet.named(by: configuration, schema)
      .without(ManagedPaths.ignored(request, type.resource))
    let manager = FieldManagers.Manager(
      name: request.manager, isApply: true, apiVersion: type.resource.apiVersion,
      subresource: request.subresource)
    guard let old = read(request.kind, ObjectKey(request.namespace, request.name)) else {
      return try createApplied(configuration, fields, manager, request, moment)
    }
    let live = old.tree
    var managers = Self.addingComponentFields(FieldManagers(old.metadata), old, type)
    let previouslyApplied =
      managers.index(of: manager).map { managers.all[$0].fields } ?? FieldSet()
    let kept = managers.fields(without: manager).union(fields)
    let merged = FieldMerge.merge(live, configuration, schema)
    let pruned = FieldMerge.prune(merged, previouslyApplied, kept: kept, schema) ?? .emptyObject
    let change = FieldComparison(from: live, to: pruned, schema)
      .without(ManagedPaths.ignored(request, type.resource))
    let conflicts = managers.conflicts(of: manager, change.written)
    if !request.force, !conflicts.isEmpty,
      !LastApplied.allows(conflicts, of: manager, live: old, schema)
    {
      throw .applyConflict(conflicts)
    }
    // An apply that changes no value keeps its manager's timestamp.
    let previousTime = managers.index(of: manager).flatMap { managers.all[$0].time }
    managers.record(manager, fields, change, at: pruned == live ? previousTime : Time(moment.now))
    let result = LastApplied.updated(pruned, from: body, live: old, manager)
    let decoded = try decode(result, request, &warnings)
    var metadata = decoded.metadata
    metadata.managedFields = managers.entries
    return try replace(decoded.replacingMetadata(metadata), request, moment)
  }

  private func checkSchema(_ tree: Value, _ request: Request) throws(Status) {
    let type: any KindType = types[request.kind]
    let resource = type.resource
    let version = tree["apiVersion"]?.string ?? ""
    let kind: String = "\(resource.group.isEmpty ? "/" : "")\(version), Kind=\(resource.kind)"
    let title: String = "\(request.namespace)/\(request.name); \(kind)"
    let structure: Structure = OlderVersion.structure(version, of: resource.kind) ?? type.structure
    try ApplySchemaCheck.run(tree, structure, title: title, minor: release.minor)
    do throws(DecodingFailure) { _ = try type.decode(OlderVersion.converted(tree)) } catch {
      throw Status(
        500, "",
        "failed to convert new object (\(title)) to proper version: unable to convert unstructured object to \(kind): "
          + error.unstructuredMessage(
            or: error.found.hasPrefix("number")
              ? "cannot convert float64 to \(error.expected)" : error.message))
    }
  }

  private mutating func createApplied(
    _ configuration: Value, _ fields: FieldSet, _ manager: FieldManagers.Manager,
    _ request: Request, _ moment: Moment
  ) throws(Status) -> Response {
    guard request.subresource.isEmpty else {
      throw .notFound(types[request.kind].resource, request.name)
    }
    if let uid = configuration["metadata"]?["uid"]?.string, !uid.isEmpty {
      throw .conflict(
        types[request.kind].resource, request.name,
        "uid mismatch: the provided object specified uid \(uid), and no existing object was found")
    }
    var managers = FieldManagers(Metadata())
    managers.record(manager, fields, FieldComparison(), at: Time(moment.now))
    var tree = configuration
    tree.set("metadata", "resourceVersion", to: nil)
    var metadata = Metadata()
    metadata.managedFields = managers.entries
    tree.set("metadata", "managedFields", to: metadata.tree["managedFields"])
    var creation = request
    creation.body = .tree(tree)
    return try create(creation, moment)
  }

  private func checkConfiguration(
    _ configuration: Value, _ request: Request, _ resource: Resource
  ) throws(Status) {
    if configuration["metadata"]?["managedFields"]?.array?.isEmpty == false {
      throw .badRequest("metadata.managedFields must be nil")
    }
    let name = configuration["metadata"]?["name"]?.string ?? ""
    if name != request.name {
      throw .badRequest(
        "the name of the object (\(name)) does not match the name on the URL (\(request.name))")
    }
    if let version = configuration["apiVersion"]?.string, version != resource.apiVersion {
      throw .badRequest(
        "Incorrect version specified in apply patch. Specified patch version: \(version), expected: \(resource.apiVersion)"
      )
    }
  }
}

/// Eases the move from client-side to server-side apply: kubectl may take over the fields that the
/// last-applied annotation lists without a conflict (`LastAppliedManager`).
enum LastApplied {
  /// Updates the last-applied annotation if kubectl is the manager and the object already has one
  /// (`LastAppliedUpdater`).
  static func updated(
    _ tree: Value, from configuration: Value, live: any Record, _ manager: FieldManagers.Manager
  ) -> Value {
    guard manager.name == "kubectl", live.metadata.annotations[annotation] != nil,
      tree["metadata"]?["annotations"]?[annotation] != nil
    else { return tree }
    var bare = configuration
    bare.set("metadata", "managedFields", to: nil)
    if configuration["metadata"]?["annotations"]?[annotation] != nil {
      bare.set("metadata", "annotations", annotation, to: nil)
    }
    var result = tree
    result.set("metadata", "annotations", annotation, to: .string(bare.json() + "\n"))
    return result
  }

  static let annotation = "kubectl.kubernetes.io/last-applied-configuration"

  /// True if all conflicting fields still have the values that the last-applied annotation records.
  static func allows(
    _ conflicts: [(manager: FieldManagers.Manager, fields: FieldSet)],
    of manager: FieldManagers.Manager, live: any Record, _ schema: SchemaNode
  ) -> Bool {
    guard manager.name == "kubectl", let text = live.metadata.annotations[annotation],
      let applied = try? Value(json: text)
    else { return false }
    let named = FieldSet.named(by: applied, schema)
    let difference = FieldComparison(from: applied, to: live.tree, schema)
    let owned = named.subtracting(difference.modified).subtracting(difference.removed)
    return conflicts.allSatisfy { $0.fields.subtracting(owned).isEmpty }
  }
}

extension Status {
  /// The error for an apply that would change fields that other managers own.
  static func applyConflict(
    _ conflicts: [(manager: FieldManagers.Manager, fields: FieldSet)]
  ) -> Status {
    let sorted = conflicts.sorted { $0.manager.text.precedes($1.manager.text) }
    var status = Status(409, "Conflict", "")
    for (manager, fields) in sorted {
      status.causes += fields.paths().map {
        Cause(
          reason: "FieldManagerConflict", message: "conflict with \(manager.text)", field: $0)
      }
    }
    if let first = sorted.first, let field = first.fields.paths().first {
      status = status.because(
        Reason(
          .command, .taken(.field(field), by: .program(first.manager.text)),
          Text(
            "Server-side apply would change \(field), which belongs to the field manager \(first.manager.text)",
            "服务端应用会修改 \(field)，但该字段属于字段管理器 \(first.manager.text)"),
          fix: Text(
            "Remove the field from the manifest, or take it over with --force-conflicts",
            "从清单中删除该字段，或用 --force-conflicts 接管它")))
    }
    if status.causes.count == 1 {
      let cause = status.causes[0]
      status.message = "Apply failed with 1 conflict: \(cause.message): \(cause.field)"
    } else {
      let lines = sorted.flatMap { manager, fields in
        ["conflicts with \(manager.text):"] + fields.paths().map { "- " + $0 }
      }
      status.message =
        "Apply failed with \(status.causes.count) conflicts: " + lines.joined(separator: "\n")
    }
    return status
  }
}
