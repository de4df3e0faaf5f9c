import Resources

/// The state of a shell: the working folder, variables, jobs and options.
package struct ShellSession: Hashable, Sendable {
  /// A program that runs in the background.
  package struct Job: Hashable, Sendable {
    package let number: Int
    package let pid: Int
    package let line: String

    package init(number: Int, pid: Int, line: String) {
      self.number = number
      self.pid = pid
      self.line = line
    }
  }

  /// The learner's home directory, which overlays the real directory that kubestep was started in.
  package static let home = "/home/learner"

  package var folder = ShellSession.home
  package var variables = StringMap()
  /// The names of the exported variables.
  package var exported: [String] = []
  package var readOnly: Set<String> = []
  /// The exit code of the last command, `$?`.
  package var status: Int32 = 0
  package var jobs: [Job] = []
  /// The process ID of the last background job, `$!`.
  package var lastBackground: Int?
  /// `$0` and `$1` onwards.
  package var name = "sh"
  package var arguments: [String] = []
  /// Commands by signal name (`TERM`, `EXIT`).
  package var traps = StringMap()
  /// Aliases: replacements for the first word of a command.
  package var aliases = StringMap()
  /// Functions by name, as they were written.
  package var functions = StringMap()
  /// True in a shell that was started as bash.
  package var isBash = false
  /// True in a shell that was started as sh, ash or dash.
  package var isPOSIX: Bool = false
  /// True while the shell runs the file that `name` names.
  package var isScript: Bool = false
  /// `set -o pipefail`.
  package var failsPipes: Bool = false
  /// `set -a`.
  package var exportsAll: Bool = false
  package var umask: UInt16 = 0o022
  /// `set -e`.
  package var exitsOnError = false
  /// `set -x`.
  package var isTracing = false
  /// `set -u`.
  package var refusesUnset = false

  package init() {}

  package init(environment: StringMap, folder: String) {
    variables = environment
    // Use the container runtime's order: PATH and HOSTNAME first, and HOME last.
    let first = ["PATH", "HOSTNAME"].filter { environment[$0] != nil }
    let others = environment.keys.filter { !["PATH", "HOSTNAME", "HOME"].contains($0) }
    exported = first + others + (environment["HOME"] == nil ? [] : ["HOME"])
    self.folder = folder
    if environment["PWD"] == nil { variables["PWD"] = folder }
  }

  /// The exported variables as `NAME=value`, in the order in which programs get them.
  package var environmentLines: [String] {
    exported.compactMap { name in variables[name].map { "\(name)=\($0)" } }
  }

  /// The exported variables, which programs get as their environment.
  package var environment: StringMap {
    var result = StringMap()
    for name in exported {
      if let text = variables[name] { result[name] = text }
    }
    return result
  }
}
