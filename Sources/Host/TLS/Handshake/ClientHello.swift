/// A version of TLS.
package enum SecureVersion: UInt16, Hashable, Sendable, Comparable {
  case tls12 = 0x0303
  case tls13 = 0x0304

  package var name: String { self == .tls13 ? "TLSv1.3" : "TLSv1.2" }
  /// The cipher suite that simulated handshakes always negotiate for this version.
  package var cipher: String {
    self == .tls13 ? "TLS_AES_256_GCM_SHA384" : "ECDHE-RSA-AES256-GCM-SHA384"
  }

  package static func < (left: SecureVersion, right: SecureVersion) -> Bool {
    left.rawValue < right.rawValue
  }
}

/// A client's first message (RFC 8446, section 4.1.2). It is not encrypted, so a packet capture
/// shows the host name.
package struct ClientHello: Hashable, Sendable {
  /// The host name (SNI); empty if the client connects to an IP address.
  package let serverName: String
  /// The application protocols offered (ALPN), in order of preference, such as `h2` and `http/1.1`.
  package let protocols: [String]
  package let version: SecureVersion
  let random: [UInt8]
  let session: [UInt8]
  private let keyShare: [UInt8]
  /// True when a slightly shorter message is padded to 512 bytes, because some old middleboxes fail
  /// on it.
  private let isPadded: Bool

  /// SNI carries only host names, so an IP address is omitted (RFC 6066).
  package init(
    to host: String, protocols: [String], version: SecureVersion = .tls13, isPadded: Bool = true,
    seed: UInt64
  ) {
    let isAddress = host.utf8.allSatisfy { (48...57).contains($0) || $0 == 46 }
    serverName = isAddress ? "" : host
    self.isPadded = isPadded
    self.protocols = protocols
    self.version = version
    var stream = ByteStream(seed)
    random = stream.bytes(32)
    session = version == .tls13 ? stream.bytes(32) : []
    keyShare = stream.bytes(32)
  }

  // MARK: On the wire

  /// The record, as OpenSSL 3.0 writes it.
  package var record: [UInt8] {
    var body: [UInt8] = [3, 3] + random + session.sized(1)
    body += (version == .tls13 ? Self.tls13Suites + Self.suites : Self.suites).sized(2) + [1, 0]
    var extensions = self.extensions
    let length = 4 + body.count + 2 + extensions.count
    if isPadded, (256..<512).contains(length) {
      let padding = [UInt8](repeating: 0, count: max(0, 512 - length - 4))
      extensions += [0, 21] + padding.sized(2)
    }
    body += extensions.sized(2)
    return SecureRecord.bytes(SecureRecord.handshake, [1] + body.sized(3), version: 1)
  }

  private static let tls13Suites: [UInt8] = [0x13, 2, 0x13, 3, 0x13, 1]
  private static let suites: [UInt8] = [
    0xC0, 0x2C, 0xC0, 0x30, 0, 0x9F, 0xCC, 0xA9, 0xCC, 0xA8, 0xCC, 0xAA, 0xC0, 0x2B, 0xC0, 0x2F, 0,
    0x9E, 0xC0, 0x24, 0xC0, 0x28, 0, 0x6B, 0xC0, 0x23, 0xC0, 0x27, 0, 0x67, 0xC0, 0x0A, 0xC0, 0x14,
    0, 0x39, 0xC0, 0x09, 0xC0, 0x13, 0, 0x33, 0, 0x9D, 0, 0x9C, 0, 0x3D, 0, 0x3C, 0, 0x35, 0, 0x2F,
    0, 0xFF,
  ]
  private static let groups: [UInt8] = [
    0, 0x1D, 0, 0x17, 0, 0x1E, 0, 0x19, 0, 0x18, 1, 0, 1, 1, 1, 2, 1, 3, 1, 4,
  ]
  private static let signatures: [UInt8] = [
    4, 3, 5, 3, 6, 3, 8, 7, 8, 8, 8, 9, 8, 10, 8, 11, 8, 4, 8, 5, 8, 6, 4, 1, 5, 1, 6, 1, 3, 3, 3,
    1, 3, 2, 4, 2, 5, 2, 6, 2,
  ]

  /// The extensions in OpenSSL's order. Each starts with its two-byte type, such as 0 (server
  /// name), 10 (supported groups), 13 (signature algorithms), 16 (ALPN), 43 (supported versions) or
  /// 51 (key share).
  private var extensions: [UInt8] {
    var bytes: [UInt8] = []
    if !serverName.isEmpty {
      bytes += [0, 0] + ([0] + Array(serverName.utf8).sized(2)).sized(2).sized(2)
    }
    // The last five groups, the finite-field ones, are offered only with TLS 1.3.
    let groups = version == .tls13 ? Self.groups : Array(Self.groups.prefix(10))
    bytes += [0, 11, 0, 4, 3, 0, 1, 2] + [0, 10] + groups.sized(2).sized(2)
    if !protocols.isEmpty {
      bytes += [0, 16] + protocols.flatMap { Array($0.utf8).sized(1) }.sized(2).sized(2)
    }
    bytes += [0, 22, 0, 0, 0, 23, 0, 0]
    if version == .tls13 { bytes += [0, 49, 0, 0] }
    bytes += [0, 13] + Self.signatures.sized(2).sized(2)
    if version == .tls13 {
      bytes += [0, 43, 0, 9, 8, 3, 4, 3, 3, 3, 2, 3, 1, 0, 45, 0, 2, 1, 1]
      bytes += [0, 51] + ([0, 0x1D] + keyShare.sized(2)).sized(2).sized(2)
    }
    return bytes
  }

  /// Parses a ClientHello from the first record. Only SNI, ALPN and the version are read from its
  /// extensions.
  package init?(_ bytes: [UInt8]) {
    guard let record = SecureRecord.read(bytes)?.records.first,
      record.kind == SecureRecord.handshake
    else { return nil }
    var message = ByteReader(record.content)
    guard message.number(1) == 1, let body = message.sized(3) else { return nil }
    var reader = ByteReader(body)
    guard reader.number(2) != nil, let random = reader.bytes(32), let session = reader.sized(1),
      reader.sized(2) != nil, reader.sized(1) != nil
    else { return nil }
    self.random = random
    self.session = session
    keyShare = []
    isPadded = false
    var name: String = ""
    var protocols: [String] = []
    var version: SecureVersion = .tls12
    var extensions = ByteReader(reader.sized(2) ?? [])
    while let kind = extensions.number(2), let content = extensions.sized(2) {
      switch kind {
      case 0: name = String(decoding: content.dropFirst(5), as: UTF8.self)
      case 16:
        var list = ByteReader(content.dropFirst(2))
        while let item = list.sized(1) { protocols.append(String(decoding: item, as: UTF8.self)) }
      case 43:
        var list = ByteReader(content.dropFirst())
        while let number = list.number(2) {
          if number == Int(SecureVersion.tls13.rawValue) { version = .tls13 }
        }
      default: continue
      }
    }
    serverName = name
    self.protocols = protocols
    self.version = version
  }
}
