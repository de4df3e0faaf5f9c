import Cluster
import Flags
import Tree

/// `docker version`. It prints the client's version even if the engine is unreachable.
struct DockerVersionVerb: DockerVerb {
  let path = ["version"]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec("format", "f")]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if !flags.string("format").isEmpty {
      let version: Value = [
        "Version": .string(DockerVersion.client), "ApiVersion": .string(DockerVersion.api),
        "APIVersion": .string(DockerVersion.api), "GoVersion": "go1.24.3", "Os": "linux",
        "Arch": "amd64",
      ]
      try docker.print(["Client": version, "Server": version], format: flags.string("format"))
      return 0
    }
    docker.system.print(
      """
      Client:
       Version:           \(DockerVersion.client)
       API version:       \(DockerVersion.api)
       Go version:        go1.24.3
       Git commit:        \(DockerVersion.commit)
       Built:             Fri May 30 12:07:14 2025
       OS/Arch:           linux/amd64
       Context:           default
      """)
    _ = try docker.ask(.version)
    docker.system.print(
      """

      Server: Docker Engine - Community
       Engine:
        Version:          \(DockerVersion.client)
        API version:      \(DockerVersion.api) (minimum version 1.24)
        Go version:       go1.24.3
        OS/Arch:          linux/amd64
       containerd:
        Version:          1.7.27
       runc:
        Version:          1.2.5
      """)
    return 0
  }
}

/// `docker info`. The host's hardware, kernel and drivers are fixed values.
struct DockerInfoVerb: DockerVerb {
  let path = ["info"]
  let aliases = [["system", "info"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec("format", "f")]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let containers = try docker.containers()
    let machine: String = docker.machine
    let engineName: String =
      machine.isEmpty ? docker.system.hostName : docker.system.machineName(for: machine)
    if !flags.string("format").isEmpty {
      var swarm: Value = ["LocalNodeState": "inactive", "NodeID": "", "ControlAvailable": false]
      if case .success(.swarm(let state, let id)) = try docker.try(.swarm(.state)) {
        let isManager = state.nodes.first { $0.id == id }?.isManager ?? false
        swarm = [
          "LocalNodeState": "active", "NodeID": .string(id), "ControlAvailable": .bool(isManager),
          "Nodes": .int(Int64(state.nodes.count)),
        ]
      }
      let tree: Value = [
        "Containers": .int(Int64(containers.count)),
        "ContainersRunning": .int(Int64(containers.count { $0.state == .running })),
        "Images": .int(Int64(try docker.images().count)), "Driver": "overlay2", "NCPU": 4,
        "ServerVersion": .string(DockerVersion.client), "Name": .string(engineName),
        "OperatingSystem": "Debian GNU/Linux 12 (bookworm)", "OSType": "linux", "Swarm": swarm,
        "ContainersPaused": .int(Int64(containers.count { $0.state == .paused })),
        "ContainersStopped": .int(Int64(containers.count { !$0.isRunning })),
        "LoggingDriver": "json-file", "CgroupDriver": "systemd", "CgroupVersion": "2",
        "DefaultRuntime": "runc", "KernelVersion": "6.1.0-32-amd64", "Architecture": "x86_64",
        "MemTotal": 8_323_584_000, "DockerRootDir": "/var/lib/docker",
      ]
      try docker.print(tree, format: flags.string("format"))
      return 0
    }
    docker.system.print(
      "Client:\n Version:    \(DockerVersion.client)\n Context:    default\n Debug Mode: false\n")
    func count(_ state: DockerContainer.State) -> Int { containers.count { $0.state == state } }
    docker.system.print(
      """
      Server:
       Containers: \(containers.count)
        Running: \(count(.running))
        Paused: \(count(.paused))
        Stopped: \(containers.count - count(.running) - count(.paused))
       Images: \(try docker.images().count)
       Server Version: \(DockerVersion.client)
       Storage Driver: overlay2
       Logging Driver: json-file
       Cgroup Driver: systemd
       Cgroup Version: 2
      \(try swarm(&docker))
       Runtimes: io.containerd.runc.v2 runc
       Default Runtime: runc
       Kernel Version: 6.1.0-32-amd64
       Operating System: Debian GNU/Linux 12 (bookworm)
       OSType: linux
       Architecture: x86_64
       CPUs: 4
       Total Memory: 7.752GiB
       Name: \(engineName)
       Docker Root Dir: /var/lib/docker
      """)
    return 0
  }

  private func swarm(_ docker: inout DockerClient) throws(Halt) -> String {
    guard case .success(.swarm(let swarm, let id)) = try docker.try(.swarm(.state)),
      let localNode = swarm.nodes.first(where: { $0.id == id })
    else { return " Swarm: inactive" }
    var text = " Swarm: active\n  NodeID: \(id)\n  Is Manager: \(localNode.isManager)\n"
    if localNode.isManager {
      text +=
        "  ClusterID: \(swarm.id)\n  Managers: \(swarm.nodes.count(where: \.isManager))\n  Nodes: \(swarm.nodes.count)\n"
    }
    return text + "  Node Address: \(localNode.address)"
  }
}

