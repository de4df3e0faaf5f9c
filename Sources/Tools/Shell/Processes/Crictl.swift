import ClientHelp
import Cluster
import Getopt
import GoTemplates
import Messages
import Patterns
import Simulation
import Tree

/// `crictl` (cri-tools 1.32), the client for a node's container runtime.
struct Crictl: Command {
  let name = "crictl"
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    guard case .host = system.context.place else {
      throw .exit(
        1,
        Text("crictl runs on a node: on NODE crictl ps", "crictl 在节点上运行：on 节点 crictl ps")[
          system.context.language])
    }
    var arguments = arguments[...]
    // Each node has one runtime, so its endpoint need not be named.
    while let word = arguments.first,
      ["-r", "-i", "--runtime-endpoint", "--image-endpoint"].contains(word.prefix { $0 != "=" })
    {
      let endpoint = word.contains("=") ? word : arguments.dropFirst().first ?? ""
      guard endpoint.hasSuffix("/containerd.sock") else {
        throw system.unsimulated("crictl " + word)
      }
      arguments = arguments.dropFirst(word.contains("=") ? 1 : 2)
    }
    // In `exec`, the arguments after the container belong to the command, including any `--help`.
    let crictlArguments: ArraySlice<String> =
      arguments.first == "exec" ? arguments.prefix(2) : arguments
    guard let verb = arguments.first, verb != "help", !crictlArguments.contains("--help"),
      !crictlArguments.contains("-h")
    else {
      let page = HelpPage([name] + arguments.drop { $0 == "help" })
      system.print(page.text(system.context.language))
      return 0
    }
    let listing = system.runtimeListing()
    if listing.isDown {
      system.explain(blockedBy: .component(.unit("containerd", on: system.hostName)))
      let isRunning: Bool = system.units().contains { $0.name == "containerd" && $0.isRunning }
      let problem: String =
        isRunning && !system.containerd(on: system.hostName, \.servesCRI)
        ? ContainerdSettings.disabledError
        : "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused\""
      throw .exit(
        1,
        "FATA[0000] validate service connection: validate CRI v1 runtime API for endpoint \"unix:///run/containerd/containerd.sock\": \(problem)"
      )
    }
    let settings: [String] = Lines.split(system.worldFile("/etc/crictl.yaml") ?? "")
    if settings.contains(where: { WordList.split($0).starts(with: ["debug:", "true"]) }) {
      system.note("crictl --debug", kind: "ignored options")
    }
    let rest = Array(arguments.dropFirst())
    switch verb {
    case "ps": return try containers(listing, rest, &system)
    case "pods": return try sandboxes(listing, rest, &system)
    case "images", "image", "img": return images(listing, Self.withoutFormat(rest), &system)
    case "info": return try info(listing, rest, &system)
    case "version":
      system.print(
        "Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v1.7.24\nRuntimeApiVersion:  v1"
      )
      return 0
    case "logs":
      let options = try system.options(
        rest, of: "crictl logs", flags: "ftp", values: "n", long: ["tail": "n", "follow": "f"],
        ignored: "ftp")
      guard
        case .container(let node, let pod, let container) = try find(options.operands, listing)
          .place
      else { return 1 }
      var lines =
        system.containerLog(node: node, pod: pod, container: container, previous: false) ?? []
      if let count = try options.number("n") { lines = lines.suffix(max(0, count)) }
      for line in lines {
        if line.stream == .output {
          system.print(line.text, terminator: "")
        } else {
          system.printError(line.text, terminator: "")
        }
      }
      return 0
    case "exec":
      let words = rest.drop { $0.hasPrefix("-") }
      let container = try find(Array(words.prefix(1)), listing)
      guard words.count > 1 else { throw .exit(1, "FATA[0000] command should be specified") }
      if let problem = system.startProblem(of: words[words.startIndex + 1], at: container.place) {
        throw .exit(1, "FATA[0000] execing command in container: " + system.execFailure(problem))
      }
      var context = system.context
      context.place = container.place
      let flags = rest.prefix { $0.hasPrefix("-") }
      if flags.contains(where: ["-i", "-it", "-ti", "--interactive"].contains) {
        system.standardInput = input
      }
      return try system.run(
        words.dropFirst().map(shellQuoted).joined(separator: " "), in: context)
    case "inspect", "inspectp":
      return try inspect(listing, rest, isPod: verb == "inspectp", &system)
    case "stats":
      for word in Self.withoutFormat(rest) {
        system.note("crictl stats " + word, kind: "ignored options")
      }
      var rows = [["CONTAINER", "NAME", "CPU %", "MEM"]]
      for container in listing.containers where container.state == "Running" {
        let table = system.processes(ofContainer: container.place)
        rows.append([
          String(container.id.prefix(13)), container.name,
          ProcessFormat.tenths(table.reduce(0) { $0 + $1.cpu }) + "0",
          ProcessFormat.tenths(table.reduce(0) { $0 + $1.memory } / 100_000) + "MB",
        ])
      }
      show(rows, &system)
      return 0
    case "stop", "rm":
      if let all = rest.first(where: ["-a", "--all"].contains) {
        throw system.unsimulated("crictl \(verb) \(all)")
      }
      for word in rest where !word.hasPrefix("-") {
        let container = try find([word], listing)
        if container.state == "Running" {
          guard verb == "stop" || rest.contains("-f") else {
            throw .exit(
              1,
              "E0101 remote_runtime.go: container \"\(container.id)\" is running, please stop first"
            )
          }
          try system.stop(container: container.place)
        }
        system.print(word)
      }
      return 0
    case "--version", "-v":
      system.print("crictl version \(system.worldRelease.series).0")
      return 0
    case _
    where FlagTables.shell["crictl"].contains(verb)
      || ["-D", "--debug", "-c", "--config", "-t", "--timeout"].contains(verb):
      throw system.unsimulated("crictl " + verb)
    default: throw .exit(1, "No help topic for '\(verb)'")
    }
  }

  private func find(
    _ words: [String], _ listing: RuntimeListing
  ) throws(Halt) -> ListedContainer {
    guard let id = words.first else { throw .exit(1, "FATA[0000] ID cannot be empty") }
    guard let found = listing.containers.first(where: { $0.id.hasPrefix(id) }) else {
      throw .exit(
        1,
        "E0101 remote_runtime.go:277] \"ContainerStatus from runtime service failed\" err=\"rpc error: code = NotFound desc = an error occurred when try to find container \\\"\(id)\\\": not found\" containerID=\"\(id)\""
      )
    }
    return found
  }

  // MARK: Tables

  private func containers(
    _ listing: RuntimeListing, _ arguments: [String], _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: "crictl ps", flags: "aqv", values: "pNs",
      long: ["all": "a", "quiet": "q", "name": "N", "pod": "p", "state": "s"], ignored: "v")
    let now = system.now()
    var rows = [
      [
        "CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE",
      ]
    ]
    let pattern: Regex? = try system.regex(options["N"] ?? "", .extended)
    for container in listing.containers {
      let state = options["s"] ?? (options.has("a") ? container.state : "running")
      guard state.lowercased() == container.state.lowercased(),
        container.sandbox.id.hasPrefix(options["p"] ?? "")
      else { continue }
      if pattern?.captures(in: container.name) == nil { continue }
      if options.has("q") {
        system.print(container.id)
        continue
      }
      let image = listing.images.first { $0.name == container.image }?.id ?? container.image
      rows.append([
        String(container.id.prefix(13)), String(image.prefix(13)), age(container.createdAt, now),
        container.state, container.name, String(container.attempt),
        String(container.sandbox.id.prefix(13)), container.sandbox.name,
        container.sandbox.namespace,
      ])
    }
    if !options.has("q") { show(rows, &system) }
    return 0
  }

  private func sandboxes(
    _ listing: RuntimeListing, _ arguments: [String], _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: "crictl pods", flags: "qv", values: "n", long: ["quiet": "q", "name": "n"],
      ignored: "v")
    let now = system.now()
    var rows = [["POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"]]
    let pattern: Regex? = try system.regex(options["n"] ?? "", .extended)
    for sandbox in listing.sandboxes {
      if pattern?.captures(in: sandbox.name) == nil { continue }
      if options.has("q") {
        system.print(sandbox.id)
        continue
      }
      rows.append([
        String(sandbox.id.prefix(13)), age(sandbox.createdAt, now),
        sandbox.isReady ? "Ready" : "NotReady", sandbox.name, sandbox.namespace, "0", "(default)",
      ])
    }
    if !options.has("q") { show(rows, &system) }
    return 0
  }

  private func images(
    _ listing: RuntimeListing, _ arguments: [String], _ system: inout System
  ) -> Int32 {
    for word in arguments where word != "ls" {
      system.note("crictl images " + word, kind: "ignored options")
    }
    var rows = [["IMAGE", "TAG", "IMAGE ID", "SIZE"]]
    for image in listing.images {
      let parts = image.name.split(separator: ":").map(String.init)
      let size = ProcessFormat.tenths(image.size / 100_000)
      rows.append([
        parts.dropLast().joined(separator: ":"), parts.last ?? "", String(image.id.prefix(13)),
        size + "MB",
      ])
    }
    show(rows, &system)
    return 0
  }

  private func age(_ instant: Instant, _ now: Instant) -> String {
    let seconds = (now - instant).count / 1000
    switch seconds {
    case ..<1: return "Less than a second ago"
    case ..<60: return "\(seconds) second\(seconds == 1 ? "" : "s") ago"
    case ..<120: return "About a minute ago"
    case ..<3600: return "\(seconds / 60) minutes ago"
    case ..<7200: return "About an hour ago"
    case ..<172_800: return "\(seconds / 3600) hours ago"
    default: return "\(seconds / 86_400) days ago"
    }
  }

  /// Prints a table like Go's tabwriter, with a minimum cell width of 20 and a padding of 3.
  private func show(_ rows: [[String]], _ system: inout System) {
    let widths = rows[0].indices.map { column in
      max(20, (rows.map { $0[column].count }.max() ?? 0) + 3)
    }
    for row in rows {
      let cells = row.indices.map { column in
        column == row.count - 1 ? row[column] : row[column].rightPadded(to: widths[column])
      }
      system.print(cells.joined())
    }
  }

  /// The arguments without the value of `--output`, for commands that ignore that option.
  private static func withoutFormat(_ words: [String]) -> [String] {
    zip([""] + words, words).filter { !["-o", "--output"].contains($0.0) }.map(\.1)
  }

  private func inspect(
    _ listing: RuntimeListing, _ arguments: [String], isPod: Bool, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: "crictl inspect", flags: "q", values: "ot",
      long: ["output": "o", "template": "t"])
    var tree: Value
    let process: ProcessEntry?
    if isPod {
      let id = options.operands.first ?? ""
      guard !id.isEmpty, let sandbox = listing.sandboxes.first(where: { $0.id.hasPrefix(id) })
      else {
        throw .exit(
          1,
          "FATA[0000] rpc error: code = NotFound desc = an error occurred when try to find sandbox: not found"
        )
      }
      tree = description(sandbox)
      process = system.processTable().first {
        $0.target == .sandbox(pod: sandbox.uid) && $0.name == "pause"
      }
    } else {
      let container = try find(options.operands, listing)
      tree = description(container)
      process = system.processes(ofContainer: container.place).first
    }
    tree["info"] = [
      "pid": .int(Int64(process?.number ?? 0)), "runtimeType": "io.containerd.runc.v2",
    ]
    let omission: Limitation? = ShellLimitations.features["the rest of crictl inspect"]
    if let template = options["t"] {
      do {
        system.print(
          try GoTemplate(parsing: template).output(for: tree, allowingMissingKeys: false))
      } catch {
        system.report(omission)
        throw .exit(1, "FATA[0000] failed to template data: \(error)")
      }
    } else {
      system.print(options["o"] == "yaml" ? tree.yaml() : tree.indentedJSON(by: 2))
      system.report(omission)
    }
    return 0
  }

  private func description(_ sandbox: ListedSandbox) -> Value {
    [
      "status": [
        "id": .string(sandbox.id), "state": sandbox.isReady ? "SANDBOX_READY" : "SANDBOX_NOTREADY",
        "metadata": [
          "name": .string(sandbox.name), "namespace": .string(sandbox.namespace),
          "uid": .string(sandbox.uid),
        ],
        "createdAt": .string(Timestamp(seconds: sandbox.createdAt.unixSeconds).text),
        "network": ["ip": .string(sandbox.address)],
      ]
    ]
  }

  private func description(_ container: ListedContainer) -> Value {
    let time = Timestamp(seconds: container.createdAt.unixSeconds).text
    return [
      "status": [
        "id": .string(container.id),
        "metadata": ["attempt": .int(Int64(container.attempt)), "name": .string(container.name)],
        "state": .string("CONTAINER_" + container.state.uppercased()),
        "createdAt": .string(time), "startedAt": .string(time),
        "exitCode": .int(Int64(container.exitCode)),
        "image": ["image": .string(container.image)],
        "labels": [
          "io.kubernetes.container.name": .string(container.name),
          "io.kubernetes.pod.name": .string(container.sandbox.name),
          "io.kubernetes.pod.namespace": .string(container.sandbox.namespace),
          "io.kubernetes.pod.uid": .string(container.sandbox.uid),
        ],
      ]
    ]
  }
}
