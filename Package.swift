// swift-tools-version: 6.1
import PackageDescription

// Dependencies point one way: a target may use only what stands above it here.
// The pure targets (Tree to Kubectl, without Manifest) use neither Foundation nor any I/O.

/// No optimiser for modules whose work is small: it would make them compile four times as long (docs/SPEED.md).
let unhurried: [SwiftSetting] = [
  .unsafeFlags(["-Onone", "-no-emit-module-separately-wmo"], .when(configuration: .release))
]
/// The optimiser file by file, so that an edit does not cost the whole module.
let fileByFile: [SwiftSetting] = [
  .unsafeFlags(["-no-whole-module-optimization"], .when(configuration: .release))
]
/// The Swift runtime goes into the program where `scripts/build` finds that it can: the program starts sooner and needs no
/// toolchain. `--static-swift-stdlib` would ask the same of the tests, which cannot be linked so.
let runtime = Context.environment["KUBESTEP_STATIC_RUNTIME"] == nil ? [] : ["-static-stdlib"]

let package = Package(
  name: "kubestep",
  products: [.executable(name: "kubestep", targets: ["kubestep"])],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
  ],
  targets: [
    // Values, time and bytes: no word of Kubernetes in them.
    .target(name: "Tree"),
    .target(name: "Patterns"),
    .target(name: "Typography"),
    .target(name: "Markdown", dependencies: ["Tree"]),
    // Pages of the outside world: the documentation's examples.
    .target(name: "Sites", swiftSettings: unhurried),
    .target(
      name: "Simulation",
      dependencies: [
        .product(name: "HeapModule", package: "swift-collections")
      ]),
    .target(name: "Wire"),
    .target(name: "Files", dependencies: ["Tree", "Simulation"]),
    // Keys, certificates, and the handshake that shows them.
    .target(name: "TLS", dependencies: ["Tree"]),
    // What containers serve: nginx, redis-server.
    .target(name: "Servers", dependencies: ["Files", "Patterns", "TLS", "Tree"]),

    // The cluster model.
    .target(name: "Resources", dependencies: ["Tree", "Simulation"]),
    .target(name: "Store", dependencies: ["Resources"]),
    .target(name: "Machines", dependencies: ["Wire", "Simulation", "TLS", "Tree"]),
    .target(
      name: "Cluster",
      dependencies: [
        "Store", "Machines", "Files", "Patterns", "Servers",
        .product(name: "DequeModule", package: "swift-collections"),
      ]),

    // What people type.
    .systemLibrary(name: "CYaml", pkgConfig: "yaml-0.1", providers: [.apt(["libyaml-dev"])]),
    .target(name: "Manifest", dependencies: ["Tree", "CYaml"]),
    .target(name: "Shell", dependencies: ["Cluster", "Patterns", "Sites"]),
    // Command lines as Go's programs read them: kubectl's and docker's.
    .target(name: "Flags", dependencies: ["Resources", "Tree", "Simulation"]),
    .target(name: "Kubectl", dependencies: ["Cluster", "Flags", "Manifest", "Sites"]),
    .target(name: "Etcdctl", dependencies: ["Cluster", "Flags"], swiftSettings: unhurried),
    .target(
      name: "Docker", dependencies: ["Cluster", "Flags", "Manifest", "Files"],
      swiftSettings: unhurried),
    .target(
      name: "Console",
      dependencies: ["Shell", "Kubectl", "Docker", "Etcdctl", "Sites", "Typography"],
      swiftSettings: fileByFile),
    .target(
      name: "Lessons", dependencies: ["Console", "Markdown", "Typography"], swiftSettings: unhurried
    ),
    .target(
      name: "Transcripts", dependencies: ["Lessons", "Typography"],
      swiftSettings: unhurried, plugins: ["SourceDigestPlugin"]),
    .plugin(
      name: "SourceDigestPlugin", capability: .buildTool(), path: "Sources/SourceDigestPlugin"),
    .systemLibrary(
      name: "CMinizip", pkgConfig: "minizip", providers: [.apt(["libminizip-dev", "zlib1g-dev"])]),
    .target(name: "Submissions", dependencies: ["CMinizip", "Resources"]),

    // The terminal.
    .systemLibrary(
      name: "CEditline", pkgConfig: "libedit", providers: [.apt(["libedit-dev"])]),
    .target(name: "CEditShim", dependencies: ["CEditline"]),
    .target(name: "CHeap"),
    .target(name: "Terminal", dependencies: ["CEditShim", "Typography"]),
    .executableTarget(
      name: "kubestep",
      dependencies: [
        "Transcripts", "Submissions", "Terminal", "Oracle", "Machines", "CHeap",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ], swiftSettings: unhurried + [.unsafeFlags(runtime)], linkerSettings: [.unsafeFlags(runtime)]
    ),

    .testTarget(name: "SimulationTests", dependencies: ["Simulation"]),
    .testTarget(
      name: "WireTests", dependencies: ["Wire", "Simulation"], resources: [.copy("Fixtures")]),
    .testTarget(
      name: "MachinesTests", dependencies: ["Machines", "Tree"], resources: [.copy("Fixtures")]),
    // Inputs for fuzzing, and what real systems answered.
    .target(name: "Mutations", dependencies: ["Tree", "Simulation"], path: "Tests/Mutations"),
    .target(name: "Scenarios", dependencies: ["Console"], path: "Tests/Scenarios"),
    .target(
      name: "Oracle",
      dependencies: ["Cluster", "Files", "Machines", "Resources", "Servers", "Tree"],
      swiftSettings: unhurried),

    .testTarget(
      name: "TreeTests", dependencies: ["Tree", "Simulation", "Mutations"], exclude: ["Fixtures"]),
    .testTarget(
      name: "ManifestTests", dependencies: ["Manifest", "Simulation", "Mutations"],
      exclude: ["Fixtures"]),
    .testTarget(name: "FilesTests", dependencies: ["Files"]),
    .testTarget(name: "TLSTests", dependencies: ["TLS"]),
    .testTarget(
      name: "ServersTests", dependencies: ["Servers"], exclude: ["Recordings", "record.py"]),
    .testTarget(name: "ClusterTests", dependencies: ["Cluster"]),
    .testTarget(name: "ResourcesTests", dependencies: ["Resources", "Simulation", "Mutations"]),
    .testTarget(name: "ShellTests", dependencies: ["Shell"], exclude: ["Fixtures"]),
    .testTarget(name: "OracleTests", dependencies: ["Oracle"], exclude: ["Fixtures"]),
    .testTarget(
      name: "SchedulingTests", dependencies: ["Cluster", "Kubectl", "Oracle"],
      exclude: ["Fixtures"]),
    .testTarget(
      name: "KubectlTests", dependencies: ["Scenarios", "Console", "Kubectl", "Mutations"],
      exclude: ["Scenarios", "Manifests"]),
    .testTarget(
      name: "ConsoleTests", dependencies: ["Scenarios", "Console"], exclude: ["Scenarios"]),
    .testTarget(
      name: "NetworkTests", dependencies: ["Scenarios", "Console", "Machines", "Tree"],
      exclude: ["Scenarios", "Fixtures"]),
    .testTarget(name: "TranscriptsTests", dependencies: ["Transcripts"]),
    .testTarget(name: "SubmissionsTests", dependencies: ["Submissions"]),
    .testTarget(name: "TypographyTests", dependencies: ["Typography"]),
    .testTarget(
      name: "LessonsTests", dependencies: ["Scenarios", "Lessons", "Simulation", "Mutations"],
      exclude: ["Scenarios"]),
    // What the terminal's tests drive on a pseudo-terminal.
    .executableTarget(
      name: "editor-probe", dependencies: ["Terminal"], path: "Tests/editor-probe"),
    .testTarget(
      name: "TerminalTests", dependencies: ["Terminal", "editor-probe"], exclude: ["Scripts"]),
  ],
  swiftLanguageModes: [.v6]
)

// The tests run on the objects of the release build, so that nothing is compiled twice.
let testable = [
  "Wire", "Files", "TLS", "Servers", "Machines", "Cluster", "Kubectl", "Transcripts", "Terminal",
]
for target in package.targets {
  if target.isTest || target.path?.hasPrefix("Tests/") == true {
    target.swiftSettings = unhurried
  } else if testable.contains(target.name) {
    target.swiftSettings = (target.swiftSettings ?? []) + [.unsafeFlags(["-enable-testing"])]
  }
}
