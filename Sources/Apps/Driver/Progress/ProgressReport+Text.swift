import CourseFormat
import LessonContent
import Messages
import Tree
import Typography

extension ProgressReport {
  /// The track's lessons, or all of them in a course without a track.
  var trackLessons: [CourseItem] { track.lessons.isEmpty ? course.present : track.lessons }
  var doneCount: Int { trackLessons.count { overview.completed.contains($0.id) } }

  var headline: String {
    (track.lessons.isEmpty ? course.title : track.title)[language]
      + tr(
        ": \(doneCount) of \(trackLessons.count) lessons done",
        "：已完成 \(doneCount)/\(trackLessons.count) 课")
  }

  /// Returns the IDs of the lesson rows in this state, each with its current part if it has
  /// several.
  func names(of lessons: [Value], in state: CourseList.Progress.State) -> [String] {
    lessons.filter { $0.briefText("state") == state.rawValue }.map {
      let part: String = $0.briefText("part") + "/" + $0.briefText("parts")
      return $0.briefText("id") + ($0["part"] == nil ? "" : tr(" (part \(part))", "（第 \(part) 部分）"))
    }
  }

  package func lessonList(columns: Int, verdicts: [String: Text] = [:]) -> String {
    var list = CourseList(course, track, overview.progress, current: nil)
    list.verdicts = verdicts
    return list.text(language, columns: columns)
  }

  /// The full progress report as plain text.
  package func text(columns: Int) -> String {
    let tree = tree
    let width = min(columns, 80)
    let rows = { (key: String) in tree[key]?.array ?? [] }
    var text: String = ""
    func say(_ head: String, _ line: String) { text += line.hanging(behind: head, width: width) }
    func heading(_ line: String) { text += "\n" + line.hanging(behind: "", width: width) }
    say("", headline)
    for state in [CourseList.Progress.State.passed, .notPassed, .started] {
      let names: [String] = names(of: rows("lessons"), in: state)
      let head: String = "  " + CourseList.Progress(state).remarks[0][language].padded(to: 13)
      if !names.isEmpty { say(head, names.joined(separator: tr(", ", "、"))) }
    }
    let total: Int = exams.count
    if total > 0 { heading(tr("Latest exams (\(total) in all)", "最近的考试（共 \(total) 次）")) }
    for exam in rows("exams").suffix(5) {
      let verdict: String = exam["passed"] == true ? tr("passed", "通过") : tr("not passed", "未通过")
      say(
        "  \(exam.briefText("date"))\(exam.score)  \(verdict.padded(to: 12))",
        exam.briefText("title"))
    }
    for (index, domain) in rows("domains").enumerated() {
      if index == 0 || domain["exam"] != rows("domains")[index - 1]["exam"] {
        let name: String = domain.briefText("exam").uppercased() + tr(" domains", " 考试领域")
        heading(name.padded(to: 44) + tr("Latest  Tried  By exam", "  最新   做过  历次得分"))
      }
      let name: String = Screen.short(domain: domain.briefText("name")).padded(to: 42)
      let tried: String = domain.briefText("tried") + "/" + domain.briefText("tasks")
      let history: [String] = (domain["history"]?.array ?? []).suffix(4).map(\.score.trimmed)
      let row: String = name + domain.score + tried.padded(to: 7, alignment: .right)
      say("  ", (row + "  " + history.joined(separator: " ")).trimmed)
    }
    let missed: [String] = rows("missed").map { $0.briefText("id") }
    let more = missed.count > 6 ? [tr("and \(missed.count - 6) more", "共 \(missed.count) 道")] : []
    let list: String = (missed.prefix(6) + more).joined(separator: tr(", ", "、"))
    if !missed.isEmpty { heading(tr("Missed tasks: ", "丢分的题：") + list) }
    if !rows("next").isEmpty { heading(tr("What to do next", "下一步")) }
    for (number, advice) in zip(1..., rows("next")) {
      say("  \(number). ", advice.briefText("title"))
      say("     ", advice.briefText("reason"))
      text += "       \(advice.briefText("command"))\n"
    }
    guard course.tracks.count > 1 else { return text }
    let tracks: String = course.tracks.map(\.id).joined(separator: tr(", ", "、"))
    heading(tr("To choose a track (\(tracks)):", "选择学习路线（\(tracks)）："))
    return text + "  \(line("progress --track NAME"))\n"
  }
}

extension Value {
  /// The value at a key as display text, or an empty string if the key is missing.
  package func briefText(_ key: String) -> String { self[key]?.brief ?? "" }
  /// The row's `percent` as a right-aligned column.
  var score: String {
    (self["percent"]?.int.map { "\($0)%" } ?? "-").padded(to: 6, alignment: .right)
  }
}
