import Assignments
import Messages
import Scoring
import Testing
import Tree

@testable import Grades

/// An assignment and three students, with a clock of its own.
private struct Term {
  static let students = ["s1", "s2", "s3"]
  static let hour: Int64 = 3_600

  var now: Int64 = 1_800_000_000
  var fields: Value = ["format": 1, "id": "work", "quiz": ["count": 4]]
  var decisions: [String: [Value]] = [:]
  var attempts: [String: [Grade]] = [:]

  func time(hours: Int) -> Value {
    .string(Timestamp(seconds: now + Int64(hours) * Self.hour).text)
  }

  func file() throws -> AssignmentFile {
    var all = fields
    all["decisions"] = .array(Array(decisions.values.joined()))
    return try AssignmentFile(parsing: all.json(), zone: ClassTimeZone(name: "UTC") { _ in 0 })
  }

  func records() throws -> [GradeRecord] {
    let file = try file()
    return Self.students.map {
      var work = GradeRecord.Work(
        learner: $0, attempts: attempts[$0] ?? [], isHosted: true, decision: file.decision(for: $0))
      work.decisionID = $0
      return GradeRecord(file, work, now: now)
    }
  }

  mutating func accommodate(_ student: String, _ name: String, _ value: Value) {
    let entry: Value = ["learner": .string(student), name: value, "granted": time(hours: 0)]
    fields["accommodations"] = .array((fields["accommodations"]?.array ?? []) + [entry])
  }

  /// The record of a student's only attempt, had they handed it in instead.
  func handedIn(_ student: String, _ upload: Upload) throws -> GradeRecord {
    var work = GradeRecord.Work(
      learner: student, attempts: attempts[student] ?? [], isHosted: false, decision: nil)
    work.upload = upload
    work.uploaded = [0]
    return GradeRecord(try file(), work, now: now)
  }

  /// The record of a student's attempts and decisions, had they handed in every attempt as a file.
  func handedIn(_ student: String) throws -> GradeRecord {
    let file = try file()
    let files = (attempts[student] ?? []).map { attempt in
      var grade = attempt
      grade.fingerprints.recording = String(attempt.attemptNumber)
      grade.attemptNumber = 1
      return grade
    }
    let work = GradeRecord.Work(
      learner: student, attempts: files, isHosted: false, decision: file.decision(for: student))
    return GradeRecord(file, work, now: now)
  }

  /// Begins an attempt unless one is running; false if a server would refuse.
  @discardableResult
  mutating func start(_ student: String) throws -> Bool {
    let window = try file().window(for: student)
    let own = attempts[student] ?? []
    guard window.schedule.phase(at: now) == .open else { return false }
    if own.last.flatMap({ window.end(of: $0.history.clock) }) ?? 0 > now { return true }
    guard own.count < window.attempts ?? .max else { return false }
    var new = Grade("")
    new.kind = try file().mode
    new.assignment = "work"
    new.attemptNumber = own.count + 1
    new.items = (1...4).map { ScoredItem(id: "\($0)", kind: "task", maximum: 1_000) }
    new.history.clock = AttemptClock(start: now, tasks: 4)
    new.minutes = window.minutes(of: new.history.clock)
    new.history.clock.minutes = new.minutes
    attempts[student] = own + [new]
    return true
  }

  /// Does one of four items, in a new attempt if necessary, unless a server would refuse.
  mutating func work(_ student: String, isRight: Bool) throws {
    guard try start(student), var own = attempts[student] else { return }
    let window = try file().window(for: student)
    var grade = own.removeLast()
    if isRight { grade.items[grade.lines % 4].score = 1_000 }
    grade.lines += 1
    grade.isCompleted = grade.lines.isMultiple(of: 4)
    grade.minutes = window.minutes(of: grade.history.clock)
    grade.history.clock.minutes = grade.minutes
    grade.history.clock.lastInput = now
    grade.history.clock.isFinished = grade.isCompleted
    grade.history.dates.append(now)
    grade.history.workDone = grade.points.score
    if isRight || grade.isCompleted { grade.history.lastScoringInput = grade.lines }
    if isRight {
      let changes = [grade.items[(grade.lines - 1) % 4].id: 1_000]
      grade.history.milestones.append(
        .init(inputs: grade.lines, score: grade.points.score, changes: changes))
    }
    attempts[student] = own + [grade]
  }
}

private struct Dice {
  var state: UInt64

  mutating func roll(_ sides: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % sides
  }
}

@Suite struct GradeRecordTests {
  private enum Event: CaseIterable {
    case start, work, wait, extend, grant, resume, postpone, close, reopen, decide, undo

    var isForOneStudent: Bool { ![.wait, .postpone, .close, .reopen].contains(self) }
  }

