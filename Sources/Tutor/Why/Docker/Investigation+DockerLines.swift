import Cluster
import Docker
import Messages
import Snapshots

// Chooses what `why` says after a `docker` command line (`EndedLine`): why it printed a surprising
// value, why it failed, or why it rebuilt, re-created or killed something. An empty result lets the
// caller, `reasons(of:)`, try other explanations. The journal's occurrences are the engine's
// actions, and a reason's blockers are the subjects to investigate next. The numeric limits only
// bound the work.
extension Investigation {
  func dockerReasons(of line: EndedLine) -> [Reason] {
    guard !world.dockers.isEmpty else { return [] }
    if let reason = observation(by: line) {
      return [reason]
    }
    // The command itself blamed a Docker container, which is a container without a pod.
    if let last = line.process.reasons.last,
      case .container(.container(node: _, pod: "", name: _))? = last.blockers.first
    {
      // If the line printed an error and the reason has no causes, that error is the better
      // symptom.
      return line.errors.isEmpty || !last.causes.isEmpty ? [last] : []
    }
    // A read-only line runs on a copy of the world (`trial`), so it has no effects to explain.
    guard !line.hasFailed, line.trial == nil else { return [] }
    let effects: [Reason] = effectReasons(of: line)
    if let fault = effects.first(where: { $0.severity == .fault }) { return [fault] }
    // A container that is now broken matters more than remarks about how it was made.
    return effects.isEmpty || hasNewDockerProblem(since: line) ? [] : effects
  }

  /// Why a line re-created or killed a container, or used or missed the build cache.
  private func effectReasons(of line: EndedLine) -> [Reason] {
    var reasons: [Reason] = []
    var kills: [Reason] = []
    for item in world.journal.occurrences.suffix(500) where line.events.contains(item.eventCount) {
      switch item.occurrence {
      case .docker(.imageTagged(let name, isBuilt: true), let host):
        let isLast: Bool = item.eventCount == world.journal.occurrences.last?.eventCount
        // If the line continued after the build, a slow build (`.applies`) is only a remark.
        reasons += dockerReasons(ofImage: name, on: host).map {
          if !isLast, case .applies = $0.rule { $0.with(.remark) } else { $0 }
        }
      case .docker(.containerCreated(_, image: _, recreation: let reason?), _):
        reasons.insert(reason, at: 0)
      case .docker(.containerSignaled(_, signal: _, timeout: let reason?), _): kills.append(reason)
      default: break
      }
    }
    return reasons + kills
  }

  /// True if a container that has been created or started since a line began has a fault or stale settings.
  private func hasNewDockerProblem(since line: EndedLine) -> Bool {
    let start = world.journal[line.events.lowerBound]?.at ?? world.now
    return world.dockers.contains { engine in
      engine.recentContainers.filter { $0.startedAt ?? $0.created >= start }.suffix(20).contains {
        dockerReasons(ofContainer: $0.id, on: engine.host).contains {
          if case .stale = $0.rule { true } else { $0.severity == .fault }
        }
      }
    }
  }

  /// Explains the result of a `docker exec` or `docker run` line that printed an environment
  /// variable or queried a database. It recognizes such lines heuristically, from their words.
  private func observation(by line: EndedLine) -> Reason? {
    let words: [String] = line.text.prefix(2_000).split {
      !$0.isLetter && !$0.isNumber && !"_-$".contains($0)
    }.map(String.init)
    guard words.contains(where: { $0.hasPrefix("docker") }),
      let verb = words.firstIndex(where: ["exec", "run"].contains),
      let engine = world.docker.engine(on: line.process.context.place.machineName),
      let container = container(enteredBy: line, words[verb...], on: engine)
    else { return nil }
    // A query may miss data because the image skipped its init scripts on an existing volume.
    if words.contains(where: ["psql", "mysql", "mariadb"].contains) {
      return world.skippedSetup(of: container, on: engine)?.with(line.hasFailed ? .fault : .remark)
    }
    let sources = ContainerSources(container, on: engine)
    // The index of the word `env` or `printenv`, if the line lists the environment.
    let listing: Int? = words[verb...].firstIndex(where: ["env", "printenv"].contains).flatMap {
      index in
      line.text.contains(" " + words[index]) ? words.lastIndex(of: words[index]) : nil
    }
    // The variables that the line reads, written as `$NAME` or `${NAME}`.
    var names: [String] = words[verb...].filter { $0.hasPrefix("$") }.map { String($0.dropFirst()) }
    names += zip(words, words.dropFirst()).filter { $0.0 == "$" }.map(\.1)
    // Without single quotes or a backslash, the learner's own shell expands the variable.
    if !line.text.contains(where: "'\\".contains) {
      // That matters if the host shell's value differs from the container's, unless the line passes
      // it on purpose, as in `-e NAME=$NAME`.
      let expanded: String? = names.first {
        container.configuration.variables[$0] != nil
          && container.configuration.variables[$0] != container.createOptions.sources.shell[$0]
          && !line.text.contains("=$" + $0)
      }
      if let expanded, words.contains("echo"), !line.hasFailed {
        return Reason(
          .command, .overridden(.variable(expanded), by: .command),
          Text(
            "Your own shell expanded $\(expanded) before docker ran, so the container's value was never read",
            "docker 运行之前，你自己的 shell 就展开了 $\(expanded)，容器中的值根本没有被读取"),
          fix: Text(
            "Use single quotes: sh -c 'echo $\(expanded)'", "使用单引号：sh -c 'echo $\(expanded)'"))
      }
      names = []
    }
    // Add the names after `printenv` or `grep`, and the variables that the learner may expect in
    // the listing: those that `.env` or the Dockerfile sets but the container lacks.
    if let listing {
      let filters: [String] = words[(listing + 1)...].filter {
        !["grep", "sort"].contains($0) && !$0.hasPrefix("-")
      }
      names +=
        filters
        + sources.withheldVariables.filter { name in
          filters.isEmpty
            ? container.composeService != nil && sources.isUnused(name)
            : words.contains("grep") && filters.contains(where: name.contains)
        }
    }
    guard !names.isEmpty, line.errors.isEmpty || !line.hasFailed else { return nil }
    let reason: Reason? =
      staleReasons(of: container, on: engine).first
      ?? names.prefix(8).lazy.compactMap(sources.reason(forVariable:)).first
    return engine.container(container.id) == nil ? reason?.withoutEvidence : reason
  }

  /// Returns the container that a `docker run` line created or a `docker exec` line named. `words`
  /// starts at that subcommand.
  private func container(
    enteredBy line: EndedLine, _ words: ArraySlice<String>, on engine: DockerEngine
  ) -> DockerContainer? {
    let world: World = line.world(in: snapshot)
    guard let start = world.journal[line.events.lowerBound]?.at,
      let end = world.journal[line.events.upperBound - 1]?.at
    else { return nil }
    let older: [DockerContainer] = engine.recentContainers.filter { $0.created <= end }
    if words.first == "run" {
      return older.last { $0.created >= start && $0.createOptions.isExpectedToEnd }
    }
    return words.lazy.compactMap { word in
      older.first { $0.name == word || $0.composeService == word }
    }.first
  }
}
