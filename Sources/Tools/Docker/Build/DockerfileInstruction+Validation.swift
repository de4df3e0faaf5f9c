import Resources
import Simulation
import Tree

// The syntax checks that precede every build (`frontend/dockerfile/instructions` in moby/buildkit).
extension DockerfileInstruction {
  private static let names: [String] = [
    "ADD", "ARG", "CMD", "COPY", "ENTRYPOINT", "ENV", "EXPOSE", "FROM", "HEALTHCHECK", "LABEL",
    "MAINTAINER", "ONBUILD", "RUN", "SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR",
  ]

  /// The flags that the instruction accepts. `BuildLimitations.instructionFlags` lists those that
  /// are not simulated.
  private var validFlags: [String] {
    switch name {
    case "ADD": ["checksum", "chmod", "chown", "exclude", "keep-git-dir", "link", "unpack"]
    case "COPY": ["chmod", "chown", "exclude", "from", "link", "parents"]
    case "FROM": ["platform"]
    case "HEALTHCHECK": ["interval", "retries", "start-interval", "start-period", "timeout"]
    case "RUN": ["device", "mount", "network", "security"]
    default: []
    }
  }

  /// BuildKit's hint for a misspelled word; empty if no option is close.
  static func suggestion(for word: String, among options: [String]) -> String {
    guard word.utf8.count < 100 else { return "" }
    let scored = options.map { ($0, EditDistance.between(word.lowercased(), $0.lowercased())) }
    guard let best = scored.min(by: { $0.1 < $1.1 }), best.1 < 3 else { return "" }
    return " (did you mean \(best.0)?)"
  }

  func validate() throws(DockerfileError) {
    guard Self.names.contains(name) else {
      let hint = Self.suggestion(for: name, among: Self.names)
      throw DockerfileError(
        "unknown instruction: \(keyword.replacingInvalidBytes)"
          + (keyword == keyword.lowercased() ? hint.lowercased() : hint),
        mistake: .unknownInstruction)
    }
    try validateFlags()
    guard jsonItems?.count == json?.count else {
      throw DockerfileError(
        "when using JSON array syntax, arrays must be comprised of strings only")
    }
    switch name {
    case "FROM": try validateStage()
    case "COPY", "ADD":
      guard list.count >= 2 else {
        throw DockerfileError(
          "\(name) requires at least two arguments, but only one was provided. Destination could not be determined"
        )
      }
      if list.last.flatMap(Heredoc.init) != nil {
        throw DockerfileError("\(name) cannot accept a heredoc as a destination")
      }
    case "RUN":
      for mount in values(of: "mount") where !mount.contains("$") { _ = try RunMount(mount) }
      if let mode = flag("network"), !["default", "none", "host"].contains(mode) {
        throw DockerfileError("invalid network mode \(quoted(mode))")
      }
    case "CMD", "ENTRYPOINT": break
    case "MAINTAINER", "STOPSIGNAL", "USER", "WORKDIR":
      if text.isEmpty { throw DockerfileError("\(name) requires exactly one argument") }
    default:
      if list.isEmpty { throw DockerfileError("\(name) requires at least one argument") }
      try validateArguments()
    }
  }

  private func validateFlags() throws(DockerfileError) {
    var seen: [String] = []
    for word in flags {
      let (flag, value) = RunFlags.splitAssignment(word)
      let key = String(flag.dropFirst(2))
      guard validFlags.contains(key) else {
        throw DockerfileError(
          "unknown flag: \(flag)" + Self.suggestion(for: key, among: validFlags))
      }
      if seen.contains(key), !["mount", "exclude", "device"].contains(key) {
        throw DockerfileError("duplicate flag specified: \(flag)")
      }
      if !seen.contains(key) { seen.append(key) }
      let isSwitch = ["link", "parents", "keep-git-dir", "unpack"].contains(key)
      if isSwitch ? word == flag + "=" : word == flag {
        throw DockerfileError("missing a value on flag: \(flag)")
      }
      if isSwitch, !["", "true", "false"].contains(value.lowercased()) {
        throw DockerfileError("expecting boolean value for flag \(flag), not: \(value)")
      }
    }
  }

  private func validateStage() throws(DockerfileError) {
    let words = list
    if words.count == 1 { return }
    guard words.count == 3, words[1].lowercased() == "as" else {
      throw DockerfileError("FROM requires either one or three arguments")
    }
    guard words[2].first?.isLetter == true,
      words[2].allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) })
    else {
      throw DockerfileError(
        "invalid name for build stage: \(quoted(words[2])), name can't start with a number or contain symbols"
      )
    }
  }

  private func validateArguments() throws(DockerfileError) {
    switch name {
    case "ENV", "LABEL", "ARG":
      if name != "ARG", isLegacyPair {
        if Self.firstWord(text).rest.isEmpty {
          throw DockerfileError("\(name) must have two arguments")
        }
        return
      }
      if name != "ARG", let word = words.first(where: { !$0.contains("=") }) {
        throw DockerfileError(
          "Syntax error - can't find = in \(quoted(word)). Must be of the form: name=value")
      }
      if words.contains(where: { $0.hasPrefix("=") }) {
        throw DockerfileError("\(name) names can not be blank")
      }
    case "SHELL":
      if json == nil { throw DockerfileError("SHELL requires the arguments to be in JSON form") }
    case "ONBUILD":
      if trigger.name == "ONBUILD" {
        throw DockerfileError("Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed")
      }
      if ["FROM", "MAINTAINER"].contains(trigger.name) {
        throw DockerfileError("\(trigger.name) isn't allowed as an ONBUILD trigger")
      }
    case "HEALTHCHECK": _ = try healthCheck()
    default: break
    }
  }
}
