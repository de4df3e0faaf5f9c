import Cluster
import Flags
import Messages
import Tree

/// The flags that control how a release is installed, upgraded, rolled back or uninstalled.
struct ReleaseOptions {
  static let waitFlags: [FlagSpec] = [
    FlagSpec("timeout", nil, .duration, default: "5m0s"), FlagSpec("no-hooks", nil, .bool),
    FlagSpec("wait", default: "hookOnly", noOptionDefault: "watcher"),
  ]
  static let applyFlags: [FlagSpec] =
    waitFlags + HelmFlags.switches("force", "force-conflicts", "force-replace", "wait-for-jobs")
    + [FlagSpec("dry-run", default: "none", noOptionDefault: "unset")]

  let flags: ParsedFlags
  let settings: HelmSettings
  var dryRun: DryRun = .none
  var waits: Bool = false

  var timeout: GoDuration { flags.duration("timeout") }
  var rollsBack: Bool { flags.bool("rollback-on-failure") || flags.bool("atomic") }
  var replaces: Bool { flags.bool("force-replace") || flags.bool("force") }
  var historyLimit: Int { Int(settings["HELM_MAX_HISTORY"]) ?? 10 }

  func description(or standard: String) -> String {
    flags.string("description").isEmpty ? standard : flags.string("description")
  }

  /// Validates the flags and warns about deprecated ones.
  init(_ flags: ParsedFlags, _ system: inout System) throws(Halt) {
    self.flags = flags
    settings = HelmSettings(flags, system)
    let successors: [String: String] = [
      "atomic": "--rollback-on-failure", "force": "--force-replace",
      "validate": "'--dry-run=server'",
    ]
    for name in flags.order {
      if let new = successors[name] {
        system.printError("Flag --\(name) has been deprecated, use \(new) instead")
      }
    }
    for name in ["force", "force-replace"] where flags.isSet(name) && flags.isSet("force-conflicts")
    {
      let sorted: String = [name, "force-conflicts"].sortedByBytes().joined(separator: " ")
      throw .helm(
        "if any flags in the group [\(name) force-conflicts] are set none of the others can be; [\(sorted)] were all set"
      )
    }
    waits = try Self.waits(flags.string("wait"), &system) || rollsBack
    guard flags.isSet("dry-run") else { return }
    if flags.specs.contains(where: { $0.name == "dry-run" && $0.kind == .bool }) {
      dryRun = flags.bool("dry-run") ? .client : .none
    } else {
      dryRun = try Self.dryRun(flags.string("dry-run"), &system)
    }
  }

  private static func waits(_ value: String, _ system: inout System) throws(Halt) -> Bool {
    switch value {
    case "watcher", "legacy": return true
    case "hookOnly", "": return false
    case "true", "false":
      let new: String = value == "true" ? "watcher" : "hookOnly"
      system.logWarning(
        "--wait=\(value) is deprecated (boolean value) and can be replaced with --wait=\(new)")
      return value == "true"
    default:
      throw .helm(
        "invalid argument \(goQuoted(value)) for \"--wait\" flag: invalid wait input \(goQuoted(value)). Valid inputs are watcher, hookOnly, and legacy"
      )
    }
  }

  private static func dryRun(_ value: String, _ system: inout System) throws(Halt) -> DryRun {
    switch value {
    case "none": return .none
    case "client": return .client
    case "server": return .server
    case "unset":
      system.logWarning("--dry-run is deprecated and should be replaced with '--dry-run=client'")
      return .client
    default:
      guard let isOn = FlagText.bool(value) else {
        throw .helm(
          "invalid dry-run value (\(goQuoted(value))). Must be \"none\", \"server\", or \"client\"")
      }
      system.logWarning(
        "boolean '--dry-run=\(value)' flag is deprecated and must be replaced with '--dry-run=\(isOn ? "client" : "none")'"
      )
      return isOn ? .client : .none
    }
  }

  /// With `auto`, a new revision is applied in the same way as `previous`.
  func usesServerSideApply(after previous: HelmRelease) throws(Halt) -> Bool {
    switch flags.string("server-side") {
    case "auto": return previous.usesServerSideApply
    case "true": return true
    case "false": return false
    case let value: throw .helm("invalid/unknown release server-side apply method: " + value)
    }
  }
}

enum ReleaseName {
  /// DNS labels joined by dots, with at most 53 characters in all.
  static func isValid(_ name: String) -> Bool {
    name.utf8.count <= 53
      && name.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { part in
        !part.isEmpty && part.first != "-" && part.last != "-"
          && part.allSatisfy { $0.isASCII && ($0.isLowercase || $0.isNumber || $0 == "-") }
      }
  }

  static func check(_ name: String, _ system: inout System) throws(Halt) {
    if isValid(name) { return }
    system.explain(
      Reason(
        .command, .invalid(.object(kind: "release", name: name)),
        Text(
          "Helm takes \(goQuoted(name)) as the release's name, which is not a valid one",
          "Helm 把 \(goQuoted(name)) 当作 release 名称，但该名称无效"),
        fix: Text(
          "Give the name before the chart, in at most 53 lowercase letters, digits, hyphens and dots",
          "名称写在 chart 之前，只能用小写字母、数字、连字符和点号，最多 53 个字符")))
    let problem: String =
      name.isEmpty
      ? "no name provided"
      : #"invalid release name, must match regex ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$ and the length must not be longer than 53"#
    throw refusal("release name \(goQuoted(name)): \(problem)", &system)
  }

  /// Logs a name check failure, as Helm does, and returns the error to throw.
  static func refusal(_ problem: String, _ system: inout System) -> Halt {
    system.printError("level=ERROR msg=\"release name check failed\" error=" + goQuoted(problem))
    return .helm("release name check failed: " + problem)
  }
}
