import ClientHelp
import Cluster
import Flags
import Getopt

/// `docker compose`: parses Compose's global flags and dispatches to a `ComposeCommand`.
struct ComposeVerb: DockerVerb {
  let path = ["compose"]
  let arguments = "[OPTIONS] COMMAND"
  let count = PositionalCount.any
  let stopsAtWord = true
  let flags: [FlagSpec] =
    [
      FlagSpec("file", "f", .stringArray), FlagSpec("project-name", "p"),
      FlagSpec("profile", nil, .stringArray), FlagSpec("env-file", nil, .stringArray),
    ]
    + FlagTables.docker["compose"].specs

  private static let commands = CommandTree(
    ComposeCommand.all, paths: { [[$0.name]] }, aliases: { $0.name == "config" ? ["convert"] : [] })

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if flags.bool("version") { return ComposeCommand.printVersion(flags, &docker) }
    var words = flags.positional
    if words.first == "help" { words = words.count > 1 ? [words[1], "--help"] : [] }
    guard let name = words.first else {
      docker.system.print(HelpPage(["docker", "compose"]).text(docker.system.context.language))
      return 0
    }
    if let limitation = ComposeLimitations.commands[name] {
      docker.system.report(limitation)
      return 1
    }
    guard var command = Self.commands[[name]] else {
      throw .failure("unknown docker command: \"compose \(name)\"")
    }
    if flags.bool("compatibility") { docker.report(flag: "compatibility") }
    if flags.bool("verbose") { docker.report(flag: "verbose") }
    if ["json", "quiet"].contains(flags.string("progress")) {
      docker.report(flag: "progress", value: flags.string("progress"))
    }
    command.global = flags
    return try command.run(Array(words.dropFirst()), &docker)
  }
}
