import AppSupport
import Assignments
import Grades
import Messages
import Platform
import TranscriptFormat

/// The file that `--record` names. Its contents are never overwritten.
package enum RecordFile {
  /// Whether the command can start over, which moves an earlier attempt out of the way.
  package enum Restart { case unavailable, available, requested }

  /// Opens the file for a new session.
  static func create(_ path: String, for start: SessionStart, restart: Restart) throws
    -> TranscriptFile
  {
    guard hasContents(path) else { return try TranscriptFile.named(path) }
    _ = try earlierAttempt(at: path, start)
    switch restart {
    case .unavailable:
      throw ExitError(
        path: path,
        Text(
          "the file already holds an earlier session; choose another name for --record",
          "文件中已有之前的会话记录；请为 --record 换一个文件名"))
    case .available:
      throw ExitError(
        path: path,
        Text(
          "the file already holds an earlier attempt; add --fresh to rename it and start over, or choose another name for --record",
          "文件中已有之前的作答记录；加上 --fresh 可将其改名保留并从头开始，也可以为 --record 换一个文件名"))
    case .requested:
      let backupPath: String = try rename(path)
      CLIMessages.warn(
        Text(
          "your earlier attempt is kept as \(backupPath); if you hand in this work, hand in both files",
          "之前的作答已保留为 \(backupPath)；如需提交，请把两个文件一并提交"))
      return try TranscriptFile.named(path)
    }
  }

  /// Opens the file for a resumed session, and appends the part of the attempt that it lacks.
  static func resume(_ path: String, _ attempt: ProgressFiles.Attempt, restart: Restart) throws
    -> TranscriptFile
  {
    guard hasContents(path), let start = attempt.transcript.start else {
      let file: TranscriptFile = try TranscriptFile.named(path)
      file.write(attempt.wholeText)
      return file
    }
    let recorded: ProgressFiles.Attempt = try earlierAttempt(at: path, start)
    guard attempt.contains(recorded) else {
      guard restart == .requested else { throw conflict(recorded, attempt) }
      let file: TranscriptFile = try create(path, for: start, restart: restart)
      file.write(attempt.wholeText)
      return file
    }
    let length: Int = recorded.transcript.resumeOffset
    guard let file = try Disk.at(path, { try TranscriptFile.reopen(path, after: length) }) else {
      throw TranscriptFile.inUse(path)
    }
    file.makePrivate()
    file.write(String(decoding: attempt.wholeText.utf8.dropFirst(length), as: UTF8.self))
    return file
  }

  /// True for a nonempty regular file. A device or a pipe holds nothing that could be overwritten.
  private static func hasContents(_ path: String) -> Bool {
    (try? FileStatus(of: path)).map { $0.isRegular && $0.size > 0 } ?? false
  }

  /// Reads the file as an earlier attempt at the same work by the same learner. Otherwise, throws
  /// an error that explains the difference.
  private static func earlierAttempt(at path: String, _ start: SessionStart) throws
    -> ProgressFiles.Attempt
  {
    let text: String = try Disk.at(path) { try Disk.transcript(at: path) }
    guard let attempt = try? ProgressFiles.Attempt(path: path, number: 0, text: text),
      let other = attempt.transcript.start
    else {
      throw ExitError(
        path: path,
        Text(
          "the file already exists and is not a transcript that can be continued; choose another name for --record",
          "文件已存在，且不是可以继续的记录；请为 --record 换一个文件名"))
    }
    if other.isSameWork(as: start) { return attempt }
    var renamed: SessionStart = other
    renamed.learner = start.learner
    guard renamed.isSameWork(as: start), !other.learner.isEmpty else {
      let work: String = [other.assignment, other.kind.rawValue, other.lesson].filter {
        !$0.isEmpty
      }
      .joined(separator: " ").inOneLine
      throw ExitError(
        path: path,
        Text(
          "the file already holds another session (\(work)); choose another name for --record",
          "文件中已有其他会话的记录（\(work)）；请为 --record 换一个文件名"))
    }
    let owner: String = shellWord(other.learner.inOneLine)
    throw ExitError(
      path: path,
      Text(
        "the file was recorded with --learner \(owner), and work cannot move to another ID. Use that ID, or if it was mistyped, choose another name for --record",
        "此文件是用 --learner \(owner) 记录的，作答不能转到其他学号名下。请使用该学号；如果当时输错了，请为 --record 换一个文件名"))
  }

  private static func conflict(_ recorded: ProgressFiles.Attempt, _ saved: ProgressFiles.Attempt)
    -> ExitError
  {
    let count = recorded.transcript.lines.count
    let savedCount = saved.transcript.lines.count
    let cause: Text =
      recorded.hasSameStart(as: saved)
      ? Text("were continued separately and have diverged", "曾分别继续作答，内容已不一致")
      : Text("are different attempts", "不是同一次作答")
    return ExitError(
      path: recorded.path,
      Text(
        "this file (inputs: \(count)) and the progress saved on this machine (inputs: \(savedCount)) \(cause.english). To continue the saved progress, choose another name for --record. To continue this file, move \(saved.path) to another folder",
        "此文件（\(count) 条输入）与本机保存的进度（\(savedCount) 条输入）\(cause.chinese)。要继续本机的进度，请为 --record 换一个文件名；要继续此文件，请把 \(saved.path) 移到其他目录"
      ))
  }

  /// Renames `week3.cast` to the first free name of `week3.attempt-1.cast`, `week3.attempt-2.cast`…
  private static func rename(_ path: String) throws -> String {
    let file: FileDescriptor = try Disk.at(path) { try FileDescriptor.open(path) }
    guard file.lock() else { throw TranscriptFile.inUse(path) }
    defer { file.unlock() }
    let stem: Substring = path.dropLast(path.hasSuffix(".cast") ? 5 : 0)
    var number: Int = 1
    var name: String { "\(stem).attempt-\(number).cast" }
    while (try? FileStatus(of: name, followingLinks: false)) != nil { number += 1 }
    try Disk.at(path) { try FileSystem.rename(path, to: name) }
    return name
  }
}

extension SessionStart {
  /// True if both are the same lesson, assignment or kind of practice, by the same learner.
  func isSameWork(as other: SessionStart) -> Bool {
    (kind, lesson, assignment) == (other.kind, other.lesson, other.assignment)
      && AssignmentFile.normalized(learner: learner)
        == AssignmentFile.normalized(learner: other.learner)
  }
}
