import Console
import Messages
import Typography

/// The shell scripts that set a step up. Unlike `before`, they may fail, and the learner is told.
package struct StepScripts: Sendable {
  package struct Report {
    /// The foreground script's.
    package var output: String = ""
    /// What the scripts needed that is not simulated.
    package var limitations: [Limitation] = []
    package var failures: [Text] = []

    package var notes: [Text] { limitations.map(\.note) }
  }

  var background: String?
  var foreground: String?

  package var isEmpty: Bool { background == nil && foreground == nil }

  /// The foreground script starts second, because it usually waits for the other.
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
      report.failures += [result.failure(of: name)].compactMap(\.self)
    }
    return report
  }
}

extension ScriptResult {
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
