import Cluster
import Flags
import Messages
import Simulation
import Tree

/// The flags that `docker service create` and `update` share.
enum ServiceFlags {
  static let common = [
    FlagSpec("detach", "d", .bool), FlagSpec("entrypoint"), FlagSpec("health-cmd"),
    FlagSpec("health-interval", nil, .duration), FlagSpec("health-retries", nil, .int),
    FlagSpec("hostname"), FlagSpec("limit-cpu"), FlagSpec("limit-memory"),
    FlagSpec("quiet", "q", .bool), FlagSpec("replicas", nil, .int), FlagSpec("restart-condition"),
    FlagSpec("restart-delay", nil, .duration), FlagSpec("restart-max-attempts", nil, .int),
    FlagSpec("stop-grace-period", nil, .duration), FlagSpec("update-delay", nil, .duration),
    FlagSpec("update-failure-action"), FlagSpec("update-parallelism", nil, .int, default: "1"),
    FlagSpec("user", "u"), FlagSpec("workdir", "w"),
  ]

  /// Applies the shared flags to a service spec. Settings whose flags are absent stay unchanged.
  static func apply(
    _ flags: ParsedFlags, to spec: inout SwarmSpec, _ docker: inout DockerClient
  ) throws(Halt) {
    if flags.string("update-failure-action") == "continue" {
      docker.report(flag: "update-failure-action", value: "continue")
    }
    for name in ["publish", "publish-add"]
    where flags.list(name).contains(where: { $0.contains("mode=host") }) {
      docker.report(flag: name, value: "mode=host")
    }
    for name in ["health-interval", "health-retries"]
    where flags.isSet(name) && !flags.isSet("health-cmd") {
      docker.report(flag: name)
    }
    if flags.isSet("replicas") {
      guard spec.replicas != nil else {
        throw .failure("replicas can only be used with replicated mode")
      }
      let text = flags.string("replicas")
      guard flags.int("replicas") >= 0 else {
        throw docker.invalid(
          text, for: "--replicas", "strconv.ParseUint: parsing \(goQuoted(text)): invalid syntax")
      }
      guard flags.int("replicas") <= 1_000 else {
        docker.report(feature: "--replicas above 1,000", shownAs: "--replicas " + text)
        throw .exit(1, "")
      }
      spec.replicas = flags.int("replicas")
    }
    func time(_ name: String) -> Milliseconds? {
      flags.isSet(name) ? Milliseconds(flags.duration(name).nanoseconds / 1_000_000) : nil
    }
    var options = spec.template.createOptions
    if flags.isSet("entrypoint") {
      options.entrypoint = ComposeShortSyntax.words(flags.string("entrypoint")) ?? []
    }
    if flags.isSet("hostname") { options.hostName = flags.string("hostname") }
    if flags.isSet("user") { options.user = flags.string("user") }
    if flags.isSet("workdir") { options.workingDirectory = flags.string("workdir") }
    if flags.isSet("limit-memory") {
      options.limits.memory = try RunFlags.bytes(
        flags.string("limit-memory"), flag: "--limit-memory")
    }
    if flags.isSet("limit-cpu") {
      options.limits.cpu = try RunFlags.millicores(flags.string("limit-cpu"))
    }
    if let grace = time("stop-grace-period") { options.stopSeconds = grace.count / 1000 }
    if flags.isSet("health-cmd") {
      var check = DockerHealthCheck(test: ["CMD-SHELL", flags.string("health-cmd")])
      check.interval = time("health-interval") ?? check.interval
      if flags.isSet("health-retries") { check.retries = flags.int("health-retries") }
      options.health = check
    }
    spec.template.createOptions = options
    if flags.isSet("restart-condition") {
      let text = flags.string("restart-condition")
      guard let condition = SwarmRestart.Condition(rawValue: text) else {
        throw .failure(
          "Error response from daemon: invalid RestartCondition: \(goQuoted(text))")
      }
      spec.template.restart.condition = condition
    }
    spec.template.restart.delay = time("restart-delay") ?? spec.template.restart.delay
    if flags.isSet("restart-max-attempts") {
      spec.template.restart.attempts = flags.int("restart-max-attempts")
    }
    if flags.isSet("update-parallelism") {
      spec.parallelism = max(0, flags.int("update-parallelism"))
    }
    spec.updateDelay = time("update-delay") ?? spec.updateDelay
    if flags.isSet("update-failure-action") {
      spec.rollsBack = flags.string("update-failure-action") == "rollback"
    }
  }

  /// Parses `--publish` values in either syntax: `8080:80` or `published=8080,target=80`.
  static func ports(_ texts: [String]) throws(Halt) -> [DockerPort] {
    var ports: [DockerPort] = []
    for text in texts {
      guard text.contains("target=") else {
        ports += try RunFlags.ports(text)
        continue
      }
      let parts = text.split(separator: ",").map { RunFlags.splitAssignment(String($0)) }
      func value(_ name: String) -> String { parts.first { $0.0 == name }?.1 ?? "" }
      let published = value("published")
      let suffix = value("protocol").isEmpty ? "" : "/" + value("protocol")
      ports += try RunFlags.ports(
        (published.isEmpty ? "" : published + ":") + value("target") + suffix)
    }
    return ports
  }
}

extension DockerClient {
  /// Prints a service's progress until it has had all its desired tasks running for five seconds.
  mutating func follow(service id: String, isQuiet: Bool = false) throws(Halt) {
    var lastProgress: String = ""
    var stableSince: Instant? = nil
    // The real client waits forever for tasks that cannot be scheduled.
    let limit = Limit(
      120, "seconds without progress. The service remains: see docker service ps",
      "秒没有进展。服务仍然存在，请查看 docker service ps")
    var best: (count: Int, at: Instant) = (0, system.now())
    while true {
      let (swarm, _) = try swarm()
      guard let index = swarm.service(id) else { return }
      let service = swarm.services[index]
      let count = swarm.count(of: service)
      let current = swarm.tasks.count {
        $0.service == service.id && $0.isWanted && $0.state == .running
          && $0.template == service.spec.template
      }
      let text = "overall progress: \(current) out of \(count.wanted) tasks"
      if text != lastProgress, !isQuiet { system.print(text) }
      lastProgress = text
      if current > best.count { best = (current, system.now()) }
      if service.update == .paused {
        throw .failure("service update paused: \(service.updateMessage)")
      }
      if current == count.wanted {
        let since = stableSince ?? system.now()
        stableSince = since
        if system.now() - since >= .seconds(5) {
          if !isQuiet { system.print("verify: Service \(service.id) converged") }
          return
        }
      } else {
        if stableSince != nil { system.print("verify: Detected task failure") }
        stableSince = nil
        let problem = swarm.tasks.last { $0.service == service.id && !$0.problem.isEmpty }?.problem
        if system.now() - (best.at + .seconds(Int64(limit.count))) >= service.spec.updateDelay {
          if let problem { system.print("1/\(count.wanted): \(problem)") }
          throw system.refuse(limit)
        }
      }
      try system.sleep(.seconds(1))
    }
  }
}
