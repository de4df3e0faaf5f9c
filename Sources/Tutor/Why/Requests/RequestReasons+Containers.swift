import Cluster
import Messages
import Resources

// Finds the cause of a failed request for `why`, in a container's listening ports or in Docker's
// networks, names and published ports. `name`, `address` and `port` are what the client asked for,
// `sender` is its display name, and `machine` is its host. A `Place` identifies a machine or a
// container. In `.mismatch`, `wanted` is what was asked for and `found` is what exists.
extension RequestReasons {
  /// Explains why no server accepted a connection on `port`. `places` are the containers that share
  /// the target's network namespace.
  func listenerCauses(at places: [Place], _ port: UInt16) -> [Reason] {
    let servers: [RunningServer] = places.flatMap(world.servers)
    guard let place = places.first(where: { !world.servers(at: $0).isEmpty }) ?? places.first else {
      return []
    }
    let target: String = title(of: place)
    let list: String = servers.flatMap(\.ports).map(String.init).joined(separator: ", ")
    let evidence: [Evidence] = world.listenerEvidence(at: place, lacking: port)
    let wait: Text =
      request.container?.composeService == nil
      ? Text("Wait for it, or retry", "等它就绪，或者重试")
      : Text(
        "Give it a healthcheck and use depends_on with condition: service_healthy, or retry",
        "为它添加 healthcheck，并在 depends_on 中设置 condition: service_healthy；或者让客户端重试")
    // In order: the server is still starting, is bound to loopback, started too late, or uses
    // another port.
    if servers.contains(where: { $0.initialization?.ports.contains(port) == true }) {
      return [
        Reason(
          subject, .unavailable(.port(Int(port))),
          Text(
            "\(target) is still initializing, and doesn't listen on port \(port) yet",
            "\(target) 仍在初始化，还没有监听端口 \(port)"), fix: wait, evidence: evidence
        ).owned(by: .container(place))
      ]
    }
    if servers.contains(where: { $0.loopbackPorts.contains(port) }) {
      return [
        Reason(
          subject, .invalid(.address("127.0.0.1")),
          Text(
            "The server in \(target) listens on 127.0.0.1:\(port), which only \(target) itself can reach",
            "\(target) 中的服务器监听在 127.0.0.1:\(port)，只有 \(target) 自己能够访问"),
          fix: Text("Bind it to 0.0.0.0", "把它绑定到 0.0.0.0"), evidence: evidence
        ).owned(by: .container(place))
      ]
    }
    if servers.contains(where: { $0.serves(port) }) {
      guard request.stages.failure == .connection(.connectionRefused) else { return [] }
      return [
        Reason(
          subject, .unavailable(.port(Int(port))),
          Text(
            "\(target) listens on port \(port) now, but didn't yet then",
            "\(target) 现在已监听端口 \(port)，但当时还没有"), fix: wait, evidence: evidence
        ).owned(by: .container(place))
      ]
    }
    let isSelf: Bool = request.stages.address?.isLoopback == true && places.contains(request.place)
    let fix: Text =
      if isSelf {
        Text(
          "\(name) means \(target) itself, so reach any other server by its name",
          "\(name) 指的是 \(target) 自己，访问其他服务器要用对方的名称")
      } else if list.isEmpty {
        Text("Start one there", "在其中启动服务器")
      } else {
        Text(
          "Use the server's own port, not a published or Service port, or make it listen on \(port)",
          "改用服务器自己的端口（而非发布的端口或 Service 的端口），或让它监听 \(port)")
      }
    return [
      Reason(
        subject, .mismatch(.port(Int(port)), wanted: "\(port)", found: list.isEmpty ? nil : list),
        Text(
          "Nothing in \(target) listens on port \(port); \(list.isEmpty ? "it runs no server" : "its server listens on " + list)",
          "\(target) 中没有程序监听端口 \(port)；\(list.isEmpty ? "其中没有运行服务器" : "它的服务器监听的是 " + list)"),
        fix: fix, evidence: evidence)
    ].map { $0.blocked(by: list.isEmpty ? places.map { .container($0) } : []) }
  }

  /// Explains that localhost is the sender itself, and suggests the server name `other`. `isApart`
  /// is true if the two do not yet share a user-defined network.
  func localhost(instead other: String, _ evidence: [Evidence], isApart: Bool = false) -> [Reason] {
    [
      Reason(
        subject, .mismatch(targetSetting, wanted: name, found: other),
        Text(
          "In \(sender), \(name) means \(sender) itself, where nothing listens on port \(port)",
          "在 \(sender) 中，\(name) 指的是它自己，而其中没有程序监听端口 \(port)"),
        fix: Text(
          "Use the server's name, \(other)\(isApart ? ", on a shared user-defined network" : "")",
          "改用服务器的名称 \(other)\(isApart ? "，并把两者加入同一个自定义网络" : "")"), evidence: evidence
      ).owned(by: client)
    ]
  }

