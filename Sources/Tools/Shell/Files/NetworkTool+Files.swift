import Cluster
import Machines
import TLS
import Tree

// Network commands have no file system of their own, so the files that they name are read here.
extension NetworkTool {
  /// Replaces `-d @FILE` with the file's text and `-b FILE` with the cookies in it.
  static func curlArguments(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> [String] {
    var result = arguments
    for index in arguments.indices.dropFirst() {
      let option = arguments[index - 1]
      let value = arguments[index]
      let isShortOption = option.hasPrefix("-") && !option.hasPrefix("--")
      let isForm = option == "--data" || isShortOption && option.hasSuffix("d")
      if isForm || option == "--data-binary" || option == "--json", value.hasPrefix("@") {
        var bytes: Bytes = input
        if value == "@-" {
          try system.readInputToEnd()
        } else {
          guard let found = try system.find(String(value.dropFirst())).bytes else {
            throw .exit(26, "curl: option \(option): error encountered when reading a file")
          }
          bytes = found
        }
        result[index] = (isForm ? bytes.filter { $0 != 10 && $0 != 13 } : bytes).text
      } else if option == "--cookie" || isShortOption && option.hasSuffix("b"),
        !value.contains("="),
        let jar = try system.find(value).text
      {
        result[index] = jar.scannedLines.map { $0.split(separator: "\t") }.filter { $0.count == 7 }
          .map { "\($0[5])=\($0[6])" }.joined(separator: "; ")
      } else if option == "--cert" || option == "-E" {
        let key: String? = arguments.drop { $0 != "--key" }.dropFirst().first
        result[index] = try clientCertificate(value, key: key ?? value, &system)
      }
    }
    return result
  }

  /// The text of curl's client certificate, which must match the key.
  private static func clientCertificate(
    _ path: String, key: String, _ system: inout System
  ) throws(Halt) -> String {
    var text: String = ""
    var reason: String = "80000002:system library::No such file or directory"
    if let found = try system.find(path).text {
      text = found
      reason = "0480006C:PEM routines::no start line"
    }
    guard Certificate.all(in: text)?.isEmpty == false else {
      throw .exit(
        58,
        "curl: (58) could not load PEM client certificate from \(path), OpenSSL error error:\(reason), (no key found, wrong pass phrase, or wrong file format?)"
      )
    }
    guard let secret = try system.find(key).text,
      let pair = try? KeyPair(certificate: text, key: secret)
    else { throw .exit(58, "curl: (58) unable to set private key file: '\(key)' type PEM") }
    return pair.certificates[0].pem
  }

  /// Runs `getent passwd`, `getent group` or `getent hosts` without a key; nil for any other use.
  static func findEntries(_ arguments: [String], _ system: inout System) throws(Halt) -> Int32? {
    guard let database = arguments.first,
      ["passwd", "group"].contains(database) || arguments == ["hosts"]
    else { return nil }
    guard let text = try system.find("/etc/" + database).text else { return 2 }
    let lines = text.scannedLines.filter { !$0.isEmpty && !$0.hasPrefix("#") }
    let keys = arguments.dropFirst()
    let found = keys.compactMap { key in
      lines.first { line in
        let fields = line.split(separator: ":", omittingEmptySubsequences: false)
        return fields.count > 2 && (fields[0] == key || fields[2] == key)
      }
    }
    for line in keys.isEmpty ? lines : found { system.print(line) }
    return found.count == keys.count ? 0 : 2
  }

  /// Runs `sysctl -p [FILE]` or `sysctl --system`; nil for any other use.
  static func loadSettings(_ arguments: [String], _ system: inout System) throws(Halt) -> Int32? {
    let options = arguments.filter { $0.hasPrefix("-") }
    let letters = options.filter { !$0.hasPrefix("--") }.map { $0.prefix { $0 != "/" } }.joined()
    let isSystem = options.contains("--system")
    guard isSystem || letters.contains("p") || options.contains(where: { $0.hasPrefix("--load") })
    else { return nil }
    let isQuiet = letters.contains("q") || options.contains("--quiet")
    var files =
      arguments.filter { !$0.hasPrefix("-") }
      + options.filter { $0.contains("/") }.map { String($0.drop { $0 != "/" }) }
    let hasFileOperands = !files.isEmpty
    if isSystem {
      files = (system.names(in: "/etc/sysctl.d") ?? []).filter { $0.hasSuffix(".conf") }
        .map { "/etc/sysctl.d/" + $0 }
    }
    if isSystem || !hasFileOperands { files.append("/etc/sysctl.conf") }
    var status: Int32 = 0
    for file in files {
      guard let text = try system.find(file).text else {
        // Debian's own /etc/sysctl.conf holds only comments.
        if !hasFileOperands { continue }
        throw .exit(255, "sysctl: cannot open \"\(file)\": No such file or directory")
      }
      if isSystem, !isQuiet { system.print("* Applying \(file) ...") }
      var settings: [String] = []
      for (index, line) in text.scannedLines.map(\.trimmed).enumerated()
      where !line.isEmpty && !line.hasPrefix("#") && !line.hasPrefix(";") {
        if line.contains("=") {
          settings.append(String(line.drop { $0 == "-" }))
        } else {
          system.printError("sysctl: \(file)(\(index + 1)): invalid syntax, continuing...")
        }
      }
      if settings.isEmpty { continue }
      let words = ["sysctl", isQuiet ? "-qw" : "-w"] + settings
      status = max(status, try system.runTool(words, input: []) ?? 1)
    }
    return status
  }
}
