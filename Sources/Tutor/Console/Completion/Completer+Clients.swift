import ClientHelp
import Cluster
import Docker
import Files
import Flags
import Helm
import Resources
import Shell
import Tree

// The clients that have help pages.
extension Completer {
  func helm(_ words: [String]) -> [Suggestion] {
    let flags: [FlagSpec] = Helm().flags(of: words)
    let parsed: PartialCommandLine = words.parsed(with: flags)
    switch parsed.flag?.name {
    case "namespace": return records(Target(kinds: ["namespaces"])).map(\.name).suggested()
    case "output": return ["json", "table", "yaml"].suggested()
    case "values", "kubeconfig": return files()
    case nil where !hasAttachedValue: break
    default: return []
    }
    if current.hasPrefix("-") { return flags.map { ("--" + $0.name, $0.help[console.language]) } }
    let next: [String] = Helm().words(after: parsed.words)
    guard next.isEmpty else { return next.suggested() }
    guard Helm().expectsRelease(after: parsed.words) else { return files() }
    let secrets: [String] = console.snapshot.names(of: Catalog.secrets, in: namespace(of: words))
    return Helm.releases(amongSecrets: secrets).suggested()
  }

  mutating func client(_ program: String, _ words: [String]) -> [Suggestion] {
    var path: [String] = [program]
    var next: [String] = Self.subcommands(after: path)
    var rest: [String] = []
    for word in words {
      if next.contains(word) {
        path.append(word)
        next = Self.subcommands(after: path)
        rest = []
      } else {
        // Any other word is an operand, unless it may be a flag's value.
        if !word.hasPrefix("-"), rest.last?.hasPrefix("-") != true { next = [] }
        rest.append(word)
      }
    }
    let synopsis = Synopsis(output(of: path.joined(separator: " ") + " --help"))
    let isDeclared: Bool = program == "docker" && !path.dropLast().contains("compose")
    let flags: [FlagSpec] =
      (isDeclared ? Docker().flags(of: Array(path.dropFirst())) : []) + synopsis.flags
    if synopsis.operand(at: 1)?.contains("COMMAND") == true,
      let end = rest.indices.prefix(200).first(where: {
        !Array(rest[...$0]).parsed(with: flags).words.isEmpty
      })
    {
      let found: DockerContainer? = engine?.containers.first {
        $0.name == rest[end] && $0.isRunning
      }
      let inside: Place? = found.map { .container(node: machine ?? "", pod: "", name: $0.id) }
      return command(rest[(end + 1)...], in: path.last == "exec" ? inside : nil)
    }
    let parsed: PartialCommandLine = rest.parsed(with: flags)
    if let flag = parsed.flag { return values(for: synopsis.placeholder(of: flag), path, words) }
    if hasAttachedValue { return [] }
    if current.hasPrefix("-") { return suggestions(for: flags) }
    guard next.isEmpty else { return next.map { ($0, synopsis.summary(of: $0)) } }
    return synopsis.operand(at: parsed.words.count).map { values(for: $0, path, words) } ?? []
  }

  /// The words from the client's command tree and its help pages.
  private static func subcommands(after path: [String]) -> [String] {
    let own: [String] = Console.shell.command(path[0])?.words(after: Array(path.dropFirst())) ?? []
    let listed: [String] = HelpPage(path).commands.map(\.path)
      .filter { $0.count > path.count && $0.starts(with: path) }.map { $0[path.count] }
    return own + listed + keywords(after: path)
  }

  /// What a placeholder of a usage line stands for.
  private func values(for placeholder: String, _ path: [String], _ words: [String]) -> [Suggestion]
  {
    let containers: [Suggestion] = (engine?.containers ?? []).map { ($0.name, $0.order.image) }
    let pulls: Bool = ["create", "pull", "run", "update"].contains(path.last)
    switch String(placeholder.drop { $0 == "[" }.prefix { !"[].".contains($0) }) {
    case "NAME" where placeholder.contains(":TAG"), "IMAGE", "SOURCE_IMAGE", "TARGET_IMAGE",
      "REPOSITORY":
      return pulls ? images() : localImages
    case "CONTAINER": return containers
    case "NAME|ID": return containers + localImages
    case "NETWORK": return (engine?.networks ?? []).map(\.name).suggested()
    case "VOLUME": return (engine?.volumes ?? []).map(\.name).suggested()
    case "NODE": return values(.machines)
    case "SERVICE" where path.contains("compose"): return composeServices(words).suggested()
    case "SERVICE", "SERVICE|TASK": return column(1, of: "docker service ls").suggested()
    case "STACK": return column(0, of: "docker stack ls").suggested()
    case "CONTAINER_ID", "POD_ID":
      if case .deferred? = node(at: "/etc/crictl.yaml")?.content { return [] }
      return column(0, of: placeholder.hasPrefix("POD") ? "crictl pods" : "crictl ps -a")
        .suggested()
    case "CONTAINER:SRC_PATH", "DEST_PATH|-": return containers.map { ($0 + ":/", $1) } + files()
    case "FILE", "PATH", "DIR", "file|URL|-": return files()
    case let choices where choices.hasPrefix("("):
      return choices.split { "(|)".contains($0) }.map(String.init).suggested()
    default: return []
    }
  }

  private func column(_ index: Int, of command: String) -> [String] {
    output(of: command).dropFirst().compactMap {
      $0.split(separator: " ").dropFirst(index).first.map(String.init)
    }
  }

  /// The services of a Compose file in the world, or else those that have containers.
  private func composeServices(_ words: [String]) -> [String] {
    let paths: [String?] = [
      words.value(of: "-f", "--file"), "compose.yaml", "compose.yml", "docker-compose.yml",
      "docker-compose.yaml",
    ]
    for case let path? in paths {
      if let services = document(at: path)?["services"]?.object { return services.map(\.key) }
    }
    return (engine?.containers ?? []).compactMap { $0.order.labels["com.docker.compose.service"] }
  }
}
