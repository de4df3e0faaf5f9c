import Tree

/// The Go types of moby's API, which decide how an `inspect` template prints a whole struct, map or
/// slice.
indirect enum InspectType: Sendable {
  case text, flag, number
  case list(InspectType)
  case map(InspectType)
  case pointer(InspectType)
  /// All fields, in the order of their declaration.
  case structure([(String, InspectType)])
  /// A struct that is only partly simulated. Its scalar fields are not listed.
  case partial([(String, InspectType)])

  private static let strings: InspectType = .list(.text)
  private static let labels: InspectType = .map(.text)
  private static let set: InspectType = .map(.structure([]))
  private static let ports: InspectType = .map(.list(.structure(fields("HostIp HostPort"))))

  private static func fields(_ names: String, _ type: InspectType = .text) -> [(
    String, InspectType
  )] {
    names.split(separator: " ").map { (String($0), type) }
  }

  private static let state: InspectType = .structure(
    [
      fields("Status"), fields("Running Paused Restarting OOMKilled Dead", .flag),
      fields("Pid ExitCode", .number), fields("Error StartedAt FinishedAt"),
      fields(
        "Health",
        .pointer(
          .structure([
            ("Status", .text), ("FailingStreak", .number), ("Log", .list(.pointer(.partial([])))),
          ]))),
    ].flatMap { $0 })
  private static let host: InspectType = .partial(
    fields("Binds VolumesFrom CapAdd CapDrop ExtraHosts GroupAdd", strings) + [
      ("PortBindings", ports), ("LogConfig", .structure([("Type", .text), ("Config", labels)])),
      ("RestartPolicy", .structure([("Name", .text), ("MaximumRetryCount", .number)])),
    ])
  private static let configuration: InspectType = .partial(
    fields("Env Cmd Entrypoint OnBuild", strings) + [
      ("ExposedPorts", set), ("Volumes", set), ("Labels", labels),
      ("Healthcheck", .pointer(.partial([]))),
    ])
  private static let mount: InspectType = .structure(
    fields("Type Name Source Destination Driver Mode") + [("RW", .flag), ("Propagation", .text)])
  private static let endpoint: InspectType = .partial(
    fields("Links Aliases DNSNames", strings) + [("IPAMConfig", .pointer(.partial([])))])
  private static let addressing: InspectType = .structure([
    ("Driver", .text), ("Options", labels),
    ("Config", .list(.structure(fields("Subnet IPRange Gateway") + [("AuxAddress", labels)]))),
  ])

  /// A container, image, network or volume. Fields of the same name have compatible types.
  static let object: InspectType = .partial([
    ("State", state), ("HostConfig", host), ("Config", configuration), ("Mounts", .list(mount)),
    ("NetworkSettings", .partial([("Ports", ports), ("Networks", .map(.pointer(endpoint)))])),
    ("RootFS", .structure([("Type", .text), ("Layers", strings)])), ("IPAM", addressing),
    ("Containers", .map(.structure(fields("Name EndpointID MacAddress IPv4Address IPv6Address")))),
    ("Labels", labels), ("Options", labels),
  ])

  /// True if a template uses a JSON name that differs from the Go field's, such as `Id` for `ID`.
  /// The real client then fails on the struct, and runs the template on the raw JSON instead.
  static func isForJSON(_ template: String) -> Bool {
    template.split { !$0.isLetter && $0 != "." }.flatMap {
      $0.split(separator: ".", omittingEmptySubsequences: false).dropFirst()
    }
    .contains { ["Id", "HostIp", "NanoCpus", "Dns", "DnsOptions", "DnsSearch"].contains($0) }
  }

  /// The type at a path, after following a pointer as templates do.
  func type(at path: [String]) -> InspectType? {
    if case .pointer(let target) = self { return target.type(at: path) }
    guard let name = path.first else { return self }
    let rest: [String] = Array(path.dropFirst())
    switch self {
    case .list(let element), .map(let element): return element.type(at: rest)
    case .structure(let fields), .partial(let fields):
      return fields.first { $0.0 == name }?.1.type(at: rest)
    default: return nil
    }
  }

  /// Replaces nil slices and maps with empty ones, as `len`, `index` and `range` treat them.
  func withEmptyCollections(_ value: Value) -> Value {
    if value == .null, case .list = self { return .array([]) }
    if value == .null, case .map = self { return [:] }
    guard let fields = value.object else { return value }
    return .object(
      Fields(
        fields.map { ($0.key, type(at: [$0.key])?.withEmptyCollections($0.value) ?? $0.value) }))
  }

  /// Formats a value like Go's `%v`. Returns nil for a struct that is only partly simulated.
  func printed(_ value: Value) -> String? {
    switch self {
    case .text: return value.string ?? ""
    case .flag: return value == .null ? "false" : value.goPrinted
    case .number: return value == .null ? "0" : value.goPrinted
    case .pointer:
      // Go prints the address of a nested pointer. Derive a plausible, stable one from the value.
      if value == .null { return "<nil>" }
      let hash: Int = value.json().utf8.reduce(0) { ($0 * 31 + Int($1)) % 0x20000 }
      return "0xc000" + String(0x100000 + hash * 16, radix: 16)
    case .list(let element):
      return "[" + (value.array ?? []).compactMap(element.printed).joined(separator: " ") + "]"
    case .map(let element):
      let members: [String] = (value.object ?? Fields()).map {
        "\($0.key):\(element.printed($0.value) ?? "")"
      }
      return "map[" + members.joined(separator: " ") + "]"
    case .structure(let fields):
      return value == .null
        ? "<nil>"
        : "{" + fields.compactMap { $1.printed(value[$0] ?? .null) }.joined(separator: " ") + "}"
    case .partial: return value == .null ? "<nil>" : nil
    }
  }
}
