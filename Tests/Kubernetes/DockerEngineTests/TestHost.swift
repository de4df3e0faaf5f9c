import ImageCatalog
import Simulation
import Testing

@testable import DockerEngine

/// An engine with the image `app`, and a stand-in for the runtime. Its processes ignore all signals
/// but SIGKILL, as a PID 1 without handlers does.
struct TestHost {
  private static let registry = ImageRegistry()
  private(set) var engine = DockerEngine(host: "host", seed: 1)
  private(set) var now = Instant.zero
  /// By container ID: whether the process is frozen.
  private(set) var processes: [String: Bool] = [:]
  /// The clients that have no response yet.
  private(set) var waiting: Set<Int> = []
  private(set) var signals: [String] = []
  private var timers: [(due: Instant, wake: DockerWake)] = []
  private var clients = 0

  init() {
    var configuration = DockerImageConfiguration()
    configuration.entrypoint = ["app"]
    configuration.command = ["serve"]
    configuration.volumes = ["/data"]
    send(.commitImage(DockerImage(layers: [], configuration, base: ""), tags: ["app"]))
  }

  subscript(name: String) -> DockerContainer? { engine.containers.first { $0.name == name } }

  /// Returns the status code of a failure, and 200 for any other request.
  @discardableResult
  mutating func send(_ request: DockerRequest) -> Int {
    clients += 1
    var effects: [DockerEffect] = []
    let answer = engine.handle(request, from: clients, at: now, Self.registry, &effects)
    if answer == nil { waiting.insert(clients) }
    apply(effects)
    if case .failure(let code, _, _) = answer { return code }
    return 200
  }

  static func create(_ name: String, _ configure: (inout DockerCreateOptions) -> Void = { _ in })
    -> DockerRequest
  {
    var options = DockerCreateOptions()
    options.name = name
    options.image = "app"
    configure(&options)
    return .create(options)
  }

  mutating func run(_ name: String, _ configure: (inout DockerCreateOptions) -> Void = { _ in }) {
    send(Self.create(name, configure))
    send(.start(name))
  }

  mutating func exit(_ id: String, code: Int32) {
    guard processes.removeValue(forKey: id) != nil else { return }
    var effects: [DockerEffect] = []
    engine.ended(id, code, at: now, &effects)
    apply(effects)
  }

  /// Fires the next timer; false if there is none.
  @discardableResult
  mutating func fireTimer() -> Bool {
    guard let index = timers.indices.min(by: { timers[$0].due < timers[$1].due }) else {
      return false
    }
    let timer = timers.remove(at: index)
    now = max(now, timer.due)
    var effects: [DockerEffect] = []
    engine.wake(timer.wake, at: now, Self.registry, &effects)
    apply(effects)
    return true
  }

  mutating func sleep(seconds: Int64) { now = now + .seconds(seconds) }

  private mutating func apply(_ effects: [DockerEffect]) {
    for effect in effects {
      switch effect {
      case .start(let container):
        if processes[container.id] != nil { Issue.record("\(container.name) runs twice") }
        processes[container.id] = false
      case .signal(let id, let signal):
        signals.append(signal)
        if signal == "KILL" { exit(id, code: 137) }
      case .freeze(let id, let isFrozen): processes[id]? = isFrozen
      case .answer(let pid, _): waiting.remove(pid)
      case .wake(let wake, let delay): timers.append((now + delay, wake))
      default: break
      }
    }
  }
}
