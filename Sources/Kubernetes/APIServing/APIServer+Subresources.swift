import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// Converts between scalable objects and their `scale` subresource (`autoscaling/v1.Scale`).
package enum Scale {
  package static func tree(of record: any Record) throws(Status) -> Value {
    let spec: Int32
    let status: Int32
    let selector: String
    switch record {
    case let set as Object<Deployment>:
      spec = set.spec.replicas ?? 0
      status = set.status.replicas
      selector = set.spec.selector?.text ?? ""
    case let set as Object<ReplicaSet>:
      spec = set.spec.replicas ?? 0
      status = set.status.replicas
      selector = set.spec.selector?.text ?? ""
    case let set as Object<StatefulSet>:
      spec = set.spec.replicas ?? 0
      status = set.status.replicas
      selector = set.spec.selector?.text ?? ""
    case let custom as CustomObject:
      guard let scale = custom.definition.scale else {
        throw Status(404, "NotFound", "the server could not find the requested resource")
      }
      spec = Int32(clamping: custom.content[path: scale.specReplicas]?.int ?? 0)
      status = Int32(clamping: custom.content[path: scale.statusReplicas]?.int ?? 0)
      selector = custom.content[path: scale.selector]?.string ?? ""
    case let set as Object<ReplicationController>:
      spec = set.spec.replicas ?? 0
      status = set.status.replicas
      selector = set.spec.selector.selectorText
    default:
      throw Status(404, "NotFound", "the server could not find the requested resource")
    }
    var metadata = Metadata(name: record.name, namespace: record.namespace)
    metadata.uid = record.uid
    metadata.resourceVersion = record.metadata.resourceVersion
    metadata.creationTimestamp = record.metadata.creationTimestamp
    var tree: Value = ["kind": "Scale", "apiVersion": "autoscaling/v1"]
    tree["metadata"] = metadata.tree
    tree["spec"] = spec == 0 ? [:] : ["replicas": .int(Int64(spec))]
    tree["status"] = ["replicas": .int(Int64(status)), "selector": .string(selector)]
    return tree
  }

  static func scaled(_ record: any Record, to replicas: Int32) -> (any Record)? {
    switch record {
    case let set as Object<Deployment>:
      var body = set.body
      body.spec.replicas = replicas
      return Object(set.metadata, body)
    case let set as Object<ReplicaSet>:
      var body = set.body
      body.spec.replicas = replicas
      return Object(set.metadata, body)
    case let set as Object<StatefulSet>:
      var body = set.body
      body.spec.replicas = replicas
      return Object(set.metadata, body)
    case let set as Object<ReplicationController>:
      var body = set.body
      body.spec.replicas = replicas
      return Object(set.metadata, body)
    case let custom as CustomObject:
      guard let scale = custom.definition.scale else { return nil }
      return custom.setting(scale.specReplicas, to: .int(Int64(replicas)))
    default: return nil
    }
  }
}

extension APIServer {
  mutating func updateScale(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    let type = types[request.kind]
    let key = ObjectKey(request.namespace, request.name)
    guard let old = read(request.kind, key) else {
      throw .notFound(type.resource, request.name)
    }
    guard case .tree(let tree) = request.body else { throw .badRequest("the request has no body") }
    if let version = tree["metadata"]?["resourceVersion"]?.string, !version.isEmpty,
      version != old.metadata.resourceVersion
    {
      throw .stale(type.resource, old.name)
    }
    let replicas = tree["spec"]?["replicas"]?.int ?? 0
    guard let narrow = Int32(exactly: replicas) else {
      throw Self.tooWide(replicas, tree, isPatch: request.verb == .patch)
    }
    guard replicas >= 0 else {
      var errors = FieldErrors()
      errors.invalid("spec.replicas", replicas, "must be greater than or equal to 0")
      let scale = Resource("autoscaling", "v1", "Scale", plural: "scales")
      throw .invalid(scale, old.name, errors)
    }
    guard let new = Scale.scaled(old, to: narrow) else {
      throw Status(404, "NotFound", "the server could not find the requested resource")
    }
    let response = try replace(new, request, moment)
    guard let record = response.record else { return response }
    return Response(.tree(try Scale.tree(of: record)))
  }

  /// The error of Go's decoder for a number that does not fit into 32 bits.
  private static func tooWide(_ number: Int64, _ tree: Value, isPatch: Bool) -> Status {
    let detail =
      "json: cannot unmarshal number \(number) into Go struct field ScaleSpec.spec.replicas of type int32"
    return isPatch
      ? Status(
        422, "Invalid", " \"\" is invalid: patch: Invalid value: \(quoted(tree.json())): \(detail)")
      : .badRequest("Scale in version \"v1\" cannot be handled as a Scale: \(detail)")
  }

  /// The node that a binding names.
  private static func target(of body: Request.Body) -> String? {
    switch body {
    case .binding(let node): node
    case .tree(let tree): tree["target"]?["name"]?.string
    default: nil
    }
  }

  /// Handles `pods/binding`, with which the scheduler assigns a pod to a node.
  mutating func bind(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    let resource = Pod.resource
    guard let pod = store.get(Pod.self, ObjectKey(request.namespace, request.name)) else {
      throw .notFound(resource, request.name)
    }
    guard let node = Self.target(of: request.body) else {
      throw .badRequest("the request has no target")
    }
    if !pod.spec.nodeName.isEmpty {
      throw .conflict(
        resource, pod.name,
        "pod \(pod.name) is already assigned to node \(quoted(pod.spec.nodeName))")
    }
    if pod.metadata.isBeingDeleted {
      throw .conflict(
        resource, pod.name, "pod \(pod.name) is being deleted, cannot be assigned to a host")
    }
    if !pod.spec.schedulingGates.isEmpty {
      throw .conflict(resource, pod.name, "pod \(pod.name) has non-empty .spec.schedulingGates")
    }
    var body = pod.body
    body.sharedSpec = sharedSpecs.bound(pod.body.sharedSpec, to: node)
    body.status.set(PodCondition(type: "PodScheduled", status: "True"), at: Time(moment.now))
    var response = Response(.record(commit(Object(pod.metadata, body), request.kind, moment)))
    response.isCreated = true
    return response
  }
}
