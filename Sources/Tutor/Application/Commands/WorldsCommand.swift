import ArgumentParser
import Cluster
import Console
import Terminal
import Tree
import Typography

/// `kubestep worlds [NAME]`: the built-in worlds.
struct WorldsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "worlds", abstract: "The built-in worlds; with a name, its YAML to copy and edit.")

  @Argument(help: "A built-in world.") var name: String?
  @Option(help: "en or zh-Hans.") var lang: String?

  mutating func run() throws {
    let language = try Languages.chosen(lang)
    guard let name else {
      let profile = TerminalProfile.current()
      for world in Worlds.all {
        let lines = world.summary[language].wrapped(
          width: profile.isOutputTerminal ? profile.columns : 1000,
          indent: world.name.padded(to: 16), continuation: "".padded(to: 16))
        Output.write(lines.map { $0 + "\n" }.joined())
      }
      return
    }
    guard let setup = Worlds.named(name) else {
      let known = Worlds.all.map(\.name).joined(separator: ", ")
      throw Leave(status: 2, message: "kubestep: there is no world \(name); there are \(known)")
    }
    Output.write(setup.tree.yaml())
  }
}
