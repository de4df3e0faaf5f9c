import Cluster
import Messages
import Narration
import Pictures
import Resources
import Snapshots
import Store
import Timeline
import Tree
import Why

/// What the web view shows for a thing that was clicked, as plain text.
package struct ThingDetails: Sendable {
  /// An object's YAML, or the output of `docker inspect` or `inspect`.
  package var yaml: String = ""
  /// Empty when nothing has changed.
  package var changes: String = ""
  package var why: String = ""
  /// True if `yaml` is a stored object, which changes only with a write to it.
  package var isManifest: Bool = false

  package var tree: Value {
    ["yaml": .string(yaml), "changes": .string(changes), "why": .string(why)]
  }
}

/// Caches the work that the details of different things share, within a frame and across frames.
package struct DetailsCache {
  /// The things of a cluster scene that are not API objects, such as hosts, components and Docker
  /// containers, by ID.
  fileprivate typealias Machinery = [String: (thing: Card, component: Component?)]

  /// Keyed by the `isAboutDocker` value with which the scene was built. The key nil holds the scene
  /// that the current frame shows.
  fileprivate var machinery: [Bool?: Machinery] = [:]
  fileprivate var earlierMachinery: [Bool?: Machinery] = [:]
  fileprivate var manifests: [String: (record: any Record, yaml: String)] = [:]
  /// Caches `Snapshot.kind` for the kind names that occur in IDs.
  private var kinds: [String: Int?] = [:]
  /// The changes of the latest input that had any, for the kubectl card's bare `why`. If nil, `why`
  /// reads them from the branch.
  fileprivate var changes: [VisibleChange]?
  /// What `kubectl config view` prints.
  var kubeconfig: String?
  var causes = CauseIndex()
  /// The reasons found so far in this frame.
  var investigation: Investigation?

  package init() {}

  fileprivate mutating func why(_ arguments: [String], in snapshot: Snapshot) -> Outcome {
    var shared: Investigation = investigation.take() ?? Investigation(snapshot)
    defer { investigation = shared }
    return WhyVerb().explain(
      arguments, changes: arguments.isEmpty ? changes : nil, &shared, &causes)
  }

  /// Prepares for the next frame.
  mutating func move(
    from earlier: Snapshot?, to snapshot: Snapshot, machines: ClusterScene,
    changes new: [VisibleChange]
  ) {
    investigation = nil
    defer { machinery[nil] = machines.machinery }
    defer { if !new.isEmpty || changes == nil { changes = new } }
    guard let earlier else { return self = DetailsCache() }
    if snapshot.world.api.types.count != earlier.world.api.types.count { kinds = [:] }
    if snapshot.continues(earlier) {
      earlierMachinery = machinery
      machinery = [:]
      if snapshot.earliestChange != earlier.earliestChange { changes = nil }
    } else if earlier.continues(snapshot) {
      earlierMachinery = machinery
      machinery = [:]
      changes = nil
      kubeconfig = nil
      causes.truncate(to: snapshot.eventCount)
    } else {
      self = DetailsCache()
    }
    // A compacted write is no longer a visible change.
    if snapshot.world.api.store.compactedRevision != earlier.world.api.store.compactedRevision {
      causes = CauseIndex()
    }
  }

  /// Returns the stored object with an ID; nil for things that are not API objects.
  mutating func record(of id: String, in snapshot: Snapshot) -> (any Record)? {
    let (name, key) = Card.kindAndKey(ofID: id)
    guard !snapshot.isMachinery(kind: name), let kind = kind(name, in: snapshot) else { return nil }
    return snapshot.world.api.store.get(kind, key)
  }

  fileprivate mutating func kind(_ name: String, in snapshot: Snapshot) -> Int? {
    if let known = kinds[name] { return known }
    let kind: Int? = snapshot.kind(name)
    kinds[name] = kind
    return kind
  }
}

extension ClusterScene {
  fileprivate var machinery: DetailsCache.Machinery {
    Dictionary(overview.cards.map { ($0.id, ($0, components[$0.id])) }) { first, _ in first }
  }
}

