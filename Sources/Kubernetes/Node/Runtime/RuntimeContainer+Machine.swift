import Files

extension RuntimeContainer {
  /// Represents a machine as a container, so that an interpreter installed on it can run as a
  /// server.
  package init(machine: String, address: String, user: FileUser) {
    self.init(
      machine: machine, image: nil, imageName: "", hostName: machine, address: address, user: user,
      words: [], startedAt: nil, isRunning: true, isServer: false, isCommon: false, hasScript: false
    )
  }
}
