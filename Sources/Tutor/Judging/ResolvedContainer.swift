import Cluster
import Console
import Tree

/// A container's effective configuration, merged from its spec, its pod, its image, and the
/// ConfigMaps and Secrets that it refers to. Checks match against `tree`.
struct ResolvedContainer {
  let container: Value
  let podSpec: Value
  let namespace: String
  let console: Console

  /// The container's manifest with `env` keyed by name, `mounts` keyed by path, `commandLine`, its
  /// long options as `flags`, and the pod's security context merged in.
  var tree: Value {
    var tree = container
    let environment = environment
    let words = words
    tree["env"] = .object(environment)
    tree["commandLine"] = .string(Self.expand(words.joined(separator: " "), environment))
    tree["flags"] = Self.flags(in: words)
    tree["securityContext"] = securityContext
    tree["mounts"] = .object(Fields(mounts.map { ($0.path, describe($0.mount, file: nil)) }))
    // A missing request defaults to the limit.
    for (name, limit) in container["resources"]?["limits"]?.object ?? Fields()
    where tree[["resources", "requests", name]] == nil {
      tree.set("resources", "requests", name, to: limit)
    }
    // Replace a probe's named port with its number.
    for probe in ["livenessProbe", "readinessProbe", "startupProbe"] {
      for action in ["httpGet", "tcpSocket"] {
        guard let name = tree[[probe, action, "port"]]?.string,
          let number = container.containerPort(named: name)
        else { continue }
        tree.set(probe, action, "port", to: number)
      }
    }
    return tree
  }

  // MARK: Command

  /// The command line, with the image's entrypoint and command as defaults.
  private var words: [String] {
    let command = container.strings("command")
    let arguments = container.strings("args")
    guard command.isEmpty, let image = console.world.registry.find(container.text("image")) else {
      return command + arguments
    }
    // The entrypoint scripts of the official images end by running their arguments.
    let entrypoint = image.entrypoint.filter { !$0.hasSuffix("entrypoint.sh") }
    return entrypoint + (arguments.isEmpty ? image.command : arguments)
  }

