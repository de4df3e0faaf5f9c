import AppSupport
import ArgumentParser
import Cluster
import Console
import Messages
import Terminal
import Tree
import Typography

/// `kubestep worlds [NAME]`: the built-in worlds.
struct WorldsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "worlds",
    abstract: localized("List the built-in worlds, or print one as YAML.", "列出内置环境，或输出某个环境的 YAML。"),
    discussion: localized(
      "A world defines the machines and the cluster that a session starts with. To customize one, save its YAML, edit it, and pass the file to kubestep sandbox --world.",
      "环境定义了会话开始时的机器和集群。如需定制，保存并修改其 YAML，再把文件传给 kubestep sandbox --world。"))

  @Argument(help: .localized("The world to print.", "要输出的环境。")) var name: String?
  @Option(help: .language) var lang: String?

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
      throw ExitError(unknown: Text("world", "环境"), name, choices: Worlds.all.map(\.name))
    }
    Output.write(setup.tree.yaml())
  }
}
