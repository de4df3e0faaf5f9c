import Resources
import Typography

/// The list of lessons: the core track and then the others, each with its prerequisites and the learner's progress.
package struct CourseList: Sendable {
  package struct Progress: Sendable {
    package enum State: String, Sendable {
      case started = "in-progress"
      case passed
      case notPassed = "not-passed"
    }

    package let state: State
    /// Nil if the score is not known.
    package let score: (points: Int, possible: Int)?

    package init(_ state: State, score: (points: Int, possible: Int)? = nil) {
      self.state = state
      self.score = score
    }

    fileprivate var remarks: [Text] {
      let word: Text =
        switch state {
        case .started: Text("in progress", "进行中")
        case .passed: Text("done", "已完成")
        case .notPassed: Text("not passed", "未通过")
        }
      guard let (points, possible) = score, possible > 0 else { return [word] }
      return [word, Text("\(points)/\(possible)", "\(points)/\(possible) 分")]
    }
  }

  private let course: Course
  private let progress: [String: Progress]
  private let current: String?

  /// - Parameters:
  ///   - progress: by lesson ID.
  ///   - current: the ID of the lesson that is open.
  package init(_ course: Course, progress: [String: Progress], current: String? = nil) {
    self.course = course
    self.progress = progress
    self.current = current
  }

  package func text(_ language: Language, columns: Int) -> String {
    let (core, others) = (course.present.filter(\.isCore), course.present.filter { !$0.isCore })
    let sections: [(title: Text, items: [Course.Item])] =
      core.isEmpty
      ? [(course.title, others)]
      : [(Text("Core track", "核心课程"), core), (Text("Deeper lessons", "进阶课程"), others)]
    var text = ""
    for (title, items) in sections where !items.isEmpty {
      text += title[language].folded(width: columns).map { $0 + "\n" }.joined()
      for item in items { text += row(item, language, columns: columns) }
    }
    let planned = course.items.count - course.present.count
    if planned > 0 {
      text += Text("\(planned) more lessons are planned.\n", "另有 \(planned) 课待推出。\n")[language]
    }
    return text
  }

  private func row(_ item: Course.Item, _ language: Language, columns: Int) -> String {
    let width = course.present.map(\.id.displayWidth).max() ?? 0
    let needs = course.outline(of: item).needs.map { need in
      need.number.trimmed.isEmpty ? need.id : need.number.trimmed
    }
    var remarks: [Text] = item.id == current ? [Text("current", "当前")] : []
    remarks += progress[item.id]?.remarks ?? []
    if remarks.isEmpty, !needs.isEmpty {
      remarks = [
        Text("after \(needs.joined(separator: ", "))", "先学 \(needs.joined(separator: "、"))")
      ]
    }
    let remark: Text =
      remarks.isEmpty
      ? .none
      : Text(
        " (\(remarks.map(\.english).joined(separator: ", ")))",
        "（\(remarks.map(\.chinese).joined(separator: "，"))）")
    return (item.title[language] + remark[language])
      .hanging(behind: "  \(item.number)  \(item.id.padded(to: width))  ", width: columns)
  }
}
