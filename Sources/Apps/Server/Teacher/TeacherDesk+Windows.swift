import AppSupport
import Assignments
import Classroom
import Driver
import Grades
import Messages
import Platform
import Scoring
import TranscriptFormat
import Tree

/// The actions that change when students can work.
extension TeacherDesk {
  /// Closes or archives an assignment now.
  ///
  /// - Parameter field: `closed` or `archived`.
  func end(_ field: String, _ request: WebRequest) throws -> Change {
    var change: Change = try open(request).change
    change.draft.set(field, .string(lastSecond(request).text))
    change.summary = field == "closed" ? Text("closed", "已关闭") : Text("archived", "已归档")
    return change
  }

  /// Undoes `end`. Exams that were submitted by it continue for the rest of their time.
  func reopen(_ field: String, _ request: WebRequest) throws -> Change {
    var (change, assignment): (Change, AssignmentFolder.Assignment) = try open(request)
    change.draft.set(field, nil)
    change.summary = field == "closed" ? Text("reopened", "已重新开放") : Text("restored", "已取消归档")
    guard assignment.file.mode == .exam,
      let ended = field == "closed" ? assignment.file.closed : assignment.file.archived
    else { return change }
    let file: AssignmentFile = try validated(change).file
    let now: Deadline = lastSecond(request)
    let resumed: [Value] = progress(of: assignment).compactMap { student in
      guard let transcript = student.attempt?.transcript, transcript.isFinished,
        transcript.lastDate > ended.unixSeconds,
        assignment.file.window(for: student.id).schedule.closes == ended
      else { return nil }
      var clock: AttemptClock = transcript.clock
      clock.isFinished = false
      let minutes: Int64 =
        ((file.window(for: student.id).end(of: clock) ?? 0) - now.unixSeconds) / 60
      guard minutes > 0 else { return nil }
      return [
        "learner": .string(student.id), "resume": .int(min(minutes, 1_440)),
        "granted": .string(now.text),
      ]
    }
    if !resumed.isEmpty {
      change.draft.set(
        "accommodations", .array((change.draft.value["accommodations"]?.array ?? []) + resumed))
    }
    return change
  }

  /// Gives a student extra minutes or a later deadline.
  func extend(_ request: WebRequest) throws -> Change {
    try accommodate(request) { student, window in
      guard request.fields["minutes"]?.isNull == false else { return .emptyObject }
      if let clock = student.attempt?.transcript.clock, clock.minutes != nil,
        window.end(of: clock) == nil,
        student.number >= window.attempts ?? .max
      {
        throw Refusal(
          "minutes", "This student's exam is over. Reopen it, or grant another attempt.",
          "该学生的考试已结束。请重新开放考试，或增加一次作答机会。")
      }
      return ["extraMinutes": try Self.minutes(in: request, window)]
    }
  }

  /// Gives a student another attempt.
  func grant(_ request: WebRequest) throws -> Change {
    try accommodate(request) { student, window in
      guard let limit = window.attempts else {
        throw Refusal(nil, "This assignment has unlimited attempts.", "这份作业不限作答次数。")
      }
      return ["attempts": .int(Int64(max(limit, min(student.number, 100)) + 1))]
    }
  }

  /// Reopens a student's finished exam for some minutes.
  func resume(_ request: WebRequest) throws -> Change {
    try accommodate(request) { student, window in
      let minutes: Value = try Self.minutes(in: request, window)
      guard let clock = student.attempt?.transcript.clock,
        window.end(of: clock) ?? 0 <= SystemClock.unixTime
      else {
        throw Refusal(
          nil, "This student has no exam that has ended. Add extra time instead.",
          "该学生没有已结束的考试。请改为增加时间。")
      }
      return ["resume": minutes, "granted": .string(lastSecond(request).text)]
    }
  }

  func editAccommodation(_ request: WebRequest) throws -> Change {
    var (change, assignment): (Change, AssignmentFolder.Assignment) = try open(request)
    var entries: [Value] = change.draft.value["accommodations"]?.array ?? []
    let key: String = try request.string("key")
    guard let index = entries.indices.first(where: { Self.key(entries[$0], at: $0) == key }) else {
      throw Refusal.changedMeanwhile
    }
    change.learners = assignment.file.accommodations[index].learners
    let before: Text = Self.describe(entries[index])
    var after = Text("removed", "已移除")
    if let values = request.fields["values"], !values.isNull {
      for name in Accommodation.fields where values[name] != nil {
        let text: String = AssignmentDraft.formText(values[name]).string?.inOneLine.trimmed ?? ""
        let value: Value =
          Int64(text.narrowed).map(Value.int) ?? .string(Deadline(text, zone: zone)?.text ?? text)
        entries[index][name] = text.isEmpty ? Value?.none : value
      }
      markGranted(&entries[index], assignment.file)
      after = Self.describe(entries[index])
    } else {
      entries.remove(at: index)
    }
    change.draft.set("accommodations", entries.isEmpty ? nil : .array(entries))
    let names: String = change.learners.joined(separator: ", ")
    change.summary = Text(
      "\(names): \(before.english) → \(after.english)",
      "\(names)：\(before.chinese) → \(after.chinese)")
    return change
  }

