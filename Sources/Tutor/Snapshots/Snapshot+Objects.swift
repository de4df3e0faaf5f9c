import Cluster
import Kubectl
import Narration
import Resources
import Timeline

// Looks up kinds and objects by the names that kubectl accepts.
extension Snapshot {
  /// The index of a kind, given any name that kubectl accepts for it.
  package func kind(_ word: String) -> Int? { world.api.types.index(named: word) }

  /// Parses `[NAMESPACE:]KIND/NAME`, such as `deploy/web` or `dev:pod/web`. The object need not
  /// exist.
  package func object(_ text: String) -> (kind: Int, key: ObjectKey)? {
    var text = text
    var namespace = "default"
    if let colon = text.firstIndex(of: ":") {
      namespace = String(text[..<colon])
      text = String(text[text.index(after: colon)...])
    }
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, !parts[1].isEmpty, let kind = kind(parts[0]) else { return nil }
    let isNamespaced = world.api.type(kind).resource.isNamespaced
    return (kind, ObjectKey(isNamespaced ? namespace : "", parts[1]))
  }

  /// Parses an object at the start of the arguments, written as `pod/web` or `pod web`. `rest`
  /// holds the remaining arguments.
  package func object(
    in words: [String]
  ) -> (name: String, kind: Int, key: ObjectKey, rest: ArraySlice<String>)? {
    guard let first = words.first else { return nil }
    if let found = object(first) { return (first, found.kind, found.key, words.dropFirst()) }
    guard words.count > 1, !words[1].hasPrefix("."), !words[1].contains("/") else { return nil }
    let name = first + "/" + words[1]
    return object(name).map { (name, $0.kind, $0.key, words.dropFirst(2)) }
  }

  package func names(of kind: Int, in namespace: String) -> [String] {
    let isNamespaced = world.api.type(kind).resource.isNamespaced
    return world.api.store.tables[kind].sorted(namespace: isNamespaced ? namespace : nil)
      .prefix(500).map(\.name)
  }
}

extension Snapshot {
  package func dockerContainer(_ id: String, on host: String) -> DockerContainer? {
    world.dockers.first(where: { $0.host == host })?.containers.first { $0.id == id }
  }

  /// The names that a subject may have in a web page's scene, best match first. See `SceneSubject`
  /// in the front end's scripts.
  package func sceneNames(of subject: VisibleChange.Subject) -> [String] {
    let machine = { (name: String) in ["Node " + name, "Host " + name] }
    let daemon = { (host: String) in ["Component dockerd@" + host, "Host " + host] }
    switch subject {
    case .object(let kind, let key): return [world.api.type(kind).resource.kind + " " + key.text]
    case .container(let name, let host): return ["Container \(name)@\(host)"] + daemon(host)
    case .dockerNetwork(let name, let host): return ["Network \(name)@\(host)"] + daemon(host)
    case .image(_, let host), .volume(_, let host): return daemon(host)
    case .layer: return daemon(Place.workstationName)
    case .machine(let name): return machine(name)
    case .component(let name, let host):
      // An etcd member without a node is a component that is named after its host.
      return ["Component \(name)@\(host)", "Component " + name, "Component " + host] + machine(host)
    case .packet:
      let name: String = subject.name
      return ["Pod default/" + name, "Pod " + name, "Container " + name] + machine(name)
    }
  }

  /// True if this snapshot's history includes the state of an earlier snapshot.
  package func continues(_ earlier: Snapshot) -> Bool {
    let old = earlier.timeline
    let new = timeline
    guard old.start == new.start, old.position.events <= new.position.events,
      old.position.injections <= new.position.injections
    else { return false }
    let last = old.position.events - 1
    if let newEntry = world.journal[last], let oldEntry = old.world.journal[last],
      newEntry.id != oldEntry.id || newEntry.at != oldEntry.at
    {
      return false
    }
    return zip(old.branch.injections.prefix(old.position.injections), new.branch.injections)
      .allSatisfy { $0.events == $1.events && $0.injection.isSame(as: $1.injection) }
  }
}
