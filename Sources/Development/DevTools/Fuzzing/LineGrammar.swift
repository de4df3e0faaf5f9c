/// Generates plausible kubectl and tutor command lines from a small grammar.
struct LineGrammar {
  static let verbs: [String] = EmbeddedFiles.lines("verbs.txt")
  static let kinds = [
    "pods", "po", "deploy", "deployments.apps", "rs", "rc", "svc", "ns", "nodes", "cm", "secret",
    "sa", "events", "all", "foo", "pods,svc", "jobs",
  ]
  static let names = [
    "web", "web-1", "nginx", "node-1", "default", "nosuch", "Bad_Name", "", "a/b", "pod/web",
    "deploy/web",
  ]
  static let flags: [String] = EmbeddedFiles.lines("flags.txt")
  static let prompt: [String] = EmbeddedFiles.lines("prompt.txt")

  static func line(_ mutator: inout Mutator) -> String {
    if mutator.below(3) == 0 { return mutator.pick(prompt) }
    var words = ["kubectl", mutator.pick(verbs)]
    for _ in 0..<mutator.below(3) {
      words.append(mutator.pick(mutator.below(2) == 0 ? kinds : names))
    }
    for _ in 0..<mutator.below(4) { words.append(mutator.pick(flags)) }
    return words.joined(separator: " ")
  }
}
