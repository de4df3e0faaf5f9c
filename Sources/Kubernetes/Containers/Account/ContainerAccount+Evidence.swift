import Files

// Builds evidence: real commands whose output shows a container's log, files or ports.
extension ContainerAccount {
  /// Returns the owner's inspect command, whose output should contain `excerpt`.
  package func inspection(_ excerpt: String) -> [Evidence] { [Evidence(inspect, shows: excerpt)] }

  /// The last lines of output, without their timestamps.
  var lines: [String] {
    let words = log.map {
      masked($0).prefix(600).split(separator: " ", omittingEmptySubsequences: false)
    }
    return words.map { $0.drop { !$0.contains(where: \.isLetter) }.joined(separator: " ") }
      .filter { !$0.isEmpty }
  }

  package var logEvidence: [Evidence] { lines.last.map { [quoting($0[...])] } ?? [] }

  /// Returns the logs command with an excerpt around the last mention of `key`. The result is empty
  /// if the log does not mention it.
  func logEvidence(of key: String) -> [Evidence] {
    guard !key.isEmpty, let line = lines.last(where: { $0.contains(key) }),
      let start = line.ranges(of: key).last?.lowerBound
    else { return [] }
    let clause = line[..<start].ranges(of: ": ").last?.upperBound ?? line.startIndex
    let first = [line.startIndex, clause].first { line[$0..<start].count + key.count <= 48 }
    return [quoting(line[(first ?? start)...])]
  }

  private func quoting(_ text: Substring) -> Evidence {
    var excerpt: Substring = text.prefix { $0 != "•" && !$0.isNewline }
    if excerpt.last == "\"", excerpt.count(where: { $0 == "\"" }) == 1 { excerpt.removeLast() }
    if excerpt.count > 60 {
      excerpt = excerpt[..<(excerpt.prefix(61).lastIndex(of: " ") ?? excerpt.endIndex)]
    }
    return Evidence(logs, shows: String(excerpt))
  }

  /// Returns a command that runs `words` in the container. If the container is not running, the
  /// command uses a new container from the same image.
  /// - Parameter path: The path that the command reads. Nil if only the running container can show
  ///   the evidence.
  package func execEvidence(_ words: [String], reading path: String? = nil, shows excerpt: String)
    -> [Evidence]
  {
    guard let program = words.first, lookup.has(program) else { return [] }
    let arguments: String = words.dropFirst().map(shellQuoted).joined(separator: " ")
    let name: String = surroundings.name
    if age != nil {
      return [
        isPod
          ? .kubectl(
            "exec \(name) -- \(program) \(arguments)", in: surroundings.namespace, shows: excerpt)
          : Evidence("docker exec \(name) \(program) \(arguments)", shows: excerpt)
      ]
    }
    guard let path else { return [] }
    let isMounted: Bool = surroundings.volumes.holding(path) != nil
    if !isPod {
      let volumes: String = isMounted ? "--volumes-from \(name) " : ""
      return [
        Evidence(
          "docker run --rm \(volumes)--entrypoint \(program) \(surroundings.image) \(arguments)",
          shows: excerpt)
      ]
    }
    if isMounted { return [] }
    let run: String =
      surroundings.layers.isEmpty
      ? "kubectl run look --rm -qi --restart=Never --image=\(surroundings.image) --command -- \(program)"
      : "docker run --rm --entrypoint \(program) \(surroundings.image)"
    return [Evidence(run + " " + arguments, shows: excerpt)]
  }

  /// Returns evidence that a file exists.
  func listing(of path: String) -> [Evidence] {
    let (folder, name) = FilePath.split(path)
    let listed: [Evidence] = execEvidence(
      ["ls", folder.isEmpty ? "/" : folder] + (name.hasPrefix(".") ? ["-a"] : []), reading: path,
      shows: name)
    guard listed.isEmpty, let volume = surroundings.volumes.holding(path) else { return listed }
    return mountEvidence(volume.point) + (volume.contents.map { [Evidence($0)] } ?? [])
  }

  /// Returns evidence that a volume is mounted at `point`.
  func mountEvidence(_ point: String) -> [Evidence] {
    isPod
      ? specEvidence("mountPath: " + point)
      : [
        Evidence(
          "docker inspect -f '{{json .Mounts}}' " + surroundings.name,
          shows: "\"Destination\":\"\(point)")
      ]
  }

  /// Returns the command that prints the pod's manifest or the Docker container's settings.
  package func specEvidence(_ excerpt: String) -> [Evidence] {
    guard isPod else { return inspection(excerpt) }
    return [
      .kubectl(
        "get pod \(surroundings.name.prefix { $0 != " " }) -o yaml", in: surroundings.namespace,
        shows: excerpt)
    ]
  }

  func carriageReturns(in path: String) -> [Evidence] {
    let absolutePath: String = FilePath.absolute(path, in: lookup.search.workingDirectory)
    return surroundings.volumes.holding(absolutePath)?.contents.map {
      [Evidence($0, shows: "\\r\\n")]
    }
      ?? execEvidence(["cat", "-A", absolutePath], reading: absolutePath, shows: "^M$")
  }

  /// Returns evidence that a server listens on a port, from its sockets, its configuration or its
  /// log.
  package func listening(on port: UInt16) -> [Evidence] {
    let all: [RunningServer] = servers + notes.servers
    let socket: String =
      all.flatMap(\.bindings).first { $0.port == port }.map { "\($0)" } ?? "0.0.0.0:\(port)"
    var found: [Evidence] = execEvidence(["netstat", "-ltn"], shows: socket)
    for (path, content) in all.flatMap(\.loaded) where found.isEmpty {
      let lines: [Substring] = (FileNode(content).text ?? "").split(whereSeparator: \.isNewline)
      guard
        let line = lines.first(where: {
          $0.contains("listen") && $0.split { !$0.isNumber }.contains("\(port)")
        }),
        let start = line.firstRange(of: "listen")?.lowerBound
      else { continue }
      let excerpt = String(line[start...].prefix { !";,".contains($0) }.prefix(40))
      found =
        surroundings.volumes.holding(path)?.contents.map { [Evidence($0, shows: excerpt)] }
        ?? execEvidence(["grep", "listen", path], reading: path, shows: excerpt)
    }
    for mention in ["port \(port)", "port=\(port)", "port: \(port)", socket] where found.isEmpty {
      found = logEvidence(of: mention)
    }
    guard found.isEmpty, age != nil else { return found }
    let name: Substring = surroundings.name.prefix { $0 != " " }
    return [
      isPod
        ? .kubectl(
          "debug \(name) -qi --image=busybox -- netstat -ltn", in: surroundings.namespace,
          shows: socket)
        : Evidence(
          "docker run --rm --network container:\(name) busybox netstat -ltn", shows: socket)
    ]
  }
}
