import GoTemplates
import Tree

/// The functions that docker adds to `--format` templates (`templates.go` in docker/cli).
struct DockerFunctions: TemplateFunctions, Sendable {
  private static let argumentCounts: [String: Int] = [
    "json": 1, "lower": 1, "upper": 1, "title": 1, "split": 2, "join": 2, "truncate": 2, "pad": 3,
  ]

  let names: Set<String> = Set(argumentCounts.keys)

  func call(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    try call.expect(Self.argumentCounts[call.name] ?? 0)
    let text: String = call[0].string ?? ""
    try call.engine.spend(text.utf8.count)
    func number(_ index: Int) -> Int { Int(max(0, call[index].integer ?? 0)) }
    switch call.name {
    case "json": return .string(try call.engine.tree(call[0]).json())
    case "lower": return .string(text.lowercased())
    case "upper": return .string(text.uppercased())
    case "title":
      let words: [Substring] = text.split(separator: " ", omittingEmptySubsequences: false)
      return .string(
        words.map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined(separator: " "))
    case "split":
      let parts: [Substring] = text.split(
        separator: call[1].string ?? "", omittingEmptySubsequences: false)
      return TemplateValue(items: parts.map { .string(String($0)) })
    case "join":
      let items: [String] = (call[0].items ?? []).compactMap(\.string)
      let separator: String = call[1].string ?? ""
      try call.engine.spend(items.count * separator.utf8.count)
      return .string(items.joined(separator: separator))
    case "truncate": return .string(String(text.prefix(number(1))))
    default:
      // `pad TEXT LEFT RIGHT`.
      if text.isEmpty { return .string(text) }
      try call.engine.spend(number(1))
      try call.engine.spend(number(2))
      return .string(
        String(repeating: " ", count: number(1)) + text + String(repeating: " ", count: number(2)))
    }
  }
}
