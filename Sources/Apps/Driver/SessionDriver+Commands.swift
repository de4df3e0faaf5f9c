import AppSupport
import Console
import DiskReading
import LessonContent
import Lessons
import Messages
import Scoring

/// Runs each `DriverCommand`: a command that needs I/O, so the session cannot run it itself.
///
/// `session.isElsewhere` is true away from the session's own prompt, as in a container's shell.
/// A mode that `takesSentences` accepts prose as an answer, and an exam `isRestricted`.
extension SessionDriver {
  /// Runs the driver's command in a line and returns its exit code; nil if the line is for the session.
  ///
  /// - Parameter opensCourse: false to leave out the glossary and subcommands.
  package func runCommand(in line: String, opensCourse: Bool = true) -> Int32? {
    guard let (command, words) = session.driverCommand(in: line) else { return nil }
    if command == .subcommand("lessons"), opensCourse, showLessons(words) { return 0 }
    switch command {
    case .ask: return session.question(in: line).map { ask($0, typed: line) }
    case .view: return view(words.joined(separator: " "))
    case .lessonList: return showLessons(words) ? 0 : nil
    case _ where session.isElsewhere: return nil
    case .transcript where words.count < 2: transcript(words.first)
    case .progress where opensCourse: return showProgress(line, words)
    case .glossary where opensCourse && (words.count < 2 || !session.mode.takesSentences):
      define(words.joined(separator: " "), typed: line)
    case .subcommand(let name) where opensCourse && !isSentence(name, words):
      frontEnd.open(subcommand: name, words, session.language)
    default: return nil
    }
    return 0
  }

  /// True for an answer that only begins like a subcommand, such as `open a port`.
  private func isSentence(_ subcommand: String, _ words: [String]) -> Bool {
    guard session.mode.takesSentences else { return false }
    guard subcommand == "learn" else { return !words.isEmpty }
    return words.count != 1 || (try? LoadedCourse(nil).course.find(words[0])) == nil
  }

  /// Turns the live view on or off. Returns nil for any other argument, as in `view FILE`.
  private func view(_ argument: String) -> Int32? {
    let isOn: Bool = ["", "on", "打开", "开启"].contains(argument)
    guard isOn || ["off", "stop", "关闭"].contains(argument) else { return nil }
    guard isOn, session.mode.isRestricted else {
      return frontEnd.setView(isOn: isOn, showing: session)
    }
    say(Text.unavailableInExam("view"), .error)
    return 1
  }

  /// Runs the `transcript` command, which shows where the session is recorded or stops recording.
  private func transcript(_ argument: String?) {
    if let transcriptNotice {
      say(transcriptNotice)
      return frontEnd.show(Span(.text, recording.diskFiles.summary(session.language)))
    }
    let path: String? = recording.paths.last
    let asksToStop: Bool = argument == "off" || argument == "pause"
    let text: Text =
      switch path {
      case nil:
        Text("This session is not recorded.", "本次会话没有记录。")
      case let path? where isAssignment:
        Text("An assignment is always recorded: \(path)", "作业会全程记录：\(path)")
      case let path? where asksToStop:
        Text(
          "Recording stopped, so further progress is not saved: \(path). New sessions are recorded again.",
          "记录到此为止，进度也只保存到这里：\(path)。重新开始的会话会再次记录。")
      case let path?:
        Text(
          "Recording to \(path). Type transcript off to stop.", "记录在 \(path)。transcript off 停止记录。")
      }
    if asksToStop, !isAssignment { recording.stop() }
    let report: String =
      CLIMessages.laidOut(text[session.language] + "\n", columns: session.sessionSettings.columns)
      + ((path ?? recording.stoppedPath) == nil
        ? "" : recording.diskFiles.summary(session.language))
    frontEnd.show(Span(.text, report))
  }

  /// Shows a term's glossary entry. For an empty or unknown word, lists the terms.
  private func define(_ word: String, typed line: String) {
    guard let glossary = try? LoadedCourse(nil).glossary else { return }
    let language: Language = session.language
    let found: [Glossary.Term] = word.isEmpty ? [] : glossary.find(word)
    guard found.allSatisfy(session.helpPolicy.allows) else { return say(Message.answerFirst) }
    if found.isEmpty, !word.isEmpty {
      let text = Text("The glossary has no entry for \(word). Terms: ", "术语表中没有 \(word)。现有术语：")
      frontEnd.show(Span(.error, text[language]))
    }
    let entries: String = found.map { "\($0.name[language])\n  \($0.meaning[language])\n" }.joined()
    let text: String = found.isEmpty ? glossary.names(in: language) + "\n" : entries
    frontEnd.show(Span(.text, CLIMessages.laidOut(text, columns: frontEnd.columns)))
    if !found.isEmpty, session.mode != .sandbox {
      recording.question(line, typed: line, reply: entries, session)
    }
  }
}
