import ClusterAPI
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  mutating func update(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    var warnings: [String] = []
    if request.subresource == "scale" { return try updateScale(request, moment) }
    let record = try decode(request, &warnings)
    var response = try replace(record, request, moment)
    response.warnings = warnings
    return response
  }

  /// Replaces the old version of an object, whichever kind of write produced the new one.
  mutating func replace(
    _ record: any Record, _ request: Request, _ moment: Moment
  ) throws(Status) -> Response {
    let type = types[request.kind]
    let key = ObjectKey(request.namespace, request.name)
    guard let old = read(request.kind, key) else {
      if !request.client.isProgramOfCluster, !record.uid.isEmpty, checksUIDOfAbsent(type.resource) {
        throw Self.otherObject(record, found: "", request, type.resource)
      }
      throw .notFound(type.resource, request.name)
    }
    if record.name != request.name {
      throw .badRequest(
        "the name of the object (\(record.name)) does not match the name on the URL (\(request.name))"
      )
    }
    try checkIdentity(record, old, request)
    var new = record.replacingMetadata(merged(record.metadata, old.metadata, request))
    switch request.subresource {
    case "status":
      new = type.preparedForStatusUpdate(new, old: old)
      if request.isStatusPatch, let pod = new as? Object<Pod>, let stored = old as? Object<Pod> {
        new = Self.patchingStatus(of: stored, from: pod)
      }
    case "finalize" where request.client == .controllerManager:
      // The namespace controller has no cache of Events. A request of its own would renumber later events, and so
      // change the generated names that stored inputs use.
      _ = try deleteCollection(
        Request(.deletecollection, Catalog.events, namespace: request.name), moment)
    case "finalize": break
    case "ephemeralcontainers": new = try debugged(new, old: old)
    case "resize" where release.has(.inPlaceResize):
      new = try resized(new, old: old, request, moment)
    case "approval": new = try decided(new, old: old, by: request.user, moment)
    default:
      new = type.withDefaults(new)
      new = ServiceAllocator.keepingAllocations(new, old: old)
      new = try admitMutating(new, old: old, request, moment)
      let prepared = type.preparedForUpdate(new, old: old)
      new = prepared.record
      if prepared.bumps, hasGeneration(request.kind) {
        var metadata = new.metadata
        metadata.generation += 1
        new = new.replacingMetadata(metadata)
      }
      try validate(new, old, request)
      try Authorizer(store).checkEscalation(new, request)
      new = try services.allocate(for: new, old: old, release: release)
      try admitValidating(new, old: old, request, moment)
    }
    new = tracked(new, old: old, request, moment)
    if type.isSame(new, old), hasSameManagers(new, old) { return Response(.record(old)) }
    let written = commit(new, request.kind, moment)
    kindChanged(written, moment)
    return Response(.record(written))
  }

  /// The sender's copy can be stale, so it must not undo what others have written.
  private static func patchingStatus(of stored: Object<Pod>, from pod: Object<Pod>) -> Object<Pod> {
    var body: Pod = pod.body
    if !stored.status.conditions.allSatisfy(\.isOwnedByKubelet) {
      body.status = body.status.keepingOthersConditions(of: stored.status)
    }
    return Object(stored.metadata, body)
  }

  /// True when a write leaves `managedFields` unchanged, ignoring timestamps.
  private func hasSameManagers(_ new: any Record, _ old: any Record) -> Bool {
    if new.metadata.isIdentical(to: old.metadata) { return true }
    let after = new.metadata.managedFields
    let before = old.metadata.managedFields
    return after.count == before.count
      && zip(after, before).allSatisfy { left, right in
        var left = left
        left.time = right.time
        return left == right
      }
  }

  private func validate(
    _ new: any Record, _ old: any Record, _ request: Request
  ) throws(Status) {
    let type: any KindType = types[request.kind]
    var errors = newErrors()
    MetadataRules.validate(new.metadata, type.resource, type.nameRule, &errors)
    MetadataRules.validateUpdate(new.metadata, old.metadata, &errors)
    func checkChanges() {
      let start: Int = errors.complaints.count
      type.validateUpdate(new, old: old, &errors)
      errors.note(.immutable(except: []), from: start)
    }
    let checksChangesFirst = type.resource === Secret.resource
    if checksChangesFirst { checkChanges() }
    if let new = new as? CustomObject, let old = old as? CustomObject {
      new.validate(changesFrom: old, &errors)
    } else {
      type.validate(new, &errors)
    }
    validateReleaseRules(of: new, &errors)
    validateValues(of: new, old: old, request, &errors)
    if !checksChangesFirst { checkChanges() }
    guard errors.isEmpty else { throw .invalid(type.resource, new.name, errors) }
  }

  private func checkIdentity(
    _ record: any Record, _ old: any Record, _ request: Request
  ) throws(Status) {
    let wanted = record.metadata
    let resource = old.resource
    let isOther = !wanted.uid.isEmpty && wanted.uid != old.uid
    if isOther, request.verb != .patch {
      throw Self.otherObject(record, found: old.uid, request, resource)
    }
    if !wanted.resourceVersion.isEmpty, wanted.resourceVersion != old.metadata.resourceVersion {
      throw .stale(resource, old.name)
    }
    if isOther {
      var errors = FieldErrors()
      errors.invalid("metadata.uid", string: wanted.uid, "field is immutable")
      throw .invalid(resource, old.name, errors)
    }
  }

  /// An update carries its object's UID as a precondition for the store.
  private static func otherObject(
    _ record: any Record, found: String, _ request: Request, _ resource: Resource
  ) -> Status {
    let folder = resource.plural == "services" ? "services/specs" : resource.plural
    let key = ["/registry", folder, request.namespace, request.name].filter { !$0.isEmpty }.joined(
      separator: "/")
    return .conflict(
      resource, request.name,
      "StorageError: invalid object, Code: 4, Key: \(key), ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: \(record.uid), UID in object meta: \(found)"
    )
  }

  /// The metadata that a writer may set, over what the server keeps.
  private func merged(_ new: Metadata, _ old: Metadata, _ request: Request) -> Metadata {
    // Components send back what they were given.
    if new.isIdentical(to: old) { return old }
    var result = new
    result.uid = old.uid
    result.namespace = old.namespace
    result.generateName = old.generateName
    result.creationTimestamp = old.creationTimestamp
    result.deletionTimestamp = old.deletionTimestamp
    result.deletionGracePeriodSeconds = old.deletionGracePeriodSeconds
    result.generation = old.generation
    result.resourceVersion = old.resourceVersion
    if result.managedFields.isEmpty { result.managedFields = old.managedFields }
    if request.subresource == "status" {
      // A status write leaves the metadata alone but for annotations, labels and finalizers.
      result.ownerReferences = old.ownerReferences
      result.managedFields = old.managedFields
    }
    return result
  }

  /// Writes a version, or lets the object go when its last finalizer has been taken off.
  mutating func commit(_ new: any Record, _ kind: Int, _ moment: Moment) -> any Record {
    let written = store.put(new, kind: kind, at: moment.now, cause: moment.cause)
    if new.isFinalized { remove(kind, new.key, moment) }
    return written
  }

  /// Takes an object out of the store and gives back what it held.
  @discardableResult
  mutating func remove(_ kind: Int, _ key: ObjectKey, _ moment: Moment) -> (any Record)? {
    let last = store.delete(kind, key, at: moment.now, cause: moment.cause)
    if let last {
      services.release(last)
      kindDeleted(last, moment)
      restoreSystemObject(last, kind, moment)
    }
    return last
  }
}

extension Record {
  /// True when nothing delays the object's deletion any longer. A namespace also has finalizers in its spec.
  var isFinalized: Bool {
    isBeingDeleted && metadata.finalizers.isEmpty && (metadata.deletionGracePeriodSeconds ?? 0) == 0
      && (self as? Object<Namespace>)?.body.spec.finalizers.isEmpty != false
  }
}