// Computes the details panel of the web view. A thing is one card of a scene, with an ID such as
// `Pod default/web`. Machinery is the things that are not API objects. In a laboratory,
// a networking world without a cluster, every thing is machinery.
extension Snapshot {
  /// The details of a thing in the cluster or objects scene; nil when there is no such thing.
  package func details(of id: String, since earlier: Snapshot?, _ cache: inout DetailsCache)
    -> ThingDetails?
  {
    let (kind, key) = Card.kindAndKey(ofID: id)
    if isMachinery(kind: kind) { return machineDetails(of: id, since: earlier, &cache) }
    guard let index = cache.kind(kind, in: self) else { return nil }
    let new = world.api.store.get(index, key)
    let old = earlier.flatMap { snapshot in
      // Only a custom resource's index depends on the world.
      (index < Catalog.builtIn.count ? index : snapshot.kind(kind))
        .flatMap { snapshot.world.api.store.get($0, key) }
    }
    var details: ThingDetails =
      (kind == "Node" ? machineDetails(of: id, since: earlier, &cache) : nil) ?? ThingDetails()
    if new == nil, old == nil {
      // A node may run before it registers, and an object may be referred to without existing.
      if !details.yaml.isEmpty { return details }
      let objects: Overview = Illustrator(self, Focus()).objectScene(PodCensus(world.api))
      guard objects.cards.contains(where: { $0.id == id }) else { return nil }
    }
    if let new, cache.manifests[id]?.record !== new {
      var tree: Value = new.tree
      tree["metadata"]?["managedFields"] = nil
      cache.manifests[id] = (new, tree.yaml())
    }
    details.yaml = new == nil ? "" : cache.manifests[id]?.yaml ?? ""
    details.isManifest = true
    if earlier != nil { details.changes += changes(from: old, to: new) }
    let scope = ["", "default"].contains(key.namespace) ? "" : key.namespace + ":"
    let name: String = scope + kind.lowercased() + "/" + key.name
    let why: Outcome = cache.why([name], in: self)
    details.why += why.out + why.err
    return details
  }

  /// True for the kinds of scene things that are not API objects.
  func isMachinery(kind: String) -> Bool {
    ["Client", "ControlPlane", "Host", "Component", "Container", "Network"].contains(kind)
      || world.isLaboratory
  }

  private func changes(from old: (any Record)?, to new: (any Record)?) -> String {
    guard let new else { return old == nil ? "" : Text("gone\n", "已消失\n")[language] }
    guard let old, old.uid == new.uid else { return Text("new\n", "新增\n")[language] }
    return old === new ? "" : TreeDifference.lines(old.tree, new.tree).map { $0 + "\n" }.joined()
  }

  /// The output of a read-only line on a machine; empty if it fails.
  private func output(of line: String, on host: String) -> String {
    var context = ProcessContext()
    context.place = Place(machine: host)
    context.language = language
    var look = ReadOnlyTrial(line, context, in: world)
    guard case .readOnly = look.run(), look.exitStatus == 0 else { return "" }
    return look.pieces.map(\.text).joined()
  }

  // MARK: Machines, components and containers

  func container(withCardID id: String) -> DockerContainer? {
    guard id.hasPrefix("Container ") else { return nil }
    let engine: DockerEngine? = world.dockers.first { id.hasSuffix("@" + $0.host) }
    return engine.flatMap { engine in engine.containers.first { $0.cardID(on: engine.host) == id } }
  }

  private func machinery(_ id: String, _ cache: inout [Bool?: DetailsCache.Machinery]) -> (
    thing: Card, component: Component?
  )? {
    if let shown = cache[nil]?[id] { return shown }
    let isWorkstation =
      id.hasSuffix(" " + Place.workstationName)
      || id.hasSuffix("@" + Place.workstationName)
    if cache[isWorkstation] == nil {
      cache[isWorkstation] =
        ClusterScene(Illustrator(self, Focus()), isAboutDocker: isWorkstation).machinery
    }
    return cache[isWorkstation]?[id]
  }

