import Answers
import Console
import LessonContent
import Lessons
import Messages
import Scoring
import Tree

/// The self-assessment: after answering in their own words, the learner sees a sample answer and
/// selects the key points that they covered.
///
/// `typed` (the answer) and `proposed` (the points that a keyword match found in it) are empty except
/// with `Marking.keywords`. `stage` collects the output.
extension Interview {
  /// How an answer is scored. A transcript's setup records it.
  package enum Marking: String, Sendable {
    /// Only the multiple-choice follow-ups earn points.
    case followUps = "follow-ups"
    /// For piped input: no follow-ups, so each question takes the same lines as in earlier releases.
    case selfAssessed = "self"
    /// As in transcripts of 0.5.0: a keyword match proposes points, and Enter accepts them.
    case keywords
    /// As in transcripts up to 0.4.0: the learner types the numbers, and Enter means none.
    case manual

    package init(setup: Value) {
      self = setup["marking"]?.string.flatMap(Marking.init) ?? .manual
    }
  }

  /// Handles the learner's free-form answer to the question.
  mutating func answer(_ line: String) {
    ownAnswer = line
    typed = marking == .keywords ? line : ""
    proposed = question.points(mentionedIn: typed)
    guard asksFollowUpsFirst else { return showSampleAnswer() }
    results.append(Result(id: question.id, covered: nil, count: question.points.count))
    askFollowUp()
  }

  /// Shows the sample answer and asks which points the learner's answer covered.
  mutating func showSampleAnswer() {
    phase = .ticking
    if asksFollowUpsFirst, !question.followUps.isEmpty {
      stage.show(question.ask)
      stage.blank()
    }
    stage.say(.emphasis, Text("A 30-second answer:", "半分钟的回答："))
    stage.show(question.answer)
    stage.blank()
    if !ownAnswer.isEmpty, sessionSettings.isTerminal {
      stage.say(.quote, Text("Your answer: " + ownAnswer, "你的回答：" + ownAnswer))
      stage.blank()
    }
    ownAnswer = ""
    listPoints()
  }

  mutating func listPoints() {
    let heading =
      if typed.isEmpty {
        Text("Which of these points did you cover?", "你说到了哪几点？")
      } else if proposed.isEmpty {
        Text(
          "A keyword match found none of these points. Which did you cover?",
          "关键词匹配没有找到下面的要点。你说到了哪几点？")
      } else {
        Text(
          "By a keyword match, you seem to mention \(numbers(proposed)). Is that right?",
          "根据关键词匹配，你似乎说到了第 \(numbers(proposed)) 点，对吗？")
      }
    let start: Int = stage.output.count
    stage.say(.question, heading)
    let showsBoxes: Bool = !proposed.isEmpty && !stage.console.settings.isAccessible
    for (index, point) in question.points.enumerated() {
      let isFound = proposed.contains(index + 1)
      let checkbox: String = isFound ? "[x] " : "[ ] "
      let box: String = showsBoxes ? checkbox : ""
      stage.item("  \(box)\(index + 1)  ", point.text, isFound ? .right : .text)
    }
    explainMarking()
    let rows: [Scorecard] = question.points.enumerated().map {
      Scorecard(
        title: stage.parts(of: $1.text), score: proposed.contains($0 + 1) ? 1 : 0, maximum: 1)
    }
    let card = Scorecard(
      id: prompt, title: [.text(heading[language])], score: proposed.count, maximum: rows.count,
      rows: rows)
    stage.output.mark(from: start, as: .scorecard(.keyPoints, card))
  }

  private mutating func explainMarking() {
    let last = question.points.count
    let advice =
      if marking != .keywords {
        Text(
          "(Type their numbers, such as 1 3, or all. Press Enter for none.)",
          "（写出编号，例如 1 3；全部写 all，没有则按回车。）")
      } else if proposed.isEmpty {
        Text(
          "(Type numbers such as 1 \(last) or 1-\(last), all or none. Enter leaves it unscored.)",
          "（输入编号，如 1 \(last) 或 1-\(last)，也可输入“全部”或“没有”。直接回车则本题不计分。）")
      } else {
        Text(
          "(Press Enter to accept, or correct it: 1 \(last), 1-\(last), +2, -2, all or none.)",
          "（按回车确认，或输入 1 \(last)、1-\(last)、+2、-2、“全部”、“没有”来更正。）")
      }
    stage.say(.note, advice)
  }

