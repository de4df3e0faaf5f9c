import Cluster
import Messages
import Tree

/// Replaces `$NAME` and `${NAME...}` as compose-go's template package does.
struct ComposeInterpolation {
  enum Problem: Error {
    case invalid
    case missing(String)
    case tooLarge(Limit)
  }

  /// A variable that the text refers to, for `config --variables`.
  struct Reference {
    let name: String
    /// `-`, `+` or `?`, and the text after it.
    let modifier: (symbol: Unicode.Scalar, text: String)?
  }

  private typealias Scalars = ArraySlice<Unicode.Scalar>

  private static let depthLimit: Limit = .nesting(32)
  private static let sizeLimit = Limit(mebibytes: 1, "in a value", "（单个值）")

  var variables: ComposeVariables
  private(set) var references: [Reference] = []
  /// The distinct warnings, in order of first occurrence.
  private(set) var warnings: [String] = []

  private var warned: Set<String> = []

  init(_ variables: ComposeVariables) { self.variables = variables }

  mutating func expand(_ text: String) throws(Problem) -> String {
    guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
    return try expand(Array(text.unicodeScalars)[...], depth: 0)
  }

  private mutating func expand(_ text: Scalars, depth: Int) throws(Problem) -> String {
    guard depth <= Self.depthLimit.count else { throw .tooLarge(Self.depthLimit) }
    var result = ""
    var rest = text
    while let scalar = rest.popFirst() {
      guard result.utf8.count <= Self.sizeLimit.count else { throw .tooLarge(Self.sizeLimit) }
      if scalar == "$", rest.first == "{" {
        guard let end = Self.closingBrace(in: rest) else { throw .invalid }
        result += try value(of: rest[rest.startIndex + 1..<end], depth: depth)
        rest = rest[(end + 1)...]
      } else if scalar == "$", case let name = Self.name(in: rest), !name.isEmpty {
        result += try value(of: name, depth: depth)
        rest = rest[name.endIndex...]
      } else {
        if scalar == "$", rest.first == "$" { rest.removeFirst() }
        result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// `NAME`, or `NAME[:](-|+|?)TEXT`. With the colon, an empty variable counts as unset.
  private mutating func value(of expression: Scalars, depth: Int) throws(Problem) -> String {
    let name = String(String.UnicodeScalarView(Self.name(in: expression)))
    guard !name.isEmpty else { throw .invalid }
    var rest = expression.dropFirst(name.utf8.count)
    var value = variables[name]
    guard !rest.isEmpty else {
      references.append(Reference(name: name, modifier: nil))
      if value == nil {
        warn("The \(goQuoted(name)) variable is not set. Defaulting to a blank string.")
      }
      return value ?? ""
    }
    if rest.first == ":" {
      rest.removeFirst()
      if value == "" { value = nil }
    }
    guard let symbol = rest.popFirst(), "-+?".unicodeScalars.contains(symbol) else {
      throw .invalid
    }
    references.append(
      Reference(name: name, modifier: (symbol, String(String.UnicodeScalarView(rest)))))
    if symbol == "+" { return value == nil ? "" : try expand(rest, depth: depth + 1) }
    if let value { return value }
    let text = try expand(rest, depth: depth + 1)
    if symbol == "-" { return text }
    throw .missing("required variable \(name) is missing a value\(text.isEmpty ? "" : ": " + text)")
  }

  private static func name(in text: Scalars) -> Scalars {
    let name = text.prefix {
      $0 == "_" || $0.isASCII && $0.properties.isAlphabetic || ("0"..."9").contains($0)
    }
    return name.first?.properties.numericType != nil ? name.prefix(0) : name
  }

  private static func closingBrace(in text: Scalars) -> Int? {
    var depth = 0
    for index in text.indices {
      if text[index] == "{" { depth += 1 }
      if text[index] == "}" { depth -= 1 }
      if depth == 0 { return index }
    }
    return text.lastIndex(of: "}")
  }

  private mutating func warn(_ text: String) {
    if warned.insert(text).inserted { warnings.append(text) }
  }

  // MARK: Trees

  /// Expands every string in a tree, and casts those that the schema types as Booleans or numbers.
  mutating func expand(
    _ value: Value, at path: [String] = [], _ system: inout System
  ) throws(Halt) -> Value {
    switch value {
    case .array(let items):
      var result: [Value] = []
      for item in items { result.append(try expand(item, at: path + ["[]"], &system)) }
      return .array(result)
    case .object(var members):
      for (key, member) in members { members[key] = try expand(member, at: path + [key], &system) }
      return .object(members)
    case .string(let template):
      let field: String = path.joined(separator: ".")
      let text: String
      do throws(Problem) { text = try expand(template) } catch {
        switch error {
        case .missing(let problem):
          let name: String = references.last { $0.modifier?.symbol == "?" }?.name ?? ""
          system.explain(
            Reason(
              .command, .missing(.variable(name), namedBy: .field(field)),
              Text(
                "\(field) requires $\(name), but neither the shell nor .env gives it a value",
                "\(field) 需要 $\(name)，但 shell 和 .env 中都没有它的值"),
              fix: Text(
                "Export it, or set it in .env or --env-file; env_file is not used for interpolation",
                "导出它，或在 .env、--env-file 中设置它；env_file 不参与变量插值")))
          throw .failure("error while interpolating \(field): \(problem)")
        case .tooLarge(let limit): throw system.refuse(limit)
        case .invalid:
          throw .failure(
            "invalid interpolation format for \(field).\nYou may need to escape any $ with another $.\n\(template)"
          )
        }
      }
      try system.spend(bytes: text.utf8.count)
      return try cast(text, at: path)
    default: return value
    }
  }

  private mutating func cast(_ text: String, at path: [String]) throws(Halt) -> Value {
    let problem: String
    switch ComposeSchema.root[path: path]?.alternatives.first {
    case .scalar(.boolean)?:
      let word = text.lowercased()
      if word == "true" || word == "false" { return .bool(word == "true") }
      if case .bool(let flag) = YAMLScalar(word) {
        warn("\(goQuoted(text)) for boolean is not supported by YAML 1.2, please use `\(flag)`")
        return .bool(flag)
      }
      problem = "invalid boolean: \(text)"
    case .scalar(.integer)?:
      if let number = Int64(text) { return .int(number) }
      problem = "strconv.Atoi: parsing \(goQuoted(text)): invalid syntax"
    case .scalar(.number)?:
      if let number = Value(number: text) { return number }
      problem = "strconv.ParseFloat: parsing \(goQuoted(text)): invalid syntax"
    default: return .string(text)
    }
    throw .failure(
      "error while interpolating \(path.joined(separator: ".")): failed to cast to expected type: \(problem)"
    )
  }
}
