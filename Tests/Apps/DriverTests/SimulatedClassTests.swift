import Assignments
import Grades
import Scoring
import Simulation
import Submissions
import Testing

@testable import Classroom

/// Four students who hand in files, some under a wrong ID, and a teacher who pastes what `grade`
/// proposes.
private struct SimulatedClass {
  enum Layout: CaseIterable { case moodle, canvas, folders }
  enum List: CaseIterable { case absent, ids, names }

  struct File {
    /// The same for each copy of the file.
    let content: Int
    let author: Int
    var submitter: Int
    var grade: Grade
  }

  /// The last two are namesakes.
  static let names = ["Ann Lee", "Bo Kim", "Wei Li", "Wei Li"]

  let layout: Layout
  let list: List
  var files: [File] = []
  /// Each line, with the contents of the files that it was proposed for.
  var pasted: [(line: String, seen: Set<Int>)] = []
  private var made = 0

  init(layout: Layout, list: List) {
    self.layout = layout
    self.list = list
  }

  static func id(_ student: Int) -> String { "3000\(student)" }

  /// - Parameter score: out of 4; nil for an empty file.
  mutating func handIn(by student: Int, typing id: String, score: Int?) {
    made += 1
    guard let score else {
      let empty = Grade("", status: .unreadable, problem: "empty file")
      return files.append(
        File(content: -student - 1, author: student, submitter: student, grade: empty))
    }
    var grade = Grade("")
    grade.learner = id
    grade.kind = .quiz
    grade.assignment = "work"
    grade.lines = 4
    grade.isCompleted = true
    grade.items = [ScoredItem(id: "a", kind: "question", maximum: 4_000)]
    grade.items[0].score = score * 1_000
    grade.history.clock.start = 1_800_000_000 + Int64(made)
    grade.history.workDone = score * 1_000
    grade.fingerprints.recording = "recording \(made)"
    files.append(File(content: made, author: student, submitter: student, grade: grade))
  }

  private func path(of index: Int) -> String {
    let student = files[index].submitter
    let name = Self.names[student]
    return switch layout {
    case .moodle: "\(name)_50\(student)_assignsubmission_file/\(index).cast"
    case .canvas: "\(name.lowercased().filter(\.isLetter))_70\(student)_9\(index)_work.cast"
    case .folders: "\(Self.id(student))/\(index).cast"
    }
  }

  /// True if the roster says who handed in a student's files.
  func identifies(_ student: Int) -> Bool {
    list != .absent && layout == .folders || list == .names && student < 2
  }

  /// Each record, with its files and the row that counts.
  func graded() throws -> [(row: Grade, record: GradeRecord, files: [File])] {
    let rows = Self.names.indices.map { Self.id($0) + "," + (list == .names ? Self.names[$0] : "") }
    let csv = (["id,name"] + rows).joined(separator: "\n")
    let roster = list == .absent ? nil : try Roster(bytes: Array(csv.utf8))
    let decisions = pasted.isEmpty ? [] : ["decisions:"] + pasted.map(\.line)
    let text = ["format: 1", "id: work", "quiz: {count: 4}", "attempts: 2"] + decisions
    var assignment = try AssignmentFile(
      parsing: text.joined(separator: "\n"), zone: ClassTimeZone(name: "UTC") { _ in 0 })
    assignment.enrollment = Enrollment([roster].compactMap(\.self))
    let gradebook = Gradebook(roster: roster, assignment: assignment)
    let handIns = HandIns()
    for index in files.indices {
      var grade = files[index].grade
      grade.file = String(index)
      try handIns.append(grade, path: path(of: index))
    }
    try handIns.add(to: gradebook)
    var results: [(row: Grade, record: GradeRecord, files: [File])] = []
    try gradebook.read { row, record in
      guard row.isCounted else { return }
      results.append(
        (row, record, record.work.attempts.compactMap { Int($0.file) }.map { files[$0] }))
    }
    return results
  }
}

