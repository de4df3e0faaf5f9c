/// Describes a repository's tags by rule instead of listing them. A tag is a version, a variant, or
/// both: `1.27`, `alpine` or `1.27.5-alpine3.21`.
struct ImageTags: Sendable {
  /// The last release of each series, oldest first. `1.27.5` matches `1`, `1.27`, and `1.27.0`
  /// through `1.27.5`.
  let series: [Version]
  /// Aliases for versions, such as `stable`.
  private let names: [(name: String, version: String)]
  /// Variant names, which can follow a version or stand alone.
  private let variants: [String]
  private let hasLatest: Bool
  /// True when every minor release before a listed one exists too, with its first patch releases.
  private let hasEveryMinor: Bool

  /// Tags such as `v1.12.0-beta.0`, which must match exactly.
  private var prereleases: [String] = []

  /// If set, a version must be spelled as one of these, because it is a date and not a series.
  private(set) var dates: [String]?
  /// The newest tag, for an add-on.
  private(set) var newestPublished: String?

  /// The tags of an add-on's published releases.
  init(published releases: [String]) {
    self.init(releases.joined(separator: " "), hasLatest: false)
    newestPublished = releases.last
    prereleases = releases.filter { $0.utf8.contains(UInt8(ascii: "-")) }
  }

  /// Releases that are named after their year and month, such as `24.04`, with their code names.
  init(dated names: [(name: String, version: String)]) {
    self.init(names.map(\.version).joined(separator: " "), names: names)
    dates = names.map(\.version)
  }

  /// - Parameter releases: The values of `series`, separated by spaces.
  init(
    _ releases: String, names: [(name: String, version: String)] = [], variants: String = "",
    hasLatest: Bool = true, hasEveryMinor: Bool = false
  ) {
    series = releases.split(separator: " ").compactMap { Version($0.utf8) }
    self.names = names
    self.variants = variants.split(separator: " ").map(String.init)
    self.hasLatest = hasLatest
    self.hasEveryMinor = hasEveryMinor
  }

  /// Returns the first alias of a version, such as `bookworm` for `12`, or an empty string.
  func name(of version: String) -> String { names.first { $0.version == version }?.name ?? "" }

  /// The version and variant that a valid tag selects.
  struct Match: Sendable {
    let version: Version?
    let isAlpine: Bool
    let isSlim: Bool
  }

  /// Resolves a tag to its version and variant; nil when there is no such tag.
  func match(_ tag: String) -> Match? {
    if tag == "latest" {
      return hasLatest ? Match(version: series.last, isAlpine: false, isSlim: false) : nil
    }
    var words = tag.utf8.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)[...]
    if prereleases.contains(tag) { words = words.prefix(1) }
    var version = series.last
    if let first = words.first, let requested = Version(first) {
      if dates?.contains(where: { $0.utf8.elementsEqual(first) }) == false { return nil }
      if let found = series.last(where: { $0.covers(requested) }) {
        version = found.narrowed(to: requested)
      } else if hasEveryMinor, let earlier = series.compactMap({ $0.earlierMinor(requested) }).first
      {
        version = earlier
      } else {
        return nil
      }
      words.removeFirst()
    } else if let first = words.first,
      let name = names.first(where: { $0.name.utf8.elementsEqual(first) })
    {
      let requested = Version(name.version.utf8[...])
      version = series.last { $0.covers(requested ?? $0) }
      words.removeFirst()
    }
    var isAlpine = false
    var isSlim = false
    for word in words {
      if word.starts(with: "alpine".utf8), word.count == 6 || Version(word.dropFirst(6)) != nil,
        Self.hasSystems(variants)
      {
        isAlpine = true
      } else if word.elementsEqual("slim".utf8), variants.contains("slim") {
        isSlim = true
      } else if !isVariant(word) {
        return nil
      }
    }
    return Match(version: version, isAlpine: isAlpine, isSlim: isSlim)
  }

  private func isVariant(_ word: Substring.UTF8View) -> Bool {
    for variant in variants {
      if variant.utf8.elementsEqual(word) { return true }
      // `jdk#` matches `jdk`, optionally followed by a version.
      guard variant.hasSuffix("#"), word.starts(with: variant.utf8.dropLast()) else { continue }
      let release = word.dropFirst(variant.utf8.count - 1)
      if release.isEmpty || Version(release) != nil { return true }
    }
    guard Self.hasSystems(variants) else { return false }
    return Self.systems.contains { $0.utf8.elementsEqual(word) }
  }

  /// True if the variants include `alpine`. Such an image is assumed to have tags for the Debian
  /// releases too, as official images do.
  private static func hasSystems(_ variants: [String]) -> Bool { variants.contains("alpine") }
  private static let systems = ["trixie", "bookworm", "bullseye", "buster", "stretch", "jessie"]
}

extension ImageTags {
  /// A version number, with or without its `v`.
  struct Version: Hashable, Sendable {
    /// True if the version starts with `v`.
    let hasVPrefix: Bool
    let parts: [Int]

    private init(hasLetter: Bool, parts: [Int]) {
      self.hasVPrefix = hasLetter
      self.parts = parts
    }

    init?(_ text: Substring.UTF8View) {
      var parts = [0]
      var digits = 0
      let letter = text.first == UInt8(ascii: "v")
      for byte in letter ? text.dropFirst() : text {
        if byte == UInt8(ascii: ".") {
          guard digits > 0 else { return nil }
          parts.append(0)
          digits = 0
        } else {
          guard (48...57).contains(byte), digits < 9 else { return nil }
          parts[parts.count - 1] = parts[parts.count - 1] * 10 + Int(byte - 48)
          digits += 1
        }
      }
      guard digits > 0 else { return nil }
      hasVPrefix = letter
      self.parts = parts
    }

    /// True when a tag names this series: a prefix of its version, or any release up to its last.
    func covers(_ tag: Version) -> Bool {
      guard tag.hasVPrefix == hasVPrefix, tag.parts.count <= parts.count, let last = tag.parts.last
      else { return false }
      let index = tag.parts.count - 1
      guard tag.parts.dropLast().elementsEqual(parts.prefix(index)) else { return false }
      return index == parts.count - 1 ? last <= parts[index] : last == parts[index]
    }

    /// Returns the version for a tag that names an earlier minor release of this major version.
    /// Patch releases 0 through 6 are assumed to exist.
    func earlierMinor(_ tag: Version) -> Version? {
      let requested: [Int] = tag.parts.count == 2 ? tag.parts + [0] : tag.parts
      guard tag.hasVPrefix == hasVPrefix, parts.count == 3, requested.count == 3,
        requested[0] == parts[0],
        requested[1] < parts[1], requested[2] <= 6
      else { return nil }
      return Version(hasLetter: hasVPrefix, parts: requested)
    }

    /// Returns the tag's version, with its missing components taken from this version.
    func narrowed(to tag: Version) -> Version {
      Version(hasLetter: hasVPrefix, parts: tag.parts + parts.dropFirst(tag.parts.count))
    }

    var text: String { (hasVPrefix ? "v" : "") + parts.map(String.init).joined(separator: ".") }
  }
}

extension ImageTags.Version {
  init?(_ text: String.UTF8View) { self.init(text[...]) }
}
