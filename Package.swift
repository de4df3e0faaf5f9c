// swift-tools-version: 6.1
import PackageDescription

/// For tests. The optimizer takes five times as long.
let neverOptimized: [SwiftSetting] = [
  .unsafeFlags(["-Onone", "-no-emit-module-separately-wmo"], .when(configuration: .release))
]
/// For small modules where much of the time goes. The frontend's flag overrides the `-Onone` of
/// `scripts/build everyday`.
let alwaysOptimized: [SwiftSetting] = [
  .unsafeFlags(["-Xfrontend", "-O"], .when(configuration: .release))
]
/// The tests link the same objects as the program, so that nothing is compiled twice.
let testable: [SwiftSetting] = [.unsafeFlags(["-enable-testing"])]
/// `scripts/build` links the Swift runtime statically where it can: the program starts sooner and
/// needs no toolchain. `--static-swift-stdlib` would also apply to the tests, where it fails.
let runtime: [String] =
  Context.environment["KUBESTEP_STATIC_RUNTIME"] == nil ? [] : ["-static-stdlib"]
/// What the static FoundationEssentials needs. `Platform` imports it internally, which hides these from the linker.
let runtimeLibraries: [String] =
  runtime.isEmpty ? [] : ["-l_FoundationCollections", "-l_FoundationCShims"]
let programSettings: [SwiftSetting] = [.unsafeFlags(runtime)]
let programLinkerSettings: [LinkerSetting] = [.unsafeFlags(runtime + runtimeLibraries)]

let heap: Target.Dependency = .product(name: "HeapModule", package: "swift-collections")
let deque: Target.Dependency = .product(name: "DequeModule", package: "swift-collections")
let system: Target.Dependency = .product(name: "SystemPackage", package: "swift-system")
let parser: Target.Dependency = .product(name: "ArgumentParser", package: "swift-argument-parser")

/// - Parameter embedsData: true to compile the target's `Data` folder in as `EmbeddedFiles`.
func library(
  _ name: String, _ dependencies: [Target.Dependency] = [], _ settings: [SwiftSetting]? = nil,
  embedsData: Bool = false
) -> Target {
  .target(
    name: name, dependencies: dependencies, exclude: embedsData ? ["Data"] : [],
    swiftSettings: settings, plugins: embedsData ? ["GeneratedSourcesPlugin"] : [])
}

func tests(_ name: String, _ dependencies: [Target.Dependency], data: [String] = []) -> Target {
  .testTarget(name: name, dependencies: dependencies, exclude: data)
}

/// Places targets in `Sources/NAME` and their tests in `Tests/NAME`.
func layer(_ name: String, sources: [Target], tests: [Target]) -> [Target] {
  for target in sources { target.path = "Sources/\(name)/\(target.name)" }
  for target in tests {
    target.path = "Tests/\(name)/\(target.name)"
    target.swiftSettings = neverOptimized
  }
  return sources + tests
}

// A source target may use only the targets above it, and Engine only Support. Up to Web they are
// pure: no Foundation, no clock and no I/O.

let support: [Target] = layer(
  "Support",
  sources: [
    library("BigNumbers", [], alwaysOptimized),
    .systemLibrary(name: "CDigests", providers: [.apt(["libmd-dev"])]),
    library("Hashing", ["CDigests"], alwaysOptimized),
    library("Messages", [], alwaysOptimized, embedsData: true),
    library("Tree", ["BigNumbers", "Messages"], alwaysOptimized),
    library("GoTemplates", ["Tree"]),
    library("Patterns", ["Messages"], alwaysOptimized),
    library("Getopt", ["Messages"], alwaysOptimized, embedsData: true),
    library("Typography", [], alwaysOptimized),
    .systemLibrary(
      name: "CMarkGFM", providers: [.apt(["libcmark-gfm-dev", "libcmark-gfm-extensions-dev"])]),
    library("Markdown", ["CMarkGFM", "Tree"]),
    library("Simulation", [heap], alwaysOptimized),
    library("Sprig", ["Hashing", "Patterns", "Simulation", "Tree"]),
    .systemLibrary(name: "CYaml", pkgConfig: "yaml-0.1", providers: [.apt(["libyaml-dev"])]),
    .systemLibrary(name: "CZlib", providers: [.apt(["zlib1g-dev"])]),
    .systemLibrary(name: "CArchive", providers: [.apt(["libarchive-dev"])]),
    library("Archives", ["CArchive", "CZlib", "Tree"], alwaysOptimized),
    library("Manifest", ["Tree", "CYaml"], alwaysOptimized),
    .target(name: "CHeap"),
  ],
  tests: [
    library("Mutations", ["Tree", "Simulation"]),
    tests("TreeTests", ["Tree", "GoTemplates", "Mutations", "Patterns"], data: ["Fixtures"]),
    tests("GetoptTests", ["Getopt", "Messages"]),
    tests("HashingTests", ["Hashing"]),
    tests("TypographyTests", ["Typography"]),
    tests("MarkdownTests", ["Markdown"]),
    tests("SimulationTests", ["Simulation"]),
    tests("SprigTests", ["Sprig"]),
    tests("ManifestTests", ["Manifest", "Mutations"], data: ["Fixtures"]),
  ])

