import Cluster
import Console
import Synchronization

/// A built-in world with its workloads running. Seeds share it, because it is a value.
struct Testbed: Sendable {
  let name: String
  let release: Release
  let setup: [String]
  let console: Console
  let dockerHost: String

  private static let built = Mutex<[Int: Testbed]>([:])
  private static let edited = Mutex<[String: Console]>([:])

  /// Each world, with the lines that come before its workloads. `netlab-bare` has none to recover.
  static let variants: [(world: Worlds.BuiltIn, lines: [String])] =
    Worlds.all.filter { $0.name != "netlab-bare" }.map { (world: $0, lines: [String]()) }
    + Worlds.all.filter { $0.name == HandBuiltCluster.world }.map {
      (world: $0, lines: HandBuiltCluster.lines)
    }

  /// Consecutive seeds go through the worlds, on the default and the newest release in turn.
  static func of(seed: Int) throws -> Testbed {
    let index = seed % (2 * variants.count)
    if let known = built.withLock({ $0[index] }) { return known }
    let (round, world) = index.quotientAndRemainder(dividingBy: variants.count)
    let testbed = try Testbed(
      variants[world].world, after: variants[world].lines,
      release: (round + world) % 2 == 0 ? .newest : .defaultRelease)
    built.withLock { $0[index] = testbed }
    return testbed
  }

  private init(_ builtIn: Worlds.BuiltIn, after lines: [String], release: Release) throws {
    var world = builtIn.setup
    world.use(release)
    var sandbox = Sandbox(world)
    let host = world.dockerHosts.first ?? Place.workstationName
    for line in lines { try sandbox.expect(line) }
    let workloads: [String] =
      world.laboratory != nil
      ? [] : Workloads.cluster(sandbox.world) + Workloads.containers.map { Self.line($0, on: host) }
    for line in workloads { try sandbox.expect(line) }
    setup = lines + workloads
    name = builtIn.name
    self.release = release
    console = sandbox.console
    dockerHost = host
  }

  /// Adds the objects that `EditGenerator` changes, in a namespace of their own.
  func withEditedObjects() throws -> (objects: EditedObjects, setup: [String], console: Console) {
    let objects = EditedObjects(for: console.world)
    let lines =
      [
        "kubectl apply -f " + EditedObjects.operatorURL, "kubectl create namespace edits",
        "kubectl config set-context --current --namespace=edits",
      ] + objects.all.map(\.line) + ["sleep 30"]
    let key = name + release.name + String(setup.count)
    if let known = Self.edited.withLock({ $0[key] }) { return (objects, setup + lines, known) }
    var sandbox = Sandbox(continuing: console)
    for line in lines { try sandbox.expect(line) }
    Self.edited.withLock { $0[key] = sandbox.console }
    return (objects, setup + lines, sandbox.console)
  }

  func onDockerHost(_ line: String) -> String { Self.line(line, on: dockerHost) }

  private static func line(_ line: String, on host: String) -> String {
    host == Place.workstationName ? line : "on \(host) \(line)"
  }
}
