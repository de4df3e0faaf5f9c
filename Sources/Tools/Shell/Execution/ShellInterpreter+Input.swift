import Cluster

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

  func run(
    _ command: any Command, _ arguments: [String], _ system: inout System
  ) throws(Halt) -> Int32 {
    if Self.clients.contains(command.name) { try system.startClient() }
    var text: String = input.rest
    if input.isTyped, system.hasOpenInput, system.interactiveShellDepth == 0,
      Self.pureFilters.contains(command.name)
        || Self.filters.contains(command.name) && arguments.allSatisfy({ $0.hasPrefix("-") })
        || ["grep", "sed"].contains(command.name) && arguments.count == 1
          && !arguments[0].hasPrefix("-")
    {
      text = try system.awaitAttachedInput()
    }
    // A client that reads an empty pipe or file must forward end of file, not the keyboard.
    let isInteractive: Bool = system.context.isInteractive
    defer { system.context.isInteractive = isInteractive }
    if !input.isTyped, ["docker", "docker-compose", "kubectl"].contains(command.name) {
      system.context.isInteractive = false
    }
    return try command.run(arguments, input: text, &system)
  }
}
