import Markdown

/// A session's result, or one of its domains, tasks, questions or key points, for a page to draw.
package struct Scorecard: Hashable, Sendable {
  package enum Kind: String, Sendable { case lesson, quiz, interview, exam, keyPoints }

  /// The ID of a lesson, task or question, a step's number, or the prompt that takes key points.
  package var id: String
  package var title: [Inline]
  /// In thousandths of a point.
  package var score: Int
  package var maximum: Int
  /// In percent.
  package var passMark: Int?
  package var hasPassed: Bool?
  package var note: String
  /// The IDs of the lesson and the step to study.
  package var lesson: String?
  package var step: String?
  /// Every step to study, with its title, if there are several.
  package var links: [Scorecard]
  package var details: [Span]
  package var domains: [Scorecard]
  package var rows: [Scorecard]

  package init(
    id: String = "", title: [Inline] = [], score: Int, maximum: Int, passMark: Int? = nil,
    hasPassed: Bool? = nil, note: String = "", lesson: String? = nil, step: String? = nil,
    links: [Scorecard] = [], details: [Span] = [], domains: [Scorecard] = [], rows: [Scorecard] = []
  ) {
    self.id = id
    self.title = title
    self.score = score
    self.maximum = maximum
    self.passMark = passMark
    self.hasPassed = hasPassed
    self.note = note
    self.lesson = lesson
    self.step = step
    self.links = links
    self.details = details
    self.domains = domains
    self.rows = rows
  }

  package var name: String { title.map(\.words).joined() }
  package var fraction: String { points(score) + "/" + points(maximum) }
  package var percent: Int { score * 100 / max(1, maximum) }
}

extension [Span] {
  /// Marks the spans from an index on as the terminal form of a passage.
  package mutating func mark(from start: Int, as passage: Passage) {
    for index in start..<count {
      self[index].source = index + 1 < count ? .partOfPassage : .endOfPassage(passage)
    }
  }
}

/// Formats thousandths of a point, rounded to two decimals and without trailing zeros.
package func points(_ thousandths: Int) -> String {
  let hundredths = (thousandths + 5) / 10
  let whole = hundredths / 100
  let rest = hundredths % 100
  if rest == 0 { return String(whole) }
  if rest % 10 == 0 { return "\(whole).\(rest / 10)" }
  return "\(whole)." + (rest < 10 ? "0" : "") + "\(rest)"
}
