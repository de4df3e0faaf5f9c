import Files
import Resources
import Servers
import Simulation
import Tree

// Servers in containers. Most containers of an image serve alike from their first moment on: their server is worked out
// once for all of them, and one has a record of its own only from when it is different.
extension World {
  /// The servers that run in a container.
  func servers(at place: ProcessContext.Place) -> [RunningServer] {
    if let own = servers[place] { return own }
    guard let image = serverImage(at: place), let server = commonServers[image]?.server else {
      return []
    }
    return [server]
  }

  /// The image of a running container whose own program is a server; nil for any other. The rest of `runtimeContainer`
  /// would be put together in vain: this is asked for every container of a node after each event of its kubelet.
  private func serverImage(at place: ProcessContext.Place) -> String? {
    if let container = orderedContainer(at: place) {
      return container.isServer && container.isRunning ? container.order.imageName : nil
    }
    guard case .container(let node, let pod, let name) = place,
      let worker = kubelets[node]?.worker(pod), let spot = worker.spot(of: name),
      worker[spot].isServer, worker[spot].isRunning
    else { return nil }
    return worker.spec(of: spot).image
  }

  /// Starts the server that a container was made for.
  mutating func startServer(at place: ProcessContext.Place, cause: EventID) {
    guard let container = runtimeContainer(at: place) else { return }
    servers[place] = nil
    let isCommon = container.isCommon
    var start = isCommon ? commonServers[container.imageName] : nil
    if start == nil {
      start = run(container.words, container, place)
      // A start that fails may succeed later, once a name is known.
      if isCommon, start?.server != nil {
        commonServers[container.imageName] = start
        if let image = startedImage(at: place) { commonServers[image] = start }
      }
    }
    guard let start else { return }
    if let server = start.server {
      if !isCommon { servers[place] = [server] }
      if type(of: server.server).servesCluster { attend(server, at: place, cause: cause) }
      return isCommon ? () : log(start.log, at: place)
    }
    log(start.log, at: place)
    if start.waited > 0 { awaitStore(at: place) }
    tellOwner(
      of: place, ended: start.status, afterMicroseconds: 20_000 + start.waited, cause: cause)
  }

  /// A server has started that the cluster counts on.
  private mutating func attend(
    _ server: RunningServer, at place: ProcessContext.Place, cause: EventID
  ) {
    if server.server is MetricsServer {
      beginMetering(at: place, cause: cause)
    } else {
      beginProvisioning(server.name, at: place, cause: cause)
    }
  }

  /// Starts a server in a container.
  mutating func run(
    _ words: [String], _ container: RuntimeContainer, _ place: ProcessContext.Place,
    process: Int? = nil, session: ShellSession? = nil
  ) -> ServerStart {
    let variables = session?.environment ?? variables(at: place)
    let folder = session?.folder ?? folder(at: place)
    var words = words.map { word in ContainerEnvironment.expanded(word) { variables[$0] } }
    if let image = container.image, image.isAlias(words.first ?? "") { words[0] = image.program }
    let program = words.first ?? ""
    var answers: [OtherAnswer] = []
    while true {
      var host = host(container, place, words, folder, variables: variables, answers: answers)
      host.isFromScript = container.hasScript && process == nil
      do throws(ServerHalt) {
        let server: any Server
        if let type = Servers.find(program) {
          server = try type.init(&host)
        } else if let image = container.image {
          server = try PagesServer(image, &host)
        } else {
          throw .exit(127)
        }
        make(host, at: place)
        let running = RunningServer(
          server: server, arguments: words, folder: folder, ports: host.ports,
          process: host.isDetached ? nil : process, starter: process)
        // A server that daemonises leaves its container without a main process.
        if host.isDetached, process == nil {
          return ServerStart(server: nil, status: 0, log: host.log)
        }
        return ServerStart(server: running, status: host.isDetached ? 0 : -1, log: host.log)
      } catch {
        if case .exit(let status) = error {
          make(host, at: place)
          return ServerStart(
            server: nil, status: status, log: host.log, waited: host.waited)
        }
        guard let question = host.question, answers.count < 100 else {
          return ServerStart(server: nil, status: 1, log: host.log)
        }
        answers.append(answer(question, from: place))
      }
    }
  }

