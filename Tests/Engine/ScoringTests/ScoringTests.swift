import Scoring
import Testing
import Tree

@Suite struct ScoringTests {
  @Test(arguments: [(60, 10, 6), (66, 10, 7), (66, 100, 66), (1, 1, 1), (0, 5, 0), (250, 7, 7)])
  func thePointsToPassAreRoundedUp(percent: Int, maximum: Int, needed: Int) {
    let mark = PassMark(percent: percent)
    #expect(mark.needed(of: maximum) == needed)
    #expect(mark.isReached(by: needed, of: maximum))
    #expect(!mark.isReached(by: needed - 1, of: maximum))
  }

  @Test(arguments: [(7_500, "7.5"), (1_000, "1"), (333, "0.333"), (50, "0.05"), (0, "0")])
  func pointsAreWrittenWithoutLoss(thousandths: Int, text: String) {
    #expect(thousandths.points == text)
    #expect(Int(points: thousandths.pointsTree) == thousandths)
  }

  @Test func aPercentageHasTwoDecimals() {
    #expect(Points(score: 2_000, maximum: 3_000).percent == 66_670)
    #expect(Points(score: 0, maximum: 0).percent == nil)
  }

  @Test func anItemSurvivesItsRecord() {
    var item = ScoredItem(id: "port", kind: "question", outcome: .failed, maximum: 2_000)
    item.score = 500
    item.attempts = 2
    item.answer = "b"
    item.truth = "a"
    #expect(ScoredItem(item.tree) == item)
    #expect(ScoredItem(["id": "port", "kind": "task", "outcome": "won"]) == nil)
  }

  @Test func itemsWithoutPointsDoNotChangeAScore() {
    var task = ScoredItem(id: "pod", kind: "task", outcome: .passed, maximum: 1_000)
    task.score = 1_000
    let page = ScoredItem(id: "end", kind: "text", outcome: .passed, maximum: 0)
    #expect([task].hasSamePoints(as: [page, task]))
    #expect(![task].hasSamePoints(as: [page]))
  }
}
