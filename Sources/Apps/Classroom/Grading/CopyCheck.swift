import Grades
import Messages

/// Compares the submissions of a class with each other, and flags possible copies.
struct CopyCheck {
  /// A fingerprint. Submissions with an equal key are duplicates.
  private enum Key: Hashable {
    case recording(String)
    case mistakes(String)
    case learnerAndWork(String)
  }

  /// The submissions that share a key.
  private struct Group {
    let first: Int
    /// The first entry that is unrelated to `first`; see `areUnrelated`.
    var firstOther: Int?
    var count: Int = 1
  }

  private struct Entry {
    let file: String
    let learner: String
    let keys: [Key]
    let owner: Int
    let work: String
    /// The entry's index in the `SimilarRuns` of its work.
    let run: Int
  }

  private var entries: [Entry] = []
  private var groups: [Key: Group] = [:]
  private var nearCopies = NearCopyIndex()
  private var runs: [String: SimilarRuns] = [:]
  /// By work: the index in `entries` of each run.
  private var positions: [String: [Int]] = [:]

  /// - Parameters:
  ///   - author: the canonical form of the learner ID in the transcript.
  ///   - owner: a number shared by all files that count for one student.
  mutating func add(_ grade: Grade, author: String, owner: Int) {
    let work: String = grade.kindName + " " + grade.lesson
    let keys: [Key] = Self.keys(of: grade, author: author)
    nearCopies.add(grade.inputs, student: author, work: work)
    positions[work, default: []].append(entries.count)
    let run: Int = runs[work, default: SimilarRuns()].add(grade.inputs, student: author)
    entries.append(
      Entry(
        file: grade.file, learner: grade.learner, keys: keys, owner: owner,
        work: work, run: run))
    let position: Int = entries.count - 1
    for key in keys {
      guard var group = groups[key] else {
        groups[key] = Group(first: position)
        continue
      }
      group.count += 1
      if group.firstOther == nil, areUnrelated(group.first, position) {
        group.firstOther = position
      }
      groups[key] = group
    }
  }

  /// A student's own attempts are not copies of each other.
  private func areUnrelated(_ left: Int, _ right: Int) -> Bool {
    entries[left].owner != entries[right].owner
  }

  /// The flags of the submission that was added at a position, and the submission that it most
  /// resembles.
  func findings(at position: Int) -> (flags: [GradeFlag], resemblance: Grade.Resemblance?) {
    let entry: Entry = entries[position]
    var flags: [GradeFlag] = []
    var named: Set<Text> = []
    var source: Int?
    for key in entry.keys {
      guard let group = groups[key] else { continue }
      let isUnrelated: Bool = areUnrelated(group.first, position)
      guard let other = isUnrelated ? group.first : group.firstOther else { continue }
      let file: String = entries[other].file
      let others: Text =
        group.count > 2
        ? Text("\(file) and \(group.count - 2) more", "\(file) 等 \(group.count - 1) 个文件")
        : Text(file, file)
      guard named.insert(others).inserted else { continue }
      flags.append(GradeFlag(.duplicate, Self.message(key, others, learner: entry.learner)))
      if case .learnerAndWork = key { continue }
      source = source ?? other
    }
    if flags.isEmpty, let (other, evidence) = nearCopies.match(at: position) {
      let file: String = entries[other].file
      flags = [GradeFlag(.similar, evidence.message(source: Text(file, " \(file) ")))]
      source = other
    }
    source = source ?? runs[entry.work]?.match(at: entry.run).flatMap { positions[entry.work]?[$0] }
    guard let other = source.map({ entries[$0] }), other.work == entry.work,
      let (shared, total) = runs[entry.work]?.overlap(entry.run, other.run), total > 0
    else { return (flags, nil) }
    return (
      flags,
      Grade.Resemblance(file: other.file, learner: other.learner, shared: shared, total: total)
    )
  }

  /// Strongest evidence first.
  private static func keys(of grade: Grade, author: String) -> [Key] {
    var keys: [Key] = []
    let prints: Fingerprints = grade.fingerprints
    if !prints.recording.isEmpty { keys.append(.recording(prints.recording)) }
    if !prints.mistakes.isEmpty { keys.append(.mistakes(prints.mistakes)) }
    let work: String = grade.assignment.isEmpty ? grade.lesson : grade.assignment
    if !grade.learner.isEmpty, !work.isEmpty { keys.append(.learnerAndWork(author + "\n" + work)) }
    return keys
  }

  private static func message(_ key: Key, _ others: Text, learner: String) -> Text {
    switch key {
    case .recording:
      Text(
        "duplicate: the same inputs at the same times as \(others.english)",
        "重复：输入内容和时间都与 \(others.chinese) 相同")
    case .mistakes:
      Text(
        "duplicate: the same inputs, mistakes included, as \(others.english)",
        "重复：输入内容（包括输错的命令）与 \(others.chinese) 相同")
    case .learnerAndWork:
      Text(
        "duplicate: \(learner) also recorded \(others.english), which someone else handed in",
        "重复：\(others.chinese) 也是 \(learner) 的记录，但由他人提交")
    }
  }
}
