import CourseFormat
import Messages
import Tree
import Typography

/// The list of lessons: a track and then the others, each with its length and the learner's progress.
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

    package var tree: Value {
      var tree: Value = ["state": .string(state.rawValue)]
      tree["score"] = score.map { .int(Int64($0.points)) }
      tree["maximum"] = score.map { .int(Int64($0.possible)) }
      return tree
    }

    package var remarks: [Text] {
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

  /// By lesson ID, a remark on whether an imported scenario works in the simulator.
  package var verdicts: [String: Text] = [:]
  private let course: Course
  private let progress: [String: Progress]
  private let track: Track
  private let current: String?

  /// - Parameters:
  ///   - progress: by lesson ID.
  ///   - current: the ID of the lesson that is open.
  package init(_ course: Course, _ track: Track, _ progress: [String: Progress], current: String?) {
    self.course = course
    self.track = track
    self.progress = progress
    self.current = current
  }

  package func text(_ language: Language, columns: Int) -> String {
    let sections: [(title: Text, items: [CourseItem])] = [
      (track.title, track.lessons),
      (track.lessons.isEmpty ? course.title : track.titleOfOthers, course.lessons(off: track)),
    ]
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

  private func row(_ item: CourseItem, _ language: Language, columns: Int) -> String {
    let width = course.present.map(\.id.displayWidth).max() ?? 0
    let outline: Course.Outline = course.outline(of: item)
    let length: String = outline.minutes.map { Text(minutes: $0)[language] } ?? ""
    let head: String = "  \(item.id.padded(to: width)) \(length.padded(to: 7, alignment: .right))  "
    let row = { (remarks: [Text]) -> String in
      let list: String = remarks.map { $0[language] }.joined(separator: Text(", ", "，")[language])
      return item.title[language] + (list.isEmpty ? "" : Text(" (\(list))", "（\(list)）")[language])
    }
    var remarks: [Text] = item.id == current ? [Text("current", "当前")] : []
    remarks += (progress[item.id]?.remarks ?? []) + [verdicts[item.id]].compactMap(\.self)
    guard remarks.isEmpty else { return row(remarks).hanging(behind: head, width: columns) }
    // Prerequisites on the track are not shown, because it is listed first and in a valid order.
    let needs: String = outline.needs.map(\.id).filter { !track.has($0) }.joined(separator: " + ")
    if !needs.isEmpty { remarks = [Text("after " + needs, "先学 " + needs)] }
    let all: [Text] = [Text("\(outline.parts.count) parts", "\(outline.parts.count) 个部分")] + remarks
    let fits: Bool = outline.parts.count > 1 && (head + row(all)).displayWidth <= columns
    return row(fits ? all : remarks).hanging(behind: head, width: columns)
  }
}

extension Text {
  package init(minutes: Int) { self.init("\(minutes) min", "\(minutes) 分钟") }
}
