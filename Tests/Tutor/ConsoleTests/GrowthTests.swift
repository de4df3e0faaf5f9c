import Cluster
import Console
import Kubectl
import Resources
import Scenarios
import Shell
import Simulation
import Snapshots
import Testing
import Timeline
import Tree

/// Long commands and sessions cost in proportion to their length, and looking ahead changes no result.
@Suite struct GrowthTests {
  /// `poll N` sends N requests from a plain loop and prints a line for each.
  private struct Poll: Command {
    let name: String = "poll"

    func run(_ arguments: [String], input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
      for index in 0..<(Int(arguments[0]) ?? 0) {
        let response = try system.request(Request(.list, Catalog.pods, namespace: "default"))
        system.print("\(index) \(system.now().microseconds) \(response.failure?.reason ?? "ok")")
      }
      return 0
    }
  }

  private static let world = World(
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
    let ahead = run(line)
    let replayed = run(line, replaysOnly: true)
    #expect(ahead.trace == replayed.trace)
    #expect(Array(ahead.process.output) == Array(replayed.process.output))
    #expect(ahead.process.effort < replayed.process.effort)
  }

  /// A cluster with a pod `box` to run commands in.
  private static let cluster: World = {
    var console = Console(.numbered(1))
    for line in [
      "kubectl run box --image=busybox -- sleep 9999", "kubectl wait --for=condition=Ready pod/box",
    ] {
      #expect(console.run(line) { _ in (nil, "") }.exit == 0)
    }
    return console.world
  }()

  /// Runs a script in an interactive shell or as a container's command. The trace has the charged work after each event.
  private func run(
    script: String, inShell: Bool, replaysOnly: Bool = false
  ) -> (effort: Int, output: String, trace: [String]) {
    var world = Self.cluster
    var context = ProcessContext()
    context.isInteractive = true
    let line =
      inShell
      ? "kubectl exec -it box -- sh"
      : "kubectl run job --image=busybox --restart=Never -- sh -c '\(script)'"
    let first = world.start(Process(line: line, context: context))
    var typed = [script, "exit"][...]
    var trace: [String] = []
    var main: Process? {
      inShell ? world.processes[first] : world.processes[first...].first { $0.role == .container }
    }
    while main?.isRunning != false, trace.count < 50_000, let entry = world.step() {
      if replaysOnly { world.discardForecast() }
      if world.reader == first { world.supply(input: typed.popFirst(), to: first) }
      trace.append("\(entry.id) \(entry.at) \(world.marks) \(world.totalEffort)")
    }
    #expect(main?.exitStatus == 0)
    let effort = main?.effort ?? 0
    if inShell { return (effort, world.processes[first].text(.output), trace) }
    let logs = world.start(Process(line: "kubectl logs job", context: ProcessContext()))
    while world.processes[logs].isRunning { world.step() }
    return (effort, world.processes[logs].text(.output), trace)
  }

  @Test(arguments: [true, false])
  func aLoopInAShellOrContainerAvoidsReplays(inShell: Bool) {
    let efforts = [75, 150].map { count in
      let script = "for i in $(seq \(count)); do sleep 0.01; sleep 0.01; echo $i; done | wc -l"
      let result = run(script: script, inShell: inShell)
      #expect(result.output.hasSuffix("\(count)\n"))
      return result.effort
    }
    // Replaying at each wait takes four times the effort.
    #expect(efforts[1] < 3 * efforts[0])
  }

  @Test(
    arguments: [
      "for i in $(seq 70); do sleep 0.01; echo $i; done | grep 1",
      "x=$(for i in $(seq 70); do sleep 0.01; echo $i >> /tmp/f; done); sleep 2; cat /tmp/f",
      "for i in $(seq 40); do ping -c 1 127.0.0.1; done | wc -l",
    ].prefix(TestRun.isFull ? 3 : 1), [true, false])
  func aShellOrContainerIsChargedAsIfItReplayed(script: String, inShell: Bool) {
    let ahead = run(script: script, inShell: inShell)
    let replayed = run(script: script, inShell: inShell, replaysOnly: true)
    #expect(ahead.trace == replayed.trace)
    #expect(ahead.output == replayed.output)
    #expect(ahead.effort < replayed.effort)
  }

  @Test func aFaultReachesAProgramThatHasLookedAhead() throws {
    var timeline = Timeline(Self.world)
    let started = timeline.inject(.line("poll 60", ProcessContext()))
    let pid = try #require(started)
    while timeline.world.processes[pid].output.count < 30 { timeline.run(atMost: 1) }
    timeline.inject(.fault(.apiServer, .stop, name: "apiserver"))
    while timeline.world.processes[pid].isRunning { timeline.run(atMost: 1) }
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
      return console.world.totalEffort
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
    console.settings.typingTime = .seconds(5)
    for index in 0..<300 { _ = console.run("x=\(index)") { _ in (nil, "") } }
    #expect(console.timeline.checkpointCount < 160)
    for (index, line) in console.timeline.lines.enumerated().dropFirst().reversed() {
      console.timeline.go(to: line.before)
      #expect(console.timeline.position == line.before)
      #expect(console.world.shellSession(at: .workstation).variables["x"] == "\(index - 1)")
    }
  }
}
