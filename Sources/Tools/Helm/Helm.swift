import ClientHelp
import Cluster
import Flags
import Resources
import Tree

/// Helm 4: renders charts and keeps track of their releases.
package struct Helm: Command {
  package let name: String = "helm"
  package let isInContainers: Bool = false

  /// `chartVerbs` is in `Charts`.
  static let verbs: [any HelmVerb] = releaseVerbs + chartVerbs
  /// Other names of the commands that only group others.
  private static let groupAliases: [String: String] = [
    "dep": "dependency", "dependencies": "dependency", "inspect": "show",
  ]

  package init() {}

  package func words(after path: [String]) -> [String] { Self.verbs.map(\.path).words(after: path) }

  /// The flags that the command of a line takes.
  package func flags(of line: [String]) -> [FlagSpec] {
    let (path, verb, _) = Self.find(line)
    return HelpPage([name] + path, flags: verb?.allFlags ?? HelmFlags.global).flags
  }

  /// True when the next argument after these words is the name of an existing release.
  package func expectsRelease(after words: [String]) -> Bool {
    let (_, verb, rest) = Self.find(words)
    return rest.isEmpty && verb?.usage.contains("RELEASE") == true
  }

  /// The releases that Secrets with these sorted names belong to.
  package static func releases(amongSecrets names: [String]) -> [String] {
    names.filter { $0.hasPrefix(HelmRelease.secretPrefix) }.reduce(into: []) { found, secret in
      let name: String = secret.dropFirst(HelmRelease.secretPrefix.count).split(separator: ".")
        .dropLast().joined(separator: ".")
      if !found.contains(name) { found.append(name) }
    }
  }

  package func run(_ arguments: [String], input: String, _ system: inout System) throws(Halt)
    -> Int32
  {
    let (path, verb, words) = Self.find(arguments)
    guard let verb else { return try runGroup(path, words, &system) }
    let flags: ParsedFlags = try Self.parse(words, verb.allFlags)
    if flags.bool("help") {
      HelmHelp.print(path, &system)
      return 0
    }
    try verb.checkArgumentCount(flags.positional.count)
    if HelmLimitations.report(flags, &system) { return 1 }
    return try verb.run(flags, input: input, &system)
  }

  /// A line that names no complete command.
  private func runGroup(_ path: [String], _ words: [String], _ system: inout System) throws(Halt)
    -> Int32
  {
    let rest: [String] = PartialCommandLine(words, HelmFlags.global).words
    let asksHelp: Bool = path.isEmpty && rest.first == "help"
    if let limitation = HelmLimitations.command(asksHelp ? Array(rest.dropFirst()) : path + rest) {
      system.report(limitation)
      return 1
    }
    if path.isEmpty, !asksHelp, let word = rest.first {
      let similar: [String] = self.words(after: []).filter {
        $0.hasPrefix(word) || EditDistance.between($0, word) <= 2
      }
      let hint: String =
        similar.isEmpty ? "" : "\n\nDid you mean this?\n" + similar.map { "\t\($0)\n" }.joined()
      throw .helm(
        "unknown command \(goQuoted(word)) for \"helm\"\(hint)\nRun 'helm --help' for usage.")
    }
    _ = try Self.parse(words, HelmFlags.global)
    HelmHelp.print(asksHelp ? Self.find(Array(rest.dropFirst())).path : path, &system)
    return 0
  }

  private static func parse(_ words: [String], _ specs: [FlagSpec]) throws(Halt) -> ParsedFlags {
    do throws(FlagError) { return try FlagParser.parse(words, specs) } catch {
      throw .helm(error.message)
    }
  }

  /// Takes the command's words out of a line; flags may stand before and between them.
  private static func find(_ line: [String]) -> (
    path: [String], verb: (any HelmVerb)?, words: [String]
  ) {
    var (path, words): ([String], [String]) = ([], line)
    while let index = firstArgument(in: words) {
      let word: String = words[index]
      let below: [any HelmVerb] = verbs.filter { $0.path.starts(with: path) }
      if let verb = below.first(where: {
        $0.path.count == path.count + 1 && ($0.path.last == word || $0.aliases.contains(word))
      }) {
        words.remove(at: index)
        return (verb.path, verb, words)
      }
      let group: [String] = path + [groupAliases[word] ?? word]
      guard below.contains(where: { $0.path.starts(with: group) }) else { break }
      words.remove(at: index)
      path = group
    }
    return (path, nil, words)
  }

  /// As in Cobra, an unknown flag in front of the command is assumed to have a value.
  private static func firstArgument(in words: [String]) -> Int? {
    var index: Int = 0
    while index < words.count, words[index] != "--" {
      let word: String = words[index]
      guard word.hasPrefix("-") else { return index }
      let isSwitch: Bool =
        word == "-h" || HelmFlags.global.contains { $0.kind == .bool && word == "--" + $0.name }
      let hasValue: Bool = word.contains("=") || !word.hasPrefix("--") && word.count != 2
      index += isSwitch || hasValue ? 1 : 2
    }
    return nil
  }
}
