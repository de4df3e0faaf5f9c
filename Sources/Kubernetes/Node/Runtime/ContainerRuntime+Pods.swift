extension ContainerRuntime {
  /// The servers that run in a container.
  package func servers(at place: ProcessContext.Place, _ kubelets: Kubelets) -> [RunningServer] {
    if let own = servers[place] { return own }
    guard let image = serverImage(at: place, kubelets), let server = sharedServers[image]?.server
    else {
      return []
    }
    return [server]
  }

  /// The image of a running container whose own program is a server; nil for any other. The rest of `runtimeContainer`
  /// would be put together in vain: this is asked for every container of a node after each change to its pods.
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
