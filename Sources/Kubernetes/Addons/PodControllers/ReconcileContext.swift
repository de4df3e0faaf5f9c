import Controllers
import Files
import Machines
import Resources
import Simulation
import Store
import Tree

/// One reconcile of a controller that runs in a pod: the state that it sees, and the actions that
/// it requests.
package struct ReconcileContext: Sendable {
  /// The container that the controller runs in.
  package let home: ControllerContainer
  let cache: ClusterCache
  /// The catalog index of each watched resource, by plural and group.
  let kinds: [String: Int]
  let now: Instant
  /// The field manager of the controller's writes.
  let manager: String
  private(set) var requests: [Request] = []
  private(set) var events: [EventDraft] = []
  package private(set) var configurations: [ContainerConfiguration] = []
  /// The lines to append to the container's log.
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

  /// All objects of a watched custom resource, in the same order.
  func all(_ kind: String) -> [CustomObject] {
    guard let index = kinds[kind] else { return [] }
    return cache.table(index).sorted().compactMap { $0 as? CustomObject }
  }

  /// True if this pod is the leader among the controller's replicas. The oldest ready pod leads,
  /// because the real election with a Lease is not simulated.
  var isLeading: Bool {
    let labels = home.pod.metadata.labels
    let names = ["app.kubernetes.io/name", "app.kubernetes.io/instance"]
    let replicas = cache.all(Pod.self).filter { pod in
      pod.namespace == home.pod.namespace && pod.isReady
        && names.allSatisfy { pod.metadata.labels[$0] == labels[$0] }
    }
    return replicas.first.map { $0.uid == home.pod.uid } ?? true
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

  /// Updates an object's status, unless only its conditions' transition times would change.
  mutating func setStatus(_ record: any Record, to status: Value, _ kind: Int) {
    var tree = record.tree
    if StatusComparison.isSame(tree["status"] ?? .null, status) { return }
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

  /// Replaces the configuration files of a container's nginx.
  mutating func configure(_ configuration: ContainerConfiguration) {
    configurations.append(configuration)
  }

  /// Replaces the network policy rules on the controller's node.
  mutating func enforce(_ rules: PolicyRules) { self.rules = rules }

  /// Requests a scrape of the kubelets' statistics.
  mutating func collect(_ scrape: HeapsterScrape) { self.scrape = scrape }

  /// Writes a line to the log of its container.
  mutating func log(_ line: String) { lines.append(line) }

  /// Reconciles again after a delay, even when nothing has changed.
  mutating func requeue(after delay: Milliseconds) {
    self.delay = min(self.delay ?? delay, delay)
  }
}

/// Configuration files to write to a container, whose nginx then reloads them.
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

/// Compares statuses that contain conditions.
enum StatusComparison {
  /// True if two statuses are equal apart from `lastTransitionTime`.
  static func isSame(_ left: Value, _ right: Value) -> Bool {
    withoutTransitionTimes(left) == withoutTransitionTimes(right)
  }

  private static func withoutTransitionTimes(_ value: Value) -> Value {
    switch value {
    case .object(var members):
      members["lastTransitionTime"] = nil
      for (name, member) in members { members[name] = withoutTransitionTimes(member) }
      return .object(members)
    case .array(let elements): return .array(elements.map(withoutTransitionTimes))
    default: return value
    }
  }
}
