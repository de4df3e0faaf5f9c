import Cluster
import Messages
import Narration
import Simulation
import Snapshots
import Tree

// The `inspect` pages of components: their state, watches, queues, and last write with its causes.
extension Snapshot {
  private func say(_ english: String, _ chinese: String) -> String {
    Text(english, chinese)[language]
  }

  /// Returns a page's first line, such as `kube-scheduler: running, leads as cp-1_…`.
  func pageHeading(_ component: Component, _ elector: Elector? = nil, name: String? = nil) -> String
  {
    var text = (name ?? component.shortName) + say(": ", "：")
    switch world.state(of: component) {
    case .down: return text + say("down\n", "已停止\n")
    case .hung: return text + say("hangs\n", "已挂起\n")
    case .slow: text += say("slow", "变慢")
    case .running: text += say("running", "运行中")
    }
    if let elector {
      text +=
        elector.isLeading
        ? say(", leads as \(elector.identity)", "，当前领导者，标识 \(elector.identity)")
        : say(
          ", waits for the Lease \(component.name) as \(elector.identity)",
          "，等待 Lease \(component.name)，标识 \(elector.identity)")
    }
    return text + "\n"
  }

  /// Returns a line that lists the kinds that a component watches.
  func watches(of component: Component) -> String {
    let names = world.api.watches.kinds(of: component).map {
      world.api.type($0).resource.groupResource
    }
    if names.isEmpty { return say("watches nothing\n", "没有监视任何资源\n") }
    let list = names.prefix(5).joined(separator: " ")
    let rest = names.count - 5
    let more = rest > 0 ? say(" and \(rest) kinds more", " 等共 \(names.count) 种") : ""
    return say("watches: ", "监视：") + list + more + "\n"
  }

  /// Returns the page of any component. `name` is the name that the learner typed.
  func page(of component: Component, _ name: String, _ index: inout CauseIndex) -> String {
    switch component {
    case .etcd: return storeText()
    case .apiServer: return serverText() + lastWrite(by: nil, &index)
    case .controllerManager: return controllersText(&index)
    case .cloudControllerManager: return cloudText()
    case .scheduler: return schedulerText()
    case .kubelet(let node): return world.kubelets[node].map { kubeletText($0, &index) } ?? ""
    case .container(let place):
      let table = world.processTable(at: place).map { "  \($0.number) \($0.state) \($0.command)\n" }
      let work = world.roles(ofContainer: place).filter { !world.api.watches.kinds(of: $0).isEmpty }
      return pageHeading(component, name: name) + table.joined()
        + work.map { watches(of: $0) + lastWrite(by: $0, &index) }.joined()
    case .unit(let unit, let host):
      let command = world.units(of: host).first { $0.name == unit }?.command
      return pageHeading(component, name: name) + (command.map { "  \($0)\n" } ?? "")
    default: return pageHeading(component, name: name)
    }
  }

  /// Describes a client's last write and its causes, ignoring Leases and Events. A nil `client`
  /// matches every client.
  func lastWrite(by client: Component?, _ index: inout CauseIndex) -> String {
    guard let entry = index.lastWrite(by: client, in: world.journal) else { return "" }
    return say(
      "last write, at \(clock(entry.at)), and why:\n", "最近一次写入（\(clock(entry.at))）及其原因：\n")
      + story(of: entry.id, &index).text
  }

  func controllersText(_ index: inout CauseIndex) -> String {
    var text =
      pageHeading(.controllerManager, world.controllers.elector) + watches(of: .controllerManager)
    let last: [Int: JournalEntry] = index.lastActions(in: world.journal)
    for name in ControllerName.allCases where name.manager == .controllerManager {
      if world.controllers.disabled.contains(name) {
        text += name.name + say(": switched off by --controllers\n", "：已被 --controllers 关闭\n")
        continue
      }
      let keys = world.controllers.queues[name.rawValue].keys
      let list = keys.prefix(5).map(\.text).joined(separator: " ")
      text += name.name + say(": \(keys.count) waiting", "：等待 \(keys.count) 项")
      text += (list.isEmpty ? "" : "  " + list) + "\n"
      if let action = last[name.rawValue], let note = action.notes.first {
        text += "  \(clock(action.at))  \(note.text[language])\n"
      }
    }
    return text
  }

  func schedulerText() -> String {
    let scheduler = world.scheduler
    var text = pageHeading(.scheduler, scheduler.elector) + watches(of: .scheduler)
    let waiting = scheduler.queue.count
    let pods = waiting == 1 ? "1 pod waits" : "\(waiting) pods wait"
    text += say("\(pods) for a node\n", "\(waiting) 个 Pod 在等待节点\n")
    for record in scheduler.snapshot.nodes {
      let cpu =
        Quantity(milli: record.requested.cpu).text + "/"
        + Quantity(milli: record.allocatable.cpu).text
      let memory =
        Quantity(record.requested.memory, .binarySI).text + "/"
        + Quantity(record.allocatable.memory, .binarySI).text
      text +=
        "  \(record.node.name): pods \(record.pods.count)/\(record.allowedPods), cpu \(cpu), memory \(memory)\n"
    }
    if let verdict = scheduler.lastVerdict {
      text += say("last pod: \(verdict.pod.text)\n", "最近处理的 Pod：\(verdict.pod.text)\n")
      text += VerdictText(verdict, language).text
    }
    return text
  }

  func serverText() -> String {
    var text = pageHeading(.apiServer)
    let store = world.api.store
    text += say(
      world.hasStore ? "reaches etcd, revision \(store.revision)\n" : "does not reach etcd\n",
      world.hasStore ? "已连接 etcd，资源版本 \(store.revision)\n" : "无法连接 etcd\n")
    let waiting = world.waitingRequests
    if waiting > 0 {
      text += say("\(waiting) requests wait for it\n", "有 \(waiting) 个请求在等待\n")
    }
    let programs: [Component] =
      [.controllerManager, .scheduler] + (world.hasCloud ? [.cloudControllerManager] : [])
    for program in programs {
      let count = world.api.watches.kinds(of: program).count
      text += say(
        "  \(program.name) watches \(count) kinds\n", "  \(program.name) 监视 \(count) 种资源\n")
    }
    return text
  }

  func storeText() -> String {
    let store = world.api.store
    var text = ""
    for (index, member) in world.etcd.members.enumerated() {
      let role =
        world.etcd.leader == index ? say("leader", "领导者") : say("follower", "跟随者")
      text +=
        "etcd \(String(member.id, radix: 16)) "
        + (member.isUp ? role : say("down", "已停止"))
        + say(", term \(world.etcd.term)\n", "，任期 \(world.etcd.term)\n")
    }
    text += say(
      "revision \(store.revision), \(store.history.count) writes kept\n",
      "资源版本 \(store.revision)，保留 \(store.history.count) 次写入\n")
    if world.etcd.compacted > 0 {
      text += say(
        "compacted up to revision \(world.etcd.compacted)\n", "已压缩到资源版本 \(world.etcd.compacted)\n")
    }
    for (kind, table) in store.tables.enumerated() where table.count > 0 {
      text += "  \(world.api.type(kind).resource.groupResource): \(table.count)\n"
    }
    return text
  }
}
