import Assignments
import Messages
import Scoring

/// A learning platform's report of when a student submitted their work.
package struct Upload: Sendable {
  package enum Timing: Equatable, Sendable {
    /// Nothing was uploaded, as when a class server has the work.
    case absent
    case onTime
    /// After the student's due date on the platform. Not every platform says by how much.
    case late(seconds: Int64?)
  }

  let timing: Timing
  /// True if the platform has moved this student's due date.
  let hasExtension: Bool
  /// The platform's statement, as a clause.
  let evidence: Text

  package init(_ timing: Timing, hasExtension: Bool = false, evidence: Text) {
    self.timing = timing
    self.hasExtension = hasExtension
    self.evidence = evidence
  }

  package var isLate: Bool { if case .late = timing { true } else { false } }

  /// True if the platform accepted the work within an extension.
  var isWithinExtension: Bool { hasExtension && timing == .onTime }
}

// Compares the upload's time with the times in `attempt`, the attempt that counts. The platform
// (Moodle, Canvas or Gradescope) and the assignment can each extend a deadline without the other's
// knowledge. `window` is the student's schedule under the assignment, and `penalty` is the
// percentage deducted for each late day.
extension GradeRecord {
  /// Seconds by which the assignment extends the student's deadline.
  private var extraTime: Int64 {
    guard let studentDeadline = window?.scheduledDeadline,
      let standard = assignment?.schedule.deadline
    else {
      return 0
    }
    return studentDeadline.unixSeconds - standard.unixSeconds
  }

  /// The possible numbers of late days for the upload: with and without the student's
  /// accommodation, which the platform may not know about. Empty if the platform gives no time.
  private var uploadDays: [Int] {
    switch work.upload?.timing {
    case .onTime?: [0]
    case .late(let seconds?)?:
      [seconds - (work.upload?.hasExtension == true ? 0 : extraTime), seconds].map(Self.days)
    default: []
    }
  }

  /// The number of started days in a delay.
  static func days(in seconds: Int64) -> Int { Int((max(0, seconds) + 86_399) / 86_400) }

  /// True if the platform reports the upload as late, and the student's accommodation does not
  /// cover it.
  private var isUploadLate: Bool {
    guard case .late? = work.upload?.timing else { return false }
    guard let attempt, !attempt.isLate, extraTime > 0, work.upload?.hasExtension == false else {
      return true
    }
    // Without an upload time, assume that the accommodation was not used if the work was finished
    // by the class's deadline.
    return uploadDays.first.map { $0 > 0 }
      ?? (attempt.finish <= assignment?.schedule.deadline?.unixSeconds ?? .max)
  }

  /// True if the late policy gives another result for the upload than for the transcript.
  private var isDisputed: Bool {
    guard let upload = work.upload, let attempt, let penalty, penalty > 0 else { return false }
    let isHosted: Bool = counted ?? 0 >= work.fileCount
    switch upload.timing {
    // A class server recorded the times itself, but does not know the platform's extensions.
    case _ where upload.timing == .absent || upload.timing == .onTime && isHosted:
      return upload.hasExtension && attempt.isLate
    // The platform's delay and the transcript's delay are measured from different deadlines.
    case .late where upload.hasExtension && extraTime == 0: return true
    case .late(nil): return attempt.isLate ? upload.hasExtension : isUploadLate
    default:
      return !uploadDays.contains { min(100, penalty * $0) == min(100, penalty * attempt.lateDays) }
    }
  }

  var uploadFlags: [GradeFlag] {
    guard let evidence = work.upload?.evidence, let attempt else { return [] }
    var flags: [GradeFlag] = []
    if isUploadLate {
      flags.append(GradeFlag(.late, Text("late: " + evidence.english, "迟交：" + evidence.chinese)))
    }
    guard isDisputed else { return flags }
    let days: Int = attempt.lateDays
    let finishedWhen: Text =
      days == 0
      ? Text("on time", "按时完成")
      : Text("on late day \(days)", "于迟交第 \(days) 天完成")
    let text = Text(
      "\(evidence.english), but the transcript was finished \(finishedWhen.english); add an accommodation, set a percentage, or accept dates-differ to go by the transcript",
      "\(evidence.chinese)，但记录显示作答\(finishedWhen.chinese)；请添加特殊安排、指定成绩，或接受 dates-differ 以记录为准")
    return flags + [GradeFlag(.datesDiffer, text)]
  }

  /// While `dates-differ` holds the grade, the points that the work earns by the platform's time.
  var earnedByUpload: Points? {
    guard holds.contains(where: { $0.code == .datesDiffer }), let points = attempt?.points,
      let days = uploadDays.first
    else { return nil }
    let kept: Int = max(0, 100 - (penalty ?? 0) * days)
    return Points(score: points.score * kept, maximum: points.maximum * 100)
  }
}
