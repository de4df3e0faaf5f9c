import Cluster
import Flags
import Tree

/// `kubectl options`: the flags that every command takes.
struct OptionsVerb: Verb {
  let path = ["options"]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    kubectl.print(
      kubectl.language == .english
        ? "Every command accepts these options:\n" : "以下选项可用于任何命令：\n")
    kubectl.print(Help(language: kubectl.language).options(of: self).joined(separator: "\n"))
    return 0
  }
}

/// `kubectl alpha`: a group that is empty in this version.
struct AlphaVerb: Verb {
  let path = ["alpha"]
  let flags: [FlagSpec] = []

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    kubectl.print("No alpha commands are available in this version of kubectl")
    return 0
  }
}

/// `kubectl completion`, which is not simulated because the prompt has built-in completion.
struct CompletionVerb: Verb {
  let path: [String] = ["completion"]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    guard let shell = flags.positional.first else { throw usageError("Shell not specified.") }
    guard ["bash", "zsh", "fish", "powershell"].contains(shell) else {
      throw usageError("Unsupported shell type \(goQuoted(shell)).")
    }
    kubectl.system.report(KubectlLimitations.commands["completion"])
    return 1
  }
}
