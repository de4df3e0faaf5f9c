import AppSupport
import Assignments
import Classroom
import CourseFormat
import DiskReading
import Driver
import Grades
import Hashing
import LessonContent
import Messages
import Platform
import PracticeSessions
import Tree

/// Answers the requests of the teacher's page, which `types/teacher.d.ts` describes.
///
/// The files in the class folder are the only persistent state. Every change is validated, made
/// under a lock and logged, or else only previewed; `+Changes` has that pipeline. `+Form`,
/// `+Windows`, `+Decisions`, `+Roster` and `+Lessons` build the changes. `+Jobs`, `+Comparison` and
/// `+Reteaching` produce pages and reports.
@MainActor
final class TeacherDesk {
  enum Action: String {
    case assignments, overview, gradebook, reteach, export, regrade, compare, replay, worksheet
    case save, close, reopen, archive, restore, extend, grant, resume, accommodate, decide, credit
    case roster, lessons
    /// The GET requests for the URLs that `replay` and `reteach` return.
    case replayPage, lessonPage
  }

  let settings: WebSettings
  let folder: String
  let grades: ClassGrades
  let grading: BackgroundGrading
  let course: SessionFactory
  /// The latest lesson zip that was checked, because a preview and then the change need the result.
  var checkedUpload: (digest: String, check: UploadCheck)?
  /// The progress of recently viewed assignments, by assignment ID.
  private var watched: [String: ClassProgress] = [:]

  var assignments: AssignmentFolder { grades.assignments }
  var zone: ClassTimeZone { assignments.zone }
  var data: String { folder + "/data" }
  var logPath: String { path(of: "changes.log") }

  init?(_ settings: WebSettings, course: SessionFactory) {
    guard let folder = settings.classFolder else { return nil }
    self.settings = settings
    self.folder = folder
    self.course = course
    ClassTimeZone.pin(in: folder + "/assignments")
    grades = ClassGrades(root: folder, course: course)
    grading = BackgroundGrading(grades, lessons: settings.lessons)
  }

  func path(of name: String) -> String { folder + "/assignments/" + name }

  /// Nil if another thread answers the request.
  func result(of request: WebRequest) throws -> Value? {
    grades.refresh()
    switch request.fields["action"]?.string.flatMap(Action.init) {
    case nil: throw WebError.notFound
    case .assignments: return try list(request.language)
    case .overview: return try overview(of: find(request).assignment, request.language)
    case .gradebook: return try gradebook(request.language)
    case .reteach: return reteaching(request.language)
    case .lessonPage: try startLessonPage(request)
    case .export: try startExport(request)
    case .regrade:
      grading.retries = true
      return .emptyObject
    case .compare: return try comparison(request)
    case .save: return change(request, with: save)
    case .close: return change(request) { try end("closed", $0) }
    case .reopen: return change(request) { try reopen("closed", $0) }
    case .archive: return change(request) { try end("archived", $0) }
    case .restore: return change(request) { try reopen("archived", $0) }
    case .resume: return change(request, with: resume)
    case .accommodate: return change(request, with: editAccommodation)
    case .roster: return locked(request) { try storeRoster(request, log: $0) }
    case .lessons: return locked(request) { try storeLessons(request, log: $0) }
    case .extend: return change(request, with: extend)
    case .grant: return change(request, with: grant)
    case .decide: return change(request, with: decide)
    case .credit: return change(request, with: credit)
    case .replay: return try replayLink(request)
    case .replayPage: try startReplay(request)
    case .worksheet: try startWorksheet(request)
    }
    return nil
  }

  func find(_ request: WebRequest) throws(WebError) -> (
    entry: AssignmentFolder.Entry, assignment: AssignmentFolder.Assignment
  ) {
    let id: String? = (request.fields["fields"] ?? request.fields)["id"]?.string
    guard let entry = assignments.entries().first(where: { $0.assignment?.file.id == id }),
      let assignment = entry.assignment
    else { throw .notFound }
    return (entry, assignment)
  }

  /// Each student's latest attempt.
  func progress(of assignment: AssignmentFolder.Assignment) -> [ClassProgress.Student] {
    let known: ClassProgress? = watched[assignment.file.id]
    let isCurrent: Bool =
      (try? known?.factory.loadedCourse()) === (try? assignment.factory.loadedCourse())
    let current: ClassProgress =
      (isCurrent && known?.work == assignment.file.work ? known : nil) ?? ClassProgress(assignment)
    // Parsed transcripts take memory, and a teacher watches few assignments at a time.
    if known == nil, watched.count >= 4 { watched = [:] }
    watched[assignment.file.id] = current
    return current.students(of: assignment.file, in: grades)
  }

