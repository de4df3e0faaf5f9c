import Cluster
import Getopt
import Tree

/// A parsed gcloud command line. gcloud has too many flags to list, so every flag that is not
/// simulated produces a note, and none is rejected as unknown.
struct GcloudArguments {
  /// Standard input, which can answer a confirmation prompt.
  let input: String
  private let parsed: LongOptions

  init(_ arguments: [String], input: Bytes) {
    self.input = input.text
    let short: [String: String] = ["-z": "zone", "-q": "quiet", "-m": "machine-type"]
    parsed = LongOptions(arguments[...], short: short, dashIsOperand: false) { name, rest in
      let isSwitch: Bool =
        ["quiet", "async", "spot", "preemptible", "internal-ip", "dns-endpoint"].contains(name)
        || name.hasPrefix("enable-") || name.hasPrefix("no-")
      return isSwitch || rest.first?.hasPrefix("--") != false ? nil : rest.popFirst()
    }
  }

  var words: [String] { parsed.operands }
  var isQuiet: Bool { parsed.has("quiet") }

  subscript(name: String) -> String? { parsed[name] }

  /// `--location`, `--zone` or `--region`.
  var location: String? { self["location"] ?? self["zone"] ?? self["region"] }

  /// Reports the flags that are not simulated, and fails if a simulated one lacks its value.
  func check(simulated: [String], _ system: inout System) throws(Halt) {
    for (name, value) in parsed.options where name != "quiet" {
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
