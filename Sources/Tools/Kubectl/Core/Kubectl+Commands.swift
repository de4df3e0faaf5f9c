import Cluster
import Flags
import Tree

extension Kubectl {
  static let verbs = readingVerbs + writingVerbs
  static let commands = CommandTree(
    verbs, paths: { [$0.path] }, aliases: \.aliases, groupAliases: ["svc": "service"])

  static func find(_ line: [String]) -> CommandTree<any Verb>.Match {
    commands.find(line) { $0?.allFlags ?? FlagSpec.global }
  }

  /// The commands in the order in which kubectl adds them, which is that of its suggestions.
  private static let order = [
    "create", "expose", "run", "set", "explain", "get", "edit", "delete", "rollout", "scale",
    "autoscale", "certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint",
    "describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth", "debug", "events",
    "diff", "apply", "patch", "replace", "wait", "kustomize", "label", "annotate", "completion",
    "alpha", "config", "plugin", "version", "api-versions", "api-resources", "options",
  ]

  /// `unknown command`, with the commands that look alike.
  static func unknown(_ word: String) -> Halt {
    let hint: String = commands.suggestions(for: word.lowercased(), among: order)
    return .failure("error: unknown command \(goQuoted(word)) for \"kubectl\"" + hint.dropLast())
  }
}
