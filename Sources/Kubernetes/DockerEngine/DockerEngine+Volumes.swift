import Resources
import Simulation

extension DockerEngine {
  mutating func handleVolumes(
    _ request: DockerRequest, at now: Instant, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    switch request {
    case .createVolume(let name, let labels):
      if let problem = DockerVolume.problem(ofName: name) { return .failure(400, problem) }
      return .text(makeVolume(name, labels, at: now, &effects))
    case .removeVolume(let name, let force):
      guard let index = volumes.firstIndex(where: { $0.name == name }) else {
        return force ? .done : .failure(404, "get \(name): no such volume")
      }
      let users = containers.filter {
        $0.mounts.contains { $0.kind == .volume && $0.source == name }
      }
      if !users.isEmpty {
        let list = users.map(\.id).joined(separator: ", ")
        return .failure(
          409, "remove \(name): volume is in use - [\(list)]", .inUse("volume", name, by: users[0]))
      }
      effects.append(.removeVolume(volumes.remove(at: index)))
      return .done
    case .pruneVolumes(let rule):
      let unused = volumes.filter { volume in
        (rule.includesNamed || volume.isAnonymous)
          && rule.matches(volume.labels, created: volume.created.unixSeconds)
          && !containers.contains { $0.mounts.contains { $0.source == volume.name } }
      }
      volumes.removeAll { volume in unused.contains { $0.name == volume.name } }
      effects += unused.map { .removeVolume($0) }
      return .volumes(unused)
    default: return .volumes(volumes)
    }
  }

  /// Creates a volume unless it exists, and returns its name. An anonymous volume gets a random
  /// name of 64 hex digits.
  mutating func makeVolume(
    _ name: String, _ labels: StringMap = StringMap(), at now: Instant,
    _ effects: inout [DockerEffect]
  ) -> String {
    if !name.isEmpty, volumes.contains(where: { $0.name == name }) { return name }
    var volume = DockerVolume(name: name.isEmpty ? random.hexadecimal(words: 4) : name)
    volume.labels = labels
    volume.created = now
    volume.isAnonymous = name.isEmpty
    volumes.append(volume)
    effects.append(.makeVolume(volume))
    return volume.name
  }
}
