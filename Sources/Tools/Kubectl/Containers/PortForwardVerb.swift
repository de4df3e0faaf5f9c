import Cluster
import Flags
import Machines
import Resources
import Simulation
import Tree

import struct Wire.IPv4Address

/// `kubectl port-forward`, which forwards local ports to a pod (`kubectl/pkg/cmd/portforward`).
struct PortForwardVerb: Verb {
  let path = ["port-forward"]
  let flags = [
    FlagSpec("address", nil, .stringList, default: "localhost"), FlagSpec.podRunningTimeout,
  ]

  /// A local port, or zero for any free port, and the pod's port.
  private struct PortMapping {
    let local: UInt16
    let remote: UInt16
  }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = flags.positional
    guard arguments.count >= 2 else {
      throw usageError("TYPE/NAME and list of ports are required for port-forward")
    }
    if flags.duration("pod-running-timeout").nanoseconds <= 0 {
      throw kubectl.fail("--pod-running-timeout must be higher than zero")
    }
    guard let pod = try kubectl.pods(named: arguments[0], all: false, verb: "attach").first else {
      throw kubectl.fail("timed out waiting for the condition")
    }
    let service = try service(arguments[0], &kubectl)
    var pairs: [PortMapping] = []
    for argument in arguments.dropFirst() {
      let numbered = try numbered(argument, pod, service, kubectl)
      pairs.append(try pair(numbered, kubectl))
    }
    let phase = pod.text("status", "phase")
    // If the command fails from here on, `why` examines the pod and its node.
    kubectl.explain(needs: pod)
    guard phase == "Running" else {
      throw kubectl.fail(
        "unable to forward port because pod is not running. Current status=\(phase)")
    }
    try kubectl.connect(to: pod, "portforward")
    if let problem = kubectl.system.kubeletProblem(of: pod.text("spec", "nodeName")) {
      throw kubectl.fail("error upgrading connection: error dialing backend: " + problem)
    }
    return try forward(pairs, to: pod, flags.list("address"), &kubectl)
  }

  /// Fetches the Service that the argument names, if any. Its ports map to its target ports.
  private func service(_ argument: String, _ kubectl: inout KubectlSession) throws(Halt) -> Value? {
    let parts = argument.split(separator: "/").map(String.init)
    guard parts.count == 2, try kubectl.kind(named: parts[0]) == Catalog.services else {
      return nil
    }
    return try kubectl.requireSuccess(
      Request(.get, Catalog.services, namespace: kubectl.namespace, name: parts[1])
    ).tree
  }

  // MARK: Ports

  /// Rewrites `[LOCAL:]REMOTE` so that the remote part is a numeric container port.
  private func numbered(
    _ argument: String, _ pod: Value, _ service: Value?, _ kubectl: KubectlSession
  ) throws(Halt) -> String {
    let parts = argument.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    let remote = parts.count == 2 ? parts[1] : parts[0]
    var local = parts[0]
    var port: Int64
    if let service {
      if let number = Int64(remote) {
        port = number
      } else {
        guard
          let named = service.items("spec", "ports").first(where: { $0.text("name") == remote })
        else {
          throw kubectl.fail("Service '\(service.name)' does not have a named port '\(remote)'")
        }
        port = named.int("port")
        if local == remote { local = String(port) }
      }
      port = try target(of: port, service, pod, kubectl)
    } else {
      if let number = Int64(remote) {
        port = number
      } else {
        port = try number(ofPort: remote, pod, kubectl)
      }
      if local == remote { return String(port) }
    }
    try rejectUDP(port, named: remote, pod, kubectl)
    return local == String(port) ? local : "\(local):\(port)"
  }

  /// Resolves a Service port to its container port.
  private func target(
    of port: Int64, _ service: Value, _ pod: Value, _ kubectl: KubectlSession
  ) throws(Halt) -> Int64 {
    guard let found = service.items("spec", "ports").first(where: { $0.int("port") == port })
    else {
      throw kubectl.fail("Service \(service.name) does not have a service port \(port)")
    }
    if service.text("spec", "clusterIP") == "None" { return port }
    guard let target = found.at("targetPort") else { return port }
    if let name = target.string { return try number(ofPort: name, pod, kubectl) }
    return target.int ?? port
  }

  private func number(
    ofPort name: String, _ pod: Value, _ kubectl: KubectlSession
  ) throws(Halt) -> Int64 {
    let ports = pod.items("spec", "containers").flatMap { $0.items("ports") }
    guard let port = ports.first(where: { $0.text("name") == name }) else {
      throw kubectl.fail("Pod '\(pod.name)' does not have a named port '\(name)'")
    }
    return port.int("containerPort")
  }

  private func rejectUDP(
    _ port: Int64, named name: String, _ pod: Value, _ kubectl: KubectlSession
  ) throws(Halt) {
    let same = pod.items("spec", "containers").flatMap { $0.items("ports") }
      .filter { $0.int("containerPort") == port }
    if !same.isEmpty, same.allSatisfy({ $0.text("protocol") == "UDP" }) {
      throw kubectl.fail("UDP protocol is not supported for \(name)")
    }
  }

  private func pair(_ argument: String, _ kubectl: KubectlSession) throws(Halt) -> PortMapping {
    let parts = argument.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard parts.count <= 2 else { throw kubectl.fail("invalid port format '\(argument)'") }
    func number(_ text: String, _ side: String) throws(Halt) -> UInt16 {
      if let port = UInt16(text) { return port }
      let isNumber = !text.isEmpty && text.utf8.allSatisfy { (48...57).contains($0) }
      throw kubectl.fail(
        "error parsing \(side) port '\(text)': strconv.ParseUint: parsing \(goQuoted(text)): \(isNumber ? "value out of range" : "invalid syntax")"
      )
    }
    let local = try number(parts[0].isEmpty ? "0" : parts[0], "local")
    let remote = try number(parts.count == 2 ? parts[1] : parts[0], "remote")
    if remote == 0 { throw kubectl.fail("remote port must be > 0") }
    return PortMapping(local: local, remote: remote)
  }

  // MARK: Connections

  /// Runs `PortForwarding.tool`, a separate simulated program that listens and relays connections.
  /// If a connection fails, its exit code encodes which listener failed and whether the pod is
  /// gone, and this prints kubectl's error for that.
  private func forward(
    _ pairs: [PortMapping], to pod: Value, _ addresses: [String], _ kubectl: inout KubectlSession
  ) throws(Halt) -> Int32 {
    var listeners: [String] = []
    var forwarded: [PortMapping] = []
    for pair in pairs {
      for address in addresses {
        guard address == "localhost" || IPv4Address(parsing: address) != nil else {
          throw kubectl.fail("\(address) is not a valid IP")
        }
        listeners.append("\(address):\(pair.local):\(pair.remote)")
        forwarded.append(pair)
      }
    }
    let name = "\(pod.text("metadata", "namespace"))/\(pod.name)"
    let node = pod.text("spec", "nodeName")
    let sandbox =
      kubectl.system.runtimeListing(of: node).sandboxes.first { $0.uid == pod.runtimeUID }?.id ?? ""
    // The tool takes the user ID, the pod, and `ADDRESS:LOCAL:REMOTE` for each listener.
    let status = try kubectl.system.runTool(
      [PortForwarding.tool.name, kubectl.system.context.place == .workstation ? "1000" : "0", name]
        + listeners, input: [])
    guard let status, let (index, isPodGone) = PortForwarding.failure(of: status),
      forwarded.indices.contains(index)
    else { return status ?? 1 }
    let pair = forwarded[index]
    let reason =
      isPodGone
      ? "failed to find sandbox \(goQuoted(sandbox)) in store: not found"
      : "failed to execute portforward in network namespace \(goQuoted(networkNamespacePath(of: pod))): failed to connect to localhost:\(pair.remote) inside namespace \(goQuoted(sandbox)), IPv4: dial tcp4 127.0.0.1:\(pair.remote): connect: connection refused IPv6 dial tcp6: address localhost: no suitable address found "
    let message =
      "an error occurred forwarding \(pair.local) -> \(pair.remote): error forwarding port \(pair.remote) to pod \(sandbox), uid : \(reason)"
    kubectl.warn(
      "E\(kubectl.logStamp())       1 portforward.go:424] \"Unhandled Error\" err=\(goQuoted(message))"
    )
    throw kubectl.fail("lost connection to pod")
  }

  /// Returns the path of the pod's network namespace on its node, or `host`.
  private func networkNamespacePath(of pod: Value) -> String {
    pod.bool("spec", "hostNetwork")
      ? "host" : "/var/run/netns/cni-" + pod.text("metadata", "uid")
  }
}
