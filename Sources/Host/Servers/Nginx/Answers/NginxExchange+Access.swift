import Files
import Hashing
import Tree

import struct Wire.CIDR
import struct Wire.IPv4Address

// Access control for a location: methods, addresses, passwords.
extension NginxExchange {
  /// Returns the status with which to reject the request; nil if access is allowed.
  mutating func refusal(_ files: ProgramFiles) -> Int? {
    if let limit = location?.settings["limit_except"].first {
      let allowed = limit.arguments + (limit.arguments.contains("GET") ? ["HEAD"] : [])
      if !allowed.contains(method) {
        settings = settings.within(limit.block, keeping: ["proxy_pass"])
      }
    }
    let byAddress: NginxDirective? = addressRefusal()
    let byPassword = passwordRefusal(files)
    if settings.first("satisfy") == "any", byAddress == nil || byPassword == nil { return nil }
    if byAddress != nil {
      logError("error", "access forbidden by rule")
    }
    if byAddress != nil || byPassword == 401 {
      refuse(by: byAddress ?? settings["auth_basic"].first)
    }
    return byAddress == nil ? byPassword : 403
  }

  private func addressRefusal() -> NginxDirective? {
    let rules = (settings["allow"] + settings["deny"]).sorted {
      ($0.file, $0.line) < ($1.file, $1.line)
    }
    for rule in rules where Self.covers(rule.arguments.first ?? "", connection.client) {
      return rule.name == "deny" ? rule : nil
    }
    return nil
  }

  /// True when a rule such as `all`, `10.0.0.1` or `10.0.0.0/8` covers an address.
  private static func covers(_ rule: String, _ address: String) -> Bool {
    if rule == "all" { return true }
    guard let range = CIDR(parsing: rule), let client = IPv4Address(parsing: address) else {
      return rule == address
    }
    return range.contains(client)
  }

  private mutating func passwordRefusal(_ files: ProgramFiles) -> Int? {
    guard let realm = settings.first("auth_basic"), realm != "off" else { return nil }
    let encoded = request.headers["Authorization"]?.after("Basic ") ?? ""
    let credentials = String(decoding: Base64.decoded(encoded) ?? [], as: UTF8.self)
    let parts = credentials.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, let name = parts.first.map(String.init) else {
      return 401
    }
    user = name
    let path = NginxParser.path(
      text(settings.first("auth_basic_user_file") ?? ""), from: "/etc/nginx")
    guard let file = files.entry(at: path) else {
      logError("error", "open() \"\(path)\" failed (2: No such file or directory)")
      refuse(.missingFile(path: path))
      return 403
    }
    for line in file.text.split(separator: "\n") {
      let fields = line.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      guard fields.count >= 2, fields[0] == name else { continue }
      if Password.matches(String(parts[1]), fields[1]) { return nil }
      logError("error", "user \"\(name)\": password mismatch")
      return 401
    }
    logError("error", "user \"\(name)\" was not found in \"\(path)\"")
    return 401
  }
}

/// Verifies passwords against `htpasswd` entries.
enum Password {
  /// True when a password matches the stored entry; of the hashed forms, only Apache's MD5 forms are supported.
  static func matches(_ password: String, _ stored: String) -> Bool {
    if let plain = stored.after("{PLAIN}") { return plain == password }
    let parts = stored.split(separator: "$", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 4, parts[1] == "apr1" || parts[1] == "1" else {
      return stored == password
    }
    return MD5.crypt(password, salt: parts[2], magic: "$\(parts[1])$") == stored
  }
}
