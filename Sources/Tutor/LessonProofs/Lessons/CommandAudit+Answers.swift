import Answers
import Console
import Judging
import LessonContent
import Shell

/// Audits the commands that an answer is computed from.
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
    if case .commandChoices(let roads, _) = question.answerSource {
      for line in log { check(roads.flatMap(\.lines), in: [line]) }
    }
    for line in log where line.isCheck {
      let uses: [CheckedCommand] = commands.filter { $0.text == line.text }
      guard !uses.isEmpty else { continue }
      checkHeader(of: line, isCounted: uses.contains(where: \.isCounted))
      // A command that succeeds for another choice is meant to fail for this one.
      if log.contains(where: { $0.isCheck && $0.text == line.text && $0.hasSucceeded }) { continue }
      let failures: [FailedCommand] = unexpected(in: line, seeking: uses.flatMap(\.expectedStrings))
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
    if failure.isNotFound, !failure.isNested, failure.program != "docker" { return false }
    let codes: [Int] = line.rejections.map(\.code)
    let searchesError: Bool =
      line.exit == 0 && line.text.contains("2>&1") && line.text.shellNames.contains("grep")
      && line.failures.last?.words.first != "grep"
    if failure.isHandled || searchesError || codes.contains(401) || codes.contains(403) {
      return true
    }
    func workedBefore() -> Bool {
      CommandLog.record { _ = Check.Scene(start).output(of: line.text) }.allSatisfy(\.hasSucceeded)
    }
    switch question.answerSource {
    case .choices, .commandChoices:
      let names: [Substring] = question.experiment.flatMap(\.shellNames)
      return failure.isFailedRequest || failure.isRemote
        || line.rejections.contains { $0.code != 404 || names.contains($0.name[...]) }
        || workedBefore()
    default:
      if failure.isFailedRequest { return failure.exit != unknownHost || workedBefore() }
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
