import Machines
import Resources
import Simulation
import Wire

/// A kubelet's check that is under way.
struct RunningProbe: Hashable, Sendable {
  let node: String
  let pod: String
  let container: String
  let kind: ProbeKind
  let since: Instant
}

// A probe is one message while nobody watches the wire and nobody has changed it, and frames otherwise. Both come to the same
// verdict, log line and next date, so that watching changes nothing (`ProbeTests`).
extension World {
  /// The address that a container sees probes come from: its bridge's, or else its node's.
  private func probeSource(for place: ProcessContext.Place) -> String? {
    guard case .container(let node, let uid, _) = place, let kubelet = kubelets[node],
      let pod = kubelet.worker(uid)?.pod
    else { return nil }
    let isBridged = !pod.spec.hostNetwork && routedDevice(of: pod) == nil
    return isBridged ? "\(IPv4Address(kubelet.podNetwork + 1))" : kubelet.address
  }

  /// Sends the network probe that a kubelet's timer stands for; false for any other timer.
  mutating func startsProbe(_ wake: Wake, on node: String, cause: EventID) -> Bool {
    guard case .runtime(let pod, let container, .probe(let kind)) = wake,
      let check = kubelets[node]?.networkCheck(pod, container, kind, at: now)
    else { return false }
    let probe = RunningProbe(node: node, pod: pod, container: container, kind: kind, since: now)
    if startFrameProbe(check, probe, cause: cause) { return true }
    let place = ProcessContext.Place.container(node: node, pod: pod, name: container)
    let patience = Int64(check.seconds) * 1_000_000
    let isLate =
      check.path != nil && faults.impairsAny
      && (faults.isHung(.container(place)) || faults.delay(of: .container(place)) >= patience)
    let failure = isLate ? check.failurePrefix + KubeletProbe.late : failure(of: check, at: place)
    report(probe, failure == nil ? 0 : 1, failure ?? "", after: isLate ? patience : 0, cause: cause)
    return true
  }

  /// Gives a kubelet the verdict of a probe. One that is back within two milliseconds counts at their end, so that the time
  /// of frames on their way cannot change the order of verdicts.
  private mutating func report(
    _ probe: RunningProbe, _ status: Int32, _ text: String, after delay: Int64 = 0, cause: EventID?
  ) {
    let earliest = probe.since.microseconds + 2_000 + (probe.kind == .liveness ? 1 : 0)
    let state = kubelets[probe.node]?.worker(probe.pod)?[container: probe.container]?.probes[
      probe.kind]
    schedule(
      .wake(
        .kubelet(probe.node),
        .runtime(pod: probe.pod, container: probe.container, .probed(probe.kind, status, text))),
      afterMicroseconds: max(delay, earliest - now.microseconds), cause: cause,
      background: probe.kind != .startup && state?.hasAnswered == true)
  }

  /// The failure message of a check; nil when it passes (`pkg/probe/http`, `pkg/probe/tcp`).
  private mutating func failure(of check: NetworkCheck, at place: ProcessContext.Place) -> String? {
    let target = "\(check.address):\(check.port ?? 0)"
    let refusal = "dial tcp \(target): connect: connection refused"
    let port = check.port.flatMap { UInt16(exactly: $0) } ?? 0
    guard let path = check.path else {
      return listens(on: port, check.address, from: place) ? nil : refusal
    }
    let request =
      "GET \(path) HTTP/1.1\r\nHost: \(target)\r\nUser-Agent: kube-probe/1.32\r\nAccept: */*\r\n"
      + "Connection: close\r\n\r\n"
    let prefix = check.failurePrefix
    if controlPlane != nil, let ailment = ailment(ofPartAt: place) { return ailment(prefix) }
    let found = converse(
      check.address, port, Array(request.utf8), from: place, peer: probeSource(for: place),
      isSecure: check.isSecure)
    guard let answer = found else { return prefix + refusal }
    if answer.isEmpty { return prefix + "EOF" }
    let words = String(decoding: answer.prefix(64), as: UTF8.self).split(separator: " ")
    let status = words.count > 1 ? Int(words[1]) ?? 0 : 0
    return (200..<400).contains(status) ? nil : "HTTP probe failed with statuscode: \(status)"
  }

  /// The probe failure of a control plane component that hangs or lacks the store it needs; nil when it is healthy.
  private func ailment(ofPartAt place: ProcessContext.Place) -> ((String) -> String)? {
    guard let plane = controlPlane, case .container(let node, let pod, _) = place,
      let part = plane.parts.first(where: { $0.pod == pod && $0.node == node })
    else { return nil }
    if faults.isHung(part.component) {
      return { $0 + KubeletProbe.late }
    }
    let store = plane.parts.first { $0.node == node && $0.container == "etcd" }
    if part.container == "kube-apiserver", part.isUp, !hasStore || store?.isUp == false {
      return { _ in "HTTP probe failed with statuscode: 500" }
    }
    return nil
  }

  /// Sends what a hook asks; any answer will do.
  mutating func runHook(
    _ check: NetworkCheck, _ kind: HookKind, at place: ProcessContext.Place, cause: EventID
  ) {
    guard case .container(let node, let pod, let name) = place else { return }
    let failure = failure(of: check, at: place)
    let isAnswered = failure?.hasPrefix("HTTP probe failed") ?? true
    schedule(
      .wake(
        .kubelet(node), .runtime(pod: pod, container: name, .hooked(kind, isAnswered ? 0 : 1))),
      afterMicroseconds: 5_000, cause: cause)
  }

  /// True when probes are sent as frames. `startFrameProbe` must not hold the network itself: changing it would then
  /// copy it.
  private var showsProbes: Bool {
    guard let network else { return false }
    return network.isObserved || network.fabric.changeDigest != 0 || network.fabric.hasTaps
  }

  /// Sends a due probe as frames; false where it stays a message.
  private mutating func startFrameProbe(
    _ check: NetworkCheck, _ probe: RunningProbe, cause: EventID
  ) -> Bool {
    guard showsProbes, !check.isSecure, let port = check.port,
      let space = network?.fabric.namespace(named: probe.node)
    else { return false }
    var words = ["kubelet", check.address, "\(port)", "\(Int64(check.seconds) * 1_000_000)"]
    if let path = check.path { words.append(path) }
    let id = change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.start(KubeletProbe.tool, arguments: words, in: space) }
    }
    guard let number = id?.number else { return false }
    network?.probes[number] = probe
    finishFrameProbe(number, cause: cause)
    return true
  }

  /// A check has ended: its kubelet takes in what came of it.
  mutating func finishFrameProbe(_ number: Int, cause: EventID?) {
    guard let probe = network?.probes[number], let process = network?.fabric.processes[number],
      let status = process.exitStatus
    else { return }
    network?.probes[number] = nil
    network?.fabric.reap(process.id)
    report(probe, status, process.output.everything, cause: cause)
  }
}
