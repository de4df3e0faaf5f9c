import Resources
import Simulation
import Testing

@testable import DockerEngine

/// Expected values follow the Docker Engine API reference (v1.50), and the references of
/// `docker container run`, `stop`, `rm` and `docker image rm`.
@Suite struct EngineTests {
  private func check(_ steps: [(DockerRequest, Int)]) {
    var host = TestHost()
    for (request, expected) in steps {
      let code = host.send(request)
      #expect(code == expected, "\(request.title)")
    }
  }

  private func network(_ name: String, _ subnet: String = "") -> DockerRequest {
    .createNetwork(name, subnet: subnet, gateway: "", isInternal: false, labels: StringMap())
  }

  @Test func containerStatusCodes() {
    check([
      (.start("web"), 404), (TestHost.create("web") { $0.image = "none" }, 404),
      (TestHost.create("-web"), 400), (TestHost.create("web"), 200), (TestHost.create("web"), 409),
      (.kill("web", signal: "KILL"), 409), (.pause("web"), 409), (.start("web"), 200),
      (.pause("web"), 200), (.pause("web"), 409), (.start("web"), 409), (.unpause("web"), 200),
      (TestHost.create("db"), 200), (.rename("db", "web"), 409),
      (.remove("web", force: false, volumes: false), 409),
      (.remove("web", force: true, volumes: false), 200), (.rename("db", "web"), 200),
    ])
  }

  @Test func whatAContainerUsesCannotBeRemoved() {
    let create = TestHost.create("web") {
      $0.network = "net"
      $0.mounts = [DockerMount(.volume, source: "vol", target: "/vol")]
    }
    check([
      (network("net"), 200), (network("net"), 409), (network("other", "172.18.4.0/24"), 403),
      (.removeNetwork("bridge"), 403), (create, 200), (.start("web"), 200),
      (.removeNetwork("net"), 403), (.kill("web", signal: "KILL"), 200),
      // A stopped container holds its volumes and its image, but not its networks.
      (.removeNetwork("net"), 200), (.removeVolume("vol", force: true), 409),
      (.tag("app", as: "copy"), 200), (.removeImage("copy", force: false), 200),
      (.removeImage("app", force: false), 409), (.remove("web", force: false, volumes: true), 200),
      (.removeVolume("vol", force: false), 200), (.removeImage("app", force: false), 200),
    ])
  }

  @Test func aNewEntrypointDropsTheDefaultCommand() {
    var host = TestHost()
    host.run("default")
    host.run("command") { $0.command = ["test"] }
    host.run("entrypoint") { $0.entrypoint = ["sh"] }
    host.run("cleared") {
      $0.entrypoint = [""]
      $0.command = ["ls"]
    }
    let lines = host.engine.containers.map(\.line)
    #expect(lines == [["app", "serve"], ["app", "test"], ["sh"], ["ls"]])
  }

  @Test func autoRemovalKeepsOnlyNamedVolumes() {
    var host = TestHost()
    host.run("web") {
      $0.isRemovedAtEnd = true
      $0.mounts = [DockerMount(.volume, source: "vol", target: "/vol")]
    }
    #expect(host.engine.volumes.count == 2)
    host.send(.kill("web", signal: "KILL"))
    host.fireTimer()
    let names = host.engine.containers.map(\.name) + host.engine.volumes.map(\.name)
    #expect(names == ["vol"])
  }

  @Test func stopKillsAfterTenSecondsAndOverridesTheRestartPolicy() {
    var host = TestHost()
    host.run("web") { $0.limits.restart.policy = .always }
    host.send(.stop("web", DockerStopOptions()))
    while host.fireTimer() {}
    let web = host["web"]
    #expect(host.signals == ["TERM", "KILL"])
    #expect((web?.state, web?.exitCode, host.now.milliseconds) == (.exited, 137, 10_000))
  }

  @Test func waitReturnsWhenARestartingContainerIsStopped() {
    var host = TestHost()
    host.run("web") { $0.limits.restart.policy = .always }
    host.exit(host["web"]?.id ?? "", code: 1)
    host.send(.wait("web"))
    let waited = host.waiting.count
    host.send(.stop("web", DockerStopOptions()))
    #expect([waited, host.waiting.count] == [1, 0])
  }

  /// Ends the process of `web`, and returns the milliseconds until its restart, or nil.
  private func crash(_ host: inout TestHost, code: Int32 = 1) -> Int64? {
    let start = host.now
    host.exit(host["web"]?.id ?? "", code: code)
    return host.fireTimer() ? (host.now - start).count : nil
  }

  @Test func theRestartDelayDoublesUpToAMinuteAndResetsAfterTenSeconds() {
    var host = TestHost()
    host.run("web") { $0.limits.restart.policy = .always }
    var delays = (0..<12).compactMap { _ in crash(&host, code: 0) }
    host.sleep(seconds: 10)
    delays.append(crash(&host) ?? 0)
    #expect(
      delays == [100, 200, 400, 800, 1600, 3200, 6400, 12800, 25600, 51200, 60000, 60000, 100])
  }

  /// A manual start resets the count: `containerStart` in moby's `daemon/start.go`.
  @Test func onFailureRetriesUpToItsLimitAfterEachStart() {
    var host = TestHost()
    host.run("web") {
      $0.limits.restart.policy = .onFailure
      $0.limits.restart.limit = 2
    }
    var delays = [1, 1, 1].map { crash(&host, code: $0) }
    host.send(.start("web"))
    delays += [1, 0].map { crash(&host, code: $0) }
    #expect(delays == [100, 200, nil, 100, nil])
  }

  /// Concurrent clients, exits and timers in a seeded order.
  @Test(arguments: 1...20) func containersMatchTheirProcesses(seed: Int) {
    var random = Random(seed: UInt64(seed))
    var host = TestHost()
    for step in 0..<200 {
      let name = "c\(random.below(4))"
      let create = TestHost.create(name) {
        $0.limits.restart.policy = [.no, .always, .onFailure][random.below(3)]
        $0.ports = [DockerPort(host: [0, 8080][random.below(2)], container: 80)]
      }
      let requests: [DockerRequest] = [
        create, create, .start(name), .start(name), .stop(name, DockerStopOptions()), .wait(name),
        .restart(name, DockerStopOptions()), .pause(name), .unpause(name),
        .kill(name, signal: "KILL"),
        .remove(name, force: random.below(2) == 0, volumes: true),
      ]
      switch random.below(6) {
      case 0: host.fireTimer()
      case 1: host.exit(host[name]?.id ?? "", code: Int32(random.below(2)))
      default: host.send(requests[random.below(requests.count)])
      }
      if let problem = problem(of: host) {
        Issue.record("step \(step): \(problem)")
        return
      }
    }
    while host.fireTimer() {}
    for container in host.engine.containers { host.send(.stop(container.id, DockerStopOptions())) }
    while host.fireTimer() {}
    #expect(host.processes.isEmpty && host.waiting.isEmpty)
  }

  private func problem(of host: TestHost) -> String? {
    let running = host.engine.containers.filter(\.isRunning)
    if Set(running.map(\.id)) != Set(host.processes.keys) { return "a state is wrong" }
    if running.contains(where: { $0.state == .running && host.processes[$0.id] == true }) {
      return "a running container is frozen"
    }
    if Set(running.flatMap(\.endpoints).map(\.address)).count != running.count {
      return "an address is not unique"
    }
    if Set(running.flatMap(\.ports).map(\.host)).count != running.count {
      return "a host port is not unique"
    }
    return host.engine.volumes.count == host.engine.containers.count ? nil : "a volume is left"
  }
}
