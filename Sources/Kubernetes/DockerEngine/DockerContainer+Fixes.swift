import Messages
import Tree

extension DockerContainer {
  /// Returns advice on how to apply a setting: as a key of the container's Compose service, or else
  /// as a flag of `docker run`.
  package func fix(_ value: String, flag: String, key: String) -> Text {
    guard let service = composeService else {
      return Text("Re-create it with \(flag) \(value)", "用 \(flag) \(value) 重新创建它")
    }
    let sources: DockerSources = createOptions.sources
    if key == "ports", createOptions.ports.isEmpty, sources.definition[key]?.array?.isEmpty == false
    {
      return Text(
        "Add --service-ports, because docker compose run ignores services.\(service).ports",
        "加上 --service-ports，因为 docker compose run 会忽略 services.\(service).ports")
    }
    let path: String? =
      sources.composeFiles.last { sources.documents[$0]?[["services", service, key]] != nil }
      ?? sources.composeFiles.first { sources.documents[$0]?[["services", service]] != nil }
    let file: String = (path ?? "compose.yaml").asTyped
    return Text(
      "Put \(value) under services.\(service).\(key) in \(file), and run \(composeCommand("up -d"))",
      "在 \(file) 的 services.\(service).\(key) 中写上 \(value)，再执行 \(composeCommand("up -d"))")
  }

  /// A Compose command with the options that selected the container's project.
  package func composeCommand(_ arguments: String) -> String {
    let options: [String] = ["file", "project-name", "project-directory", "env-file", "profile"]
      .flatMap { name in
        (createOptions.sources.composeFlags[name] ?? []).map {
          (name == "file" ? "-f " : "--\(name) ") + shellQuoted($0)
        }
      }
    return (["docker compose"] + options + [arguments]).joined(separator: " ")
  }
}
