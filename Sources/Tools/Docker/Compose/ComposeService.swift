import Cluster
import Resources
import Simulation
import Tree

/// A service of a compose file: the order for its containers, and what else compose has to know.
struct ComposeService {
  /// When a service counts as there for those that depend on it.
  enum Condition: String {
    case started = "service_started"
    case healthy = "service_healthy"
    case completed = "service_completed_successfully"
  }

  typealias Build = (
    context: String, file: String, target: String, arguments: [(String, String)]
  )

  let name: String
  private(set) var image = ""
  /// The folder and file to build from; nil where the image is pulled.
  private(set) var build: Build?
  /// The rules for files that change (`develop.watch`).
  private(set) var watches: [ComposeWatch] = []
  private(set) var order = DockerOrder()
  /// By their names in the file.
  private(set) var networks: [String] = []
  private(set) var aliases: [String: [String]] = [:]
  private(set) var dependencies: [(name: String, condition: Condition)] = []
  private(set) var replicas = 1
  private(set) var containerName = ""
  /// The `deploy` section; apart from the number of replicas, only a swarm uses it.
  private(set) var deploy: Value = [:]

  private static let properties = [
    "image", "build", "command", "entrypoint", "environment", "env_file", "ports", "expose",
    "volumes", "networks", "depends_on", "restart", "deploy", "healthcheck", "container_name",
    "hostname", "labels", "user", "working_dir", "stdin_open", "tty", "read_only", "scale",
    "mem_limit", "cpus", "stop_grace_period", "profiles", "init", "privileged", "cap_add",
    "cap_drop", "tmpfs", "logging", "secrets", "configs", "extra_hosts", "dns", "pull_policy",
    "platform", "network_mode", "stop_signal", "develop", "links", "security_opt", "ulimits",
    "sysctls", "shm_size", "group_add", "ipc", "pid", "mem_reservation", "annotations",
    "domainname",
  ]

  init(
    _ name: String, _ tree: Value, project: String, _ folder: String, _ file: String,
    variables: StringMap, _ system: inout System
  ) throws(Halt) {
    self.name = name
    for key in tree.object?.names ?? []
    where !Self.properties.contains(key) && !key.hasPrefix("x-") {
      throw .failure(
        "validating \(file): services.\(name) Additional property \(key) is not allowed")
    }
    image = tree["image"]?.string ?? ""
    if let build = tree["build"] {
      let context = build.string ?? build["context"]?.string ?? "."
      self.build = (
        FilePath.absolute(context, in: folder), build["dockerfile"]?.string ?? "Dockerfile",
        build["target"]?.string ?? "", Self.pairs(build["args"])
      )
      if image.isEmpty { image = "\(project)-\(name)" }
    }
    guard !image.isEmpty else {
      throw .failure(
        "service \"\(name)\" has neither an image nor a build context specified: invalid compose project"
      )
    }
    order.image = image
    order.command = Self.words(tree["command"])
    if let entrypoint = tree["entrypoint"] { order.entrypoint = Self.words(entrypoint) }
    order.environment = try Self.environment(tree, folder, variables, &system)
    order.labels = StringMap(Self.pairs(tree["labels"]))
    order.hostName = tree["hostname"]?.string ?? ""
    order.user = Self.text(tree["user"])
    order.folder = tree["working_dir"]?.string ?? ""
    order.hasTerminal = tree["tty"]?.bool ?? false
    order.isInteractive = tree["stdin_open"]?.bool ?? false
    order.isReadOnly = tree["read_only"]?.bool ?? false
    order.addedCapabilities = tree["cap_add"]?.array?.compactMap(\.string) ?? []
    order.droppedCapabilities = tree["cap_drop"]?.array?.compactMap(\.string) ?? []
    order.isPrivileged = tree["privileged"]?.bool ?? false
    order.stopSignal = tree["stop_signal"]?.string ?? ""
    if let grace = Self.time(tree["stop_grace_period"]) { order.stopSeconds = grace.count / 1000 }
    order.hosts = Self.pairs(tree["extra_hosts"]).map {
      $0.1.isEmpty ? $0.0 : "\($0.0):\($0.1)"
    }
    for port in tree["ports"]?.array ?? [] {
      if let target = port["target"] {
        let published = Self.text(port["published"])
        order.ports += try OrderFlags.ports(
          (published.isEmpty ? "" : published + ":") + Self.text(target))
      } else {
        order.ports += try OrderFlags.ports(Self.text(port))
      }
    }
    order.exposed = (tree["expose"]?.array ?? []).map { Self.text($0) + "/tcp" }
    for volume in tree["volumes"]?.array ?? [] { order.mounts.append(Self.mount(volume, folder)) }
    let temporary = tree["tmpfs"]?.array?.map(Self.text) ?? [Self.text(tree["tmpfs"])]
    for target in temporary where !target.isEmpty {
      order.mounts.append(DockerMount(.tmpfs, source: "", target: target))
    }
    order.limits.restart = try OrderFlags.restart(tree["restart"].map(Self.text) ?? "no")
    let limits = tree["deploy"]?["resources"]?["limits"]
    order.limits.memory = try OrderFlags.bytes(
      Self.text(tree["mem_limit"] ?? limits?["memory"]), flag: "mem_limit")
    order.limits.cpu = try OrderFlags.processors(Self.text(tree["cpus"] ?? limits?["cpus"]))
    if let check = tree["healthcheck"] { order.health = Self.health(check) }
    readNetworks(tree)
    deploy = tree["deploy"] ?? [:]
    if let others = tree["depends_on"]?.object {
      dependencies = others.map {
        ($0.key, Condition(rawValue: $0.value["condition"]?.string ?? "") ?? .started)
      }
    } else {
      dependencies = (tree["depends_on"]?.array ?? []).compactMap(\.string).map { ($0, .started) }
    }
    replicas = Int(clamping: tree["scale"]?.int ?? tree["deploy"]?["replicas"]?.int ?? 1)
    containerName = tree["container_name"]?.string ?? ""
    watches = (tree["develop"]?["watch"]?.array ?? []).map { ComposeWatch($0, folder) }
  }

