import Cluster
import Console
import Snapshots
import Testing

/// A session as text: a line that starts with `$` is typed, and the lines up to the next one are its output.
/// Lines of stderr follow those of stdout and start with `!`.
///
/// Comments start with `#` and stand at the top or behind an empty line. At the top, `# world NAME`, `# manual`, `# zh-Hans`
/// and `# accessible` set the console up, and `# masked` hides the numbers and times of events.
package enum PromptScenario {
  /// - Parameter folder: the folder of the repository that stands for the disk.
  package static func play(
    _ text: String, files folder: String = "Tests/Fixtures", looksAhead: Bool = true
  ) throws -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let headers = lines.prefix { $0.hasPrefix("#") }
    func has(_ name: String) -> Bool { headers.contains { $0.hasPrefix("# " + name) } }
    let world = headers.first { $0.hasPrefix("# world ") }?.dropFirst(8) ?? "default"
    var setup = try #require(Worlds.named(String(world)))
    setup.looksAhead = looksAhead
    var console = Console(
      setup, language: has("zh-Hans") ? .chinese : .english, isManual: has("manual"))
    console.settings.isAccessible = has("accessible")
    var result = ""
    var isOutput = false
    for line in lines {
      if line.isEmpty { isOutput = false }
      if line.hasPrefix("# "), !isOutput { result += line + "\n" }
      guard line == "$" || line.hasPrefix("$ ") else { continue }
      isOutput = true
      let outcome = console.run(String(line.dropFirst(2))) { read($0, in: folder) }
      let printed = outcome.out + marked(outcome.err) + outcome.notes.map { $0 + "\n" }.joined()
      result += line + "\n" + (has("masked") ? masked(printed) : printed)
      result += outcome.exit == 0 ? "\n" : "[exit \(outcome.exit)]\n\n"
    }
    return result
  }

  /// Starts each line of stderr with `!`.
  package static func marked(_ stderr: String) -> String {
    stderr.split(separator: "\n", omittingEmptySubsequences: false)
      .dropLast(stderr.isEmpty || stderr.hasSuffix("\n") ? 1 : 0)
      .map { $0.isEmpty ? "!\n" : "! \($0)\n" }.joined()
  }

  package static func read(_ path: String, in folder: String) -> (text: String?, problem: String) {
    let text = try? TextFixture(folder + "/" + path).text()
    return (text, text == nil ? "no such file or directory" : "")
  }

  /// The text without event numbers, times, revisions and random names, which any change of the engine moves.
  package static func masked(_ text: String) -> String {
    text.replacing(/#\d+ +\d+\.\d+s/, with: "#N").replacing(/\d+\.\d{4}s/, with: "T")
      .replacing(/(revision|资\s*源\s*版\s*本)(\s+)\d+/) { "\($0.1)\($0.2)N" }
      .replacing(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/, with: "-xxxxx")
  }
}