/// `docker system df`: the disk usage of images, containers, volumes and the build cache.
struct SystemDiskVerb: DockerVerb {
  let path = ["system", "df"]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec.format]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let images = try docker.images()
    let containers = try docker.containers()
    guard case .volumes(let volumes) = try docker.ask(.volumes) else { return 1 }
    // Count a layer once, even if several images share it.
    var layers: [String: Int64] = [:]
    for layer in images.flatMap(\.layers) { layers[layer.digest] = layer.size }
    let used = images.filter { image in containers.contains { $0.imageID == image.id } }
    var usedLayers: [String: Int64] = [:]
    for layer in used.flatMap(\.layers) { usedLayers[layer.digest] = layer.size }
    func sum(_ sizes: [String: Int64]) -> Int64 { sizes.reduce(0) { $0 + $1.value } }
    let size = sum(layers)
    let reclaimable = sum(layers) - sum(usedLayers)
    func row(_ type: String, _ total: Int, _ active: Int, _ size: Int64, _ reclaimable: Int64)
      -> DockerRow
    {
      let share = size == 0 || type == "Build Cache" ? "" : " (\(reclaimable * 100 / size)%)"
      return [
        ("Active", String(active)),
        ("Reclaimable", DockerUnits.size(reclaimable, digits: 4) + share),
        ("Size", DockerUnits.size(size, digits: 4)), ("TotalCount", String(total)), ("Type", type),
      ]
    }
    /// A row in which the unused objects count as reclaimable.
    func row(_ type: String, _ objects: [(size: Int64, isUsed: Bool)]) -> DockerRow {
      let unused = objects.filter { !$0.isUsed }
      return row(
        type, objects.count, objects.count - unused.count, objects.reduce(0) { $0 + $1.size },
        unused.reduce(0) { $0 + $1.size })
    }
    let cache = try docker.buildCache()
    let containerUsage = containers.map { (size: docker.size(of: $0), isUsed: $0.isRunning) }
    let volumeUsage = volumes.map { volume in
      (
        size: docker.system.size(of: volume, on: docker.machine),
        isUsed: containers.contains { $0.mounts.contains { $0.source == volume.name } }
      )
    }
    try DockerTable(
      columns: ["Type", "TotalCount", "Active", "Size", "Reclaimable"],
      headings: [
        "Type": "TYPE", "TotalCount": "TOTAL", "Active": "ACTIVE", "Size": "SIZE",
        "Reclaimable": "RECLAIMABLE",
      ]
    ).print(
      [
        row("Images", images.count, used.count, size, reclaimable),
        row("Containers", containerUsage),
        row("Local Volumes", volumeUsage),
        row("Build Cache", cache.records.count, 0, cache.size, cache.size),
      ], format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker stats`. It prints one sample of resource usage instead of streaming.
struct DockerStatsVerb: DockerVerb {
  let path = ["stats"]
  let aliases = [["container", "stats"]]
  let arguments = "[OPTIONS] [CONTAINER...]"
  let count = PositionalCount.any
  let flags = [FlagSpec("all", "a", .bool), .format, FlagSpec("no-stream", nil, .bool), .noTrunc]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    var containers = try docker.containers().filter { $0.isRunning || flags.bool("all") }
    if !flags.positional.isEmpty { containers = [] }
    for name in flags.positional { containers.append(try docker.container(name)) }
    if !flags.bool("no-stream") { docker.report(feature: "docker stats") }
    let rows: [DockerRow] = containers.map { container in
      let usage = docker.system.use(of: container)
      let traffic = docker.system.traffic(of: container)
      // Without a limit, Docker shows the host's memory, which `docker info` also reports.
      let limit = container.limits.memory == 0 ? 8_323_584 * 1000 : container.limits.memory
      let memoryHundredths = usage.memory * 10_000 / max(1, limit)
      func percent(_ hundredths: Int64) -> String {
        "\(hundredths / 100).\(String(hundredths % 100 + 100).dropFirst())%"
      }
      return [
        ("BlockIO", "0B / 0B"), ("CPUPerc", percent(usage.processor * 10)),
        ("Container", container.name),
        ("ID", flags.bool("no-trunc") ? container.id : container.shortID),
        ("MemPerc", percent(memoryHundredths)),
        ("MemUsage", "\(DockerUnits.binary(usage.memory)) / \(DockerUnits.binary(limit))"),
        ("Name", container.name),
        ("NetIO", "\(DockerUnits.size(traffic.received)) / \(DockerUnits.size(traffic.sent))"),
        ("PIDs", String(usage.processes)),
      ]
    }
    try DockerTable(
      columns: ["ID", "Name", "CPUPerc", "MemUsage", "MemPerc", "NetIO", "BlockIO", "PIDs"],
      headings: [
        "ID": "CONTAINER ID", "Name": "NAME", "CPUPerc": "CPU %", "MemUsage": "MEM USAGE / LIMIT",
        "MemPerc": "MEM %", "NetIO": "NET I/O", "BlockIO": "BLOCK I/O", "PIDs": "PIDS",
        "Container": "CONTAINER",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}