  private mutating func readNetworks(_ tree: Value) {
    if let mode = tree["network_mode"]?.string {
      order.network = mode
      return
    }
    networks =
      tree["networks"]?.array?.compactMap(\.string) ?? tree["networks"]?.object?.names ?? [
        "default"
      ]
    for name in networks {
      let own = tree["networks"]?.object.flatMap { $0[name] }
      aliases[name] = own?["aliases"]?.array?.compactMap(\.string) ?? []
      if name == networks.first { order.address = own?["ipv4_address"]?.string ?? "" }
    }
  }

  /// Variables of files first, then the service's own; a name alone takes the shell's value.
  private static func environment(
    _ tree: Value, _ folder: String, _ known: StringMap, _ system: inout System
  ) throws(Halt) -> [String] {
    var result: [String] = []
    let files = tree["env_file"]?.array ?? tree["env_file"].map { [$0] } ?? []
    for file in files {
      let path = FilePath.absolute(file.string ?? file["path"]?.string ?? "", in: folder)
      guard case .text(let text) = try system.find(path) else {
        if file["required"]?.bool == false { continue }
        throw .failure("env file \(path) not found: stat \(path): no such file or directory")
      }
      result += text.split(separator: "\n").map { $0.trimmed }
        .filter { !$0.isEmpty && !$0.hasPrefix("#") }
    }
    if let fields = tree["environment"]?.object {
      for (name, value) in fields {
        if value == .null {
          known[name].map { result.append("\(name)=\($0)") }
        } else {
          result.append("\(name)=\(text(value))")
        }
      }
    }
    for item in tree["environment"]?.array ?? [] {
      let text = text(item)
      if text.contains("=") {
        result.append(text)
      } else if let value = known[text] {
        result.append("\(text)=\(value)")
      }
    }
    return result
  }

  private static func time(_ value: Value?) -> Milliseconds? {
    value?.string.flatMap { Milliseconds(parsing: $0) }
  }

  private static func health(_ tree: Value) -> DockerHealthCheck {
    if tree["disable"]?.bool == true { return DockerHealthCheck(test: ["NONE"]) }
    let test = tree["test"]
    var check = DockerHealthCheck(
      test: test?.array?.compactMap(\.string) ?? ["CMD-SHELL", test?.string ?? "true"])
    check.interval = time(tree["interval"]) ?? check.interval
    check.timeout = time(tree["timeout"]) ?? check.timeout
    check.startPeriod = time(tree["start_period"]) ?? check.startPeriod
    check.startInterval = time(tree["start_interval"]) ?? check.startInterval
    check.retries = tree["retries"]?.int.map { Int(clamping: $0) } ?? check.retries
    return check
  }

  private static func mount(_ value: Value, _ folder: String) -> DockerMount {
    func source(_ text: String) -> (DockerMount.Kind, String) {
      guard text.hasPrefix(".") || text.hasPrefix("/") || text.hasPrefix("~") else {
        return (.volume, text)
      }
      return (.bind, FilePath.absolute(text, in: folder))
    }
    if let target = value["target"]?.string {
      let (kind, place) = source(value["source"]?.string ?? "")
      return DockerMount(
        DockerMount.Kind(rawValue: value["type"]?.string ?? "") ?? kind, source: place,
        target: target, isReadOnly: value["read_only"]?.bool ?? false)
    }
    let parts = text(value).split(separator: ":").map(String.init)
    guard parts.count > 1 else {
      return DockerMount(.volume, source: "", target: parts.first ?? "/")
    }
    let (kind, place) = source(parts[0])
    return DockerMount(
      kind, source: place, target: parts[1], isReadOnly: parts.dropFirst(2).first == "ro")
  }

  static func text(_ value: Value?) -> String {
    switch value {
    case .string(let text)?: text
    case .int(let number)?: String(number)
    case .decimal(let text)?: text
    case .bool(let flag)?: flag ? "true" : "false"
    default: ""
    }
  }

  /// A line, or a list of words.
  private static func words(_ value: Value?) -> [String] {
    value?.array?.map(text) ?? BuildVariables.words(text(value))
  }

  /// `NAME: VALUE`, or a list of `NAME=VALUE`.
  static func pairs(_ value: Value?) -> [(String, String)] {
    if let fields = value?.object { return fields.map { ($0.key, text($0.value)) } }
    return (value?.array ?? []).map { OrderFlags.pair(text($0)) }
  }
}
