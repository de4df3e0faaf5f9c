import ClientHelp
import Cluster
import Flags
import Getopt
import Messages
import Simulation
import Tree

/// minikube 1.35 with the Docker driver on Linux, in its plain style without emoji.
package struct Minikube: Command, DocumentedClient {
  package let name: String = "minikube"
  package let isInContainers: Bool = false

  private static let version: String = "v1.35.0"
  private static let commands = CommandTree(FlagTables.clients, of: "minikube")

  package init() {}

  /// The completions for add-on names, which the help pages show only as a placeholder.
  package func words(after path: [String]) -> [String] {
    [["addons", "enable"], ["addons", "disable"]].contains(path) ? MinikubeAddons.simulated : []
  }

  package func helpPage(_ path: [String]) -> HelpPage {
    HelpPage([name] + path, flags: Self.table(of: path)?.simulatedSpecs ?? [], inherits: true)
  }

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    if arguments.isEmpty || arguments.contains(where: ["help", "--help", "-h"].contains) {
      let words: [String] = arguments.filter { $0 != "help" && !$0.hasPrefix("-") }
      system.print(helpPage(words).text(system.context.language))
      return 0
    }
    let flags: ParsedFlags = try parse(arguments, &system)
    let command: String = flags.positional.first ?? ""
    if command == "version" {
      system.print((flags.bool("short") ? "" : "minikube version: ") + Self.version)
      return 0
    }
    let installation: Installation = system.installation()
    guard let node = installation.minikube else {
      throw Self.unsimulated("in other worlds", shownAs: command + " in this world", &system)
    }
    if let profile = flags.list("profile").last, profile != node.name {
      throw Self.unsimulated("--profile", shownAs: "--profile " + profile, &system)
    }
    let addons = MinikubeAddons(installation: installation, node: node.name)
    switch command {
    case "start": try start(node.name, flags, addons, &system)
    case "status": return try status(node.name, isStopped: installation.isStopped, &system)
    case "stop": try stop(node.name, isStopped: installation.isStopped, &system)
    case "addons": try addons.run(Array(flags.positional.dropFirst()), &system)
    case "image": return try MinikubeImages(node: node, flags: flags, input: input).run(&system)
    case "docker-env":
      try MinikubeImages(node: node, flags: flags, input: input).printEnvironment(&system)
    case "ssh": return try ssh(node.name, flags, input: input, &system)
    case "ip":
      try Self.requireRunning(node.name, &system)
      system.print(node.address)
    default:
      try Self.requireRunning(node.name, &system)
      try MinikubeServices(address: node.address, flags: flags).run(&system)
    }
    return 0
  }

  private static func table(of words: [String]) -> FlagTable? {
    commands[Array(words.prefix(2))] ?? commands[Array(words.prefix(1))]
  }

  private func parse(_ arguments: [String], _ system: inout System) throws(Halt) -> ParsedFlags {
    let line = Self.commands.find(arguments) { ($0?.specs ?? []) + FlagTables.clients[name].specs }
    let words: [String] = line.path + line.arguments.drop { $0 != line.firstArgument }
    if let limitation = ClusterClientLimitations.minikube.command(words, depth: 2) {
      system.report(limitation)
      throw .exit(1, "")
    }
    guard let command = words.first, let table = Self.table(of: words) else {
      throw .exit(
        1,
        "Error: unknown command \(goQuoted(words.first ?? arguments[0])) for \"minikube\"\nRun 'minikube --help' for usage."
      )
    }
    let tables: [FlagTable] = [table, FlagTables.clients[name]]
    let simulated: [FlagSpec] = tables.flatMap(\.simulatedSpecs)
    let flags: ParsedFlags
    do throws(FlagError) { flags = try FlagParser.parse(arguments, tables.flatMap(\.specs)) } catch
    {
      throw .exit(14, "Error: \(error.message)\nSee 'minikube \(command) --help' for usage.")
    }
    for name in flags.order {
      let isOtherDriver: Bool = name.hasSuffix("driver") && flags.list(name).last != "docker"
      if name == "shell", ["bash", "sh", "zsh"].contains(flags.string(name)) { continue }
      guard isOtherDriver || !simulated.contains(where: { $0.name == name }) else { continue }
      let shown: String = "\(command) --\(name)"
      system.report(ClusterClientLimitations.minikube["other flags", shownAs: shown])
    }
    return flags
  }

  private static func unsimulated(
    _ name: String, shownAs shown: String, _ system: inout System
  ) -> Halt {
    system.report(ClusterClientLimitations.minikube[name, shownAs: shown])
    return .exit(1, "")
  }

  static func failure(_ status: Int32, _ reason: String, _ text: String) -> Halt {
    .exit(status, "\nX Exiting due to \(reason): \(text)\n")
  }

  static func requireRunning(_ node: String, _ system: inout System) throws(Halt) {
    guard system.installation().isStopped else { return }
    system.explain(
      Reason(
        .command, .unavailable(.program("minikube")),
        Text("minikube is stopped", "minikube 已停止"),
        fix: Text("Run minikube start", "运行 minikube start"),
        evidence: [Evidence("minikube status", shows: "Stopped")]))
    system.print("* The control-plane node \(node) host is not running: state=Stopped")
    system.print("  To start a cluster, run: \"minikube start\"")
    throw .exit(83, "")
  }

  /// A table in minikube's style; a cell may have several lines.
  static func table(_ rows: [[String]]) -> String {
    let cells: [[[Substring]]] = rows.map { $0.map { $0.split(separator: "\n") } }
    let widths: [Int] = rows[0].indices.map { column in
      cells.flatMap { $0[column] }.map(\.count).max() ?? 0
    }
    func line(_ texts: [String]) -> String {
      "| " + zip(texts, widths).map { $0.rightPadded(to: $1) }.joined(separator: " | ") + " |"
    }
    let rule: String = "|" + widths.map { String(repeating: "-", count: $0 + 2) + "|" }.joined()
    let header: [String] = zip(rows[0], widths).map {
      String(repeating: " ", count: ($1 - $0.count) / 2) + $0
    }
    let body: [String] = cells.dropFirst().flatMap { row in
      (0..<(row.map(\.count).max() ?? 1)).map { index in
        line(row.map { index < $0.count ? String($0[index]) : "" })
      }
    }
    return ([rule, line(header), rule] + body + [rule]).joined(separator: "\n")
  }

  private func start(
    _ node: String, _ flags: ParsedFlags, _ addons: MinikubeAddons, _ system: inout System
  ) throws(Halt) {
    system.print(
      """
      * minikube \(Self.version) on Debian 12
      * Using the docker driver based on existing profile
      * Starting "\(node)" primary control-plane node in "\(node)" cluster
      """)
    system.print(
      addons.installation.isStopped
        ? "* Restarting existing docker container for \"\(node)\" ..."
        : "* Updating the running docker \"\(node)\" container ...")
    try system.install(.power(isOn: true))
    system.print("* Preparing Kubernetes \(system.worldRelease.text) on containerd 1.7.24 ...")
    let phases: String = "kubeadm init phase etcd local && kubeadm init phase control-plane all"
    if try !system.isAPIServerUp() { _ = try system.output(of: phases, on: node) }
    try system.updateKubeconfig(node, isPresent: true)
    system.print("* Verifying Kubernetes components...")
    guard
      try system.wait(seconds: 360, until: { system throws(Halt) in try system.isAPIServerUp() })
    else {
      system.explain(blockedBy: .component(.apiServer))
      throw Self.failure(
        105, "K8S_APISERVER_MISSING",
        "wait 6m0s for node: wait for apiserver proc: apiserver process never appeared")
    }
    for name in flags.list("addons").flatMap({ $0.split(separator: ",") }) {
      try addons.set(String(name), isEnabled: true, &system)
    }
    let enabled: [String] = MinikubeAddons.simulated.filter { addons.isEnabled($0, &system) }
    system.print("* Enabled addons: " + enabled.joined(separator: ", "))
    system.print(
      "* Done! kubectl is now configured to use \"\(node)\" cluster and \"default\" namespace by default"
    )
  }

  /// Runs a command on the node or, without one, runs standard input as a script. The console
  /// handles the interactive shell.
  private func ssh(
    _ node: String, _ flags: ParsedFlags, input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    try Self.requireRunning(node, &system)
    let command: String = flags.positional.dropFirst().joined(separator: " ")
    var context: ProcessContext = system.context
    context.place = .host(node)
    if !command.isEmpty { system.standardInput = input }
    let status: Int32 = try system.run(command.isEmpty ? input.text : command, in: context)
    if status != 0 { throw .exit(1, "ssh: Process exited with status \(status)") }
    return 0
  }

  private func stop(_ node: String, isStopped: Bool, _ system: inout System) throws(Halt) {
    system.print("* Stopping node \"\(node)\"  ...")
    if !isStopped {
      system.print("* Powering off \"\(node)\" via SSH ...")
      try system.install(.power(isOn: false))
    }
    try system.updateKubeconfig(node, isPresent: false)
    system.print("* 1 node stopped.")
  }

  /// `minikube status`. The exit code has a failure bit each for the machine (1), the cluster (2)
  /// and the kubeconfig (4), as in cmd/minikube/cmd/status.go.
  private func status(
    _ node: String, isStopped: Bool, _ system: inout System
  ) throws(Halt) -> Int32 {
    var hasKubelet = false
    var hasServer = false
    if !isStopped {
      hasKubelet = try system.output(of: "systemctl is-active kubelet", on: node).status == 0
      hasServer = try system.isAPIServerUp()
    }
    let clusters: [Value]? = system.worldFile(system.kubeconfigPath).map {
      system.document($0)?["clusters"]?.array ?? []
    }
    let isConfigured: Bool = clusters?.contains { $0["name"]?.string == node } ?? false
    func state(_ isRunning: Bool) -> String { isRunning ? "Running" : "Stopped" }
    let kubeconfigState: String =
      if isStopped { "Stopped" } else if isConfigured { "Configured" } else { "Misconfigured" }
    system.print(
      """
      \(node)
      type: Control Plane
      host: \(state(!isStopped))
      kubelet: \(state(hasKubelet))
      apiserver: \(state(hasServer))
      kubeconfig: \(kubeconfigState)

      """)
    if isStopped { return 7 }
    return (hasKubelet && hasServer ? 0 : 2) + (isConfigured ? 0 : 4)
  }
}
