import Cluster
import Narration
import Resources
import Snapshots

// Lists the subjects that `why` can explain, and converts between subjects and their names.
extension Snapshot {
  /// Kinds that never have a problem of their own.
  private static let passiveKinds: Set<Int> = [
    Catalog.events, Catalog.leases, Catalog.endpointSlices, Catalog.controllerRevisions,
    Catalog.serviceAccounts,
    Catalog.definitions,
  ]

  /// Everything that can have a problem: components, containers, workloads before their pods, and the other objects.
  var subjects: [(subject: Reason.Subject, name: String)] {
    let tables = world.api.store.tables
    let kinds: [Int] =
      Catalog.workloadKinds + tables.indices.filter { !Catalog.workloadKinds.contains($0) }
    let objects: [(subject: Reason.Subject, name: String, isSystem: Bool)] =
      kinds.filter { !Self.passiveKinds.contains($0) }.flatMap { kind in
        // A Deployment's answer covers its ReplicaSets.
        tables[kind].records.filter { kind != Catalog.replicaSets || $0.ownerReferences.isEmpty }
          .reversed().map {
            (.object(kind: kind, $0.key), $0.name, $0.namespace.hasPrefix("kube-"))
          }
      }
    let containers: [(subject: Reason.Subject, name: String)] = world.dockers.flatMap { engine in
      engine.recentContainers.reversed().map {
        (.container(.container(node: engine.host, pod: "", name: $0.id)), $0.name)
      }
    }
    let releases: [(subject: Reason.Subject, name: String)] = Investigation(self).recentReleases.map
    { (.release($0), $0.name) }
    let all = objects.filter { !$0.isSystem } + objects.filter(\.isSystem)
    return world.essentialComponents.map { (.component($0), $0.shortName) } + containers
      + all.map { ($0.subject, $0.name) } + releases
  }

  /// The subject of qualified arguments: `KIND/NAME`, `container/NAME`, `image/NAME`, `release/NAME`, or a name alone.
  package func subject(named arguments: [String]) -> Reason.Subject? {
    var words: [String] = arguments
    let prefixes: [String] = ["container", "image", "release", "helm", "service", "machine"]
    if words.count == 2, prefixes.contains(words[0]) { words = [words[0] + "/" + words[1]] }
    let object = object(in: words).flatMap { $0.rest.isEmpty ? $0 : nil }
    if let object, world.api.store.get(object.kind, object.key) != nil {
      return .object(kind: object.kind, object.key)
    }
    guard words.count == 1 else { return nil }
    let investigation = Investigation(self)
    if let image = investigation.dockerSubject(named: words[0], prefix: "") { return image }
    var word: String = words[0]
    var namespace: String? = nil
    if let colon = word.firstIndex(of: ":"), !word[..<colon].contains("/") {
      namespace = String(word[..<colon])
      word = String(word[colon...].dropFirst())
    }
    let prefix: String = prefixes.first { word.hasPrefix($0 + "/") } ?? ""
    let name = String(word.dropFirst(prefix.isEmpty ? 0 : prefix.count + 1))
    if let found = investigation.dockerSubject(named: name, prefix: prefix) { return found }
    if ["", "release", "helm"].contains(prefix),
      let key = investigation.release(named: name, in: namespace)
    {
      return .release(key)
    }
    return ["", "machine"].contains(prefix) ? investigation.machineSubject(named: name) : nil
  }

  /// Returns the picture IDs that may identify a reason's subject, best match first.
  func sceneNames(about reason: Reason) -> [String] {
    [reason.owner, reason.subject].compactMap { $0 }.flatMap {
      (subject: Reason.Subject) -> [String] in
      switch subject {
      case .object(let kind, let key): return sceneNames(of: .object(kind: kind, key))
      case .custom:
        return Investigation(self).record(of: subject).map { [sceneID(of: $0)] } ?? []
      case .container(let place), .request(let place):
        if let view = world.container(at: place) { return [sceneID(of: view.pod)] }
        guard let container = world.dockerContainer(at: place) else {
          return sceneNames(of: .machine(place.machineName))
        }
        return sceneNames(of: .container(container.name, host: place.machineName))
      case .image(let name, let host): return ["Image \(name)@\(host)"]
      case .component(let component):
        return ["Component " + component.name, "Component " + component.shortName]
      case .machine(let name): return sceneNames(of: .machine(name))
      case .composeService, .release, .command: return []
      }
    }
  }

  /// Returns the arguments that make `why` explain a subject, or nil if it cannot be named.
  package func arguments(for subject: Reason.Subject) -> String? {
    switch subject {
    case .object, .custom:
      guard let record = Investigation(self).record(of: subject) else { return nil }
      let scope: String =
        ["", "default"].contains(record.namespace) ? "" : " -n " + record.namespace
      return record.resource.cliName + "/" + record.name + scope
    case .container(.container(let host, "", let id)):
      return dockerContainer(id, on: host).map { "container/" + $0.name }
    case .component(let component): return component.shortName
    case .image(let name, _): return "image/" + name
    case .composeService(let name, _, _): return "service/" + name
    case .release(let key): return "release/" + key.name
    case .machine(let name): return name
    case .container, .request, .command: return nil
    }
  }
}
