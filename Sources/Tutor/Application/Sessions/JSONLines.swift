import Console
import Terminal
import Tree

/// `sandbox --json`: a line in, an object out, flushed.
@MainActor
enum JSONLines {
  static func run(_ lines: [String], _ driver: SessionDriver) -> Int32 {
    for line in lines { answer(line, driver) }
    if lines.isEmpty {
      let reader = PlainReader()
      while case .line(let first) = reader.readLine(prompt: "") {
        // A quote, a here-document or a backslash goes on on the next line.
        var line = first
        while !driver.session.isWhole(line), case .line(let next) = reader.readLine(prompt: "") {
          line += "\n" + next
        }
        answer(line, driver)
      }
    }
    return driver.end()
  }

  private static func outcome(of line: String, _ driver: SessionDriver) -> Outcome {
    var outcome = Outcome()
    driver.sink = { text, isError in
      if isError { outcome.err += text } else { outcome.out += text }
    }
    driver.noteSink = { outcome.notes.append($0) }
    if driver.takeTranscriptVerb(line) { return outcome }
    driver.take(line)
    outcome.exit = driver.hasFileProblem ? 1 : driver.session.exit
    return outcome
  }

  private static func answer(_ line: String, _ driver: SessionDriver) {
    let outcome = driver.takeViewCommand(line) ?? outcome(of: line, driver)
    var object: Value = [
      "line": .string(line), "out": .string(outcome.out), "err": .string(outcome.err),
      "exit": .int(Int64(outcome.exit)),
    ]
    if !outcome.notes.isEmpty { object["notes"] = .array(outcome.notes.map(Value.string)) }
    Output.write(object.json(escapingHTML: false) + "\n")
  }
}
