import Machines
import Servers
import Simulation
import TLS
import Wire

/// A port on which a systemd service listens while it runs.
struct UnitPort: Hashable, Sendable {
  enum Role: Hashable, Sendable { case ssh, kubeletHealth, proxyMetrics, kubelet }

  let role: Role
  let local: SocketAddress

  static let ssh = UnitPort(role: .ssh, local: SocketAddress(.any, 22))
  static let proxyMetrics = UnitPort(role: .proxyMetrics, local: SocketAddress(.loopback, 10249))

  static func kubelet(_ settings: KubeletSettings) -> [UnitPort] {
    [
      UnitPort(role: .kubeletHealth, local: settings.healthServer),
      UnitPort(role: .kubelet, local: settings.server),
    ].filter { $0.local.port != 0 }
  }
}

// The services' responses.
extension UnitPort {
  struct Reply: Sendable {
    var bytes: [UInt8]
    var closes: Bool = true
    var session: SecureSession?
  }

  static var sshReply: Reply {
    Reply(bytes: Array("SSH-2.0-OpenSSH_9.2p1\r\nInvalid SSH identification string.\r\n".utf8))
  }

  static func healthReply(to request: ServiceRequest) -> Reply {
    Reply(bytes: (request.path == "/healthz" ? HTTPResponse(200, "ok") : .goNotFound).bytes())
  }

  static func kubeletGreeting(on host: String) -> TLSHandshakeReply {
    ClusterCertificates.kubeletServer(host).map { .identity($0) } ?? .open
  }

  /// Nil while the request is incomplete.
  static func kubeletReply(to opened: TLSTermination.Opened) -> Reply? {
    switch opened {
    case .incomplete: return nil
    case .reply(let bytes, let session, let closes):
      return Reply(bytes: bytes, closes: closes, session: session)
    case .request(_, nil, _): return Reply(bytes: HTTPResponse.goPlainToSecure)
    case .request(_, var session?, let handshakeBytes):
      // Anonymous requests are disabled, and the simulation accepts no client but the API server.
      var refusal = HTTPResponse(401, "Unauthorized")
      refusal.headers.add("Content-Length", String(refusal.body.count))
      let sealed = session.seal(refusal.bytes())
      return Reply(bytes: handshakeBytes + sealed, closes: false, session: session)
    }
  }
}

extension ServiceRequest {
  /// The path of an HTTP request.
  var path: Substring? {
    let line = request.bytes.prefix { $0 != 13 && $0 != 10 }
    return String(decoding: line, as: UTF8.self).split(separator: " ").dropFirst().first
  }
}

// The built-in responses of Go's net/http.
extension HTTPResponse {
  static let goNotFound = HTTPResponse(404, "404 page not found\n")
  static let goPlainToSecure = Array(
    "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n".utf8)
}
