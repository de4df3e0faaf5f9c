import Console
import Messages
import Typography

/// A step's setup scripts. Unlike `before` commands, they may fail, and the learner sees the
/// failure.
package struct StepScripts: Sendable {
  package struct Report {
    /// The last lines of the foreground script's output.
    package var output: String = ""
    /// The features that the scripts used and that are not simulated.
    package var limitations: [Limitation] = []
    package var failures: [Text] = []
    /// Each script's exit code; nil for one that reached its time or work limit.
    package var exits: [Int32?] = []

    package var notes: [Text] { limitations.map(\.note) }
  }

  var background: String?
  var foreground: String?

  package var texts: [String] { [background, foreground].compactMap(\.self) }
  package var isEmpty: Bool { background == nil && foreground == nil }

  /// Runs the background script first, because the foreground script usually waits for it.
  package func run(in console: inout Console) -> Report {
    var report = Report()
    for (script, mode) in [(background, Console.ScriptMode.background), (foreground, .foreground)] {
      guard let script else { continue }
      let result: ScriptResult = console.run(script: script, mode)
      let name: Text =
        mode == .background
        ? Text("The background script", "后台脚本") : Text("The foreground script", "前台脚本")
      if mode == .foreground { report.output = result.output.lastLines(40) }
      report.limitations += result.limitations.filter { !report.limitations.contains($0) }
      report.exits.append(result.exit)
      report.failures += [result.failure(of: name)].compactMap(\.self)
    }
    return report
  }
}

extension ScriptResult {
  /// The message for a script that failed or timed out; nil if it succeeded.
  package func failure(of name: Text) -> Text? {
    guard let exit else {
      return Text(
        "\(name.english) did not finish within 5 simulated minutes or its work limit.",
        "\(name.chinese)未能在 5 分钟（模拟时间）或计算量上限内结束。")
    }
    guard exit != 0 else { return nil }
    let error: String = errors.lastLines(2).squeezed.truncated(to: 300)
    return Text(
      "\(name.english) exited with code \(exit)" + (error.isEmpty ? "." : ": " + error),
      "\(name.chinese)的退出码为 \(exit)" + (error.isEmpty ? "。" : "：" + error))
  }
}

extension String {
  /// The last lines of a script's output, without color codes and blank lines.
  package func lastLines(_ count: Int) -> String {
    split(whereSeparator: \.isNewline).suffix(count).map { line -> String in
      let pieces: [Substring] = line.split(separator: "\u{1B}", omittingEmptySubsequences: false)
      return String(pieces[0])
        + pieces.dropFirst().map { $0.drop { !$0.isLetter }.dropFirst() }.joined()
        + "\n"
    }.joined()
  }
}

extension Lesson {
  /// The notes for `unsimulated`.
  package var limitNotes: [Text] {
    unsimulated.map {
      Text("kubestep: not simulated: " + $0.english, "kubestep: 未模拟：" + $0.chinese)
    }
  }
}
