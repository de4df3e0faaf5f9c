import Messages
import Scoring
import Tree

/// What a class got wrong at the first try, by the step that teaches it. It holds no names.
package struct ReteachingTable: Sendable {
  package struct Topic: Hashable, Sendable {
    /// The folder of the course; nil for the usual one.
    package let course: String?
    package let link: StudyLink
  }

  private struct Mistake {
    var count: Int = 0
    var text: Text = .none
    var isGoal: Bool = false
    /// The quiz question or exam task.
    var item: Text?
  }

  private struct Tally {
    var tries: Int = 0
    var right: Int = 0
    /// By item ID and key.
    var mistakes: [[String]: Mistake] = [:]
  }

  private static let maximumRows: Int = 20

  private var tallies: [Topic: Tally] = [:]

  package init() {}

  /// The first attempt in which a student tried each item counts.
  ///
  /// - Parameter attempts: one student's at one assignment, oldest first.
  package mutating func add(_ attempts: [Grade], course: String?) {
    var seen: Set<String> = []
    for attempt in attempts where attempt.isCredited {
      for first in attempt.outline?.firstTries ?? [] where seen.insert(first.item).inserted {
        let topic = Topic(course: course, link: first.link)
        tallies[topic, default: Tally()].tries += 1
        if first.isRight { tallies[topic]?.right += 1 }
        guard let own = first.mistake else { continue }
        var mistake: Mistake = tallies[topic]?.mistakes[[first.item, own.key]] ?? Mistake()
        mistake.count += 1
        mistake.isGoal = own.isGoal
        mistake.text = Text(
          mistake.text.english.isEmpty ? own.text.english : mistake.text.english,
          mistake.text.chinese.isEmpty ? own.text.chinese : mistake.text.chinese)
        if attempt.kind != "lesson" { mistake.item = attempt.outline?.titles[first.item] }
        tallies[topic]?.mistakes[[first.item, own.key]] = mistake
      }
    }
  }

  /// The topics with the most misses, ordered by the share of right tries.
  package var topics: [Topic] {
    let name = { (topic: Topic) in "\(topic.link.lesson) \(topic.link.step) \(topic.course ?? "")" }
    let missed: [(topic: Topic, misses: Int, share: Int)] = tallies.filter { $1.right < $1.tries }
      .map { ($0, $1.tries - $1.right, $1.right * 1_000 / $1.tries) }
    return missed.sorted {
      ($1.misses, $0.share, name($0.topic)) < ($0.misses, $1.share, name($1.topic))
    }
    .prefix(Self.maximumRows).sorted { $0.share < $1.share }.map(\.topic)
  }

  /// `ReteachingRow` in `types/report.d.ts`, for each of `topics`.
  ///
  /// - Parameter describe: a topic's title, and the URL of a page with its lesson, if there is one.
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
