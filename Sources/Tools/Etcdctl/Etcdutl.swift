import ClientHelp
import Cluster
import Flags
import Tree

/// etcdutl 3.5, which inspects and restores snapshots without contacting a member.
package struct Etcdutl: Command, DocumentedClient {
  package let name = "etcdutl"
  package var isInContainers: Bool { false }

  private let commands: [any EtcdCommand] = [
    SnapshotStatusCommand(isDeprecated: false), SnapshotRestoreCommand(isDeprecated: false),
  ]

  package init() {}

  package func helpPage(_ path: [String]) -> HelpPage {
    if let command = commands.first(where: { $0.path == path }) {
      return command.help(inherits: false)
    }
    var page = HelpPage([name])
    page.commands = commands.map { ($0.path.joined(separator: " "), ["etcdctl"] + $0.path) }
    return page
  }

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let words: [String] = PartialCommandLine(
      arguments, EtcdFlags.global + commands.flatMap(\.flags)
    ).words
    guard let command = CommandTree(commands, paths: { [$0.path] }).match(words).command else {
      if let limitation = EtcdLimitations.command(words, of: name) {
        system.report(limitation)
        return 1
      }
      system.print(helpPage([]).text(system.context.language))
      return [[], ["help"], ["snapshot"]].contains(words) ? 0 : 1
    }
    let flags = try EtcdFlags(arguments, for: command)
    if flags.has("help") {
      let text: String = command.help(inherits: false).text(system.context.language)
      system.print(text.replacing("etcdctl", with: name))
      return 0
    }
    for limitation in flags.limitations { system.report(limitation) }
    return try command.run(flags, input: input.text, &system)
  }
}
