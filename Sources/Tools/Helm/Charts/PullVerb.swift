import Charts
import Cluster
import Flags

struct PullVerb: HelmVerb {
  let path: [String] = ["pull"]
  let aliases: [String] = ["fetch"]
  let usage: String = "[chart URL | repo/chartname] [...]"
  let arguments: ClosedRange<Int> = 1...Int.max
  let flags: [FlagSpec] =
    HelmFlags.chartSource + HelmFlags.switches("untar", "prov")
    + [FlagSpec("untardir", default: "."), FlagSpec("destination", "d", default: ".")]

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let destination = flags.string("destination")
    let untarFolder = flags.string("untardir")
    for reference in flags.positional {
      let chart: Chart = try ChartSource.remote(reference, flags, &system)
      if flags.bool("prov") {
        system.print("WARNING: Verification not found for \(reference): 404 Not Found")
      }
      guard flags.bool("untar") else {
        let archive: ChartFile = ChartArchive.pack(chart, time: system.now().unixSeconds)
        try ChartFolder.write([archive], below: destination, &system)
        continue
      }
      let folder: String =
        untarFolder.hasPrefix("/") ? untarFolder : destination + "/" + untarFolder
      let target: String = ChartFolder.joined(folder, chart.name)
      if try ChartFolder.exists(target, &system) {
        throw .helm("failed to untar: a file or directory with the name \(target) already exists")
      }
      try ChartFolder.write(ChartArchive.contents(of: chart), below: folder, &system)
    }
    return 0
  }
}
