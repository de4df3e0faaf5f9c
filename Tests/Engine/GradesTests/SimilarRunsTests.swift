import Testing
import Tree

@testable import Grades

@Test func onlyRunsWithTheSameHabitsResembleEachOther() {
  let solution = (1...30).map { "command \($0)" }
  let extras =
    [["a", "b"], ["a", "b"], ["c", "d"], ["c", "e"]] + Array(repeating: [String](), count: 8)
  var runs = SimilarRuns()
  let positions = extras.enumerated().map { number, own in
    let inputs = Value.array((solution + own).map(Value.string))
    return runs.add(InputProfile([inputs, [], [], []]), student: "s\(number)")
  }
  #expect(positions.map(runs.match) == [1, 0] + Array(repeating: nil, count: 10))
}
