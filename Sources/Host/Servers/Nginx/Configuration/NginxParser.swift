import Files
import Messages
import Patterns

/// Parses a configuration and its includes, and checks each directive's context and arguments.
struct NginxParser {
  /// For blocks and includes together.
  private static let depthLimit: Limit = .nesting(64)

  let files: ProgramFiles
  /// The files that were read, in order.
  private(set) var read: [String] = []
  private var depth = 0
  /// The file name of the directives that `-g` gives.
  static let commandLine: String = "command line"

  init(_ files: ProgramFiles) { self.files = files }

  mutating func parse(_ path: String) throws(NginxProblem) -> [NginxDirective] {
    guard let file = files.entry(at: path) else {
      throw NginxProblem("open() \"\(path)\" failed (2: No such file or directory)").reading(path)
    }
    return try parse(file, path, .main)
  }

  /// Reads the directives of the command line.
  mutating func parse(globals: String) throws(NginxProblem) -> [NginxDirective] {
    guard !globals.isEmpty else { return [] }
    let text = globals.contains(";") ? globals : globals + ";"
    var reader = NginxReader(text.bytes, file: Self.commandLine)
    return try block(&reader, .main, isFile: true)
  }

  private mutating func parse(
    _ entry: ServerFile, _ path: String, _ context: NginxContext
  ) throws(NginxProblem) -> [NginxDirective] {
    if entry.isFolder {
      throw NginxProblem("read() \"\(path)\" failed (21: Is a directory)").reading(path)
    }
    if !read.contains(path) { read.append(path) }
    var reader = NginxReader(entry.bytes, file: path)
    return try block(&reader, context, isFile: true)
  }

  private mutating func block(
    _ reader: inout NginxReader, _ context: NginxContext, isFile: Bool
  ) throws(NginxProblem) -> [NginxDirective] {
    var directives: [NginxDirective] = []
    while true {
      let (words, end) = try reader.words()
      guard let name = words.first else {
        if end == .file, isFile { return directives }
        if end == .closing, !isFile { return directives }
        throw NginxProblem(
          end == .file ? "unexpected end of file, expecting \"}\"" : "unexpected \"}\"",
          in: reader.file, line: reader.line)
      }
      var directive = NginxDirective(
        name: name, arguments: Array(words.dropFirst()), file: reader.file, line: reader.line)
      if name == "include" {
        directives += try included(directive, end, context)
        continue
      }
      if context != .pairs { try check(directive, end, context, directives) }
      if end == .opening {
        guard let inner = context.inside(name) else {
          throw directive.problem("unexpected \"{\"")
        }
        depth += 1
        guard depth <= Self.depthLimit.count else {
          throw directive.problem(Self.depthLimit.text.english)
        }
        directive.block = try block(&reader, inner, isFile: false)
        depth -= 1
      }
      directives.append(directive)
    }
  }

  private mutating func included(
    _ directive: NginxDirective, _ end: NginxReader.End, _ context: NginxContext
  ) throws(NginxProblem) -> [NginxDirective] {
    guard end == .semicolon else {
      throw directive.problem("directive \"include\" is not terminated by \";\"")
    }
    guard directive.arguments.count == 1, let pattern = directive.arguments.first else {
      throw directive.problem("invalid number of arguments in \"include\" directive")
    }
    let path = Self.path(pattern, from: "/etc/nginx")
    depth += 1
    guard depth <= Self.depthLimit.count else {
      throw directive.problem(Self.depthLimit.text.english)
    }
    defer { depth -= 1 }
    guard pattern.contains(where: { "*?[".contains($0) }) else {
      guard let entry = files.entry(at: path) else {
        throw directive.problem("open() \"\(path)\" failed (2: No such file or directory)").reading(
          path)
      }
      return try parse(entry, path, context)
    }
    var directives: [NginxDirective] = []
    for found in matches(path) {
      if let entry = files.entry(at: found) { directives += try parse(entry, found, context) }
    }
    return directives
  }

  /// Resolves a path from the configuration against `folder`.
  static func path(_ path: String, from folder: String) -> String {
    path.hasPrefix("/") ? path : folder + "/" + path
  }

  /// Expands a glob, in byte order. A hidden file matches only a pattern that starts with a dot.
  private func matches(_ pattern: String) -> [String] {
    var found = [""]
    for part in pattern.split(separator: "/") {
      found = found.flatMap { folder -> [String] in
        let pattern = Glob(String(part))
        guard pattern.isPattern else { return [folder + "/" + part] }
        return files.list(folder.isEmpty ? "/" : folder)
          .filter { name in
            (!name.hasPrefix(".") || part.hasPrefix("."))
              && pattern.matches(name)
          }
          .map { folder + "/" + $0 }
      }
    }
    return found
  }

  private func check(
    _ directive: NginxDirective, _ end: NginxReader.End, _ context: NginxContext,
    _ before: [NginxDirective]
  ) throws(NginxProblem) {
    let name = directive.name
    let count = directive.arguments.count
    let rules = NginxRule.rules(of: name)
    guard !rules.isEmpty else { throw directive.problem("unknown directive \"\(name)\"") }
    guard let rule = rules.first(where: { !$0.contexts.isDisjoint(with: context) }) else {
      throw directive.problem("\"\(name)\" directive is not allowed here")
    }
    if rule.form != .block, end != .semicolon {
      throw directive.problem("directive \"\(name)\" is not terminated by \";\"")
    }
    if rule.form == .block, end != .opening {
      throw directive.problem("directive \"\(name)\" has no opening \"{\"")
    }
    guard rule.counts.contains(count) else {
      throw directive.problem("invalid number of arguments in \"\(name)\" directive")
    }
    if before.contains(where: { $0.name == name }), isSingle(name, rule) {
      throw directive.problem("\"\(name)\" directive is duplicate")
    }
    if rule.form == .flag, let value = directive.arguments.first,
      !["on", "off"].contains(value.lowercased())
    {
      throw directive.problem(
        "invalid value \"\(value)\" in \"\(name)\" directive, it must be \"on\" or \"off\"")
    }
  }

  /// True when a block may have only one directive of a name.
  private func isSingle(_ name: String, _ rule: NginxRule) -> Bool {
    if ["http", "events", "try_files", "keepalive_timeout", "user", "expires"].contains(name) {
      return true
    }
    guard rule.form != .block, rule.counts == 1...1 else { return false }
    return !Self.repeatable.contains(name)
  }

  /// Directives with one argument that may appear more than once in a block.
  private static let repeatable = [
    "allow", "deny", "env", "load_module", "mirror", "set_real_ip_from", "ssl_certificate",
    "ssl_certificate_key", "proxy_hide_header", "proxy_pass_header", "fastcgi_hide_header",
    "fastcgi_pass_header", "grpc_hide_header", "grpc_pass_header", "debug_connection", "root",
    "alias", "modern_browser_value", "ancient_browser_value",
  ]
}
