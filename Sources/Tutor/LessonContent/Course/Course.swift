import CourseFormat
import Messages
import Tree

/// A course's ordered list of lessons and its tracks. It can list planned lessons that have no
/// files.
package final class Course: Sendable {
  package typealias Outline = (
    needs: [CourseItem], minutes: Int?, summary: Text?, parts: [LessonPart],
    subjects: LessonSubjects
  )

  package let title: Text
  package let items: [CourseItem]
  /// The first is the default.
  package let tracks: [Track]
  /// True for lesson folders without a `course.yaml`.
  package let isStandalone: Bool
  package let files: LessonFiles

  package init(_ files: LessonFiles) throws(LessonProblem) {
    self.files = files
    isStandalone = !files.standaloneFolders.isEmpty
    if isStandalone {
      title = Text("Lessons", "课程列表")
      items = try Self.standaloneItems(files)
      tracks = []
      return
    }
    let root = try DataFile("course.yaml", in: files).root
      .only(
        "format", "title", "lessons", "tracks", "kubernetes", "hostedDNS", "guards", "unusedFiles")
    try root.checkFormat()
    _ = (try root.release(), try root["hostedDNS"]?.flag(), try root["guards"]?.flag())
    _ = try root["unusedFiles"]?.lines()
    title = try root.required("title").bothLanguages()
    var items: [CourseItem] = []
    for entry in try root.required("lessons").list() {
      let item = try CourseItem(entry)
      if items.contains(where: { $0.id == item.id || $0.folder == item.folder }) {
        try entry.report("\(item.id): duplicate lesson ID or folder")
      }
      items.append(item)
    }
    self.items = items
    tracks = try Track.list(root["tracks"], among: items)
  }

  private static func standaloneItems(_ files: LessonFiles) throws(LessonProblem) -> [CourseItem] {
    var items: [CourseItem] = []
    for (number, folder) in zip(1..., files.standaloneFolders) {
      if let scenario = files.scenarios[folder] {
        items.append(scenario)
        continue
      }
      let header = try files.recovering { () throws(LessonProblem) -> (Entry, String, Text) in
        let root = try DataFile(folder + "/lesson.yaml", in: files).root
        try root.checkFormat()
        let entry = try root.required("id")
        return (entry, try entry.identifier(), try root.required("title").bothLanguages())
      }
      guard let (entry, id, title) = header, files.log?.hasProblem(in: entry) != true else {
        let id: String = files.standaloneFolders.count == 1 ? "lesson" : "lesson-\(number)"
        items.append(
          CourseItem(id: id, folder: folder, title: .none, isPresent: true, hasID: false))
        continue
      }
      if let other = items.first(where: { $0.id == id }) {
        throw entry.problem(
          "duplicate lesson ID \(id), also used by \(files.location(of: other.folder))")
      }
      items.append(CourseItem(id: id, folder: folder, title: title, isPresent: true))
    }
    return items
  }

  /// The lessons that exist, without the planned ones.
  package var present: [CourseItem] { items.filter(\.isPresent) }

  /// Finds a lesson by its ID, folder or number, or by a unique prefix of its ID or folder.
  package func find(_ text: String) -> CourseItem? {
    if let exact = items.first(where: { $0.id == text }) { return exact }
    if let exact = items.first(where: { $0.folder == text }) { return exact }
    if let number = Int(text) {
      return items.first { Int($0.folder.prefix { $0 != "-" }) == number }
    }
    let close = items.filter { $0.id.hasPrefix(text) || $0.folder.hasPrefix(text) }
    return close.count == 1 && !text.isEmpty ? close[0] : nil
  }

  /// The track with an ID, or else the default one.
  package func track(_ id: String?) -> Track {
    tracks.first { $0.id == id } ?? tracks.first ?? core
  }

  package var core: Track {
    Track(id: "", title: Text("Core track", "核心课程"), lessons: present.filter(\.isCore))
  }

  /// The next lesson that has not been passed, from the track until it is complete.
  /// Lessons before the first passed one were skipped on purpose, so they come last.
  package func next(on track: Track, passed: [String], excluding current: String? = nil)
    -> CourseItem?
  {
    let isOpen = { (item: CourseItem) in !passed.contains(item.id) && item.id != current }
    let path: [CourseItem] =
      track.lessons.contains(where: isOpen) ? track.lessons : lessons(off: track)
    let first: Int = path.firstIndex { passed.contains($0.id) } ?? 0
    return path[first...].first(where: isOpen) ?? path.first(where: isOpen)
  }

  package func lessons(off track: Track) -> [CourseItem] { present.filter { !track.has($0.id) } }

  /// Reads what lists of lessons show, without decoding the steps. Empty if `lesson.yaml` is
  /// invalid.
  package func outline(of item: CourseItem) -> Outline {
    let root: Entry? = try? DataFile(item.folder + "/lesson.yaml", in: files).root
    let ids: [String]? = try? root?["needs"]?.lines()
    let parts: [LessonPart]? = root.flatMap { try? LessonPart.list(in: $0) }
    return (
      present.filter { ids?.contains($0.id) == true }, parts?.reduce(0) { $0 + $1.minutes },
      try? root?["summary"]?.bothLanguages(), parts ?? [], LessonSubjects(root?.value ?? .null)
    )
  }

  package func lesson(_ item: CourseItem, _ files: LessonFiles) throws(LessonProblem) -> Lesson {
    let lesson = try Lesson(folder: item.folder, in: files)
    if lesson.id != item.id, item.hasID {
      try lesson.definition.required("id").report(
        "\(lesson.id) does not match the ID \(item.id) in course.yaml")
    }
    return lesson
  }
}

extension Lesson {
  /// The lesson's entry in `lessons --json`.
  package var listEntry: Value {
    [
      "id": .string(id),
      "title": ["en": .string(title.english), "zh-Hans": .string(title.chinese)],
      "summary": summary.map { ["en": .string($0.english), "zh-Hans": .string($0.chinese)] }
        ?? .null,
      "steps": .int(Int64(steps.count)),
      "tasks": .int(Int64(steps.count { $0.kind == .task })),
      "questions": .int(Int64(steps.count { $0.kind == .predict || $0.kind == .question })),
      "walks": .int(Int64(steps.count { $0.kind == .walk })),
      "minutes": .int(Int64(minutes)),
      "needs": .array(needs.map { .string($0) }),
      "parts": .array(parts.map(\.json)),
    ]
  }
}
