import Cluster
import Files
import Messages
import Scoring
import Shell
import Simulation
import Timeline

/// How an author's script ended.
package struct ScriptResult: Sendable {
  /// Nil if it had not ended when its time or its work budget ran out.
  package let exit: Int32?
  /// Standard output and standard error, since the script last cleared the screen.
  package let output: String
  package let errors: String
  /// The features that the script used and that are not simulated.
  package let limitations: [Limitation]

  package var notes: [Text] { limitations.map(\.note) }
}

extension Console {
  /// Where a lesson's script runs.
  package enum ScriptMode: Sendable {
    /// In a new shell, which is ended at the time limit.
    case separate
    /// In a new shell, which keeps running after the time limit.
    case background
    /// In the prompt's shell, which keeps its folder, variables, aliases and functions.
    case foreground
  }

  /// The file that holds a script while it runs.
  package static let scriptPath: String = "/tmp/.step.sh"

  /// The machine where the prompt starts.
  package var homePlace: Place { settings.homeHost.map { .host($0) } ?? .workstation }
  package var homeDisk: String { settings.homeHost.map(DiskName.host) ?? DiskName.workstation }
  /// True inside an SSH session that the learner opened.
  package var isAwayFromHome: Bool { sshHosts.count > (settings.homeHost == nil ? 0 : 1) }

  /// Closes every SSH session that the learner opened.
  package mutating func returnHome() { sshHosts = settings.homeHost.map { [$0] } ?? [] }

  /// Puts files on the prompt's machine, as if they had always been there.
  package mutating func place(files: [(path: String, text: String, isExecutable: Bool)]) {
    guard !files.isEmpty else { return }
    var world: World = world
    let isWorkstation: Bool = settings.homeHost == nil
    let home: String = isWorkstation ? ShellSession.home : "/root"
    let owner: Int64 = isWorkstation ? 1000 : 0

    for file in files {
      var node = FileNode(
        .text(file.text), user: owner, group: owner, changed: world.now.unixSeconds)
      if file.isExecutable { node.mode = 0o755 }
      var path: String = FilePath.absolute(file.path, in: home)
      // On a node, /var/run is a symbolic link to /run.
      if settings.homeHost != nil, path.hasPrefix("/var/run/") { path.removeFirst(4) }
      world.files[homeDisk, path] = .node(node)
    }
    timeline = Timeline(world)
  }

  /// Runs a script on the prompt's machine, without input, disk or terminal, and lets the cluster settle.
  ///
  /// - Parameter isOverLimit: stops the script early. The console is then of no further use.
  package mutating func run(
    script: String, _ mode: ScriptMode, seconds: Int64 = 300,
    isOverLimit: ((Console) -> Bool)? = nil
  ) -> ScriptResult {
    // Save the learner's state, and switch to fixed settings so that a script behaves the same in
    // every session.
    let before = (settings: settings, visited: sshHosts, notes: running.notes, debugger: debugger)
    var session: ShellSession = world.shellSession(at: homePlace)
    returnHome()
    clearStops()
    settings.isTerminal = false
    settings.readsTakeNoTime = false
    settings.typingTime = .zero
    settings.lineTimeLimit = .seconds(seconds)
    settings.language = .english
    settings.isManual = true
    // A world reports each limitation once, but every script has to name its own.
    var fresh: World = world
    fresh.limitations = LimitationLog()
    if mode != .foreground {
      fresh.setShellSession(
        settings.homeHost.map(ShellSession.rootLogin) ?? .workstationLogin, at: homePlace)
    }
    // As an argument of `bash -c`, the text would match the script's own `pgrep -f`.
    let path: String = Self.scriptPath
    fresh.files[homeDisk, path] = .node(FileNode(.text(script + "\n")))
    timeline = Timeline(fresh)
    timeline.reduceCheckpoints()
    // Run the script. Process IDs are indexes, so the count is the ID that it will get.
    var pid: Int = world.processes.count
    let jobs: Int = running.backgroundPrograms.count
    start(
      (mode == .foreground ? ". " : "bash ") + path + " </dev/null"
        + (mode == .background ? " &" : ""))
    guard finish(readFile: { _ in (nil, FileProblem.missing.text) }, isOverLimit: isOverLimit)
    else {
      return ScriptResult(exit: nil, output: "", errors: "", limitations: [])
    }
    let after: ShellSession = world.shellSession(at: homePlace)
    if mode == .background, let job = after.jobs.last {
      pid = job.pid
      wait(for: pid)
    }
    let process = world.process(pid)
    // The console reports an exhausted budget with the exit code of `timeout`.
    let wasEnded = running.exit == 124
    // Restore the prompt's shell, with what a foreground script defined, and let the cluster
    // settle.
    if mode == .foreground {
      session.folder = after.folder
      session.variables = after.variables
      session.exported = after.exported
      session.aliases = after.aliases
      session.functions = after.functions
    }
    timeline.inject(.remember(session, homePlace))
    settle()
    finish { _ in (nil, FileProblem.missing.text) }
    let output: String = process?.output.map(\.text).joined() ?? ""
    let result = ScriptResult(
      exit: wasEnded && process?.exitStatus != 124 ? nil : process?.exitStatus,
      output: String(
        output.split(separator: Shell.clearing, omittingEmptySubsequences: false).last ?? ""),
      errors: process?.text(.error) ?? "",
      limitations: world.limitations.entries.filter { !$0.isAdvice })
    // Restore the learner's state, and remove the script and its traces from the history.
    settings = before.settings
    sshHosts = before.visited
    running.notes = before.notes
    debugger = before.debugger
    running.pieces = []
    running.exit = 0
    running.backgroundPrograms = Array(running.backgroundPrograms.prefix(jobs))
    running.notes.position = 0
    fresh = world
    fresh.files.forget(path, of: homeDisk)
    fresh.limitations = LimitationLog()
    timeline = Timeline(fresh)
    forgetCommands()
    return result
  }

  /// Runs the world until a background script ends or uses up its budget.
  private mutating func wait(for pid: Int) {
    let start = LineStart(world)
    let limit: Milliseconds = settings.lineTimeLimit
    let proceeds: (World) -> Bool = {
      $0.process(pid)?.isRunning == true && !start.isOverBudget(in: $0, timeLimit: limit)
    }
    while proceeds(world), timeline.run(atMost: 10_000, while: { proceeds($1) }) != nil {}
  }
}
