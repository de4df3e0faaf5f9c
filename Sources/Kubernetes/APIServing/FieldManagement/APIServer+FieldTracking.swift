import ClusterAPI
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  /// True if a request updates `managedFields` immediately, which applies only to JSON bodies from
  /// command-line clients.
  ///
  /// For speed, components' writes are not tracked. `addingComponentFields` attributes their fields later, when a
  /// client next writes or shows the object.
  func isTracked(_ request: Request) -> Bool {
    guard case .process = request.client, case .tree = request.body else { return false }
    return request.subresource.isEmpty || request.subresource == "status"
      || request.subresource == "scale"
      || request.subresource == "resize" && release.has(.inPlaceResize)
  }

  /// Returns the new version with `managedFields` updated for this write. Server-side apply does
  /// that itself.
  func tracked(
    _ new: any Record, old: (any Record)?, _ request: Request, _ moment: Moment
  ) -> any Record {
    guard isTracked(request), request.patchType != .apply || request.verb != .patch else {
      return new
    }
    let type = types[request.kind]
    // Adding the components' entries would turn a no-op write into a change.
    if let old, type.isSame(new, old) { return new }
    let schema = SchemaNode.root(of: type)
    var metadata = new.metadata
    var managers = FieldManagers(metadata)
    if let old { managers = Self.addingComponentFields(managers, old, type) }
    let before = old.map(\.tree) ?? Self.blank(type)
    let comparison = FieldComparison(from: before, to: new.tree, schema)
      .without(ManagedPaths.ignored(request, type.resource))
    let manager = FieldManagers.Manager(
      name: request.manager, isApply: false, apiVersion: type.resource.apiVersion,
      subresource: request.subresource)
    let owned = managers.index(of: manager).map { managers.all[$0].fields } ?? FieldSet()
    let fields = owned.subtracting(comparison.removed).union(comparison.written)
    managers.record(manager, fields, comparison, at: Time(moment.now))
    metadata.managedFields = managers.entries
    return new.replacingMetadata(metadata)
  }

  /// The serialization of a kind's zero value, which is the baseline for a new object's fields.
  private static func blank(_ type: any KindType) -> Value {
    (try? type.decode(.emptyObject))?.tree ?? .emptyObject
  }

  /// An object whose `managedFields` include what components have written, for showing them.
  package static func withAllManagers(_ record: any Record, _ type: any KindType) -> any Record {
    var metadata = record.metadata
    metadata.managedFields = addingComponentFields(FieldManagers(metadata), record, type).entries
    return record.replacingMetadata(metadata)
  }

  /// Attributes the fields that no manager owns to the component that normally writes them.
  static func addingComponentFields(
    _ managers: FieldManagers, _ record: any Record, _ type: any KindType
  ) -> FieldManagers {
    var result = managers
    let schema = SchemaNode.root(of: type)
    let live = FieldComparison(from: blank(type), to: record.tree, schema).written
      .without(ManagedPaths.identity)
    let unowned = live.subtracting(managers.fields())
    let component = ManagedPaths.component(record)
    func add(_ fields: FieldSet, subresource: String) {
      guard !fields.isEmpty else { return }
      var manager = FieldManagers.Manager(
        name: record is Object<Pod> && subresource == "status" ? "kubelet" : component,
        isApply: false, apiVersion: record.resource.apiVersion,
        subresource: subresource)
      manager.time = record.metadata.creationTimestamp
      if let position = result.index(of: manager) {
        result.all[position].fields = result.all[position].fields.union(fields)
      } else {
        manager.fields = fields
        result.all.append(manager)
      }
    }
    var status = FieldSet()
    status["f:status"] = unowned["f:status"]?.withoutSelf
    // The server itself sets the first status of these.
    if record is Object<Namespace> || (record as? Object<Pod>)?.spec.nodeName.isEmpty == true {
      status = FieldSet()
    }
    var rest = unowned
    rest["f:status"] = nil
    if !managers.isEmpty {
      // Unowned fields are defaults, which have no manager, except for this metadata from
      // components.
      var metadata = FieldSet()
      for name in ["f:annotations", "f:labels", "f:finalizers", "f:ownerReferences"] {
        metadata[name] = unowned["f:metadata"]?[name]
      }
      rest = FieldSet()
      rest["f:metadata"] = metadata
    }
    if record is Object<Deployment>, !managers.isEmpty {
      // The controller writes the revision annotation with the status.
      status = status.union(rest)
      rest = FieldSet()
    }
    add(status, subresource: record.resource.hasStatus ? "status" : "")
    add(rest, subresource: "")
    return result
  }
}

/// Field paths that no manager can own.
enum ManagedPaths {
  static let identity: [[String]] =
    [["f:apiVersion"], ["f:kind"]]
    + [
      "name", "namespace", "creationTimestamp", "selfLink", "uid", "generation", "managedFields",
      "resourceVersion", "deletionTimestamp", "deletionGracePeriodSeconds",
    ].map { ["f:metadata", FieldStep.field($0)] }

  /// The identity fields, plus `spec` or `status`, whichever the request cannot write
  /// (`GetResetFields`).
  static func ignored(_ request: Request, _ resource: Resource) -> [[String]] {
    guard resource.hasStatus else { return identity }
    return identity + (request.subresource == "status" ? [["f:spec"]] : [["f:status"]])
  }

  /// The component that writes objects of a kind.
  static func component(_ record: any Record) -> String {
    switch record.resource.groupResource {
    case "nodes", "leases.coordination.k8s.io": "kubelet"
    case "pods" where record.metadata.controller == nil: "kubelet"
    case "namespaces" where record.name.hasPrefix("kube-"),
      "services" where record.name == "kubernetes":
      "kube-apiserver"
    default: "kube-controller-manager"
    }
  }
}

extension FieldSet {
  /// The set without its root path, but with all paths below the root.
  var withoutSelf: FieldSet {
    var set = self
    set.isMember = false
    return set
  }

  /// The set without these paths and their descendants, and without the root and `metadata` paths
  /// themselves.
  func without(_ paths: [[String]]) -> FieldSet {
    var set = withoutSelf
    if var metadata = set["f:metadata"] {
      metadata.isMember = false
      set["f:metadata"] = metadata
    }
    for path in paths { set.removeAll(below: path[...]) }
    return set
  }
}

extension FieldComparison {
  func without(_ paths: [[String]]) -> FieldComparison {
    var result = FieldComparison()
    result.added = added.without(paths)
    result.modified = modified.without(paths)
    result.removed = removed.without(paths)
    return result
  }
}
