/// The client connection on which a request arrived.
package struct NginxConnection: Hashable, Sendable {
  package var client: String
  package var clientPort: Int
  /// The local address that the client connected to.
  package var address: String
  package var port: Int
  package var isSecure: Bool
  /// The server name from the TLS handshake (SNI).
  package var serverName: String
  /// The TLS version, such as `TLSv1.3`; empty without TLS.
  package var version = ""
  /// The number of requests on this connection, including the current one.
  package var requests = 1
  /// The connection's serial number (`$connection`).
  package var number = 1

  package init(
    client: String = "127.0.0.1", clientPort: Int = 40_000, address: String = "127.0.0.1",
    port: Int = 80, isSecure: Bool = false, serverName: String = ""
  ) {
    self.client = client
    self.clientPort = clientPort
    self.address = address
    self.port = port
    self.isSecure = isSecure
    self.serverName = serverName
  }
}
