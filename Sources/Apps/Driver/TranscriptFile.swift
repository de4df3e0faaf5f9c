import AppSupport
import Messages
import Platform

/// A locked, append-only file that a recording is written to. After `sync`, its contents survive a
/// power failure.
package final class TranscriptFile {
  let path: String
  /// True for the file that `--record` names, and false for one in the state folder.
  let isNamed: Bool
  /// Why the file lacks part of the recording; nil while it is complete.
  var problem: Text? { writeProblem ?? syncProblem }
  /// Nil if the file could not be opened.
  private let file: FileDescriptor?
  /// Text not yet written because the disk was full.
  private var unwritten = ""
  private var writeProblem: Text?
  private var syncProblem: Text?
  /// While suspended, the file's size without and with its provisional ending.
  private var suspended: (size: Int, total: Int)?

  private init(_ path: String, _ file: FileDescriptor?, isNamed: Bool) {
    self.path = path
    self.file = file
    self.isNamed = isNamed
  }

  /// A placeholder for a progress file that cannot be opened. It keeps the recording in memory.
  static func unavailable(_ path: String, _ reason: Text) -> TranscriptFile {
    let file = TranscriptFile(path, nil, isNamed: false)
    file.writeProblem = reason
    return file
  }

  /// Opens the `--record` file for a new session. Throws if the file has contents or is locked.
  static func named(_ path: String) throws -> TranscriptFile {
    let file = try Disk.at(path) {
      try FileDescriptor.open(path, [.writeOnly, .create, .append], mode: 0o600)
    }
    let status = try Disk.at(path, file.status)
    // A device or a pipe holds nothing that could be lost.
    guard status.size == 0 || !status.isRegular, file.lock() else { throw inUse(path) }
    if status.isRegular { file.makePrivate() }
    Disk.syncFolder(of: path)
    return TranscriptFile(path, file, isNamed: true)
  }

  static func inUse(_ path: String) -> ExitError {
    ExitError(
      path: path,
      Text(
        "another window is recording to this file; continue there, or quit it first",
        "另一个窗口正在记录到此文件；请在该窗口继续，或先退出该窗口"))
  }

  /// Creates a progress file. Returns nil if the file already exists.
  static func new(_ path: String) throws(SystemError) -> TranscriptFile? {
    do {
      let file = try FileDescriptor.open(
        path, [.writeOnly, .create, .exclusive, .append], mode: 0o600)
      _ = file.lock()
      Disk.syncFolder(of: path)
      return TranscriptFile(path, file, isNamed: false)
    } catch {
      if error == .fileExists { return nil }
      throw error
    }
  }

  /// Reopens a transcript for appending. Its first `length` bytes hold the complete inputs, and
  /// anything after them is truncated. Returns nil if another session has locked the file.
  static func reopen(_ path: String, after length: Int, isNamed: Bool = true) throws(SystemError)
    -> TranscriptFile?
  {
    let file: FileDescriptor = try FileDescriptor.open(path, [.readWrite, .append])
    guard file.lock() else { return nil }
    let size: Int = try file.status().size
    if size > length { try file.truncate(to: length) }
    let reopened = TranscriptFile(path, file, isNamed: isNamed)
    // Only its last newline can have been lost.
    if size < length { reopened.write("\n") }
    return reopened
  }

  /// Appends lines. If the write fails, as on a full disk, they are retried with the next write, so
  /// that the recording has no gap.
  func write(_ text: String) {
    guard !text.isEmpty else { return }
    unwritten += text
    guard let file else { return }
    let sizeBefore = try? file.status().size
    let wasUpToDate = writeProblem == nil
    do {
      try file.write(unwritten)
      unwritten = ""
      writeProblem = nil
      if !wasUpToDate {
        CLIMessages.warn(path: path, Text("the transcript is up to date again", "记录已补写完整"))
      }
    } catch {
      // Remove any partial line, at which a reader would stop.
      if let sizeBefore { try? file.truncate(to: sizeBefore) }
      let reason: Text = error.text
      writeProblem = reason
      guard wasUpToDate else { return }
      CLIMessages.warn(
        path: path,
        Text(
          "cannot be written (\(reason.english)); your work stays in memory until writing succeeds or the session ends",
          "无法写入（\(reason.chinese)）；内容暂存在内存中，直到写入成功或会话结束"))
    }
  }

  /// Writes the whole recording to a new temporary folder, and returns its path.
  func rescue() -> String? {
    guard syncProblem == nil, let written = file == nil ? "" : (try? Disk.transcript(at: path)),
      let folder = try? FileSystem.makeTemporaryDirectory()
    else { return nil }
    let copy: String = folder + "/transcript.cast"
    if Disk.put(copy, Array((written + unwritten).utf8)) == nil { return copy }
    FileSystem.removeTree(folder)
    return nil
  }

  func makePrivate() { file?.makePrivate() }

  func remove() { if file != nil { FileSystem.removeFile(path) } }

  /// Unlocks the file, so that another session may continue it.
  func release() { file?.unlock() }

  /// Appends an ending that `reclaim` removes again, and unlocks the file.
  func suspend(ending: String) {
    guard suspended == nil, let file, let size = try? file.status().size else { return }
    do { try file.write(ending) } catch { try? file.truncate(to: size) }
    suspended = (size, (try? file.status().size) ?? size)
    file.unlock()
  }

  /// False if another process has changed or replaced the file since `suspend`.
  var isUnchanged: Bool {
    guard let suspended else { return true }
    guard let status = try? FileStatus(of: path) else { return false }
    return status.size == suspended.total && status.identity == (try? file?.status())?.identity
  }

  /// Undoes `suspend`. Returns false if another process has locked or changed the file.
  func reclaim() -> Bool {
    guard let file, let size = suspended?.size else { return true }
    guard file.lock() else { return false }
    guard isUnchanged, (try? file.truncate(to: size)) != nil else {
      file.unlock()
      return false
    }
    suspended = nil
    return true
  }

  /// Waits until what was written is on the disk.
  func sync() {
    do { try file?.syncData() } catch {
      // A network file system may report a full disk only now. Devices and pipes cannot be synced.
      if Disk.isRegularFile(path), ![.invalidArgument, .notSupported].contains(error) {
        syncProblem = error.text
      }
    }
  }
}
