import Resources
import Submissions
import Transcripts

/// `grade --gradebook`: one grade for each student, and a list of the work that got none.
struct FilledSheet {
  /// Why a student's grade stays blank.
  private struct Hold {
    /// For the feedback column. Students read it, so it names no classmate and no file.
    let reason: Text
    /// For the teacher.
    let evidence: String
  }

  /// What is kept of each file that a student handed in.
  private struct Work {
    let file: String
    /// The assignment, or else the lesson or the kind of session.
    let subject: String
    let points: Points
    let holds: [Hold]
  }

  private(set) var sheet: GradeSheet
  private(set) var exitCode: Int32 = 0
  private let checksAssignment: Bool
  private var lines: [String] = []
  private var (filled, held, missing, kept): (Int, Int, Int, Int) = (0, 0, 0, 0)
  private var hasUnlistedLearners: Bool = false

  /// - Parameter accepted: flags that the teacher has decided not to penalize.
  init(
    _ sheet: GradeSheet, with gradebook: Gradebook, accepted: [GradeFlag.Code],
    checksAssignment: Bool
  ) throws {
    self.sheet = sheet
    self.checksAssignment = checksAssignment
    var works: [String: [Work]] = [:]
    var absences: [String: String] = [:]
    var subjects: [String: Int] = [:]
    var usualSubject = ""
    try gradebook.read { grade in
      exitCode = max(exitCode, grade.exitStatus)
      if grade.has(.notOnRoster) { hasUnlistedLearners = true }
      guard grade.status != .missing else {
        absences[grade.student] = grade.remarks.first?.message
        return
      }
      let work = Self.work(grade, accepted: accepted)
      works[grade.student, default: []].append(work)
      guard !work.subject.isEmpty else { return }
      subjects[work.subject, default: 0] += 1
      if subjects[work.subject, default: 0] > subjects[usualSubject, default: 0] {
        usualSubject = work.subject
      }
    }
    for student in sheet.roster.students {
      fill(student, works[student.id] ?? [], absence: absences[student.id], usual: usualSubject)
    }
    for work in works[""] ?? [] {
      list(
        work.file, localized("belongs to no student in the gradebook", "不属于成绩册中的任何学生"),
        details: work.holds.map(\.evidence))
    }
  }

  /// For standard error.
  var summary: String {
    var notes: [String] = [
      localized(
        "\(sheet.columnName): \(filled) filled in, \(held) left blank for your decision, \(missing) missing, \(kept) already graded or locked.",
        "\(sheet.columnName)：已填写 \(filled) 人，留空待定 \(held) 人，未提交 \(missing) 人，已有成绩或已锁定 \(kept) 人。")
    ]
    if !checksAssignment {
      notes.append(
        localized(
          "Add --assignment to check each transcript's setup and deadline.",
          "加上 --assignment 才会检查每份记录的作业内容和截止时间。"))
    }
    if !sheet.roster.hasLearnerIDs {
      notes.append(
        localized(
          "The worksheet has no student IDs, so it cannot show whether a transcript is the submitter's own.",
          "评分表中没有学号，无法核对记录是否属于提交者本人。"))
    } else if hasUnlistedLearners {
      notes.append(
        localized(
          "If students used IDs that the gradebook lacks, add a --roster that has both kinds.",
          "如果学生使用的学号不在成绩册中，请用 --roster 提供同时含有两种编号的名单。"))
    }
    return (lines + notes).map { $0.inOneLine + "\n" }.joined()
  }

