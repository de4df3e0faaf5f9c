import Archives
import Tree

extension TarArchive {
  /// What sparse files and hard links may add to an archive's own size, in bytes.
  private static let expansionLimit: Int = GzipFile.limit.count

  /// Returns nil if the bytes are not an intact tar archive. A hard link becomes a copy, and
  /// devices are left out.
  package init?(parsing bytes: Bytes) {
    guard bytes.count >= 512, let entries = try? Self.entries(in: bytes) else { return nil }
    self.init(entries)
    // libarchive skips a global header, whose type flag is at offset 156 and whose record follows it.
    guard bytes[156] == UInt8(ascii: "g") else { return }
    let record: String = bytes.dropFirst(512).prefix { $0 != 10 }.text
    comment = String(record.split(separator: " comment=").dropFirst().first ?? "")
  }

  private static func entries(in bytes: Bytes) throws(ArchiveReader.Damaged) -> [Entry]? {
    let reader = try ArchiveReader(.bytes(bytes), format: .tar)
    var entries: [Entry] = []
    var contents: [String: FileNode.Content] = [:]
    var room: Int = bytes.count + expansionLimit
    while let entry = try reader.nextEntry() {
      guard var path = entry.path?.text else { return nil }
      while path.count > 1, path.hasSuffix("/") { path.removeLast() }
      let content: FileNode.Content? =
        switch entry.kind {
        case .file: .bytes(try Self.content(of: reader, limit: room))
        case .folder: .folder
        case .symbolicLink(let target): .link(target.text)
        case .hardLink(let target): contents[target.text]
        case .device: nil
        }
      guard let content else { continue }
      let node = FileNode(
        content, user: entry.user, group: entry.group, mode: entry.mode, changed: entry.modified)
      room -= node.fileSize
      guard room >= 0 else { return nil }
      contents[path] = content
      entries.append(Entry(path, node))
    }
    return entries
  }

  /// Stops as soon as the content is longer than `limit`.
  private static func content(of reader: ArchiveReader, limit: Int) throws(ArchiveReader.Damaged)
    -> Bytes
  {
    var bytes: Bytes = []
    while bytes.count <= limit, case let part = try reader.read(), !part.isEmpty { bytes += part }
    return bytes
  }
}
