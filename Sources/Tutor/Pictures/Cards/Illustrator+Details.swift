import Cluster
import Machines
import Manifest
import Narration
import Resources
import Snapshots
import Tree

// Optional details on the cards of a picture. A card is the box of one thing, and `note` adds a
// line to it. `wants` tells whether the picture asks for a detail, as `picture pod/web logs` does.
// `world` is the state being drawn. It is older than `snapshot.world` if `revision`, its store
// revision, is lower.
extension Illustrator {
  func addDetails(of record: any Record, to card: inout Card) {
    if wants(.versions) { addVersions(of: record, to: &card) }
    if wants(.runs), let cron = record as? Object<CronJob> { addRuns(of: cron, to: &card) }
    if wants(.logs), let pod = record as? Object<Pod> {
      card.note(say("log", "日志"), lastLogLine(of: pod))
    }
    if wants(.warnings) { addWarning(about: record, to: &card) }
    if wants(.expiry) {
      let tree: Value = record.tree
      card.facts += facts(
        ofEncodedCertificate: tree["data"]?["tls.crt"] ?? tree["status"]?["certificate"])
    }
    if wants(.corefile), card.kind == "ConfigMap",
      let text = record.tree["data"]?["Corefile"]?.string
    {
      card.facts = Self.plugins(in: text)
    }
  }

