import Messages
import Scoring
import Tree

/// The details of a replay, beyond its scored items, that the class report's grid shows.
package struct StepOutline: Hashable, Codable, Sendable {
  /// The lesson's title; empty for other sessions.
  package var title: Text = .none
  /// Titles by item ID.
  package var titles: [String: Text] = [:]
  /// The items whose solution was shown.
  package var solutions: [String] = []
  /// The predictions that were wrong, which `ScoredItem` reports as passed.
  package var wrongPredictions: [String] = []
  /// The item at which an unfinished session stopped.
  package var stoppedAt: String?
  /// The first try at each item that the student has tried.
  package var firstTries: [FirstTry] = []

  package init() {}

  var tree: Value {
    [
      "title": title.pair,
      "titles": .array(titles.sorted { $0.key < $1.key }.map { [.string($0), $1.pair] }),
      "solutions": .array(solutions.map(Value.string)),
      "wrongPredictions": .array(wrongPredictions.map(Value.string)),
      "stoppedAt": stoppedAt.map(Value.string) ?? .null,
      "firstTries": .array(firstTries.map(\.tree)),
    ]
  }

  init(_ tree: Value) {
    let strings = { (value: Value?) in (value?.array ?? []).compactMap(\.string) }
    title = Text(pair: tree["title"])
    for entry in (tree["titles"]?.array ?? []).compactMap(\.array) {
      titles[entry.first?.string ?? ""] = Text(pair: entry.last)
    }
    solutions = strings(tree["solutions"])
    wrongPredictions = strings(tree["wrongPredictions"])
    stoppedAt = tree["stoppedAt"]?.string
    firstTries = (tree["firstTries"]?.array ?? []).compactMap(FirstTry.init)
  }
}
