import Messages
import Resources
import Tree

/// One fact that the replacement or the health guard protects.
enum Invariant: Sendable {
  case check(Check, goal: Int)
  case exists(any Record)
  case ready(String)
  case running(container: String, image: String)
  case externalNames

  /// What exists and works at the start of a task.
  static func ofHealth(_ start: Inventory) -> [Invariant] {
    start.protected.compactMap { start.objects[$0] }.map(exists) + start.ready.sorted().map(ready)
      + start.containers.sorted { $0.key < $1.key }.map(running)
  }

  var goal: Int? { if case .check(_, let goal) = self { goal } else { nil } }
  /// False for a deleted object, unless it is a static pod, which its kubelet creates again.
  var canRecover: Bool {
    if case .exists(let record) = self { !record.ownerReferences.isEmpty } else { true }
  }

  func holds(in trial: GuardTrial) -> Bool {
    let now: Inventory = trial.inventory
    switch self {
    case .check(let check, _): return [check].areMet(in: trial.scene)
    case .exists(let record):
      return now.objects[record.reference] != nil || trial.newRoles.contains(record.role)
    case .ready(let name): return now.ready.contains(name) || now.objects[name] == nil
    case .running(let name, let image):
      return now.containers[name] != nil
        || now.containers.contains { $0.value == image && trial.start.containers[$0.key] == nil }
    case .externalNames: return trial.scene.resolvesExternalNames != false
    }
  }

  /// False if a solution breaks it or changes its object, which makes that a part of the task.
  func isKept(by solution: GuardTrial) -> Bool {
    switch self {
    case .exists(let record): solution.inventory.hasSame(record.reference, as: solution.start)
    case .ready(let name): solution.inventory.ready.contains(name)
    case .running(let name, _): solution.inventory.containers[name] != nil
    case .check, .externalNames: holds(in: solution)
    }
  }

  func differences(in trial: GuardTrial) -> [Difference] {
    var cache: Check.OutputCache = [:]
    switch self {
    case .check(let check, _): return check.differences(in: trial.scene, &cache)
    case .exists(let record):
      return [
        Difference(
          .object(record.reference), expected: Text("it to exist", "存在"),
          found: Text("it deleted", "已删除"))
      ]
    case .ready(let name):
      let hasPods: Bool = !["pods", "nodes"].contains(trial.start.objects[name]?.resource.plural)
      return [
        Difference(
          .object(name),
          expected: hasPods ? Text("a ready pod", "有就绪的 Pod") : Text("it to be ready", "就绪"),
          found: hasPods ? Text("none", "没有") : Text("it not ready", "未就绪"))
      ]
    case .running(let name, _):
      return [
        Difference(
          .object(String(name.drop { $0 != ":" }.dropFirst())),
          expected: Text("it to be running", "正在运行"),
          found: Text("it stopped or removed", "已停止或已删除"))
      ]
    case .externalNames:
      return [
        Difference(
          .object(Self.corefile), expected: Text("external names to resolve", "能解析外部域名"),
          found: Text("no answer for example.com", "无法解析 example.com"))
      ]
    }
  }

  static let corefile: String = "kube-system:configmap/coredns"
}

extension Check.Scene {
  /// Nil without a ready CoreDNS pod. It asks that pod directly, because a task may begin with a broken Service.
  var resolvesExternalNames: Bool? {
    let pods: [Object<Pod>] =
      console.record("kube-system:deployment/coredns").map(console.pods) ?? []
    return pods.first { $0.isReady }.map {
      output(of: "on kube-system/\($0.name) nslookup example.com 127.0.0.1").exit == 0
    }
  }
}