  /// The server blocks of a Corefile, each followed by its plugins.
  private static func plugins(in text: String) -> [Card.Fact] {
    var facts: [Card.Fact] = []
    var depth: Int = 0
    for line in text.split(separator: "\n") where facts.count < 24 {
      let words: [Substring] = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace)
      if let first = words.first, first != "}", depth < 2 {
        facts.append(Card.Fact(text: String(first).truncated(to: 32), isTag: depth == 1))
      }
      if words.contains("{") { depth += 1 }
      if words.contains("}") { depth -= 1 }
    }
    return facts
  }

  private func lastLogLine(of pod: Object<Pod>) -> String {
    // Logs exist only for the present, not for a picture rebuilt from the store's history.
    guard revision == snapshot.world.api.store.revision, let name = pod.spec.containers.first?.name,
      let log = world.log(at: .container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: name))
    else { return "" }
    return (ContainerLog.lines(log.current).last?.text ?? "").firstLine.truncated(to: 120)
  }

  private func addWarning(about record: any Record, to card: inout Card) {
    let events: [any Record] = world.api.store.tables[Catalog.events]
      .sorted(namespace: record.namespace) { $0.name.hasPrefix(record.name + ".") }
    let trees: [Value] = events.map { $0.tree }
    let last: Value? = trees.last {
      $0.text(at: ".type") == "Warning" && $0.text(at: ".involvedObject.uid") == record.uid
    }
    guard let last, card.health != .ok else { return }
    card.note(
      last.text(at: ".reason"), last.text(at: ".message").truncated(to: 160), tone: .mismatch)
  }

  private func addVersions(of record: any Record, to card: inout Card) {
    let tree: Value = record.tree
    card.note("kubelet", tree.text(at: ".status.nodeInfo.kubeletVersion"))
    for version in tree.list(at: ".spec.versions") where card.kind == "CustomResourceDefinition" {
      let isServed: Bool = version["served"] == .bool(true)
      let isDeprecated: Bool = version["deprecated"] == .bool(true)
      let state: String = isDeprecated ? say("deprecated", "已弃用") : say("served", "提供服务")
      if isServed {
        card.note(version.text(at: ".name"), state, tone: isDeprecated ? nil : .match)
      } else {
        card.note(version.text(at: ".name"), say("not served", "不再提供"), tone: .mismatch)
      }
    }
    guard record is CustomObject else { return }
    card.note(say("written as", "写入时的版本"), tree.text(at: ".metadata.managedFields[0].apiVersion"))
    let definition: Value =
      self.record(withID: "CustomResourceDefinition " + record.resource.groupResource)?.tree
      ?? .null
    let served: [Value] = definition.list(at: ".spec.versions").filter {
      $0["served"] == .bool(true)
    }
    card.note(
      say("readable as", "可读取的版本"), served.map { $0.text(at: ".name") }.joined(separator: ", "))
  }

  /// Reads a static pod's images from its manifest, which exists even while the pod does not.
  func images(ofComponent name: String, on node: String) -> [Card.Fact] {
    let host: String = node.isEmpty ? world.controlPlaneNodes.first ?? "" : node
    guard !host.isEmpty,
      let content = text(ofFile: "/etc/kubernetes/manifests/\(name).yaml", at: .host(host)),
      let pod = (try? Manifest(yamlFile: content))?.documents.first?.value
    else { return [] }
    return pod.list(at: ".spec.containers").map { Card.Fact(image: $0.text(at: ".image")) }
  }

  /// Adds a CronJob's last six scheduled times since its oldest Job, and whether each has a Job.
  /// The list goes back no further than a day.
  private func addRuns(of cron: Object<CronJob>, to card: inout Card) {
    // A Job's name ends with its scheduled time in minutes.
    let started: [Int64] = world.api.store.tables[Catalog.index(of: Job.self)]
      .sorted(namespace: cron.namespace) { $0.metadata.controller?.uid == cron.uid }
      .compactMap { Int32($0.name.split(separator: "-").last ?? "") }.map { Int64($0) * 60 }
    guard var schedule = try? CronSchedule(parsing: cron.spec.schedule), let first = started.min()
    else { return }
    schedule.offset = cron.spec.timeZone.flatMap(TimeZoneOffsets.seconds) ?? 0
    let now: Int64 = (world.journal[eventCount - 1]?.at ?? world.now).unixSeconds
    var times: [Int64] = []
    var last: Int64 = max(first - 1, now - 86_400)
    while let time = schedule.next(after: last), time > last, time <= now {
      times.append(time)
      last = time
    }
    for time in times.suffix(6) {
      let parts: [Int64] = [time / 3600 % 24, time / 60 % 60]
      let hasJob: Bool = started.contains(time)
      card.note(
        parts.map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":"),
        hasJob ? say("started", "已启动") : say("no Job", "没有 Job"), tone: hasJob ? .match : .mismatch)
    }
  }

  /// The sandbox that holds a pod's network namespace, with its veth pair. The simulated Linux
  /// network (`fabric`) is built lazily, so this builds it in a copy of the world.
  func sandboxCards(of pod: Object<Pod>) -> [Card] {
    guard let worker = world.kubelets[pod.spec.nodeName]?.worker(pod.runtimeUID), worker.hasSandbox
    else { return [] }
    var card = Card("", say("pod sandbox", "Pod 沙箱"), id: "Sandbox " + pod.key.text)
    card.state = worker.address
    var copy: World = world
    copy.materializeNetwork()
    guard let fabric = copy.network?.fabric, let space = fabric.namespace(named: pod.key.text)
    else { return [card] }
    for case let device? in fabric.space(space).devices {
      guard case .veth(let peer) = device.kind,
        let other = fabric.space(peer.namespace).devices[peer.device]
      else { continue }
      card.note(say("veth pair", "veth 对"), device.name + " ↔ " + other.name)
    }
    return [card]
  }

  /// The subnets that flannel on a node knows, each with its next hop. At most seven are listed.
  func flannelRoutes(on node: String) -> [Card.Fact] {
    var copy: World = world
    copy.materializeNetwork()
    guard let fabric = copy.network?.fabric, let machine = fabric.machine(named: node),
      let table = fabric.flannelTable(on: machine)
    else { return [] }
    let more: [Card.Fact] = table.count > 7 ? [Card.Fact(text: "+\(table.count - 7)")] : []
    return table.prefix(7).map { Card.Fact(label: "\($0.subnet) via", text: "\($0.node)") } + more
  }

  func addQuorum(to card: inout Card) {
    let up: Int = world.etcd.activeVoterCount
    let all: Int = world.etcd.voterCount
    card.note(
      "",
      say(
        "\(up) of \(all) can vote, \(all / 2 + 1) needed",
        "\(all) 个成员中 \(up) 个可投票，需要 \(all / 2 + 1) 票"),
      tone: world.etcd.hasQuorum ? .match : .mismatch)
    card.note(say("term", "任期"), "\(world.etcd.term)")
    if world.etcd.leader == nil { card.note("", say("no leader", "没有领导者"), tone: .mismatch) }
  }
}
