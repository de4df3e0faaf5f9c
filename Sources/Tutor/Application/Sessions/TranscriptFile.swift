import FoundationEssentials
import Glibc
import Resources
import Terminal
import Transcripts

/// A file that a recording is written to: what was answered is on the disk, even when the plug is pulled.
final class TranscriptFile {
  let path: String
  private let file: Int32
  /// Text not yet written because the disk was full.
  private var waiting = ""

  private init(_ path: String, _ file: Int32) {
    self.path = path
    self.file = file
  }

  deinit { close(file) }

  /// The file that somebody has named for a session that begins; one that holds something already is never written over.
  static func named(_ path: String) throws -> TranscriptFile {
    let file = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o644)
    var status = stat()
    guard file >= 0, fstat(file, &status) == 0 else {
      throw Leave(path: path, SystemError().text)
    }
    let named = TranscriptFile(path, file)
    // A device or a pipe holds nothing that could be lost.
    guard status.st_size == 0 || status.st_mode & S_IFMT != S_IFREG, named.lock() else {
      throw taken(path)
    }
    Disk.syncFolder(of: path)
    return named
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
    let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0o600)
    guard file >= 0 else {
      if errno == EEXIST { return nil }
      throw SystemError()
    }
    let new = TranscriptFile(path, file)
    _ = new.lock()
    Disk.syncFolder(of: path)
    return new
  }

  /// Goes on with a file whose first `length` bytes are a session's whole lines; what was cut off behind them goes.
  /// Nil where another session writes it.
  static func goOn(_ path: String, after length: Int) -> TranscriptFile? {
    let file = open(path, O_RDWR | O_APPEND | O_CLOEXEC)
    guard file >= 0 else { return nil }
    let found = TranscriptFile(path, file)
    var status = stat()
    guard found.lock(), fstat(file, &status) == 0 else { return nil }
    if status.st_size > length { guard ftruncate(file, length) == 0 else { return nil } }
    // Only its last newline can have been lost.
    if status.st_size < length { found.write("\n") }
    return found
  }

  private func lock() -> Bool { flock(file, LOCK_EX | LOCK_NB) == 0 }

  /// Adds lines. Where the disk is full they wait for the next ones, so that a recording has no gap when there is room again.
  func write(_ text: String) {
    guard !text.isEmpty else { return }
    let (before, isFirst) = (lseek(file, 0, SEEK_END), waiting.isEmpty)
    waiting += text
    if Output.writeAll(waiting.utf8, to: file) {
      waiting = ""
      if !isFirst { Speech.warn(path: path, Text("the transcript is up to date again", "记录已补写完整")) }
      return
    }
    let reason = SystemError().text
    // Half a line would end the recording for whoever reads it.
    if before >= 0 { _ = ftruncate(file, before) }
    guard isFirst else { return }
    Speech.warn(
      path: path,
      Text(
        "cannot be written (\(reason.english)); your work stays in memory until writing succeeds or the session ends",
        "无法写入（\(reason.chinese)）；内容暂存在内存中，直到写入成功或会话结束"))
  }

  func remove() { unlink(path) }

  /// Unlocks the file, so that another session may continue it.
  func release() { flock(file, LOCK_UN) }

  /// Waits until what was written is on the disk.
  func sync() { fdatasync(file) }
}
