import Cluster
import Getopt
import Messages

/// What the shell and its commands do not simulate.
package enum ShellLimitations {
  package static let tables: [LimitationTable] = [
    features, units, PackageLimitations.system, PackageLimitations.languages,
    EditorOptions.limitations,
  ]

  /// The note for a login as anyone but root.
  package static func otherUser(_ subject: String) -> Limitation? {
    features["ssh USER@HOST", shownAs: subject]
  }

  static let units = LimitationTable("systemd units", in: .shell)

  static let anyFeature: String = "other real options, subcommands and syntax"

  static let features = LimitationTable(
    "The shell and its commands", in: .shell, values: ["anyFeature": anyFeature],
    describe: { FlagTables.linux.description(of: $0) ?? FlagTables.shell.description(of: $0) })
}

extension System {
  /// Reports a real program that cannot run here, and returns the error to throw.
  mutating func missingProgram(_ name: String) -> Halt {
    report(MissingPrograms.installed(name))
    return .exit(127, "sh: \(name): not found")
  }

  /// Reports a real feature, such as `ls -X`, that has no effect here. `kind` is the key of its row
  /// in `ShellLimitations.features`, if that differs from `subject`.
  mutating func note(_ subject: String, kind: String? = nil) {
    let table: LimitationTable = ShellLimitations.features
    report(
      table[kind ?? subject, shownAs: subject]
        ?? table[ShellLimitations.anyFeature, shownAs: subject])
  }

  /// Reports a missing feature that the command cannot work without, and returns the error to
  /// throw.
  mutating func unsimulated(_ subject: String, kind: String? = nil, status: Int32 = 1) -> Halt {
    note(subject, kind: kind)
    return .exit(status, "\(subject): not supported")
  }
}
