import Cluster
import Narration
import Resources
import Tree

// Builds an API object's *outline*: its card with the name, state and health, and without facts.
// Pictures and overviews start from the same outline.
extension Illustrator {
  func outline(of record: any Record) -> Card {
    var card = Card(record.resource.kind, record.name, id: sceneID(of: record))
    card.health = world.api.health(of: record)
    if let pod = record as? Object<Pod> {
      card.state = state(of: pod, isHealthy: card.health == .ok)
      return card
    }
    setState(of: record, on: &card)
    if record.isBeingDeleted { card.state = "Terminating" }
    return card
  }

  private func state(of pod: Object<Pod>, isHealthy: Bool) -> String {
    let summary: Pod.Summary = pod.body.summary(pod.metadata)
    // An eviction sets the phase before the containers' status.
    if pod.body.isTerminal, summary.ready > 0 { return summary.reason }
    // The containers of a lost node keep their last status, so they can all look ready.
    guard summary.reason == "Running", summary.ready == summary.total, !isHealthy else {
      return "\(summary.ready)/\(summary.total) \(summary.reason)"
    }
    return pod.isMarkedReady ? say("node lost", "节点失联") : say("not ready", "未就绪")
  }

  private func setState(of record: any Record, on card: inout Card) {
    let progress: String = record.statusSummary
    if record is Object<Job> {
      card.state = card.health == .down ? "Failed" : say("\(progress) complete", "已完成 \(progress)")
      return
    }
    // Show only the desired count, because the ready count can lag behind the pods drawn below.
    if !(record is Object<Service>), let desired = progress.split(separator: "/").last {
      card.state = say("wants \(desired)", "期望 \(desired) 个")
      return
    }
    let tree: Value = record.tree
    card.state = [".phase", ".loadBalancer.ingress[0].ip", ".addresses[0].value"]
      .map { tree.text(at: ".status" + $0) }.joined()
    switch card.kind {
    case "Service":
      card.state = tree.text(at: ".spec.clusterIP") + tree.text(at: ".spec.externalName")
    case "Ingress", "Gateway":
      if card.state.isEmpty { card.state = say("no address", "没有地址") }
      if snapshot.hidesCauses, card.health == .down { card.health = nil }
    case "HTTPRoute":
      if snapshot.hidesCauses { card.health = nil }
      if card.health == .down { card.state = record.routeConditions.failedCondition ?? "" }
    case "HorizontalPodAutoscaler":
      card.state =
        tree.text(at: ".spec.minReplicas") + "–" + tree.text(at: ".spec.maxReplicas")
        + say(" replicas", " 个副本")
    case "APIService":
      let isAvailable: Bool = tree.text(at: ".status.conditions[0].status") == "True"
      card.state = isAvailable ? "Available" : tree.text(at: ".status.conditions[0].reason")
      card.health = isAvailable ? .ok : .down
    case "NetworkPolicy": card.state = tree.words(".spec.policyTypes")
    default: break
    }
  }

  /// Replaces an unhealthy Service's state, normally its address, with its problem, because the web
  /// page colors the state by health.
  func namingProblem(of service: any Record, on plain: Card) -> Card {
    guard let health = plain.health, !service.isBeingDeleted else { return plain }
    var card: Card = plain
    card.facts.removeAll { $0.text == Self.noEndpoints[language] }
    if health != .down {
      card.state = say("no external IP", "没有外部 IP")
    } else if world.api.endpoints(of: service).isEmpty {
      card.state = Self.noEndpoints[language]
    } else {
      card.state = say("no ready endpoints", "没有就绪端点")
    }
    card.facts.insert(Card.Fact(label: "clusterIP", text: plain.state), at: 0)
    return card
  }

  /// Says that a pod's node is lost, unless its outline does.
  func noteLostNode(of pod: Object<Pod>, on card: inout Card) {
    guard pod.isBeingDeleted || !pod.isMarkedReady, world.api.isLost(pod) else { return }
    card.state += say(", node lost", "，节点失联")
  }

  /// Empty for nil.
  func podCount(_ count: Int?) -> String {
    count.map { say($0 == 1 ? "1 pod" : "\($0) pods", "\($0) 个 Pod") } ?? ""
  }
}
