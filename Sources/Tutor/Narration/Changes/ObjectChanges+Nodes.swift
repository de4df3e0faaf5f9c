import Cluster
import Messages
import Resources

// Nodes, and the Leases by which components elect a leader.
extension ObjectChanges {
  func node(_ old: Object<Node>, _ new: Object<Node>) -> [VisibleChange] {
    let node: String = new.name
    var found: [VisibleChange] = []
    if old.isMarkedReady != new.isMarkedReady {
      found.append(
        new.isMarkedReady
          ? change(.ready, "marks \(node) Ready", "将 \(node) 标记为 Ready")
          : change(.notReady, "marks \(node) NotReady", "将 \(node) 标记为 NotReady"))
    }
    for condition in new.status.conditions where condition.type != "Ready" {
      let wasTrue: Bool = old.status.conditions.contains {
        $0.type == condition.type && $0.status == "True"
      }
      guard wasTrue != (condition.status == "True") else { continue }
      let text: String = "\(condition.type)=\(condition.status)"
      found.append(change(.condition, "sets \(text) on \(node)", "将 \(node) 的状况设为 \(text)"))
    }
    if old.spec.unschedulable != new.spec.unschedulable {
      found.append(
        new.spec.unschedulable
          ? change(.cordoned, "cordons \(node)", "将 \(node) 设为不可调度")
          : change(.uncordoned, "uncordons \(node)", "恢复 \(node) 的调度"))
    }
    let before: [String] = old.taintTexts
    let after: [String] = new.taintTexts
    for (taint, source) in zip(after, new.spec.taints) where !before.contains(taint) {
      found.append(change(.tainted, "taints \(node) with \(taint)", "为 \(node) 添加污点 \(taint)"))
      found[found.count - 1].isDetail = source.effect == "NoSchedule"
    }
    for (taint, source) in zip(before, old.spec.taints) where !after.contains(taint) {
      found.append(
        change(.untainted, "removes the taint \(taint) from \(node)", "移除 \(node) 的污点 \(taint)"))
      found[found.count - 1].isDetail = source.effect == "NoSchedule"
    }
    let range: String = new.spec.podCIDR
    if range != old.spec.podCIDR {
      found.append(
        change(.address, "assigns the pod CIDR \(range) to \(node)", "为 \(node) 分配 Pod 网段 \(range)")
      )
    }
    return found
  }

  /// A Lease changes visibly only when it gets a new holder. Renewals are heartbeats.
  var election: [VisibleChange] {
    func holder(_ record: (any Record)?) -> String {
      (record as? Object<Lease>)?.spec.holderIdentity ?? ""
    }
    let new: String = holder(write.new)
    // Each kubelet and API server has its own Lease, which is not used for leader election.
    guard write.key.namespace != "kube-node-lease", !write.key.name.hasPrefix("apiserver-"),
      !new.isEmpty, new != holder(write.old)
    else { return [] }
    // A holder's identity is its host name and a UUID.
    let host = String(new.prefix { $0 != "_" })
    return [
      VisibleChange(
        .leader, Text(name: actor),
        Text(
          "on \(host) acquires its Lease and becomes the leader", "（\(host)）获得 Lease，成为领导者"),
        .component(write.key.name, host: host))
    ]
  }
}

extension Object<Node> {
  package var isMarkedReady: Bool {
    self.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
  }

  /// The taints in the syntax of `kubectl taint`: `KEY[=VALUE]:EFFECT`.
  package var taintTexts: [String] {
    self.spec.taints.map { $0.key + ($0.value.isEmpty ? "" : "=" + $0.value) + ":" + $0.effect }
  }
}
