import Lessons
import Platform
import Resources
import Tree

/// The actions that change an assignment file.
extension TeacherDesk {
  struct Change {
    let name: String
    var draft: AssignmentDraft
    var summary: Text = .none
  }

  /// Why a change is not stored.
  private struct Refusal: Error {
    let field: String?
    let text: Text

    init(_ field: String?, _ english: String, _ chinese: String) {
      (self.field, text) = (field, Text(english, chinese))
    }

    /// The validator's messages start with the field's path, such as `exam.tasks: `.
    init(_ error: ExitError) {
      let message: Text = error.text ?? Text(error.reason, error.reason)
      let path: Substring = message.english.prefix { $0 != " " }
      let name = String(path.dropLast().split(separator: ".").last ?? "")
      let isTopic: Bool = message.english.contains("unknown topic")
      field = path.last == ":" ? (name == "tasks" ? "count" : name) : isTopic ? "topics" : nil
      text = message
    }
  }

  /// Validates, stores and logs a change. A lock on the log keeps other teachers' servers waiting.
  func change(_ request: WebRequest, with edit: (WebRequest) throws -> Change) -> Value {
    var refusal: Refusal
    do {
      let log: FileDescriptor = try .open(logPath, [.writeOnly, .create, .append], mode: 0o660)
      _ = log.lock(waiting: true)
      try withExtendedLifetime(log) { try store(edit(request), log, request) }
      return ["problem": .null]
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

  private func store(_ change: Change, _ log: FileDescriptor, _ request: WebRequest) throws {
    let (path, text): (String, String) = (path(of: change.name), change.draft.text)
    guard text.utf8.count <= 64 << 10 else {
      throw Refusal(nil, "An assignment file can have 64 KiB.", "作业文件最大为 64 KiB。")
    }
    let file: AssignmentFile = try validated(change)
    let old: String? = try? AssignmentFile.text(at: path)
    guard text != old else { return }
    let entry: AssignmentFolder.Entry? = assignments.entries().first { $0.name == change.name }
    // The edit was made to the last good version, so the broken one would be lost.
    if let old, entry?.problem != nil {
      try AtomicFile.write(old, to: path + ".aside-\(SystemClock.unixTime)")
    }
    let mode: UInt32 = (try? FileStatus(of: path).permissions) ?? 0o644
    try AtomicFile.write(text, to: Disk.realPath(path) ?? path, mode: mode)
    let record: Value = [
      "time": .int(SystemClock.unixTime), "teacher": .string(settings.teacher),
      "assignment": .string(file.id), "action": request.fields["action"] ?? .null,
      "summary": [
        "en": .string(change.summary.english), "zh-Hans": .string(change.summary.chinese),
      ],
    ]
    do { try log.write(record.json(escapingHTML: false) + "\n") } catch {
      // No change stays without its record.
      if let old {
        try? AtomicFile.write(old, to: path, mode: mode)
      } else {
        FileSystem.removeFile(path)
      }
      throw error
    }
  }

  private func validated(_ change: Change) throws -> AssignmentFile {
    let factory = SessionFactory(sharing: try course.classroom(), folder: course.folder)
    return try .validated(change.draft.text, path: path(of: change.name), factory)
  }

  func save(_ request: WebRequest) throws -> Change {
    guard let form = request.fields["fields"], let id = form["id"]?.string?.inOneLine.trimmed else {
      throw WebError.invalid("fields must have an id")
    }
    let version: String? = request.fields["version"]?.string
    let stored = try version.map { _ in try find(request) }
    guard version == stored.map({ Self.digest($0.assignment.text) }) else {
      throw Refusal(
        nil, "Someone has changed this assignment since you opened it. Reload the page.",
        "你打开之后，这份作业已被修改。请刷新页面。")
    }
    var change = Change(
      name: try stored?.entry.name ?? newName(for: id),
      draft: AssignmentDraft(stored?.assignment.text ?? "format: 1\n"))
    let before: Value? = change.draft.value["lesson"]
    let list: String = change.draft.apply(form, in: request.language).joined(separator: ", ")
    let lesson: Value? = change.draft.value["lesson"]
    if form["mode"] == "lesson" || lesson != nil, lesson == nil || lesson != before,
      try !lessons().contains(where: { $0.id == lesson?.string })
    {
      throw Refusal("lesson", "Choose a lesson from the list.", "请从列表中选择课程。")
    }
    change.summary =
      stored == nil ? Text("created: \(list)", "创建：\(list)") : Text("changed \(list)", "修改：\(list)")
    guard let assignment = stored?.assignment,
      case .exam(let topics, let tasks, let minutes) = assignment.file.work
    else { return change }
    // Running exams follow a higher limit. The default may be lower, if few tasks match the topics.
    if case .exam(topics, tasks, let new) = try validated(change).work,
      new == minutes || new ?? 0 >= minutes ?? tasks * Exam.minutesPerTask
    {
      return change
    }
    let overview: ClassOverview = overview(of: assignment, request)
    let ends: [Int64] = overview.progress.students(of: assignment.file).compactMap(overview.end)
    guard ends.contains(where: { $0 > SystemClock.unixTime }) else { return change }
    throw Refusal(
      nil,
      "Students are taking this exam, and changing its topics or tasks, or lowering its minutes, would discard their work.",
      "有学生正在考试，更改主题、题数或缩短时限会使他们的作答作废。")
  }

  /// A free file name. Of the ID, it keeps only ASCII letters and digits.
  private func newName(for id: String) throws -> String {
    guard !id.isEmpty else { throw Refusal("id", "Enter an ID.", "请填写 ID。") }
    guard (try? assignments.find(id)) == nil else {
      throw Refusal("id", "Another assignment has this ID.", "另一份作业使用了相同的 ID。")
    }
    let words: [Substring] = id.prefix(100).split { !$0.isASCII || !$0.isLetter && !$0.isNumber }
    let stem: String = words.isEmpty ? "assignment" : words.joined(separator: "-")
    var (name, number): (String, Int) = (stem + ".yaml", 1)
    while (try? FileStatus(of: path(of: name), followingLinks: false)) != nil {
      number += 1
      name = "\(stem)-\(number).yaml"
    }
    return name
  }

  private func open(_ request: WebRequest) throws -> (Change, ClassOverview) {
    let (entry, assignment) = try find(request)
    if let problem = entry.problem.map(describe) {
      throw Refusal(
        nil, "Correct the file first, or edit and save the assignment here. \(problem.english)",
        "请先更正文件，或在这里编辑并保存作业。\(problem.chinese)")
    }
    let change = Change(name: entry.name, draft: AssignmentDraft(assignment.text))
    return (change, overview(of: assignment, request))
  }

  /// The student need not have signed in yet.
  private func student(_ request: WebRequest, in overview: ClassOverview) throws
    -> ClassProgress.Student
  {
    let id: String = try request.string("learner").inOneLine.trimmed
    guard (1...200).contains(id.utf8.count) else { throw WebError.invalid("learner must be an ID") }
    return overview.progress.students(of: overview.file).first { $0.id == id } ?? .init(id: id)
  }

  func close(_ request: WebRequest) throws -> Change {
    var (change, _): (Change, ClassOverview) = try open(request)
    let time: Deadline = try .at(SystemClock.unixTime)
    // Work from this second is on time, and the assignment is closed when the page reloads.
    while SystemClock.unixTime == time.unixSeconds { SystemClock.sleep(seconds: 0.02) }
    change.draft.close(at: time)
    change.summary = Text("closed", "已关闭")
    return change
  }

  func extend(_ request: WebRequest) throws -> Change {
    var (change, overview): (Change, ClassOverview) = try open(request)
    let student: ClassProgress.Student = try student(request, in: overview)
    let file: AssignmentFile = overview.file
    let own: Schedule = file.schedule(for: student.id)
    var entry: Value = ["learner": .string(student.id)]
    var (due, closes): (Deadline?, Deadline?)
    if request.fields["minutes"]?.isNull == false {
      guard let added = request.integer("minutes"), (1...1_440).contains(added),
        let limit = file.minutes(of: student)?.upperBound
      else {
        throw Refusal("minutes", "Enter 1 to 1440 minutes, for an exam.", "请输入 1 到 1440 分钟，仅适用于考试。")
      }
      if student.attempt?.transcript.isFinished == true,
        student.number >= file.attempts(for: student.id) ?? .max
      {
        throw Refusal(
          "minutes", "This student's exam is over. Grant another attempt first.",
          "该学生的考试已结束。请先增加一次作答机会。")
      }
      let end: Int64? = overview.end(of: student)
      let recorded: Int = end == nil ? 0 : student.attempt?.transcript.minutes ?? 0
      entry["minutes"] = .int(Int64(max(limit, recorded) + added))
      // The added time must be neither cut off nor late.
      closes = try end.map { try .at($0 + Int64(added) * 60) }
      due = try closes.map { min($0, try .at((own.due ?? $0).unixSeconds + Int64(added) * 60)) }
    }
    if let text = request.fields["until"]?.string {
      guard let until = Deadline(local: text), until > own.due ?? own.closes ?? until else {
        throw Refusal(
          "until", "Enter a time after the student's deadline. The assignment must have one.",
          "请输入晚于该学生截止时间的时间。作业必须设有截止或关闭时间。")
      }
      (due, closes) = (max(until, due ?? until), max(until, closes ?? until))
    }
    for (name, old, new) in [("due", own.due, due), ("closes", own.closes, closes)] {
      if let old, let new, new > old { entry[name] = .string(new.text) }
    }
    change.draft.append(entry, to: "accommodations")
    let list: String = ["minutes", "due", "closes"].compactMap { name in
      entry[name].map { "\(name): \($0.string ?? $0.json())" }
    }.joined(separator: ", ")
    change.summary = Text("extended \(student.id) to \(list)", "为 \(student.id) 延时至 \(list)")
    return change
  }

  func grant(_ request: WebRequest) throws -> Change {
    var (change, overview): (Change, ClassOverview) = try open(request)
    let student: ClassProgress.Student = try student(request, in: overview)
    guard let limit = overview.file.attempts(for: student.id) else {
      throw Refusal(nil, "This assignment has unlimited attempts.", "这份作业不限作答次数。")
    }
    let total = Int64(max(limit, min(student.number, 100)) + 1)
    change.draft.append(
      ["learner": .string(student.id), "attempts": .int(total)], to: "accommodations")
    change.summary = Text(
      "granted \(student.id) attempt \(total)", "允许 \(student.id) 第 \(total) 次作答")
    return change
  }

  func decide(_ request: WebRequest) throws -> Change {
    var (change, overview): (Change, ClassOverview) = try open(request)
    let id: String = try student(request, in: overview).id
    let key: String = Accommodation.key(id)
    let others: [Value] = (change.draft.value["decisions"]?.array ?? []).filter {
      Accommodation.key($0["learner"]?.string ?? $0["learner"]?.json() ?? "") != key
    }
    var entry: Value = ["learner": .string(id)]
    if request.fields["percent"]?.isNull == false { entry["percent"] = request.fields["percent"] }
    if case let flags = request.strings("accept"), !flags.isEmpty {
      let all: Set<String> = Set(flags + (overview.file.decision(for: id)?.accepted ?? []))
      entry["accept"] = .array(all.sorted().map(Value.string))
    }
    let decisions: [Value] = others + (entry.object?.names == ["learner"] ? [] : [entry])
    change.draft.set("decisions", decisions.isEmpty ? nil : .array(decisions))
    let text: Text =
      try validated(change).decision(for: id)?.summary ?? Text("decision removed", "已撤销决定")
    change.summary = Text("\(id): \(text.english)", "\(id)：\(text.chinese)")
    return change
  }
}
