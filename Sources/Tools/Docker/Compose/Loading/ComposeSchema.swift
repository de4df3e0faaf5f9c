/// The keys and types of the Compose Specification, parsed from `Data/compose-schema.txt`. Fields
/// are in the order that `docker compose config` prints. The file's notation is:
/// - `{a b:T}` is a record, whose fields are strings by default. `!` marks a required field, and
///   `*` a field that keeps its zero value.
/// - `<T>` is a map whose keys are identifiers, and `(T)` a map with any keys.
/// - `[T]` is a list, and `[T]1` a list without duplicates.
/// - `T|U` is either type, and `=a,b` is one of those strings.
enum ComposeSchema {
  static let root: ComposeShape = {
    var parser = Parser()
    // Each paragraph is a type's name on one line, and then its definition.
    for paragraph in EmbeddedFiles["compose-schema.txt"].split(separator: "\n\n") {
      let name = String(paragraph.prefix { $0 != "\n" })
      parser.rest = Array(paragraph.utf8).dropFirst(name.utf8.count + 1)
      let shape = parser.shape()
      parser.named[name] =
        ComposeShape.Notation(rawValue: name).map { .notation($0, shape) } ?? shape
    }
    return parser.named["root"] ?? .record([])
  }()

  private struct Parser {
    var named: [String: ComposeShape] = [:]
    var rest: ArraySlice<UInt8> = []

    mutating func shape() -> ComposeShape {
      var shapes = [term()]
      while take("|") { shapes.append(term()) }
      return shapes.count == 1 ? shapes[0] : .either(shapes)
    }

    private mutating func term() -> ComposeShape {
      if take("=") { return .choice(word().split(separator: ",").map(String.init)) }
      if take("[") {
        let item = shape()
        return .list(item, isUnique: take("]") && take("1"))
      }
      if take("<") || take("(") {
        let member = shape()
        return .map(member, hasIdentifiers: rest.popFirst() == UInt8(ascii: ">"))
      }
      guard take("{") else {
        let name = word()
        guard let shape = named[name] ?? ComposeShape.Scalar(rawValue: name).map({ .scalar($0) })
        else { preconditionFailure("the Compose schema has no type '\(name)'") }
        return shape
      }
      var fields: [ComposeShape.Field] = []
      while !take("}") {
        let name = word()
        let isRequired = take("!")
        let keepsZero = take("*")
        precondition(!name.isEmpty, "the Compose schema has a field without a name")
        fields.append(
          .init(
            name: name, shape: take(":") ? shape() : .scalar(.string), isRequired: isRequired,
            keepsZero: keepsZero))
        _ = take(" ") || take("\n")
      }
      return .record(fields)
    }

    private mutating func take(_ character: Unicode.Scalar) -> Bool {
      guard rest.first == UInt8(ascii: character) else { return false }
      rest.removeFirst()
      return true
    }

    private mutating func word() -> String {
      let delimiters = Array(" \n:!*|}])>".utf8)
      let word = rest.prefix { !delimiters.contains($0) }
      rest = rest[word.endIndex...]
      return String(decoding: word, as: UTF8.self)
    }
  }
}
