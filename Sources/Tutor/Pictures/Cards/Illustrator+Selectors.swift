import Cluster
import Resources
import Snapshots

// Draws the picture subject `selector`: the label selector of the last `kubectl get pods -l`. The
// `framing` lists a picture's subjects, and a card is the box of one thing in it.
extension Illustrator {
  /// The selector after `-l` in the last command, if the framing's `selector` subject matches it.
  var typedSelector: Selector? {
    let words = (snapshot.endedLines.last?.text ?? "").split(separator: " ")
    let rest = words.drop { !["pods", "pod", "po"].contains($0) }.drop { $0 != "-l" }.dropFirst()
    // The selector ends at its closing quote, or at the next space if it is unquoted.
    let quote: Character = rest.first?.prefix(1).first { "'\"".contains($0) } ?? " "
    let text = String(rest.joined(separator: " ").drop { $0 == quote }.prefix { $0 != quote })
    let isNamed: Bool = framing.subjects.contains { $0.kind == "selector" && $0.matches(text) }
    return isNamed && !text.isEmpty ? try? Selector(parsing: text) : nil
  }

  /// That selector, with arrows to the pods that it selects.
  func selectorCards(in namespace: String?) -> [Card] {
    guard let selector = typedSelector else { return [] }
    let pods = world.api.store.tables[Catalog.pods].sorted(namespace: namespace ?? "default")
      .filter { selector.matches($0.metadata.labels) }
    var card = Card(say("selector", "选择器"), selector.text, id: "Selector")
    card.children = cards(of: pods) { self.card(of: $0).reached(by: "", .selects) }
    return [card]
  }
}
