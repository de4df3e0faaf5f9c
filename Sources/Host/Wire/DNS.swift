/// DNS messages (RFC 1035), with SRV records (RFC 2782) and EDNS (RFC 6891).
public enum DNS {
  public static let port: UInt16 = 53

  public enum Code: UInt8, Hashable, Sendable {
    case noError = 0
    case formatError = 1
    case serverFailure = 2
    case nameError = 3
    case notImplemented = 4
    case refused = 5
  }

  /// A message with one question.
  public struct Message: Hashable, Sendable {
    public var identifier: UInt16
    public var isResponse = false
    public var isAuthoritative = false
    public var isRecursionAvailable = false
    public var code = Code.noError
    /// The queried name, in lowercase and without the trailing dot.
    public var name: String
    public var type: UInt16 = DNS.address
    public var answers: [Record] = []
    public var authorities: [Record] = []
    public var additional: [Record] = []
    /// The sender's EDNS UDP payload size; nil if the message has no OPT record.
    public var extensionSize: UInt16?

    public init(question name: String, identifier: UInt16, type: UInt16 = DNS.address) {
      self.name = name
      self.identifier = identifier
      self.type = type
    }

    /// Builds the response to this query, with an A record for each address.
    public func answer(_ addresses: [IPv4Address], code: Code = .noError) -> Message {
      answer(records: addresses.map { Record(name, .address($0)) }, code: code)
    }

    public func answer(records: [Record], code: Code = .noError) -> Message {
      var reply = self
      reply.isResponse = true
      reply.isAuthoritative = true
      reply.code = code
      reply.answers = records
      return reply
    }

    public var addresses: [IPv4Address] {
      answers.compactMap { if case .address(let address) = $0.data { address } else { nil } }
    }

    /// The wire encoding, without name compression, like CoreDNS's responses.
    public var bytes: [UInt8] {
      var bytes: [UInt8] = []
      bytes.append16(identifier)
      bytes.append16(
        // The QR, AA, RD (always set) and RA flags, and the response code.
        (isResponse ? 0x8000 : 0) | (isAuthoritative ? 0x0400 : 0) | 0x0100
          | (isRecursionAvailable ? 0x0080 : 0) | UInt16(code.rawValue))
      bytes.append16(1)
      bytes.append16(UInt16(truncatingIfNeeded: answers.count))
      bytes.append16(UInt16(truncatingIfNeeded: authorities.count))
      bytes.append16(UInt16(truncatingIfNeeded: additional.count + (extensionSize == nil ? 0 : 1)))
      bytes.append(domain: name)
      bytes.append16(type)
      bytes.append16(1)
      for record in answers + authorities + additional { record.write(into: &bytes) }
      if let extensionSize {
        bytes.append(0)
        bytes.append16(DNS.extensions)
        bytes.append16(extensionSize)
        bytes.append32(0)
        bytes.append16(0)
      }
      return bytes
    }

    public init(parsing bytes: [UInt8]) throws(Malformed) {
      guard bytes.count >= 12 else { throw Malformed("a DNS header takes 12 bytes") }
      guard bytes.number16(at: 4) == 1 else { throw Malformed("not one DNS question") }
      let flags = bytes.number16(at: 2)
      var offset = 12
      let name = try DNS.name(bytes, &offset)
      guard offset + 4 <= bytes.count else { throw Malformed("a DNS question without its type") }
      self.init(question: name, identifier: bytes.number16(at: 0), type: bytes.number16(at: offset))
      isResponse = flags & 0x8000 != 0
      isAuthoritative = flags & 0x0400 != 0
      isRecursionAvailable = flags & 0x0080 != 0
      guard let code = Code(rawValue: UInt8(flags & 15)) else {
        throw Malformed("DNS response code \(flags & 15)")
      }
      self.code = code
      offset += 4
      answers = try records(bytes, &offset, count: bytes.number16(at: 6))
      authorities = try records(bytes, &offset, count: bytes.number16(at: 8))
      additional = try records(bytes, &offset, count: bytes.number16(at: 10))
    }

    private mutating func records(
      _ bytes: [UInt8], _ offset: inout Int, count: UInt16
    ) throws(Malformed) -> [Record] {
      var found: [Record] = []
      for _ in 0..<count {
        let name = try DNS.name(bytes, &offset)
        guard offset + 10 <= bytes.count else { throw Malformed("a DNS record is cut") }
        let end = offset + 10 + Int(bytes.number16(at: offset + 8))
        guard end <= bytes.count else { throw Malformed("a DNS record is cut") }
        let type = bytes.number16(at: offset)
        if type == DNS.extensions {
          extensionSize = bytes.number16(at: offset + 2)
        } else if let data = try RecordData(type, bytes, offset + 10..<end) {
          found.append(Record(name, data, timeToLive: bytes.number32(at: offset + 4)))
        }
        offset = end
      }
      return found
    }
  }

  /// Parses the name at `offset` and advances `offset` past it. Compression pointers must point
  /// backward.
  static func name(_ bytes: [UInt8], _ offset: inout Int) throws(Malformed) -> String {
    var labels: [String] = []
    var cursor = offset
    var end: Int?
    while true {
      guard cursor < bytes.count else { throw Malformed("a DNS name is cut") }
      let length = Int(bytes[cursor])
      if length >= 0xC0 {
        guard cursor + 1 < bytes.count else { throw Malformed("a DNS name is cut") }
        let target = (length & 0x3F) << 8 | Int(bytes[cursor + 1])
        guard target < cursor else { throw Malformed("a DNS name points forwards") }
        end = end ?? cursor + 2
        cursor = target
        continue
      }
      guard length < 64 else { throw Malformed("a DNS label of \(length) bytes") }
      if length == 0 { break }
      guard cursor + 1 + length <= bytes.count, labels.count < 128 else {
        throw Malformed("a DNS name is cut")
      }
      labels.append(
        String(decoding: bytes[cursor + 1..<cursor + 1 + length], as: UTF8.self).lowercased())
      cursor += 1 + length
    }
    offset = end ?? cursor + 1
    return labels.joined(separator: ".")
  }
}