  /// The container as its servers see it.
  func host(
    _ container: RuntimeContainer, _ place: ProcessContext.Place, _ words: [String],
    _ folder: String, ports: [UInt16] = [], variables: StringMap = StringMap(),
    answers: [OtherAnswer] = [], opensFiles: Bool = true
  ) -> ServerHost {
    var view = opensFiles ? fileView(at: place) : FileView([])
    if opensFiles, words.first == "etcd" || words.first?.hasPrefix("kube-") == true {
      // These only look whether their certificates are there: to sign them all for that would take long.
      let folders = ["/etc/kubernetes", "/etc/kubernetes/pki", "/etc/kubernetes/pki/etcd"]
      view = FileView(
        view.mounts.map { mount in
          var mount = mount
          mount.layers = mount.layers.map { layer in
            guard let files = layer as? CertificateFiles else { return layer }
            return FileTree(
              folders.flatMap { folder in
                files.names(in: folder).filter { $0.contains(".") }
                  .map { (folder + "/" + $0, FileNode(.text(""))) }
              })
          }
          return mount
        })
    }
    let files = ProgramFiles(
      view, files, user: container.user,
      time: now.unixSeconds)
    return ServerHost(
      arguments: words,
      variables: Dictionary(variables.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 }),
      hostName: container.hostName,
      address: container.address, folder: folder,
      time: Timestamp(microseconds: now.unixMicroseconds),
      release: String(container.imageName.split(separator: ":").last ?? ""), files: files,
      ports: ports, portsInUse: portsInUse(around: place, except: ports),
      answers: answers)
  }

  /// The ports on which the containers listen that share one's network.
  private func portsInUse(
    around place: ProcessContext.Place, except own: [UInt16]
  ) -> [UInt16] {
    companions(of: place).flatMap { servers[$0] ?? [] }.flatMap(\.ports)
      .filter { !own.contains($0) }
  }

  /// Writes what a server has written, and tells those who wait for it.
  private mutating func make(_ changes: [FileChange]) {
    for change in changes {
      files.make(change)
      if !fileWatchers.isEmpty { tellWatchers(of: change, cause: EventID(0)) }
    }
  }

  /// Applies a server's changes, and passes its signals on to the running server of the same name.
  private mutating func make(_ host: ServerHost, at place: ProcessContext.Place) {
    make(host.files.changes)
    guard !host.signals.isEmpty, let name = host.arguments.first.map({ FilePath.split($0).name })
    else { return }
    for signal in host.signals {
      guard let index = servers(at: place).firstIndex(where: { $0.name == name }) else { return }
      send(signal, toServer: index, at: place, cause: nil)
    }
  }

  // MARK: Signals and ends

  /// Gives a server a signal, which may end it.
  mutating func send(
    _ signal: String, toServer index: Int, at place: ProcessContext.Place, cause: EventID?
  ) {
    guard let container = runtimeContainer(at: place) else { return }
    var all = servers(at: place)
    guard all.indices.contains(index) else { return }
    if signal == "STOP" || signal == "CONT" {
      return inflict(
        signal == "STOP" ? .hang : .start, on: component(ofContainer: place), cause: cause)
    }
    // A stopped process runs no handler.
    if all[index].isFrozen, signal != "KILL" { return }
    var host = host(
      container, place, all[index].arguments, all[index].folder, ports: all[index].ports)
    do throws(ServerHalt) {
      if signal == "KILL" { throw .exit(137) }
      try all[index].server.receive(signal: signal, &host)
      let isMoved = all[index].ports != host.ports
      all[index].ports = host.ports
      servers[place] = all
      // A new configuration may open other ports.
      if isMoved { wireServers(at: place, cause: cause) }
    } catch {
      if case .exit(let status) = error { endServer(index, at: place, status, cause: cause) }
    }
    log(host.log, at: place)
  }

  /// A server ends: with it whoever waits for it, or the container.
  mutating func endServer(
    _ index: Int, at place: ProcessContext.Place, _ status: Int32, isOutOfMemory: Bool = false,
    cause: EventID?
  ) {
    var all = servers(at: place)
    guard all.indices.contains(index) else { return }
    let ended = all.remove(at: index)
    servers[place] = all
    if let pid = ended.process {
      if processes[pid].isRunning, case .serve? = processes[pid].tape.pending {
        processes[pid].tape.resolve(.ended(status, output: "", error: ""))
        schedule(.resume(pid), cause: cause)
      }
    } else if runtimeContainer(at: place)?.isServer == true {
      tellOwner(of: place, ended: status, isOutOfMemory: isOutOfMemory, cause: cause)
    }
    wireServers(at: place, cause: cause)
  }

  /// Ends the server that a program waited for.
  mutating func endServer(of pid: Int) {
    guard case .serve(_, let place, _)? = processes[pid].tape.pending else { return }
    servers[place]?.removeAll { $0.process == pid }
    wireServers(at: place, cause: nil)
  }

  // MARK: Questions

  /// The result of asking a container's servers.
  enum ServerOutcome {
    case answered(ServerAnswer)
    case waits(OtherQuestion)
    case refused
  }

  /// Hands a request to whatever listens on its port in a container.
  mutating func ask(
    _ place: ProcessContext.Place, _ request: ServerRequest, answers: [OtherAnswer] = [],
    cause: EventID?
  ) -> ServerOutcome {
    var all = servers(at: place)
    guard let index = all.firstIndex(where: { $0.ports.contains(request.port) }),
      let container = runtimeContainer(at: place)
    else { return .refused }
    if all[index].isFrozen { return .answered(.more) }
    var host = host(
      container, place, all[index].arguments, all[index].folder, ports: all[index].ports,
      answers: answers, opensFiles: type(of: all[index].server).opensFiles)
    do throws(ServerHalt) {
      let answer = try all[index].server.answer(request, &host)
      // The same bytes come again with those that are missing: nothing has been done yet.
      if answer == .more { return .answered(.more) }
      make(host.files.changes)
      note(work: host.work, at: place)
      if type(of: all[index].server).remembers { servers[place] = all }
      log(host.log, at: place)
      return .answered(answer)
    } catch {
      guard case .exit(let status) = error else {
        return host.question.map { .waits($0) } ?? .refused
      }
      log(host.log, at: place)
      endServer(index, at: place, status, cause: cause)
      return .refused
    }
  }
}

extension Instant {
  /// Microseconds since 1970.
  package var unixMicroseconds: Int64 { Self.epochUnixSeconds * 1_000_000 + microseconds }
}
