import Cluster
import Flags
import Resources

/// `docker volume ls`.
struct VolumeListVerb: DockerVerb {
  let path = ["volume", "ls"]
  let aliases = [["volume", "list"]]
  let arguments = "[OPTIONS]"
  let count = WordCount.none
  let summary = Text("List volumes", "列出卷")
  let flags = [.filter, .format, FlagSpec.quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard case .volumes(let all) = try docker.ask(.volumes) else { return 1 }
    let filters = flags.list("filter").map(OrderFlags.pair)
    let mounts = try filters.isEmpty ? [] : docker.containers().flatMap(\.mounts)
    let shown = all.sorted { $0.name.precedes($1.name) }.filter { volume in
      filters.allSatisfy { name, value in
        switch name {
        case "name": volume.name.contains(value)
        case "dangling": (value == "true") != mounts.contains { $0.source == volume.name }
        default: true
        }
      }
    }
    if flags.bool("quiet") {
      for volume in shown { docker.system.print(volume.name) }
      return 0
    }
    try DockerTable(
      columns: ["Driver", "Name"],
      headings: [
        "Driver": "DRIVER", "Name": "VOLUME NAME", "Mountpoint": "MOUNTPOINT", "Scope": "SCOPE",
      ]
    ).print(
      shown.map {
        [("Driver", "local"), ("Mountpoint", $0.mountpoint), ("Name", $0.name), ("Scope", "local")]
      },
      format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker volume create`.
struct VolumeCreateVerb: DockerVerb {
  let path = ["volume", "create"]
  let arguments = "[OPTIONS] [VOLUME]"
  let count = WordCount.atMost(1)
  let summary = Text("Create a volume", "创建卷")
  let flags = [
    FlagSpec("driver", "d", default: "local"), FlagSpec("label", nil, .stringArray),
    FlagSpec("name"),
    FlagSpec("opt", "o", .stringArray),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional.first ?? flags.string("name")
    let labels = StringMap(flags.list("label").map(OrderFlags.pair))
    if case .text(let name) = try docker.ask(.createVolume(name, labels: labels)) {
      docker.system.print(name)
    }
    return 0
  }
}
