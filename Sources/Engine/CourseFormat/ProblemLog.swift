import Messages
import Synchronization
import Tree

/// Collects the problems in a course's files, so that `kubestep check` can report all of them in
/// one run.
///
/// With a log, an `Entry` of the wrong type records its problem and reads as a placeholder, and a
/// list omits the items that cannot be read. The decoded result is good only for finding more
/// problems.
package final class ProblemLog: Sendable {
  /// A path or a pattern that can never match. It does not keep a file from being read.
  package struct PathMistake: Hashable, Sendable {
    fileprivate let place: LessonProblem
    fileprivate let text: Text

    package func problem(in language: Language) -> LessonProblem {
      var problem: LessonProblem = place
      problem.message += text[language]
      return problem
    }
  }

  private struct State {
    var pathMistakes: [PathMistake] = []
    var problems: [LessonProblem] = []
    var warnings: [LessonProblem] = []
    var known: Set<LessonProblem> = []
    /// The `[file, path]` of each entry whose further problems would only be consequences of a
    /// recorded one.
    var explained: Set<[String]> = []
    /// The `[file, path]` of each entry that has a problem or contains one.
    var damaged: Set<[String]> = []
  }

  private let state = Mutex<State>(State())

  /// The problems by file and line.
  package var problems: [LessonProblem] {
    state.withLock { $0.problems }.sorted {
      $0.file == $1.file ? $0.line ?? 0 < $1.line ?? 0 : $0.file.precedes($1.file)
    }
  }

  package var warnings: [LessonProblem] { state.withLock { $0.warnings } }

  package var pathMistakes: [PathMistake] { state.withLock { $0.pathMistakes } }

  package func add(pathMistake text: Text, at entry: Entry) {
    let mistake = PathMistake(place: entry.problem(""), text: text)
    state.withLock { if !$0.pathMistakes.contains(mistake) { $0.pathMistakes.append(mistake) } }
  }

  package func warn(_ warning: LessonProblem) {
    state.withLock { if $0.known.insert(warning).inserted { $0.warnings.append(warning) } }
  }

  package func add(_ problem: LessonProblem) {
    guard !problem.isFollowUp else { return }
    state.withLock { if $0.known.insert(problem).inserted { $0.problems.append(problem) } }
  }

  /// - Parameter leavesGap: true if the enclosing mapping is now incomplete, so that its own
  ///   problems are suppressed as consequences.
  func add(_ problem: LessonProblem, at entry: Entry, leavesGap: Bool) {
    add(problem)
    let file: String = entry.file.location
    let path: String = entry.path
    state.withLock { state in
      state.explained.insert([file, path])
      if leavesGap {
        let parent = String(path[..<(path.lastIndex(of: ".") ?? path.startIndex)])
        state.explained.insert([file, parent])
      }
      state.damaged.insert([file, path])
      for end in path.indices where path[end] == "." || path[end] == "[" {
        state.damaged.insert([file, String(path[..<end])])
      }
    }
  }

  /// True if a recorded problem already accounts for any further problem with this entry.
  func explains(_ entry: Entry) -> Bool {
    state.withLock { $0.explained.contains([entry.file.location, entry.path]) }
  }

  package func hasProblem(in entry: Entry) -> Bool {
    state.withLock { $0.damaged.contains([entry.file.location, entry.path]) }
  }
}

extension LessonFiles {
  /// The same files, with problems going to a new log.
  package var collectingProblems: LessonFiles {
    var files: LessonFiles = self
    files.log = ProblemLog()
    return files
  }

  /// Records a problem, or throws it if there is no log.
  package func report(_ problem: LessonProblem) throws(LessonProblem) {
    guard let log else { throw problem }
    log.add(problem)
  }

  /// The result of `read`; nil if its problem went to the log.
  package func recovering<Result>(_ read: () throws(LessonProblem) -> Result) throws(LessonProblem)
    -> Result?
  {
    do { return try read() } catch {
      try report(error)
      return nil
    }
  }
}

extension Entry {
  /// Records a problem of this entry, or throws it if there is no log.
  package func report(_ problem: LessonProblem, leavesGap: Bool = false) throws(LessonProblem) {
    guard let log = file.log else { throw problem }
    log.add(problem, at: self, leavesGap: leavesGap)
  }

  package func report(_ message: String) throws(LessonProblem) { try report(problem(message)) }

  /// The result of `read`; nil if its problem went to the log.
  package func recovering<Result>(_ read: () throws(LessonProblem) -> Result) throws(LessonProblem)
    -> Result?
  {
    do { return try read() } catch {
      try report(error, leavesGap: true)
      return nil
    }
  }

  /// True if what was read from this entry may not be what its author meant.
  package var isDamaged: Bool { file.log?.hasProblem(in: self) == true || isAmbiguous }

  /// True if a part of this entry is on a line with ambiguous YAML.
  package var isAmbiguous: Bool {
    guard !file.ambiguousLines.isEmpty else { return false }
    return file.ambiguousLines.contains(line ?? 0) || children.contains(where: \.isAmbiguous)
  }
}

extension [Entry] {
  /// `map` that leaves out the items whose problems went to the log.
  package func mapping<Result>(
    _ transform: (Entry) throws(LessonProblem) -> Result
  ) throws(LessonProblem) -> [Result] {
    var results: [Result] = []
    for entry in self {
      let result: Result? = try entry.recovering { () throws(LessonProblem) in try transform(entry)
      }
      if let result { results.append(result) }
    }
    return results
  }
}
