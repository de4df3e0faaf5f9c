import Cluster

// Builtins that report on the shell itself.
extension ShellInterpreter {
  /// The lines that were typed in this shell, numbered as bash and BusyBox's ash number them.
  func showHistory(_ arguments: [String], _ system: inout System) throws(Halt) {
    let isBusybox = system.imageBase.isBusybox
    let lines: [String] = typedLines.isEmpty ? system.context.history : typedLines
    guard let count = Int(arguments.first ?? String(lines.count)), count >= 0 else {
      throw system.unsimulated("history \(arguments[0]) in a list or a script")
    }
    for (index, text) in lines.enumerated().suffix(count) {
      let number = String(isBusybox ? index : index + 1)
      system.print("\(number.leftPadded(to: isBusybox ? 4 : 5))\(isBusybox ? " " : "  ")\(text)")
    }
  }

  /// Runs `ulimit`, which only prints limits. containerd itself sets only the open files limit.
  func showLimits(_ arguments: [String], _ system: inout System) {
    let limits: [(letter: String, title: String, value: String)] = [
      ("-c", "core file size          (blocks, -c)", "unlimited"),
      ("-d", "data seg size           (kbytes, -d)", "unlimited"),
      ("-f", "file size               (blocks, -f)", "unlimited"),
      ("-l", "max locked memory       (kbytes, -l)", "8192"),
      ("-m", "max memory size         (kbytes, -m)", "unlimited"),
      ("-n", "open files                      (-n)", "1048576"),
      ("-s", "stack size              (kbytes, -s)", "8192"),
      ("-t", "cpu time               (seconds, -t)", "unlimited"),
      ("-u", "max user processes              (-u)", "unlimited"),
      ("-v", "virtual memory          (kbytes, -v)", "unlimited"),
    ]
    if arguments.first == "-a" {
      for limit in limits { system.print("\(limit.title) \(limit.value)") }
      return
    }
    let letter = arguments.first ?? "-f"
    system.print(limits.first { $0.letter == letter }?.value ?? "unlimited")
  }
}
