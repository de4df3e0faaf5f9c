import Tree

extension Transcript {
  /// The recorded screen around one input, without carriage returns.
  package struct Turn: Sendable {
    /// Output that precedes the prompt, such as questions or the banner of a resumed session.
    package var before: String = ""
    package var prompt: String = ""
    /// Nil for the opening, and if the screen has no echo of the input.
    package var input: String?
    package var output: String = ""
  }

  /// The whole screen: a turn for the opening, which is the output before the first prompt, and
  /// then one for each input.
  package var turns: [Turn] {
    var turns = [Turn()]
    var pending = ""
    var questions: String = ""
    for event in events {
      if event.code == "o" { pending += event.data.withoutCarriageReturns }
      guard event.code == "k", let tree = try? Value(json: event.data) else { continue }
      if tree["what"] == "question" {
        let screen = QuestionRecord.split(pending, at: tree)
        pending = screen.session
        questions += screen.question
      }
      guard turns.count <= lines.count, isInput(tree) else { continue }
      turns.append(Turn(lines[turns.count - 1], screen: pending))
      turns[turns.count - 1].before += questions
      questions = ""
      pending = ""
    }
    if turns.count > 1 {
      turns[0].output = turns[1].before
      turns[1].before = ""
    }
    turns[turns.count - 1].output += pending + questions
    return turns
  }

  /// True if a record is a valid record of an input line.
  package func isInput(_ tree: Value) -> Bool {
    if format == 1 { return Format1.line(tree, time: 0) != nil }
    return tree["what"] == "line" && LineRecord(tree) != nil
  }
}

extension Transcript.Turn {
  /// - Parameter screen: the output since the previous input; it ends with the line's own screen.
  fileprivate init(_ line: Transcript.Line, screen: String) {
    let (before, output) = line.splitScreen
    let echo = line.record.line.utf8.count + 1
    let prompt = line.screen.utf8.dropFirst(before.utf8.count).dropLast(echo + output.utf8.count)
    guard output.utf8.count < line.screen.utf8.count else {
      self.init(output: screen)
      return
    }
    let earlier = screen.utf8.dropLast(line.screen.utf8.count)
    self.init(
      before: String(decoding: earlier, as: UTF8.self) + before,
      prompt: String(decoding: prompt, as: UTF8.self), input: line.record.line, output: output)
  }
}
