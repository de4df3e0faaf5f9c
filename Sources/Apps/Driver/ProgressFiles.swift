import AppSupport
import Assignments
import Hashing
import LessonContent
import Messages
import Platform
import Scoring
import Simulation
import Terminal
import TranscriptFormat
import Tree

/// A learner's progress: a recording for each attempt at a lesson, in the state folder.
///
/// `selectors.2.cast` is the second attempt at the lesson `selectors`, and `selectors.2.1.cast` is
/// the same attempt continued in another window. Other kinds of session use their kind, such as
/// `exam`, in place of the lesson's ID. An empty `exam.2.cast.abandoned` marks an abandoned attempt.
package struct ProgressFiles {
  /// One recording.
  package struct Attempt {
    let path: String
    package var number: Int
    package let text: String
    package let transcript: Transcript
    /// The file's modification time, in Unix seconds.
    let modificationTime: Int
    /// False for a `--record` file that the state folder has no copy of.
    var isSaved: Bool = true
    /// For a `--record` file that continues a saved attempt: the saved file, and the length in
    /// bytes of their common prefix.
    var savedPart: (path: String, length: Int)?

    package var isUntouched: Bool { transcript.lines.isEmpty }
    package var isComplete: Bool { transcript.lines.last?.record.isComplete ?? false }
    package var hasPassed: Bool { progress.state == .passed }
    /// True for unfinished practice that the learner has replaced by starting over.
    var isAbandoned: Bool { Disk.isRegularFile(path + ".abandoned") }
    func abandon() { _ = Disk.put(path + ".abandoned", []) }
    /// True while a session holds the file's lock.
    package var isInUse: Bool { (try? FileDescriptor.open(path))?.lock() == false }
    /// The time of the last input, in Unix seconds.
    var date: Int64 { transcript.lines.last.map(transcript.date) ?? transcript.startDate }

    /// The state and the score. A pass stays when the lesson gains steps later.
    package var progress: CourseList.Progress {
      let settings =
        transcript.lines.compactMap(\.record.settings).last ?? transcript.start?.settings
      let parts: [CourseList.Progress] = transcript.parts.map { part in
        // Steps done in another version of the lesson are left out.
        let items: [ScoredItem] = transcript.items(in: part).filter { $0.outcome != .earlier }
        let points: Int = items.reduce(0) { $0 +| $1.score }
        let possible: Int = items.reduce(0) { $0 +| $1.maximum }
        let lines: ArraySlice<Transcript.Line> = transcript.lines[part.range]
        let hasPassed: Bool =
          lines.contains(where: \.record.isFinished)
          && (settings?.passMark ?? .lesson).isReached(by: points, of: possible)
        let state: CourseList.Progress.State =
          if hasPassed { .passed } else if isComplete { .notPassed } else { .started }
        // Items are scored in thousandths of a point.
        return CourseList.Progress(state, score: (points / 1_000, possible / 1_000))
      }
      return parts.last { $0.state == .passed } ?? parts.last ?? CourseList.Progress(.started)
    }
    /// The sort key for choosing an attempt to resume: its number, finished items and inputs.
    fileprivate var extent: (Int, Int, Int) {
      (number, transcript.items.count { $0.outcome != .open }, transcript.lines.count)
    }
  }

  /// The learner's progress over all lessons.
  package struct Overview {
    package var completed: [String] = []
    /// The lessons that are over and not passed.
    var notPassed: [String] = []
    /// The unfinished lesson that was worked on most recently.
    var last: String?
    /// By lesson ID: the best finished attempt, or else the one in progress.
    package var progress: [String: CourseList.Progress] = [:]
    /// By lesson ID: the attempt that would be resumed.
    var latest: [String: Attempt] = [:]
  }

  package let folder: String

  init(folder: String) { self.folder = folder }

  /// - Parameter learner: the learner's ID, or nil for this machine's default learner.
  package init(learner: String? = nil) {
    // Percent-encode everything but ASCII letters, digits, `-` and `_`, to get a safe file name.
    let safe = (learner ?? "learner").utf8.map { byte -> String in
      let isPlain =
        (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
        || byte == 45 || byte == 95
      return isPlain ? String(UnicodeScalar(byte)) : "%" + String(byte, radix: 16)
    }.joined()
    folder = Disk.stateFolder + "/progress/" + (safe.isEmpty ? "learner" : safe)
  }

  /// The attempts at one assignment, which are kept apart from practice.
  package init(learner: String, assignment: AssignmentFile) {
    let parent: String = ProgressFiles(learner: AssignmentFile.normalized(learner: learner)).folder
    self.init(in: parent, assignment: assignment)
  }

  /// An assignment's folder is named by a hash of its ID and its work. An exam keeps its folder
  /// when its time limit is raised, so the folders for all lower limits are candidates too.
  ///
  /// - Parameter parent: a learner's progress folder.
  package init(in parent: String, assignment: AssignmentFile) {
    let candidates: [[String]]
    switch assignment.work {
    case .lesson(let id): candidates = [[id]]
    case .quiz(let topics, let count): candidates = [topics + ["\(count)"]]
    case .exam(let topics, let tasks, let minutes):
      // 0 stands for the default limit.
      let defaultLimit: Int = tasks * PracticeDefaults.minutesPerTask
      let lowerLimits: [Int] = (1...(minutes ?? defaultLimit)).reversed().flatMap {
        $0 == defaultLimit ? [0, $0] : [$0]
      }
      candidates = ([minutes ?? 0] + lowerLimits).map { topics + ["\(tasks)", "\($0)"] }
    }
    let name = { (work: [String]) -> String in
      "assignment-" + SHA256.hex(of: ([assignment.id] + work).joined(separator: "\n")).prefix(12)
    }
    let present: [String] = Disk.list(parent) ?? []
    folder = parent + "/" + name(candidates.first { present.contains(name($0)) } ?? candidates[0])
  }

  // MARK: Names

  /// Returns the file names of a lesson's transcripts, with their attempt numbers.
  func names(_ lesson: String) -> [(name: String, number: Int)] {
    (Disk.list(folder) ?? []).compactMap { name in
      let parts = name.split(separator: ".")
      guard (3...4).contains(parts.count), parts[0] == lesson, parts.last == "cast",
        let number = Int(parts[1]), number < .max
      else { return nil }
      return (name, number)
    }
  }

  /// Creates the file for a new attempt, or for another recording of `attempt`. On failure, warns
  /// and returns an in-memory placeholder.
  func newFile(_ lesson: String, attempt: Int? = nil, _ language: Language) -> TranscriptFile {
    if let problem = Disk.makeFolder(folder) { return unavailableFile(problem, language) }
    let number = attempt ?? (names(lesson).map(\.number).max() ?? 0) + 1
    do {
      // Another process may have this name already, or create it concurrently.
      var copy: Int = 0
      while true {
        let name = "\(lesson).\(number)" + (copy > 0 ? ".\(copy)" : "") + ".cast"
        if let file = try TranscriptFile.new(folder + "/" + name) { return file }
        copy += 1
      }
    } catch {
      return unavailableFile(error.text, language)
    }
  }

  /// Warns that progress cannot be saved, and returns an in-memory placeholder for the file.
  func unavailableFile(_ reason: Text, _ language: Language) -> TranscriptFile {
    Output.message(
      Text(
        "kubestep: progress cannot be saved in \(folder): \(reason.english). Set XDG_STATE_HOME to use another folder.\n",
        "kubestep：无法将进度保存到 \(folder)：\(reason.chinese)。可以用 XDG_STATE_HOME 指定其他位置。\n")[language])
    return TranscriptFile.unavailable(folder, reason)
  }

  // MARK: Reading

  /// Returns the lesson's attempts that have input, starting with the one to resume.
  ///
  /// - Parameter isBrief: true to skip the recorded output and digests, which is much faster.
  package func attempts(_ lesson: String, _ language: Language, isBrief: Bool = false) -> [Attempt]
  {
    names(lesson).compactMap { read(folder + "/" + $0, $1, isBrief: isBrief) }
      .filter { !$0.isUntouched }
      .sorted {
        $0.extent == $1.extent ? $0.modificationTime > $1.modificationTime : $0.extent > $1.extent
      }
  }

  /// The first of `attempts`, even if it is empty, without reading the earlier ones.
  package func latestAttempt(_ lesson: String) -> Attempt? {
    let names: [(name: String, number: Int)] = names(lesson)
    return Set(names.map(\.number)).sorted(by: >).lazy.compactMap { number in
      names.filter { $0.number == number }
        .compactMap { read(folder + "/" + $0.name, number, isBrief: false) }
        .max {
          $0.extent == $1.extent ? $0.modificationTime < $1.modificationTime : $0.extent < $1.extent
        }
    }.first { _ in true }
  }

  /// Reads an attempt. A file that is no transcript is renamed, with a warning.
  private func read(_ path: String, _ number: Int, isBrief: Bool) -> Attempt? {
    // A full disk leaves an empty file.
    guard let text = Self.text(at: path), !text.isEmpty else { return nil }
    do throws(TranscriptError) {
      return try Attempt(path: path, number: number, text: text, isBrief: isBrief)
    } catch {
      UnusableProgress.report(path, error.message, keptAs: Disk.setAside(path))
      return nil
    }
  }

  /// Reports a file that exists but cannot be read. It keeps its name, because the cause may pass.
  private static func text(at path: String) -> String? {
    do { return try Disk.transcript(at: path) } catch {
      if ![.notFound, .notDirectory].contains(error) { UnusableProgress.report(path, error.text) }
      return nil
    }
  }

  /// The folders of the learner's assignments, which are saved under the learner's ID in lowercase.
  var assignments: [ProgressFiles] {
    let name: String = (folder.split(separator: "/").last ?? "").lowercased()
    var seen: Set<String> = []
    return [Disk.folder(of: folder) + "/" + name, folder].flatMap { parent -> [ProgressFiles] in
      (Disk.list(parent) ?? []).filter { $0.hasPrefix("assignment-") && seen.insert($0).inserted }
        .map { ProgressFiles(folder: parent + "/" + $0) }
    }
  }

  /// The practice or assigned attempt with the latest input, or else the latest one in study mode.
  static func latestRun(of lesson: String, in course: Course, learner: String?) -> Attempt? {
    let files = ProgressFiles(learner: learner, course: course)
    let language: Language = CLIMessages.language
    var runs: [Attempt] = ProgressFiles(learner: learner)
      .assignments.flatMap { $0.attempts("lesson", language, isBrief: true) }
      .filter { $0.transcript.start?.lesson == lesson }
      .filter { ($0.transcript.start?.setup["standalone"] == true) == course.isStandalone }
    runs += files.attempts(lesson, language, isBrief: true)
    if runs.isEmpty {
      runs = (Disk.list(files.folder) ?? []).filter { $0.hasPrefix(lesson + "@") }
        .flatMap { name in
          files.attempts(String(name.prefix { $0 != "." }), language, isBrief: true)
        }
    }
    return runs.max { ($0.date, $0.number) < ($1.date, $1.number) }
  }

  func overview(_ lessons: [String], _ language: Language) -> Overview {
    var overview = Overview()
    var lastChange: Int = .min
    let assigned: [Attempt] = assignments.flatMap { $0.attempts("lesson", language, isBrief: true) }
      .filter { $0.hasPassed && $0.transcript.start?.setup["standalone"] != true }
    for lesson in lessons {
      let attempts: [Attempt] = attempts(lesson, language, isBrief: true)
      let results: [CourseList.Progress] =
        (attempts + assigned.filter { $0.transcript.start?.lesson == lesson }).map(\.progress)
      let best = { (state: CourseList.Progress.State) in
        results.filter { $0.state == state }.max { $0.score?.points ?? 0 < $1.score?.points ?? 0 }
      }
      let earlier = legacyProgress(lesson).map {
        CourseList.Progress($0.isComplete ? .passed : .started)
      }
      let progress: CourseList.Progress? =
        best(.passed) ?? (earlier?.state == .passed ? earlier : nil) ?? best(.notPassed)
        ?? results.first ?? earlier
      overview.progress[lesson] = progress
      overview.latest[lesson] = attempts.first
      if progress?.state == .passed { overview.completed.append(lesson) }
      if progress?.state == .notPassed { overview.notPassed.append(lesson) }
      guard let first = attempts.first, !first.isComplete, !first.hasPassed else { continue }
      if lastChange < first.modificationTime {
        overview.last = lesson
        lastChange = first.modificationTime
      }
    }
    return overview
  }

  /// Reads a lesson's progress in the format of release 0.2, which has results but no inputs.
  func legacyProgress(_ lesson: String) -> (isComplete: Bool, items: [ScoredItem])? {
    let path: String = folder + "/" + lesson + ".json"
    guard let text = Self.text(at: path) else { return nil }
    if let progress = Format1.progress(text) { return progress }
    UnusableProgress.report(path, Text("the file is damaged", "文件已损坏"))
    return nil
  }
}

extension ProgressFiles {
  /// Standalone lessons keep their progress apart, because their IDs may be those of a course.
  package init(learner: String?, course: Course) {
    folder = ProgressFiles(learner: learner).folder + (course.isStandalone ? "/standalone" : "")
  }
}
