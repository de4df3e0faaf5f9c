import Cluster
import Messages
import Narration
import Resources
import Snapshots
import Tree

// Summarizes a command's changes for the web page: a few *beats* (key changes that are animated in
// order), and a sentence about the outcome.
extension Snapshot {
  /// The most changes that the page animates after one command.
  private static let beatLimit: Int = 4
  /// The most significant kinds of change, in order. All other kinds rank below them.
  private static let beatKinds: [VisibleChange.Kind] = [
    .fault, .configured, .dropped, .rejected, .unschedulable, .evicted, .backOff, .notReady,
    .created, .terminating, .ready, .exited, .restarted, .started, .built, .deleted, .scaled,
    .bound,
  ]

  /// Returns the indices of the changes to animate, in order. Each is the last change of its kind
  /// for one kind of subject.
  package static func beats(of changes: [VisibleChange]) -> [Int] {
    let groups: [String: [Int]] = Dictionary(grouping: changes.indices) {
      "\(changes[$0].kind.rawValue) \(changes[$0].subject.objectKind ?? -1)"
    }
    let rank: (Int) -> Int = { beatKinds.firstIndex(of: changes[$0].kind) ?? beatKinds.count }
    return groups.values.compactMap(\.last).sorted { (rank($0), $0) < (rank($1), $1) }
      .prefix(beatLimit).sorted()
  }

  /// Summarizes the result of the last request and the current state of what changed. If there is
  /// neither, returns the sentence of the last beat.
  package func outcome(of changes: [VisibleChange], since earlier: Snapshot?) -> String {
    let sent: [RequestTally] = earlier.map { traffic(since: $0.trafficMark) } ?? []
    var states: [Text] = sent.suffix(1).map {
      let result: Card.Fact = Illustrator(self, Focus()).outcome(of: $0.request)[0]
      return Text("\(result.label): \(result.text).", "\(result.label)：\(result.text)。")
    }
    for state in changes.compactMap({ state(after: $0, since: earlier) })
    where !states.contains(state) {
      states.append(state)
    }
    guard !states.isEmpty else {
      return Self.beats(of: changes).last.map { changes[$0].text[language] } ?? ""
    }
    let more: Int = states.count - 2
    let rest: [Text] = more > 0 ? [Text("(\(more) more changed.)", "（另有 \(more) 项变化。）")] : []
    return (states.prefix(2) + rest).map { $0[language] }.joined(separator: Text(" ", "")[language])
  }

  private func state(after change: VisibleChange, since earlier: Snapshot?) -> Text? {
    if case .container(let name, let host) = change.subject {
      let all: [DockerContainer] = world.dockers.filter { $0.host == host }.flatMap(\.containers)
      guard let container = all.first(where: { $0.name == name }) else { return nil }
      let state: String = container.stateText
      return Text("Container \(name) is now \(state).", "容器 \(name) 现在的状态是 \(state)。")
    }
    guard case .object(let kind, let key) = change.subject,
      ![.labeled, .rejected, .released, .address, .event, .updated].contains(change.kind),
      var record = world.api.store.get(kind, key)
    else { return nil }
    if let node = record as? Object<Node> {
      guard [.ready, .notReady].contains(change.kind) else { return nil }
      let state: String = node.isMarkedReady ? "Ready" : "NotReady"
      return Text("\(node.name) is \(state).", "\(node.name) 处于 \(state) 状态。")
    }
    while let owner = world.api.controller(of: record), owner.ranksAbove(record) { record = owner }
    let title: String = record.resource.kind + " " + record.name
    let progress: String = record.statusSummary
    if record is Object<Pod> {
      return Text("\(title) is now \(progress).", "\(title) 现在的状态是 \(progress)。")
    }
    if record is Object<Job> {
      return Text("\(title) has \(progress) completions.", "\(title) 已完成 \(progress)。")
    }
    if record is Object<Service> {
      let count: Int = readyCount(of: record) ?? 0
      guard count != earlier?.readyCount(of: record) else { return nil }
      return Text(
        "\(title) has \(count) ready \(count == 1 ? "pod" : "pods").",
        "\(title) 有 \(count) 个就绪的 Pod。")
    }
    guard !progress.isEmpty else { return nil }
    if record.rolloutHealth != nil {
      return Text(
        "\(title) has \(progress) pods ready, and has not finished its rollout.",
        "\(title) 有 \(progress) 个 Pod 就绪，发布尚未完成。")
    }
    if let update = update(of: record, since: earlier) {
      return Text(
        "\(title) has rolled out \(update.english), with \(progress) pods ready.",
        "\(title) 已发布\(update.chinese)，有 \(progress) 个 Pod 就绪。")
    }
    return Text("\(title) has \(progress) pods ready.", "\(title) 有 \(progress) 个 Pod 就绪。")
  }

  /// The number of a Service's ready endpoints; nil if it does not exist here.
  private func readyCount(of service: any Record) -> Int? {
    guard world.api.store.get(Service.self, service.key) != nil else { return nil }
    return world.api.readyEndpoints(in: service.namespace)[sceneID(of: service)]?.count
      ?? 0
  }

  /// What is new in a Deployment's pod template; nil if nothing is.
  private func update(of record: any Record, since earlier: Snapshot?) -> Text? {
    guard record is Object<Deployment>,
      let old = earlier?.world.api.store.get(Deployment.self, record.key)?.tree
    else { return nil }
    let new: Value = record.tree
    guard new.value(at: ".spec.template") != old.value(at: ".spec.template") else { return nil }
    let images: (Value) -> [String] = { tree in
      tree.list(at: ".spec.template.spec.containers").map {
        Card.Fact(image: $0.text(at: ".image")).text
      }
    }
    let added: String? = images(new).first { !images(old).contains($0) }
    return added.map { Text($0, " " + $0) } ?? Text("a new revision", "新的修订版本")
  }
}

extension Record {
  /// True if this is a pod's workload or a ReplicaSet's Deployment. Only such owner references are
  /// followed, because others may form a cycle.
  fileprivate func ranksAbove(_ other: any Record) -> Bool {
    other is Object<Pod>
      ? !(self is Object<Pod>) && !statusSummary.isEmpty
      : other is Object<ReplicaSet> && self is Object<Deployment>
  }
}
