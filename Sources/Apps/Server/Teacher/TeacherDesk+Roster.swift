import AppSupport
import Assignments
import Classroom
import Grades
import Messages
import Platform
import Submissions
import Tree

extension TeacherDesk {
  /// Replaces or removes the roster, and keeps the old one as a `.previous` file.
  func storeRoster(_ request: WebRequest, log: FileDescriptor) throws -> Value {
    let path: String = path(of: ClassRoster.fileName)
    let upload: ClassRoster? =
      request.fields["base64"]?.string == nil ? nil : try Self.roster(Upload(request))
    let enrollment: Enrollment = upload?.enrollment ?? Enrollment()
    let count: Int = enrollment.students.count
    let standing: Int = enrollment.students.count { $0.extraTime + $0.extraDays > 0 }
    let summary: Text =
      upload == nil
      ? Text("The roster is removed.", "移除名单。")
      : Text(
        "The roster lists \(Text(counting: count, "student").english), \(standing) with a standing accommodation.",
        "名单中有 \(count) 名学生，其中 \(standing) 人有长期的特殊安排。")
    guard !request.isPreview else {
      let fileWarnings: [Text] =
        upload.map { $0.roster.warnings.prefix(20) + $0.roster.ignoredColumns } ?? []
      var changes = GradeChanges()
      for old in assignments.current().valid {
        var file: AssignmentFile = old.file
        file.enrollment = enrollment
        let new = AssignmentFolder.Assignment(
          file: file, factory: old.factory, text: old.text, settings: "")
        try changes.compare(old, new, in: grades)
      }
      return Self.preview(
        [summary], warnings: fileWarnings + warnings(enrollment), grades: changes, request)
    }
    if let old = try? Disk.contents(of: path) { try AtomicFile.write(old, to: path + ".previous") }
    try write(upload?.roster.text, to: path, assignment: "", summary, log, request)
    return ["problem": .null]
  }

  private static func roster(_ upload: Upload) throws -> ClassRoster {
    do {
      return try ClassRoster(
        bytes: upload.bytes, path: ClassRoster.fileName, encoding: upload.encoding)
    } catch let error
      as ExitError
    {
      let line: Text = error.location.line.map { Text("Line \($0): ", "第 \($0) 行：") } ?? .none
      let text: Text = error.text ?? .none
      throw Refusal(nil, line.english + text.english, line.chinese + text.chinese)
    }
  }

  private func warnings(_ new: Enrollment) -> [Text] {
    let files: [AssignmentFile] = assignments.current().valid.map(\.file)
    let old: Enrollment = assignments.enrollment
    let present: [String] = grades.students.map(\.learner)
    let named: [String] = files.flatMap {
      $0.decisions.map(\.learner) + $0.accommodations.flatMap(\.learners)
    }
    let before: Set<String> = Set(present.map(old.key))
    let after: Set<String> = Set(present.map(new.key))
    let reduced: [Enrollment.Student] = old.students.filter {
      $0.extraTime > new.student($0.id)?.extraTime ?? 0
        || $0.extraDays > new.student($0.id)?.extraDays ?? 0
    }
    let lists: [(Text, [String])] = [
      (
        Text("Signed in, but not on this roster: ", "已登录但不在这份名单中："),
        present.filter { !new.students.isEmpty && new.student($0) == nil }
      ),
      (
        Text(
          "These students lose extra time or days, also in past assignments: ",
          "以下学生的额外时间或延期天数将减少，以往的作业也受影响："),
        reduced.map(\.id)
      ),
      (
        Text(
          "Decisions and accommodations under these IDs will match no student: ",
          "以下学号的决定和特殊安排将无法对应到学生："),
        Set(named).filter { before.contains(old.key($0)) && !after.contains(new.key($0)) }.sorted()
      ),
    ]
    return lists.filter { !$1.isEmpty }.map { label, ids in
      let names = Text(listing: ids)
      return Text(label.english + names.english + ".", label.chinese + names.chinese + "。")
    }
  }
}
