import CourseFormat
import Messages
import Scoring
import Tree

/// A teacher's decision about one student's grade: one entry of `decisions`, or several merged.
package struct Decision: Sendable {
  /// The student ID as written in the file, not normalized.
  package let learner: String
  /// The flags that the teacher accepts, such as `late`, so that they no longer hold the grade.
  package private(set) var accepted: [String]
  /// A grade that replaces the replayed one, in thousandths of a percent.
  package private(set) var percent: Int?
  /// A comment that the student sees.
  package private(set) var comment: String
  /// Identifies the work and the deadline at the time of the decision, so that a later change can
  /// be detected.
  package private(set) var basis: String?
  /// Describes two merged entries that conflict. If it is set, `percent` and `excused` are nil.
  package private(set) var contradiction: Text?
  /// The line of `accept`, for errors.
  package let line: Int?
  /// Nil unless an entry has the field.
  private var excused: Bool?
  /// All of the student's entries, about any version of the work; empty in a single entry.
  private var entries: [Decision] = []

  /// True if the assignment counts neither for nor against the student.
  package var isExcused: Bool { excused == true }

  /// False if the decision is only a comment.
  package var affectsGrade: Bool {
    percent != nil || !accepted.isEmpty || isExcused || contradiction != nil
  }

  init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("learner", "accept", "percent", "excused", "comment", "basis")
    learner = try entry.required("learner").word()
    accepted = try entry["accept"]?.words() ?? []
    line = entry["accept"]?.line
    percent = try entry["percent"].mapping(Self.percent)
    excused = try entry["excused"]?.flag()
    comment = try entry["comment"]?.word() ?? ""
    basis = try entry["basis"]?.word()
    guard comment.count <= 1_000 else {
      throw try entry.required("comment").problem("expected at most 1000 characters")
    }
    guard !isExcused || percent == nil else {
      throw try entry.required("percent").problem("an excused student has no percent")
    }
    guard affectsGrade || !comment.isEmpty else {
      throw entry.problem("expected accept, percent, excused or comment")
    }
  }

  /// Merges one student's entries. Where they are about several versions of the work, it takes the
  /// last of those versions.
  package init?(merging decisions: [Decision]) {
    let entries: [Decision] = decisions.flatMap(\.allEntries)
    self.init(entries, about: entries.last { $0.basis != nil }?.basis)
  }

  private init?(_ entries: [Decision], about basis: String?) {
    let applying: [Decision] = entries.filter { $0.basis == nil || $0.basis == basis }
    guard let first = applying.first else { return nil }
    self = applying.dropFirst().reduce(first) { $0.merging($1) }
    self.entries = entries
  }

  /// The entries as the file has them.
  package var allEntries: [Decision] { entries.isEmpty ? [self] : entries }

  /// The student's entries that have this basis or none, merged.
  package func about(_ basis: String) -> Decision? { Decision(allEntries, about: basis) }

  /// Combines two entries about the same work, field by field.
  private func merging(_ later: Decision) -> Decision {
    if overrules(later) { return self }
    if later.overrules(self) { return later }
    var merged: Decision = self
    merged.accepted += later.accepted.filter { !accepted.contains($0) }
    if later.comment != comment {
      merged.comment = [comment, later.comment].filter { !$0.isEmpty }.joined(separator: "\n")
    }
    merged.contradiction = contradiction ?? later.contradiction ?? conflict(with: later)
    let isConsistent: Bool = merged.contradiction == nil
    merged.percent = isConsistent ? percent ?? later.percent : nil
    merged.excused = isConsistent ? excused ?? later.excused : nil
    merged.basis = isConfirmation || later.isConfirmation ? nil : basis ?? later.basis
    return merged
  }

  /// True for a hand-written entry that accepts `outdated-decision`. It confirms that the student's
  /// other entries apply to the current work.
  private var isConfirmation: Bool { basis == nil && accepted.contains("outdated-decision") }

  /// True if this decision replaces `other` instead of merging with it. That happens if the
  /// teacher's page showed `other` under an ID that it could not match to the student, and the
  /// teacher accepted the work anyway. A learning platform's gradebook can match that ID later.
  private func overrules(_ other: Decision) -> Bool {
    basis != nil && accepted.contains("outdated-decision") && other.basis == nil
      && other.learner != learner
  }

  private func conflict(with later: Decision) -> Text? {
    func differ<Field: Equatable>(_ field: (Decision) -> Field?) -> Bool {
      guard let earlierValue = field(self), let laterValue = field(later) else { return false }
      return earlierValue != laterValue
    }
    if differ(\.excused) {
      return Text("`excused: true` and `excused: false`", "`excused: true` 与 `excused: false`")
    }
    let excusesGraded: Bool = isExcused && later.percent != nil || later.isExcused && percent != nil
    guard differ(\.percent) || excusesGraded else { return nil }
    return Text(
      "\(summary.english) and \(later.summary.english)",
      "\(summary.chinese)与\(later.summary.chinese)")
  }

  package var summary: Text {
    if contradiction != nil { return Text("decisions that contradict each other", "相互矛盾的决定") }
    if isExcused { return Text("excused", "免做") }
    if let percent { return Text("a grade of \(percent.points)%", "成绩定为 \(percent.points)%") }
    guard affectsGrade else { return Text("a comment", "评语") }
    return Text(
      "accept " + accepted.joined(separator: ", "), "接受 " + accepted.joined(separator: "、"))
  }

  /// The warning for a contradiction, with its remedy.
  package var problem: Text? {
    contradiction.map {
      Text(
        "two decisions contradict each other (\($0.english)); remove one",
        "两条决定相互矛盾（\($0.chinese)），请删除其中一条")
    }
  }

  /// Reads a percentage in thousandths of a percent, rounded to 0.01%.
  private static func percent(_ entry: Entry) throws(LessonProblem) -> Int {
    guard case .decimal(let text) = entry.value else {
      return try entry.integer(in: 0...100) * 1_000
    }
    guard let number = Double(text), (0...100).contains(number) else {
      throw entry.problem("expected a number from 0 to 100")
    }
    return Int((number * 100).rounded()) * 10
  }
}