  /// `TeacherAccommodation` in `types/teacher.d.ts`.
  func accommodations(of assignment: AssignmentFolder.Assignment) -> [Value] {
    let file: AssignmentFile = assignment.file
    guard !file.accommodations.isEmpty else { return [] }
    let known = Set(grades.learners.map(file.enrollment.key))
    let entries: [Value] = AssignmentDraft(assignment.text).value["accommodations"]?.array ?? []
    return zip(entries.indices, file.accommodations).map { index, accommodation in
      var values: Value = .emptyObject
      for name in Accommodation.fields where entries[index][name]?.isNull == false {
        let text: String = AssignmentDraft.formText(entries[index][name]).string ?? ""
        values[name] = .string(Deadline(text, zone: zone).map(zone.pickerText) ?? text)
      }
      return [
        "key": .string(Self.key(entries[index], at: index)), "values": values,
        "learners": .array(accommodation.learners.map(Value.string)),
        "isKnown": .bool(known.isSuperset(of: accommodation.learners.map(file.enrollment.key))),
      ]
    }
  }

  /// Adds an accommodation for one student, who need not have signed in yet.
  private func accommodate(
    _ request: WebRequest, with fields: (ClassProgress.Student, StudentWindow) throws -> Value
  ) throws -> Change {
    var (change, assignment): (Change, AssignmentFolder.Assignment) = try open(request)
    let id: String = try learnerResolver()(request.fields)
    let window: StudentWindow = assignment.file.window(for: id)
    var entry: Value = try fields(
      progress(of: assignment).first { $0.id == id } ?? .init(id: id), window)
    entry["learner"] = .string(id)
    if let text = request.fields["until"]?.string, !text.isEmpty {
      guard let until = Deadline(text, zone: zone), until > window.schedule.deadline ?? until else {
        throw Refusal(
          "until", "Enter a time after the student's deadline. The assignment must have one.",
          "请输入晚于该学生截止时间的时间。作业必须设有截止或关闭时间。")
      }
      entry["due"] = .string(until.text)
    }
    markGranted(&entry, assignment.file)
    change.draft.append(entry, to: "accommodations")
    change.learners = [id]
    let text: Text = Self.describe(entry)
    change.summary = Text("\(id): \(text.english)", "\(id)：\(text.chinese)")
    return change
  }

  /// Records when an accommodation was granted, so that it overrides an earlier manual closing.
  private func markGranted(_ entry: inout Value, _ file: AssignmentFile) {
    guard file.closed != nil, entry["resume"] == nil else { return }
    entry["granted"] = .string(zone.text(SystemClock.unixTime))
  }

  /// A time after every input so far, and before every input that follows the change. To ensure
  /// that, it waits for the current second to end.
  private func lastSecond(_ request: WebRequest) -> Deadline {
    let time: Int64 = SystemClock.unixTime
    while !request.isPreview, SystemClock.unixTime == time { SystemClock.sleep(seconds: 0.02) }
    return Deadline(at: time, in: zone)
  }

  private static func minutes(in request: WebRequest, _ window: StudentWindow) throws -> Value {
    guard let minutes = request.integer("minutes"), (1...1_440).contains(minutes),
      window.minutes() != nil
    else {
      throw Refusal("minutes", "Enter 1 to 1440 minutes, for an exam.", "请输入 1 到 1440 分钟，仅适用于考试。")
    }
    return .int(Int64(minutes))
  }

  private static func key(_ entry: Value, at index: Int) -> String {
    digest("\(index) " + entry.json())
  }

  private static func describe(_ entry: Value) -> Text {
    let labels: [(field: String, label: Text)] = [
      ("extraMinutes", Text("extra minutes", "额外分钟数")), ("minutes", Text("total minutes", "总分钟数")),
      ("attempts", Text("attempts", "作答次数")),
      ("resume", Text("minutes after reopening", "重新开放的分钟数")),
      ("due", Text("due", "截止时间")), ("closes", Text("closes", "关闭时间")),
    ]
    return Text(
      joining: labels.compactMap { field, label in
        entry[field].flatMap { AssignmentDraft.formText($0).string }.map {
          Text("\(label.english) \($0)", "\(label.chinese) \($0)")
        }
      })
  }
}
