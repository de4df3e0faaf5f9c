import Cluster
import Flags
import Messages

/// The parts of kubectl 1.32 that are not simulated. A flag is named `VERB --flag`, or `--flag` if it is global.
package enum KubectlLimitations {
  package static let tables: [LimitationTable] = [
    commands, ignoredFlags, refusedFlags, kubeconfig, kustomizationKeys, NewerFeatures.commands,
    NewerFeatures.api,
  ]

  /// Reports each flag that is set but not simulated. Fails if the command cannot run without it.
  static func check(_ flags: ParsedFlags, _ verb: any Verb, _ system: inout System) throws(Halt) {
    let command = verb.path.joined(separator: " ")
    for name in flags.order {
      let spec = verb.allFlags.first { $0.name == name }
      if flags.string(name) == spec?.defaultValue { continue }
      let isGlobal = verb.path[0] != "config" && !verb.flags.contains { $0.name == name }
      let key = isGlobal ? "--\(name)" : "\(command) --\(name)"
      system.report(ignoredFlags[key])
      if let limitation = refusedFlags[key] {
        system.report(limitation)
        throw .failure("error: --\(name) is not available")
      }
    }
  }

  /// Commands that fail.
  static let commands = LimitationTable("kubectl commands", in: .kubectl)

  /// Flags that the command runs without.
  static let ignoredFlags = LimitationTable("kubectl flags that have no effect", in: .kubectl)

  /// Flags that make the command fail.
  static let refusedFlags = LimitationTable("kubectl flags that are refused", in: .kubectl)

  /// Settings in a kubeconfig file.
  static let kubeconfig = LimitationTable("kubeconfig settings", in: .kubectl)

  /// Keys that make a build fail, because its output would be wrong without them.
  static let kustomizationKeys = LimitationTable("Kustomization keys", in: .kubectl)
}
