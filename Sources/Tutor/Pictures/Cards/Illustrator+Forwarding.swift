import Cluster
import Narration
import Resources
import Snapshots

// Builds the cards (the boxes of a picture) for the subjects `rules/SERVICE` and `balancer`.
// `fabric` is the simulated Linux network, and a `space` is one of its network namespaces.
// `limited` shortens a long list of cards, and ends it with a count whose `kind` is empty.
extension Illustrator {
  /// The targets of each node's iptables rules for a Service, read in a copy of the world.
  func ruleCards(named subject: Framing.Subject) -> [Card] {
    var copy = world
    let key = "\(subject.namespace ?? "default")/\(subject.name ?? "")"
    let service: Object<Service>? = world.api.store.get(
      Service.self, ObjectKey(subject.namespace ?? "default", subject.name ?? ""))
    return limited(Array(world.kubelets.names), keeping: { _ in false }) { node in
      // The simulation generates the rules lazily, when a program first reads them.
      _ = copy.trace(["iptables-save"], from: .host(node))
      let space = copy.networkNamespace(at: .host(node)).flatMap { copy.network?.fabric.space($0) }
      let chains = ["nat", "filter"].flatMap { space?.netfilter?.table($0)?.listed ?? [] }
      var card = Card(say("iptables rules", "iptables 规则"), node, id: "Rules \(key)@\(node)")
      for rule in chains.flatMap(\.rules) {
        // As in a real cluster, only a rule's comment identifies its Service.
        for case .comment(let text) in rule.matches
        where text.prefix(while: { !" :".contains($0) }) == key {
          switch rule.target {
          case .reject: card.facts = [.init(text: "REJECT", tone: .mismatch)]
          case .chain(let name) where name.hasPrefix("KUBE-SEP-"):
            card.note("→", String(text.split(separator: " ").last ?? ""))
          default: break
          }
        }
      }
      if card.facts.count > 7 { card.facts[6...] = [.init(text: "+\(card.facts.count - 6)")] }
      if !card.facts.isEmpty {
        card.note(say("for packets to", "匹配目的地址"), service?.spec.clusterIP ?? "")
      }
      return card
    }.filter { !$0.facts.isEmpty || $0.kind.isEmpty }
  }

  /// The load balancers of the API servers and of the cloud, with the nodes that are their backends.
  func balancerCards(named subject: Framing.Subject) -> [Card] {
    (subject.name == nil ? apiBalancerCards : []) + cloudBalancerCards(named: subject)
  }

  private var apiBalancerCards: [Card] {
    guard let address = world.apiServerBalancer else { return [] }
    var card = Card(say("load balancer", "负载均衡器"), address, id: "Balancer kube-apiserver")
    card.note("", say("for the API servers", "用于 API 服务器"))
    return [card]
  }

  private func cloudBalancerCards(named subject: Framing.Subject) -> [Card] {
    let all = world.cloudManager?.cloud?.loadBalancers.filter { subject.matches($0.service.name) }
    return (all ?? []).map { balancer in
      let kind = say("load balancer", "负载均衡器")
      let id = "Balancer " + balancer.service.text
      var card = Card(kind, balancer.address ?? say("provisioning", "创建中"), id: id)
      card.note("Service", balancer.service.name)
      guard balancer.address != nil, !wants(.plain) else { return card }
      let nodes = balancer.nodes.compactMap { world.api.store.get(Node.self, ObjectKey("", $0)) }
      let service: Object<Service>? = world.api.store.get(Service.self, balancer.service)
      let isLocal: Bool = service?.tree.text(at: ".spec.externalTrafficPolicy") == "Local"
      let ready: Set<String> =
        world.api.readyEndpoints(in: balancer.service.namespace)[
          "Service " + balancer.service.text] ?? []
      let endpointNodes: [String] = ready.compactMap {
        world.api.store.get(Pod.self, Card.kindAndKey(ofID: $0).key)?.spec.nodeName
      }
      card.children = nodeCards(nodes).filter { $0.id != "Unscheduled" }.map {
        $0.health == .down || isLocal && !endpointNodes.contains($0.name)
          ? $0.reached(by: say("fails health check", "健康检查失败"), .blocked) : $0.reached(by: "")
      }
      return card
    }
  }
}
