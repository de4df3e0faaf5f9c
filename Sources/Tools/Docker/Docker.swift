import Cluster
import Flags
import Resources

/// docker 28: words in, requests to a machine's engine, text out.
package struct Docker: Command {
  package let name = "docker"
  package let isInContainers = false

  static let verbs = containerVerbs + imageVerbs + networkVerbs + swarmVerbs + otherVerbs

  package init() {}

  package func words(after path: [String]) -> [String] {
    Self.verbs.flatMap { [$0.path] + $0.aliases }.words(after: path)
  }

  /// The flags that the command of a line takes.
  package func flags(of line: [String]) -> [FlagSpec] { Self.find(line)?.verb.flags ?? [] }

  package func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    var words = arguments[...]
    var host = ""
    while let word = words.first, word.hasPrefix("-") {
      words.removeFirst()
      switch word {
      case "-v", "--version":
        system.print("Docker version \(DockerVersion.client), build \(DockerVersion.commit)")
        return 0
      case "--help", "-h":
        system.print(DockerHelp.overview(system.context.language))
        return 0
      case "-D", "--debug", "--tls": break
      case "-H", "--host", "-c", "--context", "-l", "--log-level", "--config":
        guard let value = words.popFirst() else {
          let flag = word.hasPrefix("--") ? word : "'\(word.dropFirst())' in \(word)"
          throw Self.usage(
            "flag needs an argument: \(flag)", "docker [OPTIONS] COMMAND [ARG...]", "docker")
        }
        if word == "-H" || word == "--host" || word == "-c" || word == "--context" { host = value }
      default:
        if let value = word.value(of: "--host") ?? word.value(of: "--context") {
          host = value
          continue
        }
        throw Self.usage("unknown flag: \(word)", "docker [OPTIONS] COMMAND [ARG...]", "docker")
      }
    }
    guard let first = words.first, first != "help" else {
      system.print(DockerHelp.overview(system.context.language))
      return 0
    }
    guard let (verb, rest) = Self.find(Array(words)) else {
      return try group(Array(words), &system)
    }
    var client = DockerClient(system, host: host, input: input, verb: verb)
    defer { system = client.system }
    return try Self.carryOut(verb, rest, &client)
  }

  private static func carryOut(
    _ verb: any DockerVerb, _ words: [String], _ client: inout DockerClient
  ) throws(Halt) -> Int32 {
    let help = FlagSpec("help", nil, .bool)
    let flags: ParsedFlags
    do throws(FlagError) {
      flags = try FlagParser.parse(words, verb.flags + [help], stopsAtWord: verb.stopsAtWord)
    } catch {
      throw usage(error.message, "\(verb.title) \(verb.arguments)", verb.title)
    }
    if flags.bool("help") {
      client.system.print(DockerHelp.text(of: verb, client.system.context.language))
      return 0
    }
    if let problem = verb.count.problem(flags.positional.count, verb.title) {
      let advice = verb.count.isOpen ? "See" : "Run"
      throw .exit(
        1,
        "docker: \(problem)\n\nUsage:  \(verb.title) \(verb.arguments)\n\n\(advice) '\(verb.title) --help' for more information"
      )
    }
    return try verb.run(flags, &client)
  }

  private static func usage(_ problem: String, _ usage: String, _ title: String) -> Halt {
    .exit(125, "\(problem)\n\nUsage:  \(usage)\n\nRun '\(title) --help' for more information")
  }

  /// The command that a line names, by any of its names, and the words behind it.
  static func find(_ words: [String]) -> (verb: any DockerVerb, rest: [String])? {
    for length in [2, 1] where words.count >= length {
      let path = Array(words.prefix(length))
      if let verb = verbs.first(where: { $0.path == path || $0.aliases.contains(path) }) {
        return (verb, Array(words.dropFirst(length)))
      }
    }
    return nil
  }

  /// A word that only leads to commands (`docker network`), or one that is none.
  private func group(_ words: [String], _ system: inout System) throws(Halt) -> Int32 {
    let first = words[0]
    let below = DockerHelp.commands(below: first)
    guard !below.isEmpty else {
      throw .exit(
        1, "docker: unknown command: docker \(first)\n\nRun 'docker --help' for more information")
    }
    if words.count > 1, !words[1].hasPrefix("-") {
      throw .exit(
        1,
        "docker: unknown command: docker \(first) \(words[1])\n\nUsage:  docker \(first)\n\nRun 'docker \(first) --help' for more information"
      )
    }
    system.print(DockerHelp.group(first, system.context.language))
    return 0
  }
}

extension String {
  /// The value of `--name=value`; nil for any other word.
  fileprivate func value(of name: String) -> String? {
    hasPrefix(name + "=") ? String(dropFirst(name.count + 1)) : nil
  }
}

/// The versions that the model's client and engine say of themselves.
enum DockerVersion {
  static let client = "28.2.2"
  static let commit = "e6534b4"
  static let api = "1.50"
  static let buildx = "v0.24.0 d0e5e86c8b88ae4865040bc96917c338f4dd673c"
  static let buildKit = "v0.22.0"
}
