/// The process of a volume provisioner. It serves no requests, and the provisioning is simulated
/// elsewhere.
package struct StorageProvisioner: Server {
  package static var servesCluster: Bool { true }
  package var memory: Int64 { 9 << 20 }

  package init(_ host: inout ServerHost) throws(ServerHalt) {
    host.print("Provisioner started, waiting for claims", isError: true)
  }

  package mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer { .bytes([], closes: true) }
}
