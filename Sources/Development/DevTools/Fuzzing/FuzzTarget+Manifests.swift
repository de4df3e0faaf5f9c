import Cluster
import Console
import Resources
import Tree

extension FuzzTarget {
  /// Fuzzes objects with an extreme value in one field, by applying, showing, changing and deleting
  /// them.
  static func manifests(seed: UInt64) -> FuzzTarget {
    let base = Console(.standard)
    let cases = FieldCase.all()
    let texts = ManifestSample.all.map { $0.tree.yaml() }
    return FuzzTarget(
      "manifests", extremes: cases.count, seed: seed, extreme: { cases[$0].text },
      random: { $0.next() }, seeds: texts,
      attempt: { text in
        var console = base
        for line in [
          "kubectl apply -f m.yaml", "kubectl get -f m.yaml -o wide", "kubectl describe -f m.yaml",
          "kubectl rollout restart -f m.yaml", "sleep 100", "kubectl get all,events -A",
          "kubectl delete -f m.yaml --wait=false", "kubectl get pods",
        ] {
          _ = console.run(line) { path in
            path == "m.yaml" ? (text, "") : (nil, "no such file or directory")
          }
        }
        return nil
      })
  }
}

/// One field of one object with one value.
private struct FieldCase {
  let sample: Value
  let path: [Extremes.Step]
  let value: Value

  var text: String { Extremes.replacing(path[...], in: sample, with: value).yaml() }

  /// All cases, with every field's first value before any field's second, so that a short run tries
  /// the most extreme values everywhere.
  static func all() -> [FieldCase] {
    var found: [(rank: Int, item: FieldCase)] = []
    for sample in ManifestSample.all {
      for field in sample.fields {
        for (rank, value) in values(field.shape).enumerated() {
          found.append((rank, FieldCase(sample: sample.tree, path: field.path, value: value)))
        }
      }
    }
    // A stable sort by rank.
    return (0..<(found.map(\.rank).max() ?? 0) + 1).flatMap { rank in
      found.filter { $0.rank == rank }.map(\.item)
    }
  }

  private static func values(_ shape: Shape) -> [Value] {
    switch shape {
    case .int32: [2_147_483_647, 0, -1, -2_147_483_648, 2_147_483_648]
    case .int64: [.int(.max), 0, -1, .int(.min), .decimal("9223372036854775808")]
    case .intOrString: [2_147_483_647, "2147483647%", "100%", 0, "-1%", .int(.max), "%"]
    case .quantity: ["9223372036854775807", "1e1000", "-1", "0", "999999999999999999E", "1n"]
    case .time, .microTime: ["9999-12-31T23:59:59Z", "0001-01-01T00:00:00Z", ""]
    case .string:
      [.string(String(repeating: "x", count: 300)), "\u{1B}[2J\n", "", "9223372036854775807"]
    case .bool: [true, "x"]
    case .list: [[], [.null]]
    case .any, .bytes: [.string("\u{0}"), [[]]]
    case .map, .structure: [.null]
    }
  }
}
