import Cluster
import Flags
import Resources
import Simulation

// The compose commands that act on existing containers.
extension ComposeRun {
  private var ending: DockerEnding {
    DockerEnding(
      seconds: flags.isKnown("timeout") && flags.isSet("timeout")
        ? Int64(flags.int("timeout")) : nil)
  }

  func down(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let removesVolumes = flags.bool("volumes")
    let orphans = try docker.containers().filter {
      $0.configuration.labels[Self.projectLabel] == project.name
    }
    for container in try containers(&docker).reversed() {
      if container.isRunning { _ = try docker.ask(.stop(container.id, ending)) }
      _ = try docker.ask(.remove(container.id, force: true, volumes: removesVolumes))
      tell("Container \(container.name)", "Removed", &docker)
    }
    for container in orphans where flags.bool("remove-orphans") {
      if case .success = try docker.try(.remove(container.id, force: true, volumes: removesVolumes))
      {
        tell("Container \(container.name)", "Removed", &docker)
      }
    }
    if removesVolumes {
      for volume in project.volumes where !volume.isExternal {
        _ = try docker.try(.removeVolume(volume.name, force: true))
        tell("Volume \(volume.name)", "Removed", &docker)
      }
    }
    if flags.isSet("rmi") {
      for service in project.services where flags.string("rmi") == "all" || service.build != nil {
        if case .success = try docker.try(.removeImage(service.image, force: false)) {
          tell("Image \(FamiliarName.text(service.image))", "Removed", &docker)
        }
      }
    }
    for network in project.usedNetworks where !network.isExternal {
      if case .success = try docker.try(.removeNetwork(network.name)) {
        tell("Network \(network.name)", "Removed", &docker)
      }
    }
    return 0
  }

  func change(_ command: String, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    for container in try containers(&docker, of: flags.positional) {
      let state: String
      switch command {
      case "stop":
        _ = try docker.ask(.stop(container.id, ending))
        state = "Stopped"
      case "start":
        _ = try docker.ask(.start(container.id))
        state = "Started"
      case "kill":
        guard container.isRunning else { continue }
        _ = try docker.ask(.kill(container.id, signal: flags.string("signal")))
        state = "Killed"
      case "pause":
        _ = try docker.ask(.pause(container.id))
        state = "Paused"
      case "unpause":
        _ = try docker.ask(.unpause(container.id))
        state = "Unpaused"
      default:
        _ = try docker.ask(.restart(container.id, ending))
        state = "Started"
      }
      tell("Container \(container.name)", state, &docker)
    }
    return 0
  }

  /// `docker compose rm`: containers that have ended, or all with `--stop`.
  func remove(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let all = try containers(&docker, of: flags.positional)
    for container in all where container.isRunning && flags.bool("stop") {
      _ = try docker.ask(.stop(container.id, DockerEnding()))
      tell("Container \(container.name)", "Stopped", &docker)
    }
    let gone = all.filter { !$0.isRunning || flags.bool("stop") }
    guard !gone.isEmpty else {
      docker.system.printError("No stopped containers")
      return 0
    }
    if !flags.bool("force") {
      let names = gone.map(\.name).joined(separator: ", ")
      guard try docker.confirms("? Going to remove \(names) (y/N) ") else { return 0 }
    }
    for container in gone {
      _ = try docker.ask(.remove(container.id, force: true, volumes: flags.bool("volumes")))
      tell("Container \(container.name)", "Removed", &docker)
    }
    return 0
  }

  /// `docker compose port`: where a port of a service is published.
  func showPort(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard flags.positional.count == 2, let number = UInt16(flags.positional[1]) else {
      throw .failure("requires 2 arg(s), SERVICE and PRIVATE_PORT")
    }
    let name = flags.positional[0]
    guard let container = try containers(&docker, of: [name]).first(where: \.isRunning) else {
      throw .failure("service \"\(name)\" is not running")
    }
    guard let port = container.ports.first(where: { $0.container == number }) else {
      throw .failure("no port \(number)/tcp for container \(container.name)")
    }
    docker.system.print("\(port.address.isEmpty ? "0.0.0.0" : port.address):\(port.host)")
    return 0
  }

  /// `docker compose top`: what runs in each container.
  func showPrograms(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    for container in try containers(&docker, of: flags.positional) where container.isRunning {
      docker.system.print(container.name)
      _ = try DockerTopVerb.show(container, &docker)
      docker.system.print("")
    }
    return 0
  }
}
