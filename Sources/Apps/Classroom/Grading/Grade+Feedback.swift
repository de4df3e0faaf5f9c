import AppSupport
import Grades
import Scoring

extension Grade {
  private static let listedItems: Int = 10
  private static let titleLength: Int = 80

  /// Feedback for the student: the titles of the items that lost points. It reveals no answer or
  /// flag.
  var lostPoints: String? {
    let lost: [ScoredItem] = items.filter { $0.score < $0.maximum }
    guard credit != nil, !lost.isEmpty else { return nil }
    var parts: [String] = lost.prefix(Self.listedItems).map { item in
      let title: String = (outline?.titles[item.id]?[CLIMessages.language] ?? item.id).inOneLine
      let short: String =
        title.count > Self.titleLength ? title.prefix(Self.titleLength) + "…" : title
      let earned: String = Points([item]).text
      return short + localized(" (\(earned))", "（\(earned)）")
    }
    let rest: Int = lost.count - parts.count
    if rest > 0 { parts.append(localized("and \(rest) more", "另有 \(rest) 处")) }
    return localized("points lost in: ", "失分之处：") + parts.joined(separator: localized("; ", "；"))
  }
}
