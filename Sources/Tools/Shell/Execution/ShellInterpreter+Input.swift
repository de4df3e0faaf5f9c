import Cluster
import Tree

// Runs a `Command` with the right standard input.
extension ShellInterpreter {
  /// Filters that read standard input if they have no file operand.
  private static let filters: [String] = [
    "base64", "cat", "figlet", "head", "md5sum", "sha256sum", "sort", "tail", "uniq", "wc",
  ]
  /// Filters that always read standard input.
  private static let pureFilters: [String] = ["tee", "tr"]
  /// The programs that start slowly enough for a cluster to react to the command before them.
  private static let clients: [String] = [
    "crictl", "docker", "docker-compose", "etcdctl", "gcloud", "helm", "kubeadm", "kubectl",
    "minikube", "ssh",
  ]

  mutating func run(
    _ command: any Command, _ arguments: [String], _ system: inout System
  ) throws(Halt) -> Int32 {
    if Self.clients.contains(command.name) { try system.startClient() }
    let outerInput: EndlessText? = system.endlessInput
    defer { system.endlessInput = outerInput }
    system.endlessInput = nil
    if input.endless != nil {
      if input.rest.isEmpty { try input.extend(&system) }
      if let filter = command as? any IncrementalCommand,
        let status = try run(filter, arguments, onEndlessInput: &system)
      {
        return status
      }
      system.endlessInput = input.endless
    }
    var bytes: Bytes = input.rest
    if input.isTyped, system.hasOpenInput, system.interactiveShellDepth == 0,
      Self.pureFilters.contains(command.name)
        || Self.filters.contains(command.name) && arguments.allSatisfy({ $0.hasPrefix("-") })
        || ["grep", "sed"].contains(command.name) && arguments.count == 1
          && !arguments[0].hasPrefix("-")
    {
      bytes = try system.awaitAttachedInput()
    }
    // A client that reads an empty pipe or file must forward end of file, not the keyboard.
    let isInteractive: Bool = system.context.isInteractive
    defer { system.context.isInteractive = isInteractive }
    if !input.isTyped, ["docker", "docker-compose", "kubectl"].contains(command.name) {
      system.context.isInteractive = false
    }
    return try command.run(arguments, input: bytes, &system)
  }

  /// Runs a filter on as much of an endless input as it needs, or passes the filtered stream on to
  /// the next stage. Returns nil if the filter does not read standard input, or needs its end.
  private mutating func run(
    _ filter: any IncrementalCommand, _ arguments: [String], onEndlessInput system: inout System
  ) throws(Halt) -> Int32? {
    while true {
      var trial: System = system
      trial.isPreview = true
      trial.outputSink = .nowhere
      trial.inputUse = .unread
      _ = try? filter.run(arguments, input: input.rest, &trial)
      system.effort = trial.effort
      try system.checkEffort()
      switch trial.inputUse {
      case .unread: return nil
      case .part: return try filter.run(arguments, input: input.rest, &system)
      case .more: try input.extend(&system)
      case .all:
        guard filter.progress(arguments, input: []) != nil, let endless = input.endless else {
          return nil
        }
        return try system.print(
          endless: endless.map { bytes, system throws(Halt) in
            try filter.output(arguments, input: bytes, &system)
          })
      }
    }
  }
}

extension IncrementalCommand {
  fileprivate func output(_ arguments: [String], input: Bytes, _ system: inout System)
    throws(Halt) -> Bytes
  {
    system.beginCapture()
    do throws(Halt) { _ = try run(arguments, input: input, &system) } catch {
      _ = system.endCapture()
      throw error
    }
    let output: Bytes = system.endCapture()
    try system.checkEffort()
    return output
  }
}
