import Files
import Messages

// Explains why a container's last run ended.
extension ContainerAccount {
  func reason(for end: Ending) -> Reason {
    let code: Int32 = end.exitCode
    var english = "exited with code \(code)"
    var chinese = "以退出码 \(code) 退出"
    if !end.startError.isEmpty {
      english = "could not start"
      chinese = "无法启动"
    }
    if case .memory? = end.killer {
      english = "was OOMKilled"
      chinese = "被 OOMKilled"
    }
    if case .check? = end.killer {
      english = "was killed by the kubelet"
      chinese = "被 kubelet 杀死"
    }
    var state: String = code == 0 && end.killer == nil ? "Completed" : "Exit Code:    \(code)"
    if case .memory? = end.killer { state = "OOMKilled" }
    let shown: [Evidence] = inspection(isPod ? state : "\"ExitCode\": \(code)")
    // The container may have recovered if this run has outlasted the previous one, or follows a
    // single failure, a signal or an outside interruption.
    if let age,
      age + Int64(servers.count) > end.seconds || restarts < 2
        || (end.killer == nil && code > 128) || end.interruption != nil
    {
      return Reason(
        subject, .symptom,
        titled(Text("runs now, but last time it " + english, "正在运行，但上一次" + chinese))
      )
      .showing(shown, as: .remark).because(
        end.killer == nil && end.interruption != .reboot ? nil : cause(of: end))
    }
    if restarts > 0 {
      english = english + " (restarts: \(restarts))"
      chinese = chinese + "（已重启 \(restarts) 次）"
    }
    let cause: Reason? = cause(of: end)
    if let cause, cause.severity == .remark { return cause.showing(shown) }
    return Reason(subject, .symptom, titled(Text(english, chinese)), evidence: shown).because(cause)
  }

  /// Returns the most specific cause of an exit, trying the candidates in order.
  private func cause(of end: Ending) -> Reason? {
    if end.interruption == .reboot {
      return Reason(
        subject, .applies(.program("reboot")),
        titled(Text("was running when its node rebooted", "运行期间所在节点重启了")), severity: .remark)
    }
    if case .check(let check)? = end.killer {
      return reason(for: check, notes.servers, isFatal: true)
    }
    if end.killer != nil, let (used, limit) = notes.memory {
      return memoryShortage(used: used, limit: limit)
    }
    if end.exitCode != 0, age == nil, let repair { return repair }
    if !end.startError.isEmpty { return startFailure(end.startError) }
    if isShell, words.count > 3, words[1] == "-c", !words[2].contains(where: " $-".contains) {
      return Reason(
        subject, .invalid(.command),
        titled(
          Text(
            "runs \(line), but -c takes only the next argument, \(words[2]), as its script",
            "运行 \(line)，但 -c 只把紧随其后的参数 \(words[2]) 当作脚本")),
        fix: Text("Put the whole script in one string after -c", "把整段脚本写成 -c 之后的一个字符串"))
    }
    if !isShell, let word = words.first(where: ["&&", "|", ">", ">>"].contains) {
      return Reason(
        subject, .invalid(.command, value: word),
        titled(
          Text(
            "runs \(line) without a shell, so \(word) is only an argument",
            "运行 \(line) 时没有经过 shell，因此 \(word) 只是一个普通参数")),
        fix: Text("Run the line with sh -c", "用 sh -c 运行这一行"))
    }
    if end.exitCode == 0 { return completion }
    if let problem = scriptProblem { return problem }
    if let option = words.first, option.hasPrefix("-") {
      return absence(of: option, field: isPod ? "args" : "command").showing(logEvidence)
    }
    if isShell, let word = words.dropFirst().first, word.first != "-", !lookup.isScript(word),
      word.contains(" ") || lookup.has(word)
    {
      return Reason(
        subject, .invalid(.command),
        titled(
          Text(
            "runs \(line) without -c, so the shell takes \(Self.shown([word])) for the name of a script file",
            "运行 \(line) 时缺少 -c，shell 因此把 \(Self.shown([word])) 当成了脚本文件名")),
        fix: Text(
          "Put -c before the script, and the whole script in one string", "在脚本前加上 -c，并把整段脚本写成一个字符串"),
        evidence: logEvidence)
    }
    // These exit codes mean that a signal killed the process.
    if end.exitCode > 128, end.exitCode < 160 { return nil }
    if let joinedOption { return joinedOption }
    let isExplicitExit: Bool =
      words.last == "false" || words.last?.contains("exit \(end.exitCode)") == true
    if let program = words.first, end.exitCode == 127, !lookup.has(program) {
      return absence(of: program).showing(logEvidence)
    }
    if let cause = recordedFailure ?? reportedFailure { return cause }
    let ran: Reason = Reason(
      subject, isExplicitExit ? .invalid(.command) : .symptom,
      titled(Text("runs \(line), which ends with that code", "运行的 \(line) 以该退出码结束")))
    // A script may retry a request before it gives up.
    if !isExplicitExit || logsNetworkError, let failed = loggedFailure { return failed }
    return lastLogLine?.because(isExplicitExit ? ran : nil) ?? ran
  }

