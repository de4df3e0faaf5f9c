import AppSupport
import Assignments
import Classroom
import Grades
import Messages
import Platform
import TranscriptFormat
import Tree

/// Creates, copies and edits assignments.
extension TeacherDesk {
  func save(_ request: WebRequest) throws -> Change {
    guard let form = request.fields["fields"], let id = form["id"]?.string?.inOneLine.trimmed else {
      throw WebError.invalid("fields must have an id")
    }
    let version: String? = request.fields["version"]?.string
    let stored = try version.map { _ in try find(request) }
    guard version == stored.map({ Self.digest($0.assignment.text) }) else {
      throw Refusal.changedMeanwhile
    }
    var change = Change(
      name: try stored?.entry.name ?? newName(for: id),
      draft: AssignmentDraft(stored?.assignment.text ?? "format: 1\n"))
    if stored == nil, let source = request.fields["from"]?.string {
      change.draft = AssignmentDraft(try assignments.find(source).text)
      for name in ["closed", "archived", "accommodations", "decisions", "fullCredit"] {
        change.draft.set(name, nil)
      }
    }
    let before: Value? = change.draft.value["lesson"]
    let list: String = change.draft.apply(form, in: request.language, zone: zone).joined(
      separator: ", ")
    let lesson: Value? = change.draft.value["lesson"]
    if form["mode"] == "lesson" || lesson != nil, lesson == nil || lesson != before,
      try !lessons().contains(where: { $0.id == lesson?.string })
    {
      throw Refusal("lesson", "Choose a lesson from the list.", "请从列表中选择课程。")
    }
    change.summary =
      stored == nil ? Text("created: \(list)", "创建：\(list)") : Text("changed \(list)", "修改：\(list)")
    guard let assignment = stored?.assignment, assignment.file.mode == .exam,
      try !validated(change).file.work.continues(assignment.file.work)
    else { return change }
    let ends: [Int64] = progress(of: assignment).compactMap { student in
      student.attempt.flatMap {
        assignment.file.window(for: student.id).end(of: $0.transcript.clock)
      }
    }
    guard ends.contains(where: { $0 > SystemClock.unixTime }) else { return change }
    throw Refusal(
      nil,
      "Students are taking this exam, and changing its topics or tasks, or lowering its minutes, would discard their work.",
      "有学生正在考试，更改主题、题数或缩短时限会使他们的作答作废。")
  }

  /// An unused file name, made from the ID's ASCII letters and digits.
  private func newName(for id: String) throws -> String {
    guard !id.isEmpty else { throw Refusal("id", "Enter an ID.", "请填写 ID。") }
    guard (try? assignments.find(id)) == nil else {
      throw Refusal("id", "Another assignment has this ID.", "另一份作业使用了相同的 ID。")
    }
    let words: [Substring] = id.prefix(100).split { !$0.isASCII || !$0.isLetter && !$0.isNumber }
    let stem: String = words.isEmpty ? "assignment" : words.joined(separator: "-")
    var name: String = stem + ".yaml"
    var number: Int = 1
    while (try? FileStatus(of: path(of: name), followingLinks: false)) != nil {
      number += 1
      name = "\(stem)-\(number).yaml"
    }
    return name
  }
}
