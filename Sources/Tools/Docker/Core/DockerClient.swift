import Cluster
import Messages
import Resources
import Simulation
import Tree
import Wire

/// A run of the docker command: what it was given, and its connection to an engine.
struct DockerClient {
  /// Boxed, to keep the code that copies this type small.
  private var sharedSystem: Shared<System>
  var system: System {
    _read { yield sharedSystem.wrappedValue }
    _modify { yield &sharedSystem.wrappedValue }
  }
  /// `ssh://host-2`, `tcp://host-2:2375` or a context's name; empty for the machine that it runs on.
  let host: String
  let input: String
  let verb: any DockerVerb
  /// The compose steps that are done but not yet printed.
  var progress = ComposeProgress()
  let began: Instant

  init(_ system: System, host: String, input: String, verb: any DockerVerb) {
    sharedSystem = Shared(wrappedValue: system)
    self.host = host.isEmpty ? system.session.environment["DOCKER_HOST"] ?? "" : host
    self.input = input
    self.verb = verb
    began = sharedSystem.wrappedValue.now()
  }

  /// Sends a request and gives back the answer; what the engine refuses ends the program in its words.
  mutating func ask(_ request: DockerRequest) throws(Halt) -> DockerResponse {
    switch try self.try(request) {
    case .failure(let refusal): throw .failure("Error response from daemon: \(refusal.message)")
    case .success(let answer): return answer
    }
  }

  /// The same, with a refusal as a value.
  mutating func `try`(_ request: DockerRequest) throws(Halt) -> Result<
    DockerResponse, DockerRefusal
  > {
    try shareFiles(for: request)
    if case .start(let id) = request { depend(on: id) }
    switch try system.ask(docker: request, on: machine) {
    case .failure(let status, let message, let reason):
      if let reason { system.reasons = [reason] }
      return .failure(DockerRefusal(status: status, message: message, rule: reason?.rule))
    case .unreachable:
      system.explain(blockedBy: .component(.dockerd(on: engineHost)))
      throw .failure(unreachable)
    case .noRoute: throw .failure(noRoute)
    case let answer: return .success(answer)
    }
  }

  /// Gives the engine the files on the real disk that a request needs for bind mounts.
  private mutating func shareFiles(for request: DockerRequest) throws(Halt) {
    switch request {
    case .create(let order):
      for mount in order.mounts where mount.isSystemPath && !mount.isTimeZone {
        let name = mount.isEngineSocket ? "-v /var/run/docker.sock" : "-v /proc, /sys, /dev"
        report(feature: name, shownAs: "-v " + mount.source)
      }
      try system.shareBindSources(of: order, on: machine)
    case .start(let name), .restart(let name, _): try shareBindMounts(of: name)
    default: break
    }
  }

  mutating func shareBindMounts(of container: String) throws(Halt) {
    for source in try system.shareBindMounts(ofContainer: container, on: machine) {
      report(
        feature: "-v of a large directory", shownAs: "-v " + source)
    }
  }

  private var engineHost: String { machine.isEmpty ? system.context.place.machineName : machine }

  /// Has `why` continue with a container if the command fails from here on.
  mutating func depend(on id: String, _ cause: Reason? = nil) {
    let symptom = Text("\(verb.title) failed", "\(verb.title) 失败")
    let container: Reason.Subject = .container(Place(container: id, on: engineHost))
    system.reasons = [Reason(.command, .symptom, symptom).because(cause).blocked(by: container)]
  }

  /// A mistake in a command line. `docker run` reports it with status 125.
  func problem(_ text: String) -> Halt {
    verb.path == ["run"] || verb.path == ["create"]
      ? .exit(125, "docker: \(text)\n\nRun '\(verb.title) --help' for more information")
      : .failure(text)
  }

  /// pflag's error for a value that a flag rejects.
  func invalid(_ value: String, for flag: String, _ reason: String) -> Halt {
    Docker.usage(
      "invalid argument \(goQuoted(value)) for \"\(flag)\" flag: \(reason)",
      "\(verb.title) \(verb.arguments)", verb.title)
  }

  /// Does something for each of several names; what fails is said, and the others go on.
  mutating func each(
    _ names: [String], allowsMissing: Bool = false, _ request: (String) -> DockerRequest
  ) throws(Halt) -> Int32 {
    var status: Int32 = 0
    for name in names {
      switch try self.try(request(name)) {
      case .success: system.print(name)
      case .failure(let refusal):
        system.printError("Error response from daemon: \(refusal.message)")
        if !allowsMissing || refusal.status != 404 { status = 1 }
      }
    }
    return status
  }

  /// The machine whose engine is meant; empty for the one that the program runs on.
  var machine: String {
    if host.isEmpty || host == "default" || host.hasPrefix("unix://") { return "" }
    return URLParts(host).host
  }

  private var noRoute: String {
    "error during connect: Get \"http://docker.example.com/v\(DockerVersion.api)/containers/json\": command [ssh -o ConnectTimeout=30 -T -- \(machine) docker system dial-stdio] has exited with exit status 255, make sure the URL is valid, and Docker 18.09 or later is installed on the remote host: stderr=ssh: connect to host \(machine) port 22: No route to host"
  }

  private var unreachable: String {
    let place = host.isEmpty || host == "default" ? "unix:///var/run/docker.sock" : host
    return "Cannot connect to the Docker daemon at \(place). Is the docker daemon running?"
  }

  mutating func containers() throws(Halt) -> [DockerContainer] {
    if case .containers(let all) = try ask(.containers) { return all }
    return []
  }

  mutating func images() throws(Halt) -> [DockerImage] {
    if case .images(let all) = try ask(.images) { return all }
    return []
  }

  mutating func container(_ name: String) throws(Halt) -> DockerContainer {
    if case .container(let found) = try ask(.container(name)) { return found }
    throw .failure("Error response from daemon: No such container: \(name)")
  }
}

/// An engine's answer to a request that it does not carry out.
struct DockerRefusal: Error, Hashable {
  let status: Int
  let message: String
  var rule: Reason.Rule?
}