  private func machineDetails(of id: String, since earlier: Snapshot?, _ cache: inout DetailsCache)
    -> ThingDetails?
  {
    guard let (thing, component) = machinery(id, &cache.machinery) else { return nil }
    var details = ThingDetails()
    if var earlier {
      earlier.language = language
      let old: Card? = earlier.machinery(id, &cache.earlierMachinery)?.thing
      details.changes = changes(from: old, to: thing)
    }
    let host = String(id.split(separator: "@").last ?? "")
    switch thing.idKind {
    case "Component" where hidesCauses, "ControlPlane" where hidesCauses:
      return ThingDetails(yaml: Self.withheldCause[language])
    case "Component":
      details.yaml = inspection(
        of: component, named: String(id.dropFirst("Component ".count)), &cache.causes)
      details.why = component.map { explanation(of: $0, &cache.causes) } ?? ""
    case "Container":
      let name: String = container(withCardID: id)?.id ?? ""
      details.yaml = output(of: "docker inspect " + name, on: host)
      details.why = cache.why(["container/" + name], in: self).out
    case "Network":
      let engine = world.dockers.first { $0.host == host }
      let network = engine?.networks.first { $0.name == thing.name }
      details.yaml = output(of: "docker network inspect " + (network?.id ?? ""), on: host)
    case "ControlPlane":
      details.yaml = clusterMap.plain
      var investigation: Investigation = cache.investigation ?? Investigation(self)
      details.why = answer(to: ["kube-apiserver"], &investigation)?.text(language) ?? ""
      cache.investigation = investigation
    case "Client":
      details.yaml =
        cache.kubeconfig ?? output(of: "kubectl config view", on: Place.workstationName)
      cache.kubeconfig = details.yaml
      let why: Outcome = cache.why([], in: self)
      details.why = why.out + why.err
    case "Node":
      // A registered node shows its manifest instead.
      guard world.api.store.get(Catalog.nodes, ObjectKey("", thing.name)) == nil else { break }
      var causes = CauseIndex()
      let page: Outcome = InspectVerb().inspect([thing.name], in: self, &causes)
      details.yaml = page.out + page.err
    default:
      let line = world.isLaboratory ? "on \(thing.name) ip addr" : "docker ps -a"
      details.yaml = output(of: line, on: world.isLaboratory ? Place.workstationName : thing.name)
    }
    if !hidesCauses, thing.health == .down, ["Node", "Host"].contains(thing.idKind) {
      details.why = machineFaultLine(of: thing.name)
    }
    if details.yaml.isEmpty { details.yaml = thing.name + "  " + thing.state + "\n" }
    return details
  }

  private func changes(from old: Card?, to new: Card) -> String {
    guard let old else { return Text("new\n", "新增\n")[language] }
    let normal = Text("running", "运行中")[language]
    return [(old.state, new.state), (old.factsText, new.factsText), (old.name, new.name)]
      .filter { $0 != $1 }
      .map { "\($0.isEmpty ? normal : $0) -> \($1.isEmpty ? normal : $1)\n" }.joined()
  }

  private func inspection(of component: Component?, named name: String, _ index: inout CauseIndex)
    -> String
  {
    let outcome: Outcome = InspectVerb().inspect([name], in: self, &index)
    if outcome.exit == 0 { return outcome.out }
    // A provider's control plane cannot be inspected, and the refusal says so.
    if let component, !world.isManaged { return page(of: component, name, &index) }
    return outcome.err.prefix { $0 != "\n" } + "\n"
  }

  /// The fault that impairs a component, or else the causes of its last write.
  private func explanation(of component: Component, _ index: inout CauseIndex) -> String {
    guard world.state(of: component) == .running else {
      return pageHeading(component, name: component.shortName) + faultLine(of: component)
    }
    return lastWrite(by: component == .apiServer ? nil : component, &index)
  }

  /// Returns the typed line that injected a component's fault; empty if it failed in another way.
  func faultLine(of component: Component) -> String {
    for injection in timeline.injections(before: .max) {
      guard case .fault(component, let fault, _) = injection else { continue }
      return fault == .start ? "" : "  $ \(injection.line ?? "")\n"
    }
    return ""
  }

  /// The `unplug` or `partition` line that cuts a machine off; empty if there is none.
  private func machineFaultLine(of name: String) -> String {
    for injection in timeline.injections(before: .max) {
      switch injection {
      case .machineFault(.heal), .machineFault(.plug(name)): return ""
      case .machineFault(.unplug(name)): return "  $ \(injection.line ?? "")\n"
      case .machineFault(.partition(let hosts)) where hosts.contains(name):
        return "  $ \(injection.line ?? "")\n"
      default: continue
      }
    }
    return ""
  }
}