let engine: [Target] = layer(
  "Engine",
  sources: [
    library("Scoring", ["Messages", "Tree", "Typography"]),
    library("CourseFormat", ["Manifest", "Markdown", "Messages"]),
    library("Answers", ["Markdown", "Scoring"], embedsData: true),
    library("Assignments", ["CourseFormat", "Hashing", "Scoring"]),
    library("TranscriptFormat", ["Hashing", "Scoring", "Simulation"], testable),
    library("Grades", ["Assignments", "TranscriptFormat"], testable),
  ],
  tests: [
    tests("ScoringTests", ["Scoring"]),
    tests("CourseFormatTests", ["CourseFormat"]),
    tests("AnswersTests", ["Answers"], data: ["Scenarios"]),
    tests("AssignmentsTests", ["Assignments"]),
    tests("TranscriptFormatTests", ["TranscriptFormat"]),
    tests("GradesTests", ["Grades"]),
  ])

let host: [Target] = layer(
  "Host",
  sources: [
    library("Wire", [], testable),
    library("Files", ["Archives", "Tree", "Simulation"], testable),
    library("TLS", ["BigNumbers", "Hashing", "Tree", "Wire"], testable),
    library(
      "Servers", ["Files", "Getopt", "Messages", "Patterns", "TLS", "Wire"],
      testable,
      embedsData: true),
    library(
      "Machines", ["Getopt", "Messages", "Wire", "Simulation", "TLS"], testable, embedsData: true),
    library("Sites", ["Tree", "Wire"], embedsData: true),
  ],
  tests: [
    .testTarget(
      name: "WireTests", dependencies: ["Wire", "Simulation"], resources: [.copy("Fixtures")]),
    tests("FilesTests", ["Files"]),
    tests("TLSTests", ["TLS"]),
    tests("ServersTests", ["Servers"], data: ["Recordings", "record.py"]),
    .testTarget(name: "MachinesTests", dependencies: ["Machines"], resources: [.copy("Fixtures")]),
    tests("NetworkTests", ["Scenarios", "Machines"], data: ["Scenarios", "Fixtures"]),
  ])

let kubernetes: [Target] = layer(
  "Kubernetes",
  sources: [
    library("Resources", ["Hashing", "Messages", "Tree", "Simulation", "Wire"], embedsData: true),
    library("Store", ["Resources"], alwaysOptimized),
    library("ClusterAPI", ["Store", "TLS", "Wire"]),
    library("APIServing", ["ClusterAPI"], testable),
    library("Scheduling", ["ClusterAPI", heap], testable),
    library("Controllers", ["ClusterAPI", deque], testable),
    library(
      "ImageCatalog",
      ["ClusterAPI", "Files", "Hashing", "Resources", "Servers", "Simulation", "Sites", "Tree"],
      testable, embedsData: true),
    library(
      "Containers",
      [
        "ClusterAPI", "Files", "ImageCatalog", "Resources", "Servers", "Simulation", "Store",
        "Tree",
      ], testable, embedsData: true),
    library(
      "Node",
      [
        "APIServing", "ClusterAPI", "Containers", "Controllers", "Scheduling", "Files", "Hashing",
        "Machines", "Resources",
        "Servers", "Simulation", "Store", "TLS", "Tree", "Wire",
      ], testable),
    library(
      "DockerEngine",
      [
        "Containers", "Files", "Hashing", "Machines", "Resources", "Simulation", "Store", "Tree",
        "Wire",
      ], testable),
    library(
      "Addons",
      [
        "Controllers", "Files", "Hashing", "Machines", "Messages", "Node", "Resources", "Servers",
        "Simulation",
        "Store", "TLS", "Tree", "Wire",
      ], testable),
    library(
      "Cluster",
      [
        "APIServing", "Scheduling", "Controllers", "ImageCatalog", "Containers", "Node",
        "DockerEngine", "Addons", "Machines", "Servers", "Sites", deque,
      ],
      testable, embedsData: true),
  ],
  tests: [
    tests("ResourcesTests", ["Resources", "Mutations"]),
    tests("StoreTests", ["Resources", "Simulation", "Store"]),
    tests(
      "APIServingTests", ["APIServing", "ClusterAPI", "Resources", "Simulation", "Store", "Tree"]),
    tests("ControllersTests", ["Controllers"]),
    tests("DockerEngineTests", ["DockerEngine", "ImageCatalog", "Resources", "Simulation"]),
    tests("SchedulingTests", ["Cluster", "Kubectl", "Oracle"], data: ["Fixtures"]),
    tests("ClusterTests", ["Cluster"]),
  ])

