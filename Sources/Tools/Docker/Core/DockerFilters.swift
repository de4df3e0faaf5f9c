import Cluster
import Flags
import Patterns
import Resources

/// The `--filter` flags of a list command. An object must match one value of each key, and every
/// `label` filter.
struct DockerFilters {
  private let pairs: [(key: String, value: String)]
  /// The `name` filters that are valid.
  private var namePatterns: [Regex] = []

  /// `keys` are the simulated filter keys, and `unsimulated` the real ones that produce a note. Any
  /// other key is an error.
  init(
    _ flags: ParsedFlags, keys: [String], unsimulated: [String] = [], _ docker: inout DockerClient
  ) throws(Halt) {
    var pairs: [(key: String, value: String)] = []
    for text in flags.list("filter") where !text.isEmpty {
      guard text.contains("=") else {
        throw docker.invalid(
          text, for: "-f, --filter", "bad format of filter (expected name=value)")
      }
      let (name, value) = RunFlags.splitAssignment(text)
      let key = name.lowercased()
      if keys.contains(key) {
        pairs.append((key, value))
      } else if unsimulated.contains(key) {
        docker.report(feature: "docker --filter", shownAs: "\(docker.verb.title) --filter \(key)")
      } else {
        throw .failure("Error response from daemon: invalid filter '\(key)'")
      }
    }
    self.pairs = pairs
    for (key, value) in pairs where key == "name" {
      if let pattern = try docker.system.regex(value, .perl) { namePatterns.append(pattern) }
    }
  }

  func values(_ key: String) -> [String] { pairs.filter { $0.key == key }.map(\.value) }

  /// True if the key is not used, or one of its values passes the test.
  func matches(_ key: String, _ test: (String) -> Bool) -> Bool {
    let values = values(key)
    return values.isEmpty || values.contains(where: test)
  }

  func matches(labels: StringMap) -> Bool {
    values("label").allSatisfy { text in
      let (key, expected) = RunFlags.splitAssignment(text)
      return labels[key].map { !text.contains("=") || $0 == expected } ?? false
    }
  }

  /// Tests the `name` filters, which are regular expressions, against an object's names.
  func matches(names: [String]) -> Bool {
    values("name").isEmpty
      || namePatterns.contains { pattern in names.contains { pattern.captures(in: $0) != nil } }
  }

  /// Tests a Boolean filter such as `dangling=true` against the object's actual value.
  func matches(_ key: String, isTrue: Bool) -> Bool {
    matches(key) { FlagText.bool($0) == isTrue }
  }
}
