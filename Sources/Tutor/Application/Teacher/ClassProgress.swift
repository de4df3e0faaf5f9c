import Console
import Lessons
import Platform
import Resources
import Transcripts
import Tree

/// Each student's latest attempt at one assignment. It only reads `data/`, and parses a transcript
/// again only when its size or modification time changes.
@MainActor
final class ClassProgress {
  struct Student {
    let id: String
    /// The number of the latest attempt; 0 before the first.
    var number: Int = 0
    var path: String?
    /// Nil also if the transcript is damaged.
    var attempt: RecordedAttempt?
  }

  let factory: SessionFactory
  let work: AssignmentFile.Work
  private(set) var outline = StepOutline()
  private let data: String
  private var cache: [String: (stamp: [Int], attempt: RecordedAttempt?)] = [:]
  private var weights: [String: Int] = [:]

  init(data: String, _ assignment: AssignmentFolder.Assignment) {
    (self.data, factory, work) = (data, assignment.factory, assignment.file.work)
  }

  /// Everyone who has signed in, by ID.
  func students(of file: AssignmentFile) -> [Student] {
    (Disk.list(data) ?? []).compactMap { name in
      let state: String = "\(data)/\(name)/kubestep"
      guard Disk.isFolder(state) else { return nil }
      let files: [(path: String, rank: (Int, Int))] = (Disk.list(state + "/progress") ?? [])
        .flatMap { learner in
          let progress = ProgressFiles(in: "\(state)/progress/\(learner)", assignment: file)
          return progress.names(file.mode).map {
            let path: String = progress.folder + "/" + $0.name
            return (path, ($0.number, (try? FileStatus(of: path).size) ?? 0))
          }
        }
      // A full disk leaves an empty file.
      guard let last = files.filter({ $0.rank.1 > 0 }).max(by: { $0.rank < $1.rank }) else {
        return Student(id: Self.decoded(name))
      }
      let attempt: RecordedAttempt? = attempt(at: last.path)
      return Student(
        id: attempt?.transcript.start?.learner ?? Self.decoded(name), number: last.rank.0,
        path: last.path, attempt: attempt)
    }
  }

  /// The hub percent-encodes a user's name to name the folder.
  private static func decoded(_ name: String) -> String {
    let parts: [Substring] = name.split(separator: "%", omittingEmptySubsequences: false)
    let rest: [UInt8] = parts.dropFirst().flatMap { part in
      UInt8(part.prefix(2), radix: 16).map { [$0] + part.dropFirst(2).utf8 } ?? [37] + part.utf8
    }
    return String(decoding: Array(parts[0].utf8) + rest, as: UTF8.self)
  }

  private func attempt(at path: String) -> RecordedAttempt? {
    let stamp: [Int] = (try? FileStatus(of: path)).map { [$0.size, $0.modified] } ?? []
    if let known = cache[path], known.stamp == stamp { return known.attempt }
    // A file that is being written keeps its earlier state until the next poll.
    var attempt: RecordedAttempt? = cache[path]?.attempt
    if let text = Disk.read(path).text,
      let transcript = try? Transcript(parsing: text, isBrief: true), let start = transcript.start
    {
      attempt = RecordedAttempt(
        transcript, items: items(of: start), lessons: factory.lessons(of: transcript)
      ) {
        wording(of: $1, at: $0, start)
      }
    }
    cache[path] = (stamp, attempt)
    return attempt
  }

  /// The items of an attempt before its first input. This also collects their titles.
  private func items(of start: SessionStart) -> [ScoredItem] {
    let classroom: LoadedCourse? = try? factory.classroom()
    guard start.kind != "lesson" else {
      guard let lesson = try? classroom?.lesson(start.lesson) else { return [] }
      if outline.titles.isEmpty { outline.addTitles(of: lesson) }
      return lesson.steps.filter { start.provenance.steps.contains($0.id) }.map {
        ScoredItem(id: $0.id, kind: $0.kind.rawValue, maximum: $0.points * 1_000)
      }
    }
    let practice: Practice? = try? classroom?.practice(for: start.kind)
    let isExam: Bool = start.kind == "exam"
    for id in start.chosen where weights[id] == nil {
      let task: ExamTask? = practice?.task(id).flatMap { try? ExamTask($0, seed: start.seed) }
      weights[id] = task?.weight ?? 1
      outline.titles[id] = isExam ? task?.title : question(id, start)?.ask.firstParagraph
    }
    return start.chosen.map {
      ScoredItem(id: $0, kind: isExam ? "task" : "question", maximum: (weights[$0] ?? 1) * 1_000)
    }
  }

  private func question(_ id: String, _ start: SessionStart) -> QuizQuestion? {
    (try? factory.classroom().practice(for: "quiz"))?.question(id).flatMap {
      try? QuizQuestion($0, seed: start.seed)
    }
  }

  /// Each student sees a quiz's choices in another order, so their letters are replaced by their text.
  private func wording(of answer: String, at id: String, _ start: SessionStart) -> Text {
    guard start.kind == "quiz", let options = question(id, start)?.options, !options.isEmpty else {
      return Text(answer, answer)
    }
    var texts: [Text] = answer.split(whereSeparator: ", ".contains).map { word in
      options.indices.first { AnswerReader.letter(at: $0) == word }
        .flatMap { options[$0].firstParagraph } ?? Text(String(word), String(word))
    }
    if question(id, start)?.form == "choices" { texts.sort { $0.english < $1.english } }
    return Text(
      texts.map(\.english).joined(separator: " / "), texts.map(\.chinese).joined(separator: " / "))
  }
}
