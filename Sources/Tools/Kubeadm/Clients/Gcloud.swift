import ClientHelp
import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `gcloud container`, for a project that holds at most one GKE Standard cluster.
package struct Gcloud: Command {
  package let name: String = "gcloud"
  package let isInContainers: Bool = false

  static let defaultZone: String = "europe-west1-b"
  /// The most nodes in a cluster. Their addresses must stay below those of other machines on the
  /// LAN.
  static let machineLimit: Int = 60
  /// The commands, with the flags that they act on.
  private static let commands = CommandTree<(path: String, flags: [String])>([
    ("clusters create", ["num-nodes", "machine-type"]), ("clusters delete", []),
    ("clusters get-credentials", []), ("clusters list", []),
    ("clusters resize", ["num-nodes", "size", "node-pool"]),
    ("node-pools create", ["cluster", "num-nodes", "machine-type"]),
    ("node-pools delete", ["cluster"]), ("node-pools list", ["cluster"]),
  ]) { [["container"] + $0.path.split(separator: " ").map(String.init)] }

  package init() {}

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let line = GcloudArguments(arguments, input: input)
    if arguments.isEmpty || arguments[0] == "help" || arguments.contains("--help")
      || arguments.contains("-h")
    {
      let page = HelpPage([name] + line.words.drop { $0 == "help" }, inherits: true)
      system.print(page.text(system.context.language))
      return 0
    }
    guard let command = Self.commands.match(line.words).command else {
      throw unknown(line, arguments, &system)
    }
    let isPool = line.words[1] == "node-pools"
    let verb = line.words[2]
    let installation: Installation = system.installation()
    guard installation.isGKE else {
      throw Self.unsimulated("in other worlds", shownAs: "in this world", &system)
    }
    try line.check(simulated: command.flags, &system)
    if let extra = line.words.dropFirst(verb == "list" ? 3 : 4).first {
      throw line.failure("unrecognized arguments: " + extra, status: 2)
    }
    if verb == "list", !isPool {
      if let cluster = installation.gke, line.location ?? cluster.location == cluster.location {
        list(cluster, &system)
      }
      return 0
    }
    guard verb == "list" || line.words.count == 4 else {
      throw line.failure("argument NAME: Must be specified.", status: 2)
    }
    if isPool {
      try runPoolCommand(line, installation, &system)
      return 0
    }
    if verb == "create" {
      try create(line, installation, &system)
      return 0
    }
    let cluster: GKECluster = try find(line.words[3], line, installation)
    switch verb {
    case "delete": try delete(cluster, line, &system)
    case "resize": try resize(cluster, line, &system)
    default:
      system.printError("Fetching cluster endpoint and auth data.")
      try writeCredentials(cluster, &system)
    }
    return 0
  }

  private func unknown(
    _ line: GcloudArguments, _ arguments: [String], _ system: inout System
  ) -> Halt {
    let unsimulatedCommands: [String] = [
      "check-autopilot-compatibility", "create-auto", "describe", "get-upgrade-info", "update",
      "upgrade",
    ]
    if line.words.starts(with: ["container", "clusters"]),
      !unsimulatedCommands.contains(line.words.dropFirst(2).first ?? "")
    {
      let problem: String =
        line.words.count > 2
        ? "Invalid choice: '\(line.words[2])'." : "Command name argument expected."
      return .exit(2, "ERROR: (gcloud.container.clusters) " + problem)
    }
    let first: String = line.words.first ?? ""
    return Self.unsimulated(
      ClusterClientLimitations.gcloud[first] == nil ? "other commands" : first,
      shownAs: first.isEmpty ? arguments[0] : line.words.prefix(3).joined(separator: " "), &system)
  }

  static func unsimulated(_ name: String, shownAs shown: String, _ system: inout System) -> Halt {
    system.report(ClusterClientLimitations.gcloud[name, shownAs: shown])
    return .exit(1, "")
  }

  func path(_ name: String, in location: String) -> String {
    let scope: String = GKENodePool.isZone(location) ? "zones" : "locations"
    return "projects/\(GKECluster.project)/\(scope)/\(location)/clusters/\(name)"
  }

  func url(_ cluster: GKECluster) -> String {
    "https://container.googleapis.com/v1/projects/\(GKECluster.project)/zones/\(cluster.location)/clusters/\(cluster.name)"
  }

  func find(_ name: String, _ line: GcloudArguments, _ installation: Installation) throws(Halt)
    -> GKECluster
  {
    let location: String = line.location ?? Self.defaultZone
    let cluster: GKECluster? = installation.gke?.name == name ? installation.gke : nil
    if let cluster, cluster.location == location { return cluster }
    let advice: String =
      cluster.map {
        "Could not find [\(name)] in [\(location)].\nDid you mean [\(name)] in [\($0.location)]?"
      } ?? "No cluster named '\(name)' in \(GKECluster.project)."
    throw line.failure(
      "ResponseError: code=404, message=Not found: \(path(name, in: location)).\n" + advice)
  }

  private func list(_ cluster: GKECluster, _ system: inout System) {
    let version = String(system.worldRelease.text.dropFirst())
    let rows: [[String]] = [
      [
        "NAME", "LOCATION", "MASTER_VERSION", "MASTER_IP", "MACHINE_TYPE", "NODE_VERSION",
        "NUM_NODES", "STATUS",
      ],
      [
        cluster.name, cluster.location, version, "127.0.0.1", cluster.machineType, version,
        cluster.nodes.isEmpty ? "" : "\(cluster.nodes.count)", "RUNNING",
      ],
    ]
    system.print(Kubeadm.table(rows, gap: 2))
  }

  func nodeCount(_ text: String, _ line: GcloudArguments) throws(Halt) -> Int {
    guard let count = Int32(text), count >= 0 else {
      throw line.failure("argument --num-nodes: invalid int value: '\(text)'", status: 2)
    }
    return Int(count)
  }

  func check(_ name: String, as field: String, _ line: GcloudArguments) throws(Halt) {
    guard NameRules.dns1035Label(name).isEmpty, name.utf8.count <= 40 else {
      throw line.failure(
        "ResponseError: code=400, message=Invalid value for field \(goQuoted(field)): \(goQuoted(name)). Must be a match of regex '(?:[a-z](?:[-a-z0-9]{0,38}[a-z0-9])?)'."
      )
    }
  }

  /// The value of `--machine-type`, or the default with a note if that type is not simulated.
  func machineType(_ line: GcloudArguments, _ system: inout System) -> String {
    guard let type = line["machine-type"] else { return "e2-medium" }
    if GKENodePool.capacity(of: type) != nil { return type }
    system.report(ClusterClientLimitations.gcloud["other flags", shownAs: "--machine-type " + type])
    return "e2-medium"
  }

  private func create(
    _ line: GcloudArguments, _ installation: Installation, _ system: inout System
  ) throws(Halt) {
    let name = line.words[3]
    let location = line.location ?? Self.defaultZone
    let count: Int = try nodeCount(line["num-nodes"] ?? "3", line)
    try check(name, as: "cluster.name", line)
    guard let zones = GKENodePool.zones(of: location) else {
      throw line.failure(
        "ResponseError: code=400, message=Location \(goQuoted(location)) does not exist.")
    }
    if let other = installation.gke {
      guard other.name == name, other.location == location else {
        throw Self.unsimulated(
          "with a second cluster", shownAs: "container clusters create " + name, &system)
      }
      throw line.failure(
        "ResponseError: code=409, message=Already exists: \(path(name, in: location)).")
    }
    let type: String = machineType(line, &system)
    let cluster = GKECluster(name: name, location: location, machineType: type, zones: zones)
    let pool = GKENodePool(cluster: cluster, machineType: type, size: count)
    try pool.checkLimit(&system)
    system.printError("Creating cluster \(name) in \(location)...")
    try system.sleep(.seconds(120))
    try system.install(.createCluster(cluster))
    _ = try system.wait(seconds: 60) { system throws(Halt) in try system.isAPIServerUp() }
    try pool.resize(&system)
    // StorageClass parameters are not simulated. Remove them, or they would produce a note about a
    // field that the user never wrote.
    let addons: [Value] = installation.setup.objects.map { object in
      var object: Value = object
      object["parameters"] = nil
      return object
    }
    try system.send(.create, addons, as: "kube-addon-manager")
    try system.sleep(.seconds(30))
    system.printError("Created [\(url(cluster))].")
    try writeCredentials(cluster, &system)
    list(system.installation().gke ?? cluster, &system)
  }

  private func writeCredentials(_ cluster: GKECluster, _ system: inout System) throws(Halt) {
    try system.updateKubeconfig(cluster.context, isPresent: true)
    system.printError("kubeconfig entry generated for \(cluster.name).")
  }

  /// Asks for confirmation unless `--quiet` is set. Empty input selects the default, which is yes.
  func confirm(_ text: String, _ line: GcloudArguments, _ system: inout System) throws(Halt) {
    if line.isQuiet { return }
    system.printError(text + "\n")
    var answer: String = line.input
    if answer.isEmpty {
      answer = try system.readLine(prompt: "Do you want to continue (Y/n)?  ") ?? ""
    }
    let word: String = answer.split(whereSeparator: \.isWhitespace).first?.lowercased() ?? "y"
    if !["y", "yes"].contains(word) { throw line.failure("Aborted by user.") }
  }

  private func delete(
    _ cluster: GKECluster, _ line: GcloudArguments, _ system: inout System
  ) throws(Halt) {
    try confirm(
      "The following clusters will be deleted.\n - [\(cluster.name)] in [\(cluster.location)]",
      line,
      &system)
    try system.updateKubeconfig(cluster.context, isPresent: false)
    try system.install(.deleteCluster)
    system.printError("Deleting cluster \(cluster.name)...done.\nDeleted [\(url(cluster))].")
  }

  private func resize(
    _ cluster: GKECluster, _ line: GcloudArguments, _ system: inout System
  ) throws(Halt) {
    guard let text = line["num-nodes"] ?? line["size"] else {
      throw line.failure("Exactly one of (--num-nodes | --size) must be specified.", status: 2)
    }
    let pools: [GKENodePool] = GKENodePool.all(of: cluster)
    let name: String? = line["node-pool"] ?? (pools.count == 1 ? pools.first?.name : nil)
    guard var pool = pools.first(where: { $0.name == name }) else {
      throw line.failure(
        name.map { "No node pool found matching the name [\($0)]." }
          ?? "Please specify one of the following node pools:\n"
          + pools.map(\.name).joined(separator: "\n"))
    }
    pool.size = try nodeCount(text, line)
    try pool.checkLimit(&system)
    try confirm(
      "Pool [\(pool.name)] for [\(cluster.name)] will be resized to \(pool.size) node(s) in each zone it spans.",
      line, &system)
    try pool.resize(&system)
    system.printError("Resizing \(cluster.name)...done.\nUpdated [\(url(cluster))].")
  }
}
