import Console
import Lessons
import Resources
import Terminal

/// Replies to sentences and unclear answers before they reach a session.
@MainActor
struct PromptGuide {
  let session: any Session
  let source: any LineSource
  let show: ([Span]) -> Void

  private var language: Language { session.surroundings.language }

  /// True for piped input to the sandbox, which keeps the shell's behavior.
  private var isScript: Bool { session is Console && !source.isInteractive }

  private var console: Console? {
    session as? Console ?? (session as? any StagedSession)?.stage.foreground
      ?? (session as? any StyledSession)?.console
  }

  /// The input to act on in place of `read`; nil when the reply is all that it needs.
  /// A reply to "Did you mean" that is neither yes nor no is the next input.
  func screen(_ read: LineRead) -> LineRead? {
    var read: LineRead = read
    while case .line(let line) = read, !isScript, !Self.isForDriver(line) {
      let glossary: Glossary = (session as? Walkthrough)?.glossary ?? CourseFiles.builtInGlossary
      switch PromptReply(to: line, in: session, glossary: glossary) {
      case nil: return read
      case .help(let spans)?:
        show(spans)
        return nil
      case .suggestion(let answer, let question, let reminder)?:
        if !source.isInteractive { say(PromptReply.notAnAttempt) }
        say(question, style: .question)
        if source.isInteractive {
          read = source.readLine(prompt: Text("yes or no? ", "yes 还是 no？ ")[language])
          guard case .line(let reply) = read else { return read == .endOfInput ? read : nil }
          let isMeant: Bool? = reply.trimmed.isEmpty ? false : AnswerReader.confirmation(reply)
          guard let isMeant else { continue }
          if isMeant { return .line(answer) }
        }
        show(reminder)
        return nil
      }
    }
    return read
  }

  /// Whether an incomplete line continues on the next one. If so, tells a person how to cancel it.
  func continues(_ line: String) -> Bool {
    guard !isScript, let console, !line.hasSuffix("\\") else { return true }
    let plain: PlainLine = PlainLine(line, at: console)
    if plain.hasStrayQuote { return false }
    guard source.isInteractive else { return true }
    if plain.hasOpenQuote {
      say(
        Text(
          "(A quote is still open. Close it, or press Ctrl-C to cancel.)",
          "（引号还没有闭合。请补上引号，或按 Ctrl-C 取消。）"))
    } else if !line.contains("<<") {
      say(
        Text(
          "(The command isn't complete. Finish it, or press Ctrl-C to cancel.)",
          "（命令还不完整。请继续输入，或按 Ctrl-C 取消。）"))
    }
    return true
  }

  private static func isForDriver(_ line: String) -> Bool {
    let first: String = String(line.trimmed.prefix { $0 != " " })
    return ControlWord.find(line)?.word == .quit
      || (CourseVerbs.words + ["view", "transcript", "exit"]).contains(first)
  }

  private func say(_ text: Text, style: Span.Style = .note) {
    show([Span(style, Speech.fitted(text[language] + "\n"))])
  }
}
