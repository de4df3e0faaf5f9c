import Cluster
import Files
import Messages

// Runs files as programs, like execve(2).
extension ShellInterpreter {
  /// Runs a script with the interpreter on its `#!` line, or else with the shell. Nil if the file
  /// does not exist.
  mutating func runFile(
    _ path: String, _ arguments: [String], _ frame: Frame, replacing: Bool, _ system: inout System
  ) throws(Halt) -> Flow? {
    func fail(_ status: Int32, _ message: String, _ system: inout System) -> Flow {
      system.printError(message)
      system.record(.exec(path, status == 126 ? .denied : .missing))
      system.session.status = status
      return .next
    }
    let prefix: String = "\(dialectErrorPrefix(system)): \(path): "
    let text: String
    switch try system.find(path) {
    case .bytes(let bytes): text = bytes.text
    case .folder:
      return fail(126, prefix + (isBash(system) ? FileProblem.isFolder : .denied).text, &system)
    case .missing(FileProblem.denied.text):
      return fail(126, prefix + FileProblem.denied.text, &system)
    case .missing: return nil
    }
    guard try system.mayExecute(path) else {
      system.explain(
        Reason(
          .command, .denied(.file(path)),
          Text("\(path) lacks execute permission", "\(path) 没有执行权限"),
          fix: Text("Run chmod +x \(path)", "运行 chmod +x \(path)"),
          evidence: [Evidence("ls -l " + shellQuoted(path)).lacking("-rwx")]))
      return fail(126, prefix + FileProblem.denied.text, &system)
    }
    if text.utf8.starts(with: "\u{7F}ELF".utf8) {
      let name: String = FilePath.split(path).name
      system.report(MissingPrograms.installed(name))
      return fail(127, notFound(name, system, suggests: false), &system)
    }
    guard let shebang = Shebang(text) else {
      return try invoke(
        isBash(system) ? "bash" : "sh", [path] + arguments, frame, replacing: replacing, &system)
    }
    guard shebang.interpreter.contains("/"), canRun(shebang.interpreter, &system) else {
      system.report(limitation(ofCommand: shebang.interpreter, &system))
      return fail(
        127, prefix + (isBash(system) ? "cannot execute: required file not found" : "not found"),
        &system)
    }
    var words: [String] = shebang.argument.map { [$0] } ?? []
    if FilePath.programName(shebang.interpreter) == "env", let program = shebang.argument {
      if program.hasPrefix("-S ") {
        words = program.split(separator: " ").dropFirst().map(String.init)
      } else if !canRun(program, &system) {
        system.report(limitation(ofCommand: program, &system))
        let message: String =
          system.imageBase.isBusybox
          ? "env: can't execute '\(program)'"
          : "\(shebang.interpreter): ‘\(program.replacing("\r", with: "\\r"))’"
        return fail(127, "\(message): \(FileProblem.missing.text)", &system)
      }
    }
    return try invoke(
      shebang.interpreter, words + [path] + arguments, frame, replacing: replacing, &system)
  }

  /// The command that a symbolic link to a simulated program runs; nil for any other name.
  ///
  /// Many simulated programs have no file, so the link may dangle.
  func linkedProgram(_ name: String, _ system: inout System) -> [String]? {
    guard var path = system.link(named: name) else { return nil }
    let linkName: String = FilePath.split(name).name
    // Linux follows at most 40 links.
    for _ in 0..<40 {
      guard let target = system.linkTarget(at: path) else { return nil }
      path = FilePath.absolute(target, in: FilePath.split(path).folder)
      // BusyBox chooses its applet by the name that it was called with.
      if system.realPath(path).map({ FilePath.split($0).name }) == "busybox" {
        return ["busybox", linkName]
      }
      if builtin(named: path, &system) != nil || hasProgram(path, &system) || system.hasServer(path)
      {
        return [path]
      }
    }
    return nil
  }

  /// Whether the files of a container or a node hide a simulated program, because its executable is
  /// missing or a script shadows it. Nil for the shell's builtins, which need no file.
  func override(of name: String, _ system: inout System) -> ProgramOverride? {
    if FilePath.programName(name) == "containerd", system.lacksContainerd() { return .lost }
    if name.hasPrefix("/"), system.packagedPath(of: FilePath.programName(name)) != nil,
      system.simulatedFile(name)?.isFile != true
    {
      return .lost
    }
    guard isInContainer(system), Builtin(rawValue: name)?.isProgram != false,
      !["[", "[[", "echo", "false", "kill", "printf", "pwd", "test", "time", "true"].contains(name)
    else { return nil }
    return system.override(ofProgram: name)
  }

  /// The absolute path of a simulated program that is named by a relative one, such as `bin/sh`.
  func systemPath(of name: String, _ system: inout System) -> String? {
    guard name.utf8.contains(UInt8(ascii: "/")) else { return nil }
    let path: String = system.absolute(name)
    guard path != name, path.dropFirst().contains("/"),
      builtin(named: path, &system) != nil || hasProgram(path, &system)
    else { return nil }
    return path
  }

  private func canRun(_ name: String, _ system: inout System) -> Bool {
    if override(of: name, &system) == .lost { return false }
    return builtin(named: name, &system) != nil || hasProgram(name, &system)
      || system.hasServer(name)
      || system.executable(name).flatMap { system.worldFile($0) } != nil
  }
}

extension System {
  /// The absolute path of the symbolic link that a command's name refers to, directly or in `PATH`.
  fileprivate mutating func link(named name: String) -> String? {
    let paths: [String] = name.contains("/") ? [name] : searchFolders().map { "\($0)/\(name)" }
    let first: String? = paths.first { (try? node(at: $0, followsLast: false).get()) != nil }
    guard let first, linkTarget(at: first) != nil else { return nil }
    return absolute(first)
  }

  fileprivate mutating func linkTarget(at path: String) -> String? {
    guard case .success(let node) = node(at: path, followsLast: false),
      case .link(let target) = node.content
    else { return nil }
    return target
  }

  /// The path of a program that a package installed on this node; nil for any other program, and on
  /// anything but a node.
  mutating func packagedPath(of name: String) -> String? {
    guard case .host = context.place,
      Self.nodePrograms.contains(name)
    else { return nil }
    let path: String = "/usr/bin/" + name
    return simulatedFile(path)?.isFile == true ? path : nil
  }

  mutating func mayExecute(_ path: String) throws(Halt) -> Bool {
    if case .success(let node) = node(at: path) { return may(.execute, node, at: path) }
    return try diskMode(of: path) & 0o111 != 0
  }
}

extension ShellSession {
  /// Resets the state that a child shell does not inherit.
  mutating func begin(isBash: Bool) {
    self.isBash = isBash
    isPOSIX = !isBash
    isScript = false
    exitsOnError = false
    isTracing = false
    refusesUnset = false
    failsPipes = false
    exportsAll = false
    traps = [:]
    aliases = [:]
    jobs = []
    functions = [:]
    variables = environment
    variables["PWD"] = folder
    if !exported.contains("PWD") { exported.append("PWD") }
  }
}
