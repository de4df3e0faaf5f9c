import Cluster
import Narration
import Resources

// Draws ownership as containment. A pod can be inside only one card, so a picture puts all of its
// pods either on their nodes or inside their owners, and names the other relation in a fact.
extension Illustrator {
  /// Replaces the `owns` links of a picture with nesting.
  func contain(_ graph: inout CardGraph) {
    let owners: [(owned: String, owner: String)] = graph.takeOwnership()
    let pods: [Object<Pod>] = graph.order.filter { graph.cards[$0]?.kind == "Pod" }
      .filter { graph.cards[$0]?.iconOverride == nil }
      .compactMap { record(withID: $0) as? Object<Pod> }
    let podIDs = Set<String>(pods.map { sceneID(of: $0) })
    let podOwners = Set<String>(owners.filter { podIDs.contains($0.owned) }.map(\.owner))
    let isByNode: Bool = podOwners.isEmpty || isAboutNodes(graph)
    if isByNode {
      placeOnNodes(pods, &graph)
    } else {
      takeOffNodes(pods, &graph)
    }
    for (owned, owner) in owners {
      guard isByNode, podOwners.contains(owner) else {
        graph.move(owned, into: owner)
        continue
      }
      guard podIDs.contains(owned) else {
        // The nodes count the pods that are left out.
        if owned.hasPrefix("More ") { graph.remove(owned) }
        continue
      }
      let name: String = graph.cards[owner]?.name ?? ""
      graph.cards[owned]?.facts.append(Card.Fact(label: say("owner", "属主"), text: name))
    }
    graph.removeLinksWithinCards()
  }

  /// True if a node is the picture's subject, has failed, or is where a request ends.
  private func isAboutNodes(_ graph: CardGraph) -> Bool {
    let reached = Set<String>(graph.links.filter { $0.traffic != nil }.map(\.to))
    return nodeIDs(in: graph).contains {
      graph.cards[$0]?.isBackdrop == false || graph.cards[$0]?.health == .down
        || reached.contains($0)
    }
  }

  /// A node's card without health is only a hop on a request's path, so it holds no pods.
  private func nodeIDs(in graph: CardGraph) -> [String] {
    graph.order.filter { $0.hasPrefix("Node ") && graph.cards[$0]?.health != nil }
  }

  private func placeOnNodes(_ pods: [Object<Pod>], _ graph: inout CardGraph) {
    let nodes = Set<String>(nodeIDs(in: graph))
    for pod in pods where nodes.contains("Node " + pod.spec.nodeName) {
      guard graph.holders[sceneID(of: pod)] == nil else { continue }
      graph.nest(sceneID(of: pod), in: "Node " + pod.spec.nodeName)
    }
  }

  private func takeOffNodes(_ pods: [Object<Pod>], _ graph: inout CardGraph) {
    let nodes: [String] = nodeIDs(in: graph)
    for pod in pods {
      let id: String = sceneID(of: pod)
      let node: String = pod.spec.nodeName.isEmpty ? say("no node", "未调度") : pod.spec.nodeName
      graph.move(id, into: nil)
      graph.cards[id]?.facts.removeAll { $0.label.isEmpty && $0.text == node }
      graph.cards[id]?.facts.insert(Card.Fact(text: node), at: 0)
    }
    // Without the learner's pods, a node would look idle.
    var counts: [String: Int] = [:]
    for case let pod as Object<Pod> in world.api.store.tables[Catalog.pods].records
    where !pod.namespace.isSystemNamespace && !pod.body.isTerminal {
      counts[pod.spec.nodeName, default: 0] += 1
    }
    for node in nodes {
      graph.cards[node]?.note("", podCount(counts[Card.kindAndKey(ofID: node).key.name]))
    }
    for holder in nodes + ["Unscheduled"] { graph.remove("More in " + holder) }
    graph.remove("Unscheduled")
  }
}
