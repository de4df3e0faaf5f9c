import Simulation
import Store

extension World: InstallerEnvironment {
  mutating func install(_ change: InstallationChange, cause: EventID) {
    Installer.apply(change, cause: cause, &self)
  }

  mutating func provisionLastNode(of setup: WorldSetup, cause: EventID) {
    let before: Int = api.store.history.endIndex
    createNode(setup, setup.nodes.count - 1)
    wireNewNode(cause: cause)
    announceNodes(since: before, cause: cause)
  }

  mutating func announceNodes(since index: Int, cause: EventID) {
    if network != nil { recordLeases(since: index) }
    announce(since: index, cause: cause, background: false)
  }

  mutating func bootstrapEtcd(on host: String, cause: EventID) {
    EtcdCluster.bootstrap(on: host, cause: cause, &self)
  }

  mutating func resetCluster(cause: EventID) {
    createCloudManager(for: Cloud(isGKE: true))
    network?.areBalancersStale = true
    EtcdDataDirectory.emptyStore(cause: cause, &self)
  }
}
