import Cluster
import Narration
import Snapshots

// Adds the *stage* to the web page's picture: the context, such as nodes and workloads, that stays
// around what the picture is about. A card is the box of one thing. A `Framing` lists the subjects
// to draw, and `plain` turns off their details. `stage.latest` and `stage.earlier` are what the
// learner's last and earlier commands created or broke, and `stage.goal` has the requests that a
// task's checks send.
extension Illustrator {
  /// True if the learner has a workload, a Service or a container.
  package var hasWorkloads: Bool { !recentCards.isEmpty }

  /// Adds the stage to a picture. Cards that only the stage contributes are marked as backdrop.
  func addStage(to graph: inout CardGraph) {
    var plain: Illustrator = self
    plain.framing = Framing(words: ["plain"])
    for card in plain.existingCards(of: stage.latest) where graph.cards[card.id] == nil {
      graph.add(card)
    }
    let hasSubject: Bool = !graph.order.isEmpty
    let subjects: [Framing.Subject] = stage.subjects ?? defaultStage(around: graph)
    // Requests that the learner or the step sent take precedence over the stage's.
    if !graph.links.contains(where: { $0.traffic != nil }), snapshot.traceWalk == nil {
      for card in requestCards(onStage: subjects) { graph.add(card) }
    }
    plain.framing.subjects = subjects.filter { !$0.sendsRequest }
    for var tree in plain.namedCards + plain.existingCards(of: stage.earlier) {
      tree.update { card in
        card.isNamed = false
        card.parts.removeAll { $0.kind == "layer" }
        // The learner must find the fault, so remove everything that would point to it.
        if stage.hidesCauses {
          card.children.removeAll { $0.state == missingState || $0.id == Card.absenceID }
          // Nodes and pods keep their state, because that is the symptom.
          if !["Node ", "Host ", "Pod "].contains(where: card.id.hasPrefix) {
            card.health = nil
            card.state = ""
            card.facts = []
          }
        }
        // Nodes that no lesson has asked for are only context, even without a subject.
        if stage.subjects == nil, card.id.hasPrefix("Node ") { card.isBackdrop = true }
        // Beside a subject, the stage loses its arrow labels and all details except problems.
        guard hasSubject else { return }
        card.isBackdrop = true
        card.arrow = card.arrow.map { _ in "" }
        card.facts.removeAll { $0.tone != .mismatch }
      }
      graph.add(tree)
    }
    if graph.order.isEmpty { for card in plain.emptyMachines(for: framing) { graph.add(card) } }
  }

  /// Returns the requests to draw: those of an unmet goal, else the stage's own, else those of a
  /// met goal.
  private func requestCards(onStage subjects: [Framing.Subject]) -> [Card] {
    let goal: [Card] = stage.goal.map { cards(of: $0.requests, verdict: $0.isMet) } ?? []
    if stage.goal?.isMet == false { return goal }
    let staged: [Card] = pickedStreamCards + subjects.filter(\.sendsRequest).flatMap(cards(named:))
    return staged.isEmpty ? goal : staged
  }

  /// Returns the machines on which subjects will appear, for a picture that is still empty. The
  /// Docker host is a placeholder, because its engine starts with the first command.
  private func emptyMachines(for picture: Framing) -> [Card] {
    let docker: [String] = ["host", "hosts", "container", "image", "network", "volume"]
    guard (picture.subjects + framing.subjects).contains(where: { docker.contains($0.kind) }) else {
      return cards(named: .init("nodes"))
    }
    return [Card("", Place.workstationName, id: "Host " + Place.workstationName)]
  }

  private func defaultStage(around graph: CardGraph) -> [Framing.Subject] {
    // A laboratory is a world with machines but no cluster.
    guard !world.isLaboratory else { return [.init("hosts")] }
    let hosts: [String] = world.dockers.filter { !$0.containers.isEmpty }.map { "host/" + $0.host }
    let isAboutDocker: Bool = !hosts.isEmpty || graph.order.contains { $0.hasPrefix("Image ") }
    let nodes: [String] = isAboutDocker && records(named: .init("pods")).isEmpty ? [] : ["nodes"]
    let kinds: [String] = ["deploy", "sts", "ds", "cronjob", "job", "svc", "ingress"]
    return (nodes + hosts + kinds).map(Framing.Subject.init)
  }

  /// Returns the cards of the subjects that still exist. With more than three subjects, their
  /// children are omitted.
  private func existingCards(of subjects: [VisibleChange.Subject]) -> [Card] {
    subjects.compactMap { (subject: VisibleChange.Subject) -> Card? in
      let trees: [Card] = cards(of: subject)
      let id: String = id(of: subject)
      guard var card = trees.flatMap(\.all).first(where: { $0.id == id }) ?? trees.first,
        card.state != missingState, !subject.name.isEmpty
      else { return nil }
      if subjects.count > 3 { card.children = [] }
      return card
    }
  }
}
