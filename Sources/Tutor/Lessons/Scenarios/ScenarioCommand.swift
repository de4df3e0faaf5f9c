import Console
import Markdown

/// A command that a scenario's text tells the learner to run.
struct ScenarioCommand {
  let line: String
  /// True for a code block that is not marked as runnable, in a step that has runnable code. Such a
  /// block is often an alternative or an example.
  let isOptional: Bool

  /// The commands in a step's runnable code and in its shell code blocks, in order.
  static func all(in blocks: [Block], _ console: Console) -> [ScenarioCommand] {
    let isRunnable = { (block: Block) in block.actions.contains { $0.kind != .copy } }
    let hasRunnableCode: Bool = blocks.contains(where: isRunnable)
    return blocks.flatMap { block -> [ScenarioCommand] in
      guard block.isShell, !isRunnable(block), case .code(let lines) = block.content else {
        return console.commands(in: block.actions).map { Self(line: $0, isOptional: false) }
      }
      return console.commands(inLines: withoutOutput(lines)).map {
        Self(line: $0, isOptional: hasRunnableCode)
      }
    }
  }

  /// In a code block that shows `$` prompts, the other lines are output, unless they continue a
  /// command.
  private static func withoutOutput(_ lines: [String]) -> [String] {
    guard lines.contains(where: { $0.hasPrefix("$ ") }) else { return lines }
    var commands: [String] = []
    for line in lines {
      if line.hasPrefix("$ ") {
        commands.append(String(line.dropFirst(2)))
      } else if commands.last?.hasSuffix("\\") == true {
        commands.append(line)
      }
    }
    return commands
  }
}

extension Console {
  /// The commands that clicking a text's runnable code would enter, each with its continuation
  /// lines.
  package func commands(in actions: [CodeAction]) -> [String] {
    actions.filter { $0.kind != .copy }.flatMap { action in
      commands(
        inLines: action.line.split(separator: "\n", omittingEmptySubsequences: false).map(
          String.init))
    }
  }

  fileprivate func commands(inLines all: [String]) -> [String] {
    var commands: [String] = []
    var lines: ArraySlice<String> = all[...]
    while let first = lines.popFirst() {
      if first.trimmed.isEmpty || first.trimmed.hasPrefix("#") { continue }
      let command = PendingCommand.read(
        from: first, isWhole: { isWhole($0) }, nextLine: { lines.popFirst() })
      if command.isComplete { commands.append(command.text.trimmed) }
    }
    return commands
  }
}
