import Assignments
import Classroom
import Driver
import Grades
import Messages
import Platform
import Scoring
import TranscriptFormat

/// Describes the effects and risks of a change to an assignment, for the teacher to read before
/// saving.
@MainActor
struct ChangePreview {
  let old: AssignmentFile?
  let new: AssignmentFolder.Assignment
  /// The students whom the change names; empty if it is for the class.
  let learners: [String]
  let students: [ClassProgress.Student]
  let others: [AssignmentFolder.Assignment]
  /// The course from which students practice.
  let course: SessionFactory
  /// The first second in which the change applies.
  private let now: Int64 = SystemClock.unixTime + 1

  private var file: AssignmentFile { new.file }

  private var affected: [ClassProgress.Student] {
    let keys = Set(learners.map(file.enrollment.key))
    return students.filter { learners.isEmpty || keys.contains(file.enrollment.key($0.id)) }
  }

  var effects: [Text] {
    var effects: [Text] = learners.map { sentence(Text($0, $0), file.window(for: $0)) }
    if learners.isEmpty { effects = [sentence(Text("The class", "全班"), file.standardWindow)] }
    let ends: [Int64] = running(under: file).map(\.end)
    if let first = ends.min().map(file.zone.text), let last = ends.max().map(file.zone.text) {
      effects.append(
        ends.count == 1
          ? Text("The exam in progress ends at \(last).", "进行中的考试将于 \(last) 结束。")
          : Text(
            "The \(ends.count) exams in progress end between \(first) and \(last).",
            "进行中的 \(ends.count) 场考试将在 \(first) 到 \(last) 之间结束。"))
    }
    if let release = release(under: file), release != old.flatMap(release(under:)) {
      let time: String = file.zone.text(release)
      effects.append(Text("Solutions are withheld until \(time).", "解答将于 \(time) 公布。"))
    }
    return effects
  }

  var warnings: [Text] {
    (learners.isEmpty ? classWarnings : learners.flatMap(warnings(for:))) + timeWarnings
      + solutionWarnings
  }

  private var classWarnings: [Text] {
    var warnings: [Text] = []
    if let old, !file.work.continues(old.work), students.contains(where: { $0.path != nil }) {
      warnings.append(
        Text(
          "This changes the work, so everyone gets a new attempt. Earlier work is kept, but earns no grade without your decision.",
          "这会更改作业内容，所有人都将重新作答。之前的作答会保留，但需要你决定才能计入成绩。"))
    }
    let opens: Int64? =
      file.standardWindow.schedule.phase(at: now) == .upcoming
      ? file.schedule.opens?.unixSeconds : nil
    if new.isFrom(course), let time = (release(under: file) ?? opens).map(file.zone.text) {
      warnings.append(
        Text(
          "From now until \(time), students cannot practice anything that this assignment can use.",
          "从现在到 \(time)，学生不能练习这份作业可能用到的内容。"))
    }
    return warnings
      + others.filter { $0.file.id != file.id && new.overlaps($0) }.compactMap(overlap)
  }

  private func overlap(with other: AssignmentFolder.Assignment) -> Text? {
    let pair: [(name: Text, release: Int64?)] = [file, other.file]
      .map { (name: $0.title ?? Text($0.id, $0.id), release: $0.solutionsRelease(for: "")) }
      .sorted { $0.release ?? 0 < $1.release ?? 0 }
    guard let last = pair[1].release, last > now, pair[0].release != last else { return nil }
    let first: Text = pair[0].name
    let second: Text = pair[1].name
    guard let time = pair[0].release.map(file.zone.text) else {
      return Text(
        "“\(first.english)” shares work with “\(second.english)”, so its solutions are also withheld until \(file.zone.text(last)). Students may have seen them already.",
        "“\(first.chinese)”与“\(second.chinese)”有相同的内容，因此它的解答也要到 \(file.zone.text(last)) 才公布。学生可能已经看过这些解答。"
      )
    }
    return Text(
      "“\(first.english)” shares work with “\(second.english)”, and releases its solutions earlier, at \(time).",
      "“\(first.chinese)”与“\(second.chinese)”有相同的内容，而且它的解答公布得更早（\(time)）。")
  }

  private func warnings(for learner: String) -> [Text] {
    var warnings: [Text] = []
    if !students.contains(where: { file.enrollment.key($0.id) == file.enrollment.key(learner) }) {
      warnings.append(
        Text(
          "\(learner) has not signed in and is not on the roster. This applies only to a student who signs in with that ID.",
          "\(learner) 尚未登录，也不在名单中。此设置只对使用该学号登录的学生生效。"))
    }
    let schedule: Schedule = file.window(for: learner).schedule
    if schedule.phase(at: now) == .closed {
      warnings.append(
        Text(
          "The assignment is closed for \(learner), who needs a later deadline to work on it.",
          "作业对 \(learner) 已关闭，需要延长截止时间才能作答。"))
    } else if schedule.deadline?.unixSeconds ?? .max < now {
      warnings.append(
        Text(
          "The deadline of \(learner) has passed, so new work is late.",
          "\(learner) 的截止时间已过，新的作答属于迟交。"))
    }
    return warnings
  }

