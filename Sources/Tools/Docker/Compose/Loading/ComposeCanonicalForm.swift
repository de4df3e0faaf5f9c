import Cluster
import Tree

/// Rewrites a Compose file in long syntax, with absolute paths and defaults (compose-go's
/// transform, paths and normalize).
enum ComposeCanonicalForm {
  static let resourceSections: [String] = ["networks", "volumes", "secrets", "configs"]

  /// Converts the short form of a service's key to a list or mapping, so that it can be merged.
  static func collection(_ value: Value, of key: String) -> Value {
    switch (key, value) {
    case ("build", .string): ["context": value]
    case ("depends_on", .array(let names)):
      .object(Fields(names.map { ($0.scalarText, ["condition": "service_started"]) }))
    case ("networks", .array(let names)), ("models", .array(let names)):
      .object(Fields(names.map { ($0.scalarText, .null) }))
    case (_, .string) where ["dns", "dns_search", "env_file", "label_file", "tmpfs"].contains(key):
      [value]
    default: value
    }
  }

  /// Rewrites every service and resource in long syntax.
  static func expand(_ tree: inout Value, _ system: inout System) throws(Halt) {
    for (name, service) in tree["services"]?.object ?? Fields() {
      tree.set("services", name, to: try expanded(service, &system))
    }
    for section in resourceSections {
      for (key, resource) in tree[section]?.object ?? Fields() {
        guard let external = resource["external"]?.object else { continue }
        tree.set(section, key, "external", to: true)
        guard let name = external["name"] else { continue }
        system.printComposeWarning(
          "\(section).\(key): external.name is deprecated. Please set name and external: true")
        guard resource["name"] ?? name == name else {
          throw .failure("\(section).\(key): name and external.name conflict; only use name")
        }
        tree.set(section, key, "name", to: name)
      }
    }
  }

  private static func expanded(_ service: Value, _ system: inout System) throws(Halt) -> Value {
    guard var members = service.object else { return service }
    for (key, value) in members { members[key] = collection(value, of: key) }
    var service = Value.object(members)
    try service.updateItems("ports") { port throws(Halt) in
      let entries = port.object == nil ? try ComposeShortSyntax.ports(port.scalarText) : [port]
      try system.spend(20 * entries.count)
      return entries
    }
    try service.updateItems("volumes") { mount throws(Halt) in
      guard let text = mount.string else { return [mount] }
      return [try ComposeShortSyntax.mount(text)]
    }
    service.updateItems("devices") { [$0.string.map(ComposeShortSyntax.device) ?? $0] }
    service.updateItems("dns") { $0 == "" ? [] : [$0] }
    service.updateItems("env_file") { [$0.string == nil ? $0 : ["path": $0]] }
    let reference: (Value) -> [Value] = { [$0.string == nil ? $0 : ["source": $0]] }
    service.updateItems("secrets", with: reference)
    service.updateItems("configs", with: reference)
    service.updateItems("build", "secrets", with: reference)
    if let test = service["healthcheck"]?["test"], test.string != nil {
      service.set("healthcheck", "test", to: ["CMD-SHELL", test])
    }
    if service["gpus"] == "all" { service["gpus"] = [["count": "all"]] }
    return service
  }

  // MARK: Paths

  static func resolvePaths(_ tree: inout Value, in directory: String, home: String) {
    func resolved(_ value: Value?) -> Value? {
      guard let path = value?.string, !path.contains("://"), !path.hasPrefix("git@"),
        !path.hasPrefix("/"), !path.hasPrefix("service:"), !ComposeShortSyntax.isWindowsPath(path)
      else { return value }
      return .string(
        FilePath.absolute(path.hasPrefix("~") ? home + "/" + path.dropFirst() : path, in: directory)
      )
    }
    func resolving(_ key: String, in item: Value) -> [Value] {
      var item = item
      item[key] = resolved(item[key])
      return [item]
    }
    for (name, original) in tree["services"]?.object ?? Fields() {
      var service = original
      if let build = service["build"] {
        service.set("build", "context", to: resolved(build["context"] ?? "."))
        for (key, path) in ComposeShortSyntax.pairs(build["additional_contexts"] ?? .null) {
          service.set("build", "additional_contexts", key, to: resolved(path))
        }
      }
      service.updateItems("volumes") { $0["type"] == "bind" ? resolving("source", in: $0) : [$0] }
      service.updateItems("env_file") { resolving("path", in: $0) }
      service.updateItems("label_file") { [resolved($0) ?? $0] }
      service.updateItems("develop", "watch") { resolving("path", in: $0) }
      tree.set("services", name, to: service)
    }
    for section in ["secrets", "configs"] {
      for (key, file) in tree[section]?.object ?? Fields() {
        tree.set(section, key, "file", to: resolved(file["file"]))
      }
    }
  }

