import Console
import Resources
import Tree

extension Grade {
  /// Entries for `tests` in Gradescope's `results.json`: the verdict, then each scored item.
  func gradescopeTests(in language: Language, isDetailed: Bool) -> [Value] {
    func test(_ name: String, _ output: [String], _ points: Points, isPassed: Bool) -> Value {
      [
        "name": .string(name.inOneLine), "name_format": "text",
        "output": .string(output.map(\.inOneLine).joined(separator: "\n")),
        "output_format": "text", "status": .string(isPassed ? "passed" : "failed"),
        "score": (isCredited ? points.score : 0).pointsTree,
        "max_score": points.maximum.pointsTree,
      ]
    }
    let verdict = test(
      [learner, file].filter { !$0.isEmpty }.joined(separator: " "),
      [verdict[language]] + messages, Points([]), isPassed: hasPassed != false)
    return [verdict]
      + items.filter { $0.maximum > 0 }.map { item in
        test(
          item.id, [item.summary(in: language, isDetailed: isDetailed)], Points([item]),
          isPassed: isCredited && item.score == item.maximum)
      }
  }
}
