import Cluster
import Flags
import Hashing
import Resources
import Simulation
import Tree

/// The build cache as buildx lists it, with one record for each distinct layer.
struct BuildCache {
  struct Record {
    let id: String
    let size: Int64
    let created: Int64
    /// True when a local image has the same layer, so that the record takes no extra space.
    let isShared: Bool
  }

  let records: [Record]

  init(_ builds: [DockerImage], besides images: [DockerImage]) {
    let imageLayers = Set(images.flatMap(\.layers).map(\.digest))
    var seen: Set<String> = []
    records = builds.flatMap(\.layers).filter { !$0.isEmpty && seen.insert($0.digest).inserted }
      .map {
        Record(
          id: String(SHA256.hex(of: $0.digest).prefix(25)), size: $0.size, created: $0.created,
          isShared: imageLayers.contains($0.digest))
      }
  }

  /// The size in bytes of the records that no image shares.
  var size: Int64 { records.reduce(0) { $0 + ($1.isShared ? 0 : $1.size) } }

  /// Aligns columns with tab characters, like Go's tabwriter with a tab stop every eight columns.
  static func columns(_ rows: [[String]]) -> String {
    rows.map { row in
      row.enumerated().map { column, cell in
        guard column < row.count - 1 else { return cell }
        let width = rows.map { $0.count > column ? $0[column].count + 1 : 0 }.max() ?? 0
        let stops = (width + 7) / 8 - cell.count / 8
        return cell + String(repeating: "\t", count: max(1, stops))
      }.joined()
    }.joined(separator: "\n")
  }

  func table(at now: Instant) -> String {
    Self.columns(
      [["ID", "RECLAIMABLE", "SIZE", "LAST ACCESSED"]]
        + records.map { record in
          let size = DockerUnits.size(record.size, digits: 4) + (record.isShared ? "*" : "")
          return [
            record.id + String(repeating: " ", count: 15), "true ",
            size + String(repeating: " ", count: max(0, 10 - size.count)),
            DockerUnits.humanDuration(seconds: max(0, now.unixSeconds - record.created)) + " ago",
          ]
        })
  }
}

extension DockerClient {
  mutating func buildCache() throws(Halt) -> BuildCache {
    let images = try images()
    guard case .images(let builds) = try ask(.build(.look)) else {
      return BuildCache([], besides: [])
    }
    return BuildCache(builds, besides: images)
  }
}

/// `docker builder prune`: clears the build cache.
struct BuilderPruneVerb: DockerVerb {
  let path = ["builder", "prune"]
  let aliases = [["buildx", "prune"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec("all", "a", .bool), FlagSpec("force", "f", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if !flags.bool("force") {
      let scope = flags.bool("all") ? "all build cache" : "all dangling build cache"
      let question =
        "WARNING! This will remove \(scope). Are you sure you want to continue? [y/N] "
      guard try docker.confirms(question) else { return 0 }
    }
    let cache = try docker.buildCache()
    _ = try docker.ask(.build(.prune))
    if !cache.records.isEmpty { docker.system.print(cache.table(at: docker.system.now())) }
    docker.system.print("Total:\t\(DockerUnits.size(cache.size, digits: 4))")
    return 0
  }
}

/// `docker buildx du`: shows the disk usage of the build cache.
struct BuilderDiskVerb: DockerVerb {
  let path = ["buildx", "du"]
  let aliases = [["builder", "du"]]
  let arguments = ""
  let count = PositionalCount.none

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let cache = try docker.buildCache()
    docker.system.print(cache.table(at: docker.system.now()))
    let shared = cache.records.filter(\.isShared).reduce(0) { $0 + $1.size }
    let total = cache.records.reduce(0) { $0 + $1.size }
    var rows: [[String]] = []
    func add(_ name: String, _ size: Int64) {
      rows.append([name, DockerUnits.size(size, digits: 4)])
    }
    if shared > 0 {
      add("Shared:", shared)
      add("Private:", total - shared)
    }
    add("Reclaimable:", total)
    add("Total:", total)
    docker.system.print(BuildCache.columns(rows))
    return 0
  }
}

/// `docker buildx ls`. Only the engine's default builder is simulated.
struct BuilderListVerb: DockerVerb {
  let path = ["buildx", "ls"]
  let aliases = [["builder", "ls"]]
  let arguments = ""
  let count = PositionalCount.none
  let flags = [FlagSpec.format]
  let ineffectiveFlags: [String] = ["no-trunc"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    _ = try docker.ask(.version)
    func row(
      _ name: String, _ driver: String, status: String, buildKit: String, platforms: String
    ) -> DockerRow {
      [
        ("Buildkit", buildKit), ("DriverEndpoint", driver), ("Name", name),
        ("Platforms", platforms),
        ("Status", status),
      ]
    }
    try DockerTable(
      columns: ["Name", "DriverEndpoint", "Status", "Buildkit", "Platforms"],
      headings: ["Name": "NAME/NODE", "DriverEndpoint": "DRIVER/ENDPOINT"]
    ).print(
      [
        row("default*", "docker", status: "", buildKit: "", platforms: ""),
        row(
          " \\_ default", " \\_ default", status: "running", buildKit: DockerVersion.buildKit,
          platforms: "linux/amd64 (+3), linux/386"),
      ], format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker buildx inspect`: describes the default builder.
struct BuilderInspectVerb: DockerVerb {
  let path = ["buildx", "inspect"]
  let arguments = "[NAME]"
  let count = PositionalCount.atMost(1)
  let ineffectiveFlags: [String] = ["bootstrap"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    try BuilderName.check(flags.positional.first ?? "")
    _ = try docker.ask(.version)
    docker.system.print(
      """
      Name:   default
      Driver: docker

      Nodes:
      Name:             default
      Endpoint:         default
      Status:           running
      BuildKit version: \(DockerVersion.buildKit)
      Platforms:        linux/amd64, linux/amd64/v2, linux/amd64/v3, linux/amd64/v4, linux/386
      """)
    return 0
  }
}

/// `docker buildx create` and `use`. Additional builders are not simulated, so `create` produces a
/// note and `use` accepts only `default`.
struct OtherBuilderVerb: DockerVerb {
  let name: String
  var path: [String] { ["buildx", name] }
  var arguments: String { name == "create" ? "[OPTIONS] [CONTEXT|ENDPOINT]" : "[OPTIONS] NAME" }
  let count = PositionalCount.atMost(1)
  /// The note about the command covers its flags.
  var ineffectiveFlags: [String] { unsimulatedFlags.map(\.name) }

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard name == "use" else {
      docker.system.report(BuildLimitations.features["docker buildx create"])
      return 1
    }
    try BuilderName.check(flags.positional.first ?? "")
    return 0
  }
}

/// Validates a builder's name. Only `default` exists.
enum BuilderName {
  static func check(_ name: String) throws(Halt) {
    guard name.isEmpty || name == "default" else {
      throw .failure("ERROR: no builder \(quoted(name)) found")
    }
  }
}

/// `docker buildx version`.
struct BuilderVersionVerb: DockerVerb {
  let path = ["buildx", "version"]
  let arguments = ""
  let count = PositionalCount.none

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    docker.system.print("github.com/docker/buildx \(DockerVersion.buildx)")
    return 0
  }
}
