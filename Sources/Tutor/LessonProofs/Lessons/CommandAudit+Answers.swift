import Answers
import Console
import Judging
import LessonContent
import Shell

/// Audits the commands that a question's answer is computed from, for `kubestep check`. If one
/// fails by accident, the answer is computed from an error message. A `CommandLog.Line` records one
/// command line with its output, failed commands and the API requests that were rejected.
extension CommandAudit {
  /// curl's exit code for a host name that does not resolve.
  private static let unknownHost: Int32 = 6

  /// - Parameters:
  ///   - log: the lines that ran while the answer was computed.
  ///   - right: the computed answer.
  ///   - stated: the answer that the file also states, if any.
  ///   - start: the world before the experiment.
  mutating func checkAnswer(
    of question: Question, right: [String], stated: [String] = [], in log: [CommandLog.Line],
    from start: Console
  ) {
    let commands: [CheckedCommand] = question.answerSource.commands
    switch question.answerSource {
    case .commandChoices(let choices, _):
      for line in log { check(choices.flatMap(\.lines), in: [line]) }
    // A check validates its own paths.
    case .choices: break
    default: for command in commands { checkPaths(in: command.text) }
    }
    // `isCheck` marks a line that ran on a copy of the world to compute the answer.
    for line in log where line.isCheck {
      let uses: [CheckedCommand] = commands.filter { $0.text == line.text }
      guard !uses.isEmpty else { continue }
      checkHeader(of: line, isCounted: uses.contains(where: \.isCounted))
      // A command that succeeds for another choice is meant to fail for this one.
      if log.contains(where: { $0.isCheck && $0.text == line.text && $0.hasSucceeded }) { continue }
      let failures: [FailedCommand] = unexpected(in: line, seeking: uses.flatMap(\.expectedStrings))
      // An answer that the file also states is confirmed, whatever the command did.
      let decidesAnswer: Bool =
        (stated.isEmpty || stated != right) && question.depends(on: line.text, for: right)
      if decidesAnswer,
        let failure = failures.first(where: {
          !Self.mayBeIntended(question, about: $0, line, start)
        })
      {
        report(failure, in: line, as: .error, isAnswer: true)
      } else if let failure = failures.first, !line.text.contains("$?") {
        report(failure, in: line, as: .advice, isAnswer: decidesAnswer)
      }
    }
  }

  /// True if the question may be about this failure, although its file does not declare it in
  /// `fails`.
  private static func mayBeIntended(
    _ question: Question, about failure: FailedCommand, _ line: CommandLog.Line, _ start: Console
  ) -> Bool {
    // A missing program at the prompt is a typo. In a container, it can be the point.
    if failure.isNotFound, !failure.isNested, failure.program != "docker" { return false }
    let codes: [Int] = line.rejections.map(\.code)
    // The line pipes its error message into a grep that succeeds.
    let searchesError: Bool =
      line.exit == 0 && line.text.contains("2>&1") && line.text.shellNames.contains("grep")
      && line.failures.last?.words.first != "grep"
    // The line handles the failure, or the question is about authentication or authorization.
    if failure.isHandled || searchesError || codes.contains(401) || codes.contains(403) {
      return true
    }
    func workedBefore() -> Bool {
      CommandLog.record { _ = JudgedState(start).output(of: line.text) }.allSatisfy(\.hasSucceeded)
    }
    switch question.answerSource {
    case .choices, .commandChoices:
      // A choice may test that something fails. A 404 is suspect, unless the experiment names the
      // object or the command worked before it.
      let names: [Substring] = question.experiment.flatMap(\.shellNames)
      return failure.isFailedRequest || failure.isRemote
        || line.rejections.contains { $0.code != 404 || names.contains($0.name[...]) }
        || workedBefore()
    default:
      // A host name that never resolved is probably a typo.
      if failure.isFailedRequest { return failure.exit != unknownHost || workedBefore() }
      // The experiment itself runs this command, to show that the object does not exist.
      let showsAbsence: Bool = line.rejections.contains { rejection in
        rejection.code == 404
          && question.experiment.contains { $0.contains(rejection.name) && line.text.hasPrefix($0) }
      }
      if showsAbsence { return true }
      // The experiment has removed what the command reads.
      return (codes.contains(404) || failure.isRemote) && workedBefore()
    }
  }
}

extension Question {
  /// True if the correct answer depends on the command. False only for a single-choice question
  /// whose correct choice does not use the command in its checks.
  fileprivate func depends(on command: String, for right: [String]) -> Bool {
    guard form == .choice, case .choices(let choices) = answerSource,
      let choice = choices.first(where: { [$0.id] == right })
    else { return true }
    let commands: [CheckedCommand] = choice.checks.flatMap(\.commands)
    return commands.contains { $0.text == command }
  }
}

extension CommandLog.Line {
  fileprivate var hasSucceeded: Bool { FailedCommand.all(in: self).isEmpty }
}
