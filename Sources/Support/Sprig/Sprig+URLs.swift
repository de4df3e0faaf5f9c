import Tree

extension Sprig {
  static let urls: [Function] = [
    Function("urlParse", [.string], body: parseURL), Function("urlJoin", [.map], body: joinURL),
  ]

  private static func parseURL(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    var rest: String = call.string(0)
    func take(after separator: String) -> String {
      let pieces: [String] = rest.pieces(separatedBy: separator, limit: 2)
      rest = pieces[0]
      return pieces.count > 1 ? pieces[1] : ""
    }
    let unsupported: Failure = .notSimulated("urlParse of \(goQuoted(rest))")
    let fragment: String = take(after: "#")
    let query: String = take(after: "?")
    var scheme: String = ""
    var userinfo: String = ""
    var host: String = ""
    var opaque: String = ""
    let head: Substring = rest.prefix { $0 != ":" && $0 != "/" }
    if rest.dropFirst(head.count).first == ":" {
      guard head.first?.isLetter == true,
        head.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "+-.".contains($0)) })
      else { throw unsupported }
      scheme = head.lowercased()
      rest = String(rest.dropFirst(head.count + 1))
      if !rest.hasPrefix("/") { swap(&opaque, &rest) }
    }
    if rest.hasPrefix("//") {
      let authority: Substring = rest.dropFirst(2).prefix { $0 != "/" }
      let pieces: [String] = String(authority).pieces(separatedBy: "@")
      userinfo = pieces.dropLast().joined(separator: "%40")
      host = pieces.last ?? ""
      rest = String(rest[authority.endIndex...])
    }
    let isBracketed: Bool = host.hasPrefix("[")
    let hostname: Substring = host.dropFirst(isBracketed ? 1 : 0).prefix {
      $0 != (isBracketed ? "]" : ":")
    }
    guard host.dropFirst(hostname.count + (isBracketed ? 3 : 1)).allSatisfy(\.isNumber),
      !host.contains(" "), let path: String = unescaped(rest),
      let fragment: String = unescaped(fragment)
    else { throw unsupported }
    let members: [(String, String)] = [
      ("scheme", scheme), ("host", host), ("hostname", String(hostname)), ("path", path),
      ("query", query), ("opaque", opaque), ("fragment", fragment), ("userinfo", userinfo),
    ]
    return .object(Fields(members.map { ($0.0, Value.string($0.1)) }))
  }

  private static func joinURL(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    func part(_ key: String, _ before: String = "", _ after: String = "") -> String {
      let text: String = call.map(0)[key]?.string ?? ""
      return text.isEmpty ? "" : before + text + after
    }
    for key in ["scheme", "host", "path", "query", "opaque", "fragment", "userinfo"] {
      guard let value: Value = call.map(0)[key], value.string == nil else { continue }
      throw .failed(
        "unable to parse \(key) key, must be of type string, but \(value.kindInGo) found")
    }
    var url: String = part("scheme", "", ":")
    if part("opaque").isEmpty {
      let authority: String = part("userinfo", "", "@") + part("host")
      let path: String = escaped(part("path"), keeping: "$&+,/:;=@")
      if !authority.isEmpty || !(url.isEmpty || path.isEmpty) { url += "//" + authority }
      if !path.isEmpty, !path.hasPrefix("/"), !part("host").isEmpty { url += "/" }
      url += path
    }
    url += part("opaque") + part("query", "?")
    if !part("fragment").isEmpty {
      url += "#" + escaped(part("fragment"), keeping: "$&+,/:;=@?!()*")
    }
    return .string(url)
  }

  private static func escaped(_ text: String, keeping reserved: String) -> String {
    let kept: Set<UInt8> = Set((letters + digits + "-_.~" + reserved).utf8)
    return text.bytes.map { (byte: UInt8) -> String in
      kept.contains(byte) ? String(Unicode.Scalar(byte)) : "%" + hex([byte]).uppercased()
    }.joined()
  }

  private static func unescaped(_ text: String) -> String? {
    text.hasValidPercentEscapes ? text.percentDecoded : nil
  }
}
