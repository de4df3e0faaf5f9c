import ClientHelp
import Cluster
import Servers
import Shell
import Tree
import Wire

/// redis-cli, which runs one command from its arguments, or several from standard input or a
/// prompt.
struct RedisClient: Command {
  let name = "redis-cli"

  private struct Options {
    var host = "127.0.0.1"
    var port = "6379"
    var password = ""
    var isRaw = false
    var isFormatted: Bool = false
    var command: [String] = []
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    try Exchanges.requireInstalled("redis-server", for: name, &system)
    var options = Options()
    options.password = system.session.variables["REDISCLI_AUTH"] ?? ""
    var words = arguments[...]
    while let word = words.first, word.hasPrefix("-") {
      words.removeFirst()
      switch word {
      case "-h": options.host = words.popFirst() ?? options.host
      case "-p": options.port = words.popFirst() ?? options.port
      case "-a", "--pass": options.password = words.popFirst() ?? ""
      case "-n":
        if words.popFirst() != "0" { system.report(ServerLimitations.redisDatabases) }
      case "-u": Self.read(url: words.popFirst() ?? "", into: &options)
      case "-r", "-i", "-s", "-d", "-t", "--user", "--cacert", "--cert", "--key", "--pattern",
        "--rdb", "--eval":
        system.report(ServerLimitations.option("redis-cli " + word))
        _ = words.popFirst()
      case "--no-auth-warning", "-c": continue
      case "--no-raw": options.isFormatted = true
      case "--raw": options.isRaw = true
      case "--help":
        system.print(HelpPage([name]).text(system.context.language))
        return 0
      case "-v", "--version":
        system.print("redis-cli " + (ClientOptions.version("REDIS_VERSION", system) ?? "7.4.6"))
        return 0
      default: system.report(ServerLimitations.option("redis-cli " + word))
      }
    }
    options.command = Array(words)
    if !options.command.isEmpty { return try send(options, &system) }
    try system.readInputToEnd()
    var lines = input.text.split(separator: "\n").map(String.init)[...]
    let prompt = "\(options.host):\(options.port)> "
    while true {
      var line = lines.popFirst()
      if line == nil { line = try system.readLine(prompt: prompt) }
      guard let line, !["exit", "quit"].contains(line.lowercased()) else { return 0 }
      options.command = Self.words(line)
      if !options.command.isEmpty { _ = try send(options, &system) }
    }
  }

  /// Reads `redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]`.
  private static func read(url: String, into options: inout Options) {
    let parts = URLParts(url)
    if let password = parts.password ?? parts.user { options.password = password }
    if !parts.host.isEmpty { options.host = parts.host }
    if let port = parts.port { options.port = port }
  }

  /// Splits a line at spaces outside quotes.
  private static func words(_ line: String) -> [String] {
    var words: [String] = []
    var current: String? = nil
    var quote: Character? = nil
    for character in line {
      if let open = quote {
        if character == open { quote = nil } else { current = (current ?? "") + String(character) }
      } else if character == "\"" || character == "'" {
        quote = character
        current = current ?? ""
      } else if character == " " {
        if let word = current { words.append(word) }
        current = nil
      } else {
        current = (current ?? "") + String(character)
      }
    }
    return words + (current.map { [$0] } ?? [])
  }

  private func send(_ options: Options, _ system: inout System) throws(Halt) -> Int32 {
    var requests = options.password.isEmpty ? [] : [["AUTH", options.password]]
    requests += [options.command, ["QUIT"]]
    let bytes = requests.flatMap { RedisReply.request($0).bytes }
    switch try Exchanges.send(options.host, options.port, bytes, &system) {
    case .failure(let reason):
      system.printError(
        "Could not connect to Redis at \(options.host):\(options.port): \(reason.rawValue)")
      return 1
    case .bytes(let answer):
      var rest = answer[...]
      var replies: [RedisReply] = []
      while let (reply, more) = RedisReply.read(rest) {
        replies.append(reply)
        rest = more
      }
      if !options.password.isEmpty, case .error(let text)? = replies.first {
        system.printError("AUTH failed: \(text)")
      }
      // Skip the reply to AUTH, if one was sent.
      let index = options.password.isEmpty ? 0 : 1
      guard replies.indices.contains(index) else { return 0 }
      let isFormatted = options.isFormatted || system.context.isTerminal && !options.isRaw
      system.print(isFormatted ? Self.formatted(replies[index]) : Self.raw(replies[index]))
      return 0
    }
  }

  private static func raw(_ reply: RedisReply) -> String {
    switch reply {
    case .simple(let text): text
    case .error(let text): text + "\n"
    case .number(let number): "\(number)"
    case .text(let text): text ?? ""
    case .list(let items): items.map(raw).joined(separator: "\n")
    }
  }

  private static func formatted(_ reply: RedisReply, indent: String = "") -> String {
    switch reply {
    case .simple(let text): return text
    case .error(let text): return "(error) \(text)"
    case .number(let number): return "(integer) \(number)"
    case .text(nil): return "(nil)"
    case .text(let text?):
      let safe = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
        .replacing("\r", with: "\\r").replacing("\n", with: "\\n")
      return "\"\(safe)\""
    case .list(let items):
      if items.isEmpty { return "(empty array)" }
      let width = String(items.count).count
      return items.enumerated().map { index, item in
        let number = String(index + 1).leftPadded(to: width) + ") "
        let deeper = indent + String(repeating: " ", count: number.count)
        return (index == 0 ? "" : indent) + number + formatted(item, indent: deeper)
      }.joined(separator: "\n")
    }
  }
}
