import Platform

/// Iterates over the entries of a zip, in the order of its central directory.
///
/// The layout is that of PKWARE's APPNOTE, section 4.3. minizip only writes zips here, because the
/// version in Debian 12 and Ubuntu 22.04 ignores the sizes and offsets of ZIP64.
final class ZipArchive {
  private enum Source {
    case file(FileDescriptor)
    case memory([UInt8])
  }

  /// Entries that identify Microsoft Office, OpenDocument and iWork files.
  private static let documentMarkers: Set<String> = [
    "[Content_Types].xml", "META-INF/manifest.xml", "Index/Document.iwa",
  ]
  private static let documentSearchLength: Int = 1000

  private let source: Source
  private let size: Int
  private var directory: Range<Int> = 0..<0
  /// The offset of the next record in `directory`.
  private var position: Int = 0

  convenience init(path: [CChar]) throws(ReadError) {
    let file: FileDescriptor
    let size: Int
    do {
      file = try FileDescriptor.open(path)
      size = try file.status().size
    } catch { throw .system(error) }
    try self.init(.file(file), size: size)
  }

  convenience init(bytes: [UInt8]) throws(ReadError) {
    try self.init(.memory(bytes), size: bytes.count)
  }

  private init(_ source: Source, size: Int) throws(ReadError) {
    self.source = source
    self.size = size
    directory = try findDirectory()
    position = directory.lowerBound
  }

  /// Whether the zip is the container of an office document. Restarts the iteration.
  func isDocument() -> Bool {
    defer { position = directory.lowerBound }
    for _ in 0..<Self.documentSearchLength {
      guard let entry = try? nextEntry() else { break }
      if Self.documentMarkers.contains(entry.name) { return true }
    }
    return false
  }

  func nextEntry() throws(ReadError) -> ZipEntry? {
    guard position < directory.upperBound else { return nil }
    guard let header = try record(.entry, at: position) else { throw .corruptZip }
    let nameLength: Int = header[28, bytes: 2]
    let extraLength: Int = header[30, bytes: 2]
    let commentLength: Int = header[32, bytes: 2]
    let length: Int = nameLength + extraLength
    let rest: [UInt8] = try bytes(at: position + header.count, count: length)
    position += header.count + length + commentLength
    guard position <= directory.upperBound, rest.count == length else { throw .corruptZip }
    return ZipEntry(header, rawName: Array(rest[..<nameLength]), extraFields: rest[nameLength...])
  }

  /// The offsets of an entry's compressed bytes in the zip.
  func range(of entry: ZipEntry) throws(ReadError) -> Range<Int> {
    guard let header = try record(.localHeader, at: entry.offset) else { throw .corruptEntry }
    let nameLength: Int = header[26, bytes: 2]
    let extraLength: Int = header[28, bytes: 2]
    let start: Int = entry.offset + header.count + nameLength + extraLength
    guard entry.compressedSize <= directory.lowerBound - start else { throw .corruptEntry }
    return start..<start + entry.compressedSize
  }

  /// Reads up to `count` bytes; fewer at the end of the zip.
  func bytes(at offset: Int, count: Int) throws(ReadError) -> [UInt8] {
    guard (0..<size).contains(offset) else { return [] }
    switch source {
    case .memory(let all): return Array(all[offset...].prefix(count))
    case .file(let file):
      do {
        try file.seek(to: offset)
        return try file.read(upTo: count)
      } catch { throw .system(error) }
    }
  }

  private func record(_ kind: ZipRecord, at offset: Int) throws(ReadError) -> ArraySlice<UInt8>? {
    let found: [UInt8] = try bytes(at: offset, count: kind.length)
    return found.count == kind.length && found.starts(with: kind.signature) ? found[...] : nil
  }

  private func findDirectory() throws(ReadError) -> Range<Int> {
    // A comment of up to 65,535 bytes follows the end record.
    let start: Int = max(0, size - 0xFFFF - ZipRecord.end.length)
    let tail: [UInt8] = try bytes(at: start, count: size - start)
    let signature: [UInt8] = ZipRecord.end.signature
    guard
      let index = tail.indices.dropLast(ZipRecord.end.length - 1)
        .last(where: { tail[$0...].starts(with: signature) })
    else { throw .corruptZip }
    var length: Int = tail[index...][12, bytes: 4]
    var offset: Int = tail[index...][16, bytes: 4]
    if let locator = try record(.locator64, at: start + index - ZipRecord.locator64.length),
      let end = try record(.end64, at: locator[8, bytes: 8])
    {
      length = end[40, bytes: 8]
      offset = end[48, bytes: 8]
    }
    guard offset <= start + index - length else { throw .corruptZip }
    return offset..<offset + length
  }
}

/// A type of record in the zip format.
private struct ZipRecord {
  static let entry = ZipRecord(signature: [0x50, 0x4B, 1, 2], length: 46)
  static let localHeader = ZipRecord(signature: [0x50, 0x4B, 3, 4], length: 30)
  static let end = ZipRecord(signature: [0x50, 0x4B, 5, 6], length: 22)
  static let end64 = ZipRecord(signature: [0x50, 0x4B, 6, 6], length: 56)
  static let locator64 = ZipRecord(signature: [0x50, 0x4B, 6, 7], length: 20)

  let signature: [UInt8]
  /// The length in bytes of the record's fixed-size part.
  let length: Int
}

extension ArraySlice<UInt8> {
  /// The little-endian number at an offset from the start, or `Int.max` if it is larger.
  subscript(offset: Int, bytes count: Int) -> Int {
    Int(
      clamping: dropFirst(offset).prefix(count).reversed().reduce(UInt64(0)) {
        $0 << 8 | UInt64($1)
      })
  }
}
