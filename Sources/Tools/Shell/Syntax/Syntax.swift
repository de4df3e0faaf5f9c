/// A parsed piece of shell text: a list of commands, and the here-documents that they name.
struct Program: Sendable {
  var items: [Item] = []
  /// Only the outermost program of a text has these.
  var documents: [Word] = []
}

/// One entry of a list: pipelines joined by `&&` and `||`, maybe in the background.
struct Item: Sendable {
  struct Operand: Sendable {
    /// Runs when what came before succeeded (`&&`) or failed (`||`); nil for the first.
    let runsOnSuccess: Bool?
    let pipeline: Pipeline
  }

  var operands: [Operand]
  var isBackground = false
  /// As it was typed.
  var text = ""
}

struct Pipeline: Sendable {
  var isNegated = false
  var stages: [Statement]
}

/// One command with its redirections.
struct Statement: Sendable {
  enum Kind: Sendable {
    case simple(assignments: [Assignment], words: [Word])
    case group(Program)
    case subshell(Program)
    /// `((…))`.
    case arithmetic(Word)
    case loop(Loop)
    /// Without words it goes through the arguments.
    case each(name: String, words: [Word]?, body: Program)
    case choice(branches: [(condition: Program, body: Program)], otherwise: Program?)
    case match(Word, cases: [(patterns: [Word], body: Program)])
    /// With the text that it was written in.
    case function(name: String, body: [Statement], text: String)
  }

  var kind: Kind
  var redirections: [Redirection] = []
  var line = 1
}

/// `while`, `until` or `for ((…))`.
struct Loop: Sendable {
  var isUntil: Bool = false
  let condition: Program
  let body: Program
  /// The third expression of `for ((…))`.
  var step: Word?
  /// The start of its source text, on one line.
  let text: String
}

struct Assignment: Sendable {
  let name: String
  var value = Word()
  /// `a[1]=x`.
  var index: Word?
  /// `a=(x y)`.
  var list: [Word]?
  /// `a+=x`.
  var isAppending = false
  /// True for an argument of `export`, `declare`, `local` or `readonly`, which itself gets only the name.
  var isDeclared: Bool = false

  /// True for the one form that POSIX has.
  var isPlain: Bool { index == nil && list == nil && !isAppending }
}

/// `2>FILE`, `<<EOF` and the like.
struct Redirection: Sendable {
  enum Target: Sendable {
    case file(Word)
    case document(Int)
  }

  /// The file descriptor; nil for the operator's default.
  var descriptor: Int?
  let `operator`: String
  let target: Target

  /// True when the redirection replaces the command's standard input.
  var isInput: Bool { `operator`.hasPrefix("<") && (descriptor ?? 0) == 0 }
}

/// A word before expansion.
struct Word: Sendable {
  enum Part: Sendable {
    case text(String, isQuoted: Bool)
    case parameter(Parameter, isQuoted: Bool)
    case command(Program, isQuoted: Bool)
    case arithmetic(Word, isQuoted: Bool)
    /// `<(…)`.
    case process(Program)
    /// `>(…)`.
    case outputProcess(Program)
  }

  var parts: [Part] = []

  /// The word as a keyword or name, when nothing in it is quoted or expanded.
  var bare: String? {
    if parts.count == 1, case .text(let text, false) = parts[0] { return text }
    return nil
  }
}

/// `$x`, `${x:-word}`, `${#x}`, `${x%pattern}`.
struct Parameter: Sendable {
  let name: String
  var isLength = false
  /// Empty, or one of `-`, `:-`, `=`, `:=`, `+`, `:+`, `?`, `:?`, `#`, `##`, `%`, `%%`, `:`, `/`, `//`, `/#`, `/%`.
  var `operator` = ""
  var word = Word()
  /// The length of `${x:1:2}`, the new text of `${x/a/b}`.
  var second: Word?
  /// `${a[1]}`.
  var index: Word?
  /// `${!a[@]}`.
  var isIndices = false

  /// `@` or `*` where the parameter stands for all arguments, or for all elements of an array.
  var listSign: String? { ["@", "*"].first { $0 == index?.bare ?? name } }
}

/// Why a text is no shell program, as dash says it.
struct SyntaxError: Error {
  let line: Int
  let message: String
  /// True when more input could still make the text valid.
  var isIncomplete = false
  /// The end of the here-document or string in which the text stops.
  var terminator: Terminator?
  /// The valid syntax that is not simulated; nil for a mistake.
  var feature: String?
  /// The token that does not fit, and what ash says after it.
  var unexpected: (token: String, expectation: String)?
}

extension SyntaxError {
  init(
    line: Int, unexpected token: String, _ expectation: String = "", isIncomplete: Bool = false,
    feature: String? = nil
  ) {
    self.init(
      line: line, message: "\(token) unexpected\(expectation)", isIncomplete: isIncomplete,
      feature: feature, unexpected: (token, expectation))
  }
}
