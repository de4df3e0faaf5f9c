import LessonContent
import Messages

/// Where the parts of a lesson end.
extension Walkthrough {
  /// Says how to continue after a finished step, and offers a break at the end of a part.
  mutating func sayHowToContinue(_ usual: Message) {
    if guidesStudy, !isVisiting { return offerStudyChoices() }
    let done: Int = lesson.part(ofStep: route.step(after: index) ?? index)
    let count: Int = lesson.parts.count
    guard !isVisiting, done > lesson.part(ofStep: index) else { return say(.note, usual) }
    say(
      .emphasis,
      Text(
        "That's the end of part \(done) of \(count), and a good place to take a break.",
        "第 \(done) 部分到此结束（共 \(count) 部分），可以在这里休息一下。"))
    let minutes: Int = lesson.parts[done].minutes
    say(
      .note,
      Message(
        "(Press Enter to start part \(done + 1), which takes about \(minutes) minutes.)",
        "（按回车开始第 \(done + 1) 部分，约 \(minutes) 分钟）", role: .instruction))
  }
}
