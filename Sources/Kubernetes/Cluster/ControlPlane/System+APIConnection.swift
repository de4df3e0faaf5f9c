import Machines
import Resources
import Simulation
import Store
import Wire

/// The result of a client's attempt to connect to the address in its kubeconfig.
package enum APIConnection: Sendable {
  case apiServer
  case otherServer
  /// With the error of Go's `net.Dial`.
  case failed(String)
}

extension System {
  /// Connects from the program's network namespace. A machine's usual route to the API server is
  /// not simulated with frames, because `World.isCutOff` already covers its failures.
  package mutating func connect(
    toAPIServer host: String, _ port: UInt16, timeout: Milliseconds
  ) throws(Halt) -> APIConnection {
    let place: ProcessContext.Place = context.network ?? context.place
    if holds({ $0.isUsualRoute(to: host, port, from: place) }) { return .apiServer }
    beginCapture()
    let status: Int32?
    do throws(Halt) {
      status = try runTool(
        [Dialer.tool.name, host, "\(port)", "\(timeout.count * 1000)"], input: [])
    } catch {
      if case .exit = error { _ = endCapture() }
      throw error
    }
    let text = String(endCapture().text.prefix { $0 != "\n" })
    guard let status else {
      return .failed("dial tcp \(host):\(port): connect: connection refused")
    }
    guard status == 0 else { return .failed(text) }
    return holds({ $0.isAPIServer(text, port) }) ? .apiServer : .otherServer
  }

  /// True when `KUBECONFIG` is unset or has the value that was exported at this machine's prompt.
  package mutating func inheritsKubeconfigVariable() -> Bool {
    guard let value = session.environment["KUBECONFIG"] else { return true }
    let place: ProcessContext.Place = context.place
    return holds { $0.session(at: place).environment["KUBECONFIG"] == value }
  }

  /// Evaluates a condition on the world, and records the result on the tape for later replays.
  mutating func holds(_ condition: (World) -> Bool) -> Bool {
    let shared: Shared<World> = sharedWorld
    guard case .flag(let flag) = tape.perform(at: { .flag(condition(shared.wrappedValue)) }) else {
      return false
    }
    return flag
  }
}

extension World {
  /// The address of an external API server, which is the endpoint of the `kubernetes` Service.
  static let remoteServerAddress = IPv4Address(192, 168, 49, 2)

  /// Adds an external API server, or the load balancer of several API servers, to the network.
  func addRemoteAPIServer(to fabric: inout Fabric) {
    let address: IPv4Address? =
      controlPlane == nil
      ? Self.remoteServerAddress
      : installation.wrappedValue.loadBalancer.flatMap { IPv4Address(parsing: $0) }
    guard let address, let router = fabric.machine(named: Place.outsideName) else { return }
    fabric.addRemoteServer(
      SocketService(answeredOutside: "kube-apiserver"), at: address,
      Self.serverPort, behind: router)
  }

  fileprivate func isUsualRoute(
    to host: String, _ port: UInt16, from place: ProcessContext.Place
  ) -> Bool {
    let isLoopback: Bool = host == "127.0.0.1" || host == "localhost"
    let hasLocalPort: Bool
    switch place {
    case .workstation: hasLocalPort = true
    case .host(let name): hasLocalPort = controlPlane?.nodes.contains(name) ?? true
    case .container:
      // Only a Docker container with `--network host` shares its machine's route.
      guard let spec = runtime.standaloneContainer(at: place)?.spec, spec.network.isEmpty else {
        return false
      }
      return isUsualRoute(to: host, port, from: Place(machine: spec.machine))
    }
    guard
      port == Self.serverPort
        || port == Self.minikubePort && installation.wrappedValue.minikube != nil
    else { return false }
    return isLoopback ? hasLocalPort : isControlPlane(host)
  }

  /// True when a kubeconfig's `server` leads to an API server.
  func isServerURL(_ url: String) -> Bool {
    let host = String(url.trimmingPrefix("https://").prefix { $0 != ":" })
    return url == "https://\(host):\(Self.serverPort)" && isControlPlane(host)
  }

  private func isControlPlane(_ host: String) -> Bool {
    guard let controlPlane else { return host == "\(Self.remoteServerAddress)" }
    return host == installation.wrappedValue.loadBalancer
      || controlPlane.nodes.contains { $0 == host || kubelets[$0]?.address == host }
  }

  /// True when a connection that was accepted at this address leads to the API server.
  fileprivate func isAPIServer(_ address: String, _ port: UInt16) -> Bool {
    if address == api.services.serverAddress { return port == 443 }
    return port == Self.serverPort && (address == "127.0.0.1" || isControlPlane(address))
  }
}
