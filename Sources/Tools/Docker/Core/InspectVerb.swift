import Cluster
import Flags
import Resources
import Tree

/// `docker inspect`: all that an engine knows of something, as JSON.
struct DockerInspectVerb: DockerVerb {
  /// `container`, `image`, `network` or `volume`; nil for whatever has the name.
  let kind: String?
  var path: [String] { kind.map { [$0, "inspect"] } ?? ["inspect"] }
  var arguments: String {
    "[OPTIONS] "
      + (kind.map { "\($0.uppercased()) [\($0.uppercased())...]" } ?? "NAME|ID [NAME|ID...]")
  }
  let count = WordCount.atLeast(1)
  let summary = Text("Return low-level information on Docker objects", "查看 Docker 对象的底层信息")
  let flags = [
    FlagSpec("format", "f", help: Text("Print with a Go template, or json.", "用 Go 模板输出，或 json。")),
    FlagSpec("size", "s", .bool), FlagSpec("type"), FlagSpec("verbose", "v", .bool),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let wanted = kind ?? (flags.string("type").isEmpty ? nil : flags.string("type"))
    let kinds = [
      "config", "container", "image", "network", "node", "plugin", "secret", "service", "task",
      "volume",
    ]
    if let wanted, !kinds.contains(wanted) {
      let list = kinds.map { "\"\($0)\"" }.joined(separator: ", ")
      throw .failure("unknown type: \"\(wanted)\": must be one of \(list)")
    }
    let format = flags.string("format")
    let template = format.isEmpty || format == "json" ? nil : try DockerTable.template(format)
    var found: [Value] = []
    var missing: [String] = []
    for name in flags.positional {
      if let tree = try tree(of: name, wanted, &docker) {
        found.append(tree)
      } else {
        missing.append(name)
      }
    }
    if let template {
      for tree in found { docker.system.print(try DockerTable.output(template, tree)) }
    } else if format == "json" {
      docker.system.print(Value.array(found).json())
    } else {
      docker.system.print(found.isEmpty ? "[]" : InspectText.text(.array(found)))
    }
    for name in missing { docker.system.printError(problem(name, wanted)) }
    return missing.isEmpty ? 0 : 1
  }

  private func problem(_ name: String, _ wanted: String?) -> String {
    switch wanted {
    case "container": "Error response from daemon: No such container: \(name)"
    case "image": "Error response from daemon: No such image: \(FamiliarName.text(name))"
    case "network": "Error response from daemon: network \(name) not found"
    case "volume": "Error response from daemon: get \(name): no such volume"
    default: "Error: No such object: \(name)"
    }
  }

  private func tree(
    of name: String, _ wanted: String?, _ docker: inout DockerClient
  ) throws(Halt) -> Value? {
    if wanted == nil || wanted == "container",
      case .success(.container(let container)) = try docker.try(.container(name))
    {
      return ContainerTree.tree(container, pid: docker.system.hostProcess(of: container))
    }
    if wanted == nil || wanted == "image",
      case .success(.image(let image)) = try docker.try(.image(name))
    {
      return image.tree
    }
    if wanted == nil || wanted == "network", case .networks(let all) = try docker.ask(.networks),
      let network = all.first(where: { $0.name == name || $0.id.hasPrefix(name) })
    {
      return ContainerTree.tree(network, try docker.containers())
    }
    if wanted == nil || wanted == "volume", case .volumes(let all) = try docker.ask(.volumes),
      let volume = all.first(where: { $0.name == name })
    {
      return [
        "CreatedAt": .string(Timestamp(seconds: volume.created.unixSeconds).text),
        "Driver": "local",
        "Labels": volume.labels.isEmpty ? .null : volume.labels.tree,
        "Mountpoint": .string(volume.mountpoint), "Name": .string(volume.name), "Options": .null,
        "Scope": "local",
      ]
    }
    return nil
  }
}
