import Messages
import Resources
import Tree

/// What runs in place of an image outside the catalog.
package enum ImageStandIn: Hashable, Sendable {
  /// A labeled server that listens on these ports, besides its container's.
  case placeholder(ports: [UInt16])
  /// An image that can be pulled.
  case image(String)
}

// Placeholders, which stand in for images outside the catalogue.
extension ImageRegistry {
  /// Why an image cannot become a placeholder; nil if it can.
  package func placeholderProblem(_ reference: String) -> Text? {
    if Self.invalidity(of: reference) != nil {
      return Text("\(reference) is not a valid image name.", "\(reference) 不是有效的镜像名称。")
    }
    guard find(reference)?.isPlaceholder == false && !hasAlias(reference) || build(reference) != nil
    else { return nil }
    return Text(
      "\(reference) can already be pulled, so it needs no placeholder.",
      "\(reference) 已经可以拉取，不需要占位容器。")
  }

  /// The catalog's image whose repository's last part is the same as that of an unknown one, such as `nginx` for `example/nginx`.
  package static func namesake(of reference: String) -> String? {
    let own: String = ImageName(reference).repository
    guard !repositories.contains(own) else { return nil }
    let matches: [String] = repositories.filter {
      $0.split(separator: "/").last == own.split(separator: "/").last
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
