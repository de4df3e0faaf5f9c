import Cluster
import Resources

extension Illustrator {
  /// The selector after `-l` in the last command, if the framing's `selector` subject matches it.
  var typedSelector: Selector? {
    guard let subject = framing.subjects.first(where: { $0.kind == "selector" }),
      let words = console.endedLines.last?.text.split(separator: " ")
    else { return nil }
    let rest: String = words.drop { $0 != "-l" }.dropFirst().joined(separator: " ")
    let quote: Character? = rest.first.flatMap { "'\"".contains($0) ? $0 : nil }
    let text = String(rest.dropFirst(quote == nil ? 0 : 1).prefix { $0 != quote ?? " " })
    let isAboutPods: Bool = words.contains { ["pods", "pod", "po"].contains($0) }
    return isAboutPods && !text.isEmpty && subject.matches(text) ? try? .init(parsing: text) : nil
  }

  /// That selector, with arrows to the pods that it selects.
  func selectorCards(in namespace: String?) -> [Card] {
    guard let selector = typedSelector else { return [] }
    var card = Card(say("selector", "选择器"), selector.text, id: "Selector")
    let pods = world.api.store.tables[Catalog.pods].sorted(namespace: namespace ?? "default") {
      selector.matches($0.metadata.labels)
    }
    card.children = cards(of: pods) { self.card(of: $0).reached(by: "") }
    card.state = say("matches \(pods.count)", "匹配 \(pods.count) 个")
    return [card]
  }
}
