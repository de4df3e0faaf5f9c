extension DNS {
  // Record type numbers: A, CNAME, SOA, PTR, AAAA, SRV and OPT.
  public static let address: UInt16 = 1
  public static let alias: UInt16 = 5
  public static let authority: UInt16 = 6
  public static let pointer: UInt16 = 12
  public static let address6: UInt16 = 28
  public static let service: UInt16 = 33
  static let extensions: UInt16 = 41

  /// A DNS resource record.
  public struct Record: Hashable, Sendable {
    public var name: String
    public var data: RecordData
    public var timeToLive: UInt32

    public init(_ name: String, _ data: RecordData, timeToLive: UInt32 = 30) {
      self.name = name
      self.data = data
      self.timeToLive = timeToLive
    }

    func write(into bytes: inout [UInt8]) {
      bytes.append(domain: name)
      bytes.append16(data.type)
      bytes.append16(1)
      bytes.append32(timeToLive)
      let data = data.bytes
      bytes.append16(UInt16(truncatingIfNeeded: data.count))
      bytes += data
    }
  }

  public enum RecordData: Hashable, Sendable {
    case address(IPv4Address)
    case alias(String)
    case pointer(String)
    case service(priority: UInt16, weight: UInt16, port: UInt16, String)
    case authority(server: String, mailbox: String, serial: UInt32, times: [UInt32])

    public var type: UInt16 {
      switch self {
      case .address: DNS.address
      case .alias: DNS.alias
      case .pointer: DNS.pointer
      case .service: DNS.service
      case .authority: DNS.authority
      }
    }

    var bytes: [UInt8] {
      var bytes: [UInt8] = []
      switch self {
      case .address(let address): bytes.append32(address.bits)
      case .alias(let name), .pointer(let name): bytes.append(domain: name)
      case .service(let priority, let weight, let port, let target):
        for number in [priority, weight, port] { bytes.append16(number) }
        bytes.append(domain: target)
      case .authority(let server, let mailbox, let serial, let times):
        bytes.append(domain: server)
        bytes.append(domain: mailbox)
        for number in [serial] + times { bytes.append32(number) }
      }
      return bytes
    }

    /// Parses a record's data. Returns nil for an unsupported type.
    init?(_ type: UInt16, _ bytes: [UInt8], _ range: Range<Int>) throws(Malformed) {
      var offset = range.lowerBound
      switch type {
      case DNS.address where range.count == 4: self = .address(bytes.address(at: offset))
      case DNS.alias: self = .alias(try DNS.name(bytes, &offset))
      case DNS.pointer: self = .pointer(try DNS.name(bytes, &offset))
      case DNS.service where range.count > 6:
        offset += 6
        self = .service(
          priority: bytes.number16(at: offset - 6), weight: bytes.number16(at: offset - 4),
          port: bytes.number16(at: offset - 2), try DNS.name(bytes, &offset))
      case DNS.authority:
        let server = try DNS.name(bytes, &offset)
        let mailbox = try DNS.name(bytes, &offset)
        guard offset + 20 <= range.upperBound else { throw Malformed("a DNS record is cut") }
        let numbers = (0..<5).map { bytes.number32(at: offset + 4 * $0) }
        self = .authority(
          server: server, mailbox: mailbox, serial: numbers[0], times: Array(numbers.dropFirst()))
      default: return nil
      }
    }
  }
}

extension [UInt8] {
  /// Appends a domain name as length-prefixed labels.
  mutating func append(domain name: String) {
    for label in name.split(separator: ".") {
      append(UInt8(truncatingIfNeeded: Swift.min(63, label.utf8.count)))
      append(contentsOf: label.utf8.prefix(63))
    }
    append(0)
  }
}
