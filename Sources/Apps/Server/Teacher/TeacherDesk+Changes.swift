import AppSupport
import Assignments
import Classroom
import Driver
import Grades
import Messages
import Platform
import Tree

/// Validates, previews, stores and logs changes to the class.
extension TeacherDesk {
  /// An edit to one assignment file.
  struct Change {
    /// The file's name.
    let name: String
    var draft: AssignmentDraft
    var summary: Text = .none
    /// The students whose window changes; empty for the whole class.
    var learners: [String] = []
    /// False for a change to grades alone.
    var affectsWindows: Bool = true
  }

  /// Why a change is not stored.
  struct Refusal: Error {
    static let changedMeanwhile = Refusal(
      nil, "Someone has changed this assignment since you opened it. Reload the page.",
      "你打开之后，这份作业已被修改。请刷新页面。")

    /// The form field to mark, if the problem is in one.
    let field: String?
    let text: Text

    init(_ field: String?, _ english: String, _ chinese: String) {
      self.field = field
      text = Text(english, chinese)
    }

    init(_ error: ExitError) {
      field = error.field.split(separator: ".").last.map { $0 == "tasks" ? "count" : String($0) }
      text = error.text ?? Text(error.reason, error.reason)
    }
  }

  func change(_ request: WebRequest, with edit: (WebRequest) throws -> Change) -> Value {
    locked(request) { try store(edit(request), $0, request) }
  }

  /// Runs an action while holding the lock on the change log, which excludes other teachers'
  /// servers. An error is returned as the response's `problem`.
  func locked(_ request: WebRequest, _ action: (FileDescriptor) throws -> Value) -> Value {
    var refusal: Refusal
    do {
      let log: FileDescriptor = try .open(logPath, [.writeOnly, .create, .append], mode: 0o660)
      _ = log.lock(waiting: true)
      return try withExtendedLifetime(log) { try action(log) }
    } catch let error as Refusal {
      refusal = error
    } catch let error as ExitError {
      refusal = Refusal(error)
    } catch {
      let text: Text =
        (error as? SystemError).map { WebError.notSaved($0.text).text } ?? WebError(error).text
      refusal = Refusal(nil, text.english, text.chinese)
    }
    let field: Value = refusal.field.map(Value.string) ?? .null
    return ["problem": ["field": field, "message": .string(refusal.text[request.language])]]
  }

  /// - Parameter grades: nil for a change that cannot affect any grade.
  static func preview(
    _ effects: [Text], warnings: [Text], grades: GradeChanges?, _ request: WebRequest
  ) -> Value {
    let list = { (texts: [Text]) in Value.array(texts.map { .string($0[request.language]) }) }
    return [
      "problem": .null, "effects": list(effects + [grades?.summary].compactMap(\.self)),
      "warnings": list(warnings + (grades?.warnings ?? [])),
      "grades": grades?.tree(in: request.language) ?? [],
    ]
  }

  private func store(_ change: Change, _ log: FileDescriptor, _ request: WebRequest) throws -> Value
  {
    let path: String = path(of: change.name)
    let text: String = change.draft.text
    guard text.utf8.count <= AssignmentFile.maximumBytes else {
      throw Refusal(nil, "An assignment file can have 1 MiB.", "作业文件最大为 1 MiB。")
    }
    let entries: [AssignmentFolder.Entry] = assignments.entries()
    let entry: AssignmentFolder.Entry? = entries.first { $0.name == change.name }
    let new: AssignmentFolder.Assignment = try validated(change)
    guard !request.isPreview else {
      let preview = ChangePreview(
        old: entry?.assignment?.file, new: new, learners: change.learners,
        students: entry?.assignment.map(progress) ?? [], others: entries.compactMap(\.assignment),
        course: course)
      var changes: GradeChanges? = entry?.assignment.map { _ in GradeChanges() }
      if let old = entry?.assignment { try changes?.compare(old, new, in: grades) }
      return change.affectsWindows
        ? Self.preview(preview.effects, warnings: preview.warnings, grades: changes, request)
        : Self.preview([], warnings: [], grades: changes, request)
    }
    let old: String? = try? AssignmentFile.text(at: path)
    guard text != old else { return ["problem": .null] }
    // The edit was made to the last good version, so save the broken file before replacing it.
    if let old, entry?.problem != nil {
      try AtomicFile.write(old, to: path + ".aside-\(SystemClock.unixTime)")
    }
    try write(text, to: path, assignment: new.file.id, change.summary, log, request)
    return ["problem": .null]
  }

