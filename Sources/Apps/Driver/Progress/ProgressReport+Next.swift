import AppSupport
import CourseFormat
import DiskReading
import LessonContent
import PracticeSessions
import Scoring
import TranscriptFormat
import Tree

/// The part of `kubestep progress` that recommends what to do next.
///
/// `track` is the learner's chosen sequence of lessons, and `overview.last` is the lesson that they
/// worked on last. The tasks and questions in `closed` must not be recommended. `tr` picks the
/// English or the Chinese text.
extension ProgressReport {
  /// An exam task that lost points. `loss` is in thousandths of a point, and `links` are the lesson
  /// steps that teach what was missed.
  package typealias Miss = (task: ExamTask, exam: ExamResult, loss: Int, links: [StudyLink])

  /// The tasks without full marks in their latest attempt, those of the latest exam first.
  package var missed: [Miss] {
    var seen: Set<String> = closed.tasks
    return exams.reversed().flatMap { exam in
      exam.items.compactMap { item in
        guard seen.insert(item.id).inserted, item.score < item.maximum,
          let found = practice?.task(item.id),
          let task = try? ExamTask(found, seed: exam.start.seed)
        else { return nil }
        return (
          task, exam, item.maximum - item.score, exam.links(missedIn: task, score: item.score)
        )
      }
    }
  }

  /// Returns advice on what to do next, most urgent first. After a failed exam, the missed tasks
  /// come first until the learner works on unrelated lessons.
  package func next(_ missed: [Miss]) -> [Value] {
    let lessonsSinceExam: [String] = overview.latest.filter { $1.date > exams.last?.date ?? -1 }
      .map(\.key)
    let hasFailed: Bool = missed.contains { !$0.exam.hasPassed }
    let isCatchingUp: Bool =
      hasFailed && Set(lessonsSinceExam).isSubset(of: missed.flatMap(\.links).map(\.lesson))
    let isTrackDone: Bool = track.lessons.allSatisfy { overview.completed.contains($0.id) }
    let unfinished: [Value] = course.present.filter { $0.id == overview.last }.map(advice)
    let remedies: [Value] = remedies(for: missed)
    var all: [Value] = []
    if lessonsSinceExam.contains(overview.last ?? "") { all += unfinished }
    if isCatchingUp || isTrackDone { all += remedies }
    all += unfinished
    if isTrackDone { all += goal }
    if let item = course.next(on: track, passed: overview.completed) { all.append(advice(item)) }
    all += review + remedies
    if track.goal == .exam && !exams.isEmpty { all += goal }
    // Keep only the first advice for each command.
    var commands: Set<String?> = []
    return all.filter { commands.insert($0["command"]?.string).inserted }
  }

  /// Builds one item of advice. Its `target` is an exam's topic, or a lesson as `ID` or `ID@STEP`.
  private func advice(_ kind: String, _ arguments: String, _ title: String, _ reason: String)
    -> Value
  {
    let target = String(arguments.replacing(" --step ", with: "@").split(separator: " ").last ?? "")
    return [
      "kind": .string(kind), "title": .string(title), "reason": .string(reason),
      "command": .string(line(arguments)), "target": .string(target),
    ]
  }

  /// Returns the full command line for a subcommand, with the options for this learner and course.
  func line(_ command: String) -> String {
    (["kubestep", command] + options.map(shellWord)).joined(separator: " ")
  }

  private func advice(_ item: CourseItem) -> Value {
    let name = item.title[language]
    let path = track.title[language]
    let command = "learn " + item.id
    var reason: String = tr("You haven't passed it yet.", "这一课还没有通过。")
    if let (part, count) = part(of: item.id) {
      reason = tr("You have reached part \(part) of \(count).", "已学到第 \(part) 部分，共 \(count) 个部分。")
    }
    if item.id == overview.last || overview.progress[item.id]?.state == .started {
      return advice("resume", command, tr("Continue: ", "继续：") + name, reason)
    }
    if track.has(item.id) { reason = tr("It is next on the \(path).", "这是“\(path)”的下一课。") }
    return advice("lesson", command, tr("Next: ", "下一课：") + name, reason)
  }

  /// Picks a task of the lesson that lost the most points in the latest exam with a miss. The steps
  /// for its missed marks come first, except those that the learner has studied since.
  private func remedies(for missed: [Miss]) -> [Value] {
    let newest: [Miss] = missed.filter { $0.exam.start == missed[0].exam.start }
    let subject = { (miss: Miss) -> String in miss.links.first?.lesson ?? miss.task.lesson }
    let totals = Dictionary(newest.map { (subject($0), $0.loss) }, uniquingKeysWith: +)
    let weight = { (miss: Miss) in (totals[subject(miss)] ?? 0, miss.loss) }
    guard let miss = newest.max(by: { weight($0) < weight($1) }) else { return [] }
    let name: String = miss.task.title[language]
    let retry: Value = advice(
      "retry", "exam --topic " + miss.task.id, tr("Retry: ", "重做：") + name,
      tr("You lost points on it last time.", "上次做这道题丢了分。"))
    let files = ProgressFiles(learner: learner, course: course)
    let studied: [StudyLink] = miss.links.filter { link in
      let names: [String] = [link.lesson, link.lesson + "@" + link.step]
      return names.flatMap { files.attempts($0, language, isBrief: true) }
        .contains { $0.date > miss.exam.date }
    }
    let first: [Value] = miss.links.filter { !studied.contains($0) }
      .compactMap { study($0, for: name) }
    let later: [Value] = studied.compactMap { study($0, for: name) }
    // Two steps at a time keep the report short. The others follow once these are studied.
    return Array(first.prefix(2)) + [retry] + Array(later.prefix(max(0, 2 - first.count)))
  }

  private func study(_ link: StudyLink, for task: String) -> Value? {
    guard let lesson = try? loaded.lesson(link.lesson) else { return nil }
    let step: String? = lesson.text(in: language).step(link.step).map { " · " + $0.title }
    let title: String = tr("Study: ", "学习：") + lesson.title[language] + (step ?? "")
    let arguments: String = "learn " + lesson.id + (step == nil ? "" : " --step " + link.step)
    return advice(
      "study", arguments, title,
      tr("It teaches a task that you missed: \(task).", "这里讲解了你丢分的题：\(task)。"))
  }

  private var review: [Value] {
    let due = Set(ReviewFile(learner, isKept: true).schedule.due(on: ReviewFile.today)).subtracting(
      closed.questions)
    let bank: Practice? = due.isEmpty ? nil : try? loaded.practice(for: .quiz)
    let count: Int = bank?.questions.count { due.contains($0.id) } ?? 0
    let subject: String = count == 1 ? "1 question is" : "\(count) questions are"
    let reason: String = tr("\(subject) due for review.", "有 \(count) 道题需要复习。")
    return count == 0 ? [] : [advice("review", "review", tr("Review", "复习"), reason)]
  }

  private var goal: [Value] {
    guard let goal = track.goal else { return [] }
    let name: String = track.title[language]
    let title: String = goal == .exam ? tr("Practice exam", "模拟考试") : tr("Mock interview", "模拟面试")
    let reason: String = tr("It is the goal of the \(name).", "这是“\(name)”的目标。")
    return [advice(goal.rawValue, track.goalCommand, title, reason)]
  }
}
