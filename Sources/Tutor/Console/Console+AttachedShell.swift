import Cluster
import Scoring
import Timeline

// Ctrl-C inside `kubectl exec -it POD -- sh` and the like. The *client* is the process on the
// learner's machine, and its *attached shell* is the container's process that it is waiting for. A
// process has an `inputPrompt` while it waits for a line.
extension Console {
  /// The most commands of one line that are interrupted in an attached shell.
  private static let mostInterrupts: Int = 20
  /// The most events that a client may take to relay its shell's output.
  private static let mostRelayEvents: Int = 10_000

  /// Sends Ctrl-C to the container's shell that a client is attached to.
  /// - Returns: true if the client is back at a prompt or has exited.
  mutating func interruptShell(attachedTo pid: Int) -> Bool {
    guard world.hasAttachedToShell(pid) else { return false }
    relayOutput(through: pid)
    for _ in 0..<Self.mostInterrupts {
      guard let shell = world.attachedShell(of: pid) else { break }
      timeline.inject(.interrupt(process: shell))
      relayOutput(through: pid)
    }
    collectOutput(pid)
    guard world.processes[pid].inputPrompt != nil else { return !world.processes[pid].isRunning }
    moveToBackground(pid)
    return true
  }

  /// Runs the world until the client prompts, exits or waits for its shell again.
  private mutating func relayOutput(through pid: Int) {
    let isRelaying: (World) -> Bool = {
      $0.processes[pid].isRunning && $0.processes[pid].inputPrompt == nil
        && $0.attachedShell(of: pid) == nil
    }
    guard isRelaying(world) else { return }
    _ = timeline.run(atMost: Self.mostRelayEvents) { isRelaying($1) }
  }
}
