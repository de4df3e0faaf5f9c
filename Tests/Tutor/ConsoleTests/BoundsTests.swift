import Cluster
import Console
import Manifest
import Snapshots
import Testing

/// Numbers at the end of their range, and lines without an end: the program says so and goes on.
@Suite struct BoundsTests {
  private static let pod =
    "{metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}], restartPolicy: POLICY}}"

  /// Kind, version and spec of objects whose sums have ended the program.
  @Test(arguments: [
    ("Deployment", "apps/v1", "replicas: 2147483647"),
    ("Deployment", "apps/v1", "strategy: {rollingUpdate: {maxSurge: 2147483647}}"),
    ("Deployment", "apps/v1", "minReadySeconds: 2147483646, progressDeadlineSeconds: 2147483647"),
    ("StatefulSet", "apps/v1", "replicas: 2147483647, podManagementPolicy: Parallel"),
    ("StatefulSet", "apps/v1", "replicas: 2, ordinals: {start: 2147483647}"),
    (
      "StatefulSet", "apps/v1",
      "ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 2147483647}}"
    ),
    ("DaemonSet", "apps/v1", "updateStrategy: {rollingUpdate: {maxUnavailable: 2147483647}}"),
    ("Job", "batch/v1", "activeDeadlineSeconds: 9223372036854775807"),
    ("Job", "batch/v1", "ttlSecondsAfterFinished: 2147483647, parallelism: 2147483647"),
    ("CronJob", "batch/v1", "startingDeadlineSeconds: 9223372036854775807"),
  ])
  func controllersTakeTheLargestNumbers(_ kind: String, _ version: String, _ spec: String) {
    var console = Console(.numbered(1), isManual: true)
    let isJob = version.hasPrefix("batch")
    let template = Self.pod.replacing("POLICY", with: isJob ? "Never" : "Always")
    let body =
      switch kind {
      case "CronJob": "schedule: '* * * * *', jobTemplate: {spec: {template: \(template)}}"
      case "Job": "template: \(template)"
      default: "selector: {matchLabels: {a: b}}, template: \(template)"
      }
    let text =
      "apiVersion: \(version)\nkind: \(kind)\nmetadata: {name: x}\nspec: {\(spec), \(body)}\n"
    let applied = console.run("kubectl apply -f m.yaml") { _ in (text, "") }
    #expect(applied.exit == 0, "\(applied.err)")
    #expect(console.run("step 300") { _ in (nil, "") }.exit == 0)
  }

  @Test func saysHowManyPodsItHolds() {
    var console = Console(.numbered(1), isManual: true)
    let line = "kubectl create deployment x --image=nginx --replicas=100000000"
    let made = console.run(line) { _ in (nil, "") }
    #expect(made.out == "deployment.apps/x created\n")
    #expect(made.err.contains("this world of kubestep holds 3110 pods"), "\(made.err)")
    let scaled = console.run("kubectl scale deployment x --replicas=2147483648") { _ in (nil, "") }
    #expect(scaled.exit == 1)
    #expect(scaled.err.contains("cannot unmarshal number 2147483648"), "\(scaled.err)")
  }

  @Test func aLineLastsADayAtMost() {
    var console = Console(Worlds.named("netlab-udp") ?? .standard)
    let line = console.run("sh -c 'while true; do sleep 3600; done'") { _ in (nil, "") }
    #expect(line.exit == 124)
    #expect(line.err.contains("This line was ended"), "\(line.err)")
    #expect(console.run("echo next") { _ in (nil, "") }.out == "next\n")
  }

  @Test(arguments: [
    "seed: -1", "cluster: {podCIDR: 255.255.0.0/16}", "cluster: {serviceCIDR: 172.16.9.0/24}",
    "clock: {age: 3600}",
  ])
  func worldFilesWithTheLastNumbersWork(_ part: String) throws {
    let setup = try WorldSetup(
      StrictYAML.document("format: 1\n\(part)\nmachines: [{name: a}]\n").value)
    #expect(try WorldSetup(StrictYAML.document(setup.tree.json()).value).tree == setup.tree)
    var console = Console(setup)
    #expect(console.run("kubectl get nodes") { _ in (nil, "") }.exit == 0)
  }

  @Test func aWorldBeginsAnHourOldAtMost() {
    for age in ["-1", "3601", "9223372036854775807"] {
      #expect(throws: WorldFileError.self) {
        try WorldSetup(StrictYAML.document("clock: {age: \(age)}\nmachines: [{name: a}]\n").value)
      }
    }
  }

  @Test func aRangeTooSmallForTheMachinesIsRefused() {
    let text = "cluster: {podCIDR: 10.1.2.0/24}\nmachines: [{name: a}, {name: b}]\n"
    #expect(throws: WorldFileError.self) { try WorldSetup(StrictYAML.document(text).value) }
  }

  /// In a build, each step that is done is one answer, however much it asked for.
  @Test func aBuildKeepsOneAnswerForAStep() {
    func answersKept(_ steps: Int) -> Int {
      var console = Console(Worlds.named("netlab-udp") ?? .standard)
      let text = "FROM alpine\n" + String(repeating: "RUN echo hi\n", count: steps)
      _ = console.run("cat > Dockerfile <<'E'\n\(text)E") { _ in (nil, "") }
      #expect(console.run("docker build -q .") { _ in (nil, "") }.exit == 0)
      return console.world.processes.last { $0.line.hasPrefix("docker build") }?.tapeLength ?? 0
    }
    #expect(answersKept(12) - answersKept(2) == 10)
  }

  @Test(arguments: [
    ("docker run -d -p 1-65535:1-65535 nginx", "Publish at most 4,000 ports"),
    (
      "echo 'services: {a: {image: nginx, scale: 2000000000}}' > compose.yaml; docker compose up -d",
      "runs up to 200 containers of a service, not 2000000000"
    ),
  ])
  func dockerSaysHowMuchItTakes(_ line: String, _ words: String) {
    var console = Console(Worlds.named("netlab-udp") ?? .standard)
    let result = console.run(line) { _ in (nil, "") }
    let message = result.err + result.notes.joined()
    #expect(result.exit != 0 && message.contains(words), "\(message)")
  }

  @Test(arguments: ["capture word true", "capture start word", "capture a b c"])
  func capturesOnlyWriteTheirOwnKindOfFile(_ line: String) {
    var console = Console(Worlds.named("netlab-udp") ?? .standard)
    #expect(console.run(line) { _ in (nil, "") }.exit == 2)
    _ = console.run("capture stop") { _ in (nil, "") }
    #expect(console.drainFiles().isEmpty)
  }
}