extension Array {
  fileprivate func pick(_ dice: inout Random) -> Element? {
    isEmpty ? nil : self[dice.below(count)]
  }
}

@Suite struct SimulatedClassTests {
  private enum Event: CaseIterable {
    case work, mistype, share, copy, repeatFile, empty, withdraw, decide
  }

  private func play(_ event: Event, in term: inout SimulatedClass, _ dice: inout Random)
    throws
  {
    let student = dice.below(4)
    let score = 1 + dice.below(4)
    let id = SimulatedClass.id
    switch event {
    case .work: term.handIn(by: student, typing: id(student), score: score)
    case .mistype: term.handIn(by: student, typing: id(student + 5), score: score)
    case .share: term.handIn(by: student, typing: id((student + score % 3 + 1) % 4), score: score)
    case .empty: term.handIn(by: student, typing: "", score: nil)
    case .withdraw: term.files.removeAll { $0.submitter == student }
    case .copy, .repeatFile:
      guard var file = term.files.filter({ $0.content > 0 }).pick(&dice) else {
        return
      }
      let before = try term.graded().map(\.row.summary?.tree["percent"])
      if event == .copy { file.submitter = student }
      term.files.append(file)
      guard event == .repeatFile else { return }
      #expect(try term.graded().map(\.row.summary?.tree["percent"]) == before)
    case .decide:
      let proposals = try term.graded().enumerated().flatMap { index, result in
        let lines = (result.row.summary?.suggestion ?? []).filter { $0.hasPrefix("- ") }
        return lines.map { ($0, index, result.files) }
      }
      guard let (line, index, files) = proposals.pick(&dice) else { return }
      term.pasted.append((line, Set(files.map(\.content))))
      #expect(try term.graded()[index].record.state == .final, "\(line)")
    }
  }

  private func check(
    _ row: Grade, _ record: GradeRecord, _ files: [SimulatedClass.File], in term: SimulatedClass,
    _ place: Comment
  ) throws {
    #expect(Set(files.map(\.submitter)).count <= 1, place)
    guard let percent = record.points?.percent else { return }
    if row.has(.decision) {
      let isAboutThisWork = term.pasted.contains { _, seen in
        let known = files.filter { seen.contains($0.content) }
        let limit = max(percent, known.compactMap(\.grade.points.percent).max() ?? 0)
        return Set(known.map(\.content)) == seen
          && files.allSatisfy { $0.grade.points.percent ?? 0 <= limit }
      }
      #expect(isAboutThisWork, place)
      return
    }
    let counted = files[try #require(record.counted)]
    #expect(percent == files.compactMap(\.grade.points.percent).max(), place)
    let graded = row.student.isEmpty ? row.learner : row.student
    guard graded != SimulatedClass.id(counted.author) else { return }
    // A wrong ID goes unnoticed only if neither the roster nor another file contradicts it.
    #expect(
      !term.identifies(counted.submitter) || graded == SimulatedClass.id(counted.submitter), place)
    let others = term.files.filter { $0.submitter != counted.submitter }
    #expect(!others.contains { $0.grade.learner == graded }, place)
  }

  @Test(arguments: 1...27) func nobodyIsGradedOnOtherWork(seed: Int) throws {
    var dice = Random(seed: UInt64(seed))
    var term = SimulatedClass(
      layout: SimulatedClass.Layout.allCases[seed % 3],
      list: SimulatedClass.List.allCases[seed / 3 % 3])
    let events = Event.allCases + [.work, .work, .decide, .decide, .withdraw]
    var states: Set<GradeRecord.State> = []
    term.handIn(by: 0, typing: SimulatedClass.id(0), score: 3)
    #expect(try term.graded().first?.record.points?.percent == 75_000)
    for step in 1...40 {
      let event = try #require(events.pick(&dice))
      try play(event, in: &term, &dice)
      for (row, record, files) in try term.graded() {
        try check(row, record, files, in: term, "step \(step): \(event), \(record.reason.english)")
        states.insert(record.state)
      }
    }
    #expect(states.isSuperset(of: [.final, .held]))
  }
}
