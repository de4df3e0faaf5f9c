import Tree

/// A tar archive (POSIX ustar, with pax records for long names). It has its own writer, because
/// the bytes of libarchive's differ between its releases.
package struct TarArchive: Sendable {
  package struct Entry: Hashable, Sendable {
    /// The path in the archive, without a folder's trailing slash.
    package let path: String
    package let node: FileNode

    package init(_ path: String, _ node: FileNode) {
      self.path = path
      self.node = node
    }
  }

  package var entries: [Entry]
  /// The `comment` record of a pax global header; empty if there is none.
  package var comment = ""

  package init(_ entries: [Entry] = []) { self.entries = entries }

  private static let block = 512

  /// The archive's length in bytes. It reads no deferred file.
  package var size: Int {
    var headers: TarArchive = self
    headers.entries = entries.map { $0.node.isFile ? Entry($0.path, FileNode(.text(""))) : $0 }
    return entries.reduce(headers.bytes.count) {
      $0 + ($1.node.fileSize + Self.block - 1) / Self.block * Self.block
    }
  }

  package var bytes: Bytes {
    var bytes: Bytes = []
    if !comment.isEmpty { Self.add([("comment", comment)], kind: "g", to: &bytes) }
    for entry in entries {
      let path = entry.path + (entry.node.isFolder ? "/" : "")
      let records: [(name: String, value: String)] =
        [("path", path), ("linkpath", entry.node.target ?? "")].filter { $1.bytes.count > 100 }
      if !records.isEmpty { Self.add(records, kind: "x", to: &bytes) }
      let kind: Unicode.Scalar =
        switch entry.node.content {
        case .bytes, .deferred: "0"
        case .link: "2"
        case .folder: "5"
        }
      let body = entry.node.bytes ?? []
      bytes += Self.header(path, entry.node, kind, body.count)
      Self.add(body, to: &bytes)
    }
    bytes += Bytes(repeating: 0, count: 2 * Self.block)
    return bytes
  }

  /// Appends a pax header with `LENGTH NAME=VALUE` records. A length includes its own digits.
  ///
  /// - Parameter kind: the type flag: `g` for the whole archive, or `x` for the next entry.
  private static func add(
    _ records: [(name: String, value: String)], kind: Unicode.Scalar, to bytes: inout Bytes
  ) {
    let body: Bytes = records.flatMap { name, value -> Bytes in
      let rest: Bytes = " \(name)=\(value)\n".bytes
      var length: Int = rest.count
      while String(length).count + rest.count != length { length += 1 }
      return String(length).bytes + rest
    }
    bytes += header("pax", FileNode(.text("")), kind, body.count)
    add(body, to: &bytes)
  }

  private static func add(_ body: Bytes, to bytes: inout Bytes) {
    bytes += body
    let rest = body.count % block
    if rest > 0 { bytes += Bytes(repeating: 0, count: block - rest) }
  }

  /// Encodes a ustar header block. The numbers below are the byte offsets and widths of its fields.
  private static func header(
    _ path: String, _ node: FileNode, _ kind: Unicode.Scalar, _ size: Int
  ) -> Bytes {
    var bytes = Bytes(repeating: 0, count: block)
    func put(_ text: String, at start: Int, _ width: Int) {
      for (offset, byte) in text.bytes.prefix(width).enumerated() { bytes[start + offset] = byte }
    }
    func put(_ number: Int64, at start: Int, digits: Int) {
      let text = String(max(0, number), radix: 8)
      put(String(repeating: "0", count: max(0, digits - text.count)) + text, at: start, digits)
    }
    put(path, at: 0, 100)
    put(Int64(node.mode), at: 100, digits: 7)
    put(node.user, at: 108, digits: 7)
    put(node.group, at: 116, digits: 7)
    put(Int64(size), at: 124, digits: 11)
    put(node.changed, at: 136, digits: 11)
    // The checksum is computed with spaces in its own field. The type flag follows that field.
    put(String(repeating: " ", count: 8) + String(kind), at: 148, 9)
    put(node.target ?? "", at: 157, 100)
    put("ustar\u{0}00", at: 257, 8)
    put(bytes.reduce(0) { $0 + Int64($1) }, at: 148, digits: 6)
    bytes[154] = 0
    return bytes
  }
}
