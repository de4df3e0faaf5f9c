import Files
import Patterns

/// A configuration that nginx accepts.
package struct NginxConfiguration: Sendable {
  package let main: [NginxDirective]
  package let servers: [NginxServer]
  package let upstreams: [NginxUpstream]
  package let warnings: [NginxProblem]
  /// `log_format` by name.
  let formats: [String: String]
  let maps: [String: NginxMap]
  let settings: NginxSettings
  /// The files that it was read from.
  let files: [String]
  /// The host names that must resolve when nginx starts, each with the error to report otherwise.
  package let hosts: [(name: String, problem: NginxProblem)]

  /// Reads the file at a path and all that it includes.
  package init(
    _ path: String = "/etc/nginx/nginx.conf", files: ProgramFiles, globals: String = ""
  ) throws(NginxProblem) {
    var parser = NginxParser(files)
    main = try parser.parse(globals: globals) + parser.parse(path)
    guard main.contains(where: { $0.name == "events" }) else {
      var problem = NginxProblem("no \"events\" section in configuration")
      problem.isLate = true
      throw problem
    }
    self.files = parser.read
    let http = main.first { $0.name == "http" }?.block ?? []
    settings = NginxSettings().within(main).within(http)
    var maps: [String: NginxMap] = [:]
    for directive in http where ["map", "geo", "split_clients"].contains(directive.name) {
      let map = try NginxMap(directive)
      maps[map.name] = map
    }
    self.maps = maps
    var formats = ["combined": Self.combined]
    for directive in http where directive.name == "log_format" {
      let words = directive.arguments.dropFirst().filter { !$0.hasPrefix("escape=") }
      formats[directive.arguments[0]] = words.joined()
    }
    self.formats = formats
    var upstreams: [NginxUpstream] = []
    for directive in http where directive.name == "upstream" {
      let upstream = try NginxUpstream(directive)
      if upstreams.contains(where: { $0.name == upstream.name }) {
        throw directive.problem("duplicate upstream \"\(upstream.name)\"")
      }
      upstreams.append(upstream)
    }
    self.upstreams = upstreams
    var servers: [NginxServer] = []
    for directive in http where directive.name == "server" {
      servers.append(try NginxServer(directive, in: settings))
    }
    warnings = try Self.conflicts(among: servers)
    try NginxValidator.validate(http, formats, maps, files)
    for index in servers.indices { try servers[index].loadIdentity(files) }
    self.servers = servers
    hosts = try NginxValidator.hosts(http, upstreams)
  }

  static let combined =
    "$remote_addr - $remote_user [$time_local] \"$request\" $status $body_bytes_sent \"$http_referer\" \"$http_user_agent\""

  /// The addresses to listen on, each once, in the order of the configuration.
  package var listens: [NginxListen] {
    servers.flatMap(\.listens).reduce(into: []) { result, listen in
      if !result.contains(where: { $0.endpoint == listen.endpoint }) { result.append(listen) }
    }
  }

  /// Throws if an address has two default servers. Returns a warning for each duplicate server
  /// name, which stays with the first server.
  private static func conflicts(among servers: [NginxServer]) throws(NginxProblem) -> [NginxProblem]
  {
    var warnings: [NginxProblem] = []
    var defaults: Set<String> = []
    var names: Set<String> = []
    for server in servers {
      for listen in server.listens {
        if listen.isDefault, !defaults.insert(listen.endpoint).inserted {
          throw NginxProblem(
            "a duplicate default server for \(listen.endpoint)", in: listen.file, line: listen.line)
        }
        // Names are validated only if several servers share the address.
        let others = servers.count { $0.listens.contains { $0.endpoint == listen.endpoint } }
        if others > 1, let bad = server.names.first(where: { !$0.isValid }) {
          throw NginxProblem(
            "invalid server name or wildcard \"\(bad.text)\" on \(listen.endpoint)")
        }
        for name in server.names where !names.insert("\(listen.endpoint) \(name.text)").inserted {
          warnings.append(
            NginxProblem(
              "conflicting server name \"\(name.text)\" on \(listen.endpoint), ignored",
              isWarning: true))
        }
      }
    }
    return warnings
  }
}