  /// Both amounts are in bytes.
  private func memoryShortage(used: Int64, limit: Int64) -> Reason {
    let dockerField: String = isComposeService ? "mem_limit" : "--memory"
    let field: String = isPod ? "resources.limits.memory" : dockerField
    let setting: Setting = isPod ? .field(field) : .resource("memory")
    let allowed: String = "\(limit >> 20)Mi"
    guard used < ContainerNotes.endlessMemory else {
      return Reason(
        subject, .exceeded(setting, needed: "more than " + allowed, limit: allowed),
        titled(
          Text(
            "kept allocating memory until it reached its limit of \(allowed), so the kernel killed it",
            "不断申请内存，直到达到 \(allowed) 的上限，因此被内核杀死")),
        fix: Text("Make the program use less memory", "减少程序的内存用量"))
    }
    let needed: String = "\(used >> 20)Mi"
    return Reason(
      subject, .exceeded(setting, needed: needed, limit: allowed),
      titled(
        Text(
          "needed \(needed) of memory or more, but may use \(allowed), so the kernel killed it",
          "至少需要 \(needed) 内存，但最多只能用 \(allowed)，因此被内核杀死")),
      fix: Text("Raise \(field), or make the program use less", "提高 \(field)，或减少程序的内存用量"))
  }

  /// Detects an option that is in the same argument as its value or another option, such as
  /// `"-p 80"`. `--name=two words` is valid.
  private var joinedOption: Reason? {
    let word: String? = words.dropFirst().first { word in
      word.hasPrefix("-") && word.first(where: " =".contains) == " "
        && word.drop(while: { $0 == "-" }).first?.isLetter == true
    }
    // Some programs accept such an argument, so report it only if no other cause is recorded or the
    // log mentions the value.
    guard let word, request == nil else { return nil }
    let value: String = word.split(separator: " ").dropFirst().first.map(String.init) ?? word
    guard notes.failure == nil || lines.contains(where: { $0.contains(value) }) else { return nil }
    let shown: String = Self.shown([masked(word)])
    return Reason(
      subject, .invalid(.command, value: word),
      titled(
        Text(
          "passes \(shown) as one argument, because no shell splits it at the spaces",
          "把 \(shown) 当作一个参数传入，因为没有 shell 按空格拆分它")),
      fix: Text("Make each option and each value a separate argument", "把每个选项和每个值都写成单独的参数"),
      evidence: logEvidence)
  }

  var isShell: Bool {
    ["sh", "bash", "ash"].contains(FilePath.split(words.first ?? "").name)
  }

  /// Explains an exit with code 0.
  private var completion: Reason {
    if let daemon = notes.daemon {
      let option: String = ["nginx": "-g 'daemon off;'", "httpd": "-f"][daemon] ?? "--daemonize no"
      return Reason(
        subject, .invalid(.command),
        titled(
          Text(
            "runs \(line), which puts \(daemon) in the background, and a container ends with its main process",
            "运行的 \(line) 把 \(daemon) 放到了后台，而主进程一结束，容器就结束")),
        fix: Text("Run it in the foreground: \(daemon) \(option)", "让它在前台运行：\(daemon) \(option)"),
        evidence: specEvidence("").map {
          $0.lacking(daemon == "nginx" ? "daemon off" : daemon + " " + option)
        })
    }
    if !hasInput, isShell && words.count == 1 || InterpreterPrompt.text(of: words) != nil {
      let dockerInput: String = isComposeService ? "stdin_open: true" : "-it"
      let input: String = isPod ? "stdin: true" : dockerInput
      let again = alwaysRestartPolicy.map {
        Text(", and \($0) starts it again", "，而 \($0) 每次都会重启它")
      }
      return Reason(
        subject, .invalid(.command),
        titled(
          Text(
            "runs \(line), which has no input and so exits at once\(again?.english ?? "")",
            "运行的 \(line) 没有输入，因此立即退出\(again?.chinese ?? "")")),
        severity: isPod && alwaysRestartPolicy == nil ? .remark : .fault,
        fix: Text(
          "Give it a long-running command, such as sleep infinity, or an input with \(input)",
          "给它一个长期运行的命令（如 sleep infinity），或用 \(input) 提供输入"))
    }
    guard let policy = alwaysRestartPolicy else {
      return Reason(
        subject, .applies(.command),
        titled(
          Text(
            "has finished \(command.english), and a container lasts only as long as its main process",
            "已运行完 \(command.chinese)，而容器只在主进程运行期间存在")), severity: .remark)
    }
    return Reason(
      subject, .invalid(.command),
      titled(
        Text(
          "runs \(command.english), which finishes, and \(policy) starts it again each time",
          "运行的 \(command.chinese) 会正常结束，而 \(policy) 每次都会重启它")),
      fix: Text(
        "End the command with a process that stays in the foreground, or run a one-off task \(isPod ? "as a Job" : "without that policy")",
        "让命令最后运行一个留在前台的进程；一次性任务\(isPod ? "请改用 Job" : "不要使用该策略")"))
  }

