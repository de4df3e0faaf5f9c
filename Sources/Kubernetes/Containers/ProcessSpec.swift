import Simulation

/// A process that a kubelet or dockerd runs in a container.
package struct ProcessSpec: Sendable {
  package enum Role: Sendable { case container, probe(ProbeKind), hook(HookKind) }

  package let line: String
  package let context: ProcessContext
  package let role: Role
  /// The time limit, and the error message when it is exceeded.
  package var timeout: (time: Milliseconds, message: String)?

  package init(
    line: String, context: ProcessContext, role: Role,
    timeout: (time: Milliseconds, message: String)? = nil
  ) {
    self.line = line
    self.context = context
    self.role = role
    self.timeout = timeout
  }
}

/// The state of a process as its container's owner sees it.
package struct ProcessStatus: Sendable {
  package let place: Place
  package let startedAt: Instant
  package let isRunning: Bool
  /// The millicores that it would use without a limit.
  package let cpu: Int64
  package let memory: Int64

  package init(place: Place, startedAt: Instant, isRunning: Bool, cpu: Int64, memory: Int64) {
    self.place = place
    self.startedAt = startedAt
    self.isRunning = isRunning
    self.cpu = cpu
    self.memory = memory
  }
}

/// Quotes a string, if necessary, so that a shell parses it as one word.
package func shellQuoted(_ word: String) -> String {
  let plain = word.utf8.allSatisfy { byte in
    (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
      || "-_./:=,+@%".utf8.contains(byte)
  }
  if plain, !word.isEmpty { return word }
  return "'" + word.replacing("'", with: "'\\''") + "'"
}
