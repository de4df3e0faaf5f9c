import Cluster
import Console
import Scenarios
import Snapshots
import Testing

/// Looking ahead saves work and changes nothing else. The scenarios also run with it on and off.
@Suite struct LookaheadTests {
  @Test(arguments: [
    "for i in $(seq 40); do kubectl create configmap c$i --from-literal=n=$i; done | cat",
    "for i in $(seq 20); do kubectl run p$i --image=nginx; sleep 1; kubectl get pod p1; done | tail",
    "for i in $(seq 40); do kubectl get pod none || echo $i >> log; done | cat; cat log",
  ])
  func aLoopReachesTheSameWorldWithLessWork(_ line: String) throws {
    let runs = try [true, false].map { looksAhead in
      var setup = try #require(Worlds.named("default"))
      setup.looksAhead = looksAhead
      var console = Console(setup)
      let outcome = console.run(line) { PromptScenario.read($0, in: "Tests/Fixtures") }
      return (outcome: outcome, world: console.world)
    }
    let on = runs[0]
    let off = runs[1]
    #expect(on.outcome.exit == 0 && !on.outcome.out.isEmpty)
    #expect(on.outcome.out == off.outcome.out && on.outcome.err == off.outcome.err)
    #expect(on.world.digest == off.world.digest)
    #expect(on.world.totalEffort < off.world.totalEffort)
  }
}
