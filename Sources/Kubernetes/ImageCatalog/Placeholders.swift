import Messages
import Resources
import Tree

/// What runs in place of an image outside the catalog.
package enum ImageStandIn: Hashable, Sendable {
  /// A `PlaceholderServer` that listens on these ports in addition to the container's ports.
  case placeholder(ports: [UInt16])
  /// Another image, which must be pullable.
  case image(String)
}

// Helpers for the `placeholder` command.
extension ImageRegistry {
  /// Why an image cannot become a placeholder; nil if it can.
  package func placeholderProblem(_ reference: String) -> Text? {
    if Self.referenceError(of: reference) != nil {
      return Text("\(reference) is not a valid image name.", "\(reference) 不是有效的镜像名称。")
    }
    guard find(reference)?.isPlaceholder == false && !hasAlias(reference) || build(reference) != nil
    else { return nil }
    return Text(
      "\(reference) can already be pulled, so it needs no placeholder.",
      "\(reference) 已经可以拉取，不需要占位容器。")
  }

  /// Returns a catalog image with the same last path component as an unknown image, such as `nginx`
  /// for `example/nginx`.
  package static func namesake(of reference: String) -> String? {
    let repository: String = ImageName(reference).repository
    guard !repositories.contains(repository) else { return nil }
    let matches: [String] = repositories.filter {
      $0.split(separator: "/").last == repository.split(separator: "/").last
        && !simulatedByCluster.contains($0)
    }
    guard let match = matches.first(where: { $0.hasPrefix("docker.io/library/") }) ?? matches.first,
      let tags = catalog.first(where: { $0.repository == match })?.tags
    else { return nil }
    let candidates: [String] =
      [ImageName(reference).tag, "latest"] + tags.series.reversed().map(\.text)
    return candidates.first { tags.match($0) != nil }.map {
      FamiliarName.repository(ImageName(match)) + ($0 == "latest" ? "" : ":" + $0)
    }
  }
}
