import AppSupport
import ArgumentParser
import Assignments
import Grades
import Messages
import Scoring
import Submissions
import Tree

/// The result of `grade --gradebook`: a learning platform's gradebook with one grade filled in for
/// each student, and a summary that explains the cells left blank.
package struct FilledSheet {
  /// Which of the sheet's existing grades a final grade replaces.
  package enum Replacement: String, CaseIterable, ExpressibleByArgument { case zeros, all }

  /// The parts of a report row and its `GradeRecord` that are needed to fill in a cell.
  private struct Work {
    let file: String
    let learner: String
    /// The assignment, or else the lesson or the kind of session.
    let subject: String
    let state: GradeRecord.State
    /// Nil unless the grade is final.
    let grade: Points?
    let isDecided: Bool
    let points: Points
    let atDeadline: Points?
    /// The flags that keep the grade blank unless they are accepted.
    let flags: [GradeFlag.Code]
    let reasons: [String]
    let feedback: String?
    /// The penalty, extension, decision or unfinished work behind a final grade.
    let exception: String?
    /// The lines that tell the teacher how to settle a held grade.
    let suggestion: [String]
    /// See `GradeRecord.Work.advice`.
    let advice: String?

    init(_ row: Grade, _ record: GradeRecord) {
      let language: Language = CLIMessages.language
      file = row.file
      learner = row.learner
      points = row.points
      atDeadline = row.atDeadline
      subject = [row.assignment, row.lesson, row.kindName].first { !$0.isEmpty } ?? ""
      state = record.state
      grade = record.points
      isDecided = record.isDecided || record.state == .excused
      exception = record.exception?[language]
      advice = record.work.advice.map { row.file + localized(": ", "：") + $0[language] }
      suggestion = row.summary?.suggestion ?? []
      let holds: [GradeFlag] =
        row.flags.filter { [.missing, .inProgress, .notGraded].contains($0.code) }
        + record.holds.filter { $0.code != .notGraded }
      flags = holds.map(\.code)
      var reasons: [String] = holds.map { $0.text[language] }
      if row.status == .unreadable {
        reasons.append([row.file, row.problem ?? ""].joined(separator: localized(": ", "：")))
      }
      self.reasons =
        if state == .final {
          []
        } else if reasons.isEmpty {
          [record.reason[language]]
        } else {
          reasons
        }
      let notes: [String] = [
        record.isAdjusted || record.state == .excused || row.has(.fullCredit)
          ? record.studentReason[language] : "",
        record.comment.replacing("\n", with: " "), row.lostPoints ?? "",
      ].filter { !$0.isEmpty }
      feedback = notes.isEmpty ? nil : notes.joined(separator: " ")
    }
  }

  package private(set) var sheet: GradeSheet
  package private(set) var exitCode: Int32 = 0
  /// The rows that stay blank, as the teacher's page shows them.
  package private(set) var blanks: [Value] = []
  private let assignment: AssignmentFile?
  private let replacement: Replacement?
  /// The numbers of cells that kept an existing grade that differs from the final one.
  package private(set) var replaceable: (zeros: Int, others: Int) = (0, 0)
  /// The most common `Work.subject` in the class.
  private var usualSubject: String = ""
  /// The assignment ID of that work; empty if it has none.
  package private(set) var usualAssignment: String = ""
  private var lines: [String] = []
  /// The lines that are not about blank cells, which the teacher's page lists itself.
  private var pageLines: [String] = []
  // The number of students with each outcome.
  private var filled: Int = 0
  private var held: Int = 0
  private var missing: Int = 0
  private var kept: Int = 0
  private var inProgress: Int = 0
  private var hasUnlistedLearners: Bool = false

  package init(
    _ sheet: GradeSheet, with gradebook: Gradebook, replacing replacement: Replacement?,
    assignment: AssignmentFile?
  ) throws {
    self.sheet = sheet
    self.assignment = assignment
    self.replacement = replacement
    var works: [String: [Work]] = [:]
    var subjects: [String: Int] = [:]
    try gradebook.read { grade, record in
      exitCode = max(exitCode, grade.exitStatus)
      if grade.has(.notOnRoster) { hasUnlistedLearners = true }
      guard grade.isCounted else { return }
      let work = Work(grade, record)
      works[grade.student, default: []].append(work)
      guard !work.subject.isEmpty, grade.status != .missing else { return }
      subjects[work.subject, default: 0] += 1
      if subjects[work.subject, default: 0] > subjects[usualSubject, default: 0] {
        usualSubject = work.subject
        usualAssignment = grade.assignment
      }
    }
    for student in sheet.roster.students {
      fill(
        student, works[student.id] ?? [], id: gradebook.list.decisionID(of: student, in: assignment)
      )
    }
    for work in works[""] ?? [] {
      let state: String = localized("belongs to no student in the gradebook", "无法对应到成绩册中的某一名学生")
      let reasons: [String] = reasons(toHold: [work])
      list(work.file, state, details: reasons + work.suggestion)
      let name: String = work.learner.isEmpty ? work.file : work.learner
      addBlank(nil, name: name, reasons: [state] + reasons, flags: [], work)
    }
    lines += gradebook.severalFiles
    pageLines += gradebook.severalFiles
    for (id, problem) in try gradebook.unmatchedEntries + gradebook.unappliedExceptions() {
      list(id, problem[CLIMessages.language], details: [])
      pageLines.append(lines[lines.count - 1])
    }
    if let ids = assignment?.fullCredit, !ids.isEmpty {
      let names: String = ids.joined(separator: ", ")
      list(names, localized("everyone gets full credit", "所有人均按满分计"), details: [])
      pageLines.append(lines[lines.count - 1])
    }
  }

  private var counts: String {
    let working: String =
      inProgress == 0 ? "" : localized(", \(inProgress) in progress", "，进行中 \(inProgress) 人")
    return localized(
      "\(sheet.columnName): \(filled) filled in, \(held) left blank for your decision, \(missing) missing, \(kept) already graded or locked\(working).",
      "\(sheet.columnName)：已填写 \(filled) 人，留空待定 \(held) 人，未提交 \(missing) 人，已有成绩或已锁定 \(kept) 人\(working)。"
    )
  }

  /// The summary for the teacher's page. It omits the blank rows, which the page lists itself, and
  /// advice about command-line options.
  package var pageSummary: String {
    ([counts] + pageLines + sheet.advice.map { $0[CLIMessages.language] }).map {
      $0.inOneLine + "\n"
    }.joined()
  }

  /// The summary for standard error.
  package var summary: String {
    var notes: [String] = [counts]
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
    if replaceable.zeros > 0 {
      notes.append(
        localized(
          "If the platform gave automatic zeros for missing submissions, replace them with --replace zeros.",
          "如果平台为未提交的作业自动记了零分，可以用 --replace zeros 替换。"))
    }
    notes += sheet.advice.map { $0[CLIMessages.language] }
    return (lines + notes).map { $0.inOneLine + "\n" }.joined()
  }

  /// Fills in one student's cell, or explains in the summary why it stays as it is.
  ///
  /// - Parameter id: the ID under which a decision applies to this student.
  private mutating func fill(_ student: Roster.Student, _ works: [Work], id: String?) {
    let entry: GradeSheet.Entry = sheet.entry(for: student)
    let label: String = student.name.isEmpty ? student.id : "\(student.id) \(student.name)"
    let isDecided: Bool = works.allSatisfy { $0.isDecided && $0.grade == works[0].grade }
    let reasons: [String] = isDecided ? [] : reasons(toHold: works)
    let isAbsent: Bool = works.allSatisfy { [.missing, .notStarted].contains($0.state) }
    let scaled = { [sheet] (points: Points) -> String in
      sheet.scaled(points.score, of: points.maximum, for: student)
    }
    let isExcused: Bool = works.first?.state == .excused
    let earned: String? =
      if isExcused {
        sheet.excusedGrade
      } else if reasons.isEmpty {
        works.first?.grade.map(scaled)
      } else {
        nil
      }
    let work: Work? = works.count == 1 && works[0].points.maximum > 0 ? works[0] : nil
    let exceptions: [String] = works.prefix(1).compactMap(\.exception)
    let excused: String = GradeRecord.State.excused.label[CLIMessages.language]
    let start: Int = lines.count
    defer {
      if entry.grade != nil || entry.isLocked || earned != nil || isExcused {
        pageLines += lines[start...]
      }
    }
    if keeps(entry, despite: earned) {
      kept += 1
      if !entry.isLocked { sheet.removeHoldNote(for: student) }
      if isAbsent { return }
      if let old = entry.grade, let earned, GradeSheet.isSame(old, earned) { return }
      let state: String =
        entry.grade.map { localized("kept the existing grade \($0)", "保留了已有成绩 \($0)") }
        ?? localized("the grade is locked", "成绩已锁定")
      let worth: String? = earned.map {
        isDecided
          ? localized("your decision gives \($0)", "按你的决定应得 \($0)")
          : localized("the transcript earns \($0)", "记录应得 \($0)")
      }
      return list(
        label, state, details: worth.map { [$0] + exceptions } ?? (isExcused ? [excused] : reasons))
    }
    if let earned {
      filled += 1
      if let old = entry.grade {
        list(
          label, localized("replaced \(old) with \(earned)", "已将 \(old) 替换为 \(earned)"),
          details: exceptions)
      } else if isExcused || !exceptions.isEmpty {
        list(label, localized("filled in \(earned)", "已填写 \(earned)"), details: exceptions)
      }
      sheet.setGrade(earned, for: student)
      return sheet.setNote(works.count == 1 ? works[0].feedback : nil, for: student)
    }
    sheet.setNote(nil, for: student)
    if isExcused {
      let advice: String = localized(
        "Moodle's worksheet cannot say so; exclude the grade in its gradebook",
        "Moodle 评分表无法表示免做；请在其成绩册中将该成绩设为不计入总分")
      return list(label, excused, details: [advice])
    }
    if isAbsent {
      missing += 1
      list(label, reasons.first ?? "", details: Array(reasons.dropFirst()))
    } else if works.contains(where: { $0.state == .inProgress }) {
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
      list(label, localized("needs a decision", "需要你决定") + (worth ?? ""), details: reasons)
    }
    let advice: [String] = works.count == 1 ? works[0].suggestion : works.compactMap(\.advice)
    lines += advice.map { "  " + $0 }
    addBlank(
      id, name: student.name.isEmpty ? student.id : student.name,
      reasons: reasons, flags: works.flatMap(\.flags), work)
  }

  /// True if the platform's existing grade stays. A word such as `EX` and a locked grade always do.
  /// It also counts the grades that `--replace` would replace.
  private mutating func keeps(_ entry: GradeSheet.Entry, despite earned: String?) -> Bool {
    guard let old = entry.grade, !entry.isLocked else { return entry.isLocked }
    guard let earned, GradeSheet.isNumber(old), !GradeSheet.isSame(old, earned) else { return true }
    let isZero: Bool = GradeSheet.isSame(old, "0")
    if replacement == .all || replacement == .zeros && isZero { return false }
    if isZero { replaceable.zeros += 1 } else { replaceable.others += 1 }
    return true
  }

  /// Why a cell stays blank: a record is not final, or it is unclear which record the cell is for.
  private func reasons(toHold works: [Work]) -> [String] {
    var reasons: [String] = []
    if works.count > 1 {
      let files: String = works.map {
        $0.file + ($0.points.maximum > 0 ? " (\($0.points.text))" : "")
      }.joined(separator: ", ")
      reasons.append(localized("several transcripts: \(files)", "提交了多份记录：\(files)"))
    }
    reasons += works.flatMap(\.reasons)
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

  /// Adds an entry to the summary.
  private mutating func list(_ label: String, _ state: String, details: [String]) {
    lines.append(label + localized(": ", "：") + state)
    lines += details.map { "  " + $0 }
  }

  private mutating func addBlank(
    _ learner: String?, name: String, reasons: [String], flags: [GradeFlag.Code], _ work: Work?
  ) {
    let codes: Set<String> = Set(flags.filter(\.isAcceptable).map(\.rawValue))
    blanks.append([
      "learner": learner.map(Value.string) ?? .null, "name": .string(name),
      "reasons": .array(reasons.map(Value.string)),
      "flags": .array(codes.sorted().map(Value.string)),
      "percent": work?.points.percent?.pointsTree ?? .null,
      "percentAtDeadline": work?.atDeadline?.percent?.pointsTree ?? .null,
    ])
  }
}
