import Resources
import Simulation

/// A kubelet's instruction to the runtime about a container's files and log.
enum ContainerChange: Sendable {
  /// A new run: an empty layer over the image, and a log of its own.
  case renew(ProcessContext.Place, hasHostFolders: Bool)
  /// The server that the container is made for starts; with its image where it is like all others of that.
  case serve(ProcessContext.Place, commonImage: String?)
  /// The container ends: every program in it does.
  case end(ProcessContext.Place)
  /// The pod is gone with everything in it.
  case removePod(uid: String, containers: [ProcessContext.Place])
}

extension World {
  mutating func make(_ change: ContainerChange, cause: EventID) {
    switch change {
    case .renew(let place, let hasHostFolders):
      if !files.isEmpty { files.remove(Self.layerDisk(place)) }
      servers[place] = nil
      if !files.isEmpty, case .container(let node, let uid, let name) = place {
        files.remove(Self.podFolder(uid) + "/containers/" + name, of: Self.hostDisk(node))
      }
      // The container's shell session is built on demand, when a shell starts (`freshSession`).
      sessions[place] = nil
      if containerLogs.contains(place) { containerLogs[place]?.rotate() }
      if hasHostFolders { makeHostFolders(for: place) }
    case .serve(let place, let image):
      // The first container of the image has done the work for all.
      if let image, commonServers[image]?.isShared == true { return }
      if beginController(at: place, cause: cause) { startServer(at: place, cause: cause) }
    case .end(let place):
      // Its log stays, whoever runs there next.
      if container(at: place)?.worker.isStopping == false { keepLog(at: place) }
      endAll(in: place)
    case .removePod(let uid, let places):
      for place in places {
        endAll(in: place)
        if !files.isEmpty { files.remove(Self.layerDisk(place)) }
        containerLogs[place] = nil
        sessions[place] = nil
      }
      if !files.isEmpty, case .container(let node, _, _)? = places.first {
        files.remove(Self.podFolder(uid), of: Self.hostDisk(node))
      }
    }
  }

  /// Ends whatever runs in a container, and what it did for the cluster.
  private mutating func endAll(in place: ProcessContext.Place) {
    endFaults(at: place)
    servers[place] = nil
    if !processorShares.isEmpty { processorShares[place] = nil }
    if !provisioners.isEmpty { provisioners.removeAll { $0.place == place } }
    endController(at: place)
    removePrograms(in: place)
  }
}
