import Patterns

/// A `rewrite name` rule (plugin/rewrite/name.go).
package struct CorefileRewrite: Sendable {
  private enum Match: Sendable {
    case exact, prefix, suffix, substring
    case regex(Regex)
  }

  private let match: Match
  private let from: String
  private let to: String
  /// True when later rules apply after this one has matched.
  package let continues: Bool
  /// True when records in the response get the name that the client asked for.
  package let rewritesAnswers: Bool

  /// Nil for a valid rule that rewrites something other than the name.
  init?(_ directive: CorefileDirective) throws(CorefileError) {
    var words = (directive.arguments + directive.block.flatMap { [$0.name] + $0.arguments })[...]
    continues = words.first == "continue"
    if continues || words.first == "stop" { words.removeFirst() }
    guard let field = words.popFirst() else {
      throw CorefileError(text: "plugin/rewrite: no rule type specified for rewrite")
    }
    if ["type", "class", "edns0", "ttl", "cname", "rcode"].contains(field) { return nil }
    guard field == "name" else {
      throw CorefileError(text: "plugin/rewrite: invalid rule type \"\(field)\"")
    }
    guard words.count >= 2 else {
      throw CorefileError(text: "plugin/rewrite: too few arguments for a name rule")
    }
    let kind = words.count > 2 ? words.removeFirst() : "exact"
    let from = words.removeFirst()
    let to = words.removeFirst()
    switch kind {
    case "exact": match = .exact
    case "prefix": match = .prefix
    case "suffix": match = .suffix
    case "substring": match = .substring
    case "regex":
      guard let regex = try? Regex(from, .perl) else {
        throw CorefileError(text: "plugin/rewrite: invalid regex pattern in a name rule: \(from)")
      }
      match = .regex(regex)
    default:
      throw CorefileError(
        text:
          "plugin/rewrite: name rule supports only exact, prefix, suffix, substring, and regex name matching, received: \(kind)"
      )
    }
    let isAnchored = kind == "exact" || kind == "suffix"
    self.from = isAnchored ? Corefile.zone(from) + "." : from
    self.to = isAnchored ? Corefile.zone(to) + "." : to
    rewritesAnswers = kind == "exact" || words.first == "answer"
  }

  /// The rewritten name, or nil if the rule does not match. Neither name has a trailing dot.
  package func apply(to name: String) -> String? {
    let name = name + "."
    var result: String?
    switch match {
    case .exact: if name == from { result = to }
    case .prefix: if name.hasPrefix(from) { result = to + name.dropFirst(from.count) }
    case .suffix: if name.hasSuffix(from) { result = name.dropLast(from.count) + to }
    case .substring: if name.contains(from) { result = name.replacing(from, with: to) }
    case .regex(let regex):
      result = regex.captures(in: name)?.enumerated().reduce(to) {
        $0.replacing("{\($1.offset)}", with: $1.element)
      }
    }
    // A longer name is not valid in DNS.
    return result.map { Corefile.zone(String($0.prefix(253))) }
  }
}