  private var engine: DockerEngine? { request.pod == nil ? world.docker.engine(on: machine) : nil }
  /// The running containers first, and the newest first among those.
  private var containers: [DockerContainer] {
    ((engine?.containers.filter { !$0.isRunning } ?? [])
      + (engine?.containers.filter(\.isRunning) ?? [])).reversed()
  }

  private func place(of item: DockerContainer) -> Place { Place(container: item.id, on: machine) }

  private func ports(of container: DockerContainer) -> [UInt16] {
    world.servers(at: place(of: container)).flatMap {
      // A placeholder answers on any port, so 80 is as good a suggestion as any.
      $0.reservedPorts == nil ? $0.ports : $0.ports + container.ports.map(\.container) + [80]
    }
  }

  /// The networks that a container uses. No container means the machine itself, on `host`.
  private func networks(of container: DockerContainer?) -> [String] {
    guard let owner = container.flatMap({ engine?.networkOwner(of: $0) }) else { return ["host"] }
    return owner.endpoints.isEmpty ? [owner.createOptions.network] : owner.endpoints.map(\.network)
  }

  private func state(of stopped: DockerContainer) -> Evidence {
    Evidence("docker ps -a --format '{{.Names}}: {{.State}}'").lacking(stopped.name + ": running")
  }

  /// Explains why the sender cannot reach a container, by name or by address. Returns nil if the
  /// container is running on a suitable network that the sender shares.
  private func separation(from target: DockerContainer, byName: Bool) -> [Reason]? {
    guard target.isRunning else {
      let name: String = target.name
      let shown: [Evidence] = [state(of: target)]
      return [
        Reason(
          subject, .unavailable(.object(kind: "container", name: name)),
          Text("Container \(name) is not running", "容器 \(name) 没有在运行"), evidence: shown)
      ]
      .map { $0.blocked(by: .container(place(of: target))) }
    }
    let senderNetworks: [String] = networks(of: request.container)
    let targetNetworks: [String] = networks(of: target)
    // Docker's DNS resolves container names only on user-defined networks.
    let shared = senderNetworks.filter {
      targetNetworks.contains($0) && !(byName && ["bridge", "host"].contains($0))
    }
    // The host can reach any container by address.
    guard shared.isEmpty, byName || senderNetworks != ["host"] else { return nil }
    let names = [senderNetworks[0], targetNetworks[0]].map {
      $0 == "bridge" ? "the default bridge" : "network " + $0
    }
    let state: String =
      senderNetworks == targetNetworks
      ? "and \(target.name) are on" : "is on \(names[0]) and \(target.name) on"
    var fix = Text(
      "Attach both to a network from docker network create", "用 docker network create 创建网络并加入两者"
    )
    if request.container == nil {
      fix = Text("Use localhost and a port that -p publishes", "改用 localhost 和 -p 发布的端口")
    } else if let client = request.container?.composeService, let server = target.composeService {
      fix = Text(
        "List one network for both \(client) and \(server)", "为 \(client) 和 \(server) 列出同一个网络")
    } else if !["bridge", "host", "none"].contains(targetNetworks[0]) {
      fix = Text(
        "Run the client with --network " + targetNetworks[0],
        "用 --network \(targetNetworks[0]) 运行客户端")
    }
    return [
      Reason(
        subject, .mismatch(.flag("--network"), wanted: senderNetworks[0], found: targetNetworks[0]),
        Text(
          "\(sender) \(state) \(names[1]), but \(byName ? "container names resolve only on a shared user-defined network" : "Docker isolates networks")",
          "\(sender) 位于网络 \(senderNetworks[0])，\(target.name) 位于 \(targetNetworks[0])，但\(byName ? "容器名称只能在共同的自定义网络上解析（默认网络 bridge 不算）" : "不同的网络相互隔离")"
        ), fix: fix,
        evidence: [request.container, target].compactMap { container in
          guard let container, containers.contains(where: { $0.id == container.id }) else {
            return nil
          }
          return Evidence(
            "docker ps -a --format '{{.Names}}: {{.Networks}}' -f name=" + container.name,
            shows: networks(of: container)[0])
        }
      ).owned(by: client)
    ]
  }

  /// Explains a failed lookup of a container's name; nil if the name is unrelated to Docker.
  var dockerNameCauses: [Reason]? {
    let names: (DockerContainer) -> [String] = { [$0.name] + $0.endpoints.flatMap(\.aliases) }
    if let target = containers.first(where: { names($0).contains(name) }) {
      return separation(from: target, byName: true) ?? []
    }
    let isHost: Bool = name == "host.docker.internal"
    guard request.container != nil, !name.contains(".") || isHost else { return nil }
    let near: String? = Spelling.nearest(to: name, among: containers.flatMap(names))
    let fix: String? = isHost ? "--add-host \(name):host-gateway" : near
    let peers: [String] = containers.filter {
      !isHost && $0.id != request.container?.id && separation(from: $0, byName: true) == nil
    }.map { $0.composeService ?? $0.name }
    return [
      Reason(
        subject, .missing(.address(name), namedBy: targetSetting),
        Text(
          "No container has the name or alias \(name)\(peers.isEmpty ? "" : "; \(sender) can resolve " + peers.brief)",
          "没有容器的名称或别名是 \(name)\(peers.isEmpty ? "" : "；\(sender) 能解析的名称有 " + peers.brief)"),
        fix: Text(
          "\(fix.map { "Use " + $0 } ?? "Correct the name, or start that container")",
          "\(fix.map { "改用 " + $0 } ?? "改正名称，或启动该容器")"),
        evidence: [
          containers.first { $0.id == request.container?.id && !$0.isRunning }.map(state)
            ?? Evidence("docker ps -a")
        ]
      ).owned(by: client)
    ]
  }

