import Cluster
import Files

// Redirections: `>`, `<`, `2>&1` and the others.
extension ShellInterpreter {
  /// Applies redirections from left to right. Prints an error and returns false if one fails.
  mutating func redirect(
    _ redirections: [Redirection], _ system: inout System
  ) throws(Halt) -> Bool {
    for redirection in redirections {
      if let descriptor = redirection.descriptor, descriptor > 2 {
        system.note("\(descriptor)\(redirection.operator)", kind: "file descriptors above 2")
      }
      switch redirection.target {
      case .document(let number):
        guard documents.indices.contains(number) else { continue }
        input = Input(try expandToString(documents[number], &system))
      case .file(let word):
        if !redirection.isInput, let (files, appends) = try teeFiles(of: word, &system) {
          var sink: Sink = system.outputSink
          for file in files {
            if let copy = try open(file, appending: appends, &system) { sink = .both(sink, copy) }
          }
          send(redirection, to: sink, &system)
          continue
        }
        let target = try expandToString(word, &system)
        guard try redirect(redirection, to: target, &system) else { return false }
      }
    }
    return true
  }

  private mutating func redirect(
    _ redirection: Redirection, to target: String, _ system: inout System
  ) throws(Halt) -> Bool {
    if isBash(system), redirection.operator != "<<<",
      let device = ["/dev/tcp", "/dev/udp"].first(where: { target.hasPrefix($0 + "/") })
    {
      system.note(device)
      guard device == "/dev/tcp" else {
        system.printError("bash: \(target): not supported")
        return false
      }
      guard try connects(to: target, &system) else { return false }
      if redirection.descriptor ?? 0 > 2 { return true }
      return try redirect(redirection, to: "/dev/null", &system)
    }
    switch redirection.operator {
    case ">&"
    where !isDash(system) && redirection.descriptor == nil && Int(target) == nil && target != "-":
      return try redirect(
        Redirection(operator: "&>", target: redirection.target), to: target, &system)
    case "<<<":
      guard isBash(system) else {
        throw .exit(2, "\(errorPrefix): Syntax error: redirection unexpected")
      }
      input = Input(target + "\n")
      return true
    case "<", "<>":
      if target == "/dev/null" {
        input = Input("")
        return true
      }
      if system.isEndlessDevice(target) {
        input = Input(system.content(ofDevice: target))
        return true
      }
      switch try system.find(target) {
      case .bytes(let bytes): input = Input(bytes)
      case .folder:
        system.printError(errorMessage(.isFolder, toOpen: target, &system))
        return false
      case .missing(let reason):
        let isDenied = reason == FileProblem.denied.text
        system.printError(errorMessage(isDenied ? .denied : .missing, toOpen: target, &system))
        return false
      }
      return true
    case ">&", "<&":
      return duplicate(redirection.descriptor ?? 1, target, &system)
    default: break
    }
    guard let sink = try open(target, appending: redirection.operator.hasSuffix(">>"), &system)
    else { return false }
    send(redirection, to: sink, &system)
    return true
  }

  private func send(_ redirection: Redirection, to sink: Sink, _ system: inout System) {
    switch redirection.operator {
    case "&>", "&>>":
      system.outputSink = sink
      system.errorSink = sink
    default:
      if redirection.descriptor == 2 {
        system.errorSink = sink
      } else if (redirection.descriptor ?? 1) == 1 {
        system.outputSink = sink
      }
    }
  }

  /// Opens and closes a connection to `/dev/tcp/HOST/PORT`. Prints an error and returns false if
  /// that fails.
  private func connects(to path: String, _ system: inout System) throws(Halt) -> Bool {
    let operands: [String] = path.split(separator: "/").dropFirst(2).map(String.init)
    guard operands.count == 2 else {
      system.printError("bash: \(path): \(FileProblem.missing.text)")
      return false
    }
    let sink: Sink = system.errorSink
    system.beginCapture()
    system.errorSink = system.outputSink
    let status: Int32? = try system.runTool(["nc", "-zv", "--"] + operands, input: [])
    system.errorSink = sink
    let report: String = system.endCapture().text.trimmed
    if status == 0 { return true }
    let reason: String =
      report.split(separator: ": ").last.map(String.init) ?? "Network is unreachable"
    let isConnectError: Bool = status == nil || report.hasPrefix("nc: connect")
    system.printError("bash: \(isConnectError ? "connect" : operands[0]): \(reason)")
    system.printError("bash: \(path): \(isConnectError ? reason : "Invalid argument")")
    return false
  }

  private mutating func duplicate(
    _ descriptor: Int, _ target: String, _ system: inout System
  ) -> Bool {
    let sink: Sink
    switch target {
    case "1": sink = system.outputSink
    case "2": sink = system.errorSink
    case "-": sink = .nowhere
    case "0": return true
    case "3", "4", "5", "6", "7", "8", "9":
      system.note(">&" + target, kind: "file descriptors above 2")
      return true
    default:
      system.printError("sh: \(line): Syntax error: Bad fd number")
      return false
    }
    if descriptor == 2 {
      system.errorSink = sink
    } else if descriptor == 1 {
      system.outputSink = sink
    }
    return true
  }

  private mutating func open(
    _ path: String, appending: Bool, _ system: inout System
  ) throws(Halt) -> Sink? {
    func refuse(_ problem: FileProblem) -> Sink? {
      system.printError(errorMessage(problem, toCreate: path, system))
      return nil
    }
    switch path {
    case "/dev/null": return .nowhere
    case "/dev/stdout", "/dev/fd/1", "/proc/1/fd/1", "/proc/self/fd/1": return system.outputSink
    case "/dev/stderr", "/dev/fd/2", "/proc/1/fd/2", "/proc/self/fd/2": return system.errorSink
    case "": return refuse(.missing)
    default: break
    }
    switch try system.openKernelParameter(at: path) {
    case .success(let file)?: return .file(file)
    case .failure(let problem)?: return refuse(problem)
    case nil: break
    }
    if appending { try system.copyUp(path) }
    switch try system.open(path, appending: appending) {
    case .success(let file): return .file(file)
    case .failure(let problem): return refuse(problem)
    }
  }

  // MARK: Error messages of bash, BusyBox's ash and dash

  private func errorMessage(
    _ problem: FileProblem, toOpen file: String, _ system: inout System
  ) -> String {
    system.record(.open(system.absolute(file), problem, system.actingUser))
    if isBash(system) { return "bash: \(file): \(problem.text)" }
    let isMissing = problem == .missing
    if system.imageBase.isBusybox {
      return "sh: can't open \(file): \(isMissing ? "no such file" : problem.text)"
    }
    return "\(errorPrefix): cannot open \(file): \(isMissing ? "No such file" : problem.text)"
  }

  private func errorMessage(
    _ problem: FileProblem, toCreate file: String, _ system: System
  ) -> String {
    if isBash(system) { return "bash: \(file): \(problem.text)" }
    let isMissing = problem == .missing || problem == .notFolder
    if system.imageBase.isBusybox {
      return "sh: can't create \(file): \(isMissing ? "nonexistent directory" : problem.text)"
    }
    return
      "\(errorPrefix): cannot create \(file): \(isMissing ? "Directory nonexistent" : problem.text)"
  }
}
