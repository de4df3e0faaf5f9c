import Cluster
import Messages
import Resources

// Tab completion for image names. `current` is the unfinished word at the cursor, and the *catalog*
// is the set of images that kubestep simulates. `through(last:)` and `after(last:)` split a string
// at the last of the given characters.
extension Completer {
  var engine: DockerEngine? { world.dockers.first { $0.host == machine } }

  var localImages: [Suggestion] {
    let summary: String = Text("local image", "本地镜像")[console.language]
    return (engine?.images ?? []).flatMap(\.tags).map { ($0, summary) }
  }

  /// Local and pushed images and the catalog's repositories, or a repository's tags after a colon.
  func images(after start: String = "") -> [Suggestion] {
    let typed = String(current.dropFirst(start.count))
    var names: [String] = world.registry.pushedNames.map(FamiliarName.text)
    if typed.after(last: "/").contains(":") {
      names += tags(of: typed.through(last: ":"), typed: typed.after(last: ":"))
    } else {
      names += ImageRegistry.repositories.map {
        typed.hasPrefix("docker.") ? $0 : FamiliarName.repository(ImageName($0))
      }
    }
    return localImages.map { (start + $0.text, $0.summary) } + names.suggested(after: start)
  }

  /// The catalog matches tags by rule and has no list, so this tries the usual forms.
  private func tags(of repository: String, typed: String) -> [String] {
    let exists: (String) -> Bool = { [registry = world.registry] in
      registry.find(repository + $0) != nil
    }
    let start: String = typed.through(last: ".-")
    let names: [String] = ["latest", "stable", "alpine", "slim"].map { start + $0 }.filter(exists)
    let versions: (String) -> [String] = { start in
      let isMonth: Bool = repository.hasSuffix("ubuntu:") && start.hasSuffix(".")
      return (isMonth ? ["04", "10"] : (0...70).map { "\($0)" }).map { start + $0 }.filter(exists)
    }
    // Ubuntu has no tag for a year alone.
    if repository.hasSuffix("ubuntu:"), start.isEmpty {
      return (names + (0...70).flatMap { versions("\($0).") }).map { repository + $0 }
    }
    // Offers MAJOR.MINOR versions, unless there are too many of them.
    let short: [String] = versions(start) + versions(start + "v")
    let long: [String] = short.flatMap { version -> [String] in
      let minors: [String] = start.isEmpty ? versions(version + ".") : []
      return minors.isEmpty ? [version] : minors
    }
    return (names + (long.count > 40 ? short : long)).map { repository + $0 }
  }
}
