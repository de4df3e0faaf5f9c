import Console
import Tree
import Typography

extension Grade {
  /// The grade as people read it.
  package var text: String {
    if let problem { return "\(file.inOneLine): \(problem.inOneLine)\n" }
    var text = "\(file.inOneLine): "
    if !learner.isEmpty { text += "\(learner.inOneLine), " }
    text += [kind, lesson, lessonVersion].filter { !$0.isEmpty }.joined(separator: " ").inOneLine
    text += ", \(counted(lines, "line"))\n"
    for item in items {
      text +=
        "  \(word(item.outcome))  \(item.id) (\(item.kind))  \(item.score.points)/\(item.maximum.points)"
      text += ", \(counted(item.attempts, "attempt")), \(counted(item.hints, "hint"))\n"
    }
    if maximum > 0 { text += "  score \(score.points) of \(maximum.points)\n" }
    if let verdict { text += "  \(verdict)\n" }
    return text + remarks.map { "  \($0)\n" }.joined()
  }

  private func counted(_ count: Int, _ noun: String) -> String {
    "\(count) \(noun)" + (count == 1 ? "" : "s")
  }

  /// Passed or not, with the reason; nil where there is nothing to pass.
  private var verdict: String? {
    guard let hasPassed else { return nil }
    let needed =
      "the mark is \(mark.needed(of: maximum).points) of \(maximum.points) (\(mark.percent) %)"
    if hasPassed { return "verdict: passed" + (mark.percent > 0 ? "; " + needed : "") }
    let reason =
      !isGenuine
      ? "it does not replay as it was recorded"
      : lines == 0 ? "nothing was typed" : isCompleted ? needed : "it was not finished"
    return "verdict: not passed; " + reason
  }

  private func word(_ outcome: ScoredItem.Outcome) -> String { outcome.rawValue.uppercased() }

  /// Remarks on the replay, one per line.
  private var remarks: [String] {
    var remarks: [String] = []
    if items.isEmpty { remarks.append("nothing can be earned in a \(kind.inOneLine)") }
    if items.contains(where: { $0.outcome == .earlier }) {
      remarks.append("steps that were done in another version of the lesson earn nothing here")
    }
    if isTorn {
      remarks.append("the last line of the file is torn; what came before it counts")
    } else if !isEnded {
      remarks.append("it breaks off without an end: lines may be missing there")
    }
    if let changedAt {
      remarks.append("CHANGED after it was recorded, first at line \(changedAt) of the file")
    }
    if let divergence {
      remarks.append("DIVERGES at line \(divergence.number): \(divergence.line.inOneLine)")
      remarks.append("  recorded \(divergence.expected.inOneLine)")
      remarks.append("  replayed \(divergence.found.inOneLine)")
    }
    if engine != Engine.version, !isGenuine {
      remarks.append(
        "recorded by engine \(engine.inOneLine), replayed by engine \(Engine.version)")
    }
    if !replayedVersion.isEmpty, lessonVersion != replayedVersion {
      remarks.append(
        "recorded with version \(lessonVersion.inOneLine) of the lesson, replayed with version \(replayedVersion)"
      )
    }
    if isGenuine { remarks.append("replays as it was recorded") }
    return remarks
  }
}

extension String {
  /// Untrusted text from a file, made safe to print within one line.
  package var inOneLine: String { Harmless.line(self) }
}
