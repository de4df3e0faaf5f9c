import Lessons
import Resources
import Submissions
import Transcripts
import Tree

/// `grade --gradebook`: one grade for each student, and a list of the work that got none.
struct FilledSheet {
  /// What is kept of each file that a student handed in.
  private struct Work {
    let file: String
    let learner: String
    /// The assignment, or else the lesson or the kind of session.
    let subject: String
    let points: Points
    let atDeadline: Points?
    /// The flags that keep the grade blank unless they are accepted.
    let flags: [GradeFlag]
    /// Why the work has no credit, if no flag says so.
    let problem: String?
    let feedback: String?

    init(_ grade: Grade) {
      (file, learner, points) = (grade.file, grade.learner, grade.points)
      atDeadline = grade.atDeadline
      subject = [grade.assignment, grade.lesson, grade.kind].first { !$0.isEmpty } ?? ""
      flags = grade.remarks.filter(\.code.needsDecision)
      feedback = grade.lostPoints
      if grade.status == .unreadable {
        problem = [grade.file, grade.problem ?? ""].joined(separator: localized(": ", "："))
      } else {
        let isUnexplained: Bool =
          grade.credit == nil && !grade.isInProgress && flags.allSatisfy(\.code.isAcceptable)
        problem = isUnexplained ? localized("the transcript has no score", "记录中没有得分") : nil
      }
    }
  }

  private(set) var sheet: GradeSheet
  private(set) var exitCode: Int32 = 0
  /// The rows that stay blank, as the teacher's page shows them.
  private(set) var blanks: [Value] = []
  private let assignment: AssignmentFile?
  private let accepted: [String]
  private var usualSubject: String = ""
  private(set) var usualAssignment: String = ""
  private var lines: [String] = []
  private var (filled, held, missing, kept): (Int, Int, Int, Int) = (0, 0, 0, 0)
  private var inProgress: Int = 0
  private var hasUnlistedLearners: Bool = false

  /// - Parameter accepted: flags that the teacher has decided not to penalize.
  init(
    _ sheet: GradeSheet, with gradebook: Gradebook, accepted: [String], assignment: AssignmentFile?
  ) throws {
    (self.sheet, self.assignment, self.accepted) = (sheet, assignment, accepted)
    var works: [String: [Work]] = [:]
    var absences: [String: [String]] = [:]
    var subjects: [String: Int] = [:]
    try gradebook.read { grade in
      exitCode = max(exitCode, grade.exitStatus)
      if grade.has(.notOnRoster) { hasUnlistedLearners = true }
      guard grade.status != .missing else {
        absences[grade.student] = grade.remarks.map(\.message)
        return
      }
      let work = Work(grade)
      works[grade.student, default: []].append(work)
      guard !work.subject.isEmpty else { return }
      subjects[work.subject, default: 0] += 1
      if subjects[work.subject, default: 0] > subjects[usualSubject, default: 0] {
        (usualSubject, usualAssignment) = (work.subject, grade.assignment)
      }
    }
    for student in sheet.roster.students {
      let own: [Work] = works[student.id] ?? []
      let ids: [String] = gradebook.exclusiveIDs(of: student, recorded: own.map(\.learner))
      fill(student, own, ids: ids, absence: absences[student.id] ?? [])
    }
    for work in works[""] ?? [] {
      let state: String = localized("belongs to no student in the gradebook", "无法对应到成绩册中的某一名学生")
      let reasons: [String] = reasons(toHold: [work], flags: work.flags)
      list(work.file, state, details: reasons)
      let name: String = work.learner.isEmpty ? work.file : work.learner
      addBlank(nil, name: name, reasons: [state] + reasons, flags: [], work)
    }
  }

