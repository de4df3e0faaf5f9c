import Controllers
import Files
import Machines
import Resources
import Simulation
import Store
import Tree

/// One reconcile of a controller that runs in a pod: the state that it sees, and the actions that it requests.
package struct ReconcileContext: Sendable {
  package let home: ControllerContainer
  let cache: ClusterCache
  /// The places of the kinds that it watches, by their whole names.
  let kinds: [String: Int]
  let now: Instant
  /// The name under which it changes objects.
  let manager: String
  private(set) var requests: [Request] = []
  private(set) var events: [EventDraft] = []
  package private(set) var configurations: [ContainerConfiguration] = []
  package private(set) var lines: [String] = []
  private(set) var delay: Milliseconds?
  package private(set) var rules: PolicyRules?
  package private(set) var scrape: HeapsterScrape?

  init(
    _ home: ControllerContainer, _ cache: ClusterCache, _ kinds: [String: Int], _ manager: String,
    _ now: Instant
  ) {
    self.home = home
    self.cache = cache
    self.kinds = kinds
    self.manager = manager
    self.now = now
  }

  // MARK: Reading the cache

  /// All objects of a kind, or those of a namespace, in byte order of namespace and name.
  func all<K: Kind>(_ kind: K.Type, in namespace: String? = nil) -> [Object<K>] {
    cache.table(Catalog.index(of: kind)).sorted(namespace: namespace)
      .compactMap { $0 as? Object<K> }
  }

  /// All objects of a custom kind, likewise.
  func all(_ kind: String) -> [CustomObject] {
    guard let place = kinds[kind] else { return [] }
    return cache.table(place).sorted().compactMap { $0 as? CustomObject }
  }

  /// True where this pod writes for all that run the same controller: the oldest one does. The Lease by which they find
  /// that out is left out.
  var isLeading: Bool {
    let labels = home.pod.metadata.labels
    let names = ["app.kubernetes.io/name", "app.kubernetes.io/instance"]
    let others = cache.all(Pod.self).filter { pod in
      pod.namespace == home.pod.namespace && pod.isReady
        && names.allSatisfy { pod.metadata.labels[$0] == labels[$0] }
    }
    return others.first.map { $0.uid == home.pod.uid } ?? true
  }

  // MARK: Actions

  mutating func create(_ tree: Value, _ kind: Int) {
    var request = Request(
      .create, kind, namespace: tree["metadata"]?["namespace"]?.string ?? "",
      name: tree["metadata"]?["name"]?.string ?? "")
    request.body = .tree(tree)
    send(request)
  }

  mutating func update(_ record: any Record, to tree: Value, _ kind: Int, subresource: String = "")
  {
    var request = Request(.update, kind, namespace: record.namespace, name: record.name)
    request.body = .tree(tree)
    request.subresource = subresource
    send(request)
  }

  /// Gives an object another status; nothing where it has that already.
  mutating func setStatus(_ record: any Record, to status: Value, _ kind: Int) {
    var tree = record.tree
    if ConditionText.isSame(tree["status"] ?? .null, status) { return }
    tree["status"] = status
    update(record, to: tree, kind, subresource: "status")
  }

  private mutating func send(_ request: Request) {
    var request = request
    request.user = home.user
    request.manager = manager
    requests.append(request)
  }

  mutating func event(_ object: any Record, _ reason: String, _ message: String) {
    events.append(EventDraft(object: object, reason: reason, message: message, isWarning: false))
  }

  /// Gives a container's nginx other files.
  mutating func configure(_ configuration: ContainerConfiguration) {
    configurations.append(configuration)
  }

  /// Gives its node's packet filter other rules.
  mutating func enforce(_ rules: PolicyRules) { self.rules = rules }

  /// Reads the statistics of kubelets.
  mutating func collect(_ scrape: HeapsterScrape) { self.scrape = scrape }

  /// Writes a line to the log of its container.
  mutating func log(_ line: String) { lines.append(line) }

  /// Reconciles again after a delay, even when nothing has changed.
  mutating func again(after delay: Milliseconds) {
    self.delay = min(self.delay ?? delay, delay)
  }
}

/// Files for a container's nginx, which reads them anew.
package struct ContainerConfiguration: Hashable, Sendable {
  struct File: Hashable, Sendable {
    let path: String
    let text: String
  }

  package let place: ProcessContext.Place
  let files: [File]

  /// The writes for those files whose contents differ.
  package func changes(to mounts: FileView, _ disks: Disks, time: Int64) -> [FileChange] {
    var view = ProgramFiles(mounts, disks, user: .root, time: time)
    for file in files where (try? view.read(file.path)) != file.text {
      try? view.write(file.path, file.text)
    }
    return view.changes
  }
}

/// Conditions as a status holds them.
enum ConditionText {
  /// True where two statuses differ in nothing but the times of their conditions.
  static func isSame(_ left: Value, _ right: Value) -> Bool { timeless(left) == timeless(right) }

  private static func timeless(_ value: Value) -> Value {
    switch value {
    case .object(var members):
      members["lastTransitionTime"] = nil
      for (name, member) in members { members[name] = timeless(member) }
      return .object(members)
    case .array(let elements): return .array(elements.map(timeless))
    default: return value
    }
  }
}
