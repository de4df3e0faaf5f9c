import Cluster
import Console
import Scenarios
import Simulation
import Snapshots
import Testing

@Suite struct LoopTests {
  private static let cluster: Console = {
    var console = Console(.numbered(1))
    for line in [
      "kubectl run box --image=busybox -- sleep 99999",
      "docker run -d --name box --hostname box busybox sleep 99999",
    ] {
      #expect(console.run(line, readFile: { _ in (nil, "No such file or directory") }).exit == 0)
    }
    return console
  }()

  /// Returns the output and the last exit code.
  private func run(_ lines: [String], in console: inout Console) -> Outcome {
    let outcomes = lines.map {
      console.run($0, readFile: { _ in (nil, "No such file or directory") })
    }
    return Outcome(
      out: outcomes.map(\.out).joined(), err: outcomes.map(\.err).joined(), exit: console.exit)
  }

  private static let places: [[String]] = [
    ["timeout 9999 sh -c 'SCRIPT'"], ["ssh node-1 'SCRIPT'"],
    ["kubectl exec box -- sh -c 'SCRIPT'"],
    ["docker exec box timeout 9999 sh -c 'SCRIPT'"], ["kubectl exec -i box -- sh", "SCRIPT"],
    ["kubectl run -it job --image=busybox --restart=Never -- sh", "SCRIPT"],
    ["docker run -i busybox sh", "SCRIPT"],
    ["if sh -c 'SCRIPT'; then :; fi"], ["true | sh -c 'SCRIPT'"],
  ]

  @Test(
    arguments: places + [["kubectl run -it job --image=busybox --restart=Never -- sh -c 'SCRIPT'"]])
  func aLoopTakesLinearEffort(in place: [String]) {
    let efforts = [30, 150].map { count in
      var console = Self.cluster
      let script = "for i in $(seq \(count)); do [ -f ready ] || sleep 0.2; echo $i; done"
      let outcome = run(place.map { $0.replacing("SCRIPT", with: script) }, in: &console)
      #expect(outcome.out.contains("\n\(count)\n"), "\(outcome.err)")
      return console.world.totalEffort - Self.cluster.world.totalEffort
    }
    #expect(efforts[1] < 7 * efforts[0])
  }

  private func script(depth: Int, _ random: inout Random) -> String {
    (0...random.below(3)).map { _ in
      let commands = [
        "sleep 0.1", "sleep 0.1; false", "echo $? $n $i1 $i2", "n=$((n + 1))", "echo $n >> /tmp/f",
        "cat /tmp/f",
        "f() { sleep 0.1; echo f\(depth); }", "f", "[ $((n % 3)) = 1 ] && continue",
        "[ $((n % 4)) = 2 ] && break",
      ]
      guard depth == 3 || depth > 0 && random.below(2) == 0 else {
        return commands[random.below(commands.count)]
      }
      let name = "i\(depth)"
      let body = script(depth: depth - 1, &random)
      let loop = "for \(name) in a b c; do \(body); done"
      return [
        loop, "(\(loop))", "\(loop) > /tmp/g\(depth); cat /tmp/g\(depth)",
        "if \(loop); then echo yes; fi",
        "\(name)=; until [ x$\(name) = xxx ]; do \(name)=x$\(name); \(body); done; echo $?",
        "seq 2 | while read \(name); do \(body); done",
      ][random.below(6)]
    }.joined(separator: "; ")
  }

  /// A substitution saves no iteration, so it shows what a plain replay prints.
  @Test(arguments: 0..<(TestRun.isFull ? 36 : 2 * places.count))
  func resumingALoopChangesNoOutput(seed: Int) {
    var random = Random(seed: UInt64(seed))
    let script = "f() { :; }; n=0; : > /tmp/f; \(script(depth: 3, &random)); echo end $n"
    let outputs = [script, "echo \"$(\(script))\""].map { text in
      var console = Self.cluster
      return run(
        Self.places[seed % Self.places.count].map { $0.replacing("SCRIPT", with: text) },
        in: &console
      ).out
    }
    #expect(outputs[0] == outputs[1] && outputs[0].contains("end"), "\(script)")
  }

  @Test(arguments: [
    (
      "echo 'until false; do sleep 5; done' > wait.sh; sh wait.sh; echo after",
      "wait.sh:1: until false"
    ),
    ("ssh node-1 'until false; do sleep 5; done'", "until false"),
    ("while sleep 5; do :; done & wait", "while sleep 5"),
    ("printf 'FROM busybox\\nRUN until false; do sleep 5; done' | docker build -", "until false"),
  ])
  func theLimitOfALineNamesItsLoop(line: String, loop: String) {
    var console = Self.cluster
    console.settings.lineTimeLimit = .seconds(120)
    let outcome = run([line], in: &console)
    #expect(
      outcome.exit == 124 && outcome.err.contains("\n  " + loop) && !outcome.out.contains("after"))
  }

  @Test func aNestedShellReturnsToItsPrompt() {
    var console = Self.cluster
    console.settings.lineTimeLimit = .seconds(60)
    let outcome = run(
      ["docker exec -i box sh", "while true; do sleep 1; done > /tmp/log; echo after", "hostname"],
      in: &console)
    #expect(outcome.out == "box\n" && outcome.err.contains("\n  while true"))
  }

  /// Whether the line's loop may end, after some iterations; nil if it does not poll.
  private func mayEnd(_ line: String) -> Bool? {
    var world = Self.cluster.world
    let pid = world.start(Process(line: line, context: ProcessContext()))
    world.run(until: world.now + .seconds(8))
    #expect(world.processes[pid].isRunning)
    return world.poller(for: pid).map { world.canLeaveLoop($0) }
  }

  @Test(arguments: [
    "i=0; while :; do sleep 1; i=$((i + 1)); [ $i -ge 100 ] && break; done",
    "for ((i = 0; i < 100; i++)); do sleep 1; done",
    "seq 100 | while read i; do sleep 1; done",
  ])
  func aLoopWithABoundDoesNotPoll(line: String) { #expect(mayEnd(line) == nil) }

  @Test(arguments: [
    (":", "break"), (":", "time break"), (":", "echo $$ | xargs kill"), (":", ": ${value:?}"),
    (":", "n=$((9 / 0))"),
    ("set -u", "echo $missing"), ("readonly n=1", "n=$((n + 1))"), ("n=word", "n=$((n + 1))"),
    (":", "echo > ${file?}"),
    (":", "for n in ${list?}; do :; done"), (":", "echo ${list[1]}"), (":", "echo ${1:=word}"),
    ("sleep 999 & :", ":"),
    ("kubectl create cronjob a --image=busybox --schedule=@daily", ":"),
    (#"kubectl run a --image=nginx --overrides='{"spec":{"hostPID":true}}'"#, ":"),
  ])
  func aLoopWithAConstantConditionMayEnd(setup: String, command: String) {
    #expect(mayEnd("\(setup); while true; do false && \(command); sleep 1; done") == true)
  }

  @Test func aPlainLoopEndsOnlyWithItsPipe() {
    let loop = "while true; do n=$((n + 1)); echo $n; sleep 1; done"
    #expect(mayEnd(loop) == false && mayEnd(loop + " | head -99") == true)
  }
}
