import Console
import Flags
import Kubectl
import Messages
import Resources
import Tree

/// A `kubectl get` in an author's line, as far as its text tells without running it.
package struct KubectlRead {
  /// The flags with which the output does not have the schema of the named kind.
  private static let reshapingFlags: [String] = [
    "filename", "kustomize", "raw", "subresource", "watch", "watch-only",
  ]

  private let flags: ParsedFlags
  /// The schemas of the objects.
  private let items: [Shape]
  /// The schemas of the document that is printed: an object, a `List`, or either.
  private let documents: [Shape]

  /// The mistakes in the paths that a line gives to `kubectl get`.
  package static func pathMistakes(in line: String) -> [Text] {
    guard line.contains("get") else { return [] }
    return line.simpleCommands.compactMap(KubectlRead.init).flatMap(\.pathMistakes)
  }

  /// The schema of the output of `kubectl get -o json`, or `any` for any other line.
  static func shape(ofJSONFrom line: String) -> Shape {
    let commands: [[String]] = line.simpleCommands
    guard commands.count == 1, let read = KubectlRead(commands[0]), read.value("output") == "json",
      read.documents.count == 1
    else { return .any }
    return read.documents[0]
  }

  private init?(_ words: [String]) {
    guard let start = words.firstIndex(where: { $0 == "kubectl" || $0 == "k" }) else { return nil }
    let arguments: [String] = Array(words[(start + 1)...])
    guard let flags = try? FlagParser.parse(arguments, Kubectl().flags(of: arguments)),
      flags.positional.count > 1, flags.positional[0] == "get",
      !Self.reshapingFlags.contains(where: flags.isSet)
    else { return nil }
    self.flags = flags
    let operands: [String] = Array(flags.positional.dropFirst())
    let hasSlashes: Bool = operands[0].contains("/")
    let kinds: [String] = hasSlashes ? operands : operands[0].split(separator: ",").map(String.init)
    // `KIND.VERSION.GROUP` can ask for a version with other fields.
    items = kinds.map { kind in kind.prefix { $0 != "/" }.contains(".v") ? .any : .object(kind) }
    guard !items.isEmpty else { return nil }
    let lists: [Shape] = items.map(Self.list)
    // An expansion, or a wrapper such as xargs, can add any number of names.
    if start > 0 || operands.contains(where: { $0.contains("$") }) {
      documents = items + lists
    } else {
      let nameCount: Int = operands.count - (hasSlashes ? 0 : 1)
      documents = nameCount == 1 && items.count == 1 ? items : lists
    }
  }

  private static func list(of item: Shape) -> Shape {
    .inline(
      "List",
      [
        FieldShape("apiVersion", .string), FieldShape("kind", .string),
        FieldShape("metadata", .any), FieldShape("items", .list(item)),
      ])
  }

  private func value(_ flag: String) -> String? { flags.given[flag]?.last }

  private var pathMistakes: [Text] {
    let output: String = value("output") ?? ""
    let format: Substring = output.prefix { $0 != "=" }
    let argument: String =
      output.contains("=") ? String(output.dropFirst(format.count + 1)) : value("template") ?? ""
    var columns: [String] = [value("sort-by")].compactMap(\.self)
    if format == "custom-columns" {
      columns += argument.split(separator: ",").map { String($0.drop { $0 != ":" }.dropFirst()) }
    }
    var mistakes: [Text?] = columns.compactMap { try? JSONPath.relaxed($0) }.map {
      Self.mistake(in: $0, from: items)
    }
    if format == "jsonpath" || format == "jsonpath-as-json" {
      mistakes.append(Self.mistake(in: argument, from: documents))
    }
    return mistakes.compactMap(\.self)
  }

  /// kubectl itself reports a template that does not parse.
  private static func mistake(in text: String, from shapes: [Shape]) -> Text? {
    let hasExpansion: Bool = text.replacing("$.", with: ".").contains("$")
    guard !hasExpansion, let template = try? JSONPath(parsing: text) else { return nil }
    do throws(PathError) { try SchemaCursor(shapes).validate(template) } catch { return error.text }
    return nil
  }
}

extension String {
  /// The words of each command, up to the body of a here-document. Quotes and redirections are
  /// removed, and a substitution is `$()` in its word.
  fileprivate var simpleCommands: [[String]] {
    var finished: [[String]] = []
    var outer: [CommandWords] = []
    var command = CommandWords()
    var hasDocument: Bool = false
    for token in ShellScanner(self[...]) {
      if token.kind == .newline, hasDocument { break }
      switch token.kind {
      case .open:
        outer.append(command)
        command = CommandWords()
      case .close, .newline, .separator:
        finished.append(command.ended())
        command = CommandWords()
        guard token.kind == .close, let enclosing = outer.popLast() else { continue }
        command = enclosing
        command.word += "$()"
      default:
        hasDocument = hasDocument || token.source == "<<"
        command.add(token)
      }
    }
    return (finished + [command.ended()]).filter { !$0.isEmpty }
  }
}

/// Collects the words of one command from its tokens.
private struct CommandWords {
  var word: String = ""
  private var words: [String] = []
  private var isRedirected: Bool = false

  init() {}

  mutating func add(_ token: ShellScanner.Token) {
    switch token.kind {
    case .text: word += token.source
    case .escape where token.source.last != "\n":
      // Between double quotes, a backslash stays unless it precedes a special character.
      let stays: Bool = token.quote == "\"" && !"$`\"\\".contains(token.source.last ?? " ")
      word += stays ? token.source : token.source.dropFirst()
    case .space: endWord()
    case .redirection:
      if word.allSatisfy(\.isNumber) { word = "" }
      endWord()
      isRedirected = true
    default: break
    }
  }

  mutating func ended() -> [String] {
    endWord()
    return words
  }

  private mutating func endWord() {
    guard !word.isEmpty else { return }
    if !isRedirected { words.append(word) }
    word = ""
    isRedirected = false
  }
}
