import Cluster
import Resources

// Simple commands: expands the words, applies assignments and redirections, and runs the command.
extension ShellInterpreter {
  mutating func runSimple(
    _ assignments: [Assignment], _ words: [Word], _ redirections: [Redirection],
    _ system: inout System
  ) throws(Halt) -> Flow {
    if case .frame(let frame)? = resumption.first { return try resume(frame, &system) }
    let replacesShell = isTail && system.session.traps.isEmpty
    isTail = false
    substitutionStatus = nil
    try system.beginCommand()
    let fields =
      try words.first?.bare == "[["
      ? conditionWords(words, &system) : expandToFields(words, &system)
    system.trackComparisons(in: fields, from: words)
    var values: [(name: String, value: String)] = []
    for assignment in assignments {
      guard assignment.isPlain else {
        try assign(
          assignment, isLocal: assignment.isDeclared && Self.declaresLocals(fields), &system)
        continue
      }
      let value: String = try expandToString(assignment.value, &system)
      values.append((assignment.name, value))
      // In `a=1 b=$a`, each assignment sees those before it.
      if words.isEmpty { try assign(assignment.name, value, &system) }
    }
    if system.session.isTracing {
      let shown = values.map { "\($0.name)=\(traced($0.value))" } + fields.map(traced)
      system.printError("+ " + shown.joined(separator: " "))
    }
    let propagatesFailure: Bool = beginRecording(fields, &system)
    var frame = Frame(system, input)
    let hasInput = redirections.contains { $0.isInput }
    guard try redirect(redirections, &system) else {
      leave(frame, &system)
      system.session.status = fields.isEmpty || system.dialect == .bash ? 1 : 2
      endRecording(fields.first, &system)
      logFailure(of: fields, &system)
      return .next
    }
    guard let name = fields.first else {
      for (name, value) in values { try assign(name, value, &system) }
      leave(frame, &system)
      system.session.status = substitutionStatus ?? 0
      endRecording(nil, &system)
      return .next
    }
    if !values.isEmpty { frame.outerSession = Shared(wrappedValue: system.session) }
    frame.assigned = values.map(\.name)
    for (name, value) in values {
      try assign(name, value, &system)
      if !system.session.exported.contains(name) { system.session.exported.append(name) }
    }
    let flow = try invoke(
      name, Array(fields.dropFirst()), frame, replacing: replacesShell, &system)
    if try !system.flushKernelParameter(system.outputSink) {
      system.printError("\(name): write error: Invalid argument")
      system.session.status = 1
    }
    if !propagatesFailure { endRecording(name, &system) }
    logFailure(of: fields, &system)
    // The redirections of `exec > FILE` are permanent. Those of any other command are undone.
    if !(name == "exec" && fields.count == 1) {
      leave(frame, &system, restoringInput: hasInput)
    }
    frame.restoreAssigned(in: &system.session)
    // Bash never puts an array into the environment.
    for array in assignments where array.list != nil {
      system.session.exported.removeAll { $0 == array.name }
    }
    return flow
  }

  private func logFailure(of words: [String], _ system: inout System) {
    guard system.session.status != 0 else { return }
    CommandLog.current?.add(
      CommandLog.Failure(
        words: words, exit: system.session.status, isTested: conditionDepth > 0,
        isAnticipated: conditionDepth > (loopDepth == 0 ? prerequisiteDepth : 0)),
      process: system.pid)
  }

  /// Expands the words of `[[ … ]]` without field splitting. In a pattern or a regular expression,
  /// quoted characters are escaped so that they match literally.
  private mutating func conditionWords(
    _ words: [Word], _ system: inout System
  ) throws(Halt) -> [String] {
    var texts: [String] = []
    for word in words {
      guard ["=", "==", "!=", "=~"].contains(texts.last) else {
        texts.append(try expandToString(word, &system))
        continue
      }
      let pattern = try expandToPattern(word, &system)
      var text = String.UnicodeScalarView()
      for (scalar, isQuoted) in zip(pattern.scalars, pattern.quoted) {
        if texts.last == "=~" {
          if isQuoted, #"\.[(){*+?|^$"#.unicodeScalars.contains(scalar) { text.append("\\") }
          text.append(scalar)
          continue
        }
        let isSpecial = isQuoted && "*?[".unicodeScalars.contains(scalar)
        text.append(contentsOf: isSpecial ? ["[", scalar, "]"] : [scalar])
      }
      texts.append(String(text))
    }
    return texts
  }

  private func traced(_ word: String) -> String { shellQuoted(word) }

  /// Resumes inside the script or function in which the checkpoint was saved.
  private mutating func resume(_ frame: Frame, _ system: inout System) throws(Halt) -> Flow {
    resumption.removeFirst()
    path.append(.frame(frame))
    defer { path.removeLast() }
    var flow = Flow.next
    switch resumption.first {
    case .script(let text)?:
      resumption.removeFirst()
      let nesting = nestingState(system)
      do throws(Halt) { flow = try runScript(text, &system) } catch {
        // An error ends only the shell in which it occurs, not the parent shell.
        guard frame.session != nil, case .exit(let status, let message) = error else { throw error }
        restore(nesting, &system)
        if !message.isEmpty { system.printError(message) }
        system.session.status = status
      }
      if frame.session != nil {
        try runExitTrap(&system)
        flow = .next
      }
    case .function(let name)?:
      resumption.removeFirst()
      flow = try runFunction(name, &system)
    default: break
    }
    leave(frame, &system)
    system.session.arguments = frame.arguments
    system.session.name = frame.name
    frame.restoreAssigned(in: &system.session)
    return flow
  }

