import AppSupport
import CourseFormat
import DiskReading
import LessonContent
import Messages
import Platform
import PracticeSessions
import Scoring
import TranscriptFormat
import Tree

/// A learner's results and what to do next, for `kubestep progress`, the prompt and the course page.
package struct ProgressReport {
  package let loaded: LoadedCourse
  let learner: String?
  package let language: Language
  package let overview: ProgressFiles.Overview
  package let exams: [ExamResult]
  /// The chosen track, or else that of the last exam that has one, or else the default.
  package let track: Track
  /// The options, such as `--learner`, that each suggested command needs for this learner and
  /// course.
  package var options: [String]
  /// The questions and tasks that an assignment excludes from practice, and so from the advice.
  package var closed: (questions: Set<String>, tasks: Set<String>) = ([], [])
  package var course: Course { loaded.course }

  /// - Parameter choice: the ID of a track to follow from now on.
  package init(
    _ factory: SessionFactory, _ learner: String?, _ language: Language, choice: String? = nil
  )
    throws
  {
    loaded = try factory.loadedCourse()
    options = factory.options(for: learner ?? "")
    self.learner = learner
    self.language = language
    let course = loaded.course
    let tracks = loaded.course.tracks.map(\.id)
    let files = ProgressFiles(learner: learner, course: course)
    if let id = choice?.lowercased() {
      if tracks.isEmpty { throw ExitError(Text("this course has no tracks", "此课程没有学习路线")) }
      if !tracks.contains(id) { throw ExitError(unknown: Text("track", "路线"), id, choices: tracks) }
      Disk.makeFolder(files.folder)
      try Disk.at(files.folder) { try AtomicFile.write(id, to: files.folder + "/track") }
    }
    overview = files.overview(course.present.map(\.id), language)
    exams = ProgressFiles(learner: learner).exams(of: course, language)
    let ids: [String?] = exams.map(\.curriculum) + [Disk.read(files.folder + "/track").text]
    track = course.track(ids.compactMap(\.?.trimmed).last(where: tracks.contains))
  }

  /// Copies the completed lessons and the track into a session's settings, so that the lesson's
  /// ending can suggest the next one.
  package func inform(_ settings: inout SessionSettings) {
    settings.completed = overview.completed
    settings.track = track.id == course.track(nil).id ? nil : track.id
  }

  /// The output of `progress --json`, from which the text and the page are made.
  package var tree: Value {
    let missed: [Miss] = missed
    return [
      "lessons": .array(course.present.compactMap(row)), "exams": .array(exams.map(row)),
      "domains": .array(curricula.flatMap { exam in exam.domains.map { row($0, of: exam) } }),
      "missed": .array(missed.map(summary)), "next": .array(next(missed)),
      "tracks": .array(course.tracks.map(row)),
    ]
  }

  private func summary(of miss: Miss) -> Value {
    var row: Value = miss.task.summary
    row["study"] = miss.links.tree
    return row
  }

  private func row(_ candidate: Track) -> Value {
    [
      "id": .string(candidate.id), "title": .string(candidate.title[language]),
      "on": .bool(candidate.id == track.id),
    ]
  }

  private func row(_ item: CourseItem) -> Value? {
    guard var row = overview.progress[item.id]?.tree else { return nil }
    row["id"] = .string(item.id)
    row["title"] = .string(item.title[language])
    guard let (part, count) = part(of: item.id) else { return row }
    row["part"] = .int(Int64(part))
    row["parts"] = .int(Int64(count))
    return row
  }

  /// The part that an unfinished attempt has reached, from 1; nil if the lesson has only one.
  func part(of id: String) -> (number: Int, count: Int)? {
    guard let attempt = overview.latest[id], !attempt.isComplete, !attempt.hasPassed,
      let lesson = try? loaded.lesson(id), lesson.parts.count > 1
    else { return nil }
    let done: [String] = attempt.transcript.items.filter { $0.outcome != .open }.map(\.id)
    let step: Int = (done.compactMap(lesson.index).max() ?? -1) + 1
    return (lesson.part(ofStep: step) + 1, lesson.parts.count)
  }

  private func row(_ exam: ExamResult) -> Value {
    let count: Int = exam.items.count
    let size: String = count == 1 ? exam.items[0].id : tr("\(count) tasks", "\(count) 题")
    let names: [String] = [exam.start.assignment, exam.curriculum?.uppercased() ?? "", size]
    return [
      "title": .string(names.filter { !$0.isEmpty }.joined(separator: " · ")),
      "date": day(exam.date), "percent": .int(exam.items.percent), "passed": .bool(exam.hasPassed),
      "assignment": .string(exam.start.assignment),
      "tasks": .array(exam.items.map { ["id": .string($0.id), "percent": .int([$0].percent)] }),
    ]
  }

  /// The course's exam tasks. Their files are slow to read, so this is nil unless the learner has
  /// taken an exam or the track ends in one.
  var practice: Practice? {
    exams.isEmpty && track.goal != .exam ? nil : try? loaded.practice(for: .exam)
  }

  /// The curricula to report on: those that the track or an exam names, or else the one that
  /// contains the most attempted tasks.
  private var curricula: [Curriculum] {
    let all = practice?.exams ?? []
    let names = exams.map(\.curriculum) + [track.id]
    let tried = { (exam: Curriculum) in exams.latest.keys.compactMap(exam.domain).count }
    let named: [Curriculum] = all.filter { names.contains($0.id) }
    return named.isEmpty ? Array(all.sorted { tried($0) > tried($1) }.prefix(1)) : named
  }

  private func row(_ domain: Curriculum.Domain, of curriculum: Curriculum) -> Value {
    let tasks = Set(domain.competencies.flatMap(\.tasks))
    let latest = exams.latest
    let tried: [ScoredItem] = tasks.compactMap { latest[$0] }
    let history: [Value] = exams.compactMap { exam in
      let items: [ScoredItem] = exam.items.filter { tasks.contains($0.id) }
      return items.isEmpty ? nil : ["date": day(exam.date), "percent": .int(items.percent)]
    }
    return [
      "exam": .string(curriculum.id), "id": .string(domain.id), "history": .array(history),
      "name": .string(domain.name[language]), "tried": .int(Int64(tried.count)),
      "percent": tried.isEmpty ? .null : .int(tried.percent), "tasks": .int(Int64(tasks.count)),
      "untried": .array(tasks.filter { latest[$0] == nil }.sorted().map(Value.string)),
    ]
  }

  /// The date in the learner's time zone.
  private func day(_ time: Int64) -> Value {
    let date = CivilTime(unixSeconds: time + Int64(SystemTimeZone.local.utcOffset(at: time)))
    return .string(
      [date.year, date.month, date.day].map(CivilTime.twoDigits).joined(separator: "-"))
  }

  /// Selects the text in the report's language.
  func tr(_ english: String, _ chinese: String) -> String { Text(english, chinese)[language] }
}
