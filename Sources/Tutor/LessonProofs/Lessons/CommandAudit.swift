import Console
import Judging
import LessonContent
import Lessons
import Markdown
import Messages
import Shell
import Typography

/// Reports the commands of a step, question or task that fail, unless the author expects the
/// failure. It also reports counts that accidentally include a table's header.
///
/// `kubestep check` runs the author's commands under `CommandLog.record` and passes the log here.
/// In that log, `isCheck` marks a line that a check ran, as opposed to one that was typed.
struct CommandAudit {
  /// The `fails` and `countsHeader` fields, with which the author declares either as intended.
  let expectations: Expectations
  private(set) var problems: [(severity: Finding.Severity, message: Text)] = []

  init(_ expectations: Expectations) { self.expectations = expectations }

  /// Audits the last run of each of an author's lines.
  ///
  /// - Parameter isShown: true if learners see the lines run, so that an unknown program is an error.
  /// - Parameter sought: the text that the output must have, which may be an error message.
  mutating func check(
    _ lines: [String], in log: [CommandLog.Line], isShown: Bool = false,
    seeking sought: String? = nil
  ) {
    for text in lines.map(\.trimmed) {
      guard let line = log.last(where: { !$0.isCheck && $0.text.trimmed == text }) else { continue }
      check(line, isShown: isShown, seeking: sought.map { [$0] } ?? [])
    }
  }

  /// Runs and audits a block's commands and live values.
  mutating func check(_ block: Block, _ values: LiveValues) {
    if case .commands(let lines) = block.content {
      for line in CommandLog.record({ for text in lines { _ = values.output(of: text) } }) {
        check(line, isShown: true)
      }
    }
    for case .live(let expression) in block.inlines {
      for line in CommandLog.record({ _ = values.value(of: expression) }) {
        check(line, isShown: true)
        checkHeader(of: line, isCounted: expression.hasPrefix("count "))
      }
    }
  }

  /// Audits the commands of passing checks. A failed network request is not reported, because a
  /// check may be testing whether it fails.
  mutating func check(_ checks: [Check], in log: [CommandLog.Line]) {
    let commands: [CheckedCommand] = checks.flatMap(\.commands)
    for line in log {
      let uses: [CheckedCommand] = commands.filter { $0.text == line.text }
      guard !uses.isEmpty else { continue }
      let failures: [FailedCommand] = unexpected(in: line, seeking: uses.flatMap(\.expectedStrings))
      if let failure = failures.first(where: { !$0.isHandled && !$0.isFailedRequest }) {
        report(failure, in: line, as: .advice)
      }
      checkHeader(of: line, isCounted: uses.contains(where: \.isCounted))
    }
  }

  private mutating func check(_ line: CommandLog.Line, isShown: Bool, seeking sought: [String] = [])
  {
    if isShown { checkPaths(in: line.text) }
    let failures: [FailedCommand] = unexpected(in: line, seeking: sought)
    guard let failure = failures.first(where: { !$0.isHandled || $0.isNotFound }) else { return }
    // The line itself names a program that exists nowhere in the simulator.
    let isUnknown: Bool =
      failure.isNotFound && !failure.isNested && !failure.isHandled && !failure.words.isEmpty
      && !failure.program.contains("/") && !Console.shell.names.contains(failure.program)
    report(failure, in: line, as: isShown && isUnknown ? .error : .advice)
  }

  /// Reports a path that no object has. kubectl prints nothing for it, and still succeeds.
  mutating func checkPaths(in line: String) {
    guard !expectations.allowsFailure(of: line) else { return }
    let command: String = "`\(line.squeezed.truncated(to: 300))`"
    for mistake in KubectlRead.pathMistakes(in: line) {
      let message = Text("\(command): \(mistake.english)", "\(command)：\(mistake.chinese)")
      problems.append((.error, message))
    }
  }

  /// The line's failures, unless they are declared or the author looks for their message.
  func unexpected(in line: CommandLog.Line, seeking sought: [String]) -> [FailedCommand] {
    guard line.exit != 0 || !line.failures.isEmpty, !expectations.allowsFailure(of: line.text)
    else { return [] }
    // With standard error redirected, the error message is in the output.
    let isMerged: Bool = line.errors.isEmpty && (line.exit != 0 || line.text.contains("2>&1"))
    let message: String = isMerged ? line.output : line.errors
    // Ignore text from the command itself, which errors often quote, and very short text, which may
    // be a line count.
    let isSought: Bool = sought.contains {
      $0.count > 2 && message.contains($0) && !line.text.contains($0)
    }
    return isSought ? [] : FailedCommand.all(in: line)
  }

  mutating func report(
    _ failure: FailedCommand, in line: CommandLog.Line, as severity: Finding.Severity,
    isAnswer: Bool = false
  ) {
    let command: String = "`\(line.text.squeezed.truncated(to: 300))`"
    // Name the failing program only if it is one part of a longer line.
    let isWhole: Bool =
      failure.words.isEmpty || line.exit == failure.exit && line.failures.count == 1
    let subject: Text =
      isWhole
      ? Text(command, command)
      : Text("\(failure.program) in \(command)", "\(command) 中的 \(failure.program)")
    let error: String = line.errors.squeezed.truncated(to: 160)
    let detail: Text = error.isEmpty ? Text.none : Text(" (\(error))", "（\(error)）")
    let lead: Text =
      isAnswer ? Text("the answer is computed from a failed command: ", "计算答案的命令执行失败：") : Text.none
    let message = Text(
      "\(lead.english)\(subject.english) exits with \(failure.exit)\(detail.english); fix the command, or list it in fails if that is intended",
      "\(lead.chinese)\(subject.chinese) 的退出码为 \(failure.exit)\(detail.chinese)；请修正命令，如果失败符合预期，请把命令列入 fails"
    )
    problems.append((severity, message))
  }

  /// Reports a count of lines that includes a table's header.
  ///
  /// - Parameter isCounted: true if the command's whole output is counted, and false if only the
  ///   input of a `wc` within it is.
  mutating func checkHeader(of line: CommandLog.Line, isCounted: Bool) {
    let first: String? =
      isCounted ? String(line.output.prefix { $0 != "\n" }) : line.firstCountedLine
    guard !expectations.countsHeader, let first, first.isTableHeader(of: line.text) else { return }
    let header: String = first.squeezed.truncated(to: 40)
    let message = Text(
      "`\(line.text.squeezed)` counts the header \"\(header)\"; leave it out (-o name, --no-headers or -q), or set countsHeader: true",
      "`\(line.text.squeezed)` 把表头“\(header)”也算了进去；请去掉表头（-o name、--no-headers 或 -q），或设置 countsHeader: true"
    )
    problems.append((.advice, message))
  }
}

extension String {
  /// True for a row of uppercase column names, such as `NAME   CPU(cores)`.
  fileprivate func isTableHeader(of command: String) -> Bool {
    let names: [Substring] = split(whereSeparator: \.isWhitespace).map { $0.prefix { $0 != "(" } }
    guard let first = names.first else { return false }
    if command.contains("custom-columns=\(first):") || self == "NAME" { return true }
    return names.count > 1
      && names.allSatisfy {
        $0.contains(where: \.isUppercase) && !$0.contains(where: \.isLowercase)
      }
  }
}
