import ClientHelp
import Cluster
import Files
import Flags
import Helm
import Resources
import Shell
import Snapshots
import Tree

// Tab completion for Helm, and for the clients whose syntax is read from their help pages, such as
// Docker. `current` is the unfinished word at the cursor, and `words` are the finished arguments
// before it. `hasAttachedValue` is true inside `--flag=VALUE`. `engine` is the Docker engine of the
// machine that the command runs on.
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

  /// Completes a client's subcommand, flag or operand, using the usage line of its help page.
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
    let page: HelpPage = Self.page(path)
    let listed: [(spec: FlagSpec, value: String)] = page.listedFlags
    let flags: [FlagSpec] = listed.map(\.spec)
    // In `docker exec CONTAINER COMMAND`, the words after the first operand are another command.
    if page.operands.dropFirst().first?.contains("COMMAND") == true,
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
    if let flag = parsed.flag {
      return values(for: listed.first { $0.spec.name == flag.name }?.value ?? "", path, words)
    }
    if hasAttachedValue { return [] }
    if current.hasPrefix("-") { return suggestions(for: flags) }
    guard next.isEmpty else {
      return next.filter { $0.hasPrefix(current) }.map { word in
        let entry: [String] = page.commands.first { $0.name == word }?.path ?? path + [word]
        return (word, HelpPage.summary(of: entry)[console.language])
      }
    }
    let operand: String? =
      page.operands.dropFirst(parsed.words.count).first ?? page.operands.last { $0.contains("...") }
    return operand.map { values(for: $0, path, words) } ?? []
  }

  private static func page(_ path: [String]) -> HelpPage {
    (Console.shell.command(path[0]) as? any DocumentedClient)?.helpPage(Array(path.dropFirst()))
      ?? HelpPage(path, inherits: path[0] == "gcloud")
  }

  /// The subcommands from the client's command tree, or else from its help page.
  private static func subcommands(after path: [String]) -> [String] {
    let typed: [String] = Array(path.dropFirst())
    let declared: [String] = Console.shell.command(path[0])?.words(after: typed) ?? []
    guard declared.isEmpty else { return declared }
    return page(path).commands.map(\.path)
      .filter { $0.count > path.count && $0.dropFirst().starts(with: typed) }.map { $0[path.count] }
  }

  /// The candidates for a placeholder in a usage line, such as `IMAGE` or `[CONTAINER...]`.
  private func values(for placeholder: String, _ path: [String], _ words: [String]) -> [Suggestion]
  {
    let containers: [Suggestion] = (engine?.containers ?? []).map {
      ($0.name, $0.createOptions.image)
    }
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
      // crictl would read its configuration, which would add that disk file to the transcript.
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

  /// One column of the table that a command prints, without the header.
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
    return (engine?.containers ?? []).compactMap {
      $0.createOptions.labels["com.docker.compose.service"]
    }
  }
}
