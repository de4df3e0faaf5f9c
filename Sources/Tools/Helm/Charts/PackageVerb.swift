import Charts
import Cluster
import Flags
import Sprig
import Tree

/// `helm package`: writes each chart as an archive. The signing flags are parsed, but nothing is
/// signed.
struct PackageVerb: HelmVerb {
  let path: [String] = ["package"]
  let usage: String = "[CHART_PATH] [...]"
  let arguments: ClosedRange<Int> = 0...Int.max
  let flags: [FlagSpec] =
    [FlagSpec("destination", "d", default: "."), FlagSpec("dependency-update", "u", .bool)]
    + ["version", "app-version", "key", "keyring", "passphrase-file"].map { FlagSpec($0) }
    + HelmFlags.switches("sign")

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    if flags.positional.isEmpty { throw .helm("need at least one argument, the path to the chart") }
    for folder in flags.positional {
      if flags.bool("dependency-update") {
        try DependencyFetchVerb(usesLock: false).fetch(into: folder, flags, &system)
      }
      // `detect` validates Chart.yaml. `isWhole` also reads the files that only packaging needs.
      if try ChartFolder.exists(folder, &system) { try ChartSource.detect(in: folder, &system) }
      var chart: Chart = try ChartSource.local(folder, isWhole: true, &system)
      guard chart.hasUsableFormat else { throw ChartFailure.unusableFormat.halt(&system) }
      for (flag, key) in [("version", "version"), ("app-version", "appVersion")]
      where !flags.string(flag).isEmpty {
        chart.metadata.set(key, to: .string(flags.string(flag)))
      }
      if SemanticVersion(chart.version) == nil { throw .helm(SemanticVersion.invalidMessage) }
      guard chart.missingDependencies.isEmpty else {
        let names: String = chart.missingDependencies.joined(separator: ", ")
        throw .helm("found in Chart.yaml, but missing in charts/ directory: \(names)")
      }
      let destinationFlag: String = flags.string("destination")
      let destination: String =
        destinationFlag == "." ? system.absolute(destinationFlag) : destinationFlag
      let archive: ChartFile = ChartArchive.pack(chart, time: system.now().unixSeconds)
      try ChartFolder.write([archive], below: destination, &system)
      system.print(
        "Successfully packaged chart and saved it to: "
          + ChartFolder.joined(destination, archive.path))
    }
    return 0
  }
}
