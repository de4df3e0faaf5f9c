import Cluster
import Resources
import Simulation
import Tree

/// A service of a Compose project, decoded into container options and the settings that Compose
/// itself acts on, such as dependencies and replicas.
///
/// `definition` is already in long syntax with defaults (the canonical model). A `ComposeReader`
/// (`keys`) consumes each key that is read or skipped; the rest are reported as not simulated.
struct ComposeService {
  enum Condition: String {
    case started = "service_started"
    case healthy = "service_healthy"
    case completed = "service_completed_successfully"
  }

  struct Dependency {
    let name: String
    let condition: Condition
    let isRequired: Bool
    /// True if `restart` of the dependency also restarts this service.
    let restarts: Bool
  }

  /// A secret or config.
  struct File {
    /// `secrets` or `configs`.
    let section: String
    let source: String
    let target: String
    let user: Int64?
    let group: Int64?
    let mode: UInt16?
  }

  let name: String
  /// The service's entry in the project's canonical model.
  let definition: Value
  /// The container options. Networks and volumes still have their keys from the file, not the
  /// engine's names.
  private(set) var createOptions = DockerCreateOptions()
  private(set) var networks: [DockerEndpoint] = []
  private(set) var dependencies: [Dependency] = []
  private(set) var files: [File] = []
  private(set) var links: [String] = []
  private(set) var replicas: Int = 1
  private(set) var containerName: String = ""
  private(set) var pullPolicy: String = ""
  /// As in `docker run --restart`.
  private(set) var restart: String = ""
  /// The keys that remain unread. `up` and `docker stack deploy` each consume more of them.
  private(set) var reader: ComposeReader

  var image: String { createOptions.image }
  var build: Value? { definition["build"] }

  init(_ name: String, _ definition: Value, project: String) {
    self.name = name
    self.definition = definition
    var keys = ComposeReader(definition)
    reader = keys
    // The project, builds, `watch` and `up` read these from the definition.
    keys.skip("profiles", "env_file", "label_file", "build", "develop", "attach")
    keys.skip("platform", if: ["linux", "linux/amd64", "linux/x86_64"])
    keys.skip("logging.driver", if: ["json-file", "local"])
    createOptions.image = keys.take("image")?.string ?? "\(project)-\(name)"
    containerName = keys.text("container_name")
    pullPolicy = keys.text("pull_policy")
    let counts = [keys.take("scale"), keys.take("deploy.replicas")]
    replicas = Int(clamping: counts.compactMap { $0?.int }.first ?? 1)
    dependencies = keys.map("depends_on") { name, keys in
      Dependency(
        name: name, condition: Condition(rawValue: keys.text("condition")) ?? .started,
        isRequired: keys.flag("required"), restarts: keys.flag("restart"))
    }
    readProcess(&keys)
    readNetworking(&keys)
    readStorage(&keys)
    readLimits(&keys)
    if definition["healthcheck"] != nil { readHealthCheck(&keys) }
    reader = keys
  }

  private mutating func readProcess(_ keys: inout ComposeReader) {
    createOptions.command = keys.list("command")
    if definition["entrypoint"] != nil { createOptions.entrypoint = keys.list("entrypoint") }
    createOptions.environment = keys.entries("environment")
    createOptions.labels = StringMap(keys.entries("labels").map(RunFlags.splitAssignment))
    createOptions.user = keys.text("user")
    createOptions.groups = keys.list("group_add")
    createOptions.workingDirectory = keys.text("working_dir")
    createOptions.hasTerminal = keys.flag("tty")
    createOptions.isInteractive = keys.flag("stdin_open")
    createOptions.usesInit = keys.flag("init")
    createOptions.addedCapabilities = keys.list("cap_add")
    createOptions.droppedCapabilities = keys.list("cap_drop")
    createOptions.isPrivileged = keys.flag("privileged")
    createOptions.stopSignal = keys.text("stop_signal")
    if let grace = Milliseconds(parsing: keys.text("stop_grace_period")) {
      createOptions.stopSeconds = grace.count / 1000
    }
    restart = keys.take("restart")?.string ?? "no"
  }

