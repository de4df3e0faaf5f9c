import Cluster
import Console
import Kubectl
import Resources
import Shell
import Simulation
import Testing

/// Long commands and sessions cost in proportion to their length, and looking ahead changes no result.
@Suite struct GrowthTests {
  /// `poll N` sends N requests from a plain loop and prints a line for each.
  private struct Poll: Command {
    let name: String = "poll"

    func run(_ arguments: [String], input: String, _ system: inout System) throws(Halt) -> Int32 {
      for index in 0..<(Int(arguments[0]) ?? 0) {
        let response = try system.request(Request(.list, Catalog.pods, namespace: "default"))
        system.print("\(index) \(system.now().microseconds) \(response.failure?.reason ?? "ok")")
      }
      return 0
    }
  }

  private static let world: World = World(
    .numbered(1), interpreter: Shell(commands: [Poll(), Kubectl()], verbs: []))

  /// Runs a line; returns its process and the state after each event.
  private func run(_ line: String, replaysOnly: Bool = false) -> (process: Process, trace: [String])
  {
    var world = Self.world
    let pid = world.start(Process(line: line, context: ProcessContext()))
    var trace: [String] = []
    while world.processes[pid].isRunning, trace.count < 20_000, let entry = world.step() {
      if replaysOnly { world.discardForecast() }
      trace.append("\(entry.id) \(entry.at) \(world.marks) \(world.processes[pid].output.count)")
    }
    #expect(world.processes[pid].exitStatus == 0, "\(world.processes[pid].text(.error))")
    return (world.processes[pid], trace)
  }

  @Test(arguments: [
    "poll N", "poll N | grep ok", "echo \"$(poll N)\"", "poll N > out; cat out",
    "for i in $(seq N); do poll 1; done | sort",
  ])
  func aPlainLoopTakesLinearEffort(_ line: String) {
    let small = run(line.replacing("N", with: "50")).process
    let large = run(line.replacing("N", with: "500")).process
    #expect(large.text(.output).split(separator: "\n").count == 500)
    #expect(large.effort < 12 * small.effort)
  }

  @Test(arguments: [
    "poll 40 | grep 1 | nl", "poll 60 | head -30; poll 5", "poll 30 > out; cat out; poll 5",
    "poll 40 > out & poll 30; cat out; wait", "timeout 0.03 poll 60; echo $?",
    "poll 20; for i in 1 2 3; do poll 20; done", "(poll 60) & sleep 0.03; ps; kill %1; poll 30",
    "kubectl create deployment web --image=nginx --replicas=8; sleep 9; kubectl delete pods --all",
  ])
  func lookingAheadMatchesReplaying(_ line: String) {
    let (ahead, replayed) = (run(line), run(line, replaysOnly: true))
    #expect(ahead.trace == replayed.trace)
    #expect(Array(ahead.process.output) == Array(replayed.process.output))
    #expect(ahead.process.effort < replayed.process.effort)
  }

  @Test func aFaultReachesAProgramThatHasLookedAhead() throws {
    var timeline = Timeline(Self.world)
    let started = timeline.inject(.line("poll 60", ProcessContext()))
    let pid = try #require(started)
    while timeline.world.processes[pid].output.count < 30 { timeline.step() }
    timeline.inject(.fault(.apiServer, .stop, name: "apiserver"))
    while timeline.world.processes[pid].isRunning { timeline.step() }
    #expect(timeline.world.processes[pid].output.count { $0.text.hasSuffix("ok\n") } == 30)
  }

  @Test func aFolderOfManifestsIsReadInLinearWork() {
    let work = [40, 400].map { count in
      var console = Console(.numbered(1))
      let result = console.run("kubectl apply -f items") { path in
        if path == "items" { return (nil, "is a directory") }
        if path == "items/" { return ((0..<count).map { "c\($0).yaml\n" }.joined(), "") }
        return ("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \(path.dropFirst(6))}\n", "")
      }
      #expect(result.out.split(separator: "\n").count { $0.hasSuffix(" created") } == count)
      return console.world.labour
    }
    #expect(work[1] < 15 * work[0])
  }

  @Test func anEndlessLoopInASubstitutionEndsLikeAnyLongLine() {
    var console = Console(.numbered(1))
    let result = console.run("x=$(while true; do :; done)") { _ in (nil, "") }
    #expect(result.exit == 124)
    #expect(result.err.hasPrefix("This line was ended"), "\(result.err)")
  }

  @Test func aLongSessionKeepsFewCheckpointsAndReachesEveryLine() {
    var console = Console(.numbered(1))
    console.typingTime = .seconds(5)
    for index in 0..<300 { _ = console.run("x=\(index)") { _ in (nil, "") } }
    #expect(console.timeline.copyCount < 160)
    for (index, line) in console.timeline.lines.enumerated().dropFirst().reversed() {
      console.timeline.go(to: line.before)
      #expect(console.timeline.place == line.before)
      #expect(console.world.memory(at: .workstation).variables["x"] == "\(index - 1)")
    }
  }
}
