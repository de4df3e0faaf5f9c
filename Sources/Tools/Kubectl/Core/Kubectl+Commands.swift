import Cluster
import Flags
import Tree

extension Kubectl {
  static let verbs = readingVerbs + writingVerbs
  static let commands = CommandTree(
    verbs, paths: { [$0.path] }, aliases: \.aliases, groupAliases: ["svc": "service"])

  /// Finds the command that the arguments name.
  static func find(_ line: [String]) -> CommandTree<any Verb>.Match {
    commands.find(line) { $0?.allFlags ?? FlagSpec.global }
  }

  /// The commands in kubectl's registration order, which determines the order of suggestions.
  private static let order = [
    "create", "expose", "run", "set", "explain", "get", "edit", "delete", "rollout", "scale",
    "autoscale", "certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint",
    "describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth", "debug", "events",
    "diff", "apply", "patch", "replace", "wait", "kustomize", "label", "annotate", "completion",
    "alpha", "config", "plugin", "version", "api-versions", "api-resources", "options",
  ]

  /// Returns the `unknown command` error, with suggestions of similar commands.
  static func unknown(_ word: String) -> Halt {
    let hint: String = commands.suggestions(for: word.lowercased(), among: order)
    return .failure("error: unknown command \(goQuoted(word)) for \"kubectl\"" + hint.dropLast())
  }
}
