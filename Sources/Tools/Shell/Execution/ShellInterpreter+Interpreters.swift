import Cluster
import Files
import Servers

// Runs programs such as Python and Node.js that come with an image or a package: their standard
// input, their interactive prompts, and `python -m pip` and `-m venv`.
extension ShellInterpreter {
  /// Runs a program that the image or a package provides.
  func serve(_ name: String, _ arguments: [String], _ system: inout System) throws(Halt) -> Int32 {
    guard Servers.isInterpreter(name) else { return try system.serve([name] + arguments) }
    let evalFlag: String = Servers.isNode(name) ? "-e" : "-c"
    if InterpreterPrompt.text(of: [name] + arguments) != nil {
      let waits: Bool = input.isTyped && system.hasOpenInput
      let code: String = try (waits ? system.awaitAttachedInput() : input.all(&system)).text
      return try system.serve([name, evalFlag, code])
    }
    if arguments.starts(with: ["-m", "pip"]) {
      let pip = PythonPackages(name: "pip3", python: name)
      guard pip.isPresent(&system) else { throw .exit(1, "\(name): No module named pip") }
      return try pip.run(Array(arguments.dropFirst(2)), input: [], &system)
    }
    if arguments.starts(with: ["-m", "venv"]) {
      return try VirtualEnvironment.create(Array(arguments.dropFirst(2)), with: name, &system)
    }
    // An interpreter sees only simulated files, so a script on the real disk is passed as source.
    if let script = arguments.first, !script.hasPrefix("-"), system.simulatedFile(script) == nil,
      let code = try system.find(script).text
    {
      let status: Int32 = try system.serve([name, evalFlag, code])
      if status != 0 { system.report(ServerLimitations.interpreters["scripts on the workstation"]) }
      return status
    }
    return try system.serve([name] + arguments)
  }

  /// Runs an interpreter's interactive prompt until input ends. Returns false if the command shows
  /// no prompt here.
  func prompt(_ name: String, _ arguments: [String], _ system: inout System) throws(Halt) -> Bool {
    guard input.isTyped, system.context.isInteractive,
      system.context.isTerminal || !system.hasOpenInput,
      let prompt = InterpreterPrompt.text(of: [name] + arguments),
      system.hasServer(name)
        || system.hasOwnProgram(name)
    else { return false }
    let isSimulated: Bool = Servers.isInterpreter(name)
    let isNode: Bool = Servers.isNode(name)
    if isSimulated {
      let version: String = system.interpreter(name).version
      system.print(isNode ? "Welcome to Node.js v\(version)." : "Python \(version) on linux")
    }
    var preamble: String = ""
    while let line = try system.readLine(prompt: prompt)?.withoutBlanks {
      if WordList.split("exit exit() quit quit() .exit /exit q").contains(line) { break }
      if line.isEmpty { continue }
      let target: Substring = line.prefix { $0.isLetter || $0.isNumber || " _,{}".contains($0) }
      let rest: Substring = line.dropFirst(target.count)
      let isImport: Bool =
        line.hasPrefix("import ") || line.hasPrefix("from ") || line.contains("= require(")
      let isStatement: Bool = isImport || rest.hasPrefix("=") && !rest.hasPrefix("==")
      // Earlier lines run again before each one, which is safe only if they have no side effects.
      let joinsPreamble: Bool = isImport || isStatement && !line.contains("(")
      let expression: Substring = line.hasSuffix(";") ? line.dropLast() : line[...]
      let printingCode: String =
        isNode
        ? "_ = (\(expression))\nconsole.log(typeof _ == 'string' ? `'${_}'` : _)"
        : "_ = (\(line))\nif _ is not None:\n  print(repr(_))"
      var status: Int32 = 1
      if isSimulated {
        status = try system.serve([
          name, isNode ? "-e" : "-c", preamble + (isStatement ? line : printingCode),
        ])
      }
      if status == 0, joinsPreamble { preamble += line + "\n" }
      if status != 0 || isStatement && !joinsPreamble {
        system.report(ServerLimitations.interpreters["the prompt of an interpreter"])
      }
    }
    return true
  }
}
