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

  /// Validates and stores a new version of an existing object, for an update, a patch or an apply.
  mutating func replace(
    _ record: any Record, _ request: Request, _ moment: Moment
  ) throws(Status) -> Response {
    let type = types[request.kind]
    let key = ObjectKey(request.namespace, request.name)
    guard let old = read(request.kind, key) else {
      if !request.client.isClusterComponent, !record.uid.isEmpty, checksUIDOfAbsent(type.resource) {
        throw Self.uidConflict(record, found: "", request, type.resource)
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
      // Delete the namespace's Events here, because the namespace controller has no cache of them.
      // A separate request would renumber the world's later events, and so change the generated
      // names that recorded inputs use.
      _ = try deleteCollection(
        Request(.deletecollection, Catalog.events, namespace: request.name), moment)
    case "finalize": break
    case "ephemeralcontainers": new = try withEphemeralContainers(new, old: old)
    case "resize" where release.has(.inPlaceResize):
      new = try resized(new, old: old, request, moment)
    case "approval": new = try withApproval(new, old: old, by: request.user, moment)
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
      let servicesBefore = services
      do throws(Status) {
        new = try services.allocate(for: new, old: old, release: release)
        try admitValidating(new, old: old, request, moment)
      } catch {
        services.rollBack(to: servicesBefore)
        throw error
      }
    }
    new = tracked(new, old: old, request, moment)
    if type.isSame(new, old), hasSameManagers(new, old) { return Response(.record(old)) }
    let written = commit(new, request.kind, moment)
    afterUpdate(written, moment)
    return Response(.record(written))
  }

  /// Treats a full status update as a patch. The sender's copy can be stale, so it must not undo
  /// other components' conditions or metadata.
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
      let start: Int = errors.entries.count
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

  /// Throws if the new version's UID or resource version is set and differs from the stored one.
  private func checkIdentity(
    _ record: any Record, _ old: any Record, _ request: Request
  ) throws(Status) {
    let metadata = record.metadata
    let resource = old.resource
    let hasDifferentUID = !metadata.uid.isEmpty && metadata.uid != old.uid
    if hasDifferentUID, request.verb != .patch {
      throw Self.uidConflict(record, found: old.uid, request, resource)
    }
    if !metadata.resourceVersion.isEmpty, metadata.resourceVersion != old.metadata.resourceVersion {
      throw .stale(resource, old.name)
    }
    if hasDifferentUID {
      var errors = FieldErrors()
      errors.invalid("metadata.uid", string: metadata.uid, "field is immutable")
      throw .invalid(resource, old.name, errors)
    }
  }

  /// The conflict for an update whose object has a different UID than the stored one. The real
  /// store checks the UID as a precondition.
  private static func uidConflict(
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

  /// The client's metadata, with the fields that the server controls restored from the old version.
  private func merged(_ new: Metadata, _ old: Metadata, _ request: Request) -> Metadata {
    // Fast path: components usually send the stored metadata back unchanged.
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
      // Of the metadata, a status write may change only annotations, labels and finalizers.
      result.ownerReferences = old.ownerReferences
      result.managedFields = old.managedFields
    }
    return result
  }

  /// Stores a version of an object, and then removes the object if nothing delays its deletion any
  /// longer.
  mutating func commit(_ new: any Record, _ kind: Int, _ moment: Moment) -> any Record {
    let written = store.put(new, kind: kind, at: moment.now, cause: moment.cause)
    if new.isFinalized { remove(kind, new.key, moment) }
    return written
  }

  /// Removes an object from the store, releases its Service addresses and ports, and returns its
  /// last version.
  @discardableResult
  mutating func remove(_ kind: Int, _ key: ObjectKey, _ moment: Moment) -> (any Record)? {
    let last = store.delete(kind, key, at: moment.now, cause: moment.cause)
    if let last {
      services.release(last)
      afterDelete(last, moment)
      restoreSystemObject(last, kind, moment)
    }
    return last
  }
}

extension Record {
  /// True when nothing delays the object's deletion any longer. A namespace also has finalizers in its spec.
  var isFinalized: Bool {
    guard isBeingDeleted, metadata.finalizers.isEmpty else { return false }
    guard (metadata.deletionGracePeriodSeconds ?? 0) == 0 else { return false }
    return (self as? Object<Namespace>)?.body.spec.finalizers.isEmpty ?? true
  }
}
