import Cluster
import Narration
import Resources

// Selects the cards of the web view's Objects scene: workloads, routes and their *attachments*,
// which are configuration, storage, autoscalers, network policies and role bindings.
extension Illustrator {
  /// The maximum number of listed objects of one kind. Further ones are counted. Pods have their
  /// own limit, `PodCensus.limit`.
  private static let objectLimit: Int = 500
  private static let attachedKinds: [Int] = [
    "horizontalpodautoscalers.autoscaling", "networkpolicies.networking.k8s.io", "configmaps",
    "secrets", "persistentvolumeclaims", "persistentvolumes", "serviceaccounts",
    "rolebindings.rbac.authorization.k8s.io", "roles.rbac.authorization.k8s.io",
  ].compactMap { name in Catalog.builtIn.lastIndex { $0.resource.groupResource == name } }
  private static let listedKinds = Set<String>(
    (Catalog.workloadKinds + attachedKinds).map { Catalog.builtIn[$0].resource.kind })
  /// The prefixes of the labels that controllers add, which say no more than a name does.
  private static let generatedLabels: [String] = [
    "pod-template-", "controller-uid=", "controller-revision-hash=", "batch.kubernetes.io/",
    "statefulset.kubernetes.io/", "apps.kubernetes.io/",
  ]

  package func objectScene(_ census: PodCensus) -> Overview {
    let lists: [[any Record]] = listedRecords(census)
    let records: [any Record] = lists.flatMap { $0.prefix(Self.objectLimit(for: $0)) }
    let keys: Set<String> = records.selectorKeys
    var scene = Overview(of: records) { listedCard(of: $0, keys, census) }
    if census.isPartial { scene.omitted["Pod"] = census.total }
    for record in lists.flatMap({ $0.dropFirst(Self.objectLimit(for: $0)) }) {
      scene.omitted[record.resource.kind, default: 0] += 1
    }
    addLinks(of: records, to: &scene)
    return scene
  }

  private static func objectLimit(for list: [any Record]) -> Int {
    list.first is Object<Pod> ? PodCensus.limit : objectLimit
  }

  /// The objects of the scene, by kind.
  private func listedRecords(_ census: PodCensus) -> [[any Record]] {
    let workloads: [[any Record]] = Catalog.workloadKinds.map { kind in
      kind == Catalog.pods
        ? census.listed : world.api.store.tables[kind].sorted { !$0.isKubernetesService }
    }
    let attachments: [[any Record]] = Self.attachedKinds.map { kind in
      world.api.store.tables[kind].sorted { record in
        Self.hasAttachments(record.namespace) && record.name != "kube-root-ca.crt"
          && (record.name != "default" || record.resource.kind != "ServiceAccount")
      }
    }
    return workloads + [world.api.entrances] + attachments
  }

  /// False for system namespaces and for ingress-nginx, whose pods and Service are shown but not
  /// its configuration.
  private static func hasAttachments(_ namespace: String) -> Bool {
    !namespace.isSystemNamespace && namespace != "ingress-nginx"
  }

  /// - Parameter keys: the label keys that the scene's selectors use.
  private func listedCard(of record: any Record, _ keys: Set<String>, _ census: PodCensus) -> Card {
    var card: Card = outline(of: record)
    var listing = Card.Listing(record)
    listing.created = record.metadata.creationTimestamp.map { $0.unixSeconds * 1000 }
    if let release = record.releaseName {
      card.name = release + " " + (record.name.split(separator: ".").last ?? "")
    }
    if record.namespace != "default" { card.note("ns", record.namespace) }
    if let pod = record as? Object<Pod> {
      // A ReplicaSet has a Deployment above it, and a Job may have a CronJob.
      let owner: (any Record)? = owner(of: pod)
      listing.group = owner.map { (self.owner(of: $0) ?? $0).name }
      card.note("", pod.spec.nodeName)
      noteLostNode(of: pod, on: &card)
    }
    card.tag(record.tags(keys).filter { !Self.generatedLabels.contains(where: $0.hasPrefix) })
    if census.isPartial { card.note("", podCount(census.ofController[record.uid])) }
    card.listing = listing
    return record is Object<Service> ? namingProblem(of: record, on: card) : card
  }

  /// Adds the links, and a card for each object that one of them requires and that does not exist.
  private func addLinks(of records: [any Record], to scene: inout Overview) {
    let pods = PodIndex(records)
    let ready: [String: Set<String>] = world.api.readyEndpoints()
    var listed = Set<String>(scene.cards.map(\.id))
    var seen: Set<CardGraph.Link> = []
    for record in records where !(record is Object<Pod>) || Self.hasAttachments(record.namespace) {
      for var link in record.links(among: pods) where seen.insert(link).inserted {
        if !listed.contains(link.to), let card = missingTarget(link.to) {
          listed.insert(card.id)
          scene.cards.append(card)
        }
        guard listed.contains(link.from), listed.contains(link.to) else { continue }
        if ready[link.from]?.contains(link.to) == true { link.kind = .sends }
        scene.links.append(link)
      }
    }
  }

  /// Nil if the object exists, or if the scene would leave it out anyway.
  private func missingTarget(_ id: String) -> Card? {
    let (kind, key): (String, ObjectKey) = Card.kindAndKey(ofID: id)
    guard Self.listedKinds.contains(kind), Self.hasAttachments(key.namespace),
      record(withID: id) == nil
    else { return nil }
    var card: Card = missingCard(kind, key.name, id: id)
    card.listing = Card.Listing(namespace: key.namespace)
    return card
  }
}

extension Card.Listing {
  init(_ record: any Record) {
    self.init(namespace: record.namespace, labels: record.metadata.labels)
    node = (record as? Object<Pod>).flatMap { $0.spec.nodeName.isEmpty ? nil : $0.spec.nodeName }
  }
}