  /// Handles a line at the self-assessment prompt: the key points that the learner covered, or more
  /// of the answer.
  mutating func mark(_ line: String) {
    let count = question.points.count
    if marking == .manual {
      guard let points = PointSelection.manual(line, count: count) else { return explainMarking() }
      return record(points)
    }
    if line.isEmpty { return record(unconfirmed) }
    if let points = PointSelection.read(line, proposed: proposed, count: count) {
      return record(points)
    }
    if let isAccepted = AnswerReader.confirmation(line) {
      // Scripts for 0.5.0 accept the proposal with yes, and their next line expects the next prompt.
      let isVerdict: Bool = isAccepted && (marking == .selfAssessed || !proposed.isEmpty)
      return isVerdict ? record(proposed) : explainMarking()
    }
    // The later lines of a pasted answer arrive here.
    guard !typed.isEmpty, line.contains(where: \.isLetter) else { return explainMarking() }
    typed += "\n" + line
    proposed = question.points(mentionedIn: typed)
    let found = proposed.isEmpty ? Text("none", "无") : Text(numbers(proposed), numbers(proposed))
    stage.say(
      .text,
      Text(
        "Added to your answer. Keyword match: \(found.english).",
        "已补充到你的回答中。关键词匹配到的要点：\(found.chinese)。"))
    explainMarking()
  }

  /// The key points to record if the learner does not assess the answer; nil to leave it unscored.
  var unconfirmed: [Int]? { marking == .keywords && proposed.isEmpty ? nil : proposed }

  /// Scores the question, unless `points` is nil, and asks the follow-up.
  private mutating func record(_ points: [Int]?) {
    let count = question.points.count
    if asksFollowUpsFirst {
      results[results.count - 1].covered = points
    } else {
      results.append(Result(id: question.id, covered: points, count: count))
    }
    if let points {
      let isPartial = !points.isEmpty && points.count < count
      let which = isPartial ? numbers(points) : ""
      let label: Text = marking == .followUps ? Text("Self-assessment: ", "自评：") : Text("", "")
      stage.say(
        points.count == count ? .right : .text,
        Text(
          label.english
            + "\(points.count) of \(count)\(isPartial ? " (you covered \(which))" : "").",
          label.chinese + "\(points.count)/\(count)\(isPartial ? "（第 \(which) 点）" : "")。"))
    } else {
      stage.say(.text, Text("Not scored.", "本题不计分。"))
    }
    if asksFollowUpsFirst { askOpenFollowUp() } else { askFollowUp() }
  }

  private func numbers(_ points: [Int]) -> String {
    points.map(String.init).joined(separator: language == .chinese ? "、" : ", ")
  }
}

/// Parses the numbers of the key points that a learner claims to have covered, counted from 1.
enum PointSelection {
  private static let additions: [String] = ["+", "plus", "also", "add", "加上", "还有", "再加", "加"]
  private static let removals: [String] = [
    "-", "minus", "not", "without", "remove", "去掉", "没说到", "没有", "减去", "减",
  ]

  /// A list such as `1 3`, `1-3` or `none`, or changes to the proposal such as `+2 -1`.
  static func read(_ line: String, proposed: [Int], count: Int) -> [Int]? {
    if let points = AnswerReader.points(in: line, count: count) { return points }
    var rest = line.narrowed.lowercased().trimmed[...]
    var chosen = Set(proposed)
    while !rest.isEmpty {
      guard let sign = (additions + removals).first(where: rest.hasPrefix) else { return nil }
      rest = rest.dropFirst(sign.count)
      let end = rest.indices.first { index in
        // A hyphen right after a number is part of a range.
        if rest[index] == "-", rest[..<index].last?.isNumber == true { return false }
        return (additions + removals).contains(where: rest[index...].hasPrefix)
      }
      let list = rest[..<(end ?? rest.endIndex)]
      guard let points = AnswerReader.points(in: String(list).trimmed, count: count) else {
        return nil
      }
      if additions.contains(sign) { chosen.formUnion(points) } else { chosen.subtract(points) }
      rest = rest[list.endIndex...]
    }
    return chosen.sorted()
  }

  /// The parser for `Marking.manual`, which old transcripts were graded with. Every digit is a
  /// point, so `1-3` is two points, and an empty line is none.
  static func manual(_ line: String, count: Int) -> [Int]? {
    let line = line.narrowed.lowercased()
    if ["all", "全部", "都说到了"].contains(line) { return (0..<count).map { $0 + 1 } }
    var ticked: [Int] = []
    for word in line.split(whereSeparator: { !$0.isLetter && !$0.isNumber }) {
      let numbers = word.compactMap { $0 == "两" ? 2 : $0.wholeNumberValue }
      guard numbers.count == word.count, numbers.allSatisfy({ (0...count).contains($0) }) else {
        return nil
      }
      ticked += numbers.filter { $0 > 0 && !ticked.contains($0) }
    }
    return ticked
  }
}
