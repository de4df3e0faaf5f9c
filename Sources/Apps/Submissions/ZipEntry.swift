import CMinizip

/// A record in the central directory of a zip.
struct ZipEntry {
  private static let encryptedFlag: Int = 1
  private static let utf8Flag: Int = 1 << 11
  private static let zip64Tag: Int = 1
  private static let unicodePathTag: Int = 0x7075

  /// The decoded name, with forward slashes and without empty or `.` components.
  let name: String
  let isFolder: Bool
  /// True if the stored name starts at a root or a drive.
  let isAbsolute: Bool
  let isEncrypted: Bool
  let isSymbolicLink: Bool
  let method: Int
  let checksum: Int
  let size: Int
  let compressedSize: Int
  /// The offset of the entry's local header in the zip.
  let offset: Int

  init(_ header: ArraySlice<UInt8>, rawName: [UInt8], extraFields: ArraySlice<UInt8>) {
    let flags: Int = header[8, bytes: 2]
    // A header field of 0xFFFFFFFF has its real value in the ZIP64 extra field, in the order read
    // below.
    var large: ArraySlice<UInt8> = Self.field(Self.zip64Tag, in: extraFields) ?? []
    func number(at offset: Int) -> Int {
      guard header[offset, bytes: 4] == 0xFFFF_FFFF, large.count >= 8 else {
        return header[offset, bytes: 4]
      }
      defer { large.removeFirst(8) }
      return large[0, bytes: 8]
    }
    size = number(at: 24)
    compressedSize = number(at: 20)
    offset = number(at: 42)
    method = header[10, bytes: 2]
    checksum = header[16, bytes: 4]
    isEncrypted = flags & Self.encryptedFlag != 0
    // The high half of the external attributes is a Unix file mode.
    isSymbolicLink = header[40, bytes: 2] & 0o170000 == 0o120000
    let declared = flags & Self.utf8Flag != 0 ? TextDecoding.utf8(rawName[...]) : nil
    let decoded =
      declared ?? Self.unicodePath(in: extraFields, rawName: rawName)
      ?? FileNameDecoding.decode(rawName)
    // Split after decoding: the second byte of a GBK character can equal a backslash.
    let components = decoded.unicodeScalars.split { $0 == "/" || $0 == "\\" }.map { String($0) }
    isAbsolute =
      decoded.hasPrefix("/") || decoded.hasPrefix("\\") || components.first?.dropFirst() == ":"
    name = components.filter { $0 != "." }.joined(separator: "/")
    isFolder = (decoded.hasSuffix("/") || decoded.hasSuffix("\\")) && size == 0
  }

  /// Reads the Info-ZIP Unicode path field: a version, the CRC of the raw name, and UTF-8 text.
  private static func unicodePath(in fields: ArraySlice<UInt8>, rawName: [UInt8]) -> String? {
    guard let body = field(unicodePathTag, in: fields), body.count > 5, body.first == 1,
      body[1, bytes: 4] == crc32(0, rawName, UInt32(rawName.count))
    else { return nil }
    return TextDecoding.utf8(body.dropFirst(5))
  }

  private static func field(_ tag: Int, in fields: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    var rest: ArraySlice<UInt8> = fields
    while rest.count >= 4 {
      let body: ArraySlice<UInt8> = rest.dropFirst(4).prefix(rest[2, bytes: 2])
      if rest[0, bytes: 2] == tag { return body }
      rest = rest.dropFirst(4 + body.count)
    }
    return nil
  }
}
