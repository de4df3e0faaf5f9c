import Console
import Lessons
import Resources
import Terminal

/// The words of the course at any prompt. Each opens a conversation of its own, as its own command does, and then one is
/// back; it is no part of the session that it was typed in.
@MainActor
enum CourseVerbs {
  static let words = [
    "quiz", "review", "interview", "exam", "learn", "open", "lessons", "progress", "glossary",
  ]

  /// The line's words, with a Chinese control word in English.
  private static func words(of line: String) -> [String] {
    if let (word, argument) = ControlWord.find(line), [.lessons, .glossary].contains(word) {
      return [word.rawValue] + (argument.isEmpty ? [] : [argument])
    }
    return line.split(separator: " ").map(String.init)
  }

  /// True when the line names something in the course, and is not the beginning of a sentence.
  static func isMeant(_ line: String) -> Bool {
    let words = self.words(of: line)
    switch words.first {
    case "open", "learn":
      return words.count == 2 && (try? Classroom(nil).course.find(words[1])) != nil
    case "lessons", "progress": return words.count == 1
    case "glossary": return words.count < 3
    default: return false
    }
  }

  /// Does what a line asks of the course; false where it asks for something else.
  static func take(_ line: String, _ language: Language) -> Bool {
    var words = self.words(of: line)
    guard let first = words.first, Self.words.contains(first) else { return false }
    words.removeFirst()
    if first == "glossary" {
      explain(words.joined(separator: " "), language)
    } else {
      run(first, words, language)
    }
    return true
  }

  /// Runs a command of kubestep in the middle of another one.
  static func run(_ verb: String, _ words: [String], _ language: Language) {
    let arguments =
      switch verb {
      case "open": ["learn"]
      case "progress": ["lessons"]
      default: [verb]
      }
    let allowed: [String] = AllowReadOptions.allowed
    defer { AllowReadOptions.allowed = allowed }
    do {
      var command = try Kubestep.parseAsRoot(arguments + words + ["--lang", language.rawValue])
      try command.run()
    } catch let leave as Leave {
      if !leave.message.isEmpty { Speech.message(leave.message + "\n") }
    } catch {
      Speech.message(ParserMessages.text(for: error, in: Kubestep.self) + "\n")
    }
  }

  private static func explain(_ word: String, _ language: Language) {
    guard let glossary = try? Classroom(nil).glossary else { return }
    let found = word.isEmpty ? [] : glossary.find(word)
    let columns = TerminalProfile.current().columns
    for term in found {
      let text = "\(term.name[language])\n  \(term.meaning[language])\n"
      Output.write(Speech.laidOut(text, columns: columns))
    }
    guard found.isEmpty else { return }
    if !word.isEmpty {
      Output.message(
        Text("The glossary has no entry for \(word). Terms: ", "术语表中没有 \(word)。现有术语：")[language])
    }
    Output.write(Speech.laidOut(glossary.names(in: language) + "\n", columns: columns))
  }
}
