import Messages
import Narration
import Typography

/// Draws an overview as trees of text, marking what has changed since the previous one.
package struct MapText {
  /// An overview indexed by ID, because a namespace may hold 100,000 pods.
  private struct Index {
    let all: [Card]
    let cards: [String: Card]
    /// Keyed by the ID of their parent.
    let parts: [String: [Card]]
    /// Keyed by the ID of their source.
    let links: [String: [CardGraph.Link]]
    let hasCables: Bool

    init(_ overview: Overview) {
      all = overview.cards
      cards = Dictionary(overview.cards.map { ($0.id, $0) }) { first, _ in first }
      parts = Dictionary(grouping: overview.cards) { $0.enclosingID ?? "" }
      links = Dictionary(grouping: overview.links) { $0.from }
      hasCables = overview.links.contains { $0.kind == .joins }
    }
  }

  private let now: Index
  private let overview: Overview
  /// The overview that the previous `map` showed, if any.
  private let before: Index?
  private let language: Language
  private let isAccessible: Bool
  private let columns: Int
  /// The names of the topmost things to draw; empty for all.
  package var roots: [String] = []
  /// The kinds through which requests enter a cluster. Their tags are host names.
  private static let entrances: [String] = ["Ingress", "Gateway", "HTTPRoute"]
  private static let maxChildren = 300

  package init(
    now: Overview, before: Overview?, language: Language, isAccessible: Bool, columns: Int
  ) {
    self.now = Index(now)
    overview = now
    self.before = before.map { Index($0) }
    self.language = language
    self.isAccessible = isAccessible
    self.columns = columns
  }

  package var text: TintedText {
    var text: TintedText = ""
    for card in now.all
    where card.enclosingID == nil && (roots.isEmpty || roots.contains(card.name)) {
      text.append(lines(card, prefix: "", branch: "", depth: 0))
    }
    for card in before?.all ?? [] where now.cards[card.id] == nil {
      text.append(line(card, "", "", Text("gone", "已消失")[language]))
    }
    return text
  }

  /// Describes how a card has changed since the previous map; nil if it has not.
  private func changeNote(of card: Card) -> String? {
    guard let before else { return nil }
    guard let old = before.cards[card.id] else { return Text("new", "新增")[language] }
    let was = { (text: String) in Text("was \(text)", "原为 \(text)")[language] }
    if old.state != card.state { return was(old.state) }
    // The selectors decide which labels are shown; only changes of those labels count.
    let labels =
      card.kind == "Pod"
      ? (old.listing?.labels.tags(overview.selectorKeys) ?? []).joined(separator: ",")
      : old.tagsText
    if labels != card.tagsText {
      return labels.isEmpty ? Text("had no such label", "原来没有这个标签")[language] : was(labels)
    }
    if old.enclosingID != card.enclosingID {
      let owner = old.enclosingID.flatMap { before.cards[$0] }?.name
      return owner.map { Text("was part of \($0)", "原属于 \($0)")[language] }
        ?? Text("had no owner", "原来没有属主")[language]
    }
    if old.node != card.node { return was(old.node.map { "@" + $0 } ?? "-") }
    return now.links[card.id] == before.links[card.id]
      ? nil : Text("changed", "有变化")[language]
  }

  private func lines(
    _ card: Card, prefix: String, branch: String, depth: Int
  ) -> TintedText {
    var text = line(card, prefix, branch, changeNote(of: card))
    let parts = now.parts[card.id] ?? []
    let rail: String = branch.hasPrefix("└") ? "   " : "│  "
    let inner = depth == 0 ? prefix : prefix + rail
    for (index, part) in parts.enumerated() {
      guard index < Self.maxChildren else {
        let rest = parts.count - index
        text.append(inner + Text("… and \(rest) more\n", "……另有 \(rest) 个\n")[language], .faint)
        break
      }
      text.append(
        lines(
          part, prefix: inner, branch: index == parts.count - 1 ? "└─ " : "├─ ",
          depth: depth + 1))
    }
    return text
  }

  private func line(
    _ card: Card, _ prefix: String, _ branch: String, _ changeNote: String?
  ) -> TintedText {
    if isAccessible { return "\(sentence(card, changeNote))\n" }
    let head = prefix + branch
    let tail = changeNote.map { "  ◂ " + $0 } ?? ""
    let text: TintedText = "\(head, .faint)\(description(card))\(tail, .changed)"
    // Continue the tree's lines, to the next sibling and to the children, beside a wrapped row.
    let rail: String = branch.hasPrefix("└") ? "   " : "│  "
    let toSibling = branch.isEmpty ? "" : rail
    let indent = prefix + toSibling + (now.parts[card.id] == nil ? "    " : "│   ")
    let rows: [String] = text.plain.folded(width: columns, continuation: indent)
    let parts: [String] =
      rows.prefix(1) + rows.dropFirst().map { String($0.dropFirst(indent.count)) }
    return text.laidOut(asPieces: parts).enumerated().map { index, part -> TintedText in
      index == 0 ? part : "\(indent, .faint)\(part)"
    }.asLines
  }

  private func description(_ card: Card) -> TintedText {
    var words: [TintedText] = []
    func add(_ text: String, _ health: Health? = nil) {
      words.append(TintedText(text, health.map(Tint.health)))
    }
    add([card.kind, card.name].filter { !$0.isEmpty }.joined(separator: " "))
    // Say "not ready" in words, so that color is not the only sign of it.
    let isUnready: Bool = card.state == "Running" && card.health == .pending
    add(card.state + (isUnready ? Text(", not ready", "，未就绪")[language] : ""), card.health)
    if card.kind == "Pod", !now.hasCables {
      add(card.node.map { "@" + $0 } ?? Text("no node yet", "未调度")[language])
    }
    add(card.tagsText)
    let links = now.links[card.id] ?? []
    let ends = links.map(\.to)
    let reach: Health? = ends.contains { now.cards[$0] != nil } ? nil : .down
    if links.first?.kind == .joins {
      add("── " + ends.joined(separator: ", "))
    } else if card.kind == "Service", card.tagsText.isEmpty {
      add(Text("selects nothing", "没有选择算符")[language])
    } else if card.kind == "Service" {
      add("→ " + names(ends), reach)
    } else if links.first?.kind == .routes {
      add("→ " + services(ends), reach)
    }
    return words.concatenated(by: "  ")
  }

  private func names(_ ids: [String]) -> String {
    ids.isEmpty
      ? Text("no pod", "没有 Pod")[language]
      : ids.compactMap { now.cards[$0]?.name }.joined(separator: ", ")
  }

  /// Lists the Services among `ids` that exist.
  private func services(_ ids: [String]) -> String {
    let found = ids.compactMap { now.cards[$0]?.name }
    return found.isEmpty
      ? Text("no Service", "没有 Service")[language] : found.joined(separator: ", ")
  }

  // MARK: For screen readers

  private func sentence(_ card: Card, _ changeNote: String?) -> String {
    let isEnglish = language == .english
    var parts: [String] = []
    if let changeNote { parts.append(changeNote) }
    if !card.state.isEmpty { parts.append(card.state) }
    if let place = card.node { parts.append(Text("on \(place)", "在 \(place) 上")[language]) }
    if let parent = card.enclosingID {
      let name = now.cards[parent].map {
        [$0.kind, $0.name].filter { !$0.isEmpty }.joined(separator: " ")
      }
      parts.append(Text("part of \(name ?? parent)", "属于 \(name ?? parent)")[language])
    }
    if card.kind == "Container" {
      parts.append(Text("image and ports \(card.tagsText)", "镜像与端口 \(card.tagsText)")[language])
    } else if !card.tagsText.isEmpty, Self.entrances.contains(card.kind) {
      parts.append(Text("for \(card.tagsText)", "用于 \(card.tagsText)")[language])
    } else if !card.tagsText.isEmpty {
      let selects = card.kind != "Pod"
      parts.append(
        selects
          ? Text("selects \(card.tagsText)", "选择 \(card.tagsText)")[language]
          : Text("labels \(card.tagsText)", "标签 \(card.tagsText)")[language])
    }
    let ends = now.links[card.id] ?? []
    if ends.first?.kind == .joins {
      let other = ends.map(\.to).joined(separator: ", ")
      parts.append(Text("link to \(other)", "网线通向 \(other)")[language])
    } else if ends.first?.kind == .routes {
      let other = services(ends.map(\.to))
      parts.append(Text("leads to \(other)", "通向 \(other)")[language])
    } else if card.kind == "Service", !card.tagsText.isEmpty {
      parts.append(Text("that is \(names(ends.map(\.to)))", "即 \(names(ends.map(\.to)))")[language])
    }
    let name = [card.kind, card.name].filter { !$0.isEmpty }.joined(separator: " ")
    if parts.isEmpty { return name + (isEnglish ? "." : "。") }
    return name + (isEnglish ? ": " : "：") + parts.joined(separator: isEnglish ? ", " : "，")
      + (isEnglish ? "." : "。")
  }
}

extension Card {
  fileprivate var tagsText: String { facts.map(\.text).joined(separator: ",") }
  fileprivate var node: String? { listing?.node }
}
