import Cluster
import Files
import Resources
import Tree

/// The image configuration and variables of a build stage. It applies the instructions that change
/// only this state, such as ENV and CMD.
struct StageState {
  var configuration: DockerImageConfiguration
  /// ENV and ARG together. As in BuildKit, the later instruction wins.
  var variables: StringMap
  /// The names that ARG has declared, in order.
  var arguments: [String] = []
  /// True once the stage has its own CMD. ENTRYPOINT clears only a CMD inherited from the base.
  var hasCommand: Bool = false

  init(_ configuration: DockerImageConfiguration) {
    self.configuration = configuration
    variables = StringMap(configuration.environment.map(RunFlags.splitAssignment))
  }

  var workingDirectory: String {
    configuration.workingDirectory.isEmpty ? "/" : configuration.workingDirectory
  }

  func lexer(for step: DockerfileInstruction) -> DockerfileLexer {
    DockerfileLexer(variables: variables, escape: step.escape)
  }

  /// The argument list that runs a shell-form command.
  func inShell(_ command: String) -> [String] {
    (configuration.shell.isEmpty ? ["/bin/sh", "-c"] : configuration.shell) + [command]
  }

  /// Applies ARG and returns its line in the history. `given` holds `--build-arg`, `global` the
  /// ARGs before FROM.
  mutating func declare(
    _ step: DockerfileInstruction, given: StringMap, global: StringMap
  ) throws(DockerfileError) -> String {
    var history = "ARG"
    for word in step.words {
      let (name, text) = RunFlags.splitAssignment(word)
      var value = given[name]
      if value == nil { value = word == name ? global[name] : try lexer(for: step).expand(text) }
      if let value { variables[name] = value }
      if !arguments.contains(name) { arguments.append(name) }
      history += " " + name + (value.map { "=" + $0 } ?? "")
    }
    return history
  }

  /// Applies an instruction that changes no file, and returns its line in the history.
  mutating func apply(_ step: DockerfileInstruction) throws(DockerfileError) -> String {
    let lexer = lexer(for: step)
    var historyText = step.rest
    switch step.name {
    case "ENV", "LABEL":
      var pairs: [(String, String)] = []
      for (name, value) in step.pairs {
        pairs.append((try lexer.expand(name), try lexer.expand(value)))
      }
      for (name, value) in pairs {
        if step.name == "ENV" { set(name, value) } else { configuration.labels[name] = value }
      }
      historyText = pairs.map { "\($0)=\($1)" }.joined(separator: " ")
    case "CMD":
      configuration.command = command(step)
      hasCommand = true
      historyText = DockerImage.words(configuration.command)
    case "ENTRYPOINT":
      configuration.entrypoint = command(step)
      if !hasCommand { configuration.command = [] }
      historyText = DockerImage.words(configuration.entrypoint)
    case "EXPOSE":
      let ports = try Self.ports(lexer.expand(step.text))
      var known = Set(configuration.exposedPorts)
      configuration.exposedPorts += ports.filter { known.insert($0).inserted }
      historyText = "map[\(ports.sortedByBytes().map { $0 + ":{}" }.joined(separator: " "))]"
    case "USER":
      historyText = try lexer.expand(step.text)
      configuration.user = historyText
    case "WORKDIR":
      historyText = FilePath.absolute(try lexer.expand(step.text), in: workingDirectory)
      configuration.workingDirectory = historyText
    case "VOLUME":
      let paths = try step.list.map(lexer.expand)
      if paths.contains("") { throw DockerfileError("VOLUME specified can not be an empty string") }
      for path in paths where !configuration.volumes.contains(path) {
        configuration.volumes.append(path)
      }
      historyText = "[\(paths.joined(separator: " "))]"
    case "STOPSIGNAL":
      historyText = try lexer.expand(step.text)
      guard DockerImageConfiguration.isSignal(historyText) else {
        throw DockerfileError("invalid signal: \(historyText)")
      }
      configuration.stopSignal = historyText
    case "HEALTHCHECK": configuration.health = try step.healthCheck()
    case "SHELL":
      configuration.shell = step.json ?? []
      historyText = "[\(configuration.shell.joined(separator: " "))]"
    case "ONBUILD": configuration.onBuild.append(step.textWithHeredocs)
    default: break
    }
    return "\(step.name) \(historyText)"
  }

  private func command(_ step: DockerfileInstruction) -> [String] {
    step.json ?? (step.text.isEmpty ? [] : inShell(step.text))
  }

  private mutating func set(_ name: String, _ value: String) {
    variables[name] = value
    if let index = configuration.environment.firstIndex(where: { $0.hasPrefix(name + "=") }) {
      configuration.environment[index] = "\(name)=\(value)"
    } else {
      configuration.environment.append("\(name)=\(value)")
    }
  }

  /// Parses EXPOSE's `[HOST:]PORT[-PORT][/PROTOCOL]…`. The host part is ignored.
  private static func ports(_ text: String) throws(DockerfileError) -> [String] {
    var ports: [String] = []
    for word in text.split(whereSeparator: \.isWhitespace) {
      let parts = (word.split(separator: ":").last ?? "").split(separator: "/")
      let range = parts.first ?? ""
      let ends = range.split(separator: "-", omittingEmptySubsequences: false).map { UInt16($0) }
      guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1], first <= last,
        ports.count <= 2 * Int(UInt16.max)
      else { throw DockerfileError("invalid containerPort: \(range)") }
      let transport = parts.count > 1 ? parts[1].lowercased() : "tcp"
      guard ["tcp", "udp", "sctp"].contains(transport) else {
        throw DockerfileError("invalid proto: \(transport)")
      }
      ports += (first...last).map { "\($0)/\(transport)" }
    }
    return ports
  }
}