  private func play(_ event: Event, for index: Int, in term: inout Term, _ dice: inout Dice) throws
  {
    let student = Term.students[index]
    let isExam = term.fields["exam"] != nil
    switch event {
    case .work: for _ in 0...dice.roll(4) { try term.work(student, isRight: dice.roll(2) == 0) }
    case .start:
      let total = try term.records()[index].points?.percent ?? 0
      try term.start(student)
      #expect(try term.records()[index].points?.percent ?? 0 >= total)
    case .wait: term.now += Int64(dice.roll(30)) * Term.hour
    case .extend where isExam && dice.roll(2) == 0: term.accommodate(student, "extraMinutes", 300)
    case .extend:
      term.accommodate(
        student, ["due", "closes"][dice.roll(2)], term.time(hours: dice.roll(48) - 24))
    case .grant:
      term.accommodate(student, "attempts", .int(Int64((term.attempts[student]?.count ?? 1) + 1)))
    case .resume: if isExam { term.accommodate(student, "resume", 60) }
    case .postpone:
      let due = try #require(try term.file().schedule.due).unixSeconds
      term.fields["due"] = .string(Timestamp(seconds: due + 6 * Term.hour).text)
    case .close: term.fields["closed"] = term.time(hours: 0)
    case .reopen: term.fields["closed"] = Value?.none
    case .undo: term.decisions[student] = nil
    case .decide:
      let record = try term.records()[index]
      guard !record.canContinue, !record.options.isEmpty else { return }
      let option = record.options[dice.roll(record.options.count)]
      var entry: Value = [
        "learner": .string(student), "basis": .string(record.basis), "comment": "Seen.",
        "accept": .array(option.accepted.map(Value.string)),
      ]
      entry["percent"] = option.percent?.pointsTree
      let remark: Value = ["learner": .string(student.uppercased()), "comment": "Again."]
      term.decisions[student] = [[entry], [entry, remark], [remark, entry]][dice.roll(3)]
      #expect(try term.records()[index].points?.percent == option.result)
    }
  }

