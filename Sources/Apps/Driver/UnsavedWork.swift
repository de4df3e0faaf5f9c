import AppSupport
import Messages
import Terminal

/// The files that could not be written. They are reported again when the program ends, because the
/// first warning has scrolled away by then.
@MainActor
package enum UnsavedWork {
  private static var messages: [String] = []
  private static var isTranscriptLost: Bool = false
  private static var isHistoryLost: Bool = false
  private static var hasSavedTranscript: Bool = false

  /// Notes the result of a recording that has ended.
  static func add(_ recording: Recording) {
    let failed: [TranscriptFile] = recording.failedFiles
    hasSavedTranscript = hasSavedTranscript || !recording.paths.isEmpty
    guard let first = failed.first, !recording.isEmpty || failed.contains(where: \.isNamed) else {
      return
    }
    isTranscriptLost = isTranscriptLost || !recording.isSaved
    for file in failed {
      guard let reason = file.problem else { continue }
      add(
        file.path,
        Text(
          "the transcript was not saved here in full: \(reason.english)",
          "记录未能完整保存到此处：\(reason.chinese)"))
    }
    let copy: String? = recording.paths.last ?? recording.stoppedPath ?? first.rescue()
    let sentence: String =
      copy.map {
        localized("kubestep: a complete copy is in\n  \($0)", "kubestep：完整的副本位于\n  \($0)")
      }
      ?? localized(
        "kubestep: there is no complete copy, so the unsaved work cannot be graded or resumed",
        "kubestep：没有完整的副本，未保存的部分无法评分，也无法继续")
    messages.append(sentence)
  }

  static func addReviewHistory(_ path: String, _ reason: Text) {
    isHistoryLost = true
    add(
      path,
      Text("the review history was not saved: \(reason.english)", "复习记录未能保存：\(reason.chinese)"))
  }

  private static func add(_ path: String, _ text: Text) {
    let message: String = ExitError(path: path, text).message
    if !messages.contains(message) { messages.append(message) }
  }

  /// Prints the warnings and returns the exit code, which is at least 2 if work is not where the
  /// learner expects it. A complete `--record` file makes up for the state folder.
  package static func report(status: Int32) -> Int32 {
    // Not wrapped, so that paths can be copied.
    for message in messages { Output.message(message + "\n") }
    return isTranscriptLost || isHistoryLost && !hasSavedTranscript ? max(status, 2) : status
  }
}