  /// The command line for a sentence. If it replaces the image's server, the text says so.
  var command: Text {
    guard let image = lookup.search.image, image.isServer, servers.isEmpty,
      !words.contains(where: { $0.contains(image.program) || lookup.isScript($0) })
    else { return Text(line, line) }
    return Text(
      "\(line) instead of the image's \(image.program)", "取代了镜像中 \(image.program) 的 \(line)")
  }

  private func startFailure(_ error: String) -> Reason {
    let last = String(error.split(separator: ": ").last { $0 != "unknown" } ?? "")
    var cause: Reason? = notes.failure.flatMap { reason(for: $0) }
    if let limit = tinyMemoryLimit {
      cause = Reason(
        subject, .invalid(.field("resources.limits.memory"), value: limit),
        titled(
          Text(
            "has a memory limit of \(limit), which is too low for any process",
            "的内存上限是 \(limit)，低到无法启动任何进程")),
        fix: Text(
          "Raise the limit and check its unit: Mi is mebibytes, m is thousandths of a byte",
          "提高上限并检查单位：Mi 是兆字节，m 是千分之一字节"))
    } else if cause == nil, let program = words.first, !lookup.has(program) {
      cause = absence(of: program)
    }
    if isPod, case .missing(.program(let name), .command?)? = cause?.rule, let fix = cause?.fix,
      let entrypoint = lookup.search.image?.entrypoint.first, entrypoint != name,
      !name.contains("/"), !isShell
    {
      cause?.fix = Text(
        "\(fix.english). If \(name) is an argument for \(entrypoint), put it in args: command replaces that entrypoint",
        "\(fix.chinese)。如果 \(name) 是给 \(entrypoint) 的参数，请写在 args 中：command 会取代该入口程序")
    }
    return
      (cause
      ?? Reason(
        subject, .invalid(.command),
        titled(Text("is refused by the runtime: \(last)", "被运行时拒绝：\(last)"))))
      .showing(inspection(String(last.prefix { $0 != "\"" })))
  }

  /// Explains why a program cannot be found.
  /// - Parameters:
  ///   - field: The spec field that names the program.
  ///   - title: Replaces `field` in the Chinese sentence.
  func absence(of name: String, field: String = "command", title: Text? = nil) -> Reason {
    let setting: Setting = field == "command" ? .command : .field(field)
    if name.contains(" ") {
      return Reason(
        subject, .invalid(setting, value: name),
        titled(
          Text(
            "has \(Self.shown([name])) as one word in its \(field), so all of it is taken for a program's name",
            "的 \(field) 把 \(Self.shown([name])) 写成了一个词，整串都被当作程序名")),
        fix: Text(
          "Make each argument a list item of its own, or run the line with sh -c",
          "把每个参数写成单独的列表项，或用 sh -c 运行这一行"))
    }
    if name.hasPrefix("-") {
      let isPodCommand: Bool = isPod && field == "command"
      // Without an ENTRYPOINT, args replace the program too.
      let takesOptions: Bool = isPodCommand && lookup.search.image?.entrypoint.isEmpty == false
      let field: String = isPodCommand && !takesOptions ? "command/args" : field
      return Reason(
        subject, .invalid(setting, value: name),
        titled(
          Text(
            "has the option \(name) in place of a program, because the image's command is replaced by its \(field)",
            "的 \(field) 取代了镜像的命令，选项 \(name) 因此被当成了程序名")),
        fix: Text(
          "Name the program first\(takesOptions ? ", or pass options to the entrypoint in args" : "")",
          "先写程序名\(takesOptions ? "，或用 args 向入口程序传递选项" : "")"))
    }
    let path: String? = name.contains("/") ? name : lookup.search.image?.path(ofProgram: name)
    if let cause = path.flatMap(missingFile) { return cause }
    if let found = lookup.file(path ?? "./" + name)?.path {
      if let cause = unexpanded(in: variables["PATH"] ?? "") { return cause }
      return Reason(
        subject, .missing(.program(name), namedBy: .variable("PATH")),
        titled(
          Text("has \(found), but that directory is not in its PATH", "中有 \(found)，但该目录不在 PATH 中")),
        fix: Text("Write the path, or add the directory to PATH", "写出路径，或把该目录加入 PATH"))
    }
    let limit: Limitation? = [
      MissingPrograms.limitation(executing: name, in: lookup.search.image, lookup.search),
      MissingPrograms.installed(name),
    ].compactMap { $0 }.first(where: limitations.contains)
    return limit.map { reason(for: $0) }
      ?? Reason(
        subject, .missing(.program(name), namedBy: setting),
        titled(
          Text(
            "needs \(name) for its \(field), but its image has no \(FilePath.split(name).name)",
            "的 \(title?.chinese ?? field + " ")需要 \(name)，但镜像中没有这个程序")),
        fix: Text(
          "Use a program that the image has\(name.hasSuffix("bash") && lookup.has("sh") ? ", such as sh" : ""), or an image with \(name)",
          "改用镜像中已有的程序，或换用带有 \(name) 的镜像"))
  }