/// A variable that `map`, `geo` or `split_clients` derives from another value.
struct NginxMap: Sendable {
  let name: String
  let source: String
  private var exactMatches: [String: String] = [:]
  private var patterns: [(Regex, String)] = []
  private var fallback = ""
  private let matchesHosts: Bool
  /// The buckets of `split_clients`. `end` is the exclusive upper bound of a bucket's hashes, or
  /// zero for the `*` bucket.
  private var shares: [(end: UInt32, value: String)] = []

  init(_ directive: NginxDirective) throws(NginxProblem) {
    let last = directive.arguments.last ?? ""
    guard last.hasPrefix("$") else {
      throw directive.problem("invalid variable name \"\(last)\"")
    }
    name = String(last.dropFirst())
    source = directive.arguments.count > 1 ? directive.arguments[0] : "$remote_addr"
    matchesHosts = directive.first("hostnames") != nil
    if directive.name == "split_clients" {
      try readShares(directive)
      return
    }
    for pair in directive.block where pair.name != "hostnames" && pair.name != "volatile" {
      let value = pair.arguments.first ?? ""
      if pair.name == "default" || pair.name == "*" {
        fallback = value
      } else if pair.name.hasPrefix("~") {
        let foldsCase = pair.name.hasPrefix("~*")
        let pattern = String(pair.name.dropFirst(foldsCase ? 2 : 1))
        do throws(Expression.Failure) {
          patterns.append((try Regex(pattern, .perl, foldsCase: foldsCase), value))
        } catch {
          throw pair.problem("pcre2_compile() failed: \(error.message) in \"\(pattern)\"")
        }
      } else {
        let key = pair.name.hasPrefix("\\") ? String(pair.name.dropFirst()) : pair.name
        exactMatches[key.lowercased()] = value
      }
    }
  }

  private mutating func readShares(_ directive: NginxDirective) throws(NginxProblem) {
    var sum: UInt64 = 0
    for pair in directive.block {
      let value = pair.arguments.first ?? ""
      if pair.name == "*" {
        shares.append((0, value))
        continue
      }
      // A percentage has up to two decimal places, and is summed in hundredths.
      let parts = pair.name.dropLast().split(separator: ".", omittingEmptySubsequences: false)
      let fraction = ((parts.count > 1 ? String(parts[1]) : "") + "00").prefix(2)
      guard pair.name.hasSuffix("%"), parts.count < 3, let whole = UInt64(parts.first ?? ""),
        let hundredths = UInt64(fraction), whole <= 100, whole * 100 + hundredths > 0
      else { throw pair.problem("invalid percent value \"\(pair.name)\"") }
      sum += whole * 100 + hundredths
      guard sum <= 10_000 else { throw directive.problem("percent total is greater than 100%") }
      shares.append((UInt32(sum * UInt64(UInt32.max) / 10_000), value))
    }
  }

  /// Returns the template that `text` maps to, with the capture groups if a regular expression
  /// matched.
  func value(of text: String) -> (String, captures: [String]) {
    if !shares.isEmpty {
      let hash = MurmurHash.of(text.bytes)
      return (shares.first { $0.end == 0 || hash < $0.end }?.value ?? "", [])
    }
    let key = text.lowercased()
    if let value = exactMatches[key] { return (value, []) }
    if matchesHosts {
      var rest = key[...]
      while let dot = rest.firstIndex(of: ".") {
        rest = rest[dot...]
        if let value = exactMatches["*" + rest] ?? exactMatches[String(rest)] { return (value, []) }
        rest = rest.dropFirst()
      }
    }
    // Regular expressions are not tried on an empty string.
    for (pattern, value) in patterns where !text.isEmpty {
      if let captures = pattern.captures(in: text) { return (value, captures) }
    }
    return (fallback, [])
  }
}
