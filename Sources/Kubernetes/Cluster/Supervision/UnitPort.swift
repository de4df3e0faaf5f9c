import Machines
import Servers
import Simulation
import TLS
import Wire

/// A port on which a service of a machine listens while it runs.
enum UnitPort: UInt16, Sendable {
  case ssh = 22
  case kubeletHealth = 10248
  case proxyMetrics = 10249
  case kubelet = 10250

  var number: UInt16 { rawValue }
  var address: IPv4Address { self == .kubeletHealth || self == .proxyMetrics ? .loopback : .any }
}

extension ServiceQuestion {
  /// The path of an HTTP request.
  var path: Substring? {
    let line = request.bytes.prefix { $0 != 13 && $0 != 10 }
    return String(decoding: line, as: UTF8.self).split(separator: " ").dropFirst().first
  }
}

// The answers that Go's net/http gives by itself.
extension HTTPResponse {
  static let goNotFound = HTTPResponse(404, "404 page not found\n")
  static let goPlainToSecure = Array(
    "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n".utf8)
}