  private func check(_ record: GradeRecord, _ term: Term, _ place: Comment) throws {
    #expect(record.state != .held || !record.holds.isEmpty && !record.options.isEmpty, place)
    guard let percent = record.points?.percent else { return }
    let window = try #require(record.window)
    var attempts = record.work.attempts
    if attempts.last.flatMap({ window.end(of: $0.history.clock) }) ?? 0 > term.now {
      if attempts.count == 1, record.work.decision == nil {
        // Only a grade that cannot rise is final during a first attempt.
        var later = term
        for _ in 1...4 { try later.work(record.work.learner, isRight: true) }
        let result = try later.records().first { $0.work.learner == record.work.learner }
        #expect(
          later.attempts[record.work.learner]?.count != 1 || result?.earned?.percent == percent,
          place)
      }
      if term.fields["exam"] != nil, attempts.count > 1, record.counted != attempts.count - 1 {
        attempts.removeLast()
      }
    }
    let best = attempts.compactMap(\.points.percent).max()
    let causes =
      percent == best ? ["/4"] : ["teacher set", "your decision", "was late", "after the deadline"]
    #expect(causes.contains { record.reason.english.contains($0) }, place)
    #expect(
      percent == best || term.fields["latePenalty"] != nil || record.work.decision != nil, place)
  }

  /// An upload gives the server's grade, unless it has other late days, and then a hold.
  private func compareWithUpload(
    _ record: GradeRecord, _ term: Term, _ dice: inout Dice, _ place: Comment
  ) throws {
    guard record.state == .final, record.work.decision == nil, record.attempts.count == 1,
      let attempt = record.attempt, let own = record.window?.scheduledDeadline,
      record.window?.isClosedEarly == false, let due = try term.file().schedule.deadline
    else { return }
    let uploaded = attempt.finish + Int64(dice.roll(2) * dice.roll(60)) * Term.hour
    let delay = uploaded - due.unixSeconds
    let upload = Upload(delay > 0 ? .late(seconds: delay) : .onTime, evidence: .none)
    let handedIn = try term.handedIn(record.work.learner, upload)
    if GradeRecord.days(in: uploaded - own.unixSeconds) == attempt.lateDays
      || handedIn.state == .final
    {
      #expect(handedIn.points?.percent == record.points?.percent, place)
    } else {
      #expect(handedIn.holds.contains { [.late, .datesDiffer].contains($0.code) }, place)
    }
    if term.fields["latePenalty"] == 20, !attempt.isLate, uploaded > own.unixSeconds {
      #expect(handedIn.state == .held, place)
    }
  }

  /// Once the work is over, files give the server's grade, and each file's row shows it.
  private func compareWithFiles(_ record: GradeRecord, _ term: Term, _ place: Comment) throws {
    let isOver = record.work.attempts.allSatisfy(\.isCompleted) && !record.canContinue
    guard isOver, !record.attempts.isEmpty else { return }
    let rows = try term.handedIn(record.work.learner).rows(in: .english)
    #expect(rows.count == record.attempts.count && rows.count(where: \.isCounted) == 1, place)
    for row in rows { #expect(row.summary?.tree == record.summary(in: .english).tree, place) }
  }

  /// The line under a held grade makes it final, beside any earlier decision.
  private func paste(under record: GradeRecord, _ term: Term, _ place: Comment) throws {
    guard record.state == .held else { return }
    let line = try #require(record.suggestion(in: .english).last, place)
    let text = "format: 1\nid: a\nlesson: a\ndecisions:\n  " + line
    let zone = ClassTimeZone(name: "UTC") { _ in 0 }
    let decision = try #require(AssignmentFile(parsing: text, zone: zone).decisions.first)
    var entry: Value = [
      "learner": .string(decision.learner), "accept": .array(decision.accepted.map(Value.string)),
    ]
    entry["percent"] = decision.percent?.pointsTree
    entry["basis"] = decision.basis.map(Value.string)
    var later = term
    later.decisions[decision.learner, default: []].append(entry)
    let settled = try later.records().first { $0.work.learner == record.work.learner }
    #expect(settled?.state == .final, place)
  }

  @Test func aSimulatedTermWrongsNobody() throws {
    var states: Set<GradeRecord.State> = []
    var holds: Set<GradeFlag.Code> = []
    for seed in UInt64(1)...80 {
      var dice = Dice(state: seed)
      var term = Term()
      if dice.roll(3) == 0 {
        term.fields = ["format": 1, "id": "work", "exam": ["tasks": 4, "minutes": 900]]
      }
      term.fields["due"] = term.time(hours: 12)
      if dice.roll(3) > 0 { term.fields["closes"] = term.time(hours: 96) }
      if dice.roll(2) == 0 { term.fields["latePenalty"] = .int([0, 20, 100][dice.roll(3)]) }
      term.fields["attempts"] = .int(Int64(1 + dice.roll(2)))
      let events = Event.allCases + [.work, .work, .work, .work, .wait, .reopen]
      // Each student's last final grade since the teacher last decided about it.
      var floors = [0, 0, 0]
      for step in 1...50 {
        term.now += 1
        let event = events[dice.roll(events.count)]
        let target = dice.roll(3)
        let place: Comment = "seed \(seed), step \(step): \(event) for student \(target)"
        let before = try event.isForOneStudent ? term.records() : []
        try play(event, for: target, in: &term, &dice)
        if [.decide, .undo].contains(event) { floors[target] = 0 }
        for (index, record) in try term.records().enumerated() {
          try check(record, term, place)
          if index == target {
            try compareWithUpload(record, term, &dice, place)
            try compareWithFiles(record, term, place)
            try paste(under: record, term, place)
          }
          #expect(record.points?.percent ?? .max >= floors[index], place)
          floors[index] = record.points?.percent ?? floors[index]
          if index != target, event.isForOneStudent {
            #expect(record.summary(in: .english) == before[index].summary(in: .english), place)
          }
          states.insert(record.state)
          holds.formUnion(record.holds.map(\.code))
        }
      }
    }
    #expect(states == [.notStarted, .inProgress, .held, .missing, .final])
    #expect(holds == [.late, .betterAttempt, .outdatedDecision])
  }

  @Test(arguments: [("1", 70), ("3", 75), ("4", 75)])
  func creditedItemsAreNeverLate(item: String, percent: Int) throws {
    var term = Term()
    term.fields["due"] = term.time(hours: 0)
    term.fields["latePenalty"] = 30
    term.fields["fullCredit"] = .string(item)
    for hours: Int64 in [0, 0, 1, 1] {
      term.now += hours * Term.hour
      try term.work("s1", isRight: true)
    }
    #expect(try term.records().map(\.points?.percent) == [percent * 1_000, nil, nil])
  }

  @Test(arguments: [(0, 100), (10, 70), (20, 60), (60, 50), (100, 50)])
  func thePenaltyUsesTheBestMoment(penalty: Int, percent: Int) throws {
    var term = Term()
    term.fields["due"] = term.time(hours: 0)
    term.fields["latePenalty"] = .int(Int64(penalty))
    // Two points on time, one at the end of the first late day, and one on the third.
    for hours: Int64 in [0, 0, 24, 25] {
      term.now += hours * Term.hour
      try term.work("s1", isRight: true)
    }
    #expect(try term.records()[0].points?.percent == percent * 1_000)
  }
}
