import Cluster
import Resources

extension Console {
  /// The words in which programs tell that a name was not found.
  private static let failedLookups = [
    "bad address '", "Could not resolve host", "can't resolve '", "no servers could be reached",
    "Temporary failure in name resolution", "Resolving timed out",
  ]

  /// Tells a person at a terminal why a lookup has failed, where the cluster has no DNS.
  mutating func explainLookup(in output: some Sequence<Process.Piece>, of process: Process) {
    guard isTerminal, world.lacksClusterDNS, !process.line.contains("docker"),
      output.contains(where: { piece in
        piece.text.utf8.count < 300 && Self.failedLookups.contains { piece.text.contains($0) }
      })
    else { return }
    let hint = Text(
      "(This world has no cluster DNS; `kubestep sandbox --world kubeadm` has.)\n",
      "（这个世界没有集群 DNS；`kubestep sandbox --world kubeadm` 里有。）\n")
    pieces.append((true, hint[language]))
  }
}
