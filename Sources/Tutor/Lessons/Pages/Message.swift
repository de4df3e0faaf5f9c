import Markdown
import Messages
import Narration

/// A message from the tutor itself, in both languages, with its commands in backticks.
///
/// Backticks count only in the string literal, so an interpolated name cannot forge a command. A
/// terminal colors the commands, and keeps one on a single row if it is written as
/// `\(unbroken: command)`.
package struct Message: Sendable {
  /// How a web page treats the message.
  package enum Role: String, Sendable {
    case statement
    /// Says what to type next. The page removes it after the next input.
    case instruction
    /// Omitted, because a button or a verdict says the same.
    case terminalOnly
    /// Announces a solved task.
    case success
  }

  /// The message in one language.
  package struct Words: ExpressibleByStringInterpolation, StringInterpolationProtocol, Sendable {
    package typealias StringLiteralType = String

    private var pieces: [(text: String, isCommand: Bool)] = [("", false)]
    package private(set) var unbroken: [String] = []

    package init(literalCapacity: Int, interpolationCount: Int) {}
    package init(stringLiteral literal: String) { appendLiteral(literal) }
    package init(stringInterpolation: Words) { self = stringInterpolation }

    /// Creates a message from text without backticks, in which the listed commands are marked.
    package init(plain text: String, commands: [String] = []) {
      for part in [Inline](text, commands: commands) {
        if case .code(let command) = part {
          appendInterpolation(unbroken: command)
        } else {
          appendInterpolation(part.words)
        }
      }
    }

    package mutating func appendLiteral(_ literal: String) {
      let texts: [Substring] = literal.split(separator: "`", omittingEmptySubsequences: false)
      for (index, text) in texts.enumerated() {
        if index > 0 { pieces.append(("", !pieces[pieces.count - 1].isCommand)) }
        appendInterpolation(text)
      }
    }

    package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
      pieces[pieces.count - 1].text += value.description
    }

    package mutating func appendInterpolation(unbroken command: String) {
      pieces += [(command, true), ("", false)]
      unbroken.append(command)
    }

    package var plain: String { pieces.map { $0.text }.joined() }

    var inlines: [Inline] {
      pieces.filter { !$0.text.isEmpty }.map {
        $0.isCommand ? Inline.code($0.text) : Inline.text($0.text)
      }
    }

    /// For text that is not laid out on a `Page`.
    package var tinted: TintedText {
      pieces.reduce(into: "") { $0.append(TintedText($1.text, $1.isCommand ? .command : nil)) }
    }

    package func passage(_ style: Span.Style, _ role: Role = .statement) -> Passage {
      guard role != .terminalOnly else { return .omitted }
      let parts: [Inline] = inlines
      return .paragraph(marker: "", parts, style, commands: parts.codeTexts, role: role)
    }
  }

  private let english: Words
  private let chinese: Words
  package let role: Role

  package init(_ english: Words, _ chinese: Words, role: Role = .statement) {
    self.english = english
    self.chinese = chinese
    self.role = role
  }

  package init(_ text: Text, role: Role = .statement) {
    self.init(Words(plain: text.english), Words(plain: text.chinese), role: role)
  }

  package subscript(language: Language) -> Words { language == .english ? english : chinese }
}
