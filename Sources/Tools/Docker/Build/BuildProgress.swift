import Cluster
import Simulation
import Tree

/// Prints a build's progress as BuildKit does: a summary table on a terminal, and numbered log
/// lines otherwise.
struct BuildProgress {
  enum Style { case automatic, plain, quiet }

  private let style: Style
  /// The number of steps so far.
  private var number = 0
  private var titles: [String] = []
  /// The rows that a terminal shows below the summary line when the build has ended.
  private var rows: [String] = []
  private var began: Instant?

  init(style: Style) { self.style = style }

  private var isQuiet: Bool { style == .quiet }

  private func showsRows(_ docker: DockerClient) -> Bool {
    style == .automatic && docker.system.context.isTerminal
      && docker.system.errorSink == .screen(.error)
  }

  func hasShown(_ title: String) -> Bool { titles.contains(title) }

  mutating func begin(_ dockerfile: Dockerfile, _ file: String, _ docker: inout DockerClient) {
    let now = docker.system.now()
    began = now
    if !isQuiet, !showsRows(docker) {
      docker.system.printError("#0 building with \"default\" instance using docker driver\n")
    }
    let length = dockerfile.source.bytes.count
    step(
      "[internal] load build definition from \(file)",
      details: ["transferring dockerfile: \(length)B"], since: now, &docker)
  }

  /// Shows the steps that load `.dockerignore` and the build context.
  mutating func load(_ context: BuildContext?, _ docker: inout DockerClient) {
    guard let context else { return }
    let now = docker.system.now()
    step(
      "[internal] load .dockerignore",
      details: ["transferring context: \(max(2, context.ignoreSize))B"], since: now, &docker)
    guard context.isUsed else { return }
    step(
      "[internal] load build context",
      details: ["transferring context: \(DockerUnits.size(Int64(context.size)))"], since: now,
      &docker)
  }

  /// Shows a finished step. `since` is its start time.
  mutating func step(
    _ title: String, details: [String] = [], output: String = "", since: Instant,
    _ docker: inout DockerClient
  ) {
    number += 1
    titles.append(title)
    if isQuiet { return }
    let time = Self.seconds(since, docker.system.now())
    if showsRows(docker) {
      rows.append(Self.row(title, time))
      rows += details.map { Self.row("=> " + $0, "0.0s") }
      return
    }
    docker.system.printError("#\(number) \(title)")
    for detail in details { docker.system.printError("#\(number) \(detail) done") }
    for line in output.withUnixLineEndings.split(separator: "\n") {
      docker.system.printError("#\(number) \(time.dropLast()) \(line)")
    }
    docker.system.printError("#\(number) DONE \(time)\n")
  }

  mutating func cached(_ title: String, _ docker: inout DockerClient) {
    number += 1
    if isQuiet { return }
    if showsRows(docker) {
      rows.append(Self.row("CACHED " + title, "0.0s"))
    } else {
      docker.system.printError("#\(number) \(title)\n#\(number) CACHED\n")
    }
  }

  /// Shows a failed step, and repeats its output below the progress display.
  mutating func fail(
    _ title: String, _ output: String, _ reason: String, since: Instant,
    _ docker: inout DockerClient
  ) {
    number += 1
    let time = Self.seconds(since, docker.system.now())
    let lines = output.withUnixLineEndings.split(separator: "\n").map { "\(time.dropLast()) \($0)" }
    if showsRows(docker) {
      rows.append(Self.row("ERROR " + title, time))
      show(isDone: false, &docker)
    } else if !isQuiet {
      let printed = lines.map { "#\(number) \($0)\n" }.joined()
      docker.system.printError("#\(number) \(title)\n\(printed)#\(number) ERROR: \(reason)")
    }
    docker.system.printError("------\n > \(title):")
    for line in lines { docker.system.printError(line) }
    docker.system.printError("------")
  }

  /// `details` is nil if the result goes to a folder and not to an image.
  mutating func export(details: [String]?, _ docker: inout DockerClient) {
    step(
      details == nil ? "exporting to client directory" : "exporting to image",
      details: details ?? ["copying files"], since: docker.system.now(), &docker)
    if showsRows(docker) { show(isDone: true, &docker) }
  }

  func warn(_ warnings: [String], _ docker: inout DockerClient) {
    if isQuiet || warnings.isEmpty { return }
    let count = warnings.count == 1 ? "1 warning" : "\(warnings.count) warnings"
    docker.system.printError("\n \(count) found (use docker --debug to expand):")
    for warning in warnings { docker.system.printError(" - " + warning) }
  }

  /// Prints the build's final display on a terminal.
  private mutating func show(isDone: Bool, _ docker: inout DockerClient) {
    let now = docker.system.now()
    let state =
      "[+] Building \(Self.seconds(began ?? now, now)) (\(isDone ? number : number - 1)/\(number))\(isDone ? " FINISHED" : "")"
    let driver = "docker:default"
    docker.system.printError(
      state + String(repeating: " ", count: max(1, 79 - state.count - driver.count)) + driver)
    for row in rows { docker.system.printError(row) }
    rows = []
  }

  /// A terminal row, with the step's duration aligned to column 79.
  private static func row(_ title: String, _ time: String) -> String {
    let text = " => " + title.prefix(70)
    return text + String(repeating: " ", count: max(1, 79 - text.count - time.count)) + time
  }

  static func seconds(_ start: Instant, _ end: Instant) -> String {
    let tenths = (end - start).count / 100
    return "\(tenths / 10).\(tenths % 10)s"
  }
}
