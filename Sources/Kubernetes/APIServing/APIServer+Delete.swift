import ClusterAPI
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  /// Removes an object, or only marks it for deletion if it has finalizers or a grace period.
  mutating func delete(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    let type = types[request.kind]
    let key = ObjectKey(request.namespace, request.name)
    guard let old = read(request.kind, key) else {
      throw .notFound(type.resource, request.name)
    }
    try checkPreconditions(of: request, old)
    try checkProtected(old)
    var metadata = old.metadata
    addPropagationFinalizer(request, &metadata)
    let grace = graceSeconds(for: old, request)
    let isImmediate =
      grace == 0 && metadata.finalizers.isEmpty && request.kind != Catalog.namespaces
    if isImmediate {
      guard let last = remove(request.kind, key, moment) else {
        throw .notFound(type.resource, request.name)
      }
      return Response(.record(last))
    }
    return Response(.record(markForDeletion(old, metadata, grace, request, moment)))
  }

  func checkPreconditions(of request: Request, _ record: any Record) throws(Status) {
    let version: String = record.metadata.resourceVersion
    let detail: String
    if !request.preconditionUID.isEmpty, request.preconditionUID != record.uid {
      detail =
        "the UID in the precondition (\(request.preconditionUID)) does not match the UID in record (\(record.uid)). The object might have been deleted and then recreated"
    } else if !request.resourceVersion.isEmpty, request.resourceVersion != version {
      detail =
        "the ResourceVersion in the precondition (\(request.resourceVersion)) does not match the ResourceVersion in record (\(version)). The object might have been modified"
    } else {
      return
    }
    // Unlike other errors, this one shows the kind in place of the resource's plural name.
    let resource: Resource = record.resource
    throw .conflict(
      Resource(resource.group, resource.version, resource.kind, plural: resource.kind), record.name,
      detail)
  }

  /// Sets the deletion timestamp, which can only move earlier.
  private mutating func markForDeletion(
    _ old: any Record, _ newMetadata: Metadata, _ grace: Int64, _ request: Request, _ moment: Moment
  ) -> any Record {
    var metadata = newMetadata
    let isFirst = !metadata.isBeingDeleted
    if isFirst {
      metadata.deletionTimestamp = Time(unixSeconds: moment.now.unixSeconds +| grace)
      metadata.deletionGracePeriodSeconds = grace
      if hasGeneration(request.kind) { metadata.generation += 1 }
    } else if let before = metadata.deletionGracePeriodSeconds, grace < before {
      let end: Time = metadata.deletionTimestamp ?? Time(moment.now)
      // Recover the time of the first request, which a saturated timestamp no longer reveals.
      let requestedAt: Int64 =
        end == Time(unixSeconds: .max) ? moment.now.unixSeconds : end.unixSeconds -| before
      metadata.deletionTimestamp = Time(unixSeconds: requestedAt +| grace)
      metadata.deletionGracePeriodSeconds = grace
    }
    var new = old.replacingMetadata(metadata)
    if let namespace = new as? Object<Namespace> {
      var body = namespace.body
      body.status.phase = "Terminating"
      new = Object(metadata, body)
    }
    guard !types[request.kind].isSame(new, old) else { return old }
    if let definition = new as? Object<CustomResourceDefinition> {
      var body = definition.body
      body.status.conditions.set(
        StandardCondition(
          "Terminating", "True", "InstanceDeletionInProgress",
          "CustomResource deletion is in progress", at: Time(moment.now)))
      new = Object(metadata, body)
    }
    let marked = commit(new, request.kind, moment)
    afterUpdate(marked, moment)
    return marked
  }

  private func addPropagationFinalizer(_ request: Request, _ metadata: inout Metadata) {
    func set(_ finalizer: String, _ isEnabled: Bool) {
      metadata.finalizers.removeAll { $0 == finalizer }
      if isEnabled { metadata.finalizers.append(finalizer) }
    }
    guard let propagation = request.propagation else { return }
    set("orphan", propagation == .orphan)
    set("foregroundDeletion", propagation == .foreground)
  }

  /// The grace period. Only pods have one, and it is zero for an unscheduled or terminated pod.
  private func graceSeconds(for record: any Record, _ request: Request) -> Int64 {
    guard let pod = record as? Object<Pod> else { return 0 }
    let requested = request.gracePeriod ?? pod.spec.terminationGracePeriodSeconds ?? 30
    if pod.spec.nodeName.isEmpty || pod.body.isTerminal { return 0 }
    return max(0, requested)
  }

  mutating func deleteCollection(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    let selection = try selection(of: request)
    let namespace = request.namespace.isEmpty ? nil : request.namespace
    let found = store.tables[request.kind].sorted(
      namespace: namespace, where: selection.matches)
    for record in found {
      var deletion = request
      deletion.verb = .delete
      deletion.namespace = record.namespace
      deletion.name = record.name
      _ = try delete(deletion, moment)
    }
    return Response(
      .list(
        ObjectList(
          kind: request.kind, resource: types[request.kind].resource, records: found,
          resourceVersion: String(store.revision))))
  }
}