let tools: [Target] = layer(
  "Tools",
  sources: [
    library("Flags", ["Getopt", "Simulation", "Tree"], alwaysOptimized),
    library("ClientHelp", ["Flags", "Messages", "Typography"], embedsData: true),
    library(
      "Shell", ["ClientHelp", "Cluster", "Getopt", "GoTemplates", "Manifest", "Sites"],
      embedsData: true),
    library(
      "Kubectl",
      ["Cluster", "Flags", "GoTemplates", "Manifest", "Patterns", "Sites", "Typography"], testable,
      embedsData: true),
    library("Charts", ["GoTemplates", "Manifest", "Sprig"]),
    library(
      "Helm", ["Charts", "ClientHelp", "Kubectl", "Sites"], embedsData: true),
    library("Kubeadm", ["ClientHelp", "Flags", "Shell"]),
    library("DatabaseClients", ["ClientHelp", "Shell"]),
    library("Etcdctl", ["ClientHelp", "Cluster", "Flags"]),
    library(
      "Docker", ["ClientHelp", "Cluster", "Flags", "GoTemplates", "Machines", "Manifest"],
      embedsData: true),
  ],
  tests: [
    tests("ChartsTests", ["Charts"]),
    tests("ShellTests", ["Shell"], data: ["Fixtures"]),
    tests(
      "KubectlTests", ["Scenarios", "Kubectl", "Mutations"], data: ["Scenarios", "Manifests"]),
  ])

let tutor: [Target] = layer(
  "Tutor",
  sources: [
    library("Timeline", ["Cluster"]),
    library("Narration", ["Timeline", "Typography"]),
    library("Snapshots", ["Kubectl", "Narration"]),
    library("Why", ["Docker", "Helm", "Snapshots"]),
    library("Pictures", ["Why"]),
    library("Inspection", ["Pictures"]),
    library(
      "Console", ["DatabaseClients", "Etcdctl", "Inspection", "Kubeadm", "TranscriptFormat"],
      embedsData: true),
    library("Judging", ["Console", "CourseFormat"]),
    library("LessonContent", ["Answers", "Judging"]),
    library("Lessons", ["LessonContent"]),
    library("PracticeSessions", ["Assignments", "Lessons"]),
    library("LessonProofs", ["PracticeSessions"]),
    .target(
      name: "Replay", dependencies: ["Grades", "Lessons"], swiftSettings: testable,
      plugins: ["GeneratedSourcesPlugin"]),
  ],
  tests: [
    library("Scenarios", ["Console"]),
    tests("TimelineTests", ["Scenarios"]),
    tests("SnapshotsTests", ["Console"]),
    tests("WhyTests", ["Scenarios"], data: ["Scenarios"]),
    tests("JudgingTests", ["Judging"]),
    tests("ConsoleTests", ["Scenarios"], data: ["Scenarios"]),
    tests("LessonsTests", ["LessonProofs", "Mutations", "Scenarios"], data: ["Scenarios"]),
    tests("ReplayTests", ["Replay"]),
    tests("RecoveryTests", ["Replay", "Scenarios"]),
  ])

