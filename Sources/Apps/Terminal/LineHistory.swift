import Platform

/// The commands typed before, in a plain text file, a line each, oldest first.
///
/// Each line is appended at once and in one write, so that nothing is lost with the process and
/// several may write at the same time. What cannot be read as lines of text is left as it is.
package struct LineHistory {
  /// How many lines are kept.
  package static let limit = 10_000
  /// At most this much of the file's end is read.
  static let readLimit = 8 << 20
  /// Stands for a line break within a command. No release has written it with another meaning.
  private static let lineSeparator: String = "\u{2028}"

  /// Oldest first, without repetitions in a row.
  package private(set) var lines: [String] = []
  /// Why lines are not being kept on disk, if they are not.
  package private(set) var problem: String?
  private let path: String?

  /// Loads the file; a missing one is created by the first line. With nil nothing is kept.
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

  /// Adds a line, unless it is blank or repeats the last one; whether it was added.
  package mutating func append(_ line: String) -> Bool {
    guard line.contains(where: { !$0.isWhitespace }), line != lines.last else { return false }
    lines.append(line)
    if lines.count > Self.limit { lines.removeFirst(lines.count - Self.limit) }
    if let path { problem = Self.write(line, to: path) }
    return true
  }

  /// One line at the end of the file; what went wrong, if anything did.
  private static func write(_ line: String, to path: String) -> String? {
    if let slash = path.lastIndex(of: "/") {
      _ = try? FileSystem.makeDirectory(String(path[..<slash]), mode: 0o700, withParents: true)
    }
    do {
      let file = try FileDescriptor.open(path, [.readWrite, .create, .append], mode: 0o600)
      _ = file.lock(waiting: true)
      let text: String = encode(line)
      let last: UInt8 = (try? tail(of: file, limit: 1))?.bytes.last ?? 10
      try file.write(last == 10 ? text : "\n" + text)
      return nil
    } catch {
      return "\(path): \(error.message)"
    }
  }

  /// The file's end, and whether that is all of it.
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

  /// The lines that are text, and whether all are.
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
      if bytes.contains(0xE2) { line.replace(lineSeparator, with: "\n") }
      if line != lines.last && !line.isEmpty { lines.append(line) }
    }
    return (lines, isClean)
  }

  /// Puts the newest lines into a new file in place of the old one, while no other writes.
  private func trim(_ path: String) throws(SystemError) {
    let real = try FileSystem.realPath(path)
    let old = try FileDescriptor.open(real)
    defer { old.unlock() }
    guard old.lock(), case let (bytes, true) = try Self.tail(of: old),
      case let (newest, true) = Self.decode(bytes, isWhole: true)
    else { return }
    let other = "\(real).\(CurrentProcess.id).new"
    let new = try FileDescriptor.open(other, [.writeOnly, .create, .exclusive], mode: 0o600)
    do {
      try new.write(newest.suffix(Self.limit).map(Self.encode).joined())
      try new.sync()
      try FileSystem.rename(other, to: real)
    } catch {
      FileSystem.removeFile(other)
    }
  }
}
