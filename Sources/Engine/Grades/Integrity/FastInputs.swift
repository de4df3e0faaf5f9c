import Messages
import Scoring
import TranscriptFormat
import Tree

/// Evidence that inputs arrived faster than a person can read and type.
///
/// Time is summed for each step, question or task, including the wait before its first input. A
/// block that is pasted after reading the task therefore counts as slow.
package struct FastInputs: Sendable {
  /// The inputs of one step, question or task.
  private struct Item {
    let firstInput: Int
    var inputs: Int = 0
    var characters: Int = 0
    /// The time spent at the prompt, which leaves out the time that commands took.
    var milliseconds: Int64 = 0

    /// Allows 0.3 seconds to react and 25 characters a second. A second is enough to paste anything.
    var isFast: Bool { milliseconds < min(1_000, 300 + 40 * Int64(characters)) }
  }

  /// Inputs that need no reading and earn nothing, so their characters are not counted.
  private static let trivialInputs: Set<String> = [
    "", "next", "n", "skip", "quit", "submit", "yes",
  ]
  private static let examNavigation: Set<String> = ["task", "next", "previous", "skip"]

  private let fast: [Item]
  private let total: Int

  /// Returns nil unless at least three items were fast, or both items if the student worked on only
  /// two.
  package init?(_ transcript: Transcript) {
    // Format 1 does not record when the prompt appeared.
    guard transcript.format > 1 else { return nil }
    let worked: [Item] = Self.items(of: transcript).filter { $0.characters > 0 }
    fast = worked.filter(\.isFast)
    total = worked.count
    guard fast.count >= max(2, min(3, total)) else { return nil }
  }

  package var message: Text {
    let inputs: Int = fast.reduce(0) { $0 + $1.inputs }
    let characters: Int = fast.reduce(0) { $0 + $1.characters }
    let seconds: String = Int(fast.reduce(0) { $0 + $1.milliseconds }).points
    let first: Int = fast.first?.firstInput ?? 1
    return Text(
      "faster than a person can type: \(inputs) inputs with \(characters) characters in \(seconds) seconds, for \(fast.count) of \(total) steps, starting at input \(first)",
      "输入速度超出手动输入的可能：从第 \(first) 条输入起，\(total) 个步骤中有 \(fast.count) 个共输入 \(inputs) 条、\(characters) 个字符，仅用时 \(seconds) 秒"
    )
  }

  private static func items(of transcript: Transcript) -> [Item] {
    let isExam: Bool = transcript.start?.kind == .exam
    var items: [Item] = []
    var previous: LineRecord?
    var wasNavigation: Bool = false
    for (index, line) in transcript.lines.enumerated() {
      let record: LineRecord = line.record
      // Outside a lesson, records have no step, so an item ends with navigation or a score change.
      let isNewItem: Bool =
        previous.map {
          record.step == nil ? wasNavigation || !$0.items.isEmpty : $0.step != record.step
        }
        ?? true
      if isNewItem { items.append(Item(firstInput: index + 1)) }
      let text: String = record.line.trimmed
      wasNavigation = isExam && examNavigation.contains(String(text.prefix { $0 != " " }))
      let last: Int = items.count - 1
      items[last].inputs += 1
      items[last].characters += wasNavigation || trivialInputs.contains(text) ? 0 : text.count
      items[last].milliseconds += min(record.time - record.promptTime, 1_000)
      previous = record
    }
    return items
  }
}