  /// The long options, written `--name=value`, `--name value` or `--name`. The last one of a name counts.
  private static func flags(in words: [String]) -> Value {
    var flags = Fields()
    for (index, word) in words.enumerated() where word.hasPrefix("--") && word != "--" {
      let parts = word.dropFirst(2).split(
        separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let next = words.dropFirst(index + 1).first.flatMap { $0.hasPrefix("-") ? nil : $0 }
      flags[String(parts[0])] = .string(parts.count == 2 ? String(parts[1]) : next ?? "true")
    }
    return .object(flags)
  }

  // MARK: Environment

  private var environment: Fields {
    var variables = Fields()
    for source in container.list("envFrom") {
      for kind in Self.dataKinds {
        guard let name = source[kind + "Ref"]?["name"]?.string else { continue }
        for key in data(kind, name).names {
          variables[source.text("prefix") + key] = variable(kind, name, key)
        }
      }
    }
    for item in container.list("env") {
      var resolved: Value =
        item["valueFrom"] ?? ["value": .string(Self.expand(item.text("value"), variables))]
      if let path = resolved["fieldRef"]?["fieldPath"] { resolved = ["field": path] }
      for kind in Self.dataKinds {
        guard let reference = resolved[kind + "KeyRef"] else { continue }
        resolved = variable(kind, reference.text("name"), reference.text("key"))
      }
      variables[item.text("name")] = resolved
    }
    return variables
  }

  /// A resolved variable with the fields that it has in a manifest's `env` list.
  static func listItem(named name: String, _ variable: Value) -> Value {
    var item: Value = variable
    item["name"] = .string(name)
    if let path = variable["field"] { item["valueFrom"] = ["fieldRef": ["fieldPath": path]] }
    for kind in dataKinds {
      guard let source = variable[kind], let key = variable["key"] else { continue }
      item["valueFrom"] = [kind + "KeyRef": ["name": source, "key": key]]
    }
    return item
  }

  private static let dataKinds: [String] = ["configMap", "secret"]

  private func variable(_ kind: String, _ name: String, _ key: String) -> Value {
    var variable: Value = [kind: .string(name), "key": .string(key)]
    variable["value"] = data(kind, name)[key]
    return variable
  }

  /// The decoded data of a ConfigMap or Secret.
  private func data(_ kind: String, _ name: String) -> Fields {
    let data = console.tree(of: "\(namespace):\(kind)/\(name)")?["data"] ?? .emptyObject
    return (kind == "secret" ? data.base64Decoded : data).object ?? Fields()
  }

  /// Expands `$(NAME)` references.
  private static func expand(_ text: String, _ variables: Fields) -> String {
    guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
    return variables.reduce(text) { text, variable in
      guard let value = variable.value["value"]?.string else { return text }
      return text.split(separator: "$(\(variable.key))", omittingEmptySubsequences: false)
        .joined(separator: value)
    }
  }

  // MARK: Security

  private var securityContext: Value {
    var context = podSpec["securityContext"] ?? .emptyObject
    // The Kubernetes default, which the container's own setting overrides below.
    context["allowPrivilegeEscalation"] = true
    for (name, value) in container["securityContext"]?.object ?? Fields() { context[name] = value }
    for list in ["add", "drop"] {
      guard let names = context["capabilities"]?[list]?.array else { continue }
      let normalized = names.map { $0.brief.uppercased() }.map {
        Value.string($0.hasPrefix("CAP_") ? String($0.dropFirst(4)) : $0)
      }
      context.set("capabilities", list, to: .array(normalized))
    }
    return context
  }

  // MARK: Volumes

  private var mounts: [(path: String, mount: Value)] {
    container.list("volumeMounts").filter { !$0.text("name").hasPrefix("kube-api-access-") }.map {
      ("/" + $0.text("mountPath").split(separator: "/").joined(separator: "/"), $0)
    }
  }

  /// The mount that backs a path; nil if the path is in the container's own file system.
  func mount(backing path: String) -> Value? {
    let parts = path.split(separator: "/")
    let above = mounts.filter { parts.starts(with: $0.path.split(separator: "/")) }
    guard let (path, mount) = above.max(by: { $0.path.count < $1.path.count }) else { return nil }
    let inside =
      mount.text("subPath").split(separator: "/")
      + parts.dropFirst(path.split(separator: "/").count)
    return describe(mount, file: inside.isEmpty ? nil : inside.joined(separator: "/"))
  }

  /// Describes a mount and its volume's source.
  /// - Parameter file: a path inside the volume, to report which ConfigMap or Secret key backs it.
  private func describe(_ mount: Value, file: String?) -> Value {
    let name = mount.text("name")
    var tree: Value = ["volume": .string(name), "readOnly": .bool(mount["readOnly"] == true)]
    tree["subPath"] = mount["subPath"]
    guard let volume = podSpec.list("volumes").first(where: { $0.text("name") == name }) else {
      // A mount without a volume refers to a StatefulSet's claim template.
      tree["claimTemplate"] = .string(name)
      return tree
    }
    tree["claim"] = volume["persistentVolumeClaim"]?["claimName"]
    if volume["persistentVolumeClaim"]?["readOnly"] == true { tree["readOnly"] = true }
    tree["hostPath"] = volume["hostPath"].map {
      .string("/" + $0.text("path").split(separator: "/").joined(separator: "/"))
    }
    if var emptyDir = volume["emptyDir"] {
      emptyDir["medium"] = .string(emptyDir.text("medium"))
      tree["emptyDir"] = emptyDir
    }
    // Of a projected volume's sources, report the one that supplies `file`, or else the first.
    for source in volume["projected"]?.list("sources") ?? [volume] {
      for kind in Self.dataKinds where tree["key"] == nil {
        guard let reference = source[kind] else { continue }
        let name = (reference["secretName"] ?? reference["name"])?.string ?? ""
        let key = file.flatMap { self.key(of: $0, reference.list("items"), data(kind, name)) }
        // This source supplies the file, so discard the earlier sources. Setting `key` ends the
        // search.
        if key != nil { for other in Self.dataKinds { tree[other] = nil } }
        tree[kind] = tree[kind] ?? .string(name)
        tree["key"] = key.map(Value.string)
        // The kubelet mounts these volumes read-only, whatever the mount says.
        tree["readOnly"] = true
      }
    }
    return tree
  }

  private func key(of file: String, _ items: [Value], _ data: Fields) -> String? {
    let key = items.isEmpty ? file : items.first { $0.text("path") == file }?.text("key")
    return key.flatMap { data[$0] == nil ? nil : $0 }
  }
}

extension Value {
  package func text(_ name: String) -> String { self[name]?.string ?? "" }
  package func list(_ name: String) -> [Value] { self[name]?.array ?? [] }
  func strings(_ name: String) -> [String] { list(name).map(\.brief) }

  /// The number of a container's named port.
  func containerPort(named name: String) -> Value? {
    list("ports").first { $0.text("name") == name }?["containerPort"]
  }

  /// The data of a Secret as text.
  var base64Decoded: Value {
    let entries = (object ?? Fields()).map { entry -> (String, Value) in
      (entry.key, .string((Base64.decoded(entry.value.brief) ?? []).text))
    }
    return .object(Fields(entries))
  }
}
