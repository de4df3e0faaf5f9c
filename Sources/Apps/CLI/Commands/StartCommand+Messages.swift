import AppSupport
import Assignments
import Console
import DiskReading
import Driver
import Lessons
import Messages
import Platform
import Scoring
import Terminal
import TerminalUI

/// What `start` prints before and after the session.
extension StartCommand {
  func introduce(_ file: AssignmentFile, _ session: any Session) {
    let percent = file.passMark.percent
    say(
      Text(
        "Assignment \(file.id) for \(learner). Pass mark: \(percent)%.",
        "作业 \(file.id)，学号 \(learner)。及格线：\(percent)%。"), session)
    guard !session.isFinished else { return }
    if let due = file.window(for: learner).schedule.due { say(notice(of: due), session) }
    if let exam = session.asExam?.examStatus {
      let granted: Int? = file.window(for: learner).minutes(
        forTasks: (session.asExam?.tasks ?? []).count)
      if granted != exam.minutes {
        say(
          Text(
            "This attempt keeps its time limit of \(exam.minutes) minutes.",
            "本次作答沿用原有的时限：\(exam.minutes) 分钟。"), session)
      }
      say(Text("The clock keeps running if you quit.", "退出后仍会继续计时。"), session)
    }
    Output.write("\n")
  }

  private func notice(of due: Deadline) -> Text {
    if due.isLocal {
      return Text(
        "Due \(due.clockText) in your teacher's time zone.", "截止时间：\(due.clockText)（以老师所在的时区为准）。")
    }
    return SystemClock.unixTime > due.unixSeconds
      ? Text("It was due \(due.text) and will be marked late.", "截止时间 \(due.text) 已过，将记为迟交。")
      : Text("Due \(due.text).", "截止时间：\(due.text)。")
  }

  /// Prints the result, and returns true if the work passed and is saved.
  @MainActor func conclude(_ file: AssignmentFile, _ driver: TerminalDriver) -> Bool {
    let session = driver.session
    let recording = driver.recording
    let again: Text =
      fresh
      ? Text("the same command without --fresh", "同一条命令（去掉 --fresh）")
      : Text("the same command", "同一条命令")
    guard recording.isSaved else {
      say(Text("The transcript is incomplete, so do not hand it in.", "记录不完整，请不要提交。"), session)
      if !recording.paths.isEmpty {
        say(
          Text(
            "Free some space and run \(again.english) to complete it, or hand in the copy below.",
            "请释放磁盘空间后再次运行\(again.chinese)来补全记录，或提交下面的副本。"), session)
      }
      return false
    }
    let points = Points(session.items)
    let hasPassed =
      session.isFinished && file.passMark.isReached(by: points.score, of: points.maximum)
    if session.isFinished {
      let result = hasPassed ? Text("passed", "通过") : Text("not passed", "未通过")
      say(
        Text(
          "Assignment finished: \(points.text), \(result.english).",
          "作业已完成：\(points.text)，\(result.chinese)。"), session)
      let last: ProgressFiles.Attempt? = ProgressFiles(learner: learner, assignment: file)
        .latestAttempt(file.mode.rawValue)
      if !hasPassed, last.map(file.allowsAttempt) ?? (session.mode == .lesson) {
        say(Text("Add --fresh to start over.", "加上 --fresh 可以从头重做。"), session)
      }
    } else {
      say(
        Text(
          "Not finished. Run \(again.english) to continue.", "作业尚未完成。再次运行\(again.chinese)即可继续。"),
        session)
      if session.mode == .exam {
        say(
          Text(
            "The clock is still running. If you do not submit, the exam is graded as you left it.",
            "考试仍在计时。如果不交卷，将按你离开时的状态评分。"), session)
      }
    }
    if let path = recording.paths.last {
      Output.write(recording.diskFiles.summary(session.sessionSettings.language))
      Output.write(Greeting.transcriptLocation(path, session.sessionSettings.language))
    }
    return hasPassed
  }

  func say(_ text: Text, _ session: any Session) {
    Output.write(CLIMessages.fitted(text[session.sessionSettings.language] + "\n"))
  }
}
