import Cluster
import Resources
import Snapshots
import Tree

/// Turns journal entries into the arrows that the web view animates on a `ClusterScene`, its
/// picture of machines and components. An arrow is a JSON object whose ends are IDs in that scene.
/// An entry's `signal` is the event that was handled.
struct RequestLog {
  /// For a long cascade of requests, the numbers kept from its start and from its end.
  private static let kept: (first: Int, last: Int) = (10, 30)
  /// The maximum number of journal entries that are read from each end.
  private static let searched: Int = 5_000

  private let snapshot: Snapshot
  private let sharedWorld: Shared<World>
  private var world: World { _read { yield sharedWorld.wrappedValue } }
  private let components: [Component: String]
  private let shown: Set<String>

  /// - Parameter world: the world whose journal is read.
  init(_ snapshot: Snapshot, in world: World, _ scene: ClusterScene) {
    self.snapshot = snapshot
    sharedWorld = Shared(wrappedValue: world)
    components = scene.ids
    shown = Set(scene.overview.cards.map(\.id))
  }

  /// The arrow for the latest event of any kind; empty if it involves nothing in the scene.
  var current: [Value] { arrows(ofEvent: world.journal.count - 1) }

  func arrows(ofEvent number: Int) -> [Value] {
    world.journal[number].flatMap(arrow).map { [$0] } ?? []
  }

  /// Returns arrows for the requests since event number `start`, without routine ones such as Lease
  /// renewals.
  func requests(since start: Int) -> [Value] {
    let journal = world.journal
    let request = { (number: Int) in journal[number].flatMap { isNotable($0) ? arrow($0) : nil } }
    var first: [Value] = []
    var last: [Value] = []
    var low = start
    var high = journal.count
    // If the world is paused mid-command, the current event comes last, whatever its kind.
    if !world.isSettled {
      last = current
      high -= 1
    }
    while low < min(high, start + Self.searched), first.count < Self.kept.first {
      if let found = request(low) { first.append(found) }
      low += 1
    }
    while high > max(low, journal.count - Self.searched), last.count < Self.kept.last {
      high -= 1
      if let found = request(high) { last.append(found) }
    }
    return first + last.reversed()
  }

  /// True for a request, unless a cluster component sent it and it is about Leases or Events, or is
  /// periodic and wrote nothing.
  private func isNotable(_ entry: JournalEntry) -> Bool {
    switch entry.signal.body {
    case .request(let request, _):
      if !request.client.isClusterComponent { return true }
      return request.kind != Catalog.leases && request.kind != Catalog.events
        && !(entry.signal.isBackground && entry.revisions.isEmpty)
    case .dockerRequest: return true
    default: return false
    }
  }

  private func arrow(_ entry: JournalEntry) -> Value? {
    let server = components[.apiServer]
    let kind: String
    let from: String?
    let to: String?
    let label: String
    switch entry.signal.body {
    case .request(let request, _):
      kind = "request"
      from = id(of: request.client)
      to = server
      label = self.label(request)
    case .response(let response, let client, _):
      kind = "response"
      from = server
      to = id(of: client)
      label = "\(response.code)"
    case .watchEvent(let notice, let client):
      kind = "watch"
      from = server
      to = id(of: client)
      label = [notice.type.rawValue, notice.record.resource.kind, notice.record.name]
        .joined(separator: " ")
    case .dockerRequest(let request, let host, let pid):
      kind = "request"
      from = machine(of: pid)
      to = "Component dockerd@" + host
      let words = request.title.prefix { $0 != "?" }.split(separator: "/")
      label = words.map { containerName(String($0), on: host) }.joined(separator: "/")
    case .wake(let component, let wake):
      kind = "work"
      from = id(of: component)
      to = id(of: component)
      label = if case .work(let controller) = wake { controller.name } else { "" }
    case .resume(let pid):
      kind = "work"
      from = id(of: .process(pid))
      to = id(of: .process(pid))
      label = ""
    case .docker(_, let host):
      kind = "work"
      from = "Component dockerd@" + host
      to = "Component dockerd@" + host
      label = ""
    case .fabric, .answer: return nil
    }
    guard let from, let to, shown.contains(from), shown.contains(to) else { return nil }
    let sentence = snapshot.familiarSentence(for: entry)
    var tree: Value = [
      "kind": .string(kind), "from": .string(from), "to": .string(to),
      "label": .string(label.isEmpty ? sentence : label), "text": .string(sentence),
    ]
    if !entry.revisions.isEmpty, let store = components[.etcd(world.etcd.leader ?? 0)] {
      tree["store"] = .string(store)
    }
    return tree
  }

  /// Returns an arrow's label, such as `create pods/binding web-1`.
  private func label(_ request: Request) -> String {
    guard request.path.isEmpty else { return "get " + request.path }
    let resource = world.api.type(request.kind).resource.groupResource.prefix { $0 != "." }
    var name = request.name
    if name.isEmpty, case .record(let record) = request.body { name = record.name }
    if name.isEmpty, case .tree(let tree) = request.body {
      name = tree["metadata"]?["name"]?.string ?? ""
    }
    let path = String(resource) + (request.subresource.isEmpty ? "" : "/" + request.subresource)
    return [request.verb.rawValue, path, name].filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// Returns the container's name if `word` is a container ID, and otherwise `word` itself.
  private func containerName(_ word: String, on host: String) -> String {
    world.dockers.first { $0.host == host }?.containers.first { $0.id == word }?.name ?? word
  }

  private func id(of component: Component) -> String? {
    if let id = components[component] { return id }
    switch component {
    case .controller(let pod): return "Pod " + pod
    case .container(let place): return id(of: place)
    case .process(let pid):
      guard let place = world.process(pid)?.context.place else { return nil }
      if case .container = place { return id(of: place) }
      return shown.contains(ClusterScene.clientID) ? ClusterScene.clientID : id(of: place)
    default: return ClusterScene.controlPlaneID
    }
  }

  private func machine(of pid: Int) -> String? {
    world.process(pid).flatMap { id(of: $0.context.place) }
  }

  private func id(of place: ProcessContext.Place) -> String? {
    switch place {
    case .workstation: "Host " + Place.workstationName
    case .host(let name): (shown.contains("Host " + name) ? "Host " : "Node ") + name
    // A Docker container has no pod.
    case .container(node: let host, pod: "", name: _):
      world.dockerContainer(at: place)?.cardID(on: host)
    case .container(node: let node, pod: let uid, name: _):
      world.kubelets[node]?.worker(uid).map { "Pod " + $0.pod.key.text }
    }
  }
}
