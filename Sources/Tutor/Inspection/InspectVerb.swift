import Cluster
import Messages
import Narration
import Resources
import Simulation
import Snapshots
import Tree
import Why

/// `inspect THING`: shows a component's internal state or an object's revisions.
package struct InspectVerb: Sendable {
  package let names = ["inspect"]
  package let summary = Text("show the internal state of a component or object", "组件、存储或对象的内部")
  package let usage = Text(
    "inspect etcd|queue|kube-apiserver|kube-scheduler|kube-controller-manager|CONTROLLER|PROCESS@HOST|NODE|OBJECT\nShows the contents of etcd, pending events, a component's queues, one controller such as deployment-controller, flanneld's table, a kubelet's pods, or an object's revisions.",
    "inspect etcd|queue|kube-apiserver|kube-scheduler|kube-controller-manager|CONTROLLER|PROCESS@HOST|NODE|OBJECT\n显示存储、待处理事件、组件的队列、单个控制器（如 deployment-controller）、flanneld 的表、kubelet 的 Pod 或对象的历史版本。"
  )

  package init() {}

  package func inspect(_ arguments: [String], in snapshot: Snapshot, _ index: inout CauseIndex)
    -> Outcome
  {
    if let object = snapshot.object(in: arguments), arguments.count == 2, object.rest.isEmpty {
      return inspect([object.name], in: snapshot, &index)
    }
    guard let thing = arguments.first, arguments.count == 1 else {
      return snapshot.misused(usage, Text("inspect takes one thing.", "inspect 需要指明查看什么。"))
    }
    switch thing {
    case "store": return inspect(["etcd"], in: snapshot, &index)
    case "controllers": return inspect(["kube-controller-manager"], in: snapshot, &index)
    case "queue": return Outcome(out: snapshot.queueText())
    default: break
    }
    if let page = snapshot.controllerPage(named: thing) { return Outcome(out: page) }
    if thing.hasPrefix("flanneld@") { return snapshot.flanneldText(String(thing.dropFirst(9))) }
    let node =
      if thing.hasPrefix("kubelet@") {
        String(thing.dropFirst("kubelet@".count))
      } else if thing.hasPrefix("node/") {
        String(thing.dropFirst("node/".count))
      } else {
        thing
      }
    if let kubelet = snapshot.world.kubelets[node] {
      return Outcome(out: snapshot.kubeletText(kubelet, &index))
    }
    if let object = snapshot.object(thing) {
      let text = snapshot.versionsText(object.kind, object.key)
      return text.isEmpty
        ? snapshot.neverSet(object.kind, object.key, thing, nil) : Outcome(out: text)
    }
    do throws(ProgramName.Problem) {
      let name = ProgramName(thing)
      let components = try name.components(in: snapshot.world)
      return Outcome(out: components.map { snapshot.page(of: $0, name.text, &index) }.joined())
    } catch {
      return snapshot.misused(usage, error.text)
    }
  }
}

extension Snapshot {
  /// Lists the next 20 pending events. `*` marks a foreground event and `·` a background one.
  func queueText() -> String {
    let due = world.queue.upcoming(limit: 20)
    guard !due.isEmpty else { return Text("no events are pending\n", "没有待处理的事件\n")[language] }
    return due.map { event in
      let entry = JournalEntry(
        id: event.id, at: event.at, cause: event.cause, signal: event.signal, revisions: 0..<0,
        notes: [])
      let mark = event.signal.isBackground ? "·" : "*"
      return "\(mark) \(clock(event.at))  \(Narrator.sentence(entry, world, language))\n"
    }.joined()
  }

  func kubeletText(_ kubelet: Kubelet, _ index: inout CauseIndex) -> String {
    let component = Component.kubelet(kubelet.node)
    var text = pageHeading(component) + watches(of: component)
    let pods = world.api.store.tables[Catalog.pods].sorted().filter {
      ($0 as? Object<Pod>)?.spec.nodeName == kubelet.node
    }
    for pod in pods {
      guard let worker = kubelet.worker(pod.uid) else { continue }
      text += "  \(pod.key.text)  \(worker.address)\n"
      for container in worker.initContainers + worker.containers {
        text +=
          "    \(container.name): \(container.phase.brief) \(container.reason)"
          .withoutTrailingSpaces + "\n"
      }
    }
    return text + lastWrite(by: component, &index)
  }

  func versionsText(_ kind: Int, _ key: ObjectKey) -> String {
    let history = world.api.store.history
    var text = ""
    for change in history where change.kind == kind && change.key == key {
      let action: Text =
        if change.old == nil {
          Text("created", "创建")
        } else if change.new == nil {
          Text("deleted", "删除")
        } else {
          Text("changed", "更改")
        }
      text +=
        Text("revision \(change.revision)", "资源版本 \(change.revision)")[language]
        + "  \(clock(change.at))  \(action[language])\n"
      if let old = change.old, let new = change.new {
        for line in TreeDifference.lines(old.tree, new.tree).prefix(8) { text += "    \(line)\n" }
      }
    }
    return text
  }
}

extension ContainerWorker.Phase {
  var brief: String {
    switch self {
    case .waiting: "waiting"
    case .pulling: "pulling"
    case .starting: "starting"
    case .running: "running"
    case .stopping: "stopping"
    case .ended: "ended"
    }
  }
}
