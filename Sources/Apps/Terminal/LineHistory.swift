import Platform

/// The command history, stored in a plain text file with one command per line, oldest first.
///
/// Each command is appended immediately in a single write, so a crash loses nothing and several
/// processes can share the file. A file that contains anything but lines of text is never trimmed.
package struct LineHistory {
  /// How many lines are kept.
  package static let limit = 10_000
  /// At most this much of the file's end is read.
  static let readLimit = 8 << 20
  /// Encodes a line break within a command. No release has written it with another meaning.
  private static let lineSeparator: String = "\u{2028}"

  /// The commands, oldest first, without consecutive duplicates.
  package private(set) var lines: [String] = []
  /// The error that prevents the history from being read or saved, if any.
  package private(set) var problem: String?
  private let path: String?

  /// Loads the file. A missing file is created by the first `append`. If `path` is nil, the history
  /// stays in memory.
  package init(path: String?) {
    self.path = path
    guard let path else { return }
    do {
      let (bytes, isWhole) = try Self.tail(of: .open(path))
      let (texts, isClean) = Self.decode(bytes, isWhole: isWhole)
      lines = texts.suffix(Self.limit)
      if isClean && isWhole && texts.count > Self.limit + Self.limit / 10 { try? trim(path) }
    } catch {
      if error != .notFound { problem = "\(path): \(error.message)" }
    }
  }

  /// Adds a line unless it is blank or repeats the last one. Returns true if it was added.
  package mutating func append(_ line: String) -> Bool {
    guard line.contains(where: { !$0.isWhitespace }), line != lines.last else { return false }
    lines.append(line)
    if lines.count > Self.limit { lines.removeFirst(lines.count - Self.limit) }
    if let path { problem = Self.write(line, to: path) }
    return true
  }

  /// Appends a line to the file. Returns an error message if that fails.
  private static func write(_ line: String, to path: String) -> String? {
    if let slash = path.lastIndex(of: "/") {
      _ = try? FileSystem.makeDirectory(String(path[..<slash]), mode: 0o700, withParents: true)
    }
    do {
      let file = try FileDescriptor.open(path, [.readWrite, .create, .append], mode: 0o600)
      _ = file.lock(waiting: true)
      let text: String = encode(line)
      // An interrupted write may have left the file without a final newline.
      let last: UInt8 = (try? tail(of: file, limit: 1))?.bytes.last ?? 10
      try file.write(last == 10 ? text : "\n" + text)
      return nil
    } catch {
      return "\(path): \(error.message)"
    }
  }

  /// Reads the last `limit` bytes of the file. `isWhole` is true if that is the entire file.
  private static func tail(of file: FileDescriptor, limit: Int = readLimit) throws(SystemError)
    -> (bytes: [UInt8], isWhole: Bool)
  {
    let status = try file.status()
    guard status.isRegular else { throw .invalidArgument }
    try file.seek(to: max(0, status.size - limit))
    return (try file.readAll(limit: limit), status.size <= limit)
  }

  private static func encode(_ command: String) -> String {
    command.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .joined(separator: lineSeparator) + "\n"
  }

  /// Splits bytes into commands, skipping lines with control characters or invalid UTF-8. `isClean`
  /// is true if no line was skipped for those reasons.
  ///
  /// - Parameter isWhole: false if the bytes are only the file's tail, whose first line may be cut.
  static func decode(_ bytes: [UInt8], isWhole: Bool) -> (lines: [String], isClean: Bool) {
    var isClean = true
    var lines: [String] = []
    for part in bytes.split(separator: 10).dropFirst(isWhole ? 0 : 1) {
      let bytes = part.last == 13 ? part.dropLast() : part
      guard !bytes.contains(where: { $0 < 0x20 && $0 != 9 || $0 == 0x7F }),
        var line = String(validating: bytes, as: UTF8.self)
      else {
        isClean = false
        continue
      }
      // 0xE2 is the first byte of `lineSeparator` in UTF-8.
      if bytes.contains(0xE2) { line.replace(lineSeparator, with: "\n") }
      if line != lines.last && !line.isEmpty { lines.append(line) }
    }
    return (lines, isClean)
  }

  /// Atomically replaces the file with its newest lines, unless another process holds its lock.
  private func trim(_ path: String) throws(SystemError) {
    let real = try FileSystem.realPath(path)
    let old = try FileDescriptor.open(real)
    defer { old.unlock() }
    guard old.lock(), case let (bytes, true) = try Self.tail(of: old),
      case let (newest, true) = Self.decode(bytes, isWhole: true)
    else { return }
    let temporary = "\(real).\(CurrentProcess.id).new"
    let new = try FileDescriptor.open(temporary, [.writeOnly, .create, .exclusive], mode: 0o600)
    do {
      try new.write(newest.suffix(Self.limit).map(Self.encode).joined())
      try new.sync()
      try FileSystem.rename(temporary, to: real)
    } catch {
      FileSystem.removeFile(temporary)
    }
  }
}
