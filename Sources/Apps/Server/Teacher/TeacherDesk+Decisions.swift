import AppSupport
import Assignments
import Classroom
import Grades
import Messages
import Tree

extension TeacherDesk {
  /// Replaces or removes the decisions in a request, atomically.
  func decide(_ request: WebRequest) throws -> Change {
    var (change, assignment): (Change, AssignmentFolder.Assignment) = try open(request)
    let file: AssignmentFile = assignment.file
    let records = Dictionary(try grades.entries(of: assignment).map { ($0.learner, $0.record) }) {
      $1
    }
    let resolve: (Value) throws -> String = learnerResolver()
    let stored: [Value] = change.draft.value["decisions"]?.array ?? []
    var replaced: Set<String> = []
    var added: [Value] = []
    var learners: [String] = []
    for fields in request.fields["decisions"]?.array ?? [request.fields] {
      // A decision that matches no student can be removed under its own ID.
      let named: String? = fields["learner"]?.string.flatMap {
        file.decision(for: $0) == nil ? nil : $0
      }
      let id: String = try named ?? resolve(fields)
      guard replaced.insert(file.enrollment.key(id)).inserted else { continue }
      let absence = GradeRecord.Work(learner: id, attempts: [], isHosted: true, decision: nil)
      let record: GradeRecord = try records[resolve(fields)] ?? GradeRecord(file, absence, now: 0)
      added += [try Self.decision(fields, for: id, record)].compactMap(\.self)
      learners.append(id)
    }
    let kept: [Value] = zip(stored, file.decisions)
      .filter { !replaced.contains(file.enrollment.key($1.learner)) }.map(\.0)
    change.draft.set("decisions", (kept + added).isEmpty ? nil : .array(kept + added))
    change.affectsWindows = false
    let result: AssignmentFile = try validated(change).file
    change.summary = Text(
      joining: learners.map { id in
        let text: Text = result.decision(for: id)?.summary ?? Text("decision removed", "已撤销决定")
        return Text("\(id): \(text.english)", "\(id)：\(text.chinese)")
      })
    return change
  }

  /// Gives everyone full credit for an item, or takes that back.
  func credit(_ request: WebRequest) throws -> Change {
    var (change, assignment): (Change, AssignmentFolder.Assignment) = try open(request)
    let item: String = try request.string("item").inOneLine
    let isGiven: Bool = request.fields["remove"] != true
    let ids: [String] = assignment.file.fullCredit.filter { $0 != item } + (isGiven ? [item] : [])
    change.draft.set("fullCredit", ids.isEmpty ? nil : .array(ids.map(Value.string)))
    change.affectsWindows = false
    change.summary =
      isGiven
      ? Text("full credit for \(item)", "\(item) 按满分计")
      : Text("full credit for \(item) removed", "\(item) 不再按满分计")
    return change
  }

  /// The entry for the file's `decisions`; nil if the request decides nothing. It throws if the
  /// record's `basis`, which identifies the work and its deadline, has changed since the page
  /// loaded.
  private static func decision(_ fields: Value, for id: String, _ record: GradeRecord) throws
    -> Value?
  {
    var entry: Value = ["learner": .string(id)]
    var flags = Set((fields["accept"]?.array ?? []).compactMap(\.string))
    if let percent = fields["percent"], !percent.isNull {
      entry["percent"] = percent
      if record.canContinue { flags.insert(GradeFlag.Code.inProgress.rawValue) }
    }
    if !flags.isEmpty { entry["accept"] = .array(flags.sorted().map(Value.string)) }
    if !flags.isEmpty || entry["percent"] != nil {
      guard fields["basis"]?.string ?? record.basis == record.basis else {
        throw Refusal(
          nil, "The work or the deadline of \(id) has just changed. Look at the grade again.",
          "\(id) 的作答或截止时间刚刚有变化，请重新查看成绩。")
      }
      entry["basis"] = .string(record.basis)
    }
    if fields["excused"] == true { entry["excused"] = true }
    let lines: [Substring] = (fields["comment"]?.string ?? "").split(whereSeparator: \.isNewline)
    let comment: String = lines.map { String($0).inOneLine }.joined(separator: "\n").trimmed
    if !comment.isEmpty { entry["comment"] = .string(comment) }
    return entry.object?.names == ["learner"] ? nil : entry
  }
}
