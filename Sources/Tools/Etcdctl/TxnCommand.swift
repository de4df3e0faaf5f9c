import Cluster
import Flags
import Tree

/// `etcdctl txn`: reads comparisons, success requests and failure requests, each list ended by a
/// blank line.
struct TxnCommand: EtcdCommand {
  let path: [String] = ["txn"]
  let flags: [FlagSpec] = [FlagSpec("interactive", "i", .bool)]

  private struct Request {
    let command: any KeyCommand
    let flags: EtcdFlags
    let query: StoreQuery
  }

  private static let commands: [any KeyCommand] = [GetCommand(), PutCommand(), DelCommand()]
  private static let responseNames: [String: String] = [
    "get": "ResponseRange", "put": "ResponsePut", "del": "ResponseDeleteRange",
  ]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard flags.arguments.isEmpty else {
      throw .exit(128, "Error: txn command does not accept argument")
    }
    // Text after the last newline is not a line.
    var lines = input.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      .dropLast()
    func section<Item>(
      _ prompt: String, _ parse: (String) throws(Halt) -> Item
    ) throws(Halt) -> [Item] {
      if flags.has("interactive") { system.print(prompt) }
      var items: [Item] = []
      while let bytes = lines.popFirst() {
        let line = Substring(bytes).drop(while: \.isWhitespace)
        guard let last = line.lastIndex(where: { !$0.isWhitespace }) else { return items }
        items.append(try parse(String(line[...last])))
      }
      if input.isEmpty, let limitation = EtcdLimitations.prompts["etcdctl txn"] {
        system.report(limitation)
      }
      throw .exit(3, "Error: EOF")
    }
    let comparisons = try section("compares:", Self.comparison)
    let success = try section("success requests (get, put, del):", Self.request)
    let failure = try section("failure requests (get, put, del):", Self.request)
    guard
      case .transaction(let succeeded, let replies, let revision) = try system.store(
        .transaction(comparisons, success: success.map(\.query), failure: failure.map(\.query)))
    else { throw EtcdFlags.timeoutError }
    var text = [succeeded ? "SUCCESS" : "FAILURE"]
    var responses: [Value] = []
    for (request, reply) in zip(succeeded ? success : failure, replies) {
      let output = request.command.output(reply, request.flags)
      text += [""] + output.lines
      var response: Value = ["header": ["revision": .int(revision)]]
      for (name, field) in output.fields { response[name] = field }
      let name = Self.responseNames[request.command.path[0]] ?? ""
      responses.append(["Response": .object(Fields([(name, response)]))])
    }
    // Go's JSON omits false.
    let outcome: [(String, Value)] = succeeded ? [("succeeded", .bool(true))] : []
    system.print(
      flags.format == "json"
        ? EtcdJSON.response(revision, outcome + [("responses", .array(responses))])
        : text.joined(separator: "\n"))
    return 0
  }

  /// Parses `TARGET("KEY") RELATION "VALUE"`.
  private static func comparison(_ line: String) throws(Halt) -> KeyComparison {
    let malformed = "Error: malformed comparison: " + line
    guard let open = line.firstIndex(of: "(") else { throw .exit(3, malformed) }
    let name = line[..<open]
    var rest = line[open...].dropFirst()
    let key = quoted(&rest)
    var sign: Substring = ""
    if key != nil, rest.hasPrefix(") ") {
      rest = rest.dropFirst().drop(while: \.isWhitespace)
      sign = rest.prefix { !$0.isWhitespace }
      rest = rest.dropFirst(sign.count).drop(while: \.isWhitespace)
    }
    guard let key, !sign.isEmpty, let value = quoted(&rest) else {
      throw .exit(3, malformed + "; got \(name)(\(goQuoted(key ?? ""))) \(sign) \"\"")
    }
    let target: KeyComparison.Target?
    switch name {
    case "val", "value": target = .value(value)
    case "ver", "version": target = Int64(value).map { .version($0) }
    case "c", "create": target = Int64(value).map { .createRevision($0) }
    case "m", "mod": target = Int64(value).map { .modRevision($0) }
    // etcdctl 3.5 passes the lease ID as a string, which its client library rejects.
    case "lease": throw .exit(2, "panic: bad value")
    default: throw .exit(3, malformed + " (unknown target \(name))")
    }
    guard let target else { throw .exit(3, "Error: invalid txn compare request: " + line) }
    guard let relation = KeyComparison.Relation(rawValue: String(sign)) else {
      throw .exit(2, "panic: Unknown result op")
    }
    return KeyComparison(key, relation, target)
  }

  private static func request(_ line: String) throws(Halt) -> Request {
    var words: [String] = []
    var rest = line[...]
    while !rest.isEmpty {
      if let word = quoted(&rest) {
        words.append(word)
      } else {
        let word = rest.prefix { !$0.isWhitespace }
        words.append(String(word))
        rest = rest[word.endIndex...]
      }
      rest = rest.drop(while: \.isWhitespace)
    }
    guard words.count >= 2 else { throw .exit(3, "Error: invalid txn compare request: " + line) }
    guard let command = commands.first(where: { words.starts(with: $0.path) }),
      let flags = try? EtcdFlags(words, for: command)
    else { throw .exit(3, "Error: invalid txn request: " + line) }
    return Request(command: command, flags: flags, query: try command.query(flags, input: ""))
  }

  /// Removes a double-quoted Go string from the start of the text, and returns its value.
  private static func quoted(_ text: inout Substring) -> String? {
    guard text.first == "\"" else { return nil }
    var isEscaped = false
    for index in text.indices.dropFirst() {
      if !isEscaped, text[index] == "\"" {
        guard let value = GoUnquoting.unquoted(String(text[...index])) else { return nil }
        text = text[index...].dropFirst()
        return value
      }
      isEscaped = !isEscaped && text[index] == "\\"
    }
    return nil
  }
}
