import Files
import Tree

// Input that a client pipes to the main process of a container (`docker run -i`, `kubectl run -i`).
//
// A command gets its whole input when it starts, so the process has to wait for the client. The
// client announces itself before the container starts, by writing its process ID to a hidden file.
extension System {
  /// The prompt of a main process that waits for all of its input rather than a line. It is never shown.
  package static let pipePrompt: String = "<stdin>"

  /// Makes the container's next main process wait, and take the first text that is fed to it as its input.
  package mutating func openPipe(to place: ProcessContext.Place) { setPipe(of: place, String(pid)) }

  /// In a container's main process, waits for the input that a client pipes to it; nil without such a client.
  package mutating func readPipedInput() throws(Halt) -> Bytes? {
    guard hasOpenInput, let location = Self.pipe(of: context.place) else { return nil }
    var isOpen: Bool = false
    if case .node(let node)? = disks[location.disk, location.path],
      let client = Int(node.text ?? "")
    {
      isOpen = world.process(client)?.isRunning == true
    }
    guard case .flag(true) = tape.perform(at: { .flag(isOpen) }) else { return nil }
    // A restarted container does not get the input again.
    setPipe(of: context.place, "")
    return try awaitAttachedInput()
  }

  /// True in the main process of a container whose standard input is open (`-i`, `stdin: true`).
  package var hasOpenInput: Bool { context.isInteractive && isContainerProgram }

  /// Waits until a client attaches, and returns all that is piped to that client.
  package mutating func awaitAttachedInput() throws(Halt) -> Bytes {
    try readLine(prompt: Self.pipePrompt)?.bytes ?? []
  }

  private mutating func setPipe(of place: ProcessContext.Place, _ client: String) {
    guard let location = Self.pipe(of: place) else { return }
    make(.set(location, .node(FileNode(.text(client)))))
  }

  /// The location of the hidden file. It omits the node, because a pod has none yet when its client
  /// opens the pipe.
  private static func pipe(of place: ProcessContext.Place) -> FileLocation? {
    guard case .container(_, let pod, let name) = place else { return nil }
    return FileLocation(disk: "pipes", path: "/\(pod).\(name)")
  }
}
