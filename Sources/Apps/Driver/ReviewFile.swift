import AppSupport
import Messages
import Platform
import PracticeSessions

/// A learner's review history, `review.json`, which schedules spaced repetition. The whole file is
/// rewritten after every answer.
package final class ReviewFile {
  package private(set) var schedule = ReviewSchedule()
  private let path: String?
  /// The number of the session's scores that are already in the schedule.
  private var recordedCount = 0

  /// - Parameter isKept: false to start with an empty history and never save it.
  package init(_ learner: String?, isKept: Bool) {
    guard isKept else {
      path = nil
      return
    }
    let folder = ProgressFiles(learner: learner).folder
    Disk.makeFolder(folder)
    path = folder + "/review.json"
    do { try load() } catch { CLIMessages.warn(path: path, error.text) }
  }

  private func load() throws(SystemError) {
    guard let path, (try? FileStatus(of: path)) != nil else { return }
    if let saved = ReviewSchedule(try Disk.text(at: path)) { return schedule = saved }
    let backupPath: String = Disk.setAside(path)
    CLIMessages.warn(
      path: path,
      Text("invalid review history; moved to \(backupPath)", "复习记录无效，已移至 \(backupPath)"))
  }

  /// Days since 1970, in the learner's own time zone.
  package static var today: Int {
    let now = SystemClock.unixTime
    return (Int(now) + SystemTimeZone.local.utcOffset(at: now)) / 86_400
  }

  /// Adds the scores that are new since the last call, and saves the file.
  ///
  /// - Parameter scores: all of the session's scores so far, in order.
  @MainActor package func record(_ scores: [(id: String, score: Int)]) {
    guard scores.count > recordedCount else { return }
    guard let path else { return }
    do throws(SystemError) {
      // Another window may write the file at any time.
      let folder: FileDescriptor = try .open(Disk.folder(of: path), [.directory])
      _ = folder.lock(waiting: true)
      defer { folder.unlock() }
      try load()
      var updated: ReviewSchedule = schedule
      for (id, score) in scores[recordedCount...] {
        updated.record(id, score: score, on: Self.today)
      }
      try AtomicFile.write(updated.text, to: path)
      schedule = updated
      recordedCount = scores.count
    } catch {
      UnsavedWork.addReviewHistory(path, error.text)
    }
  }
}
