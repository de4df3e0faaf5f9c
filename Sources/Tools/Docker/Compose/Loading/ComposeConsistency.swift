import Cluster
import Messages
import Tree

/// The rules that span several keys of a Compose model, with the messages of compose-go's
/// loader/validate.go.
enum ComposeConsistency {
  /// Checks the top-level volumes, secrets and configs, before defaults are added.
  static func checkResources(_ tree: Value) throws(Halt) {
    for (name, volume) in tree["volumes"]?.object ?? Fields() where volume["external"] == true {
      let other = volume.object?.names.first {
        $0 != "name" && $0 != "external" && !$0.hasPrefix("x-")
      }
      if let other {
        throw .failure(
          "volumes.\(name): conflicting parameters \"external\" and \(goQuoted(other)) specified")
      }
    }
    for section in ["secrets", "configs"] {
      let sources = ["file", "environment"] + (section == "configs" ? ["content"] : [])
      for (name, file) in tree[section]?.object ?? Fields() {
        let count = sources.count { file[$0] != nil }
        let list = sources.joined(separator: "|")
        if count > 1 {
          throw .failure("\(section).\(name): \(list) attributes are mutually exclusive")
        }
        if count == 0, file["external"] == nil, file["driver"] == nil {
          throw .failure("\(section).\(name): one of \(list) must be set")
        }
      }
    }
  }

  /// Checks the enabled services. `disabled` names those of inactive profiles.
  static func checkServices(_ model: Value, disabled: [String], _ system: inout System) throws(Halt)
  {
    let services = model["services"]?.object ?? Fields()
    var containerNames: Set<String> = []
    for (name, service) in services {
      if let problem = referenceProblem(service, model, disabled: disabled, &system) {
        throw invalid("service \(goQuoted(name)) \(problem)")
      }
      try checkSettings(service, named: name)
      if let containerName = service["container_name"]?.string,
        !containerNames.insert(containerName).inserted
      {
        // The real message fails to name the other service.
        throw .failure(
          "services.\(name): container name \(goQuoted(containerName)) is already in use by service {}\""
        )
      }
    }
    var visited: Set<String> = []
    func visit(_ name: String, from path: [String]) throws(Halt) {
      if let start = path.firstIndex(of: name) {
        throw .failure(
          "dependency cycle detected: " + (path[start...] + [name]).joined(separator: " -> "))
      }
      guard visited.insert(name).inserted else { return }
      for other in services[name]?["depends_on"]?.object?.names ?? [] {
        try visit(other, from: path + [name])
      }
    }
    for name in services.names { try visit(name, from: []) }
  }

  /// The first error in a service's references, as a clause that follows its name; nil if there is
  /// none.
  private static func referenceProblem(
    _ service: Value, _ model: Value, disabled: [String], _ system: inout System
  ) -> String? {
    func undeclared(_ name: String, in section: String) -> Reason {
      Reason(
        .command, .missing(.field(section + "." + name)),
        Text(
          "The top-level key \(section) of the Compose file doesn't declare \(name)",
          "Compose 文件顶层的 \(section) 中没有声明 \(name)"),
        fix: Text(
          "Declare it there, or correct the name; a host directory would start with ./",
          "在那里声明它，或改正名称；宿主机目录要以 ./ 开头")
      ).suggesting(Spelling.nearest(to: name, among: model[section]?.object?.names ?? []))
    }
    if service["image"] == nil, service["build"] == nil, service["provider"] == nil {
      return "has neither an image nor a build context specified"
    }
    if service["build"]?["dockerfile"] != nil, service["build"]?["dockerfile_inline"] != nil {
      return "declares mutualy exclusive dockerfile and dockerfile_inline"
    }
    for (other, dependency) in service["depends_on"]?.object ?? Fields()
    where model["services"]?[other] == nil {
      if dependency["required"] == false, disabled.contains(other) { continue }
      if !disabled.contains(other) { system.reasons = [undeclared(other, in: "services")] }
      return "depends on undefined service \(goQuoted(other))"
    }
    func sources(_ list: Value?) -> [String] {
      (list?.asList ?? []).filter { $0["type"] ?? "volume" == "volume" }
        .compactMap { $0["source"]?.string }
    }
    let references: [(kind: String, section: String, names: [String])] = [
      ("network", "networks", service["networks"]?.object?.names ?? []),
      ("volume", "volumes", sources(service["volumes"])),
      ("build secret", "secrets", sources(service["build"]?["secrets"])),
      ("config", "configs", sources(service["configs"])),
      ("model", "models", service["models"]?.object?.names ?? []),
      ("secret", "secrets", sources(service["secrets"])),
    ]
    for (kind, section, names) in references
    where kind != "network" || service["network_mode"] == nil {
      if let name = names.first(where: { model[section]?[$0] == nil }) {
        system.reasons = [undeclared(name, in: section)]
        return "refers to undefined \(kind) \(name)"
      }
    }
    return nil
  }

  private static func checkSettings(_ service: Value, named name: String) throws(Halt) {
    if service["network_mode"] != nil, service["networks"] != nil {
      throw invalid("service \(name) declares mutually exclusive `network_mode` and `networks`")
    }
    if let kind = service["healthcheck"]?["test"]?[0]?.string,
      !["CMD", "CMD-SHELL", "NONE"].contains(kind)
    {
      throw .failure("healthcheck.test must start either by \"CMD\", \"CMD-SHELL\" or \"NONE\"")
    }
    for (key, deployKey) in equivalentKeys {
      let path = deployKey.split(separator: ".").map(String.init)
      // A section that is present counts as zero for the limits that it leaves out.
      let isPresent = service[key == "scale" ? path : Array(path.dropLast())] != nil
      if let value = service[key], isPresent, value != service[path] {
        throw invalid("services.\(name): can't set distinct values on '\(key)' and '\(deployKey)'")
      }
    }
    let scaleKey = service["scale"] == nil ? "deploy.replicas" : "scale"
    let scale = (service["scale"] ?? service["deploy"]?["replicas"])?.int ?? 1
    if scale < 0 {
      throw .failure("services.\(name).\(scaleKey): must be greater than or equal to 0")
    }
    if scale > 1, service["container_name"] != nil {
      throw invalid(
        "services.\(scaleKey): can't set container_name and \(name) as container name must be unique"
      )
    }
    for rule in service["develop"]?["watch"]?.asList ?? []
    where rule["target"] == nil && rule["action"]?.string?.hasPrefix("sync") == true {
      throw invalid("services.\(name).develop.watch: target is required for non-rebuild actions")
    }
    var mounts: [String: String] = [:]
    for key in ["tmpfs", "volumes"] {
      for (index, mount) in (service[key]?.asList ?? []).enumerated() {
        let target = mount["target"]?.string ?? String(mount.scalarText.prefix { $0 != ":" })
        let location = "services.\(name).\(key)[\(index)]"
        if let other = mounts.updateValue(location, forKey: target) {
          throw .failure("\(location): target \(target) already mounted as \(other)")
        }
      }
    }
  }

  /// Service keys that have an equivalent under `deploy`. If both are set, they must agree.
  private static let equivalentKeys: KeyValuePairs<String, String> = [
    "scale": "deploy.replicas", "cpus": "deploy.resources.limits.cpus",
    "mem_limit": "deploy.resources.limits.memory",
    "mem_reservation": "deploy.resources.reservations.memory",
    "pids_limit": "deploy.resources.limits.pids",
  ]

  private static func invalid(_ problem: String) -> Halt {
    .failure(problem + ": invalid compose project")
  }
}
