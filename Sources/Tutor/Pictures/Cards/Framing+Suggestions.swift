import Cluster
import Resources
import Snapshots

// Chooses the picture that the web page shows after a command. A `Framing` says what a picture
// shows. It is written like the arguments of the `picture` command: subjects of the form
// `[NAMESPACE:]KIND[/NAME]`, and details to add, such as `labels`, `layers` or `requests` (resource
// requests). The subject `cause` draws the answer of `why`, and `selector` the last command's `-l`
// selector.
extension Framing {
  /// Suggests a picture for the last command, if the overview scenes would not show its effect.
  /// Returns nil for any other command.
  package init?(suggestedByLastLineOf snapshot: Snapshot) {
    guard let line = snapshot.typed.last?.trimmed else { return nil }
    // The words of a here-document are not arguments.
    let command: Substring = line.split(separator: "<<").first?.prefix { $0 != "|" } ?? ""
    let words: [String] = command.split(whereSeparator: \.isWhitespace).map(String.init)
      .filter { $0 != "\\" }
    // While the learner steps through changes or a packet trace, a bare `why` is about that step.
    let isAtChange: Bool = snapshot.shownChange != nil || snapshot.isAtEvent || snapshot.isPaused
    if words.first == "picture", snapshot.exit == 0 {
      self.init(words: Array(words.dropFirst()))
    } else if words.first == "why", words.count > 1 || !isAtChange && snapshot.traceWalk == nil {
      self.init(words: ["cause"])
      question = Array(words.dropFirst())
    } else {
      guard let ended = snapshot.endedLines.last, ended.text.trimmed == line else { return nil }
      self.init(words: Self.framingWords(for: words, ended, snapshot.world))
    }
    // The first subject must exist. Only an explicit `picture` command may have no subject.
    let illustrator = Illustrator(snapshot, Focus(self))
    let isDrawable: Bool = subjects.first.map(illustrator.finds) ?? (words.first == "picture")
    guard isDrawable else { return nil }
  }

  /// The Services that select a workload's pods. Their endpoints change throughout a rollout.
  private static func services(of workload: any Record, _ world: World) -> [String] {
    let tables = world.api.store.tables
    let selector = workload.podSelector
    let pod: (any Record)? = tables[Catalog.pods].sorted(namespace: workload.namespace)
      .first { selector?.matches($0.metadata.labels) == true }
    guard let pod else { return [] }
    return tables[Catalog.services].sorted(namespace: workload.namespace) {
      $0.podSelector?.matches(pod.metadata.labels) == true
    }.prefix(2).map { $0.name }
  }

  /// Returns the words of a framing for a finished command, whose own words are `words`. The first
  /// matching rule wins. The result is empty if none matches.
  private static func framingWords(for words: [String], _ line: EndedLine, _ world: World)
    -> [String]
  {
    func has(_ any: String...) -> Bool { any.contains(where: words.contains) }
    func after(_ any: String...) -> String? { words.drop { !any.contains($0) }.dropFirst().first }
    guard !line.hasFailed, let last = words.last else { return [] }
    // etcdctl and docker: the keys, members, container or image that the command names.
    let key: String? = words.first { $0.hasPrefix("/registry") }.map { "etcd/" + $0 }
    if has("etcdctl"), key != nil || has("member", "endpoint") { return [key ?? "etcd"] }
    if has("docker"), has("diff") { return ["container/" + last, "layers"] }
    if has("docker"), has("build", "pull", "history") { return ["image/" + (after("-t") ?? last)] }
    // helm and kubectl: the namespace prefix for subjects, and the store's writes since the command
    // began.
    let scope: String = after("-n", "--namespace").map { $0 + ":" } ?? ""
    let start: Int64 = world.journal[line.events.lowerBound]?.revisions.lowerBound ?? .max
    let writes = world.api.store.history.suffix(500).filter { $0.revision >= start }
    if has("helm") {
      let name: String? = after("history") ?? writes.compactMap(\.record.releaseName).first
      return name.map { [scope + "release/" + $0] } ?? []
    }
    guard has("kubectl", "k") else { return [] }
    // Reading commands. Every name of the nodes resource starts with its short name, `no`.
    if after("top", "describe")?.hasPrefix("no") == true { return ["nodes", "requests"] }
    if after("get") == "pods", has("-l") { return [scope + "selector", scope + "pods", "labels"] }
    if let kind = after("get"), has("-l", "--show-labels") { return [scope + kind, "labels"] }
    // Writing commands: the first written object that a rule applies to. Leases are only
    // heartbeats.
    for change in writes where change.kind != Catalog.leases {
      guard let record = world.api.store.get(change.kind, change.key) else { continue }
      let word: String = scope + record.resource.singular + "/" + record.name
      if has("label") { return [word, "labels"] }
      if has("rollout", "image") {
        return [word] + services(of: record, world).map { scope + "svc/" + $0 } + ["images"]
      }
      // A role or a binding, unless it is a small part of a large installation.
      if record.resource.kind.contains("Role"), writes.count < 20 { return [word] }
      // A new pod: why it is unscheduled, or its several containers.
      guard change.old == nil, let pod = (record as? Object<Pod>)?.spec else { continue }
      if pod.nodeName.isEmpty { return [word, "nodes", "requests"] }
      if pod.containers.count + pod.initContainers.count > 1 { return [word, "containers"] }
    }
    // `kubectl rollout status` and `kubectl rollout history` write nothing.
    return after("status", "history").map { [scope + $0, "images"] } ?? []
  }
}
