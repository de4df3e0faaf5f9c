import AppSupport
import Assignments
import Grades
import Messages

/// Warnings about several files, and about decisions, accommodations and credit without effect.
extension Gradebook {
  /// The assignment's decisions whose ID matches no student in the class.
  package var unmatchedDecisions: [Decision] {
    let matches: (String) -> Int = list.studentCounter()
    return assignment?.decisions.filter { matches($0.learner) == 0 } ?? []
  }

  /// The entries of the assignment file that match no student or item, or several students, each
  /// with the ID that it names.
  package var unmatchedEntries: [(id: String, problem: Text)] {
    guard let assignment else { return [] }
    let matches: (String) -> Int = list.studentCounter()
    let entries: [(ids: [String], kind: Text)] = [
      (assignment.accommodations.flatMap(\.learners), Text("accommodation", "特殊安排")),
      (assignment.decisions.map(\.learner), Text("decision", "决定")),
    ]
    var unmatched: [(id: String, problem: Text)] = []
    for (ids, kind) in entries {
      for id in Set(ids).sorted() where matches(id) != 1 {
        let problem: Text =
          matches(id) == 0
          ? Text("your \(kind.english) matches no student", "你的\(kind.chinese)无法对应到任何学生")
          : Text(
            "your \(kind.english) matches several students; use another ID",
            "你的\(kind.chinese)对应多名学生；请改用其他学号")
        unmatched.append((id, problem))
      }
    }
    let unused = Text(
      "fullCredit names this, but no attempt has such an item", "fullCredit 中有此项，但没有任何作答包含它")
    return unmatched + (count == 0 ? [] : unusedCredit.sorted().map { ($0, unused) })
  }

  /// The students for whom a Moodle status or an accommodation's extra time was not applied.
  package func unappliedExceptions() throws -> [(id: String, problem: Text)] {
    let ignored = Text(
      "their Moodle status was not applied, because the worksheet may be another assignment's; pass this assignment's worksheet with --roster",
      "未采用其 Moodle 状态，因为该评分表可能属于其他作业；请用 --roster 提供本次作业的评分表")
    var problems: [(id: String, problem: Text)] = ignoredStatuses.sorted().map { ($0, ignored) }
    guard assignment?.mode == .exam else { return problems }
    try read { row, record in
      guard row.isCounted, let problem = record.missedExtraTime else { return }
      problems.append((row.learner, problem))
    }
    return problems
  }

  /// A line for each student who has several files, because one may have a classmate's mistyped ID.
  package var severalFiles: [String] {
    portfolios.all.filter { $0.files.count + min(1, $0.hosted.count) > 1 }.map { portfolio in
      let server: [String] =
        portfolio.hosted.isEmpty ? [] : [localized("the class server's work", "班级服务器上的作答")]
      let names: [String] = portfolio.files.map(\.name) + server
      let list: String = names.joined(separator: localized(", ", "、"))
      return localized(
        "\(portfolio.label): \(names.count) files count as this student's: \(list)",
        "\(portfolio.label)：有 \(names.count) 个文件计为该学生的作答：\(list)"
      ).inOneLine
    }
  }

  /// Prints `unmatchedEntries` and `unappliedExceptions` as warnings.
  ///
  /// - Parameter isWholeClass: false if the students who have no file here may have one elsewhere.
  package func warn(path: String, isWholeClass: Bool) throws {
    for (id, problem) in try (isWholeClass ? unmatchedEntries : []) + unappliedExceptions() {
      GradeCollector.warn(path, id + localized(": ", "：") + problem[CLIMessages.language])
    }
  }
}