  private func overview(of assignment: AssignmentFolder.Assignment, _ language: Language) throws
    -> Value
  {
    // Read the grading progress first, so that it never claims more than the grades show.
    let status: Value = grading.progress(of: [assignment], in: language)
    let students: [ClassProgress.Student] = progress(of: assignment)
    var tree: Value = try ClassOverview(
      file: assignment.file, students: students, entries: grades.entries(of: assignment),
      outline: watched[assignment.file.id]?.outline ?? StepOutline(), language: language
    ).tree
    tree["fullCredit"] = .array(assignment.file.fullCredit.map(Value.string))
    tree["accommodations"] = .array(accommodations(of: assignment))
    tree["grading"] = status
    return tree
  }

  private func gradebook(_ language: Language) throws -> Value {
    let valid: [AssignmentFolder.Assignment] = assignments.current().valid
    let status: Value = grading.progress(of: valid, in: language)
    var tree: Value = try TermGradebook(grades, valid).tree(in: language) {
      $0.teacherTree(in: language)
    }
    tree["grading"] = status
    return tree
  }

  /// A short digest that represents a string in a URL or a version check.
  static func digest(_ text: String) -> String { String(SHA256.hex(of: text).prefix(24)) }

  private func list(_ language: Language) throws -> Value {
    let now: Int64 = SystemClock.unixTime
    var valid: [Value] = []
    var broken: [Value] = []
    for entry in assignments.entries() {
      let problem: Value = entry.problem.map { .string(describe($0)[language]) } ?? .null
      guard let assignment = entry.assignment else {
        broken.append(["file": .string(entry.name), "problem": problem])
        continue
      }
      valid.append([
        "fields": AssignmentDraft(assignment.text).fields(in: language), "problem": problem,
        "file": .string(entry.name), "version": .string(Self.digest(assignment.text)),
        "phase": .string(assignment.file.standardWindow.schedule.phase(at: now).rawValue),
        "isClosedByTeacher": .bool(assignment.file.closed != nil),
        "isArchived": .bool(assignment.file.archived != nil),
        "localTimes": localTimes(assignment.file.schedule),
      ])
    }
    for (file, problem) in assignments.settingsProblems {
      broken.append(["file": .string(file), "problem": .string(describe(problem)[language])])
    }
    let roster: [Value] = assignments.enrollment.students.map {
      [
        "id": .string($0.id), "name": .string($0.name), "extraTime": .int(Int64($0.extraTime)),
        "extraDays": .int(Int64($0.extraDays)),
      ]
    }
    let changes: [Value] = (Disk.read(logPath).text ?? "").utf8Lines.suffix(200).reversed()
      .compactMap { line in
        guard var change = try? Value(json: line), change["time"]?.int != nil else { return nil }
        change["summary"] = change["summary"]?[language.rawValue] ?? ""
        return change
      }
    let unassigned: [Value] = grades.unassignedWork.map {
      ["id": .string($0.id), "learners": .array($0.learners.map(Value.string))]
    }
    func offset(at time: Int64) -> Value { .string(String(zone.text(time).suffix(6))) }
    let earlierZones: [Value] = zone.changes(in: now - 5 * 366 * 86_400..<now).map {
      ["until": .int($0), "zone": offset(at: $0 - 1)]
    }
    return [
      "now": .int(now), "zone": offset(at: now), "zoneName": .string(zone.name ?? ""),
      "earlierZones": .array(earlierZones),
      "assignments": .array(valid), "broken": .array(broken), "changes": .array(changes),
      "choices": try choices(language), "roster": .array(roster), "unassigned": .array(unassigned),
    ]
  }

  private func localTimes(_ schedule: Schedule) -> Value {
    let times: [(String, Deadline?)] = [
      ("opens", schedule.opens), ("due", schedule.due), ("closes", schedule.closes),
      ("solutions", schedule.solutions),
    ]
    return times.reduce(into: Value.emptyObject) {
      $0[$1.0] = .string($1.1.map(zone.pickerText) ?? "")
    }
  }

  private func choices(_ language: Language) throws -> Value {
    let loaded: LoadedCourse = try course.loadedCourse()
    let options = { (items: [(id: String, name: Text)]) -> Value in
      .array(items.map { ["id": .string($0.id), "name": .string($0.name[language])] })
    }
    let quiz: Practice? = try? loaded.practice(for: .quiz)
    let exam: Practice? = try? loaded.practice(for: .exam)
    let exams: [String] = exam?.exams.map(\.id) ?? []
    return [
      "lesson": options(try lessons()),
      "quiz": options(
        (quiz?.subjects ?? []).map { ($0, loaded.course.find($0)?.title ?? Text($0, $0)) }),
      "exam": options(
        exams.map { ($0, Text($0.uppercased(), $0.uppercased())) }
          + (exam?.topics ?? []).map { ($0.id, $0.name) }),
    ]
  }

  /// An error in a file, with its path relative to the assignments folder.
  func describe(_ error: ExitError) -> Text {
    let reason: String = error.reason.replacing(path(of: ""), with: "")
    guard let text = error.text else { return Text(reason, reason) }
    let place: Substring = reason.dropLast(text[CLIMessages.language].count)
    return Text(place + text.english, place + text.chinese)
  }
}
