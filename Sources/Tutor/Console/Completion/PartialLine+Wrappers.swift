extension PartialLine {
  /// A program that runs another command.
  private struct Wrapper {
    /// The short options that take a value.
    var valueOptions: String = ""
    /// The number of operands before the command.
    var operands: Int = 0
    /// True if the command may be one quoted script.
    var takesScript: Bool = false
  }

  /// `on` and `capture` are kubestep's own commands: `on` runs a command on another machine, and
  /// `capture` records its packets.
  private static let wrappers: [String: Wrapper] = [
    "busybox": Wrapper(), "command": Wrapper(), "exec": Wrapper(), "nohup": Wrapper(),
    "setsid": Wrapper(), "time": Wrapper(), "env": Wrapper(valueOptions: "uC"),
    "nice": Wrapper(valueOptions: "n"), "nsenter": Wrapper(valueOptions: "t"),
    "stdbuf": Wrapper(valueOptions: "ioe"), "sudo": Wrapper(valueOptions: "ug"),
    "xargs": Wrapper(valueOptions: "adEILnPs"), "capture": Wrapper(operands: 1),
    "chroot": Wrapper(operands: 1), "timeout": Wrapper(valueOptions: "ks", operands: 1),
    "eval": Wrapper(takesScript: true), "watch": Wrapper(valueOptions: "n", takesScript: true),
    "on": Wrapper(operands: 1, takesScript: true),
    "ssh": Wrapper(valueOptions: "ilop", operands: 1, takesScript: true),
  ]
  private static let keywords: [String] = [
    "!", "{", "do", "elif", "else", "if", "then", "until", "while",
  ]

  /// The command without the keywords, assignments and programs such as `sudo` before it.
  var innermost: PartialLine {
    var line: PartialLine = self
    for _ in 0..<32 {
      guard let inner = line.unwrapped else { break }
      line = inner
    }
    return line
  }

  /// The line without its outermost wrapper; nil if it has none. `words` holds only the finished
  /// words, and `current` is the word being typed.
  private var unwrapped: PartialLine? {
    guard let first = words.first, !isRedirected else { return nil }
    var inner: PartialLine = self
    inner.words.removeFirst()
    if Self.keywords.contains(first) || first.contains("=") { return inner }
    if ["ash", "bash", "dash", "sh"].contains(first.programName), words.last == "-c" {
      return script
    }
    guard let wrapper = Self.wrappers[first] else { return nil }
    var rest: ArraySlice<String> = words.dropFirst()
    var operands: Int = wrapper.operands
    while let word = rest.first, word.hasPrefix("-") || operands > 0 {
      rest.removeFirst()
      if !word.hasPrefix("-") {
        operands -= 1
        if ["on", "ssh"].contains(first) { inner.host = word.after(last: "@") }
      } else if word.count == 2, wrapper.valueOptions.contains(word.suffix(1)) {
        guard rest.popFirst() != nil else { return nil }
      }
    }
    guard operands == 0 else { return nil }
    inner.words = Array(rest)
    return wrapper.takesScript && rest.isEmpty && quote != nil ? inner.script : inner
  }

  /// The current word parsed as a command line, as for the argument of `sh -c`.
  private var script: PartialLine? {
    var line: PartialLine? = PartialLine(current)
    line?.host = host
    return line
  }
}

extension String {
  var programName: String { after(last: "/") }

  /// The text up to and including the last of these characters; empty if there is none.
  func through(last marks: String) -> String {
    lastIndex { marks.contains($0) }.map { String(self[...$0]) } ?? ""
  }

  func after(last marks: String) -> String { String(dropFirst(through(last: marks).count)) }
}
