import Cluster
import Resources
import Simulation
import Tree

// Steps that change no file, and only note something in the image's configuration.
extension Builder {
  func note(
    _ step: Dockerfile.Instruction, on image: DockerImage, _ variables: inout BuildVariables,
    _ now: Instant
  ) -> DockerImage {
    var configuration = image.configuration
    var layer = DockerLayer()
    layer.created = now.unixSeconds
    layer.createdBy = BuildNote.take(step, into: &configuration, &variables)
    // The same instructions make the same image, however much later.
    if usesCache, let old = cached(layer, after: image) { layer = old }
    return DockerImage(layers: image.layers + [layer], configuration, base: image.base)
  }
}

/// Instructions that only say how containers run (`ENV`, `CMD`), for `docker build` and `--change` alike.
enum BuildNote {
  /// Notes it, and gives back how the history tells of it.
  static func take(
    _ step: Dockerfile.Instruction, into configuration: inout DockerImageConfiguration,
    _ variables: inout BuildVariables
  ) -> String {
    let text = variables.expand(step.text)
    switch step.name {
    case "ENV":
      for (name, value) in BuildVariables.pairs(text) {
        variables.set(name, value)
        configuration.environment.removeAll { $0.hasPrefix(name + "=") }
        configuration.environment.append("\(name)=\(value)")
      }
    case "CMD":
      configuration.command = step.words ?? ["/bin/sh", "-c", step.text]
      return "CMD \(DockerImage.words(configuration.command))"
    case "ENTRYPOINT":
      configuration.entrypoint = step.words ?? ["/bin/sh", "-c", step.text]
      configuration.command = []
      return "ENTRYPOINT \(DockerImage.words(configuration.entrypoint))"
    case "EXPOSE":
      let ports = text.split(separator: " ").map { $0.contains("/") ? String($0) : $0 + "/tcp" }
      configuration.exposedPorts += ports.filter { !configuration.exposedPorts.contains($0) }
      return "EXPOSE map[\(ports.map { $0 + ":{}" }.joined(separator: " "))]"
    case "USER": configuration.user = text
    case "WORKDIR":
      configuration.folder = FilePath.absolute(
        text, in: configuration.folder.isEmpty ? "/" : configuration.folder)
    case "VOLUME":
      let folders = step.words ?? text.split(separator: " ").map(String.init)
      configuration.volumes += folders.filter { !configuration.volumes.contains($0) }
    case "LABEL":
      configuration.labels = configuration.labels.merging(StringMap(BuildVariables.pairs(text)))
    case "STOPSIGNAL": configuration.stopSignal = text
    case "HEALTHCHECK": configuration.health = health(step)
    default: break
    }
    return "\(step.name) \(text)"
  }

  private static func health(_ step: Dockerfile.Instruction) -> DockerHealthCheck {
    guard step.text.hasPrefix("CMD") else { return DockerHealthCheck(test: ["NONE"]) }
    let command = String(step.text.dropFirst(3)).trimmed
    let words = (try? Value(json: command))?.array?.compactMap(\.string)
    var check = DockerHealthCheck(test: words.map { ["CMD"] + $0 } ?? ["CMD-SHELL", command])
    func time(_ name: String) -> Milliseconds? {
      step.flag(name).flatMap { Milliseconds(parsing: $0) }
    }
    check.interval = time("interval") ?? check.interval
    check.timeout = time("timeout") ?? check.timeout
    check.startPeriod = time("start-period") ?? check.startPeriod
    check.startInterval = time("start-interval") ?? check.startInterval
    check.retries = step.flag("retries").flatMap { Int($0) } ?? check.retries
    return check
  }
}