  /// The first problem with a script that the command line names.
  private var scriptProblem: Reason? {
    let tokens = words.flatMap { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
    for (index, token) in tokens.prefix(32).enumerated() {
      let runner: String = tokens[..<index].last { !$0.hasPrefix("-") } ?? ""
      // Other programs have a -c too, usually for a configuration file.
      let hasShell: Bool = tokens[..<index].contains { $0.hasSuffix("sh") || $0 == "su" }
      let isCommand: Bool =
        index == 0 || ["&&", "exec", "--"].contains(tokens[index - 1])
        || tokens[index - 1] == "-c" && hasShell && !tokens[..<(index - 1)].contains("-c")
      let isRun: Bool = isCommand || runner.hasSuffix("sh") || [".", "source"].contains(runner)
      guard isRun || !lookup.isDeferred(token), let (path, text, _) = lookup.script(token) else {
        continue
      }
      var problem: ExecProblem? = isCommand ? lookup.problem(token)?.problem : nil
      // A shell runs a script without `#!` itself.
      if problem == .noShebang, index > 0 { problem = nil }
      if problem == nil, path.hasSuffix(".sh") || isCommand, text.utf8.contains(13) {
        problem = .carriageReturn
      }
      if let problem { return reason(for: problem, of: path) }
    }
    return nil
  }

  func reason(for problem: ExecProblem, of path: String) -> Reason {
    let file: String = FilePath.absolute(path, in: lookup.search.workingDirectory)
    switch problem {
    case .notExecutable:
      var reason = Reason(
        subject, .denied(.file(file)),
        titled(Text("runs \(path), which lacks the execute bit", "运行的 \(path) 没有执行权限")),
        fix: Text("Run chmod +x on it before the build or mount", "在构建或挂载之前对它执行 chmod +x"),
        evidence: execEvidence(["ls", "-lL", file], reading: file, shows: "").map {
          $0.lacking("-rwx")
        })
      if let volume = surroundings.volumes.holding(file), volume.kind == .generated {
        reason.fix = Text(
          "Set defaultMode: 0755 on the pod's volume for \(volume.title)",
          "在 Pod 中引用 \(volume.title) 的卷上设置 defaultMode: 0755")
        reason.isFixedElsewhere = true
      }
      return reason
    case .noShebang:
      return Reason(
        subject, .invalid(.file(file)),
        titled(
          Text(
            "runs \(path), which does not start with #!, so the kernel knows no interpreter for it",
            "运行的 \(path) 不是以 #! 开头，内核不知道该用哪个解释器")),
        fix: Text("Make #!/bin/sh its first line", "把 #!/bin/sh 写在第一行"),
        evidence: execEvidence(["head", "-1", file], reading: file, shows: "").map {
          $0.lacking("#!")
        })
    case .carriageReturn:
      return Reason(
        subject, .invalid(.file(file), value: "CRLF"),
        titled(
          Text(
            "runs \(path), which has Windows line endings (CRLF), so the last word of each line ends in CR",
            "运行的 \(path) 使用了 Windows 换行符（CRLF），每行最后一个词都带上了 CR")),
        fix: Text("Save the script with LF line endings", "用 LF 换行符保存脚本"),
        evidence: carriageReturns(in: file))
    case .missingInterpreter(let name):
      let line = Text("#! line in " + path, path + " 的 #! 行")
      return absence(of: name, field: line.english, title: line)
    }
  }
}