  /// Explains a failed connection to a container or published port; nil if it is unrelated to
  /// Docker.
  var dockerConnectionCauses: [Reason]? {
    if let target = containers.first(where: { $0.endpoints.contains { $0.address == address } }) {
      return separation(from: target, byName: false)
        ?? (port == 0 ? nil : listenerCauses(at: [place(of: target)], port))
    }
    guard request.stages.address?.isLoopback == true,
      request.stages.failure == .connection(.connectionRefused)
    else { return nil }
    // localhost refused. The intended container publishes this port, or else listens on it.
    let intended: DockerContainer? =
      containers.first { $0.createOptions.ports.contains { $0.host == port } }
      ?? containers.first { ports(of: $0).contains(port) }
    // In a container with its own network namespace, localhost is that container.
    if networks(of: request.container) != ["host"] {
      guard let intended, intended.id != request.container?.id else {
        return listenerCauses(at: [request.place], port)
      }
      let url: String =
        "\(intended.composeService ?? intended.name):\(ports(of: intended).first ?? port)"
      return localhost(
        instead: url,
        world.listenerEvidence(at: place(of: intended)).first.map { [$0] } ?? [
          Evidence("docker ps -a", shows: intended.name)
        ],
        isApart: intended.isRunning && separation(from: intended, byName: true) != nil)
    }
    // If the port matches no container, assume the learner meant their only server, if there is
    // one.
    let servers: [DockerContainer] = containers.filter { !ports(of: $0).isEmpty }
    let isAlone: Bool =
      servers.count == 1 && investigation.all(Pod.self).allSatisfy { $0.namespace == "kube-system" }
    guard let target = intended ?? (isAlone ? servers[0] : nil) else { return nil }
    if !target.isRunning { return separation(from: target, byName: false) }
    if target.ports.contains(where: { $0.host == port }) { return [] }
    let containerPort: UInt16 =
      ports(of: target).first { $0 == port } ?? ports(of: target).first ?? port
    let options: [String] =
      networks(of: target) == ["host"]
      ? ["--network host"] : target.ports.map { "-p \($0.host):\($0.container)" }
    return [
      Reason(
        subject, .missing(.port(Int(port)), namedBy: .flag("-p")),
        Text(
          "Host port \(port) is not published: \(target.name) listens on \(containerPort) and runs with \(options.first ?? "no -p")",
          "主机端口 \(port) 没有发布：\(target.name) 监听 \(containerPort)，\(options.first.map { "运行时指定的是 " + $0 } ?? "运行时没有指定 -p")"
        ),
        fix: target.ports.isEmpty && !options.isEmpty
          ? Text(
            "Re-create it with the default network and -p \(port):\(containerPort) (HOST:CONTAINER)",
            "不使用主机网络，用 -p \(port):\(containerPort)（主机:容器）重新创建它")
          : target.fix("\(port):\(containerPort)", flag: "-p", key: "ports"),
        evidence: [Evidence("docker ps").lacking(":\(port)->")]
      ).owned(by: .container(place(of: target)))
    ]
  }

  /// Why the container behind a published port closed the connection.
  func publishedCauses(at place: Place, _ containerPort: UInt16) -> [Reason] {
    let target: DockerContainer? = world.dockerContainer(at: place)
    guard let target, target.ports.contains(where: { $0.host == port }) else { return [] }
    guard let listeningPort = ports(of: target).first, !ports(of: target).contains(containerPort)
    else {
      return listenerCauses(at: [place], containerPort)
    }
    return [
      Reason(
        subject, .mismatch(.flag("-p"), wanted: "\(containerPort)", found: "\(listeningPort)"),
        Text(
          "Host port \(port) is published to port \(containerPort) of \(target.name), but its server listens on \(listeningPort)",
          "主机端口 \(port) 发布到 \(target.name) 的端口 \(containerPort)，但它的服务器监听的是 \(listeningPort)"),
        fix: target.fix("\(port):\(listeningPort)", flag: "-p", key: "ports"),
        evidence: [Evidence("docker port " + target.name, shows: "\(containerPort)/tcp")]
          + world.listenerEvidence(at: place)
      ).owned(by: .container(place))
    ]
  }
}