  /// For standard error.
  var summary: String {
    let working: String =
      inProgress == 0 ? "" : localized(", \(inProgress) in progress", "，进行中 \(inProgress) 人")
    var notes: [String] = [
      localized(
        "\(sheet.columnName): \(filled) filled in, \(held) left blank for your decision, \(missing) missing, \(kept) already graded or locked\(working).",
        "\(sheet.columnName)：已填写 \(filled) 人，留空待定 \(held) 人，未提交 \(missing) 人，已有成绩或已锁定 \(kept) 人\(working)。"
      )
    ]
    if assignment == nil {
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
          "If students used IDs that the gradebook lacks or has in several rows, add a --roster that has both kinds.",
          "如果学生使用的学号不在成绩册中或对应多行，请用 --roster 提供同时含有两种编号的名单。"))
    }
    notes += sheet.advice.map { $0[CLIMessages.language] }
    return (lines + notes).map { $0.inOneLine + "\n" }.joined()
  }

  /// - Parameter ids: the IDs under which a decision applies to this student.
  private mutating func fill(
    _ student: Roster.Student, _ works: [Work], ids: [String], absence: [String]
  ) {
    let entry: GradeSheet.Entry = sheet.entry(for: student)
    let label: String = student.name.isEmpty ? student.id : "\(student.id) \(student.name)"
    let decided: String? = ids.first { assignment?.decision(for: $0) != nil }
    let decision: Decision? = decided.flatMap { assignment?.decision(for: $0) }
    let released: [String] = accepted + (decision?.accepted ?? [])
    let flags: [GradeFlag] = works.flatMap(\.flags).filter {
      !($0.code.isAcceptable && released.contains($0.code.rawValue))
    }
    let given: Points? = decision?.percent.map { Points(score: $0, maximum: 100) }
    let reasons: [String] = given == nil ? reasons(toHold: works, flags: flags) : []
    let scaled = { [sheet] (points: Points) -> String in
      sheet.scaled(points.score, of: points.maximum, for: student)
    }
    let earned: String? = (given ?? works.first?.points).map(scaled)
    let work: Work? = works.count == 1 && works[0].points.maximum > 0 ? works[0] : nil
    if entry.grade != nil || entry.isLocked {
      kept += 1
      if !entry.isLocked { sheet.removeHoldNote(for: student) }
      guard let earned else { return }
      if let old = entry.grade, reasons.isEmpty, GradeSheet.isSame(old, earned) { return }
      let state: String =
        entry.grade.map { localized("kept the existing grade \($0)", "保留了已有成绩 \($0)") }
        ?? localized("the grade is locked", "成绩已锁定")
      let worth: String =
        given == nil
        ? localized("the transcript earns \(earned)", "记录应得 \(earned)")
        : localized("your decision gives \(earned)", "按您的决定应得 \(earned)")
      return list(label, state, details: reasons.isEmpty ? [worth] : reasons)
    }
    if let earned, reasons.isEmpty {
      filled += 1
      sheet.setGrade(earned, for: student)
      return sheet.setNote(work?.feedback, for: student)
    }
    sheet.setNote(nil, for: student)
    if works.isEmpty {
      missing += 1
      list(label, absence.first ?? "", details: Array(absence.dropFirst()))
    } else if flags.contains(where: { $0.code == .inProgress }) {
      inProgress += 1
      list(label, localized("still working, so left blank", "仍在作答，暂不填写"), details: reasons)
    } else {
      held += 1
      let before: String? = work?.atDeadline.map(scaled).map {
        localized("; \($0) at the deadline", "，截止时得分 \($0)")
      }
      let worth: String? = work.map { scaled($0.points) + (before ?? "") }.map {
        localized(" (the replay earns \($0))", "（重放得分 \($0)）")
      }
      list(label, localized("needs a decision", "需要您决定") + (worth ?? ""), details: reasons)
    }
    addBlank(
      decided ?? ids.first, name: student.name.isEmpty ? student.id : student.name,
      reasons: absence + reasons, flags: flags, work)
  }

  private func reasons(toHold works: [Work], flags: [GradeFlag]) -> [String] {
    var reasons: [String] = []
    if works.count > 1 {
      let files: String = works.map {
        $0.file + ($0.points.maximum > 0 ? " (\($0.points.text))" : "")
      }.joined(separator: ", ")
      reasons.append(localized("several transcripts: \(files)", "提交了多份记录：\(files)"))
    }
    reasons += flags.map(\.message) + works.compactMap(\.problem)
    if assignment == nil,
      let other = works.first(where: { ![usualSubject, ""].contains($0.subject) })
    {
      reasons.append(
        localized(
          "recorded for \(other.subject), but most of the class for \(usualSubject)",
          "这是 \(other.subject) 的记录，而多数学生提交的是 \(usualSubject)"))
    }
    return reasons
  }

  private mutating func list(_ label: String, _ state: String, details: [String]) {
    lines.append(label + localized(": ", "：") + state)
    lines += details.map { "  " + $0 }
  }

  private mutating func addBlank(
    _ learner: String?, name: String, reasons: [String], flags: [GradeFlag], _ work: Work?
  ) {
    let codes: Set<String> = Set(flags.map(\.code).filter(\.isAcceptable).map(\.rawValue))
    blanks.append([
      "learner": learner.map(Value.string) ?? .null, "name": .string(name),
      "reasons": .array(reasons.map(Value.string)),
      "flags": .array(codes.sorted().map(Value.string)),
      "percent": work?.points.percent?.pointsTree ?? .null,
      "percentAtDeadline": work?.atDeadline?.percent?.pointsTree ?? .null,
    ])
  }
}
