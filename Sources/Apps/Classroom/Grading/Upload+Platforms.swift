import Grades
import Messages
import Submissions

extension Upload {
  init(moodle status: GradeSheet.Status) {
    let timing: Timing =
      if status.isLate {
        .late(seconds: status.delay)
      } else if status.isSubmitted {
        .onTime
      } else {
        .absent
      }
    self.init(
      timing, hasExtension: status.hasExtension,
      evidence: Text("Moodle's status is \"\(status.text)\"", "Moodle 中的状态为“\(status.text)”"))
  }

  /// Nil unless Canvas named the file.
  init?(canvasPath path: SubmissionPath) {
    guard let isLate = path.isMarkedLate else { return nil }
    let evidence: Text =
      isLate
      ? Text("Canvas marked the upload as LATE", "Canvas 将此文件标记为 LATE")
      : Text("Canvas did not mark the upload as LATE", "Canvas 没有将此文件标记为 LATE")
    self.init(isLate ? .late(seconds: nil) : .onTime, evidence: evidence)
  }
}
