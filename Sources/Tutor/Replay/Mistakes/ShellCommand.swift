import Grades

/// One command of a line, in a form that ignores quoting, abbreviations and the order of arguments.
/// Unlike `CommandWords`, it keeps `80:8080` and `env!=prod` distinct from their opposites.
struct ShellCommand {
  /// Commands whose exit code reports a finding, such as a closed port or a denied permission.
  private static let probes: [[String]] = [
    ["curl"], ["wget"], ["ping"], ["nc"], ["nslookup"], ["dig"], ["host"], ["grep"], ["diff"],
    ["test"],
    ["kubectl", "auth", "can-i"], ["kubectl", "diff"], ["kubectl", "rollout", "status"],
    ["kubectl", "wait"], ["systemctl", "status"], ["systemctl", "is-active"],
    ["etcdctl", "endpoint"],
  ]

  let words: Set<String>
  /// The program and its arguments, without a prefix such as `ssh HOST` or `kubectl exec POD --`.
  let call: [String]
  /// True for `cat > FILE`.
  let writesFile: Bool

  /// The commands on the first row of a line, so that the body of a here-document is excluded.
  static func all(in line: String) -> [ShellCommand] {
    line.prefix(2_000).replacing("\\\n", with: " ").prefix { $0 != "\n" }
      .split(whereSeparator: ";&|".contains).map(ShellCommand.init).filter { !$0.call.isEmpty }
  }

  private init(_ text: Substring) {
    let all: [String] = text.split(whereSeparator: " \t=/,'\"{}[]<>".contains).map {
      String(CommandWords.synonyms[$0] ?? $0)
    }
    words = Set(all.map { $0 == "pods" || $0 == "nodes" ? String($0.dropLast()) : $0 })
    var rest: ArraySlice<String> = all[...]
    if rest.count > 2, rest.first == "on" || rest.first == "ssh" { rest = rest.dropFirst(2) }
    if rest.first == "sudo" { rest = rest.dropFirst() }
    if rest.count > 3, rest.starts(with: ["docker", "exec"]) {
      rest = rest.dropFirst(2).drop { $0.hasPrefix("-") }.dropFirst()
    } else if rest.first == "kubectl", rest.contains("exec") || rest.contains("--rm"),
      let end = rest.dropLast().firstIndex(of: "--")
    {
      rest = rest[(end + 1)...]
    }
    call = Array(rest)
    writesFile = rest.first == "cat" && text.contains(">")
  }

  /// True if the command ends with an option that needs a value, as a command quoted in prose may.
  var isIncomplete: Bool { ["-f", "-l", "-n", "-o", "-p"].contains(call.last) }

  var isProbe: Bool { Self.probes.contains { call.starts(with: $0) } }

  /// True if it only waits or inspects.
  var isPassive: Bool {
    isProbe || ["sleep", "cat", "ls"].contains(call.first) && !writesFile
      || ["get", "describe", "logs", "events", "ps"].contains(call.dropFirst().first)
  }

  /// True if it repeats an earlier command, perhaps with other numbers or more arguments.
  func repeats(_ earlier: ShellCommand) -> Bool {
    earlier.words.subtracting(words).allSatisfy { word in
      word.first { $0 != ":" }?.isNumber == true && !word.contains(".")
    }
  }
}
