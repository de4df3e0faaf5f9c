import Cluster
import Resources
import Snapshots
import Why

// Draws the answer of `why` for the picture subject `cause`. `Illustrator` builds a picture's cards
// (one box for each thing) from `snapshot`, and its `framing` selects the details on them. An
// answer is a chain of reasons, each about a subject such as an object or a container.
extension Illustrator {
  /// Returns the cards on the chain of a `why` answer, from the symptom to the root cause.
  func causeCards(to question: [String]) -> [Card] {
    guard !snapshot.hidesCauses, let answer = snapshot.answer(to: question), answer.isCause
    else { return [] }
    var illustrator: Illustrator = self
    // Show the details that the root cause is about, such as labels for a wrong selector.
    illustrator.framing.facts.formUnion(answer.root.rule.settings.compactMap(\.fact))
    if case .container = answer.root.subject { illustrator.framing.facts.insert(.containers) }
    var path: [Card] = []
    add(answer.chain.map { illustrator.card(on: $0.subject) }, to: &path)
    let root: String = illustrator.card(on: answer.root.subject).id
    path[path.firstIndex { $0.id == root } ?? 0].cause = answer.root.sentence[language]
    // Add what the cause must be compared with: the nodes' capacity, or other pods' labels.
    let record: (any Record)? = Investigation(snapshot).record(of: answer.root.subject)
    let others = record.map { illustrator.cards(around: $0, kind: Catalog.services) } ?? []
    let isUnplaced: Bool = (record as? Object<Pod>)?.spec.nodeName == ""
    return Self.chain(path, .uses)
      + (isUnplaced ? machineCards(around: "")[...] : others.dropFirst())
  }

  private func card(on subject: Reason.Subject) -> Card {
    let record: (any Record)? = Investigation(snapshot).record(of: subject)
    if let service = record as? Object<Service> { return endpoints(of: service) }
    switch subject {
    case .container(let place), .request(let place): return card(at: place)
    case .command: return Card("", say("the command", "命令"))
    default: return record.map { card(of: $0) } ?? Card("", snapshot.arguments(for: subject) ?? "")
    }
  }
}

extension Setting {
  /// What a card must show for this setting to be visible.
  fileprivate var fact: Framing.Fact? {
    switch self {
    case .selector: .labels
    case .image: .images
    case .resource: .requests
    case .mount: .mounts
    default: nil
    }
  }
}
