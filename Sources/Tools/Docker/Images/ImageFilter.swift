import Cluster
import Patterns
import Resources
import Tree

/// The `--filter` flags and the name argument of `docker images`.
struct ImageFilter {
  private var references: [String] = []
  private var conditions: [(DockerImage) -> Bool] = []

  init(_ filters: [String], name: String?, _ docker: inout DockerClient) throws(Halt) {
    if let name { references.append(name) }
    for (key, value) in filters.map(RunFlags.splitAssignment) {
      switch key {
      case "reference": references.append(value)
      case "dangling":
        guard ["true", "1", "false", "0"].contains(value) else {
          throw .failure("Error response from daemon: invalid filter 'dangling=[\(value)]'")
        }
        conditions.append { $0.tags.isEmpty == (value == "true" || value == "1") }
      case "label":
        let (label, expected) = RunFlags.splitAssignment(value)
        conditions.append { image in
          image.configuration.labels[label].map { label == value || $0 == expected } ?? false
        }
      case "before", "since":
        guard case .image(let boundary) = try docker.ask(.image(value)) else { continue }
        // Creation times have a resolution of a second, and the engine lists the newest first.
        let imageIDs = try docker.images().newestFirst.map(\.id)
        let rank = imageIDs.firstIndex(of: boundary.id) ?? 0
        let selectedIDs = key == "since" ? imageIDs[..<rank] : imageIDs.dropFirst(rank + 1)
        conditions.append { selectedIDs.contains($0.id) }
      case "until":
        guard let moment = DockerTime.parse(value, now: docker.system.now()) else {
          throw .failure(
            "Error response from daemon: failed to parse value as time or duration: \(quoted(value))"
          )
        }
        conditions.append { $0.created < moment.unixSeconds }
      default: throw .failure("Error response from daemon: invalid filter '\(key)'")
      }
    }
  }

  func includes(_ image: DockerImage) -> Bool { conditions.allSatisfy { $0(image) } }

  /// Tests a tag against the name patterns, which may match either `REPOSITORY` or
  /// `REPOSITORY:TAG`.
  func includes(tag: String) -> Bool {
    let repository = FamiliarName.repository(ImageName(tag))
    return references.isEmpty
      || references.contains { [tag, repository].contains(where: PathPattern(docker: $0).matches) }
  }

  /// True if there is a name pattern, which hides untagged images.
  var namesReferences: Bool { !references.isEmpty }
}

extension [DockerImage] {
  /// Sorted by creation time. Images created in the same second keep their order.
  var newestFirst: [DockerImage] { sorted { $0.created > $1.created } }
}
