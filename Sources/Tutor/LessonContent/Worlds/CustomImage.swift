import Cluster
import Console
import Snapshots
import Tree

/// A custom image that a world adds to the simulated registries.
package struct CustomImage: Sendable {
  enum Source: Sendable {
    /// A build context.
    case files([(path: String, text: String, isExecutable: Bool)])
    /// An existing image, for which this one is another name.
    case image(String)
  }

  let name: String
  let source: Source

  /// The image in the world file format, with its files inline.
  var tree: Value {
    switch source {
    case .image(let other): ["name": .string(name), "as": .string(other)]
    case .files(let files): ["name": .string(name), "files": LessonStart.tree(of: files)]
    }
  }

  /// Adds the image to a registry, or returns the problem. The build runs in a world of its own.
  func add(to registry: inout ImageRegistry) -> String? {
    switch source {
    case .image(let other):
      guard registry.find(other) != nil else { return "unknown image \(other)" }
      registry.add(.image(other), for: name)
    case .files(let files):
      var setup: WorldSetup = .numbered(1)
      setup.registry = registry
      var console = Console(setup)
      console.place(files: files.map { ("context/" + $0.path, $0.text, $0.isExecutable) })
      let outcome: Outcome = console.run(
        "docker build -q -t \(shellQuoted(name)) context", readFile: Console.noDisk)
      let engine: DockerEngine? = console.world.docker.engine(on: Place.workstationName)
      guard outcome.exit == 0, let image = engine?.image(named: name) else {
        return "the build failed: " + ([outcome.err.lastLines(3)] + outcome.notes).joined().squeezed
      }
      registry.storePushed(image, as: name)
    }
    return nil
  }
}
