import Messages
import Typography

/// Warnings about entries of an assignment file that are valid but have no effect.
extension AssignmentFile {
  package var ineffectiveEntries: [Text] {
    var warnings: [Text] = []
    if let due = schedule.due, let closes = schedule.closes, closes < due {
      warnings.append(
        Text(
          "closes is earlier than due, so work ends at \(closes.text)",
          "closes 早于 due，因此作答在 \(closes.text) 就会结束"))
    }
    return warnings + accommodations.flatMap(ineffectiveFields) + contradictions
  }

  /// A warning for each student whose decisions contradict each other.
  private var contradictions: [Text] {
    var seen: Set<String> = []
    return decisions.compactMap { entry in
      guard seen.insert(enrollment.key(entry.learner)).inserted,
        let problem = decision(for: entry.learner)?.problem
      else { return nil }
      let id: String = TerminalSanitizer.line(entry.learner)
      return Text("\(id): \(problem.english)", "\(id)：\(problem.chinese)")
    }
  }

  private func ineffectiveFields(of entry: Accommodation) -> [Text] {
    let names: String = TerminalSanitizer.line(entry.learners.joined(separator: ", "))
    var warnings: [Text] = []
    func warn(_ field: String, _ english: String, _ chinese: String) {
      warnings.append(
        Text(
          "the accommodation's \(field) for \(names) has no effect: \(english)",
          "\(names) 的特殊安排中的 \(field) 不起作用：\(chinese)"))
    }
    func compare(_ field: String, _ granted: Deadline?, with standard: Deadline?) {
      guard let granted else { return }
      guard let standard else {
        return warn(field, "the assignment has no \(field)", "作业没有设置 \(field)")
      }
      guard granted < standard else { return }
      warn(
        field, "the extension ends at \(granted.text), before the class's \(standard.text)",
        "延期到 \(granted.text)，早于全班的 \(standard.text)")
    }
    // An extension that is granted after the teacher closed the assignment reopens it.
    let mayReopen: Bool = closed != nil && entry.granted != nil
    if !mayReopen {
      compare("due", entry.due, with: schedule.deadline)
      compare("closes", entry.closes, with: schedule.closes)
    }
    if let granted = entry.attempts, granted < attempts ?? .max {
      let standard: Text = attempts.map { Text("\($0)", " \($0) 次") } ?? Text("no limit", "不限次数")
      warn(
        "attempts", "it is a total, and everyone has \(standard.english)",
        "它表示总次数，而所有人都可作答\(standard.chinese)")
    }
    if let granted = entry.minutes, granted < standardWindow.minutes() ?? 0 {
      warnings.append(
        Text(
          "minutes for \(names) is a total below the exam's, so it has no effect; to add time, use extraMinutes",
          "\(names) 的 minutes 是总时长，且短于考试时限，因此不起作用；要增加时间，请使用 extraMinutes"))
    }
    return warnings
  }
}
