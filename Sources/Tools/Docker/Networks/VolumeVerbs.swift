import Cluster
import Flags
import Resources
import Tree

/// `docker volume ls`.
struct VolumeListVerb: DockerVerb {
  let path = ["volume", "ls"]
  let aliases = [["volume", "list"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [.filter, .format, FlagSpec.quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard case .volumes(let all) = try docker.ask(.volumes) else { return 1 }
    let filters = try DockerFilters(flags, keys: ["dangling", "driver", "label", "name"], &docker)
    let used =
      try filters.values("dangling").isEmpty
      ? [] : docker.containers().flatMap(\.mounts).map(\.source)
    let shown = all.sorted { $0.name.precedes($1.name) }.filter { volume in
      filters.matches(names: [volume.name]) && filters.matches(labels: volume.labels)
        && filters.matches("driver") { $0 == "local" }
        && filters.matches("dangling", isTrue: !used.contains(volume.name))
    }
    if flags.bool("quiet") {
      for volume in shown { docker.system.print(volume.name) }
      return 0
    }
    try DockerTable(
      columns: ["Driver", "Name"],
      headings: [
        "Driver": "DRIVER", "Name": "VOLUME NAME", "Mountpoint": "MOUNTPOINT", "Scope": "SCOPE",
        "Labels": "LABELS",
      ]
    ).print(
      shown.map {
        [
          ("Driver", "local"),
          ("Labels", $0.labels.map { "\($0.key)=\($0.value)" }.joined(separator: ",")),
          ("Mountpoint", $0.mountpoint), ("Name", $0.name), ("Scope", "local"),
        ]
      },
      format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker volume create`.
struct VolumeCreateVerb: DockerVerb {
  let path = ["volume", "create"]
  let arguments = "[OPTIONS] [VOLUME]"
  let count = PositionalCount.atMost(1)
  let flags = [
    FlagSpec("driver", "d", default: "local"), FlagSpec("label", nil, .stringArray),
    FlagSpec("name"),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional.first ?? flags.string("name")
    guard flags.string("driver") == "local" else {
      let driver = flags.string("driver")
      throw .failure(
        "Error response from daemon: create \(name): error looking up volume plugin \(driver): plugin \(goQuoted(driver)) not found"
      )
    }
    let labels = StringMap(flags.list("label").map(RunFlags.splitAssignment))
    if case .text(let name) = try docker.ask(.createVolume(name, labels: labels)) {
      docker.system.print(name)
    }
    return 0
  }
}
