import Servers
import Simulation

// Routes events to etcd, and its effects to the rest of the world.
extension World: EtcdEnvironment {
  mutating func askStore(_ query: StoreQuery, for pid: Int, cause: EventID) {
    EtcdServer.receive(query, for: pid, cause: cause, &self)
  }

  mutating func storeReply(to query: StoreQuery, cause: EventID) -> StoreReply {
    EtcdServer.reply(to: query, cause: cause, &self)
  }

  mutating func notifyStoreWatchers(cause: EventID) {
    EtcdServer.notifyWatchers(cause: cause, &self)
  }

  mutating func setMember(_ index: Int, up isUp: Bool, cause: EventID?) {
    let node: String? = controlPlane?.part(.etcd(index))?.node
    let isIsolated: Bool = controlPlane?.isolated.contains { $0 == node } ?? false
    EtcdCluster.setMember(index, up: isUp && !isIsolated, cause: cause, &self)
  }

  mutating func electLeader(cause: EventID) { EtcdCluster.electLeader(cause: cause, &self) }

  mutating func openDataFolder(cause: EventID) {
    var path: String? = EtcdDataDirectory.defaultPath
    if let manifest = manifest(of: .etcd(0)) { path = manifest.dataDirectory }
    EtcdDataDirectory.open(path, cause: cause, &self)
  }

  mutating func storeWasRestored(since index: Int) {
    if network != nil { noteServices(since: index) }
  }

  /// Writes each line to its member's container log, or to the journal if etcd runs as a system service.
  mutating func writeEtcdLog(_ lines: [EtcdLog.Line]) {
    for line in lines {
      let member: Component = .etcd(line.member)
      guard let plane = controlPlane else {
        unitLog.appendLine(line.text, unit: member.name, host: Self.host, at: now)
        continue
      }
      guard let part = plane.part(member) else { continue }
      log([ServerHost.LogEntry(text: line.text + "\n", isError: true)], at: plane.place(of: part))
    }
  }
}
