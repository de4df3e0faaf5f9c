import Files
import Machines
import Simulation

// Copies of a world for inspection, and the marks that show whether a copy was changed.
extension World {
  /// Forgets what is due: only what is done from now on happens, and what follows from that.
  package mutating func standStill() {
    queue.removeAll()
    discardForecast()
  }

  /// Shows the machines as they were at a moment of another run of the network, such as a packet's present hop.
  package mutating func show(_ fabric: Fabric, at instant: Instant) {
    materialiseNetwork()
    standStill()
    queue.advance(to: max(now, instant))
    network?.fabric = fabric
  }

  /// Markers of the state that a program changes unless it only reads: objects, files, other programs, tables of
  /// machines, frames sent.
  package struct Marks: Hashable, Sendable {
    let revision: Int64
    package let sideEffectCount: Int
    let tables: UInt64
    let frames: Int
  }

  package var marks: Marks {
    Marks(
      revision: api.store.revision, sideEffectCount: sideEffectCount,
      tables: network?.fabric.changeDigest ?? 0,
      frames: network?.fabric.frameCount ?? 0)
  }

  /// The text of a file that was written at the learner's own machine; nil where only the disk may have one.
  package func writtenText(_ path: String) -> String? {
    let whole = FilePath.absolute(path, in: session(at: .workstation).folder)
    return fileView(at: .workstation).node(at: whole, files)?.text
  }

  /// The path on the disk that a written file hides, if that is where it was saved; else nil.
  package func diskPath(of path: String, savedAs target: String) -> String? {
    let whole = FilePath.absolute(path, in: session(at: .workstation).folder)
    return whole == FilePath.absolute(target, in: ShellSession.home) ? Self.diskPath(whole) : nil
  }

  /// Drops the world's copy of a file, so that the one on the disk is seen.
  package mutating func uncover(diskFile path: String) {
    let whole: String = FilePath.absolute(path, in: ShellSession.home)
    // In a folder that was removed and created again, the disk's file would stay hidden.
    guard !fileView(at: .workstation).isHidden(whole, files) else { return }
    files.forget(whole, of: DiskName.workstation)
  }

  /// The shell session of a machine or container where lines can be typed.
  package func memory(at place: ProcessContext.Place) -> ShellSession { session(at: place) }

  /// Has the shell remember something, as after a line that did nothing else.
  package mutating func remember(_ session: ShellSession, at place: ProcessContext.Place) {
    sessions[place] = session
  }
}

// The pending work that a watching user still waits for.
extension World {
  /// The program that another one waits for in the end, as `fg` does for its job; itself where it waits for none.
  package func worker(of pid: Int) -> Int {
    guard case .end(let other)? = processes[pid].tape.pending, processes.indices.contains(other)
    else { return pid }
    return worker(of: other)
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
