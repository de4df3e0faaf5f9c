import AppSupport
import Messages
import Platform
import PracticeSessions

/// The file of what a learner has answered, for reviews: written whole after every answer.
package final class MemoryFile {
  package private(set) var memory = ReviewSchedule()
  private let path: String?
  private var taken = 0

  /// - Parameter isKept: whether anything is read or written.
  package init(_ learner: String?, isKept: Bool) {
    guard isKept else {
      path = nil
      return
    }
    let folder = ProgressFiles(learner: learner).folder
    Disk.makeFolder(folder)
    let path = folder + "/review.json"
    self.path = path
    guard let text = Disk.read(path).text else { return }
    if let known = ReviewSchedule(text) {
      memory = known
    } else {
      let aside = Disk.setAside(path)
      CLIMessages.warn(
        path: path, Text("invalid review history; moved to \(aside)", "复习记录无效，已移至 \(aside)"))
    }
  }

  /// Days since 1970, in the learner's own time zone.
  package static var today: Int {
    let now = SystemClock.unixTime
    return (Int(now) + SystemTimeZone.local.utcOffset(at: now)) / 86_400
  }

  /// Takes in the answers that are new.
  @MainActor package func take(_ scores: [(id: String, score: Int)]) {
    guard scores.count > taken else { return }
    for (id, score) in scores[taken...] { memory.take(id, score: score, on: Self.today) }
    taken = scores.count
    guard let path else { return }
    do { try AtomicFile.write(memory.text, to: path) } catch {
      UnsavedWork.addReviewHistory(path, error.text)
    }
  }
}
