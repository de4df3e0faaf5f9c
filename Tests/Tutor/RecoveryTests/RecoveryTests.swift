import Cluster
import Console
import Foundation
import Scenarios
import Testing

/// The seeded simulation of the whole system. `make simulate` runs it with more seeds.
@Suite struct RecoveryTests {
  static let seeds: [Int] = {
    guard let text = ProcessInfo.processInfo.environment["KUBESTEP_SEEDS"] else {
      return Array(1...Testbed.variants.count * (TestRun.isFull ? 10 : 1))
    }
    let numbers = text.split(separator: " ").compactMap { UInt32($0) }.map(Int.init)
    guard numbers.count == 2, numbers[1] > 0 else {
      print("FIRST and SEEDS must be positive whole numbers, but they are: \(text)")
      exit(2)
    }
    return Array(numbers[0]..<numbers[0] + numbers[1])
  }()

  private typealias Failure = (violation: Violation, lines: [String])

  @Test(arguments: seeds) func theWorldRecovers(seed: Int) throws {
    let testbed = try Testbed.of(seed: seed)
    simulate(ScriptGenerator.script(seed: seed, testbed), testbed, after: testbed.setup, seed: seed)
    {
      run($0, testbed, seed: seed)
    }
  }

  @Test(arguments: seeds) func theWorldRecoversFromEdits(seed: Int) throws {
    let testbed = try Testbed.of(seed: seed)
    if testbed.console.world.isLaboratory { return }
    let (objects, setup, console) = try testbed.withEditedObjects()
    let script = EditGenerator.script(seed: seed, objects, in: console.world)
    simulate(script, testbed, after: setup, seed: seed) { run(edits: $0, on: console, seed: seed) }
  }

  /// Runs a script. If it fails, prints the shortest part of it that breaks the same rule.
  private func simulate(
    _ script: [String], _ testbed: Testbed, after setup: [String], seed: Int,
    run: ([String]) -> Failure?
  ) {
    guard var failure = run(script) else { return }
    let shortest = shrink(script) { candidate in
      guard ProcessInfo.processInfo.environment["SHRINK"] != "0", let found = run(candidate),
        found.violation.rule == failure.violation.rule
      else { return false }
      failure = found
      return true
    }
    let lines = setup + [""] + shortest + [""] + failure.lines.dropFirst(shortest.count)
    print(
      """
      # Seed \(seed). Paste into: kubestep sandbox --world \(testbed.name) --kubernetes \(testbed.release.name)
      \(lines.joined(separator: "\n"))
      # End of seed \(seed)
      """)
    Issue.record("seed \(seed), \(testbed.name): \(failure.violation)")
  }

  @Test func shrinkingKeepsOnlyTheLinesThatMatter() {
    let lines = (1...40).map(String.init)
    #expect(shrink(lines) { Set($0).isSuperset(of: ["7", "8", "33"]) } == ["7", "8", "33"])
  }

  @Test func damageThatNobodyRepairsIsFound() throws {
    let failure = run(["kubectl delete service db"], try Testbed.of(seed: 1), seed: 1)
    #expect(failure?.violation.rule == "pods reach Services and each other")
  }

  /// The real controller also leaves a changed Endpoints object alone until it restarts.
  @Test func aChangeThatOnlyARestartRepairsIsFound() throws {
    let edit = "kubectl patch ep web -p 'subsets: []'"
    let failure = run(edits: [edit], on: try Testbed.of(seed: 1).console, seed: 1)
    #expect(failure?.violation.detail.hasPrefix("Endpoints default/web") == true)
  }

  private func run(_ script: [String], _ testbed: Testbed, seed: Int) -> Failure? {
    var sandbox = Sandbox(continuing: testbed.console)
    do throws(Violation) {
      for line in script { try sandbox.type(line) }
      try sandbox.recover()
      try sandbox.checkTimeTravel(toPercent: seed * 37 % 100)
      try sandbox.checkReplay()
      try sandbox.checkService(testbed)
      try sandbox.checkWhy()
      if !sandbox.world.isLaboratory {
        try sandbox.checkRestarts(kubelet: node(of: seed, in: sandbox.world))
      }
      return nil
    } catch {
      return (error, sandbox.lines)
    }
  }

  private func run(edits: [String], on console: Console, seed: Int) -> Failure? {
    var sandbox = Sandbox(continuing: console, checksSafety: false)
    do throws(Violation) {
      for line in edits { try sandbox.type(line) }
      for line in edits.compactMap({ ScriptGenerator.repair(of: $0, in: console.world) }) {
        try sandbox.type(line)
      }
      try sandbox.type("sleep 40")
      try sandbox.checkRestarts(kubelet: node(of: seed, in: console.world))
      try sandbox.checkBindings()
      try sandbox.checkDeletion()
      return nil
    } catch {
      return (error, sandbox.lines)
    }
  }

  private func node(of seed: Int, in world: World) -> String {
    world.kubelets.names[seed / Testbed.variants.count % world.kubelets.names.count]
  }

  /// Removes runs of lines, from long runs to single lines, for as long as the failure stays.
  private func shrink(_ script: [String], fails: ([String]) -> Bool) -> [String] {
    var lines = script
    var length = script.count / 2
    while length > 0 {
      for start in stride(from: 0, to: lines.count, by: length).reversed() {
        let candidate = Array(lines.prefix(start) + lines.dropFirst(start + length))
        if fails(candidate) { lines = candidate }
      }
      length /= 2
    }
    return lines
  }
}
