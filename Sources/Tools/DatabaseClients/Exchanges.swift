import Cluster
import Machines

/// A single round trip to a server: connect, send all the request bytes, and read the whole
/// response.
enum Exchanges {
  enum Outcome {
    case bytes([UInt8])
    case failure(Failure)
  }

  /// The raw value is the C library's message.
  enum Failure: String {
    case unknownName = "Name or service not known"
    case refused = "Connection refused"
    case unreachable = "Network is unreachable"
    case timedOut = "Connection timed out"
  }

  /// Fails with "not found" in a container whose image lacks the server, because a client ships
  /// with its server. Machines have every client.
  static func requireInstalled(_ server: String, for name: String, _ system: inout System)
    throws(Halt)
  {
    guard case .container = system.context.place, !system.hasServer(server) else { return }
    throw .exit(127, "sh: \(name): not found")
  }

  /// Sends bytes through the simulated network, with the internal `exchange` tool.
  static func send(
    _ host: String, _ port: String, _ bytes: [UInt8], _ system: inout System,
    isReadinessCheck: Bool = false, isUnixSocket: Bool = false
  ) throws(Halt) -> Outcome {
    system.beginCapture()
    let status = try system.runTool(
      ["exchange", host, port] + (isUnixSocket ? [Exchange.unixSocket] : [])
        + (isReadinessCheck ? [Exchange.readinessCheck] : []),
      input: bytes)
    let output = system.endCapture()
    switch status {
    case 0?: return .bytes(output)
    case Exchange.unknownName?: return .failure(.unknownName)
    case Exchange.refused?: return .failure(.refused)
    case nil: return .failure(.unreachable)
    default: return .failure(.timedOut)
    }
  }
}
