import Cluster
import Flags
import Kubectl
import Snapshots
import Tree

// Tab completion for kubectl. `current` is the unfinished word at the cursor, and `words` are the
// finished arguments before it. The caller filters the suggestions by `current`. `hasAttachedValue`
// is true inside `--flag=VALUE`, whose flag is then the last word.
extension Completer {
  /// The commands whose operands are names of one kind.
  private static let impliedKinds: [String: String] = [
    "logs": "pods", "exec": "pods", "attach": "pods", "port-forward": "pods", "debug": "pods",
    "top pod": "pods", "top node": "nodes", "drain": "nodes", "cordon": "nodes",
    "uncordon": "nodes", "certificate approve": "csr", "certificate deny": "csr",
    "create token": "serviceaccounts",
  ]

  /// The objects that the finished words of a kubectl command select.
  struct Target {
    var kinds: [String] = []
    var names: [String] = []
    /// Nil for all namespaces.
    var namespace: String?
  }

  mutating func kubectl(_ all: [String]) -> [Suggestion] {
    let words: [String] = Array(all.prefix { $0 != "--" })
    let flags: [FlagSpec] = Kubectl().flags(of: words)
    let parsed: PartialCommandLine = words.parsed(with: flags)
    var path: [String] = []
    var operands: [String] = Array(parsed.words.drop { $0 == "help" })
    while let word = operands.first, let next = subcommand(word, after: path) {
      path.append(next)
      operands.removeFirst()
    }
    let verb: String = path.joined(separator: " ")
    let target: Target = target(of: verb, operands, words)
    // The words after `--` are a command for a container.
    if words.count < all.count {
      let inside: Place? =
        verb == "exec" ? container(words.value(of: "-c", "--container"), of: target) : nil
      return command(all.dropFirst(words.count + 1), in: inside)
    }
    // Otherwise complete a flag's value, a flag, a subcommand or an operand.
    if let flag = parsed.flag { return values(of: flag.name, target) }
    if hasAttachedValue { return values(of: String((words.last ?? "").dropFirst(2)), target) }
    if current.hasPrefix("-") { return suggestions(for: flags) }
    let next: [String] = Kubectl().words(after: path)
    if !next.isEmpty { return operands.isEmpty ? next.suggested() : [] }
    return operand(of: verb, after: operands, target, words)
  }

  /// The namespace that a kubectl or helm line acts in.
  func namespace(of words: [String]) -> String {
    if let named = words.value(of: "-n", "--namespace") { return named }
    let name: String? =
      words.value(of: "--context") ?? kubeconfigs.compactMap { $0["current-context"]?.string }.first
    let context: Value? = entries("contexts").first { $0["name"]?.string == name }
    return context?["context"]?["namespace"]?.string ?? "default"
  }

  private func subcommand(_ word: String, after path: [String]) -> String? {
    // `top pods` and `create svc` use another name of the kind.
    let kind: Int? = path == ["top"] || path == ["create"] ? console.snapshot.kind(word) : nil
    let name: String = kind.map { world.api.type($0).resource.singular } ?? word
    return Kubectl().words(after: path).first { $0 == word || $0 == name }
  }

  private func target(of verb: String, _ operands: [String], _ words: [String]) -> Target {
    let isEverywhere: Bool = words.contains("-A") || words.contains("--all-namespaces")
    var target = Target(namespace: isEverywhere ? nil : namespace(of: words))
    let named: [String] = operands.filter { !$0.contains("=") && !$0.hasSuffix("-") }
    if let first = named.first, first.contains("/") {
      target.kinds = [String(first.prefix { $0 != "/" })]
      target.names = named.map { $0.after(last: "/") }
    } else if let kind = Self.impliedKinds[verb] {
      target.kinds = [kind]
      target.names = named
    } else {
      target.kinds = (named.first ?? "").split(separator: ",").map(String.init)
      target.names = Array(named.dropFirst())
    }
    return target
  }

  private func operand(
    of verb: String, after operands: [String], _ target: Target, _ words: [String]
  ) -> [Suggestion] {
    let isChosen: Bool =
      !target.names.isEmpty || words.contains("--all") || words.value(of: "-l", "--selector") != nil
    let names: [Suggestion] = records(Target(kinds: target.kinds, namespace: target.namespace))
      .prefix(500).map(\.name).suggested()
    switch verb {
    case "explain": return operands.isEmpty ? fieldPaths() : []
    case "cp", "kustomize": return files()
    case "config use-context", "config set-context", "config delete-context",
      "config rename-context", "config get-contexts":
      return values(of: "context", target)
    case "auth can-i": return operands.isEmpty ? values(of: "verb", target) : kinds()
    case "label" where isChosen: return labels(of: target) + (current.isEmpty ? [] : names)
    case "set selector" where isChosen:
      return labels(of: Target(kinds: ["pods"], namespace: target.namespace))
    case "set image" where isChosen:
      guard current.contains("=") else { return containers(of: target).map { ($0 + "=", "") } }
      return images(after: current.through(last: "="))
    case _ where Self.impliedKinds[verb] != nil: break
    case _ where ["api-", "config", "create", "run", "version"].contains(where: verb.hasPrefix):
      return []
    default: break
    }
    if current.contains("/") { return objects(in: target.namespace ?? "default") }
    return target.kinds.isEmpty ? kinds() : names
  }

  private func values(of flag: String, _ target: Target) -> [Suggestion] {
    switch flag {
    case "namespace": records(Target(kinds: ["namespaces"])).map(\.name).suggested()
    case "output": ["custom-columns=", "json", "jsonpath=", "name", "wide", "yaml"].suggested()
    case "dry-run": ["client", "none", "server"].suggested()
    case "filename", "kustomize", "kubeconfig", "from-file", "from-env-file", "patch-file", "cert",
      "key":
      files()
    case "selector", "labels": labels(of: target)
    case "pod-selector": labels(of: Target(kinds: ["pods"]))
    case "label-columns": labels(of: target, keysOnly: true)
    case "image": images()
    case "container", "containers", "target": containers(of: target).suggested()
    case "context", "cluster": entries(flag + "s").compactMap { $0["name"]?.string }.suggested()
    case "resource": kinds()
    case "verb":
      ["create", "delete", "get", "list", "patch", "update", "watch"]
        .suggested(after: current.through(last: ","))
    default: []
    }
  }

  private var kubeconfigs: [Value] {
    (session?.environment["KUBECONFIG"] ?? "~/.kube/config").split(separator: ":").prefix(8)
      .compactMap { document(at: String($0)) }
  }

  private func entries(_ section: String) -> [Value] {
    kubeconfigs.flatMap { $0[section]?.array ?? [] }
  }
}
