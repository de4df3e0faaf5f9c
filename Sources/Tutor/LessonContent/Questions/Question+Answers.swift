import Answers
import Cluster
import Console
import Judging
import Timeline
import Tree

/// Computes and grades the answer to a lesson's or a quiz's question. The experiment is the list of
/// commands that reveal the answer. `key` is set only for a question imported from Moodle.
extension Question {
  /// Computes the right answer, as normalized words, by running the experiment on a copy.
  package func right(in console: Console) -> [String] {
    if let key { return key.right }
    return right(after: runExperiment(on: console), firstEvent: console.world.journal.count)
  }

  /// Runs the experiment on a copy of the console, skipping commands that only print a report.
  package func runExperiment(on console: Console) -> Console {
    var copy = console
    copy.settings.isTerminal = false
    copy.timeline.reduceCheckpoints()
    copy.type(experiment.filter { !$0.isReportCommand })
    return copy
  }

  /// The right answer in a world where the experiment has run.
  package func right(after copy: Console, firstEvent start: Int) -> [String] {
    if let key { return key.right }
    let judged = JudgedState(copy)
    switch answerSource {
    case .count(let line): return [String(judged.output(of: line.forCounting).out.lineCount)]
    case .output(let line): return read(judged.output(of: line).out.trimmed) ?? []
    case .words(let line):
      return judged.output(of: line).out.split(whereSeparator: \.isWhitespace).map(String.init)
        .sorted { $0.precedes($1) }
    case .choices(let choices):
      var cache: OutputCache = [:]
      return choices.filter { $0.checks.allHold(in: judged, &cache) }.map(\.id)
    case .commandChoices(let choices, let goal):
      return choices.filter { choice in
        var trial = copy
        trial.type(choice.lines)
        return goal.allHold(in: JudgedState(trial))
      }.map(\.id)
    case .order(let items):
      let positions = items.compactMap { item in
        judged.position(of: item.moment, from: start).map { (item.id, $0) }
      }
      guard positions.count == items.count else { return [] }
      return positions.sorted { $0.1 < $1.1 }.map(\.0)
    case .known(let text): return read(text) ?? []
    }
  }

  /// A reader for this question's form and number of options.
  var reader: AnswerReader {
    AnswerReader.atPrompt(
      form, letters: (0..<options).map(AnswerReader.letter), places: places)
  }

  /// Normalizes an author's answer or a command's output for comparison. Nil if it does not fit
  /// `form`.
  package func read(_ text: String) -> [String]? {
    switch form {
    case .word:
      let word = AnswerReader.literal(text)
      return word.isEmpty ? nil : [word]
    case .list:
      var reader = reader
      reader.candidates = [text]
      return reader.read(text).words
    default: return reader.read(text).words
    }
  }

  /// The share of the points that an answer earns, in thousandths.
  package func share(of answer: [String], right: [String]) -> Int {
    if let key { return key.share(of: answer) }
    if answer == right { return 1_000 }
    switch form {
    case .number, .choice: return 0
    case .word: return answer.allSatisfy(isSynonym) ? 1_000 : 0
    case .choices, .list:
      // A wrong choice cancels a right one, so that naming all choices earns nothing.
      let hits = right.count { answer.contains($0) }
      return max(0, hits - (answer.count - hits)) * 1_000 / max(1, right.count)
    case .order:
      // The longest subsequence in the right order counts, less one: a single item is always in order.
      // There is no common item if `right` is empty, because it could not be computed.
      let ordered: Int = max(0, LineDifference(answer, right).commonCount - 1)
      return ordered * 1_000 / max(1, right.count - 1)
    case .match:
      return zip(answer, right).count { $0 == $1 } * 1_000 / max(1, right.count)
    }
  }

  private func isSynonym(_ word: String) -> Bool {
    synonyms.contains { read($0) == [word] }
  }
}

extension JudgedState {
  /// The sort key of an item in an ordering question: its event number or its output line's index.
  fileprivate func position(of moment: Question.Moment, from start: Int) -> Int? {
    switch moment {
    case .event(let pattern):
      let journal = console.world.journal
      return (start..<max(start, journal.count)).first { number in
        journal[number].map { pattern.matches($0, console.world) } ?? false
      }
    case .line(let words, let command):
      return output(of: command).out.split(separator: "\n").firstIndex { line in
        let fields = line.split(whereSeparator: \.isWhitespace).map(String.init)
        return words.allSatisfy { word in fields.contains { $0.isLike(word) } }
      }
    }
  }
}

extension AnswerReader {
  /// A reader that knows the simulated kubectl's commands.
  static func atPrompt(
    _ form: AnswerForm, letters: [String], places: Int = 0, wordings: [String] = []
  ) -> AnswerReader {
    var reader = AnswerReader(form, letters: letters, places: places, wordings: wordings)
    reader.kubectlVerbs = { Console.shell.command("kubectl")?.words(after: []) ?? [] }
    return reader
  }
}
