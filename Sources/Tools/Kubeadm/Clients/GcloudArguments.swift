import Cluster
import Resources
import Tree

/// The words and flags of a gcloud command line. gcloud has thousands of flags, so any that is not simulated gets a note.
struct GcloudArguments {
  /// Standard input, which can answer a confirmation prompt.
  let input: String
  private(set) var words: [String] = []
  private var flags: [(name: String, value: String?)] = []

  private static let shortNames: [String: String] = [
    "-z": "zone", "-q": "quiet", "-m": "machine-type",
  ]

  init(_ arguments: [String], input: String) {
    self.input = input
    var rest: ArraySlice<String> = arguments[...]
    while let word = rest.popFirst() {
      guard word.hasPrefix("-") else {
        words.append(word)
        continue
      }
      let flag = String(word.prefix { $0 != "=" })
      let name: String = Self.shortNames[flag] ?? String(flag.drop { $0 == "-" })
      let isSwitch: Bool =
        ["quiet", "async", "spot", "preemptible", "internal-ip", "dns-endpoint"].contains(name)
        || name.hasPrefix("enable-") || name.hasPrefix("no-")
      if flag != word {
        flags.append((name, String(word.dropFirst(flag.count + 1))))
      } else {
        flags.append(
          (name, isSwitch || rest.first?.hasPrefix("--") != false ? nil : rest.popFirst()))
      }
    }
  }

  func has(_ name: String) -> Bool { flags.contains { $0.name == name } }

  subscript(name: String) -> String? { flags.last { $0.name == name }?.value }

  /// `--location`, `--zone` or `--region`.
  var location: String? { self["location"] ?? self["zone"] ?? self["region"] }

  /// Reports the flags that are not simulated, and fails if a simulated one lacks its value.
  func check(simulated: [String], _ system: inout System) throws(Halt) {
    for (name, value) in flags where name != "quiet" {
      guard (simulated + ["location", "project", "region", "zone"]).contains(name) else {
        let shown: String = words.prefix(3).joined(separator: " ") + " --" + name
        system.report(ClusterClientLimitations.gcloud["other flags", shownAs: shown])
        continue
      }
      guard let value else { throw failure("argument --\(name): expected one argument", status: 2) }
      if name == "project", value != GKECluster.project {
        system.report(ClusterClientLimitations.gcloud["--project", shownAs: "--project " + value])
      }
    }
  }

  func failure(_ text: String, status: Int32 = 1) -> Halt {
    .exit(status, "ERROR: (gcloud.\(words.prefix(3).joined(separator: "."))) \(text)")
  }
}
