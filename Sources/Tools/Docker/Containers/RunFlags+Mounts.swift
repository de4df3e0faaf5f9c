import Cluster
import Flags
import Messages
import Tree

// `--volume`, `--mount` and `--tmpfs`.
extension RunFlags {
  private static let volumeModes: [Substring] = [
    "ro", "rw", "z", "Z", "nocopy", "consistent", "cached", "delegated", "private", "rprivate",
    "shared", "rshared", "slave", "rslave",
  ]

  private static let sharedPropagations: [Substring] = ["shared", "rshared", "slave", "rslave"]
  /// Options that need no note, because the simulated tmpfs already behaves this way.
  private static let assumedTmpfsOptions: [String] = ["rw", "exec", "private", "rprivate"]

  private static func ignored(option: some StringProtocol, of flag: String) -> Limitation? {
    DockerLimitations.features["other mount options", shownAs: "\(flag) \(option)"]?.asAdvice
  }

  /// `-v [SOURCE:]PATH[:OPTIONS]`. A source that starts with a slash or a dot is a host path.
  static func volume(_ text: String, _ docker: inout DockerClient) throws(Halt) -> DockerMount {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard !parts.contains("") else {
      throw docker.usageError("invalid spec: \(text): empty section between colons")
    }
    // The client reads `C:` as a Windows drive, so it allows one more colon and the engine reports
    // the error.
    guard parts.count <= (parts[0].count == 1 ? 4 : 3) else {
      throw docker.usageError("invalid spec: \(text): too many colons")
    }
    guard parts.count > 1 else { return DockerMount(.volume, source: "", target: text) }
    let invalid = "Error response from daemon: invalid volume specification: '\(text)'"
    guard parts.count <= 3, !volumeModes.contains(parts[1][...]) else {
      throw docker.usageError(invalid)
    }
    let modes = parts.count == 3 ? parts[2].split(separator: ",") : []
    guard modes.allSatisfy(volumeModes.contains), !(modes.contains("ro") && modes.contains("rw"))
    else { throw docker.usageError("Error response from daemon: invalid mode: \(parts[2])") }
    let isBind = parts[0].hasPrefix("/") || parts[0].hasPrefix(".")
    var mount = DockerMount(
      isBind ? .bind : .volume, source: isBind ? docker.system.absolute(parts[0]) : parts[0],
      target: parts[1], isReadOnly: modes.contains("ro"))
    mount.skipsCopy = modes.contains("nocopy")
    for mode in modes where sharedPropagations.contains(mode) {
      docker.system.report(ignored(option: mode, of: "--volume"))
    }
    // Leave an invalid volume name to the engine, whose error has a different wording.
    if let problem = mount.problem, problem != DockerVolume.problem(ofName: mount.source) {
      docker.system.explain(mount.reasonForProblem)
      throw docker.usageError("\(invalid): \(problem)")
    }
    return mount
  }

  /// `--mount type=volume,source=data,target=/data,readonly` (docker/cli, opts/mount.go).
  static func mount(_ text: String, _ docker: inout DockerClient) throws(Halt) -> DockerMount {
    var mount = DockerMount(.volume, source: "", target: "")
    mount.createsSource = false
    var type: String = "volume"
    // The mount types that option names imply, such as `tmpfs` for `tmpfs-size`.
    var prefixes: [Substring] = []
    func invalid(_ reason: String) -> Halt { docker.invalid(text, for: "--mount", reason) }
    for field in CommaSeparated.split(text) {
      let (name, value) = splitAssignment(field)
      let key = name.lowercased()
      let isSwitch = ["readonly", "ro", "volume-nocopy", "bind-nonrecursive"].contains(key)
      guard isSwitch || field.contains("=") else {
        throw invalid("invalid field '\(field)' must be a key=value pair")
      }
      guard let isOn = isSwitch && field.contains("=") ? FlagText.bool(value) : true else {
        throw invalid("invalid value for \(key): \(value)")
      }
      if key.contains("-") { prefixes.append(key.prefix { $0 != "-" }) }
      switch key {
      case "type": type = value.lowercased()
      case "source", "src":
        let isPath = value.hasPrefix(".") || value.hasPrefix("/")
        mount.source = isPath ? docker.system.absolute(value) : value
      case "target", "dst", "destination": mount.target = value
      case "readonly", "ro": mount.isReadOnly = isOn
      case "volume-nocopy": mount.skipsCopy = isOn
      case "volume-subpath": mount.subpath = value
      case "tmpfs-size":
        mount.size = DockerUnits.bytes(parsing: value)
        if mount.size == nil { throw invalid("invalid value for \(key): \(value)") }
      case "tmpfs-mode":
        guard let mode = UInt16(value, radix: 8) else {
          throw invalid("invalid value for \(key): \(value)")
        }
        mount.mode = mode
      case "bind-propagation" where sharedPropagations.contains(value[...]):
        docker.system.report(ignored(option: field, of: "--mount"))
      // Simulated mounts have no submounts, and Linux ignores `consistency`.
      case "consistency", "bind-propagation", "bind-nonrecursive", "bind-recursive": break
      case "volume-driver" where value == "local": break
      case "volume-driver", "volume-label", "volume-opt", "image-subpath":
        docker.report(feature: "docker run --mount", shownAs: "--mount \(key)")
      default: throw invalid("unexpected key '\(key)' in '\(field)'")
      }
    }
    guard !mount.target.isEmpty else { throw invalid("target is required") }
    if let prefix = prefixes.first(where: { $0 != type }) {
      throw invalid("cannot mix '\(prefix)-*' options with mount type '\(type)'")
    }
    guard let kind = DockerMount.Kind(rawValue: type) else {
      guard ["image", "cluster"].contains(type) else {
        throw docker.usageError(
          "Error response from daemon: invalid mount config for type \"\(type)\": mount type unknown"
        )
      }
      docker.report(feature: "docker run --mount", shownAs: "--mount type=\(type)")
      throw .exit(125, "")
    }
    mount.kind = kind
    return mount
  }

  /// Parses `--tmpfs PATH[:OPTIONS]`. `notes` has an entry for each option that is not simulated.
  static func tmpfs(_ text: String) -> (mount: DockerMount, notes: [Limitation]) {
    var mount = DockerMount(.tmpfs, source: "", target: String(text.prefix { $0 != ":" }))
    var notes: [Limitation?] = []
    for option in text.dropFirst(mount.target.count + 1).split(separator: ",") {
      switch splitAssignment(String(option)) {
      case ("ro", _): mount.isReadOnly = true
      case ("size", let value): mount.size = DockerUnits.bytes(parsing: value)
      case ("mode", let value): mount.mode = UInt16(value, radix: 8) ?? mount.mode
      case (let name, _) where assumedTmpfsOptions.contains(name): break
      default: notes.append(ignored(option: option, of: "--tmpfs"))
      }
    }
    return (mount, notes.compactMap { $0 })
  }
}
