import Files
import Hashing
import Resources
import Simulation
import Tree

extension DockerImage {
  /// Creates the image that a Docker host has after it pulls a catalog image. The layers and their
  /// history are synthesized from the image's size and configuration.
  package init(_ image: Image) {
    var configuration = DockerImageConfiguration()
    configuration.user =
      image.user == 0 || !image.userName.isEmpty ? image.userName : String(image.user)
    configuration.exposedPorts = image.ports.filter { $0 > 0 }.map { "\($0)/tcp" }
    configuration.environment =
      ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]
      + image.environment.map { "\($0.key)=\($0.value)" }
    configuration.entrypoint = image.entrypoint
    configuration.command = image.command
    configuration.volumes = image.volumes
    configuration.workingDirectory = image.workingDirectory == "/" ? "" : image.workingDirectory
    let built = FileNode.buildTime
    var layers: [DockerLayer] = []
    func add(_ instruction: String, _ size: Int64, files: FileTree = FileTree()) {
      var layer = DockerLayer()
      layer.createdBy = instruction
      layer.created = built
      layer.size = size
      layer.files = files
      if size > 0 {
        layer.digest = "sha256:" + SHA256.hex(of: "\(image.repository) \(instruction) \(size)")
      }
      layers.append(layer)
    }
    // An unpacked image is 2 (BusyBox and Alpine) or 2.6 times as large as the download.
    let size = image.base.isBusybox ? image.size * 2 : image.size * 13 / 5
    let baseSize =
      image.ports.isEmpty && image.entrypoint.isEmpty ? size : min(size, 74_800_000) * 9 / 10
    add("ADD rootfs.tar.xz / # buildkit", baseSize)
    for variable in configuration.environment.dropFirst() { add("ENV \(variable)", 0) }
    if size > baseSize {
      add("RUN /bin/sh -c set -x     && install \(image.program) # buildkit", size - baseSize)
    }
    if let script = image.entrypoint.first, script.hasSuffix(".sh") {
      add("COPY \(script.split(separator: "/").last ?? "") / # buildkit", 1620)
    }
    for path in image.volumes { add("VOLUME [\(path)]", 0) }
    if !configuration.workingDirectory.isEmpty {
      add("WORKDIR \(configuration.workingDirectory)", 0)
    }
    if !image.entrypoint.isEmpty { add("ENTRYPOINT \(Self.words(image.entrypoint))", 0) }
    for port in configuration.exposedPorts { add("EXPOSE map[\(port):{}]", 0) }
    if !image.command.isEmpty { add("CMD \(Self.words(image.command))", 0) }
    self.init(layers: layers, configuration, base: "\(image.repository):\(image.tag)")
  }

  /// Formats arguments as `docker history` shows them: `["nginx" "-g" "daemon off;"]`.
  package static func words(_ words: [String]) -> String {
    "[" + words.map { quoted($0) }.joined(separator: " ") + "]"
  }
}

/// Formats image names in Docker's short form, without `docker.io/` or `docker.io/library/`.
package enum FamiliarName {
  package static func repository(_ name: ImageName) -> String {
    for prefix in ["docker.io/library/", "docker.io/"] where name.repository.hasPrefix(prefix) {
      return String(name.repository.dropFirst(prefix.count))
    }
    return name.repository
  }

  /// Returns the short name with its tag, or with its digest if it has no tag.
  package static func text(_ reference: String) -> String {
    let name = ImageName(reference)
    if name.tag.isEmpty { return repository(name) + "@" + name.digest }
    return repository(name) + ":" + name.tag
  }
}
