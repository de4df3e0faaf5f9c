import Console
import PracticeSessions
import Testing
import Tree

@testable import Transcripts

/// An assignment and three students, with a clock of its own.
private struct Term {
  static let students = ["s1", "s2", "s3"]
  static let hour: Int64 = 3_600

  var now: Int64 = 1_800_000_000
  var fields: Value = ["format": 1, "id": "work", "quiz": ["count": 4]]
  var decisions: [String: Value] = [:]
  var attempts: [String: [Grade]] = [:]

  func time(hours: Int) -> Value {
    .string(Timestamp(seconds: now + Int64(hours) * Self.hour).text)
  }

  func file() throws -> AssignmentFile {
    var all = fields
    all["decisions"] = .array(Array(decisions.values))
    return try AssignmentFile(parsing: all.json(), zone: ClassTimeZone(name: "UTC") { _ in 0 })
  }

  func records() throws -> [GradeRecord] {
    let file = try file()
    return Self.students.map {
      GradeRecord(
        file,
        .init(
          learner: $0, attempts: attempts[$0] ?? [], isHosted: true,
          decision: file.decision(for: $0)), now: now)
    }
  }

  mutating func accommodate(_ student: String, _ name: String, _ value: Value) {
    let entry: Value = ["learner": .string(student), name: value, "granted": time(hours: 0)]
    fields["accommodations"] = .array((fields["accommodations"]?.array ?? []) + [entry])
  }

  /// Does one of four items, in a new attempt if necessary, unless a server would refuse.
  mutating func work(_ student: String, isRight: Bool) throws {
    let window = try file().window(for: student)
    var own = attempts[student] ?? []
    guard window.schedule.phase(at: now) == .open else { return }
    if own.last.flatMap({ window.end(of: $0.history.clock) }) ?? 0 <= now {
      guard own.count < window.attempts ?? .max else { return }
      var new = Grade("")
      new.kind = try file().mode
      new.assignment = "work"
      new.attemptNumber = own.count + 1
      new.items = (1...4).map { ScoredItem(id: "\($0)", kind: "task", maximum: 1_000) }
      new.history.clock = AttemptClock(start: now, tasks: 4)
      own.append(new)
    }
    var grade = own.removeLast()
    if isRight { grade.items[grade.lines % 4].score = 1_000 }
    grade.lines += 1
    grade.isCompleted = grade.lines.isMultiple(of: 4)
    grade.minutes = window.minutes(of: grade.history.clock)
    grade.history.clock.minutes = grade.minutes
    grade.history.clock.lastInput = now
    grade.history.clock.isFinished = grade.isCompleted
    grade.history.dates.append(now)
    grade.history.extent = grade.points.score
    if isRight || grade.isCompleted { grade.history.lastScoringInput = grade.lines }
    if isRight {
      grade.history.milestones.append(.init(inputs: grade.lines, score: grade.points.score))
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
    case work, wait, extend, grant, resume, postpone, close, reopen, decide, undo

    var isForOneStudent: Bool { ![.wait, .postpone, .close, .reopen].contains(self) }
  }

  private func play(_ event: Event, for index: Int, in term: inout Term, _ dice: inout Dice) throws
  {
    let student = Term.students[index]
    let isExam = term.fields["exam"] != nil
    switch event {
    case .work: for _ in 0...dice.roll(4) { try term.work(student, isRight: dice.roll(2) == 0) }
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
    case .undo: term.decisions[student] = Value?.none
    case .decide:
      let record = try term.records()[index]
      guard !record.canContinue, !record.options.isEmpty else { return }
      let option = record.options[dice.roll(record.options.count)]
      var entry: Value = [
        "learner": .string(student), "basis": .string(record.basis), "comment": "Seen.",
        "accept": .array(option.accepted.map(Value.string)),
      ]
      entry["percent"] = option.percent?.pointsTree
      term.decisions[student] = entry
      #expect(try term.records()[index].points?.percent == option.result)
    }
  }

  private func check(_ record: GradeRecord, _ term: Term, _ place: Comment) throws {
    #expect(record.state != .held || !record.holds.isEmpty && !record.options.isEmpty, place)
    guard let percent = record.points?.percent else { return }
    let window = try #require(record.window)
    let end = record.work.attempts.last.flatMap { window.end(of: $0.history.clock) } ?? 0
    #expect(end <= term.now || record.earned?.percent == 100_000, place)
    let best = record.work.attempts.compactMap(\.points.percent).max()
    let causes =
      percent == best ? ["/4"] : ["teacher set", "your decision", "was late", "after the deadline"]
    #expect(causes.contains { record.reason.english.contains($0) }, place)
    #expect(
      percent == best || term.fields["latePenalty"] != nil || record.work.decision != nil, place)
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
