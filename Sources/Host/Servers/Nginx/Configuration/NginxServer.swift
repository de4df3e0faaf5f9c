import Patterns
import TLS

/// A virtual server.
package struct NginxServer: Sendable {
  package let listens: [NginxListen]
  package let names: [Name]
  package let settings: NginxSettings
  let steps: [NginxDirective]
  let locations: [NginxLocation]
  package let file: String
  package let line: Int
  /// The reply to a TLS ClientHello: a certificate or an alert.
  package internal(set) var greeting = TLSHandshakeReply.open

  /// A name of `server_name`.
  package struct Name: Sendable {
    package let text: String
    /// Set if the name is a regular expression.
    let expression: Regex?

    /// True for a regular expression, a plain name, or a name with a wildcard at its beginning or end.
    var isValid: Bool {
      let stars = text.utf8.count { $0 == UInt8(ascii: "*") }
      return expression != nil
        || !text.contains("..")
          && (stars == 0 || stars == 1 && (text.hasPrefix("*.") || text.hasSuffix(".*")))
    }

    /// Ranks a match with `host`: 0 for exact, 1 for `*.a.b`, 2 for `a.*` and 3 for a regular
    /// expression. A longer `length` breaks ties. Returns nil if the name does not match.
    func rank(of host: String) -> (Int, length: Int)? {
      if let expression { return expression.captures(in: host) == nil ? nil : (3, 0) }
      if text == host { return (0, 0) }
      if text.hasPrefix(".") {
        if host == text.dropFirst() { return (0, 0) }
        return host.hasSuffix(text) ? (1, text.utf8.count) : nil
      }
      if text.hasPrefix("*.") {
        return host.hasSuffix(text.dropFirst()) && host.utf8.count > text.utf8.count - 1
          ? (1, text.utf8.count) : nil
      }
      if text.hasSuffix(".*") {
        return host.hasPrefix(text.dropLast()) ? (2, text.utf8.count) : nil
      }
      return nil
    }
  }

  /// The primary name, used in logs and redirects.
  package var name: String { names.first { $0.expression == nil }?.text ?? names.first?.text ?? "" }

  init(_ directive: NginxDirective, in settings: NginxSettings) throws(NginxProblem) {
    file = directive.file
    line = directive.line
    self.settings = settings.within(directive.block)
    var listens: [NginxListen] = []
    for item in directive.all("listen") {
      let listen = try NginxListen(item)
      if listens.contains(where: { $0.endpoint == listen.endpoint }) {
        throw item.problem("a duplicate listen \(listen.endpoint)")
      }
      listens.append(listen)
    }
    self.listens = listens.isEmpty ? [NginxListen()] : listens
    var names: [Name] = []
    for item in directive.all("server_name") {
      for text in item.arguments { names.append(try Self.name(text, item)) }
    }
    self.names = names.isEmpty ? [Name(text: "", expression: nil)] : names
    steps = directive.block.filter { NginxLocation.stepNames.contains($0.name) }
    locations = try NginxLocation.all(in: directive.block, self.settings)
    if self.listens.contains(where: \.isSecure), self.settings["ssl_certificate"].isEmpty,
      !self.settings.isOn("ssl_reject_handshake")
    {
      throw directive.problem(
        "no \"ssl_certificate\" is defined for the \"listen ... ssl\" directive")
    }
  }

  private static func name(
    _ text: String, _ directive: NginxDirective
  ) throws(NginxProblem) -> Name {
    guard text.hasPrefix("~") else {
      return Name(text: text.lowercased(), expression: nil)
    }
    let pattern = String(text.dropFirst())
    do throws(Expression.Failure) {
      return Name(text: text, expression: try Regex(pattern, .perl, foldsCase: true))
    } catch {
      throw directive.problem("pcre2_compile() failed: \(error.message) in \"\(pattern)\"")
    }
  }
}

/// An `upstream` block: a named group of backends.
package struct NginxUpstream: Sendable {
  package let name: String
  package let backends: [Backend]
  package let hashesAddress: Bool
  /// The argument of `hash`, whose expanded value selects a backend.
  package let hashKey: String?

  package struct Backend: Hashable, Sendable {
    /// `10.0.0.1:80`, `web:8080`.
    package let address: String
    package let weight: Int
    package let isBackup: Bool
    package let isDown: Bool
  }

  init(_ directive: NginxDirective) throws(NginxProblem) {
    name = directive.arguments.first ?? ""
    var backends: [Backend] = []
    for item in directive.all("server") {
      var weight = 1
      var isBackup = false
      var isDown = false
      for option in item.arguments.dropFirst() {
        let value = option.contains("=") ? String(option.drop { $0 != "=" }.dropFirst()) : ""
        switch option.prefixed(upTo: "=") {
        case "weight" where (Int(value) ?? 0) > 0: weight = min(65_535, Int(value) ?? 1)
        case "backup": isBackup = true
        case "down": isDown = true
        case "max_fails", "fail_timeout", "max_conns", "resolve", "service", "slow_start", "route":
          break
        default: throw item.problem("invalid parameter \"\(option)\"")
        }
      }
      backends.append(
        Backend(
          address: item.arguments.first ?? "", weight: weight, isBackup: isBackup, isDown: isDown))
    }
    if backends.isEmpty { throw directive.problem("no servers are inside upstream") }
    self.backends = backends
    hashesAddress = directive.first("ip_hash") != nil
    hashKey = directive.first("hash")?.arguments.first
  }
}
