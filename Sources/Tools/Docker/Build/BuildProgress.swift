import Cluster
import Resources
import Simulation

/// The lines that a build shows of its steps, as BuildKit has them on a terminal and without one.
struct BuildProgress {
  let isQuiet: Bool
  private var number = 0
  private var titles: [String] = []
  /// The rows that a terminal shows below the summary line when the build has ended.
  private var rows: [String] = []
  private var began: Instant?

  init(isQuiet: Bool) { self.isQuiet = isQuiet }

  func hasShown(_ title: String) -> Bool { titles.contains(title) }

  mutating func begin(_ dockerfile: Dockerfile, _ file: String, _ docker: inout DockerClient) {
    let now = docker.system.now()
    began = now
    if !isQuiet, !docker.system.context.isTerminal {
      docker.system.printError("#0 building with \"default\" instance using docker driver\n")
    }
    let length = dockerfile.lines.joined(separator: "\n").utf8.count
    step(
      "[internal] load build definition from \(file)",
      details: ["transferring dockerfile: \(length)B"], since: now, &docker)
  }

  /// The rules of what stays out of a build, and what it takes from the folder.
  mutating func load(
    _ context: BuildContext?, _ folder: String?, _ docker: inout DockerClient
  ) throws(Halt) {
    guard let context, folder != nil else { return }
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

  mutating func step(
    _ title: String, details: [String] = [], output: String = "", since: Instant,
    _ docker: inout DockerClient
  ) {
    number += 1
    titles.append(title)
    if isQuiet { return }
    let time = Self.seconds(since, docker.system.now())
    if docker.system.context.isTerminal {
      rows.append(Self.row(title, time))
      rows += details.map { Self.row("=> " + $0, "0.0s") }
      return
    }
    docker.system.printError("#\(number) \(title)")
    for detail in details { docker.system.printError("#\(number) \(detail) done") }
    for line in output.split(separator: "\n") {
      docker.system.printError("#\(number) \(time.dropLast()) \(line)")
    }
    docker.system.printError("#\(number) DONE \(time)\n")
  }

  mutating func cached(_ title: String, _ docker: inout DockerClient) {
    number += 1
    if isQuiet { return }
    if docker.system.context.isTerminal {
      rows.append(Self.row("CACHED " + title, "0.0s"))
    } else {
      docker.system.printError("#\(number) \(title)\n#\(number) CACHED\n")
    }
  }

  /// A step that fails ends the build: what it printed is shown once more below all steps.
  mutating func fail(
    _ title: String, _ output: String, _ reason: String, since: Instant,
    _ docker: inout DockerClient
  ) {
    number += 1
    let time = Self.seconds(since, docker.system.now())
    let lines = output.split(separator: "\n").map { "\(time.dropLast()) \($0)" }
    if docker.system.context.isTerminal {
      rows.append(Self.row("ERROR " + title, time))
      show(isDone: false, &docker)
    } else {
      let printed = lines.map { "#\(number) \($0)\n" }.joined()
      docker.system.printError("#\(number) \(title)\n\(printed)#\(number) ERROR: \(reason)")
    }
    docker.system.printError("------\n > \(title):")
    for line in lines { docker.system.printError(line) }
    docker.system.printError("------")
  }

  mutating func export(_ image: DockerImage, _ tags: [String], _ docker: inout DockerClient) {
    let names = tags.map { "naming to \(ImageName($0).normalized)" }
    step(
      "exporting to image", details: ["exporting layers", "writing image \(image.id)"] + names,
      since: docker.system.now(), &docker)
    if !isQuiet, docker.system.context.isTerminal { show(isDone: true, &docker) }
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

  /// A step with its time at the right edge.
  private static func row(_ title: String, _ time: String) -> String {
    let text = " => " + title.prefix(70)
    return text + String(repeating: " ", count: max(1, 79 - text.count - time.count)) + time
  }

  static func seconds(_ start: Instant, _ end: Instant) -> String {
    let tenths = (end - start).count / 100
    return "\(tenths / 10).\(tenths % 10)s"
  }
}
