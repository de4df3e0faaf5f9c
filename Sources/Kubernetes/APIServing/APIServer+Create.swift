import ClusterAPI
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  mutating func create(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    if request.subresource == "binding" { return try bind(request, moment) }
    if request.subresource == "eviction" { return try evict(request, moment) }
    if request.subresource == "token" { return try issueToken(request, moment) }
    let type = types[request.kind]
    // The kubelet serves these streams. The API server only checks that the pod exists.
    if request.kind == Catalog.pods,
      ["exec", "attach", "portforward"].contains(request.subresource)
    {
      guard let pod = store.get(request.kind, ObjectKey(request.namespace, request.name)) else {
        throw .notFound(type.resource, request.name)
      }
      return Response(.record(pod))
    }
    if request.kind == Catalog.bindings { return try bindByName(request, moment) }
    if type.resource.verbs == ["create"] { return try review(request, moment) }
    if request.kind == Catalog.pods { try checkPodLimit() }
    var warnings: [String] = []
    var record = try decode(request, &warnings)
    record = try withNamespace(record, request, type)
    // Fields that admission or the server adds belong to no manager.
    if isTracked(request) {
      var written = type.withDefaults(record)
      if let pod = written as? Object<Pod> {
        var body = pod.body
        body.spec.setPodDefaults()
        written = Object(pod.metadata, body)
      }
      var metadata = record.metadata
      metadata.managedFields = tracked(written, old: nil, request, moment).metadata.managedFields
      record = record.replacingMetadata(metadata)
    }
    record = try admitted(record, request, moment)
    record = try withIdentity(record, request, moment)
    record = type.preparedForCreate(record)
    if request.kind == Catalog.certificateRequests {
      record = try withRequester(record, by: request.user)
    }
    var errors = newErrors()
    MetadataRules.validate(record.metadata, type.resource, type.nameRule, &errors)
    validateBody(record, type, &errors)
    validateCreation(of: record, &errors)
    validateReleaseRules(of: record, &errors)
    validateValues(of: record, old: nil, request, &errors)
    guard errors.isEmpty else { throw .invalid(type.resource, record.name, errors) }
    let servicesBefore = services
    do throws(Status) {
      record = try services.allocate(for: record, old: nil, release: release)
      try Authorizer(store).checkEscalation(record, request)
      try admitValidating(record, old: nil, request, moment)
    } catch {
      services.rollBack(to: servicesBefore)
      throw error
    }

    let created = store.create(
      record, kind: request.kind, at: moment.now, cause: moment.cause)
    guard let written = created else {
      services.release(record)
      var status = Status.alreadyExists(type.resource, record.name)
      if store.get(request.kind, record.key)?.metadata.isBeingDeleted == true {
        status.message = "object is being deleted: " + status.message
      }
      throw status
    }
    afterCreate(written, moment)
    var response = Response(.record(written), warnings: warnings)
    response.isCreated = true
    return response
  }

  /// Validates a new object; a pod spec that passed before is not validated again.
  private mutating func validateBody(
    _ record: any Record, _ type: any KindType, _ errors: inout FieldErrors
  ) {
    guard let pod = record as? Object<Pod> else { return type.validate(record, &errors) }
    if sharedSpecs.isValid(pod.body.sharedSpec) { return }
    let isValidSoFar = errors.isEmpty
    type.validate(record, &errors)
    if isValidSoFar, errors.isEmpty { sharedSpecs.setValid(pod.body.sharedSpec) }
  }

  /// Decodes the request's body into a typed object.
  func decode(_ request: Request, _ warnings: inout [String]) throws(Status) -> any Record {
    switch request.body {
    case .record(let record): return record
    case .none, .binding: throw .badRequest("the request has no body")
    case .tree(let tree): return try decode(tree, request, &warnings)
    }
  }

  func decode(_ tree: Value, _ request: Request, _ warnings: inout [String]) throws(Status)
    -> any Record
  {
    let type = types[request.kind]
    let resource = type.resource
    if let kind = tree["kind"]?.string, kind != resource.kind, kind == resource.kind.lowercased() {
      throw .badRequest(
        "\(kind) in version \(quoted(resource.version)) cannot be handled as a \(resource.kind): no kind \(quoted(kind)) is registered for version \(quoted(resource.apiVersion)) in scheme \"pkg/api/legacyscheme/scheme.go:30\""
      )
    }
    let version: String = OlderVersion.isOlder(tree) ? "v1" : resource.version
    let prefix =
      "\(resource.kind) in version \(quoted(version)) cannot be handled as a \(resource.kind): "
    let tree = try inStoredVersion(tree, old: nil, request, &warnings) { .badRequest(prefix + $0) }
    let record: any Record
    do throws(DecodingFailure) { record = try type.decode(tree) } catch {
      throw .badRequest(prefix + error.message)
    }
    return try withoutUnknownFields(record, tree, request, &warnings) { .badRequest(prefix + $0) }
  }

  /// Sets the object's namespace from the request. Throws if the object names a different one.
  private func withNamespace(
    _ record: any Record, _ request: Request, _ type: any KindType
  ) throws(Status) -> any Record {
    if type.resource.isNamespaced, record.namespace == request.namespace { return record }
    var metadata = record.metadata
    guard type.resource.isNamespaced else {
      metadata.namespace = ""
      return record.replacingMetadata(metadata)
    }
    if metadata.namespace.isEmpty { metadata.namespace = request.namespace }
    guard metadata.namespace == request.namespace else {
      throw .badRequest(
        "the namespace of the provided object does not match the namespace sent on the request")
    }
    return record.replacingMetadata(metadata)
  }

  /// Sets a new object's generated name, UID, creation timestamp and generation.
  private mutating func withIdentity(
    _ record: any Record, _ request: Request, _ moment: Moment
  ) throws(Status) -> any Record {
    var metadata = record.metadata
    if metadata.name.isEmpty, !metadata.generateName.isEmpty {
      // Truncate the prefix so that the name fits in 63 characters (`names.SimpleNameGenerator`).
      metadata.name = String(metadata.generateName.prefix(58)) + random.suffix(length: 5)
    }
    if metadata.name.isEmpty {
      var errors = FieldErrors()
      errors.required("metadata.name", "name or generateName is required")
      throw .invalid(types[request.kind].resource, "", errors)
    }
    if !metadata.resourceVersion.isEmpty {
      throw .badRequest("resourceVersion should not be set on objects to be created")
    }
    metadata.uid = random.uuid()
    metadata.creationTimestamp = Time(moment.now)
    metadata.deletionTimestamp = nil
    metadata.deletionGracePeriodSeconds = nil
    metadata.generation = hasGeneration(request.kind) ? 1 : 0
    return record.replacingMetadata(metadata)
  }
}

