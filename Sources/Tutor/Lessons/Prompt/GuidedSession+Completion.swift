import Answers
import Console
import CourseFormat
import LessonContent
import Messages

extension GuidedSession {
  /// The session's own commands, followed by those that it passes on to the console.
  var commands: [TutorCommand] {
    let sessionCommands: [TutorCommand] = Self.table.commands
    guard expectsCommands, !mode.isRestricted else { return sessionCommands }
    return sessionCommands
      + Console.table.rows.filter {
        $0.driver == nil && sessionCommands.named($0.command.name) == nil
      }
      .map(\.command)
  }

  package func completions(_ line: String, cursor: Int, builtIn: Glossary) -> [Suggestion] {
    let before = String(decoding: line.utf8.prefix(cursor), as: UTF8.self)
    let following: Character? = String(decoding: line.utf8.dropFirst(cursor), as: UTF8.self).first
    var words: [String] = before.split(separator: " ").map(String.init)
    let current: String = before.last == " " ? "" : words.popLast() ?? ""
    let commands: [TutorCommand] = commands
    guard let first = words.first else {
      let programs: [Suggestion] =
        isListening ? promptConsole.completions(of: before, following: following, nil) : []
      let tutorCommands: [Suggestion] = commands.flatMap { command in
        command.names.filter { $0.hasPrefix(current) }.map { ($0, command.summary[language]) }
      }
      return (tutorCommands + programs.filter { commands.named($0.text) == nil })
        .sorted { $0.text.precedes($1.text) }
    }
    let arguments: TutorCommand.Arguments? = commands.named(first)?.arguments
    let found: [Suggestion]
    switch arguments {
    case .words(let values)?: found = words.count == 1 ? values.map { ($0, "") } : []
    case .commands?: found = commands.map { ($0.name, $0.summary[language]) }
    case .lessons?:
      found = (course?.present ?? []).filter { $0.id.hasPrefix(current) }.map {
        let length = Text(minutes: course?.outline(of: $0).minutes ?? 0)
        return ($0.id, $0.title[language] + " · " + length[language])
      }
    case .terms?:
      let start: String = words.dropFirst().map { $0 + " " }.joined()
      return glossary(builtIn: builtIn).completions(of: start + current, in: language)
        .map { (String($0.text.dropFirst(start.count)), $0.summary) }
    case .answers?: found = openReader.map { zip($0.letters, $0.wordings).map { ($0.0, "") } } ?? []
    default:
      return isListening ? console.completions(of: before, following: following, arguments) : []
    }
    return found.filter { $0.text.hasPrefix(current) }
  }
}

extension Glossary {
  /// One name for each term that starts with the text, in either language and any case. Aliases
  /// count only if no name matches.
  fileprivate func completions(of text: String, in language: Language) -> [Suggestion] {
    let start: String = text.lowercased()
    func matches(_ names: (Term) -> [String]) -> [Suggestion] {
      terms.compactMap { term -> Suggestion? in
        let all: [String] = names(term).flatMap { $0.split { "()（）".contains($0) } }
          .map { String($0).trimmed.lowercased() }
        guard let name = all.first(where: { $0.hasPrefix(start) }) else { return nil }
        return (name, name.hasHan ? term.name.english : term.name[language])
      }
    }
    let named: [Suggestion] = matches { term in
      (language == .chinese && start.isEmpty ? [term.name.chinese] : [])
        + [term.id, term.name.english, term.name.chinese]
    }
    return (named.isEmpty ? matches(\.aliases) : named).sorted { $0.text.precedes($1.text) }
  }
}
