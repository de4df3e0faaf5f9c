import Cluster
import Flags
import Messages
import Patterns
import Sprig
import Tree

struct SearchRepoVerb: HelmVerb {
  let path: [String] = ["search", "repo"]
  let usage: String = "[keyword]"
  let arguments: ClosedRange<Int> = 0...Int.max
  let flags: [FlagSpec] =
    [
      HelmFlags.output, FlagSpec("regexp", "r", .bool), FlagSpec("versions", "l", .bool),
      FlagSpec("version"), FlagSpec("max-col-width", nil, .int, default: "50"),
    ] + HelmFlags.switches("devel", "fail-on-no-result")

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let output = try HelmOutput(flags)
    let rows: [[String]] = try results(flags, &system)
    if rows.isEmpty, flags.bool("fail-on-no-result") { throw .helm("no results found") }
    let keys: [String] = ["name", "version", "app_version", "description"]
    let items: [Value] = rows.map { .object(Fields(zip(keys, $0.map(Value.string)))) }
    if let text = output.encoded(.array(items), order: ["": keys]) {
      system.print(text)
    } else if rows.isEmpty {
      system.print("No results found")
    } else {
      let header: [String] = ["NAME", "CHART VERSION", "APP VERSION", "DESCRIPTION"]
      system.print(HelmOutput.table([header] + rows, maxWidth: flags.columnWidth))
    }
    return 0
  }

  /// Matches in the chart's name come first, then those in REPO/NAME, then in the description.
  private func results(_ flags: ParsedFlags, _ system: inout System) throws(Halt) -> [[String]] {
    let file = try RepositoryFile(flags, &system)
    if file.entries.isEmpty { throw .helm("no repositories configured") }
    let term = flags.positional.joined(separator: " ")
    let constraint = flags.string("version")
    if !constraint.isEmpty, VersionConstraint(constraint) == nil {
      throw .helm(
        "an invalid version/constraint format: " + VersionConstraint.invalidMessage(constraint))
    }
    let pattern: Regex
    do throws(Expression.Failure) {
      pattern =
        flags.bool("regexp") ? try Regex(term, .perl) : try Regex(literal: term, foldsCase: true)
    } catch {
      throw .helm("error parsing regexp: \(error.message): `\(term)`")
    }
    var byScore: [[[String]]] = [[], [], []]
    var missing: Limitation?
    for (repository, url) in file.entries.sorted(by: { $0.name.precedes($1.name) }) {
      var previous: String = ""
      let index: ChartRepository = try ChartRepository.connect(to: url, &system)
      if index.standIns != nil { missing = index.limitation(ofMissing: term, version: constraint) }
      for entry in index.entries
      where ChartRepository.satisfies(entry.version, constraint)
        && (flags.bool("versions") || entry.name != previous)
      {
        previous = entry.name
        let name: String = repository + "/" + entry.name
        let summary: String = entry.metadata["description"]?.string ?? ""
        // Vertical tabs separate the fields, so the number of them before the match is its rank.
        let line: [Unicode.Scalar] = Array(
          "\(entry.name)\u{B}\(name)\u{B}\(summary)".unicodeScalars)
        guard let start = pattern.match(line, &system.effort)?.first else { continue }
        let score: Int = min(line.prefix(start).count { $0 == "\u{B}" }, 2)
        byScore[score].append([
          name, entry.version, entry.metadata["appVersion"]?.string ?? "", summary,
        ])
      }
    }
    if byScore.allSatisfy(\.isEmpty) { system.report(missing) }
    return byScore.flatMap { $0 }
  }
}
