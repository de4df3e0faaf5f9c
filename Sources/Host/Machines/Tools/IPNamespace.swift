import Wire

/// `ip netns`. The shell runs `ip netns exec`, because its command can be any program.
enum IPNamespaceCommand {
  static func run(
    _ host: inout HostSystem, _ arguments: [String], _ style: IPStyle
  ) throws(Interruption) -> Int32 {
    let view: HostView = try host.view()
    let name: String? = arguments.dropFirst().first
    let verb: String = arguments.first ?? "list"
    if isCommand(verb, "list", "show", "lst") {
      list(view, &host)
    } else if isCommand(verb, "add") {
      try add(validated(name, &host), view, &host)
    } else if isCommand(verb, "delete"), style.isForAll {
      for space in view.namedNamespaces { try delete(space.name, view, &host) }
    } else if isCommand(verb, "delete") {
      try delete(validated(name, &host), view, &host)
    } else if isCommand(verb, "identify") {
      guard name == nil else { throw host.unsupported(NamespaceLimitations.otherProcess) }
      host.print(view.namedNamespaces.first { $0.id == view.space.id }?.name ?? "")
    } else if isCommand(verb, "help") {
      throw host.fail(usage, status: 255)
    } else {
      try host.exitIfUnsupported(verb, of: "ip netns", isAbbreviated: true)
      throw host.fail("Command \"\(verb)\" is unknown, try \"ip netns help\".", status: 255)
    }
    return 0
  }

  private static let usage: String =
    "Usage:"
    + [
      "netns list", "netns add NAME", "netns attach NAME PID", "netns set NAME NETNSID",
      "[-all] netns delete [NAME]", "netns identify [PID]", "netns pids NAME",
      "[-all] netns exec [NAME] cmd ...", "netns monitor",
      "netns list-id [target-nsid POSITIVE-INT] [nsid POSITIVE-INT]",
    ].map { "\tip \($0)\n" }.joined() + "NETNSID := auto | POSITIVE-INT"

  private static func validated(_ name: String?, _ host: inout HostSystem) throws(Interruption)
    -> String
  {
    guard let name else { throw host.fail("No netns name specified") }
    if ["", ".", ".."].contains(name) || name.contains("/") || name.utf8.count > 255 {
      throw host.fail("Invalid netns name \"\(name)\"", status: 255)
    }
    return name
  }

  private static func add(_ name: String, _ view: HostView, _ host: inout HostSystem)
    throws(Interruption)
  {
    guard view.isOfMachine else { throw host.unsupported(NamespaceLimitations.inContainer) }
    guard view.namedNamespaces.count < NamedNamespace.limit else {
      throw host.unsupported(NamespaceLimitations.tooMany)
    }
    switch try host.change(.addNamespace(name)) {
    case nil: return
    case .notPermitted?: throw host.fail("mkdir /run/netns failed: Permission denied")
    case let error?:
      throw host.fail("Cannot create namespace file \"/run/netns/\(name)\": \(error.text)")
    }
  }

  private static func delete(_ name: String, _ view: HostView, _ host: inout HostSystem)
    throws(Interruption)
  {
    var error: Errno? = .noEntry
    if let space = view.namedNamespace(name) {
      let caller: NamespaceID = host.namespace
      host.namespace = space.id
      let sockets: [Socket] = try host.view().space.sockets.elements.map { $0 }
      let hasPrograms: Bool = space.id == caller || sockets.contains { $0.kind == .listener }
      host.namespace = caller
      error = try host.change(.deleteNamespace(name))
      if error == nil, hasPrograms { host.report(NamespaceLimitations.inUse) }
    }
    guard let error else { return }
    let reason: Errno = error == .notPermitted ? .permission : error
    throw host.fail("Cannot remove namespace file \"/run/netns/\(name)\": \(reason.text)")
  }

  /// Lists the namespaces, newest first. Those that hold the peer of a local veth show an ID.
  private static func list(_ view: HostView, _ host: inout HostSystem) {
    let peers: [String] = view.peerNamespaces
    if peers.contains(where: { $0.contains("/") && !$0.hasPrefix("docker/") }) {
      host.report(NetworkToolLimitations.differences["ip netns (cni-*)"])
    }
    let named: [NamedNamespace] = view.isOfMachine ? view.namedNamespaces : []
    // The machines of a flannel lab also list their switch, as the recorded ones do.
    let switches: [String] = peers.filter { peer in
      !peer.contains("/") && peer != view.machine && !named.contains { $0.key == peer }
    }
    let rows: [(name: String, key: String)] =
      switches.map { ($0, $0) } + named.map { ($0.name, $0.key) }
    for (name, key) in rows.reversed() {
      host.print(name + (peers.firstIndex(of: key).map { " (id: \($0))" } ?? ""))
    }
  }
}

extension HostView {
  /// False in a container, which has its own `/run/netns`.
  var isOfMachine: Bool { space.id == root || space.netnsName != nil }

  func namedNamespace(_ name: String) -> NamedNamespace? {
    isOfMachine ? namedNamespaces.first { $0.name == name } : nil
  }

  /// The other namespaces that veths lead to. A namespace's index here is its `link-netnsid`.
  var peerNamespaces: [String] {
    var seen: Set<String> = ["", Fabric.underlayName]
    return peers.sorted { $0.key < $1.key }.map(\.value.name).filter { seen.insert($0).inserted }
  }
}

extension HostSystem {
  /// `ip -n NAME`.
  mutating func enterNamespace(named name: String) throws(Interruption) {
    guard let space = try view().namedNamespace(name) else {
      throw fail(
        "Cannot open network namespace \"\(name)\": No such file or directory", status: 255)
    }
    guard (fabric.processes[process.number]?.rights ?? .all) == .all else {
      throw fail(
        "setting the network namespace \"\(name)\" failed: Operation not permitted", status: 255)
    }
    namespace = space.id
  }

  /// The namespace after the keyword `netns`, which is a name or a process ID.
  mutating func targetNamespace(_ word: String, _ view: HostView) throws(Interruption)
    -> NamedNamespace
  {
    let name: Substring = word.trimmingPrefix("/var").trimmingPrefix("/run/netns/")
    if let space = view.namedNamespace(String(name)) { return space }
    if word == "1", view.isOfMachine {
      return NamedNamespace(name: word, id: view.root, key: view.machine)
    }
    if Int(word) != nil || word.hasPrefix("/proc/") {
      throw unsupported(NamespaceLimitations.byProcess)
    }
    throw fail("Error: argument \"\(word)\" is wrong: Invalid \"netns\" value\n", status: 255)
  }
}
