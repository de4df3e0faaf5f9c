import ClusterAPI
import Messages
import Resources

extension ImageRegistry {
  /// Why a reference cannot be pulled, with the nearest tag or repository that can.
  package func reason(pulling reference: String, for subject: Reason.Subject) -> Reason {
    let name = ImageName(reference)
    let repository = FamiliarName.repository(name)
    let mayExist = limitation(pulling: reference) != nil
    let known: [String] = Self.repositories.map { FamiliarName.repository(ImageName($0)) }
    var suggestion: String? = known.first {
      !mayExist && Spelling.distance($0, String(repository.prefix(99))) == 1
    }
    var sentence = Text(
      "No registry offers \(repository) without a login: it is misspelled, was never pushed, or is private",
      "没有镜像仓库公开提供 \(repository)：名称有误、从未推送，或者它是私有的")
    if let recipe = recipe(name.repository) {
      let tags = (recipe.tags.series.reversed().map(\.text) + ["latest", "alpine"]).filter {
        recipe.tags.match($0) != nil
      }
      // Try the tag with and without a leading `v`, then with trailing components removed.
      let bare: Substring = name.tag.prefix(128).trimmingPrefix("v")
      let stems = bare.indices.reversed().filter { ".-_".contains(bare[$0]) }.map { bare[..<$0] }
      let corrected: String? = ([bare, "v" + bare] + stems.filter { $0.count > 1 }).map(String.init)
        .first { recipe.tags.match($0) != nil }
      let similar: String? = corrected ?? Spelling.nearest(to: name.tag, among: tags)
      suggestion = (similar ?? tags.first).map { repository + ":" + $0 }
      sentence = Text(
        "The repository \(repository) has no tag \(name.tag)\(similar.map { "; the nearest is " + $0 } ?? "")",
        "仓库 \(repository) 中没有标签 \(name.tag)\(similar.map { "；最接近的是 " + $0 } ?? "")")
    }
    if mayExist, let tag = recipe(name.repository)?.tags.newestPublished {
      suggestion = repository + ":" + tag
      sentence = Text(
        "Not simulated: the image \(reference). A real registry may have it",
        "模拟的镜像仓库中没有 \(reference)，真实的仓库中可能有")
    } else if mayExist {
      sentence = Text(
        "Not simulated: the image \(reference). A real registry may have it, unless it is misspelled or private; enter placeholder \(reference) for a stand-in",
        "模拟的镜像仓库中没有 \(reference)；只要名称无误且不是私有镜像，真实的仓库中可能有。输入 placeholder \(reference) 可用占位容器代替")
    }
    let fix: Text =
      suggestion.map { Text("Use an image that exists, such as \($0)", "改用存在的镜像，例如 \($0)") }
      ?? Text(
        "Correct the name, push it, or give credentials (imagePullSecrets, docker login)",
        "改正名称、推送镜像，或提供凭据")
    return Reason(subject, mayExist ? .limitation : .missing(.image(reference)), sentence, fix: fix)
  }
}
