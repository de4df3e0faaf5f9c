import Cluster
import Messages
import Snapshots

// Explains DNS failures that come from how a world is set up. The console calls this with new
// output of the foreground program. `world.policiesMissDNS` means that NetworkPolicies are
// enforced, but DNS has no pods that a rule could select.
extension Console {
  /// Adds a hint after a failed DNS lookup if the cause is that this world has no CoreDNS pods.
  mutating func explainLookup(in output: some Sequence<Process.Piece>, of process: Process) {
    guard !settings.isChecking, world.lacksClusterDNS || world.policiesMissDNS,
      !process.line.contains("docker")
    else { return }
    let firstEvent: Int = process.startedBy.flatMap(world.journal.number) ?? .max
    let words: [Substring] = process.line.split(separator: " ")
    let lookup: SentRequest? = world.lastFailedLookup { sent in
      // `kubectl logs` shows a container's earlier lookup, which is recognized by the name in the
      // log.
      if words.contains("logs") {
        return output.contains { $0.text.contains(sent.stages.name) }
          && sent.process.flatMap(world.process)?.role == .container
      }
      // `kubectl run` leaves the request to a container that it starts.
      return sent.event >= firstEvent
        && (sent.process == process.id
          || words.contains("run") && sent.pod.map { words.contains($0.name[...]) } == true)
    }
    // Give the hint only once for each process and lookup.
    guard let lookup, running.notes.explainedLookup != [process.id, lookup.event] else { return }
    running.notes.explainedLookup = [process.id, lookup.event]
    let hint: Text =
      world.policiesMissDNS
      ? Text(
        "(DNS runs outside this cluster, at 10.96.0.10, so an egress rule must allow port 53 to that address. The world canal has CoreDNS pods.)\n",
        "（这个集群的 DNS 运行在集群之外，地址为 10.96.0.10，出站规则必须放行该地址的 53 端口。canal 环境中有 CoreDNS Pod。）\n")
      : Text(
        "(This cluster has no DNS, so Service names don't resolve. Use the Service's IP address.)\n",
        "（这个集群没有 DNS，无法解析 Service 名称。请改用 Service 的 IP 地址。）\n")
    running.pieces.append(PrintedText(hint[language], isError: true))
  }
}
