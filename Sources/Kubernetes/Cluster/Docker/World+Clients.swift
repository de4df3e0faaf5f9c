import Files
import Machines

extension World {
  /// Creates a `System` in which `why` can read a container's source files again. The files in
  /// `disk` replace the real disk.
  package func system(rereading sources: DockerSources, disk: [String: FileNode.Content]) -> System
  {
    var context = ProcessContext()
    context.place = sources.place
    var system = System(Process(line: "", context: context), self)
    system.session = ShellSession(environment: sources.shell, folder: sources.folder)
    system.diskCopy = disk
    return system
  }
}

extension DockerSources {
  /// Records where the Docker client ran, with its working directory and environment.
  package mutating func describe(client system: System) {
    place = system.context.place
    folder = system.session.folder
    shell = system.session.environment
  }
}

extension System {
  /// The name that a container failed to resolve in its last request.
  package mutating func unresolvedName(at place: Place) -> String? {
    let world = world
    let answer = tape.perform(at: {
      let stages = world.lastRequest { $0.place == place }?.stages
      return .text(stages?.failure != nil && stages?.address == nil ? stages?.name : nil)
    })
    if case .text(let name) = answer { return name }
    return nil
  }

  /// True if a registry answers a pull by asking for a login.
  package func deniesPull(of reference: String) -> Bool {
    !world.registry.hasRepository(reference) && !DockerEngine.isInLocalRegistry(reference)
  }

  /// The last failure reason given by the main process of a container that has just exited.
  package func statedReason(at place: Place) -> Reason? {
    world.processes.suffix(200).last { $0.context.place == place && $0.role == .container }?.reasons
      .last
  }
}