  private mutating func fill(
    _ student: Roster.Student, _ works: [Work], absence: String?, usual: String
  ) {
    let entry = sheet.entry(for: student)
    let label = student.name.isEmpty ? student.id : "\(student.id) \(student.name)"
    let holds = holds(on: works, entry, usual: usual)
    let evidence = holds.map(\.evidence)
    let earned = works.first.map {
      sheet.scaled($0.points.score, of: $0.points.maximum, for: student)
    }
    if entry.grade != nil || entry.isLocked {
      kept += 1
      if !entry.isLocked { sheet.setNote(nil, in: CLIMessages.language, for: student) }
      guard let earned else { return }
      if let old = entry.grade, holds.isEmpty, GradeSheet.isSame(old, earned) { return }
      let state =
        entry.grade.map { localized("kept the existing grade \($0)", "保留了已有成绩 \($0)") }
        ?? localized("the grade is locked", "成绩已锁定")
      let worth = localized("the transcript earns \(earned)", "记录应得 \(earned)")
      list(label, state, details: holds.isEmpty ? [worth] : evidence)
    } else if let earned, holds.isEmpty {
      filled += 1
      sheet.setGrade(earned, for: student)
      sheet.setNote(nil, in: CLIMessages.language, for: student)
    } else if let earned {
      held += 1
      var seen: Set<Text> = []
      let reasons = holds.map(\.reason).filter { seen.insert($0).inserted }
      let note = Text(
        "held for review: " + reasons.map(\.english).joined(separator: ", "),
        "待教师复核：" + reasons.map(\.chinese).joined(separator: "、"))
      sheet.setNote(note, in: CLIMessages.language, for: student)
      let isScored = works.count == 1 && works[0].points.maximum > 0
      let worth = isScored ? localized(" (the replay earns \(earned))", "（重放得分 \(earned)）") : ""
      list(label, localized("needs a decision", "需要您决定") + worth, details: evidence)
    } else {
      missing += 1
      list(label, absence ?? "", details: [])
    }
  }

  private func holds(on works: [Work], _ entry: GradeSheet.Entry, usual: String) -> [Hold] {
    var holds: [Hold] = []
    if works.count > 1 {
      let files = works.map { "\($0.file) (\($0.points.text))" }.joined(separator: ", ")
      holds.append(
        Hold(
          reason: Text("several transcripts", "提交了多份记录"),
          evidence: localized("several transcripts: \(files)", "提交了多份记录：\(files)")))
    }
    holds += works.flatMap(\.holds)
    if !checksAssignment, let other = works.first(where: { ![usual, ""].contains($0.subject) }) {
      holds.append(
        Hold(
          reason: Self.reason(.wrongSetup),
          evidence: localized(
            "recorded for \(other.subject), but most of the class for \(usual)",
            "这是 \(other.subject) 的记录，而多数学生提交的是 \(usual)")))
    }
    if entry.isDraft, !works.isEmpty {
      let reason = Text("still a draft in Moodle", "在 Moodle 中仍是草稿")
      holds.append(Hold(reason: reason, evidence: reason[CLIMessages.language]))
    }
    return holds
  }

  private mutating func list(_ label: String, _ state: String, details: [String]) {
    lines.append(label + localized(": ", "：") + state)
    lines += details.map { "  " + $0 }
  }

  private static func work(_ grade: Grade, accepted: [GradeFlag.Code]) -> Work {
    var holds = grade.remarks.filter { $0.code.needsDecision && !accepted.contains($0.code) }
      .map { Hold(reason: reason($0.code), evidence: $0.message) }
    if grade.status == .unreadable {
      let evidence = [grade.file, grade.problem ?? ""].joined(separator: localized(": ", "："))
      holds.append(Hold(reason: Text("unreadable file", "文件无法读取"), evidence: evidence))
    } else if holds.isEmpty, grade.credit == nil {
      let reason = Text("the transcript has no score", "记录中没有得分")
      holds.append(Hold(reason: reason, evidence: reason[CLIMessages.language]))
    }
    let subject = [grade.assignment, grade.lesson, grade.kind].first { !$0.isEmpty } ?? ""
    return Work(file: grade.file, subject: subject, points: grade.points, holds: holds)
  }

  private static func reason(_ code: GradeFlag.Code) -> Text {
    switch code {
    case .late: Text("late", "迟交")
    case .duplicate: Text("duplicate or extra attempt", "重复提交或多次作答")
    case .modified: Text("modified after recording", "记录被修改过")
    case .unverified: Text("unverified score", "得分无法验证")
    case .wrongSetup, .wrongSeed: Text("wrong assignment", "与作业不符")
    case .wrongLearner: Text("recorded by another learner", "记录属于其他学生")
    case .notOnRoster: Text("learner ID not on the roster", "记录中的学号不在名单中")
    case .unknownSubmitter, .submitterNotChecked: Text("submitter unknown", "提交者不明")
    case .fast: Text("inputs faster than typing", "输入速度异常")
    case .similar: Text("inputs similar to another submission", "输入与其他提交高度相似")
    case .publishedInputs, .referenceSolutions:
      Text("inputs match a published solution", "输入与公开的解答一致")
    default: Text("flagged as \(code.rawValue)", "被标记为 \(code.rawValue)")
    }
  }
}
