import Cluster
import Flags
import Hashing
import Resources
import Simulation
import Tree

/// The build cache, step by step, as buildx lists it.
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
    let kept = Set(images.flatMap(\.layers).map(\.digest))
    var seen: Set<String> = []
    records = builds.flatMap(\.layers).filter { !$0.isEmpty && seen.insert($0.digest).inserted }
      .map {
        Record(
          id: String(SHA256.hex(of: $0.digest).prefix(25)), size: $0.size, created: $0.created,
          isShared: kept.contains($0.digest))
      }
  }

  /// The bytes that are there for the cache alone.
  var size: Int64 { records.reduce(0) { $0 + ($1.isShared ? 0 : $1.size) } }

  /// Columns that tabs keep apart, as Go's tabwriter sets them with a stop every eight columns.
  static func columns(_ rows: [[String]]) -> String {
    rows.map { row in
      row.enumerated().map { place, cell in
        guard place < row.count - 1 else { return cell }
        let width = rows.map { $0.count > place ? $0[place].count + 1 : 0 }.max() ?? 0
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
            DockerUnits.span(seconds: max(0, now.unixSeconds - record.created)) + " ago",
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

/// `docker builder prune`: forgets the steps of earlier builds, so that the next one does them again.
struct BuilderPruneVerb: DockerVerb {
  let path = ["builder", "prune"]
  let aliases = [["buildx", "prune"]]
  let arguments = "[OPTIONS]"
  let count = WordCount.none
  let flags = [FlagSpec("all", "a", .bool), FlagSpec("force", "f", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if !flags.bool("force") {
      let what = flags.bool("all") ? "all build cache" : "all dangling build cache"
      let question =
        "WARNING! This will remove \(what). Are you sure you want to continue? [y/N] "
      guard try docker.confirms(question) else { return 0 }
    }
    let cache = try docker.buildCache()
    _ = try docker.ask(.build(.prune))
    if !cache.records.isEmpty { docker.system.print(cache.table(at: docker.system.now())) }
    docker.system.print("Total:\t\(DockerUnits.size(cache.size, digits: 4))")
    return 0
  }
}

/// `docker buildx du`: what builds have left behind.
struct BuilderDiskVerb: DockerVerb {
  let path = ["buildx", "du"]
  let aliases = [["builder", "du"]]
  let arguments = ""
  let count = WordCount.none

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

/// `docker buildx ls`: the builders; the engine's own BuildKit is the only one here.
struct BuilderListVerb: DockerVerb {
  let path = ["buildx", "ls"]
  let aliases = [["builder", "ls"]]
  let arguments = ""
  let count = WordCount.none
  let flags = [FlagSpec.format]
  let ineffectiveFlags: [String] = ["no-trunc"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    _ = try docker.ask(.version)
    func row(_ name: String, _ driver: String, _ state: [String]) -> DockerRow {
      [
        ("Buildkit", state[1]), ("DriverEndpoint", driver), ("Name", name), ("Platforms", state[2]),
        ("Status", state[0]),
      ]
    }
    try DockerTable(
      columns: ["Name", "DriverEndpoint", "Status", "Buildkit", "Platforms"],
      headings: ["Name": "NAME/NODE", "DriverEndpoint": "DRIVER/ENDPOINT"]
    ).print(
      [
        row("default*", "docker", ["", "", ""]),
        row(
          " \\_ default", " \\_ default",
          ["running", DockerVersion.buildKit, "linux/amd64 (+3), linux/386"]),
      ], format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker buildx inspect`: the engine's own builder in detail.
struct BuilderInspectVerb: DockerVerb {
  let path = ["buildx", "inspect"]
  let arguments = "[NAME]"
  let count = WordCount.atMost(1)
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

/// `docker buildx create` and `use`: other builders than the engine's own, which the model does not have.
struct OtherBuilderVerb: DockerVerb {
  let name: String
  var path: [String] { ["buildx", name] }
  var arguments: String { name == "create" ? "[OPTIONS] [CONTEXT|ENDPOINT]" : "[OPTIONS] NAME" }
  let count = WordCount.atMost(1)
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

/// The names of builders. The engine's own is the only one.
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
  let count = WordCount.none

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    docker.system.print("github.com/docker/buildx \(DockerVersion.buildx)")
    return 0
  }
}
