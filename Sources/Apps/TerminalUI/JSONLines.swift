import Console
import Driver
import Lessons
import Snapshots
import Terminal
import Tree

/// Implements `sandbox --json`, which prints one JSON object for each command as soon as it ends.
@MainActor
package enum JSONLines {
  /// Runs the lines, or standard input if there are none. Returns the last exit code.
  package static func run(_ lines: [String], _ driver: TerminalDriver) -> Int32 {
    for line in lines { runAndPrint(line, driver) }
    if lines.isEmpty {
      let reader = PlainReader()
      while case .line(let first) = reader.readLine(prompt: "") {
        let command = PendingCommand.read(
          from: first,
          isWhole: { driver.session.isWhole($0) || driver.session.question(in: $0) != nil },
          nextLine: { if case .line(let next) = reader.readLine(prompt: "") { next } else { nil } })
        runAndPrint(command.text, driver)
      }
    }
    return driver.end()
  }

  private static func runAndPrint(_ line: String, _ driver: TerminalDriver) {
    var outcome = Outcome()
    driver.frontEnd.sink = { span in
      switch span.style {
      case .limitation: outcome.notes.append(String(span.text.dropLast()))
      case .error: outcome.err += span.text
      default: outcome.out += span.text
      }
    }
    let exit: Int32 = driver.runCommand(in: line, opensCourse: false) ?? driver.take(line)
    var object: Value = [
      "line": .string(line), "out": .string(outcome.out), "err": .string(outcome.err),
      "exit": .int(Int64(exit)),
    ]
    if !outcome.notes.isEmpty { object["notes"] = .array(outcome.notes.map(Value.string)) }
    Output.write(object.json(escapingHTML: false) + "\n")
  }
}
