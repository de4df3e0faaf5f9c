import Files
import Servers

/// The interpreters that read their standard input when they are given no program.
package enum InterpreterPrompt {
  private static let others: [String: String] = [
    "irb": "irb(main):001> ", "jshell": "jshell> ", "perl": "  DB<1> ", "php -a": "php > ",
  ]

  /// Returns the interactive prompt for a command line. Returns nil if the command is not such an
  /// interpreter, or if it names a script to run.
  package static func text(of words: [String]) -> String? {
    guard let name = words.first, words.count < 4 else { return nil }
    guard Servers.isInterpreter(name) else {
      return others[([FilePath.split(name).name] + words.dropFirst()).joined(separator: " ")]
    }
    guard words.dropFirst().allSatisfy(["-", "-i", "-q", "-u"].contains) else { return nil }
    return Servers.isNode(name) ? "> " : ">>> "
  }
}
