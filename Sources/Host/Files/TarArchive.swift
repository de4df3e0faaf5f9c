import Tree

/// A tar archive (POSIX ustar, with pax records for long names). Simulated files hold strings, so
/// the archive is also encoded as a string.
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

  // MARK: Writing

  /// The archive's length in bytes. It reads no deferred file.
  package var size: Int {
    var headers: TarArchive = self
    headers.entries = entries.map { $0.node.isFile ? Entry($0.path, FileNode(.text(""))) : $0 }
    return entries.reduce(headers.text.utf8.count) {
      $0 + ($1.node.fileSize + Self.block - 1) / Self.block * Self.block
    }
  }

  package var text: String {
    var bytes: [UInt8] = []
    if !comment.isEmpty { Self.add(record: "comment", comment, kind: "g", to: &bytes) }
    for entry in entries {
      let path = entry.path + (entry.node.isFolder ? "/" : "")
      if path.utf8.count > 100 { Self.add(record: "path", path, kind: "x", to: &bytes) }
      let kind: Unicode.Scalar =
        switch entry.node.content {
        case .text, .deferred: "0"
        case .link: "2"
        case .folder: "5"
        }
      let body = (entry.node.text ?? "").fileBytes
      bytes += Self.header(path, entry.node, kind, body.count)
      Self.add(body, to: &bytes)
    }
    bytes += [UInt8](repeating: 0, count: 2 * Self.block)
    return String(fileBytes: bytes)
  }

  /// Appends a pax header with one `LENGTH NAME=VALUE` record. The length includes its own digits.
  ///
  /// - Parameter kind: the type flag: `g` for the whole archive, or `x` for the next entry.
  private static func add(
    record name: String, _ value: String, kind: Unicode.Scalar, to bytes: inout [UInt8]
  ) {
    let rest = " \(name)=\(value)\n"
    var length = rest.utf8.count
    while String(length).utf8.count + rest.utf8.count != length { length += 1 }
    let body = Array("\(length)\(rest)".utf8)
    bytes += header("pax", FileNode(.text("")), kind, body.count)
    add(body, to: &bytes)
  }

  private static func add(_ body: [UInt8], to bytes: inout [UInt8]) {
    bytes += body
    let rest = body.count % block
    if rest > 0 { bytes += [UInt8](repeating: 0, count: block - rest) }
  }

  /// Encodes a ustar header block. The numbers below are the byte offsets and widths of its fields.
  private static func header(
    _ path: String, _ node: FileNode, _ kind: Unicode.Scalar, _ size: Int
  ) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: block)
    func put(_ text: String, at start: Int, _ width: Int) {
      for (offset, byte) in text.utf8.prefix(width).enumerated() { bytes[start + offset] = byte }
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

  // MARK: Reading

  /// Returns nil if the text is not a tar archive.
  package init?(parsing text: String) {
    self.init()
    var rest = text.fileBytes[...]
    var longPath: String?
    while rest.count >= Self.block, rest.first != 0 {
      let head = Array(rest.prefix(Self.block))
      func field(_ start: Int, _ width: Int) -> String {
        String(decoding: head[start..<(start + width)].prefix { $0 != 0 }, as: UTF8.self)
      }
      func number(_ start: Int, _ width: Int) -> Int64 {
        Int64(field(start, width).filter { $0 != " " }, radix: 8) ?? 0
      }
      // The checksum field itself counts as spaces.
      let sum = head.enumerated().reduce(Int64(0)) {
        $0 + (148..<156 ~= $1.offset ? 32 : Int64($1.element))
      }
      guard sum == number(148, 8) else { return nil }
      let size = Int(clamping: number(124, 12))
      rest = rest.dropFirst(Self.block)
      guard size <= rest.count else { return nil }
      let body = String(fileBytes: Array(rest.prefix(size)))
      rest = rest.dropFirst((size + Self.block - 1) / Self.block * Self.block)
      let prefix = field(345, 155)
      var path = longPath ?? (prefix.isEmpty ? "" : prefix + "/") + field(0, 100)
      while path.count > 1, path.hasSuffix("/") { path.removeLast() }
      let content: FileNode.Content
      switch head[156] {
      case UInt8(ascii: "g"):
        comment = Self.value("comment", in: body) ?? comment
        continue
      case UInt8(ascii: "x"):
        longPath = Self.value("path", in: body)
        continue
      case UInt8(ascii: "5"): content = .folder
      case UInt8(ascii: "2"): content = .link(field(157, 100))
      case 0, UInt8(ascii: "0"): content = .text(body)
      default: continue
      }
      longPath = nil
      let node = FileNode(
        content, user: number(108, 8), group: number(116, 8),
        mode: UInt16(truncatingIfNeeded: number(100, 8) & 0o7777), changed: number(136, 12))
      entries.append(Entry(path, node))
    }
    if rest.isEmpty, entries.isEmpty { return nil }
  }

  /// The value of the pax record with this name.
  private static func value(_ name: String, in records: String) -> String? {
    for line in records.split(separator: "\n") {
      let record = line.drop { $0 != " " }.dropFirst()
      if record.hasPrefix(name + "=") { return String(record.dropFirst(name.count + 1)) }
    }
    return nil
  }
}
