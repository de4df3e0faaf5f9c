import Cluster
import Console
import Pictures
import Snapshots
import Tree

extension FuzzTarget {
  /// Fuzzes valid objects with extreme numbers, all in one namespace, so that admission,
  /// controllers and printers combine them. An input is a list of lines for `kubestep sandbox` with
  /// the newest release.
  static func numbers(seed: UInt64) -> FuzzTarget {
    let mutators: [NumberMutator] = ManifestSample.all.map { NumberMutator($0) }
    var setup: WorldSetup = .standard
    setup.use(.newest)
    let base = Console(setup)
    return FuzzTarget(
      "numbers", extremes: 0, seed: seed, extreme: { _ in "" },
      random: { session(mutators, &$0).joined(separator: "\n") }, seeds: [],
      attempt: { text in
        var console: Console = base
        var objects: Int = 0
        var accepted: Int = 0
        for line in text.split(separator: "\n").map(String.init) {
          let outcome: Outcome = console.run(line) { _ in (nil, "no such file or directory") }
          if line.hasSuffix(create) {
            objects += 1
            if outcome.exit == 0 { accepted += 1 }
          } else if line.hasPrefix("sleep") {
            _ = console.snapshot.scenes(since: nil, isAboutDocker: false)
          }
        }
        // Refused objects would leave the arithmetic untested.
        return 4 * accepted > 3 * objects
          ? nil : "only \(accepted) of \(objects) objects were accepted"
      })
  }

  private static let create: String = "| kubectl create -f -"

  /// The lines of `Data/numbers.txt`. Each uppercase line names a phase, and is replaced by that
  /// phase's lines for every sample.
  private static func session(_ mutators: [NumberMutator], _ random: inout Mutator) -> [String] {
    var trees: [Value] = mutators.map(\.sample.tree)
    return EmbeddedFiles.lines("numbers.txt").flatMap { (line: String) -> [String] in
      guard line == line.uppercased() else { return line.hasPrefix("#") ? [] : [line] }
      return mutators.indices.flatMap { lines(for: line, mutators[$0], &trees[$0], &random) }
    }
  }

  private static func lines(
    for phase: String, _ mutator: NumberMutator, _ tree: inout Value, _ random: inout Mutator
  ) -> [String] {
    let name: String = mutator.sample.name
    let patch: String = "kubectl patch \(name)"
    // If every object were extreme, hardly any pod would run.
    let isChosen: Bool = random.below(2) == 0
    switch phase {
    case "CREATE":
      // Only a Node is created with its status.
      let isNode: Bool = tree["kind"] == "Node"
      if isChosen { tree = mutator.mutate(tree, &random) { isNode || $0.first != .key("status") } }
      return ["echo '\(tree.json())' \(create)"]
    case "UPDATE" where tree["kind"] == "Pod":
      let resized: Value = mutator.mutate(tree, &random) {
        $0.contains(.key("containers")) && ($0.last == .key("cpu") || $0.last == .key("memory"))
      }
      let change: Value = ["spec": ["containers": resized["spec"]?["containers"] ?? []]]
      return ["\(patch) --subresource=resize -p '\(change.json())'"]
    case "UPDATE" where isChosen:
      tree = mutator.mutate(tree, &random) { $0.first != .key("status") }
      return ["\(patch) --type=merge -p '\(tree.json())'"]
    case "STATUS" where isChosen:
      let variant: Value = mutator.mutate(tree, &random) { $0.first == .key("status") }
      guard let status = variant["status"] else { return [] }
      return ["\(patch) --subresource=status --type=merge -p '{\"status\":\(status.json())}'"]
    case "SHOW" where isChosen:
      // `why` looks ahead, which makes it the slowest of these.
      let verbs: [String] =
        ["kubectl get -o wide", "kubectl describe", "picture"]
        + (random.below(6) == 0 ? ["why"] : [])
      return verbs.map { "\($0) \(name)" }
    default: return []
    }
  }
}
