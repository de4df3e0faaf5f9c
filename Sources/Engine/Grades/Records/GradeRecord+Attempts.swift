import Assignments
import Messages

// Counts a student's attempts. `attempts` lists the `fileCount` files that were handed in, and then
// the attempts on a class server. Two files with the same `fingerprints.recording` are copies of
// one attempt.
extension GradeRecord.Work {
  /// The number of each attempt. A class server numbers its own attempts. Files are numbered in
  /// order, without counting second copies, files without input, or work for another assignment or
  /// student.
  func attemptNumbers(at assignment: AssignmentFile?) -> [Int] {
    var recordings: Set<String> = []
    return attempts.enumerated().map { index, attempt in
      guard index < fileCount else { return attempt.attemptNumber }
      let isAssigned: Bool = assignment == nil || attempt.assignment == assignment?.id
      if isAssigned, attempt.lines > 0, !attempt.has(.wrongLearner) {
        recordings.insert(attempt.fingerprints.recording)
      }
      return recordings.count
    }
  }
}

/// The flags that concern a student's attempts as a whole.
extension GradeRecord {
  /// A flag for more attempts than allowed. A class server prevents that, unless the student signs
  /// in under two IDs.
  var surplusAttempts: GradeFlag? {
    let hosted: [Grade] = work.attempts.dropFirst(work.fileCount).filter {
      !$0.isSuperseded && $0.lines > 0
    }
    let handedIn: Int = attemptNumbers.prefix(work.fileCount).last ?? 0
    let count: Int = handedIn + hosted.count
    if handedIn > 0, count > 1, assignment == nil {
      return GradeFlag(
        .duplicate,
        Text(
          "duplicate: \(count) attempts, and only an assignment can allow more than one",
          "重复：共作答 \(count) 次，只有作业文件才能允许多次作答"))
    }
    guard let limit = window?.attempts, count > limit else { return nil }
    if handedIn > 0 {
      return GradeFlag(
        .duplicate,
        Text(
          "duplicate: \(count) attempts, but the limit is \(limit)",
          "重复：共作答 \(count) 次，而上限是 \(limit) 次"))
    }
    let ids: [String] = Set(hosted.map { AssignmentFile.normalized(learner: $0.learner) }).sorted()
    guard ids.count > 1 else { return nil }
    return GradeFlag(
      .duplicate,
      Text(
        "\(count) attempts as \(ids.joined(separator: " and ")), but the limit is \(limit)",
        "以 \(ids.joined(separator: "、")) 的身份共作答 \(count) 次，而上限是 \(limit) 次"))
  }

  /// The copy flag of another attempt. Copied work in any attempt holds the grade, even if that
  /// attempt does not count.
  var copiedAttempt: GradeFlag? {
    let isCopy = { (flag: GradeFlag) in flag.code == .duplicate || flag.code == .similar }
    guard attempt?.grade.flags.contains(where: isCopy) == false else { return nil }
    for (index, other) in work.attempts.enumerated() {
      guard let flag = other.flags.first(where: isCopy) else { continue }
      return GradeFlag(
        flag.code,
        Text(
          "attempt \(index + 1): \(flag.text.english)", "第 \(index + 1) 次作答：\(flag.text.chinese)"))
    }
    return nil
  }

  /// A warning if an exam ended with a shorter time limit than the student's accommodation grants.
  package var missedExtraTime: Text? {
    guard let grade = attempt?.grade, grade.isCredited, !canContinue, let actual = grade.minutes,
      let standard = assignment?.standardWindow.minutes(forTasks: grade.history.clock.tasks),
      let granted = window?.minutes(forTasks: grade.history.clock.tasks),
      granted > max(actual, standard)
    else { return nil }
    return Text(
      "had \(actual) of their \(granted) minutes, because the extra time was not in the assignment that they started",
      "应有 \(granted) 分钟，实际只有 \(actual) 分钟，因为该学生开始作答时所用的作业中没有这段额外时间")
  }
}
