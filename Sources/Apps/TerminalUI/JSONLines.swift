import Console
import Driver
import Lessons
import Snapshots
import Terminal
import Tree

/// `sandbox --json`: a line in, an object out, flushed.
@MainActor
package enum JSONLines {
  package static func run(_ lines: [String], _ driver: TerminalDriver) -> Int32 {
    for line in lines { answer(line, driver) }
    if lines.isEmpty {
      let reader = PlainReader()
      while case .line(let first) = reader.readLine(prompt: "") {
        let command = PendingCommand.read(
          from: first,
          isWhole: { driver.session.isWhole($0) || driver.session.question(in: $0) != nil },
          nextLine: { if case .line(let next) = reader.readLine(prompt: "") { next } else { nil } })
        answer(command.text, driver)
      }
    }
    return driver.end()
  }

  private static func answer(_ line: String, _ driver: TerminalDriver) {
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