/// The kinds whose `metadata.generation` counts changes to the spec. Nodes and Services have none,
/// and pods only from 1.33 on (see `hasGeneration`).
enum Generations {
  static func counts(_ type: any KindType) -> Bool {
    type is CustomType || counts(type.resource)
  }

  static func counts(_ resource: Resource) -> Bool {
    switch resource.groupResource {
    case "deployments.apps", "replicasets.apps", "statefulsets.apps", "daemonsets.apps",
      "replicationcontrollers", "jobs.batch", "cronjobs.batch", "ingresses.networking.k8s.io",
      "networkpolicies.networking.k8s.io", "poddisruptionbudgets.policy", "podtemplates",
      "priorityclasses.scheduling.k8s.io", "ingressclasses.networking.k8s.io",
      "customresourcedefinitions.apiextensions.k8s.io", "endpointslices.discovery.k8s.io",
      "flowschemas.flowcontrol.apiserver.k8s.io",
      "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
      "validatingwebhookconfigurations.admissionregistration.k8s.io",
      "mutatingwebhookconfigurations.admissionregistration.k8s.io",
      "validatingadmissionpolicies.admissionregistration.k8s.io",
      "validatingadmissionpolicybindings.admissionregistration.k8s.io",
      "csidrivers.storage.k8s.io":
      true
    default: false
    }
  }
}