  /// Replaces a file, or removes it if `text` is nil, and logs the change.
  func write(
    _ text: String?, to path: String, assignment: String, _ summary: Text, _ log: FileDescriptor,
    _ request: WebRequest
  ) throws {
    try write(
      bytes: text.map { Array($0.utf8) }, to: path, assignment: assignment, summary, log, request)
  }

  func write(
    bytes: [UInt8]?, to path: String, assignment: String, _ summary: Text, _ log: FileDescriptor,
    _ request: WebRequest
  ) throws {
    let old: [UInt8]? = try? Disk.contents(of: path)
    let mode: UInt32 = (try? FileStatus(of: path).permissions) ?? 0o644
    func put(_ bytes: [UInt8]?) throws {
      guard let bytes else { return FileSystem.removeFile(path) }
      try AtomicFile.write(bytes, to: Disk.realPath(path) ?? path, mode: mode)
    }
    try put(bytes)
    let record: Value = [
      "time": .int(SystemClock.unixTime), "teacher": .string(settings.teacher),
      "assignment": .string(assignment), "action": request.fields["action"] ?? .null,
      "summary": ["en": .string(summary.english), "zh-Hans": .string(summary.chinese)],
    ]
    do { try log.write(record.json(escapingHTML: false) + "\n") } catch {
      // Roll back, so that every change has a log record.
      try? put(old)
      throw error
    }
  }

  func validated(_ change: Change) throws -> AssignmentFolder.Assignment {
    let path: String = path(of: change.name)
    let text: String = change.draft.text
    let written: AssignmentFile? = try? AssignmentFile(text, path: path, zone: zone)
    let factory: SessionFactory = assignments.factory(for: written)
    return assignments.assignment(
      try .validated(text, path: path, factory, zone: zone), factory: factory, text: text)
  }

  /// Begins a change to the assignment that a request names.
  func open(_ request: WebRequest) throws -> (
    change: Change, assignment: AssignmentFolder.Assignment
  ) {
    let (entry, assignment) = try find(request)
    if let problem = entry.problem.map(describe) {
      throw Refusal(
        nil, "Correct the file first, or edit and save the assignment here. \(problem.english)",
        "请先更正文件，或在这里编辑并保存作业。\(problem.chinese)")
    }
    return (Change(name: entry.name, draft: AssignmentDraft(assignment.text)), assignment)
  }

  /// Returns a function that resolves a request's `learner` to the ID under which that student
  /// signs in. An ID that does not match exactly one student is returned unchanged.
  func learnerResolver() -> (Value) throws -> String {
    let enrollment: Enrollment = assignments.enrollment
    let byID = Dictionary(grouping: grades.learners, by: enrollment.key)
    let byMailbox = Dictionary(grouping: grades.learners) {
      enrollment.key(String($0.prefix { $0 != "@" }))
    }
    return { fields in
      let id: String = fields["learner"]?.string?.inOneLine.trimmed ?? ""
      guard (1...200).contains(id.utf8.count) else {
        throw WebError.invalid("learner must be an ID")
      }
      let matches: [String] = byID[enrollment.key(id)] ?? byMailbox[enrollment.key(id)] ?? []
      return matches.count == 1 ? matches[0] : id
    }
  }
}
