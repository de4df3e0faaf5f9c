import Platform
import Resources
import Transcripts

/// A file that a recording is written to: what was answered is on the disk, even when the plug is pulled.
final class TranscriptFile {
  let path: String
  private let file: FileDescriptor
  /// Text not yet written because the disk was full.
  private var waiting = ""

  private init(_ path: String, _ file: FileDescriptor) {
    self.path = path
    self.file = file
  }

  /// The file that somebody has named for a session that begins; one that holds something already is never written over.
  static func named(_ path: String) throws -> TranscriptFile {
    let file = try Disk.at(path) {
      try FileDescriptor.open(path, [.writeOnly, .create, .append], mode: 0o644)
    }
    let status = try Disk.at(path, file.status)
    // A device or a pipe holds nothing that could be lost.
    guard status.size == 0 || !status.isRegular, file.lock() else { throw taken(path) }
    Disk.syncFolder(of: path)
    return TranscriptFile(path, file)
  }

  /// The same for a session that goes on, with its text so far: its own recording, which lacks at most the last lines, is
  /// gone on with.
  static func named(_ path: String, holding text: String) throws -> TranscriptFile {
    guard let old = Disk.read(path).text, !old.isEmpty else {
      let file = try named(path)
      file.write(text)
      return file
    }
    guard let whole = (try? Transcript(parsing: old))?.wholeBytes, whole > 0,
      text.utf8.starts(with: old.utf8.prefix(whole)), let file = goOn(path, after: whole)
    else { throw taken(path) }
    file.write(String(decoding: text.utf8.dropFirst(whole), as: UTF8.self))
    return file
  }

  private static func taken(_ path: String) -> Leave {
    Leave(
      path: path,
      Text(
        "the file already exists and is not this session's transcript; choose another name",
        "文件已存在，且不是本次会话的记录；请换一个文件名"))
  }

  /// A new file of the learner's progress; nil where the name is taken.
  static func new(_ path: String) throws(SystemError) -> TranscriptFile? {
    do {
      let file = try FileDescriptor.open(
        path, [.writeOnly, .create, .exclusive, .append], mode: 0o600)
      _ = file.lock()
      Disk.syncFolder(of: path)
      return TranscriptFile(path, file)
    } catch {
      if error == .fileExists { return nil }
      throw error
    }
  }

  /// Goes on with a file whose first `length` bytes are a session's whole lines; what was cut off behind them goes.
  /// Nil where another session writes it.
  static func goOn(_ path: String, after length: Int) -> TranscriptFile? {
    guard let file = try? FileDescriptor.open(path, [.readWrite, .append]), file.lock(),
      let size = try? file.status().size, size <= length || (try? file.truncate(to: length)) != nil
    else { return nil }
    let found = TranscriptFile(path, file)
    // Only its last newline can have been lost.
    if size < length { found.write("\n") }
    return found
  }

  /// Adds lines. Where the disk is full they wait for the next ones, so that a recording has no gap when there is room again.
  func write(_ text: String) {
    guard !text.isEmpty else { return }
    let (before, isFirst) = (try? file.status().size, waiting.isEmpty)
    waiting += text
    do {
      try file.write(waiting)
      waiting = ""
      if !isFirst { Speech.warn(path: path, Text("the transcript is up to date again", "记录已补写完整")) }
    } catch {
      // Half a line would end the recording for whoever reads it.
      if let before { try? file.truncate(to: before) }
      guard isFirst else { return }
      let reason: Text = error.text
      Speech.warn(
        path: path,
        Text(
          "cannot be written (\(reason.english)); your work stays in memory until writing succeeds or the session ends",
          "无法写入（\(reason.chinese)）；内容暂存在内存中，直到写入成功或会话结束"))
    }
  }

  func remove() { FileSystem.removeFile(path) }

  /// Unlocks the file, so that another session may continue it.
  func release() { file.unlock() }

  /// Waits until what was written is on the disk.
  func sync() { try? file.syncData() }
}