let apps: [Target] = layer(
  "Apps",
  sources: [
    library("Web", ["Replay"], testable, embedsData: true),
    library("Platform", ["Messages", "Tree", system]),
    .systemLibrary(
      name: "CEvent", pkgConfig: "libevent_extra", providers: [.apt(["libevent-dev"])]),
    library("HTTPServer", ["CEvent", "Platform"]),
    library("Submissions", ["Archives", "Platform"]),
    .systemLibrary(name: "CEditline", pkgConfig: "libedit", providers: [.apt(["libedit-dev"])]),
    library("CEditShim", ["CEditline"]),
    library("Terminal", ["CEditShim", "Platform", "Typography"], testable),
    library("AppSupport", ["CourseFormat", "Files", "HTTPServer", "Terminal", parser]),
    library("DiskReading", ["AppSupport", "PracticeSessions", "Replay", "Submissions"], testable),
    library("LiveView", ["AppSupport", "Web"]),
    library("Driver", ["DiskReading"], testable),
    library("Classroom", ["Driver", "Web"], testable, embedsData: true),
    library("TerminalUI", ["Classroom", "LiveView"]),
    library("Server", ["Classroom", "LiveView"]),
    library("CLI", ["CHeap", "LessonProofs", "Server", "TerminalUI"], embedsData: true),
  ],
  tests: [
    tests("WebTests", ["PracticeSessions", "Web"]),
    tests("PlatformTests", ["Platform"]),
    tests("SubmissionsTests", ["Submissions"]),
    // The terminal tests drive this program on a pseudo-terminal.
    .executableTarget(name: "editor-probe", dependencies: ["Platform", "Terminal"]),
    tests("TerminalTests", ["Terminal", "editor-probe"], data: ["Scripts"]),
    tests("DriverTests", ["Classroom", "Scenarios"]),
    tests("CLITests", ["CLI"]),
  ])

let development: [Target] = layer(
  "Development",
  sources: [
    .plugin(name: "GeneratedSourcesPlugin", capability: .buildTool()),
    library("Oracle", ["Cluster", "Platform"]),
    .executableTarget(
      name: "DevTools", dependencies: ["CLI", "Oracle"], exclude: ["Data"],
      swiftSettings: programSettings, linkerSettings: programLinkerSettings,
      plugins: ["GeneratedSourcesPlugin"]),
  ],
  tests: [tests("OracleTests", ["Oracle"], data: ["Fixtures"])])

let program: Target = .executableTarget(
  name: "kubestep", dependencies: ["CLI"], swiftSettings: programSettings,
  linkerSettings: programLinkerSettings)
let products: [Product] = [
  .executable(name: "kubestep", targets: ["kubestep"]),
  .executable(name: "kubestep-dev", targets: ["DevTools"]),
]

let targets: [Target] = [
  support, engine, host, kubernetes, tools, tutor, apps, development, [program],
]
.flatMap { $0 }

func name(of dependency: Target.Dependency) -> String? {
  switch dependency {
  case .byNameItem(let name, _), .targetItem(let name, _), .productItem(let name, _, _, _): name
  @unknown default: nil
  }
}

/// The direct and indirect dependencies of a target, each once.
@MainActor func allDependencies(of target: Target) -> [Target.Dependency] {
  var all: [Target.Dependency] = target.dependencies
  var index: Int = 0
  while index < all.count {
    for next in targets.first(where: { $0.name == name(of: all[index]) })?.dependencies ?? []
    where !all.contains(where: { name(of: $0) == name(of: next) }) {
      all.append(next)
    }
    index += 1
  }
  return all
}

// SwiftPM recompiles a target only when a direct dependency changes, although its code also depends
// on the layout of types in indirect ones. So every target declares everything below it.
for target in targets where target.type != .system && target.type != .plugin {
  target.dependencies = allDependencies(of: target)
}

/// `make test-target` narrows the package to one test target, because SwiftPM builds all that it has.
let only: Target? = targets.first { $0.name == Context.environment["KUBESTEP_TEST_TARGET"] }

let package = Package(
  name: "kubestep",
  products: only == nil ? products : [],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
    .package(url: "https://github.com/apple/swift-collections", exact: "1.6.0"),
    .package(url: "https://github.com/apple/swift-system", exact: "1.8.1"),
  ],
  targets: targets.filter { target in
    guard let only, target !== only, target.type != .plugin else { return true }
    return only.dependencies.contains { name(of: $0) == target.name }
  },
  swiftLanguageModes: [.v6]
)
