extension DNS {
  private static let typeNames: [UInt16: String] = [
    address: "A", alias: "CNAME", authority: "SOA", pointer: "PTR", address6: "AAAA",
    service: "SRV",
    2: "NS", 15: "MX", 16: "TXT", 255: "ANY",
  ]

  /// A message as tcpdump prints it without `-v`, and without its length; nil if it is malformed.
  static func summary(of bytes: [UInt8]) -> String? {
    guard bytes.count >= 12, let message = try? Message(parsing: bytes) else { return nil }
    let flags: UInt16 = bytes.number16(at: 2)
    let additional: UInt16 = bytes.number16(at: 10)
    func name(_ type: UInt16) -> String { typeNames[type] ?? "Type\(type)" }
    guard message.isResponse else {
      return "\(message.identifier)\(flags & 0x100 == 0 ? "" : "+")"
        + (additional == 0 ? "" : " [\(additional)au]") + " \(name(message.type))? \(message.name)."
    }
    let codes: [String] = ["", " FormErr", " ServFail", " NXDomain", " NotImp", " Refused"]
    let answers: [String] = message.answers.map { record in
      switch record.data {
      case .address(let address): " A \(address)"
      case .alias(let target), .pointer(let target): " \(name(record.data.type)) \(target)."
      case .service(let priority, let weight, let port, let target):
        " SRV \(target).:\(port) \(priority) \(weight)"
      case .authority: " SOA"
      }
    }
    return "\(message.identifier)\(codes[Int(message.code.rawValue)])"
      + (message.isAuthoritative ? "*" : "") + (message.isRecursionAvailable ? "" : "-")
      + " \(bytes.number16(at: 6))/\(bytes.number16(at: 8))/\(additional)"
      + answers.joined(separator: ",")
  }
}
