import Files
import Machines
import Simulation

// Operations on the copy of a world in which a read-only command is tried, and the markers that
// show whether the command changed anything.
extension World {
  /// Drops all pending events, so that only later input and its consequences happen.
  package mutating func dropPendingEvents() {
    queue.removeAll()
    discardForecast()
  }

  /// Replaces the network with a state from another run, such as one hop of a packet trace, and
  /// drops all pending events.
  package mutating func show(_ fabric: Fabric, at instant: Instant) {
    materializeNetwork()
    dropPendingEvents()
    queue.advance(to: max(now, instant))
    network?.fabric = fabric
  }

  /// Counters that change unless a command only reads. They cover objects, files, other processes,
  /// the machines' network tables, and the frames sent.
  package struct Marks: Hashable, Sendable {
    let revision: Int64
    package let sideEffectCount: Int
    package let tables: UInt64
    let frames: Int
  }

  package var marks: Marks {
    Marks(
      revision: api.store.revision, sideEffectCount: sideEffectCount,
      tables: network?.fabric.changeDigest ?? 0,
      frames: network?.fabric.frameCount ?? 0)
  }

  /// The text of a workstation file that the simulation holds; nil if only the real disk may have
  /// it.
  package func writtenText(_ path: String) -> String? {
    let absolutePath = FilePath.absolute(path, in: session(at: .workstation).folder)
    return fileView(at: .workstation).node(at: absolutePath, files)?.text
  }

  /// The workstation files that the simulation holds at or below a path, sorted. Their paths are
  /// relative to it, so that of a single file is empty.
  package func writtenFiles(at path: String) -> [(path: String, text: String)] {
    if let text = writtenText(path) { return [("", text)] }
    let absolutePath: String = FilePath.absolute(path, in: session(at: .workstation).folder)
    return fileView(at: .workstation).names(in: absolutePath, files).sorted().flatMap { name in
      writtenFiles(at: absolutePath + "/" + name).map {
        ($0.path.isEmpty ? name : name + "/" + $0.path, $0.text)
      }
    }
  }

  /// The path on the real disk for a workstation path, if it names the same file as `target`, which
  /// is relative to the home directory.
  package func diskPath(of path: String, savedAs target: String) -> String? {
    let absolutePath = FilePath.absolute(path, in: session(at: .workstation).folder)
    return absolutePath == FilePath.absolute(target, in: ShellSession.home)
      ? Self.diskPath(absolutePath) : nil
  }

  /// Drops the simulation's copy of a workstation file, so that reads see the file on the real
  /// disk.
  package mutating func uncover(diskFile path: String) {
    let absolutePath: String = FilePath.absolute(path, in: ShellSession.home)
    // In a folder that was removed and created again, the disk's file would stay hidden.
    guard !fileView(at: .workstation).isHidden(absolutePath, files) else { return }
    files.forget(absolutePath, of: DiskName.workstation)
  }

  /// The shell session of a machine or container where lines can be typed.
  package func shellSession(at place: ProcessContext.Place) -> ShellSession { session(at: place) }

  /// Stores the shell state of a place, as a line that changed nothing else would.
  package mutating func setShellSession(_ session: ShellSession, at place: ProcessContext.Place) {
    sessions[place] = session
  }
}

// Tells whether a user who watches a command still has something to wait for.
extension World {
  /// Follows a chain of processes that each wait for another's exit, as `fg` does for its job, and
  /// returns the last one. Returns `pid` if it waits for no process.
  package func awaitedProcess(of pid: Int) -> Int {
    guard case .end(let other)? = processes[pid].tape.pending, processes.indices.contains(other)
    else { return pid }
    return awaitedProcess(of: other)
  }

  /// True when a container's program will soon resume or exit by itself, which can happen even in a settled world.
  package var hasWorkAhead: Bool {
    if hasScriptAhead { return true }
    return runtime.mainProcesses.contains { _, pid in
      guard processes[pid].isRunning, processes[pid].checkpoint == nil else { return false }
      // A program that waits for a network response times out eventually.
      if processes[pid].isUsingTool, let tool = processes[pid].tool {
        return !isEndless(tool: tool)
      }
      guard case .sleep(let time, _)? = processes[pid].tape.pending else { return false }
      return time <= .seconds(600)
    }
  }
}
