import Tree

/// A release of Kubernetes: `v1.32.13`.
public struct Release: Hashable, Comparable, Sendable {
  public let minor: Int
  public let patch: Int

  /// The release that the built-in worlds run.
  public static let usual = Release(minor: 32, patch: 13)
  /// The last release of each series, oldest first.
  public static let last: [Release] = [
    (28, 15), (29, 15), (30, 14), (31, 14), (32, 13), (33, 9), (34, 5),
  ].map { Release(minor: $0, patch: $1) }

  private init(minor: Int, patch: Int) { (self.minor, self.patch) = (minor, patch) }

  /// Reads `v1.32.13`, and a package's `1.32.13-1.1`; nil where the text is no release that there is.
  public init?(_ text: some StringProtocol) {
    let digits = text.hasPrefix("v") ? text.dropFirst() : text[...]
    let parts = digits.prefix { $0 != "-" }.split(
      separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 3, parts[0] == "1", let minor = Int(parts[1]), let patch = Int(parts[2]),
      let last = Release.last.first(where: { $0.minor == minor }), (0...last.patch).contains(patch)
    else { return nil }
    self.init(minor: minor, patch: patch)
  }

  public static func < (left: Release, right: Release) -> Bool {
    (left.minor, left.patch) < (right.minor, right.patch)
  }

  public var text: String { "v1.\(minor).\(patch)" }
  /// `v1.32`.
  public var series: String { "v1.\(minor)" }
  /// The last release of the same series.
  public var lastOfSeries: Release { Release.last.first { $0.minor == minor } ?? self }
  /// All of a series, newest first.
  public static func all(ofSeries series: String) -> [Release] {
    guard let last = last.first(where: { $0.series == series }) else { return [] }
    return (0...last.patch).reversed().map { Release(minor: last.minor, patch: $0) }
  }

  /// The etcd that kubeadm of this series brings (`SupportedEtcdVersion`).
  public var etcd: String {
    switch minor {
    case 34: "3.6.5-0"
    case 33: "3.5.24-0"
    default: "3.5.16-0"
    }
  }

  /// The CoreDNS that kubeadm of this series brings (`CoreDNSVersion`).
  public var coreDNS: String {
    switch minor {
    case 34: "v1.12.1"
    case 33: "v1.12.0"
    default: "v1.11.3"
    }
  }

  /// The Kustomize that kubectl of this series has within it.
  public var kustomize: String {
    switch minor {
    case 34: "v5.7.1"
    case 33: "v5.6.0"
    default: "v5.5.0"
    }
  }

  /// The answer to `/version`.
  public var tree: Value {
    [
      "major": "1", "minor": .string("\(minor)"), "gitVersion": .string(text),
      "gitTreeState": "clean", "compiler": "gc", "platform": "linux/amd64",
    ]
  }
}
