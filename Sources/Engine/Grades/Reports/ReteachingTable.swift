import Messages
import Scoring
import Tree

/// Tallies what a class got wrong on the first try, by the lesson step that teaches it. It contains
/// no student names.
package struct ReteachingTable: Sendable {
  package struct Topic: Hashable, Sendable {
    /// The course's folder; nil for the default course.
    package let course: String?
    package let link: StudyLink
  }

  private struct Mistake {
    var count: Int = 0
    var text: Text = .none
    var isGoal: Bool = false
    /// The title of the quiz question or exam task; nil in a lesson.
    var item: Text?
  }

  private struct Tally {
    var tries: Int = 0
    var right: Int = 0
    /// By `[item ID, mistake key]`.
    var mistakes: [[String]: Mistake] = [:]
  }

  private static let maximumRows: Int = 20

  private var tallies: [Topic: Tally] = [:]

  package init() {}

  /// Adds one student's results. Each item counts once, from the first attempt in which they tried
  /// it.
  ///
  /// - Parameter attempts: the student's attempts at one assignment, oldest first.
  package mutating func add(_ attempts: [Grade], course: String?) {
    var seen: Set<String> = []
    for attempt in attempts where attempt.isCredited {
      for firstTry in attempt.outline?.firstTries ?? [] where seen.insert(firstTry.item).inserted {
        let topic = Topic(course: course, link: firstTry.link)
        tallies[topic, default: Tally()].tries += 1
        if firstTry.isRight { tallies[topic]?.right += 1 }
        guard let made = firstTry.mistake else { continue }
        var mistake: Mistake = tallies[topic]?.mistakes[[firstTry.item, made.key]] ?? Mistake()
        mistake.count += 1
        mistake.isGoal = made.isGoal
        mistake.text = Text(
          mistake.text.english.isEmpty ? made.text.english : mistake.text.english,
          mistake.text.chinese.isEmpty ? made.text.chinese : mistake.text.chinese)
        if attempt.kind != .lesson { mistake.item = attempt.outline?.titles[firstTry.item] }
        tallies[topic]?.mistakes[[firstTry.item, made.key]] = mistake
      }
    }
  }

  /// The `maximumRows` topics with the most misses, lowest success rate first.
  package var topics: [Topic] {
    let name = { (topic: Topic) in "\(topic.link.lesson) \(topic.link.step) \(topic.course ?? "")" }
    let missed: [(topic: Topic, misses: Int, share: Int)] = tallies.filter { $1.right < $1.tries }
      .map { ($0, $1.tries - $1.right, $1.right * 1_000 / $1.tries) }
    return missed.sorted {
      ($1.misses, $0.share, name($0.topic)) < ($0.misses, $1.share, name($1.topic))
    }
    .prefix(Self.maximumRows).sorted { $0.share < $1.share }.map(\.topic)
  }

  /// A `ReteachingRow` (see `types/report.d.ts`) for each of `topics`.
  ///
  /// - Parameter describe: returns a topic's title, and the URL of its lesson's page if there is
  ///   one.
  package func tree(describe: (Topic) throws -> (title: Text, page: String?)) rethrows -> Value {
    .array(
      try topics.map { topic in
        let tally: Tally = tallies[topic] ?? Tally()
        let (title, page): (Text, String?) = try describe(topic)
        let recorded: [[String]: Mistake] = tally.mistakes.filter {
          $0.key[1] != FirstTry.Mistake.notRecorded.key
        }
        let commonest: Mistake? = (recorded.isEmpty ? tally.mistakes : recorded).max {
          ($0.value.count, $1.key[0], $1.key[1]) < ($1.value.count, $0.key[0], $0.key[1])
        }?.value
        return [
          "title": title.pair, "page": page.map(Value.string) ?? .null,
          "step": .string(topic.link.step),
          "tries": .int(Int64(tally.tries)), "right": .int(Int64(tally.right)),
          "mistake": commonest.map(Self.tree) ?? .null,
        ]
      })
  }

  private static func tree(of mistake: Mistake) -> Value {
    let text: Text = mistake.text
    let either = Text(
      text.english.isEmpty ? text.chinese : text.english,
      text.chinese.isEmpty ? text.english : text.chinese)
    return [
      "text": either.pair, "isGoal": .bool(mistake.isGoal), "count": .int(Int64(mistake.count)),
      "item": mistake.item?.pair ?? .null,
    ]
  }
}