  private var timeWarnings: [Text] {
    var warnings: [Text] = []
    let window: StudentWindow = learners.first.map(file.window) ?? file.standardWindow
    let start: Int64 =
      window.schedule.opens?.unixSeconds ?? (affected.contains { $0.path != nil } ? 0 : now)
    let isShort: Bool =
      window.schedule.phase(at: now) != .closed
      && window.schedule.closes?.unixSeconds ?? .max < start + Int64(window.minutes() ?? 0) * 60 - 1
    if isShort || running(under: file).contains(where: \.isCut) {
      warnings.append(
        Text(
          "The assignment closes before the time limit is up, which cuts the exam short. Move the closing time to allow all of it.",
          "作业会在时限用完之前关闭，考试将提前结束。如需保证完整的时间，请推迟关闭时间。"))
    }
    guard let old else { return warnings }
    if case let count = running(under: old).count - running(under: file).count, count > 0 {
      warnings.append(Text("Exams in progress that end now: \(count).", "有 \(count) 场进行中的考试将立即结束。"))
    }
    let held: [String] = affected.filter { student in
      let before: StudentWindow = old.window(for: student.id)
      let after: StudentWindow = file.window(for: student.id)
      let isOverLimit = { (window: StudentWindow) -> Bool in
        (student.attempt?.transcript.clock).map { $0.minutes ?? 0 > window.minutes(of: $0) ?? .max }
          ?? false
      }
      return isOverLimit(after) && !isOverLimit(before)
        || file.decision(for: student.id)?.basis != nil
          && before.scheduledDeadline?.unixSeconds != after.scheduledDeadline?.unixSeconds
    }.map(\.id)
    guard !held.isEmpty else { return warnings }
    let names: String = held.prefix(10).joined(separator: ", ") + (held.count > 10 ? ", …" : "")
    return warnings + [
      Text(
        "These grades rest on the present times, and will need a new decision: \(names).",
        "以下学生的成绩以现有时间为依据，之后需要重新决定：\(names)。")
    ]
  }

  private var solutionWarnings: [Text] {
    guard let old else { return [] }
    guard release(under: old) == nil else {
      return release(under: file) == nil
        ? [Text("This releases the solutions now.", "这会立即公布解答。")] : []
    }
    let gainsWork: Bool = affected.contains { student in
      let before: StudentWindow = old.window(for: student.id)
      let after: StudentWindow = file.window(for: student.id)
      return after.attempts ?? .max > before.attempts ?? .max
        || before.schedule.phase(at: now) == .closed && after.schedule.phase(at: now) != .closed
    }
    guard gainsWork || running(under: file).count > running(under: old).count else { return [] }
    return [
      Text(
        "The solutions have been visible. Reopened work has the same questions, and a new attempt can draw some of them again.",
        "解答已经公开过。重新开放的作答题目不变，新的作答也可能再次抽到其中一些题。")
    ]
  }

  /// The time at which solutions are released, in Unix seconds; nil if they are not withheld now.
  private func release(under file: AssignmentFile) -> Int64? {
    file.solutionsRelease(for: learners.first ?? "").flatMap { $0 > now ? $0 : nil }
  }

  /// The exams that would be in progress under a version of the file. `isCut` is true if the
  /// assignment closes before the exam's time limit.
  private func running(under file: AssignmentFile) -> [(end: Int64, isCut: Bool)] {
    affected.compactMap { student in
      let window: StudentWindow = file.window(for: student.id)
      guard let clock = student.attempt?.transcript.clock, clock.minutes != nil,
        let end = window.end(of: clock), end > now
      else { return nil }
      return (end, end != window.expiry(of: clock))
    }
  }

  private func sentence(_ subject: Text, _ window: StudentWindow) -> Text {
    var parts: [Text] = window.clauses
    if window.schedule.deadline == nil { parts.append(Text("no deadline", "没有截止时间")) }
    let list = Text(joining: parts)
    return Text("\(subject.english): \(list.english).", "\(subject.chinese)：\(list.chinese)。")
  }
}

extension StudentWindow {
  var clauses: [Text] {
    let clauses: [Text?] = [
      minutes().map { Text(counting: $0, "minute", "限时 \($0) 分钟") },
      attempts.map { Text(counting: $0, "attempt", "可作答 \($0) 次") },
      schedule.due.map { Text("due \($0.text)", "\($0.text) 截止") },
      schedule.closes.map { Text("closes \($0.text)", "\($0.text) 关闭") },
    ]
    return clauses.compactMap(\.self)
  }
}