  private mutating func readNetworking(_ keys: inout ComposeReader) {
    createOptions.hostName = keys.text("hostname")
    createOptions.hosts = keys.list("extra_hosts").map {
      $0.replacing("=", with: ":", maxReplacements: 1)
    }
    createOptions.dns = keys.list("dns")
    createOptions.dnsSearch = keys.list("dns_search")
    createOptions.dnsOptions = keys.list("dns_opt")
    createOptions.exposed = keys.list("expose").map { $0.contains("/") ? $0 : $0 + "/tcp" }
    createOptions.network = keys.take("network_mode")?.string ?? createOptions.network
    links = keys.list("links")
    createOptions.ports = keys.map("ports") { _, keys in
      keys.skip("name", "app_protocol", "mode")
      return DockerPort(
        host: ComposeShortSyntax.range(keys.text("published")[...])?.lowerBound ?? 0,
        container: UInt16(clamping: keys.take("target")?.int ?? 0),
        transport: keys.text("protocol"), address: keys.text("host_ip"))
    }
    let ranked: [(priority: Int64, endpoint: DockerEndpoint)] = keys.map("networks") { key, keys in
      (
        keys.take("priority")?.int ?? 0,
        DockerEndpoint(
          network: key, aliases: keys.list("aliases"), staticAddress: keys.text("ipv4_address"))
      )
    }
    networks = ranked.sorted { $0.priority > $1.priority }.map(\.endpoint)
  }

  private mutating func readStorage(_ keys: inout ComposeReader) {
    createOptions.isReadOnly = keys.flag("read_only")
    createOptions.volumesFrom = keys.list("volumes_from")
    createOptions.mounts = keys.map("volumes") { _, keys in
      keys.skip("consistency", "bind.selinux")
      keys.skip("bind.propagation", if: ["rprivate", "private"])
      return Self.mount(&keys)
    }.compactMap { $0 }
    for text in keys.list("tmpfs") {
      let (mount, notes) = RunFlags.tmpfs(text)
      createOptions.mounts.append(mount)
      if !notes.isEmpty { keys.leaveUnread("tmpfs " + text) }
    }
    for section in ["configs", "secrets"] {
      files += keys.map(section) { _, keys in
        let source = keys.text("source")
        let target = keys.take("target")?.string ?? source
        return File(
          section: section, source: source,
          target: FilePath.absolute(target, in: section == "secrets" ? "/run/secrets" : "/"),
          user: Int64(keys.text("uid")), group: Int64(keys.text("gid")),
          mode: UInt16(keys.text("mode"), radix: 8))
      }
    }
  }

  private static func mount(_ keys: inout ComposeReader) -> DockerMount? {
    var source = keys.text("source")
    let target = keys.text("target")
    if source.hasPrefix("/") { source = FilePath.absolute(source, in: "/") }
    let isReadOnly = keys.flag("read_only")
    // Read `type` from a copy, so that an unsupported type stays unread and produces a note.
    var probe = keys
    guard let kind = DockerMount.Kind(rawValue: probe.text("type")) else { return nil }
    var mount = DockerMount(kind, source: source, target: target, isReadOnly: isReadOnly)
    keys.skip("type")
    mount.skipsCopy = keys.flag("volume.nocopy")
    mount.subpath = keys.text("volume.subpath")
    if let size = Int64(keys.text("tmpfs.size")) { mount.size = size }
    // The short syntax always has a `bind` section; the long syntax needs one to create the path.
    mount.createsSource = kind != .bind || probe.take("bind") != nil
    if keys.take("bind.create_host_path") == false { mount.createsSource = false }
    return mount
  }

  private mutating func readLimits(_ keys: inout ComposeReader) {
    let memory = [keys.text("mem_limit"), keys.text("deploy.resources.limits.memory")]
    createOptions.limits.memory = memory.compactMap { Int64($0) }.first ?? 0
    createOptions.limits.swap = Int64(keys.text("memswap_limit")) ?? 0
    let cpus = [keys.text("cpus"), keys.text("deploy.resources.limits.cpus")]
    createOptions.limits.cpu = cpus.compactMap { try? RunFlags.millicores($0) }.max() ?? 0
    if let quota = keys.take("cpu_quota")?.int, (1...Int64(Int32.max)).contains(quota) {
      createOptions.limits.cpu = quota * 1000 / max(1, keys.take("cpu_period")?.int ?? 100_000)
    }
  }

  private mutating func readHealthCheck(_ keys: inout ComposeReader) {
    var check = DockerHealthCheck(test: keys.list("healthcheck.test"))
    func time(_ key: String, or fallback: Milliseconds) -> Milliseconds {
      let time = Milliseconds(parsing: keys.text("healthcheck." + key))
      return time.flatMap { $0.count > 0 ? $0 : nil } ?? fallback
    }
    check.interval = time("interval", or: check.interval)
    check.timeout = time("timeout", or: check.timeout)
    check.startPeriod = time("start_period", or: check.startPeriod)
    check.startInterval = time("start_interval", or: check.startInterval)
    if let retries = keys.take("healthcheck.retries")?.int, retries > 0 {
      check.retries = Int(clamping: retries)
    }
    createOptions.health =
      keys.flag("healthcheck.disable") ? DockerHealthCheck(test: ["NONE"]) : check
  }
}
