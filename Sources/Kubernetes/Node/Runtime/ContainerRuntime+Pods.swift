extension ContainerRuntime {
  /// The servers that run in a container.
  package func servers(at place: ProcessContext.Place, _ kubelets: Kubelets) -> [RunningServer] {
    if let individual = servers[place] { return individual }
    guard let image = serverImage(at: place, kubelets), let server = sharedServers[image]?.server
    else {
      return []
    }
    return [server]
  }

  /// Returns the image of a running container whose main program is a server, or nil. This avoids
  /// building a whole `RuntimeContainer`, because it runs for every container of a node after each
  /// change to the node's pods.
  private func serverImage(at place: ProcessContext.Place, _ kubelets: Kubelets) -> String? {
    if let container = standaloneContainer(at: place) {
      return container.isServer && container.isRunning ? container.spec.imageName : nil
    }
    guard case .container(let node, let pod, let name) = place,
      let worker = kubelets.worker(pod, on: node), let spot = worker.spot(of: name),
      worker[spot].isServer, worker[spot].hasProcesses
    else { return nil }
    return worker.spec(of: spot).image
  }
}
