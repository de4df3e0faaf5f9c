import Patterns

/// The directives in effect in a block: its own, and inherited directives that it does not override.
package struct NginxSettings: Sendable {
  private var table: [String: [NginxDirective]] = [:]

  /// Directives that nested blocks do not inherit.
  private static let uninherited: Set<String> = [
    "server", "location", "if", "limit_except", "return", "rewrite", "set", "break", "proxy_pass",
    "fastcgi_pass", "uwsgi_pass", "scgi_pass", "grpc_pass", "memcached_pass", "try_files", "listen",
    "server_name", "upstream", "map", "geo", "split_clients", "log_format", "stub_status",
    "empty_gif", "js_content", "internal",
  ]

  /// Returns the settings inside a nested block. `kept` names directives to inherit as an
  /// exception.
  func within(_ block: [NginxDirective], keeping kept: Set<String> = []) -> NginxSettings {
    var result = self
    for name in Self.uninherited where !kept.contains(name) { result.table[name] = nil }
    var seen: Set<String> = []
    for directive in block {
      // `root` and `alias` override each other.
      if directive.name == "root" { result.table["alias"] = nil }
      if directive.name == "alias" { result.table["root"] = nil }
      if seen.insert(directive.name).inserted { result.table[directive.name] = nil }
      result.table[directive.name, default: []].append(directive)
    }
    return result
  }

  subscript(name: String) -> [NginxDirective] { table[name] ?? [] }
  func first(_ name: String) -> String? { table[name]?.first?.arguments.first }
  func isOn(_ name: String, byDefault: Bool = false) -> Bool {
    first(name).map { $0.lowercased() == "on" } ?? byDefault
  }
}

/// A `location` of a server.
package struct NginxLocation: Sendable {
  enum Kind: Sendable {
    case exact, prefix
    /// `^~`: a prefix that takes precedence over regular expressions.
    case priorityPrefix
    case expression(Regex)
    case named
  }

  let kind: Kind
  package let name: String
  /// The directive as written, such as `location ^~ /images/`.
  package let text: String
  package let file: String
  package let line: Int
  package let settings: NginxSettings
  /// `set`, `if`, `rewrite`, `return` and `break`, in order.
  let steps: [NginxDirective]
  let children: [NginxLocation]

  static let stepNames: Set<String> = ["set", "if", "rewrite", "return", "break"]

  init(
    _ directive: NginxDirective, in settings: NginxSettings, inside parent: NginxLocation.Kind?,
    named parentName: String = ""
  ) throws(NginxProblem) {
    var arguments = directive.arguments
    if arguments.count == 1, let only = arguments.first {
      // The space between the modifier and the path is optional.
      for modifier in ["~*", "^~", "=", "~"] where only.hasPrefix(modifier) {
        arguments = [modifier, String(only.dropFirst(modifier.count))]
        break
      }
    }
    name = arguments.last ?? ""
    switch arguments.count == 2 ? arguments[0] : "" {
    case "=": kind = .exact
    case "^~": kind = .priorityPrefix
    case "~", "~*":
      do throws(Expression.Failure) {
        kind = .expression(try Regex(name, .perl, foldsCase: arguments[0] == "~*"))
      } catch {
        throw directive.problem("pcre2_compile() failed: \(error.message) in \"\(name)\"")
      }
    case "": kind = name.hasPrefix("@") ? .named : .prefix
    default: throw directive.problem("invalid location modifier \"\(arguments[0])\"")
    }
    if let parent {
      switch (parent, kind) {
      case (.exact, _):
        throw directive.problem(
          "location \"\(name)\" cannot be inside the exact location \"\(parentName)\"")
      case (.named, _):
        throw directive.problem(
          "location \"\(name)\" cannot be inside the named location \"\(parentName)\"")
      case (_, .named):
        throw directive.problem(
          "named location \"\(name)\" can be on the server level only")
      case (.expression, _), (_, .expression): break
      default:
        guard name.hasPrefix(parentName) else {
          throw directive.problem("location \"\(name)\" is outside location \"\(parentName)\"")
        }
      }
    }
    text = (["location"] + directive.arguments).joined(separator: " ")
    file = directive.file
    line = directive.line
    let innerSettings = settings.within(directive.block)
    self.settings = innerSettings
    steps = directive.block.filter { Self.stepNames.contains($0.name) }
    children = try Self.all(in: directive.block, innerSettings, inside: kind, named: name)
  }

  /// Parses the locations of a block, and rejects duplicates.
  static func all(
    in block: [NginxDirective], _ settings: NginxSettings, inside parent: Kind? = nil,
    named parentName: String = ""
  ) throws(NginxProblem) -> [NginxLocation] {
    var locations: [NginxLocation] = []
    for directive in block where directive.name == "location" {
      let location = try NginxLocation(
        directive, in: settings, inside: parent, named: parentName)
      if locations.contains(where: { $0.isSame(as: location) }) {
        throw directive.problem("duplicate location \"\(location.name)\"")
      }
      locations.append(location)
    }
    return locations
  }

  /// True when this location passes requests to a backend and `path` is its name without the trailing slash.
  func redirects(from path: String) -> Bool {
    guard name.hasSuffix("/"), name.dropLast() == path else { return false }
    switch kind {
    case .prefix, .priorityPrefix:
      return !settings["proxy_pass"].isEmpty || !settings["fastcgi_pass"].isEmpty
    default: return false
    }
  }

  func isExactly(_ path: String) -> Bool {
    if case .exact = kind { name == path } else { false }
  }

  private func isSame(as other: NginxLocation) -> Bool {
    guard name == other.name else { return false }
    switch (kind, other.kind) {
    case (.exact, .exact), (.named, .named): return true
    case (.prefix, .prefix), (.priorityPrefix, .priorityPrefix), (.prefix, .priorityPrefix),
      (.priorityPrefix, .prefix):
      return true
    default: return false
    }
  }
}
