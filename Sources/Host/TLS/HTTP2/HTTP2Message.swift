/// An HTTP/2 request or response (RFC 9113). It is always encoded as the first message of a
/// connection, on stream 1, with literal headers and no HPACK tables.
package struct HTTP2Message: Hashable, Sendable {
  /// The headers, with lowercase names. Pseudo-headers such as `:method` and `:status` come first.
  package var fields: [Field]
  package var body: [UInt8]

  package struct Field: Hashable, Sendable {
    package let name: String
    package let value: String
  }

  package init(_ fields: [(name: String, value: String)], body: [UInt8] = []) {
    self.fields = fields.map { Field(name: $0.name.lowercased(), value: $0.value) }
    self.body = body
  }

  package subscript(name: String) -> String? { fields.first { $0.name == name }?.value }

  private static let preface = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
  // Frame types.
  private static let data: UInt8 = 0
  private static let head: UInt8 = 1
  private static let settings: UInt8 = 4
  // Frame flags.
  private static let endStream: UInt8 = 1
  private static let endHeaders: UInt8 = 4

  private static func frame(_ kind: UInt8, _ flags: UInt8, _ content: [UInt8]) -> [UInt8] {
    let size: [UInt8] = Array(content.sized(3).prefix(3))
    let stream: UInt8 = kind == settings ? 0 : 1
    let start: [UInt8] = [kind, flags, 0, 0, 0, stream]
    return size + start + content
  }

  /// The wire encoding, including the connection preface.
  package var bytes: [UInt8] {
    let isRequest = self[":method"] != nil
    let head: [UInt8] = fields.flatMap { field -> [UInt8] in
      [0] + Self.text(field.name) + Self.text(field.value)
    }
    var bytes = (isRequest ? Self.preface : []) + Self.frame(Self.settings, 0, [])
    bytes += Self.frame(Self.head, Self.endHeaders | (body.isEmpty ? Self.endStream : 0), head)
    var rest = body[...]
    while !rest.isEmpty {
      let piece = Array(rest.prefix(SecureRecord.largest))
      rest = rest.dropFirst(piece.count)
      bytes += Self.frame(Self.data, rest.isEmpty ? Self.endStream : 0, piece)
    }
    return bytes
  }

  /// Encodes a length-prefixed string. The length has a 7-bit prefix and continuation bytes (RFC
  /// 7541, section 5).
  private static func text(_ text: String) -> [UInt8] {
    let bytes = Array(text.utf8)
    guard bytes.count >= 127 else { return [UInt8(bytes.count)] + bytes }
    var digits: [UInt8] = [127]
    var rest: Int = bytes.count - 127
    while rest >= 128 {
      digits.append(UInt8(rest % 128) | 128)
      rest /= 128
    }
    return digits + [UInt8(rest)] + bytes
  }

  private static func text(_ reader: inout ByteReader) -> String? {
    guard var count = reader.number(1), count < 128 else { return nil }
    if count == 127 {
      var shift = 0
      while let digit = reader.number(1), shift < 28 {
        count += (digit & 127) << shift
        shift += 7
        if digit < 128 { break }
      }
    }
    return reader.bytes(count).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Parses the first message of a connection; nil while it is incomplete.
  package init?(_ bytes: [UInt8]) {
    let start = bytes.starts(with: Self.preface) ? Self.preface.count : 0
    var reader = ByteReader(bytes[start...])
    fields = []
    body = []
    while let length = reader.number(3), let kind = reader.number(1), let flags = reader.number(1),
      reader.number(4) != nil, let content = reader.bytes(length)
    {
      if kind == Int(Self.head) {
        var head = ByteReader(content)
        while head.number(1) == 0, let name = Self.text(&head), let value = Self.text(&head) {
          fields.append(Field(name: name, value: value))
        }
      } else if kind == Int(Self.data) {
        body += content
      }
      if kind != Int(Self.settings), flags & Int(Self.endStream) != 0 { return }
    }
    return nil
  }
}
