import Cluster
import Flags
import GoTemplates
import Tree

/// `helm version`.
struct HelmVersionVerb: HelmVerb {
  private static let build: [(String, String)] = [
    ("Version", "v4.2.0"), ("GitCommit", "06468084e85c244c712834933d25ea232a4c2093"),
    ("GitTreeState", "clean"), ("GoVersion", "go1.26.3"), ("KubeClientVersion", "v1.36"),
  ]

  let path: [String] = ["version"]
  let usage: String = ""
  let arguments: ClosedRange<Int> = 0...0
  let flags: [FlagSpec] = [FlagSpec("short", nil, .bool), FlagSpec("template")]

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    if flags.isSet("template") {
      let tree: Value = .object(Fields(Self.build.map { ($0, .string($1)) }))
      system.print(try Self.formatted(tree, flags.string("template")), terminator: "")
    } else if flags.bool("short") {
      system.print("\(Self.build[0].1)+g\(Self.build[1].1.prefix(7))")
    } else {
      let fields: [String] = Self.build.map { "\($0):\"\($1)\"" }
      system.print("version.BuildInfo{" + fields.joined(separator: ", ") + "}")
    }
    return 0
  }

  /// The output of a `--template` flag.
  static func formatted(_ tree: Value, _ template: String) throws(Halt) -> String {
    do throws(GoTemplateError) {
      return try GoTemplate(parsing: template).output(for: tree, allowingMissingKeys: false)
    } catch { throw .helm(error.description) }
  }
}

/// `helm env`.
struct EnvVerb: HelmVerb {
  let path: [String] = ["env"]
  let usage: String = ""
  let arguments: ClosedRange<Int> = 0...1

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let settings = HelmSettings(flags, system)
    let namespace: String = try settings.namespace(&system)
    let variables: [(name: String, value: String)] = settings.variables.map {
      $0.name == "HELM_NAMESPACE" ? ($0.name, namespace) : $0
    }
    if let requested = flags.positional.first {
      system.print(variables.first { $0.name == requested }?.value ?? "")
    } else {
      for (name, value) in variables { system.print("\(name)=\"\(value)\"") }
    }
    return 0
  }
}
