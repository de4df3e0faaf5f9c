import Messages
import Resources

// Diagnoses references that narrowly miss an image that the learner built, tagged or pushed.
extension DockerEnvironment {
  /// The likely reason why a pull fails; nil if the learner has no such image.
  func mistake(pulling reference: String) -> Limitation? {
    guard registry.find(reference) == nil, ImageRegistry.referenceError(of: reference) == nil else {
      return nil
    }
    let requested = NearImages(reference, registry)
    let local: [String] = docker.engines.flatMap { $0.images.flatMap(\.tags) }
      .filter { registry.find($0) == nil }
    let pushed: Text? = requested.list(among: registry.pushedNames).map {
      Text("The registry has \($0.english).", "镜像仓库中有 \($0.chinese)。")
    }
    if local.contains(requested.text) {
      let advice: Text =
        pushed
        ?? Text(
          "Other machines pull from registries, so push it to one.", "其他机器从镜像仓库拉取镜像，请先把它推送到仓库。")
      return Limitation(
        mistake: Text(
          "The image \(requested.text) exists only in a Docker engine and was never pushed. \(advice.english)",
          "镜像 \(requested.text) 只存在于 Docker 引擎中，从未推送过。\(advice.chinese)"))
    }
    let built: Text? = requested.list(among: local).map {
      Text("You have \($0.english), in Docker only.", "你有 \($0.chinese)，但只存在于 Docker 中。")
    }
    return (pushed ?? built).map(requested.mistake)
  }

  /// Why a request cannot find its image.
  func reason(missingImage reference: String, isLocal: Bool, on engine: Int) -> Reason {
    let requested = NearImages(reference, registry)
    let near: Text? = requested.list(among: docker.engines[engine].images.flatMap(\.tags))
    guard isLocal || near != nil else { return registry.reason(pulling: reference, for: .command) }
    return Reason(
      .command, .missing(.image(requested.text)),
      Text("This machine has no image \(requested.text)", "本机没有镜像 \(requested.text)"),
      fix: Text(
        "Correct the name or tag (no tag means :latest), or add it with docker tag",
        "改正名称或标签（不写标签就表示 :latest），或用 docker tag 添加它"), evidence: [Evidence("docker images")]
    ).suggesting(near?.english)
  }

  /// Reports a near miss in a request that needs a local image, such as a push.
  mutating func reportMissingImage(_ reference: String, on engine: Int) {
    let requested = NearImages(reference, registry)
    guard docker.engines[engine].image(reference) == nil,
      let names = requested.list(among: docker.engines[engine].images.flatMap(\.tags))
    else { return }
    limitations.report(
      requested.mistake(
        Text(
          "You have \(names.english); docker tag gives an image another name.",
          "你有 \(names.chinese)；docker tag 可以为镜像添加别的名称。")))
  }
}

/// Finds the images that a reference was probably meant to name.
private struct NearImages {
  let text: String
  private let name: ImageName
  private let hasTag: Bool
  private let isInCatalog: Bool

  init(_ reference: String, _ registry: ImageRegistry) {
    text = FamiliarName.text(reference)
    name = ImageName(reference)
    hasTag = !name.isLatest || reference.hasSuffix(":latest")
    isInCatalog = registry.recipe(name.repository) != nil
  }

  /// Up to three names: other tags of the repository, or else similar repositories.
  func list(among references: [String]) -> Text? {
    guard name.digest.isEmpty else { return nil }
    let names: [ImageName] = references.map(ImageName.init)
    var found: [ImageName] = names.filter {
      $0.repository == name.repository && (!isInCatalog || !hasTag || isTypo($0.tag, name.tag))
    }
    if found.isEmpty, !isInCatalog { found = names.filter(isSimilar) }
    var texts: [String] = []
    for text in found.map({ FamiliarName.text($0.normalized) }).sortedByBytes()
    where text != texts.last { texts.append(text) }
    guard !texts.isEmpty else { return nil }
    return Text(texts.suffix(3).joined(separator: ", "), texts.suffix(3).joined(separator: "、"))
  }

  func mistake(_ alternatives: Text) -> Limitation {
    let rule: Text =
      hasTag ? .none : Text(" A name without a tag means :latest.", "不写标签就表示 :latest。")
    return Limitation(
      mistake: Text(
        "There is no image \(text).\(rule.english) \(alternatives.english)",
        "没有镜像 \(text)。\(rule.chinese)\(alternatives.chinese)"))
  }

  /// True for a missing or different registry or account, and for a typo.
  private func isSimilar(_ other: ImageName) -> Bool {
    let repository = FamiliarName.repository(name)
    let otherRepository = FamiliarName.repository(other)
    if otherRepository.hasSuffix("/" + repository) { return true }
    // Another account's image of the same name, such as bitnami/kafka, may really exist.
    if other.shortName == name.shortName {
      return other.tag == name.tag
        && (hasTag || repository.hasSuffix("/" + otherRepository) && otherRepository.contains("/"))
    }
    return (other.tag == name.tag || !hasTag) && repository.count > 3
      && isTypo(repository, otherRepository)
  }

  /// True when one character is added, dropped or replaced, or two neighbors are swapped.
  private func isTypo(_ text: String, _ other: String) -> Bool {
    var left = Array(text.utf8)[...]
    var right = Array(other.utf8)[...]
    while let byte = left.first, byte == right.first {
      left = left.dropFirst()
      right = right.dropFirst()
    }
    while let byte = left.last, byte == right.last {
      left = left.dropLast()
      right = right.dropLast()
    }
    return max(left.count, right.count) <= 1
      || left.count == 2 && left.reversed().elementsEqual(right)
  }
}

extension DockerEnvironment {
  /// The note for a failed pull: either a mistake with one of the learner's images, or an image
  /// that is not in the catalog.
  package func limitation(pulling reference: String) -> Limitation? {
    mistake(pulling: reference) ?? registry.limitation(pulling: reference)
  }

  /// Reports that a pull has failed for an image that may exist in a real registry.
  package mutating func reportUnknownImage(_ reference: String) {
    if let limitation = limitation(pulling: reference) { limitations.report(limitation) }
  }
}
