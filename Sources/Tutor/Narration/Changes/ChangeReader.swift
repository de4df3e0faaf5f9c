import Cluster
import Messages
import Resources
import Simulation

/// Derives visible changes from a world's journal. It reads only what the journal and the store's
/// history have kept, so the world does no extra work for it.
package struct ChangeReader {
  /// Boxed, because the reader is copied for each write. `@Shared`'s getter would copy the world.
  private let sharedWorld: Shared<World>
  var world: World { _read { yield sharedWorld.wrappedValue } }

  package init(_ world: World) { sharedWorld = Shared(wrappedValue: world) }

  /// Like `changes(in:)`, but avoids copying the world for an event that cannot have visible
  /// changes. Most events, such as timers and probes, are of that kind.
  package static func changes(in entry: JournalEntry, of world: World) -> [VisibleChange] {
    guard let number = world.journal.number(of: entry.id) else { return [] }
    var isQuiet: Bool =
      entry.revisions.isEmpty
      && occurrences(in: world.journal.occurrences, after: number, duringEvent: true).isEmpty
    if case .response(_, .process, _) = entry.signal.body { isQuiet = false }
    return isQuiet && Shortcut.quietEvents.isEnabled
      ? [] : ChangeReader(world).changes(in: entry, number: number)
  }

  /// Returns the changes that one event made, in order. Packet changes are not included, because
  /// they depend on earlier events; see `PacketReader`.
  package func changes(in entry: JournalEntry) -> [VisibleChange] {
    guard let number = world.journal.number(of: entry.id) else { return [] }
    return changes(in: entry, number: number)
  }

  /// - Parameter number: the entry's index in the journal.
  func changes(in entry: JournalEntry, number: Int) -> [VisibleChange] {
    var found: [VisibleChange] = rejection(in: entry)
    for revision in entry.revisions {
      guard let write = world.api.store.change(revision) else { continue }
      let objects = ObjectChanges(write, entry, self)
      for var change in objects.all {
        change.revision = revision
        found.append(change)
      }
    }
    let occurrences: [Occurrence] = occurrences(after: number, duringEvent: true)
    if found.isEmpty, occurrences.isEmpty { return found }
    found += occurrences.flatMap(Self.changes)
    for index in found.indices {
      found[index].at = entry.at
      found[index].event = entry.id
    }
    return found
  }

  /// Returns the occurrences recorded after exactly `count` events had completed: during the next
  /// event if `duringEvent` is true, and otherwise between the two events.
  func occurrences(after count: Int, duringEvent: Bool) -> [Occurrence] {
    Self.occurrences(in: world.journal.occurrences, after: count, duringEvent: duringEvent)
  }

  private static func occurrences(
    in all: PagedArray<JournaledOccurrence>, after count: Int, duringEvent: Bool
  ) -> [Occurrence] {
    // Binary search for the first occurrence whose `eventCount` is at least `count`.
    var low: Int = 0
    var high: Int = all.count
    while low < high {
      let middle: Int = (low + high) / 2
      if all[middle].eventCount < count { low = middle + 1 } else { high = middle }
    }
    guard low < all.count, all[low].eventCount == count else { return [] }
    return all[low...].prefix { $0.eventCount == count }
      .filter { $0.isDuringEvent == duringEvent }.map(\.occurrence)
  }

  /// The program or controller whose request made a write.
  func actor(of entry: JournalEntry) -> String {
    guard case .request(let request, _) = entry.signal.body else {
      switch entry.signal.body {
      case .resume(let pid), .wake(.process(let pid), _): return program(pid)
      default: return "kube-apiserver"
      }
    }
    if case .process(let pid) = request.client { return program(pid) }
    // A reconcile sends all its requests from one event, which names the controller.
    if let cause = entry.cause, case .wake(_, .work(let name))? = world.journal[cause]?.signal.body
    {
      return String(name.name.prefix { $0 != " " })
    }
    return request.client.title(world)
  }

  /// Returns the name of the API client in a process's command line, which may start with a loop,
  /// `sudo` or `ssh`. For a process in a pod, the result is `CLIENT@POD`.
  private func program(_ pid: Int) -> String {
    let words: [Substring] = (world.process(pid)?.line ?? "").split { " \n;|(\"'".contains($0) }
    let clients: [Substring] = [
      "kubectl", "k", "helm", "kubeadm", "minikube", "gcloud", "etcdctl", "curl",
    ]
    let name: Substring = words.first(where: clients.contains) ?? words.first ?? "a script"
    guard case .container(let node, let uid, _)? = world.process(pid)?.context.place, !uid.isEmpty
    else { return name == "k" ? "kubectl" : String(name) }
    return "\(name)@\(world.kubelets[node]?.worker(uid)?.pod.name ?? "pod")"
  }

  /// Returns a change if the event delivers the API server's rejection of a typed command's
  /// request.
  private func rejection(in entry: JournalEntry) -> [VisibleChange] {
    guard case .response(let response, .process(let pid), _) = entry.signal.body,
      let failure = response.failure, [401, 403, 422, 429].contains(failure.code),
      case .request(let request, _)? = entry.cause.flatMap({ world.journal[$0] })?.signal.body,
      request.path.isEmpty
    else { return [] }
    let client: String = program(pid)
    let message: String = failure.message.oneLine
    return [
      VisibleChange(
        .rejected, Text(name: "kube-apiserver"),
        Text("rejects a request from \(client): \(message)", "拒绝了 \(client) 的请求：\(message)"),
        .object(kind: request.kind, ObjectKey(request.namespace, request.name)))
    ]
  }

  /// The nodes whose kube-proxy was not running when an event happened.
  func stoppedProxies(at entry: JournalEntry) -> [String] {
    let number: Int = world.journal.number(of: entry.id) ?? 0
    var stopped: [String] = []
    for item in world.journal.occurrences where item.eventCount <= number {
      switch item.occurrence {
      case .proxy(let host, let isRunning), .service("kube-proxy", let host, let isRunning, _):
        stopped.removeAll { $0 == host }
        if !isRunning { stopped.append(host) }
      default: continue
      }
    }
    return stopped
  }
}

extension String {
  /// The message on one line of at most 150 characters, without a final period.
  package var oneLine: String {
    let line: String = split(whereSeparator: \.isNewline).joined(separator: " ")
    guard line.count > 150 else { return line.hasSuffix(".") ? String(line.dropLast()) : line }
    let start: Substring = line.prefix(149)
    return (start.lastIndex(of: " ").map { start[...$0] } ?? start) + "…"
  }
}