  // MARK: Defaults

  /// Adds defaults, the default network, implied dependencies and the engine's names for resources.
  static func normalize(_ tree: inout Value, project: String) {
    tree["name"] = .string(project)
    tree.setDefault("services", to: [:])
    for (name, original) in tree["services"]?.object ?? Fields() {
      let service = normalized(original)
      if service["networks"]?["default"] != nil { tree.setDefault("networks", "default", to: [:]) }
      tree.set("services", name, to: service)
    }
    for section in resourceSections {
      for (key, resource) in tree[section]?.object ?? Fields() {
        let name = resource["external"] == true ? key : "\(project)_\(key)"
        tree.setDefault(section, key, "name", to: .string(name))
      }
    }
  }

  private static func normalized(_ original: Value) -> Value {
    var service = original
    if service["pull_policy"] == "if_not_present" { service["pull_policy"] = "missing" }
    if let build = service["build"], build["dockerfile_inline"] == nil {
      service.setDefault("build", "dockerfile", to: "Dockerfile")
    }
    if service["network_mode"] == nil, service["provider"] == nil,
      service["networks"]?.object?.isEmpty ?? true
    {
      service["networks"] = ["default": .null]
    }
    service.updateItems("ports") { port in
      var port = port
      port.setDefault("mode", to: "ingress")
      port.setDefault("protocol", to: "tcp")
      return [port]
    }
    service.updateItems("secrets") { secret in
      var secret = secret
      secret.setDefault("target", to: .string("/run/secrets/\(secret["source"]?.string ?? "")"))
      return [secret]
    }
    service.updateItems("volumes") { mount in
      var mount = mount
      if let target = mount["target"]?.string, target.hasPrefix("/") {
        mount["target"] = .string(FilePath.absolute(target, in: "/"))
      }
      if mount["bind"]?["create_host_path"] == true {
        mount.set("bind", "create_host_path", to: nil)
      }
      return [mount]
    }
    func depend(on reference: Substring, restarts: Bool) {
      service.setDefault(
        "depends_on", String(reference.prefix { $0 != ":" }),
        to: ["condition": "service_started", "restart": .bool(restarts)])
    }
    for link in original["links"]?.asList ?? [] { depend(on: link.scalarText[...], restarts: true) }
    for key in ["network_mode", "ipc", "pid", "uts"] {
      guard let mode = original[key]?.string, mode.hasPrefix("service:") else { continue }
      depend(on: mode.dropFirst(8), restarts: true)
    }
    for source in original["volumes_from"]?.asList.map(\.scalarText) ?? []
    where !source.hasPrefix("container:") {
      depend(on: source[...], restarts: false)
    }
    for name in service["depends_on"]?.object?.names ?? [] {
      service.setDefault("depends_on", name, "required", to: true)
    }
    return service
  }
}

extension Value {
  fileprivate mutating func setDefault(_ path: String..., to value: Value) {
    if self[path] == nil { set(path[...], to: value) }
  }

  /// Replaces each item of the list at a path with any number of items.
  fileprivate mutating func updateItems<Failure>(
    _ path: String..., with transform: (Value) throws(Failure) -> [Value]
  ) throws(Failure) {
    guard let items = self[path]?.array else { return }
    var result: [Value] = []
    for item in items { result += try transform(item) }
    set(path[...], to: .array(result))
  }
}
