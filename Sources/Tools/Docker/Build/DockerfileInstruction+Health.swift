import Cluster
import Resources
import Simulation
import Tree

extension DockerfileInstruction {
  /// The check that a HEALTHCHECK instruction describes.
  func healthCheck() throws(DockerfileError) -> DockerHealthCheck {
    // The arguments parse like an instruction of their own: `CMD …` or `NONE`.
    let command = trigger
    if command.name == "NONE" {
      guard command.rest.isEmpty else {
        throw DockerfileError("HEALTHCHECK NONE takes no arguments")
      }
      return DockerHealthCheck(test: ["NONE"])
    }
    guard command.name == "CMD" else {
      throw DockerfileError("Unknown type \(quoted(command.name)) in HEALTHCHECK (try CMD)")
    }
    if command.list.isEmpty { throw DockerfileError("Missing command after HEALTHCHECK CMD") }
    var check = DockerHealthCheck(
      test: command.json.map { ["CMD"] + $0 } ?? ["CMD-SHELL", command.rest])
    check.interval = try duration("interval") ?? check.interval
    check.timeout = try duration("timeout") ?? check.timeout
    check.startPeriod = try duration("start-period") ?? check.startPeriod
    check.startInterval = try duration("start-interval") ?? check.startInterval
    if let text = flag("retries"), !text.isEmpty {
      guard let retries = Int32(text) else {
        throw DockerfileError("strconv.ParseInt: parsing \(quoted(text)): invalid syntax")
      }
      guard retries >= 0 else { throw DockerfileError("--retries cannot be negative (\(retries))") }
      if retries > 0 { check.retries = Int(retries) }
    }
    return check
  }

  private func duration(_ name: String) throws(DockerfileError) -> Milliseconds? {
    guard let text = flag(name), !text.isEmpty else { return nil }
    let nanoseconds: Int64
    do { nanoseconds = try GoDuration(parsing: text).nanoseconds } catch {
      throw DockerfileError(error.description)
    }
    guard nanoseconds == 0 || nanoseconds >= 1_000_000 else {
      throw DockerfileError("Interval \(quoted(name)) cannot be less than 1ms")
    }
    return Milliseconds(nanoseconds / 1_000_000)
  }
}
