import ClientHelp
import Cluster
import Flags
import Getopt
import Tree

/// The Docker 28 command-line client. It finds the `DockerVerb` that the arguments name, parses the
/// verb's flags and runs it.
package struct Docker: Command, DocumentedClient {
  package let name = "docker"
  package let isInContainers = false

  static let verbs = containerVerbs + imageVerbs + networkVerbs + swarmVerbs + otherVerbs
  private static let commands = CommandTree(verbs) { [$0.path] + $0.aliases }

  package init() {}

  package func words(after path: [String]) -> [String] { Self.commands.words(after: path) }

  /// The simulated flags of the subcommand that `line` names.
  package func flags(of line: [String]) -> [FlagSpec] { Self.find(line)?.verb.help.flags ?? [] }

  package func helpPage(_ path: [String]) -> HelpPage {
    let verb: (any DockerVerb)? =
      ComposeCommand.all.first { $0.path == path } ?? Self.find(path)?.verb
    if let verb, !(verb is ComposeVerb) { return verb.help }
    var page = HelpPage([name] + path)
    if verb == nil, let group = path.first { page.commands = Self.commands(below: group) }
    return page
  }

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let global: ParsedFlags
    do throws(FlagError) {
      global = try FlagParser.parse(arguments, Self.globalFlags, stopsAtWord: true)
    } catch { throw Self.usage(error.message, "docker [OPTIONS] COMMAND [ARG...]", "docker") }
    if global.bool("version") {
      system.print("Docker version \(DockerVersion.client), build \(DockerVersion.commit)")
      return 0
    }
    for name in global.order where name == "config" || name.hasPrefix("tls") {
      system.report(DockerLimitations.flag(name, of: "docker"))
    }
    var commandLine = global.positional
    if commandLine.first == "help" {
      commandLine = commandLine.count > 1 ? commandLine.dropFirst() + ["--help"] : []
    }
    guard !commandLine.isEmpty, !global.bool("help") else {
      system.print(HelpPage([name]).text(system.context.language))
      return 0
    }
    guard let (verb, rest) = Self.find(commandLine) else {
      return try runGroupOrUnknown(commandLine, &system)
    }
    let host = global.string(global.isSet("host") ? "host" : "context")
    if !global.isSet("host"), !host.isEmpty, host != "default" {
      throw .failure(
        "Failed to initialize: unable to resolve docker endpoint: context \"\(host)\": context not found"
      )
    }
    var client = DockerClient(system, host: host, input: input, verb: verb)
    defer { system = client.system }
    let status: Int32 = try Self.execute(verb, rest, &client)
    if status == 0 { client.system.reasons = [] }
    return status
  }

  private static let globalFlags: [FlagSpec] = FlagTables.docker["docker"].specs

  /// Parses and validates a verb's arguments, reports the flags that are not simulated, and runs
  /// it.
  private static func execute(
    _ verb: any DockerVerb, _ arguments: [String], _ client: inout DockerClient
  ) throws(Halt) -> Int32 {
    let unsimulated = verb.unsimulatedFlags
    let specs = verb.flags + unsimulated + [FlagSpec("help", "h", .bool)]
    let flags: ParsedFlags
    do throws(FlagError) {
      flags = try FlagParser.parse(arguments, specs, stopsAtWord: verb.stopsAtWord)
    } catch {
      throw usage(error.message, "\(verb.title) \(verb.arguments)", verb.title)
    }
    if flags.bool("help") {
      // Compose lists its own commands when it is given none.
      if verb is ComposeVerb { return try verb.run(ParsedFlags([]), &client) }
      client.system.print(verb.help.text(client.system.context.language))
      return 0
    }
    if let problem = verb.count.problem(flags.positional.count, verb.title) {
      let advice = verb.count.isOpen ? "See" : "Run"
      throw .exit(
        1,
        "docker: \(problem)\n\nUsage:  \(verb.title) \(verb.arguments)\n\n\(advice) '\(verb.title) --help' for more information"
      )
    }
    for flag in unsimulated
    where flags.isSet(flag.name) && !verb.ineffectiveFlags.contains(flag.name) {
      let value = flags.string(flag.name)
      // These values ask for what the simulator does anyway, so they need no note.
      let isDefault =
        flag.name == "platform" && ["linux", "linux/amd64", "linux/x86_64"].contains(value)
        || flag.name == "disable-content-trust" && flags.bool(flag.name)
        || flag.name == "log-driver" && value == "json-file"
      if !isDefault { client.report(flag: flag.name, value: flag.name == "platform" ? value : nil) }
    }
    return try verb.run(flags, &client)
  }

  /// A flag error, followed by the usage line. Docker exits with code 125 for these.
  static func usage(_ problem: String, _ usage: String, _ title: String) -> Halt {
    .exit(125, "\(problem)\n\nUsage:  \(usage)\n\nRun '\(title) --help' for more information")
  }

  /// Finds the subcommand that `words` start with, by its name or an alias. `rest` is its
  /// arguments.
  static func find(_ words: [String]) -> (verb: any DockerVerb, rest: [String])? {
    let found = commands.match(words)
    if let verb = found.command { return (verb, found.arguments) }
    // `docker builder` is an alias of the Buildx plugin.
    return words.first == "builder" ? find(["buildx"] + words.dropFirst()) : nil
  }

  /// Handles a command line that names no verb. It prints the help of a command group such as
  /// `docker network`, a note for a real command that is not simulated, or an error.
  private func runGroupOrUnknown(_ words: [String], _ system: inout System) throws(Halt) -> Int32 {
    let first = words[0]
    let subcommands = Self.commands(below: first)
    let table = DockerLimitations.commands
    let path = words.prefix(2).joined(separator: " ")
    let groupRow = table.rows.lazy.flatMap(\.names).first { $0.hasPrefix(first + " ") }
    let namesCommand = words.count > 1 && !words[1].hasPrefix("-")
    if let limitation = table[first]
      ?? table[path.replacing("builder ", with: "buildx "), shownAs: path]
      ?? (subcommands.isEmpty && !namesCommand
        ? groupRow.flatMap { table[$0, shownAs: first] } : nil)
    {
      system.report(limitation)
      return 1
    }
    guard !subcommands.isEmpty || groupRow != nil else {
      throw .exit(
        1, "docker: unknown command: docker \(first)\n\nRun 'docker --help' for more information")
    }
    if namesCommand {
      throw .exit(
        1,
        "docker: unknown command: docker \(first) \(words[1])\n\nUsage:  docker \(first)\n\nRun 'docker \(first) --help' for more information"
      )
    }
    var page = HelpPage([name, first])
    page.commands = subcommands
    system.print(page.text(system.context.language))
    return 0
  }
}

/// The versions that the simulated client and engine report.
enum DockerVersion {
  static let client = "28.2.2"
  static let commit = "e6534b4"
  static let api = "1.50"
  static let buildx = "v0.24.0 d0e5e86c8b88ae4865040bc96917c338f4dd673c"
  static let buildKit = "v0.22.0"
}
