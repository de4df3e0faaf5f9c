import AppSupport
import Assignments
import Messages
import Platform

/// What an assignment's schedule allows one learner at this moment.
package struct AssignmentWindow {
  package let file: AssignmentFile
  /// The learner's schedule and limits, with their accommodations applied.
  package let studentWindow: StudentWindow
  package let phase: Schedule.Phase
  /// True on a class server. Elsewhere, a schedule only keeps new attempts from starting.
  package let isEnforced: Bool
  /// When solutions are released, in Unix seconds; nil if they are not withheld now.
  package var solutionsRelease: Int64?

  package init(_ file: AssignmentFile, learner: String?, isEnforced: Bool) {
    let now: Int64 = SystemClock.unixTime
    self.file = file
    self.isEnforced = isEnforced
    studentWindow = file.window(for: learner ?? "")
    phase = studentWindow.schedule.phase(at: now)
    solutionsRelease = file.solutionsRelease(for: learner ?? "").flatMap {
      isEnforced && now < $0 ? $0 : nil
    }
  }

  package var schedule: Schedule { studentWindow.schedule }
  package var title: Text { file.title ?? Text(file.id, file.id) }
  package var acceptsInput: Bool { !isEnforced || phase == .open }
  /// True while the assignment's lesson or questions must not be available for practice.
  package var closesPractice: Bool { solutionsRelease != nil || isEnforced && phase == .upcoming }

  /// Why no attempt can start now, as a clause; nil if one can.
  var refusal: Text? {
    let time: String = (phase == .upcoming ? schedule.opens : schedule.closes)?.text ?? ""
    return switch phase {
    case .open: nil
    case .upcoming: Text("this assignment opens at \(time)", "这份作业将于 \(time) 开放")
    case .closed: Text("this assignment closed at \(time)", "这份作业已于 \(time) 关闭")
    }
  }

  /// `refusal` as a capitalized sentence.
  package var notice: Text? {
    refusal.map { Text("T\($0.english.dropFirst()).", $0.chinese + "。") }
  }

  package func checkInput() throws(WebError) {
    if !acceptsInput, let notice { throw WebError(403, notice.english, notice.chinese) }
  }

  /// The error for a request that would reveal the assignment's work or its solutions.
  package var closedError: WebError {
    let times: [Deadline] = [schedule.solutions, schedule.closes, schedule.opens].compactMap(\.self)
    let end: Int64 = solutionsRelease ?? schedule.opens?.unixSeconds ?? 0
    let time: String = times.first?.format(end) ?? file.zone.text(end)
    return WebError(
      403, "This is closed until \(time), because it is part of the assignment \(title.english).",
      "这些内容属于作业“\(title.chinese)”，\(time) 之前不开放。")
  }
}
