import Messages
import Tree

/// A directive's allowed contexts and arguments, from the `ngx_command_t` tables of nginx 1.29.
struct NginxRule: Sendable {
  enum Form: Hashable, Sendable { case plain, flag, block }

  let contexts: NginxContext
  let form: Form
  /// The allowed numbers of arguments.
  let counts: ClosedRange<Int>

  /// The rules for a directive. It has several if its syntax differs between contexts.
  static func rules(of name: String) -> [NginxRule] { table[name] ?? [] }

  static var names: [String] { table.keys.sorted { $0.precedes($1) } }

  private static let table: [String: [NginxRule]] = {
    var rule: NginxRule?
    return RowFile("nginx-directives.txt", text: EmbeddedFiles.text).read(into: [:]) { table, row in
      guard row.isIndented else { return rule = try NginxRule(row) }
      guard let rule else { throw row.problem("no heading") }
      for name in row.words { table[name, default: []].append(rule) }
    }
  }()

  /// Parses a heading of `nginx-directives.txt`, such as `http server / flag 1`.
  private init(_ heading: RowFile.Row) throws {
    let parts: [RowFile.Row] = try heading.cells("/", count: 2...2)
    contexts = try parts[0].cells().reduce(into: []) { contexts, word in
      contexts.insert(
        try word.value("context") { name in Self.contextsByName.first { $0.0 == name }?.1 })
    }
    let words: [RowFile.Row] = try parts[1].cells(count: 1...2)
    form =
      words.count == 1
      ? .plain : try words[0].value("form") { ["flag": Form.flag, "block": .block][$0] }
    let range: RowFile.Row = words[words.count - 1]
    let numbers: [Int] = try range.cells("+")[0].cells("-", count: 1...2).map {
      try $0.value("count") { Int($0) }
    }
    counts = numbers[0]...(range.text.hasSuffix("+") ? Int.max : numbers[numbers.count - 1])
  }

  private static let contextsByName: [(Substring, NginxContext)] = [
    ("main", .main), ("events", .events), ("http", .http), ("server", .server),
    ("location", .location), ("upstream", .upstream), ("ifInServer", .ifInServer),
    ("ifInLocation", .ifInLocation), ("limitExcept", .limitExcept), ("stream", .stream),
    ("streamServer", .streamServer), ("streamUpstream", .streamUpstream),
  ]
}
