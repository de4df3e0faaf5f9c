import Tree

/// A release of Kubernetes: `v1.32.13`.
public struct Release: Hashable, Comparable, Sendable {
  public let minor: Int
  public let patch: Int

  /// The default release, for a world that does not specify one.
  public static let defaultRelease = Release(minor: 32, patch: 13)
  /// The last patch release of each series (minor version), oldest first.
  public static let last: [Release] = [
    (28, 15), (29, 15), (30, 14), (31, 14), (32, 13), (33, 9), (34, 5), (35, 7), (36, 3),
  ].map { Release(minor: $0, patch: $1) }
  /// The releases that a world can start with, oldest first.
  public static let supported: [Release] = last.filter { $0 >= defaultRelease }
  public static let newest: Release = supported.last ?? defaultRelease
  /// `1.32, 1.33, …`, for messages.
  public static var supportedNames: String { supported.map(\.name).joined(separator: ", ") }

  private init(minor: Int, patch: Int) {
    self.minor = minor
    self.patch = patch
  }

  /// Parses `v1.32.13`, or a package version such as `1.32.13-1.1`. Fails for an unknown release.
  public init?(_ text: some StringProtocol) {
    let digits = text.hasPrefix("v") ? text.dropFirst() : text[...]
    let parts = digits.prefix { $0 != "-" }.split(
      separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 3, parts[0] == "1", let minor = Int(parts[1]), let patch = Int(parts[2]),
      let last = Release.last.first(where: { $0.minor == minor }), (0...last.patch).contains(patch)
    else { return nil }
    self.init(minor: minor, patch: patch)
  }

  /// Reads `1.34` or `v1.34`; nil unless a world can start with that series.
  public init?(named name: String) {
    guard let found = Self.supported.first(where: { $0.name == name || $0.series == name }) else {
      return nil
    }
    self = found
  }

  public static func < (left: Release, right: Release) -> Bool {
    (left.minor, left.patch) < (right.minor, right.patch)
  }

  public var text: String { "v1.\(minor).\(patch)" }
  /// `1.32`, as files and flags name a series.
  public var name: String { "1.\(minor)" }
  /// The release in `stable.txt`, as seen from a world of this release. Worlds of 1.32 keep the
  /// value that their transcripts have recorded.
  public var stable: Release { self == .defaultRelease ? Release(minor: 34, patch: 5) : .newest }
  /// `v1.32`.
  public var series: String { "v1.\(minor)" }
  /// The last release of the same series.
  public var lastOfSeries: Release { Release.last.first { $0.minor == minor } ?? self }
  /// All patch releases of a series such as `v1.32`, newest first.
  public static func all(ofSeries series: String) -> [Release] {
    guard let last = last.first(where: { $0.series == series }) else { return [] }
    return (0...last.patch).reversed().map { Release(minor: last.minor, patch: $0) }
  }

  /// The response body of `/version`.
  public var tree: Value {
    [
      "major": "1", "minor": .string("\(minor)"), "gitVersion": .string(text),
      "gitTreeState": "clean", "compiler": "gc", "platform": "linux/amd64",
    ]
  }
}
