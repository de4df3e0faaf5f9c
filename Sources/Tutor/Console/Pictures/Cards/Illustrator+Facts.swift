import Cluster
import Resources
import Tree

// The card of one API object: its state, and the facts that the framing asks for.
extension Illustrator {
  /// - Parameter isOnNode: true if a pod is drawn inside its node.
  func card(of record: any Record, isOnNode: Bool = false) -> Card {
    var card = Card(record.resource.kind, record.name, id: Panorama.id(of: record))
    card.health = Panorama.health(of: record, state: record.progress)
    if let pod = record as? Object<Pod> {
      let summary: Pod.Summary = pod.body.summary(pod.metadata)
      // A lost node's containers keep their last status, although the pod is marked not ready.
      card.state =
        summary.reason == "Running" && summary.ready == summary.total && !pod.isMarkedReady
        ? say("not ready", "未就绪") : "\(summary.ready)/\(summary.total) \(summary.reason)"
      let (node, restarts): (String, Int32) = (pod.spec.nodeName, summary.restarts)
      if !isOnNode {
        card.facts.append(Card.Fact(text: node.isEmpty ? say("no node", "未调度") : node))
      }
      if restarts > 0 {
        card.facts.append(Card.Fact(text: say("restarts: \(restarts)", "重启 \(restarts) 次")))
      }
    } else if let service = record as? Object<Service> {
      card.state = service.spec.clusterIP
      if !service.exposure.isEmpty { card.facts.append(Card.Fact(text: service.exposure)) }
    } else if record.metadata.isBeingDeleted {
      card.state = "Terminating"
    } else if !(record is Object<Job>), let desired = record.progress.split(separator: "/").last {
      // The ready count lags behind the pods that are drawn below it, until a controller reports.
      card.state = say("wants \(desired)", "期望 \(desired) 个")
    } else {
      card.state = record.progress.isEmpty ? state(of: record.tree) : record.progress
    }
    for path in framing.fields {
      guard let value = record.tree.value(at: path) else { continue }
      let label = String(path.split(separator: ".").last ?? "")
      card.facts.append(Card.Fact(label: label + ":", text: value.brief))
    }
    return card
  }

  private func state(of tree: Value) -> String {
    if let target = tree.value(at: ".spec.metrics[0].resource.target.averageUtilization") {
      let now: Value? = tree.value(
        at: ".status.currentMetrics[0].resource.current.averageUtilization")
      return "\(now?.brief ?? "?")%/\(target.brief)%"
    }
    func words(_ list: Value?) -> String {
      (list?.array ?? []).compactMap { ($0["name"] ?? $0).string }.joined(separator: ",")
    }
    if let role = tree["roleRef"]?["name"]?.string { return words(tree["subjects"]) + " → " + role }
    if let rules = tree["rules"]?.array {
      return rules.map { words($0["verbs"]) + " " + words($0["resources"]) }.joined(separator: "; ")
    }
    let hosts: [String] = (tree["spec"]?["rules"]?.array ?? []).compactMap { $0["host"]?.string }
    let paths: [String] = [
      ".status.phase", ".spec.volumeName",
      ".status.loadBalancer.ingress[0].ip",
      ".status.addresses[0].value",
    ]
    return (hosts + paths.compactMap { tree.value(at: $0)?.string }).joined(separator: " ")
  }
}
