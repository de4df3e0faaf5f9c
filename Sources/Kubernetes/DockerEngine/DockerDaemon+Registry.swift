import Files
import Resources
import Simulation

// Registries that run in containers. `localhost:5000/name` refers to the container that publishes
// that port.
extension DockerDaemon {
  private static func localPort(of reference: String) -> UInt16? {
    let parts = ImageName(reference).repository.prefix { $0 != "/" }.split(separator: ":")
    guard parts.count == 2, parts[0] == "localhost" || parts[0] == "127.0.0.1" else { return nil }
    return UInt16(parts[1])
  }

  /// Returns the error for a push or pull if nothing listens on the local registry's port.
  static func registryProblem(
    _ request: DockerRequest, on host: String, _ env: some DockerEnvironment
  ) -> DockerResponse? {
    let name: String
    switch request {
    case .pull(let reference), .push(let reference), .build(.resolve(let reference)):
      name = reference
    default: return nil
    }
    guard let port = Self.localPort(of: name),
      DockerNetworking.backend(host: host, port: port, turn: 0, env) == nil
    else { return nil }
    return .failure(
      500,
      "Get \"http://localhost:\(port)/v2/\": dial tcp 127.0.0.1:\(port): connect: connection refused"
    )
  }

  /// Writes a pushed image's tag into the files of the registry's container.
  static func store(
    _ image: DockerImage, as reference: String, on host: String, _ env: inout some DockerEnvironment
  ) {
    guard let port = Self.localPort(of: reference),
      case .container(let machine, _, let id)? =
        DockerNetworking.backend(host: host, port: port, turn: 0, env)?.place,
      let engine = env.docker.engine(on: machine), let index = engine.container(id)
    else { return }
    let name = ImageName(reference)
    let path = name.repository.drop { $0 != "/" }.dropFirst()
    let root = "/var/lib/registry"
    let file =
      "/docker/registry/v2/repositories/\(path)/_manifests/tags/\(name.tag)/current/link"
    let mount = engine.containers[index].mounts.first { $0.target == root && $0.kind != .tmpfs }
    let node = FileEntry.node(FileNode(.text(image.manifestDigest)))
    if let mount {
      let folder =
        mount.kind == .bind ? mount.source : DockerVolume(name: mount.source).mountpoint
      env.files[DiskName.machine(machine), folder + file] = node
    } else {
      env.files[DiskName.layer(Place(container: id, on: machine)), root + file] = node
    }
  }
}
