import Files
import Patterns

import struct Wire.IPv4Address

/// nginx's checks of directives that are in a valid context: values, variables, missing files.
enum NginxValidator {
  static func validate(
    _ http: [NginxDirective], _ formats: [String: String], _ maps: [String: NginxMap],
    _ files: ProgramFiles
  ) throws(NginxProblem) {
    var known = Set(maps.keys)
    collectVariables(http, &known)
    try validate(http, inExpression: false, formats, known, files)
  }

  private static func validate(
    _ block: [NginxDirective], inExpression: Bool, _ formats: [String: String],
    _ known: Set<String>, _ files: ProgramFiles
  ) throws(NginxProblem) {
    for (index, directive) in block.enumerated() {
      let first = directive.arguments.first ?? ""
      switch directive.name {
      case "access_log" where directive.arguments.count > 1:
        let format = directive.arguments[1]
        if formats[format] == nil, !format.contains("=") {
          throw directive.problem("unknown log format \"\(format)\"")
        }
      case "root", "alias":
        let earlier = block[..<index].last { $0.name == "root" || $0.name == "alias" }
        if let earlier {
          throw directive.problem(
            earlier.name == directive.name
              ? "\"\(directive.name)\" directive is duplicate"
              : "\"\(directive.name)\" directive is duplicate, \"\(earlier.name)\" directive was specified earlier"
          )
        }
      case "return":
        let isURL =
          first.hasPrefix("http://") || first.hasPrefix("https://") || first.hasPrefix("$")
        guard
          Int(first).map({ (0...999).contains($0) }) ?? (isURL && directive.arguments.count == 1)
        else { throw directive.problem("invalid return code \"\(first)\"") }
      case "if":
        let last = directive.arguments.last ?? ""
        guard first.hasPrefix("("), last.hasSuffix(")") else {
          throw directive.problem("invalid condition \"\(first.hasPrefix("(") ? last : first)\"")
        }
      case "rewrite":
        try compile(first, directive)
        if directive.arguments.count == 3,
          !["last", "break", "redirect", "permanent"].contains(directive.arguments[2])
        {
          throw directive.problem("invalid parameter \"\(directive.arguments[2])\"")
        }
      case "set" where !first.hasPrefix("$"):
        throw directive.problem("invalid variable name \"\(first)\"")
      case "proxy_pass" where !first.contains("$"):
        guard let url = NginxURL(first) else { throw directive.problem("invalid URL prefix") }
        if inExpression, !url.path.isEmpty {
          throw directive.problem(
            "\"proxy_pass\" cannot have URI part in location given by regular expression, or inside named location, or inside \"if\" statement, or inside \"limit_except\" block"
          )
        }
      case "error_page":
        for code in directive.arguments.dropLast() where !code.hasPrefix("=") {
          guard let number = Int(code) else { throw directive.problem("invalid value \"\(code)\"") }
          if !(300...599).contains(number) {
            throw directive.problem("value \"\(code)\" must be between 300 and 599")
          }
        }
      case "ssl_certificate", "ssl_certificate_key":
        let path = NginxParser.path(first, from: "/etc/nginx")
        if !first.contains("$"), !first.hasPrefix("data:"), files.entry(at: path) == nil {
          let what = directive.name == "ssl_certificate" ? "certificate" : "certificate key"
          throw NginxProblem(
            "cannot load \(what) \"\(path)\": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory:calling fopen(\(path), r) error:10000080:BIO routines::no such file)"
          ).reading(path)
        }
      default:
        let isTime = directive.name.hasSuffix("_timeout") || directive.name.hasSuffix("_time")
        let isSize = directive.name.hasSuffix("_size")
        let letters = isTime ? "0123456789smhdwMy" : "0123456789kKmMgG"
        if isTime || isSize, let value = directive.arguments.first, !value.contains("$"),
          value.isEmpty || !value.allSatisfy(letters.contains)
        {
          throw directive.problem("\"\(directive.name)\" directive invalid value")
        }
      }
      if templated.contains(directive.name) {
        for text in directive.arguments {
          for name in NginxTemplate(text).variables where !NginxVariables.isKnown(name, known) {
            throw NginxProblem("unknown \"\(name)\" variable")
          }
        }
      }
      let isExpression =
        directive.name == "if" || directive.name == "limit_except"
        || directive.name == "location" && (first.hasPrefix("~") || first.hasPrefix("@"))
      if !["map", "geo", "types", "split_clients"].contains(directive.name) {
        try validate(
          directive.block, inExpression: isExpression, formats, known, files)
      }
    }
  }

  /// Directives whose arguments may hold variables.
  private static let templated: Set<String> = [
    "return", "set", "if", "proxy_pass", "proxy_set_header", "add_header", "root", "alias",
    "try_files", "log_format", "access_log", "error_page", "proxy_redirect", "sub_filter", "hash",
  ]

  private static func compile(
    _ pattern: String, _ directive: NginxDirective
  ) throws(NginxProblem) {
    do throws(Expression.Failure) { _ = try Regex(pattern, .perl) } catch {
      throw directive.problem("pcre2_compile() failed: \(error.message) in \"\(pattern)\"")
    }
  }

  /// Collects the variables that the configuration defines with `set` or named capture groups.
  private static func collectVariables(_ block: [NginxDirective], _ known: inout Set<String>) {
    for directive in block {
      if directive.name == "set" || directive.name == "auth_request_set",
        let name = directive.arguments.first
      {
        known.insert(String(name.dropFirst()))
      }
      for text in directive.arguments
      where text.utf8.contains(UInt8(ascii: "?")) && text.contains("(?") {
        for (name, _) in (try? Regex(text.strippingTilde, .perl))?.names ?? [] {
          known.insert(name)
        }
      }
      collectVariables(directive.block, &known)
    }
  }

  /// The host names that must resolve when nginx starts, each with the error to report otherwise.
  static func hosts(
    _ http: [NginxDirective], _ upstreams: [NginxUpstream]
  ) throws(NginxProblem) -> [(name: String, problem: NginxProblem)] {
    var hosts: [(name: String, problem: NginxProblem)] = []
    for directive in http where directive.name == "upstream" {
      for server in directive.all("server") {
        let address = server.arguments.first ?? ""
        if !isAddress(address), let name = NginxURL("http://" + address)?.host, !isAddress(name) {
          hosts.append((name, server.problem("host not found in upstream \"\(address)\"")))
        }
      }
    }
    func walk(_ block: [NginxDirective]) {
      for directive in block {
        if directive.name == "proxy_pass", let text = directive.arguments.first,
          !text.contains("$"), let url = NginxURL(text), !isAddress(url.host),
          !upstreams.contains(where: { $0.name == url.host })
        {
          hosts.append((url.host, directive.problem("host not found in upstream \"\(url.host)\"")))
        }
        walk(directive.block)
      }
    }
    walk(http)
    return hosts
  }

  static func isAddress(_ host: String) -> Bool {
    IPv4Address(parsing: host) != nil || host.hasPrefix("[")
      || host.hasPrefix("unix:")
  }
}

extension String {
  /// A pattern from `location`, `server_name` or `map` without its `~` or `~*` prefix.
  fileprivate var strippingTilde: String {
    if hasPrefix("~*") { return String(dropFirst(2)) }
    return hasPrefix("~") ? String(dropFirst()) : self
  }
}
