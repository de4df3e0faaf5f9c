import Cluster
import Messages
import Narration
import Resources
import Tree

// Builds the web view's overview of objects: what `map` shows, for all namespaces and with each
// object's health. In a `Panorama`, each object is a `Thing` and each arrow a `Tie`. A `PodCensus`
// counts all pods, and lists them unless there are too many.
extension Panorama {
  /// The maximum number of listed objects of one kind. Further ones are counted. Pods have their
  /// own limit, `PodCensus.limit`.
  static let objectLimit: Int = 500

  package init(objectsOf api: APIServer, _ census: PodCensus, _ language: Language) {
    var omitted: [String: Int] = [:]
    if census.listed.count < census.total { omitted["Pod"] = census.total }
    func limited(_ records: [any Record]) -> [any Record] {
      for record in records.dropFirst(Self.objectLimit) {
        omitted[record.resource.kind, default: 0] += 1
      }
      return Array(records.prefix(Self.objectLimit))
    }
    let tables = api.store.tables
    var records = Catalog.workloadKinds.flatMap {
      $0 == Catalog.pods ? census.listed : limited(tables[$0].sorted())
    }
    self.init(workloads: records)
    let routes = limited(Self.routes(of: api))
    addRoutes(routes)
    let attachments = Self.attachments(of: api).flatMap(limited)
    addAttachments(attachments, pods: census.listed)
    records += routes + attachments
    self.omitted = omitted
    annotate(with: records, census, api, language)
    addMissingTargets(language)
    // A Service's arrow to a ready endpoint shows routing, and not only selection.
    let ready: [String: Set<String>] = Self.readyEndpoints(in: api)
    ties = ties.map {
      ready[$0.from]?.contains($0.to) == true ? Tie(kind: .leads, from: $0.from, to: $0.to) : $0
    }
  }

  /// Returns the IDs of the pods that are ready endpoints, keyed by the ID of their Service.
  static func readyEndpoints(in api: APIServer, _ namespace: String? = nil) -> [String: Set<String>]
  {
    var pods: [String: Set<String>] = [:]
    for case let slice as Object<EndpointSlice> in api.store.tables[Catalog.endpointSlices].sorted(
      namespace: namespace)
    {
      guard let name = slice.metadata.labels[EndpointSlice.serviceLabel] else { continue }
      let endpoints: [Endpoint]? = slice.body.endpoints
      for endpoint in endpoints ?? [] where endpoint.conditions.ready != false {
        pods["Service \(slice.namespace)/\(name)", default: []].insert(
          "Pod \(slice.namespace)/\(endpoint.title)")
      }
    }
    return pods
  }

  /// True for the namespaces of Kubernetes itself and of its add-ons.
  static func isSystem(_ namespace: String) -> Bool {
    namespace.hasPrefix("kube-") || namespace.hasPrefix("gke-") || namespace.hasSuffix("-system")
      || namespace == "local-path-storage"
  }

  private mutating func annotate(
    with records: [any Record], _ census: PodCensus, _ api: APIServer, _ language: Language
  ) {
    let byID = Dictionary(records.map { (sceneID(of: $0), $0) }) { first, _ in first }
    let parents = Dictionary(things.map { ($0.id, $0.parent) }) { first, _ in first }
    for index in things.indices {
      guard let record = byID[things[index].id] else { continue }
      var thing = things[index]
      thing.namespace = record.namespace
      thing.isSystem = Self.isSystem(record.namespace)
      thing.carried = record.metadata.labels
      thing.created = record.metadata.creationTimestamp.map { $0.unixSeconds * 1000 }
      thing.pods = census.ofController[record.uid]
      thing.health = thing.health ?? Self.health(of: record, in: api)
      if let pod = record as? Object<Pod> {
        // A ReplicaSet has a Deployment above it, and a Job may have a CronJob.
        thing.owner = thing.parent.map { parents[$0].flatMap { $0 } ?? $0 }
        if thing.state == "Running", thing.health != .ok {
          let note: Text =
            pod.status.isReady ? Text(", node lost", "，节点失联") : Text(", not ready", "，未就绪")
          thing.state += note[language]
        }
      } else if record.isBeingDeleted {
        thing.state = "Terminating"
      } else if let condition = Self.failedCondition(of: record) {
        thing.state = condition
      }
      things[index] = thing
    }
  }

  /// Adds a placeholder for each object that another one refers to and that does not exist.
  private mutating func addMissingTargets(_ language: Language) {
    var known = Set(things.map(\.id))
    var dangling: Set<String> = []
    for tie in ties where known.insert(tie.to).inserted {
      let (kind, key) = Self.parts(of: tie.to)
      // If some objects of this kind are not listed, the target may exist. Drop the arrow instead.
      guard omitted[kind] == nil else {
        dangling.insert(tie.to)
        continue
      }
      var thing = Thing(id: tie.to, kind: kind, name: key.name)
      thing.namespace = key.namespace
      thing.isSystem = Self.isSystem(key.namespace)
      thing.state = Text("not found", "不存在")[language]
      thing.health = .down
      things.append(thing)
    }
    ties.removeAll { dangling.contains($0.to) }
  }

  /// The kind and the key in an id such as `Pod default/web` or `Node node-1`.
  package static func parts(of id: String) -> (kind: String, key: ObjectKey) {
    let kind = id.prefix { $0 != " " }
    let rest = id.dropFirst(kind.count + 1)
    guard let slash = rest.firstIndex(of: "/") else {
      return (String(kind), ObjectKey("", String(rest)))
    }
    return (String(kind), ObjectKey(String(rest[..<slash]), String(rest[slash...].dropFirst())))
  }
}