  /// Runs a function, builtin or program by name. A failure sets the exit code and prints a
  /// message.
  /// - Parameter replacing: true if the command replaces the shell's process, as with `exec`.
  mutating func invoke(
    _ name: String, _ arguments: [String], _ frame: Frame, replacing: Bool = false,
    _ system: inout System
  ) throws(Halt) -> Flow {
    if let text = system.session.functions[name], !functions.contains(where: { $0.name == name }) {
      _ = try run(text: text, &system)
    }
    try system.enterLevel()
    defer { system.leaveLevel() }
    if functions.contains(where: { $0.name == name }) {
      path.append(.frame(frame))
      system.session.arguments = arguments
      let flow = try runFunction(name, &system)
      path.removeLast()
      system.session.arguments = frame.arguments
      return flow
    }
    let name: String =
      isKubectlShortcut(name, &system) ? "kubectl" : systemPath(of: name, &system) ?? name
    switch override(of: name, &system) {
    case .lost?:
      system.record(.exec(name, .missing))
      system.printError(notFound(name, system))
      system.session.status = 127
      return .next
    case .script(let file)?:
      if let flow = try runFile(file, arguments, frame, replacing: replacing, &system) {
        return flow
      }
    case nil: break
    }
    let nesting = nestingState(system)
    if let builtin = builtin(named: name, &system) {
      if builtin.isProcess {
        system.begin(program: [name] + arguments, replacing: replacing)
      }
      let flow = try run(builtin, arguments, frame, &system)
      system.running = nesting.running
      return flow
    }
    if !hasProgram(name, &system), !system.hasServer(name) {
      if let words = linkedProgram(name, &system) {
        let all: [String] = words.dropFirst() + arguments
        return try invoke(words[0], all, frame, replacing: replacing, &system)
      }
      if let file = system.executable(name),
        let flow = try runFile(file, arguments, frame, replacing: replacing, &system)
      {
        return flow
      }
    }
    system.begin(program: [name] + arguments, replacing: replacing)
    do throws(Halt) {
      system.session.status = try runCommand(name, arguments, &system)
    } catch {
      guard case .exit(let status, let message) = error else { throw error }
      if status == 127 { system.record(.exec(name, .missing)) }
      restore(nesting, &system)
      if !message.isEmpty { system.printError(message) }
      system.session.status = status
    }
    system.running = nesting.running
    return .next
  }

  /// Runs an external program, as opposed to a builtin or a function.
  mutating func runCommand(
    _ name: String, _ arguments: [String], _ system: inout System
  ) throws(Halt) -> Int32 {
    if try prompt(name, arguments, &system) { return 0 }
    if let command = shell.command(FilePath.programName(name)), hasProgram(name, &system) {
      try system.rejectUnsimulatedOption(arguments, of: command.name)
      return try run(command, arguments, &system)
    }
    // A program that belongs to the image, as in `nginx -s reload`.
    if system.hasServer(name) { return try serve(name, arguments, &system) }
    throw missing(name, &system)
  }

  /// True if a simulated `Command` is available here. A client such as kubectl exists only on
  /// machines and in its own image.
  func hasProgram(_ name: String, _ system: inout System) -> Bool {
    guard let command = shell.command(FilePath.programName(name)) else { return false }
    if name == "[[" { return !isDash(system) }
    if command is any TutorProgram, system.executable(name) != nil { return false }
    if !isInContainer(system) { return true }
    if let tool = command as? any ImageSpecificCommand, !tool.isPresent(&system) { return false }
    return command.isInContainers
      ? system.hasPackaged(FilePath.programName(name)) : system.hasOwnProgram(name)
  }

  func isInContainer(_ system: System) -> Bool {
    if case .container = system.context.place { true } else { false }
  }

  // MARK: Scripts and functions

  /// Runs source code in the current shell, and records it in `path` for checkpoints.
  mutating func runScript(_ text: String, _ system: inout System) throws(Halt) -> Flow {
    path.append(.script(text))
    let flow = try run(text: text, &system)
    path.removeLast()
    return flow
  }

  mutating func runFunction(_ name: String, _ system: inout System) throws(Halt) -> Flow {
    guard let function = functions.last(where: { $0.name == name }) else { return .next }
    guard callDepth < Self.callLimit.count else { throw system.refuse(Self.callLimit, by: "sh") }
    callDepth += 1
    path.append(.function(name))
    let before = documents
    documents = function.documents
    var flow = Flow.next
    for statement in function.body { flow = try run(statement, &system) }
    restoreLocals(&system)
    documents = before
    path.removeLast()
    callDepth -= 1
    return flow == .returnFromFunction ? .next : flow
  }
}

extension FilePath {
  /// The program name for a path in a standard directory: `sh` for `/bin/sh`.
  static func programName(_ name: String) -> String {
    for folder in ["/bin/", "/usr/bin/", "/usr/local/bin/", "/sbin/", "/usr/sbin/"]
    where name.hasPrefix(folder) {
      return String(name.dropFirst(folder.count))
    }
    // Minimal images keep their only program in the root directory: `/stress`.
    return name.hasPrefix("/") && !name.dropFirst().contains("/") ? String(name.dropFirst()) : name
  }
}
