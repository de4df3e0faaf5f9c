import Lessons
import Scoring
import Testing

/// Progress carried over from one version of a lesson to the next.
@Suite struct ProgressTests {
  private func halfway() throws -> Walkthrough {
    var walkthrough = Walkthrough(try SmallLesson.lesson())
    for line in ["", "answer 2", "", "answer b"] { _ = walkthrough.typed(line) }
    return walkthrough
  }

  @Test func aNewVersionKeepsThePlace() throws {
    let before = try halfway()
    let renamed = { (text: String) in
      text.replacing("id: choose", with: "id: pick").replacing("## choose", with: "## pick")
    }
    let lesson = try SmallLesson.lesson([
      "small/lesson.yaml": renamed(SmallLesson.yaml).replacing("version: 1", with: "version: 2"),
      "small/en.md": renamed(SmallLesson.english), "small/zh-Hans.md": renamed(SmallLesson.chinese),
    ])
    var after = Walkthrough(lesson)
    after.resume(after: before.items)
    #expect(after.prompt == "small 3/6 answer? ")
    #expect(after.score.steps[1].state == .right)
  }

  /// Earlier results stay for the learner, but a grade counts only the steps that are played.
  @Test func whatWasDoneBeforeEarnsNothing() throws {
    let before = try halfway()
    #expect(before.items.contains { $0.outcome == .passed })
    var after = Walkthrough(before.lesson)
    after.resume(after: before.items)
    #expect(after.items.allSatisfy { $0.score == 0 })
    #expect(after.items.filter { $0.outcome == .earlier }.count == 2)
  }

  @Test func anOpenAnswerIsNotGivenAway() throws {
    var walkthrough = Walkthrough(try SmallLesson.lesson())
    _ = walkthrough.typed("")
    #expect(!walkthrough.score.steps[1].truth.isNilOrEmpty)
    #expect(walkthrough.items[1].truth == nil)
    _ = walkthrough.typed("answer 1")
    #expect(walkthrough.items[1].truth != nil)
  }
}

extension String? {
  fileprivate var isNilOrEmpty: Bool { self?.isEmpty ?? true }
}
