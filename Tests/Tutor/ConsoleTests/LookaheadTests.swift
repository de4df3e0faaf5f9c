import Cluster
import Console
import Scenarios
import Testing

/// Looking ahead saves work and changes nothing else.
@Suite struct LookaheadTests {
  private static let scenarios = [
    ("Tests/Tutor/ConsoleTests/Scenarios", "Tests/Fixtures"),
    ("Tests/Host/NetworkTests/Scenarios", "Tests/Fixtures"),
    ("Tests/Tools/KubectlTests/Scenarios", "Tests/Tools/KubectlTests/Manifests"),
  ].flatMap { folder, files in TextFixture.all(in: folder).map { ($0, files) } }

  @Test(arguments: scenarios)
  func everyScenarioPrintsTheSameWithLookaheadOnAndOff(_ fixture: TextFixture, files: String) throws
  {
    let text = try fixture.text()
    let on = try PromptScenario.play(text, files: files)
    let off = try PromptScenario.play(text, files: files, looksAhead: false)
    let difference = zip(on.split(separator: "\n"), off.split(separator: "\n")).first { $0 != $1 }
    #expect(on.elementsEqual(off), "\(String(describing: difference))")
  }

  @Test(arguments: [
    "for i in $(seq 40); do kubectl create configmap c$i --from-literal=n=$i; done",
    "for i in $(seq 20); do kubectl run p$i --image=nginx; sleep 1; kubectl get pod p1; done | tail",
    "for i in $(seq 40); do kubectl get pod none || echo $i >> log; done; cat log",
  ])
  func aLoopReachesTheSameWorldWithLessWork(_ line: String) throws {
    let runs = try [true, false].map { looksAhead in
      var setup = try #require(Worlds.named("default"))
      setup.looksAhead = looksAhead
      var console = Console(setup)
      let outcome = console.run(line) { PromptScenario.read($0, in: "Tests/Fixtures") }
      return (outcome: outcome, world: console.world)
    }
    let (on, off) = (runs[0], runs[1])
    #expect(on.outcome.exit == 0 && !on.outcome.out.isEmpty)
    #expect(on.outcome.out == off.outcome.out && on.outcome.err == off.outcome.err)
    #expect(on.world.digest == off.world.digest)
    #expect(on.world.totalEffort < off.world.totalEffort)
  }
}
