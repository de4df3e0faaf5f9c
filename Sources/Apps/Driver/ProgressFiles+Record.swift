import AppSupport
import Platform
import TranscriptFormat

extension ProgressFiles {
  /// Returns the attempts to resume, best first. The `--record` file comes first if it is ahead of
  /// the saved progress, as after work on another machine or with an unusable state folder.
  static func attempts(_ saved: [Attempt], with record: String?, like start: SessionStart)
    -> [Attempt]
  {
    guard let record, let text = try? Disk.transcript(at: record),
      var recorded = try? Attempt(path: record, number: 0, text: text),
      recorded.transcript.start?.isSameWork(as: start) == true
    else { return saved }
    if let best = saved.first {
      let isLonger: Bool = recorded.contains(best) && !best.contains(recorded)
      let isRestart: Bool =
        start.kind == .lesson && recorded.transcript.startDate > best.transcript.startDate
      guard isLonger || isRestart else { return saved }
      if isLonger {
        recorded.number = best.number
        recorded.savedPart = (best.path, best.transcript.resumeOffset)
      }
    }
    recorded.isSaved = false
    return [recorded] + saved
  }
}

extension ProgressFiles.Attempt {
  package init(path: String, number: Int, text: String, isBrief: Bool = false)
    throws(TranscriptError)
  {
    let transcript = try Transcript(parsing: text, isBrief: isBrief)
    _ = try transcript.replayable()
    self.init(
      path: path, number: number, text: text, transcript: transcript,
      modificationTime: (try? FileStatus(of: path).modified) ?? 0)
  }

  /// The transcript up to its last complete input.
  var wholeText: String {
    let text = String(decoding: text.utf8.prefix(transcript.resumeOffset), as: UTF8.self)
    return text.utf8.last == 10 ? text : text + "\n"
  }

  /// True if this is the other recording or a continuation of it.
  func contains(_ other: Self) -> Bool { wholeText.utf8.starts(with: other.wholeText.utf8) }

  /// True if both have the same header and start record.
  func hasSameStart(as other: Self) -> Bool {
    text.utf8.split(separator: 10, maxSplits: 2).prefix(2)
      .elementsEqual(other.text.utf8.split(separator: 10, maxSplits: 2).prefix(2)) {
        $0.elementsEqual($1)
      }
  }
}

extension SessionStart {
  /// The first part of the session's file names in the state folder.
  package var progressName: String {
    kind == .lesson && assignment.isEmpty
      ? lesson + (firstStep.map { "@" + $0 } ?? "") : kind.rawValue
  }
}
