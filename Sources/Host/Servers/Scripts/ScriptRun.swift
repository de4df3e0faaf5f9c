import Files

/// A tree-walking interpreter for a subset of Python and JavaScript. One value lasts for one call
/// into the script, such as startup, a request or a timer. `ScriptServer` keeps `memory` between
/// calls.
///
/// Objects and scopes are indices into `memory`. All work is counted in `effort`, so a script stops
/// at the same point on every machine. A feature that is not simulated throws a `ScriptStop` that
/// the script cannot catch, and is reported as a limitation rather than as the script's error.
///
/// This file has variables, statements and calls. The extensions are:
/// - The language: `+Expressions` (operators), `+Values` (truth, formatting, JSON and indexing) and
///   `+Methods` (methods of strings, lists and dictionaries).
/// - Libraries: `+Modules` (imports), `+Libraries` (built-ins and the standard library), `+Waiting`
///   (sleep and timers) and `+Redis` (Redis clients).
/// - Web applications: `+Web` (the APIs of Node.js's http, Express, Flask and FastAPI) and
///   `+Requests` (routing a request to their handlers).
struct ScriptRun {
  let language: ScriptLanguage
  var memory: ScriptMemory
  var host: ServerHost
  /// The scope of the current module.
  var globals = 0
  let effort = ScriptEffort()
  /// The call depth, which is limited.
  var depth = 0
  /// The number of enclosing expressions that need the running code's result. A script can sleep
  /// only when this is 0.
  var expressionDepth: Int = 0
  /// False where simulated time cannot pass, such as during a request.
  var canWait: Bool = false
  /// The current line, for error messages.
  var line = 1
  /// The file that could not be parsed.
  var failedFile: String?
  /// The variable of the latest `getenv`, if it was not set.
  var unsetVariable: String?
  /// The request being handled.
  var request = ScriptValue.nothing
  /// The error that is being handled: a bare `raise` throws it again.
  private(set) var caught = ScriptValue.nothing

  init(_ language: ScriptLanguage, _ memory: ScriptMemory, _ host: ServerHost) {
    self.language = language
    self.memory = memory
    self.host = host
  }

  /// Where control goes after a statement.
  enum Flow {
    case next, breakLoop, continueLoop
    case returnValue(ScriptValue)
  }

  // MARK: Allocation

  mutating func list(_ items: [ScriptValue], isTuple: Bool = false) -> ScriptValue {
    .object(
      memory.add(ScriptObject(kind: "list", items: items, isTuple: isTuple && language == .python)))
  }

  mutating func record(_ fields: ScriptFields, kind: String = "record") -> ScriptValue {
    .object(memory.add(ScriptObject(kind: kind, fields: fields)))
  }

  /// An error that the script may catch.
  mutating func error(_ kind: String, _ message: String, _ failure: FailedCall? = nil) -> ScriptStop
  {
    let fields = ScriptFields(["name": .text(kind), "message": .text(message)])
    return .raised(
      .object(memory.add(ScriptObject(kind: "error", fields: fields, failure: failure))))
  }

  /// The failed operation that caused an uncaught error, or else the error with its source
  /// location.
  func failure(of raised: ScriptValue) -> FailedCall {
    let error: ScriptObject? = object(raised)
    if let failure = error?.failure { return failure }
    let parts: [String] = ["name", "message"].compactMap { error?.fields[$0] }.map { text($0) }
    let file: String = failedFile ?? memory.modules.first?.name ?? ""
    // A function's code does not know its file, so the line is certain only in a program of one file.
    return .source(
      file: file, line: memory.modules.count > 1 ? nil : line,
      error: parts.isEmpty ? text(raised) : parts.joined(separator: ": "),
      host.files.entry(at: file)?.node.content)
  }

  func object(_ value: ScriptValue) -> ScriptObject? {
    if case .object(let id) = value { memory[id] } else { nil }
  }

  // MARK: Names

  func find(_ name: String, from scope: Int) -> ScriptValue? {
    var current: Int? = scope
    while let here = current {
      if let value = memory[here].fields[name] { return value }
      current = memory[here].parent
    }
    return nil
  }

  mutating func declare(_ name: String, _ value: ScriptValue, in scope: Int) {
    if !memory[scope].constants.isEmpty { memory[scope].constants.removeAll { $0 == name } }
    memory[scope].fields[name] = value
  }

  private mutating func assign(_ name: String, _ value: ScriptValue, in scope: Int)
    throws(ScriptStop)
  {
    if language == .python {
      let isShared = memory[scope].globalNames.contains(name)
      return memory[isShared ? root(of: scope) : scope].fields[name] = value
    }
    var owner: Int = scope
    while memory[owner].fields[name] == nil, let parent = memory[owner].parent { owner = parent }
    if memory[owner].constants.contains(name) {
      throw error("TypeError", "Assignment to constant variable.")
    }
    memory[owner].fields[name] = value
  }

  /// The module scope that encloses a scope.
  func root(of scope: Int) -> Int {
    var current = scope
    while let parent = memory[current].parent { current = parent }
    return current
  }

  /// Assigns a value to a target, destructuring it if necessary. `isNew` declares the names in
  /// `scope`.
  mutating func put(
    _ value: ScriptValue, into target: ScriptTarget, _ scope: Int, isNew: Bool = false
  ) throws(ScriptStop) {
    switch target {
    case .name(let name) where isNew: declare(name, value, in: scope)
    case .name(let name): try assign(name, value, in: scope)
    case .member(let object, let name):
      let owner: ScriptValue = try evaluate(object, scope)
      if case .library(let module) = owner { throw .unsupported("setting '\(module).\(name)'") }
      guard case .object(let id) = owner else {
        throw error("TypeError", "Cannot set properties of undefined (setting '\(name)')")
      }
      memory[id].fields[name] = value
    case .index(let object, let key):
      guard case .object(let id) = try evaluate(object, scope) else {
        throw error("TypeError", "object does not support item assignment")
      }
      let key = try evaluate(key, scope)
      if memory[id].isTuple {
        throw error("TypeError", "'tuple' object does not support item assignment")
      }
      if memory[id].kind == "list", case .number(let number) = key {
        let index = number < 0 ? memory[id].items.count + Int(number) : Int(clamping: number)
        // JavaScript appends at the index after the last.
        let end: Int = memory[id].items.count + (language == .python ? 0 : 1)
        guard index >= 0, index < end else {
          throw error("IndexError", "list assignment index out of range")
        }
        if index == memory[id].items.count {
          memory[id].items.append(value)
        } else {
          memory[id].items[index] = value
        }
      } else {
        // Field lookup is a linear search.
        try spend(parts: memory[id].fields.names.count)
        memory[id].fields[text(key)] = value
      }
    case .list(let targets):
      let items = try items(of: value)
      for (index, target) in targets.enumerated() {
        if case .rest(let rest) = target {
          let left = list(Array(items.dropFirst(index)))
          try put(left, into: rest, scope, isNew: isNew)
        } else {
          let item = items.indices.contains(index) ? items[index] : .nothing
          try put(item, into: target, scope, isNew: isNew)
        }
      }
    case .record(let members):
      for (key, target) in members {
        try put(try member(value, key), into: target, scope, isNew: isNew)
      }
    case .withDefault(let target, let preset):
      try put(
        value == .nothing ? try evaluate(preset, scope) : value, into: target, scope, isNew: isNew)
    case .rest(let target): try put(value, into: target, scope, isNew: isNew)
    }
  }

  // MARK: Statements

  func step() throws(ScriptStop) {
    effort.step()
    try checkEffort()
  }

  func spend(parts count: Int) throws(ScriptStop) {
    effort.spend(parts: count)
    try checkEffort()
  }

  func checkEffort() throws(ScriptStop) {
    if effort.isTooDeep {
      throw .unsupported(
        "formatting a value with more than \(ScriptEffort.maximumValueDepth) levels")
    }
    if effort.isSpent {
      throw .unsupported(
        "a script that takes more than \(ScriptEffort.maximumSteps) steps in one go")
    }
  }

  /// Charges the cost of making a value, excluding the cost of its parts.
  func spend(making value: ScriptValue) throws(ScriptStop) {
    switch value {
    case .text(let text): try spend(parts: text.utf8.count)
    case .object(let id) where memory[id].kind == "list":
      try spend(parts: memory[id].items.count)
    default: return
    }
  }

  mutating func run(_ body: [ScriptStatement], _ scope: Int) throws(ScriptStop) -> Flow {
    // JavaScript can call a function above its declaration.
    if language == .javaScript {
      for case .define(let function, _, _) in body {
        declare(function.name, closure(function, scope), in: scope)
      }
    }
    for (index, statement) in body.enumerated() {
      if language == .javaScript, case .define = statement { continue }
      let flow: Flow
      do throws(ScriptStop) { flow = try run(statement, scope) } catch {
        throw suspending(error) { $0.rest += body[(index + 1)...] }
      }
      if case .next = flow { continue }
      return flow
    }
    return .next
  }

  private mutating func run(
    _ statement: ScriptStatement, _ scope: Int
  ) throws(ScriptStop) -> Flow {
    try step()
    switch statement {
    case .expression(.call(let callee, let argumentList), let line) where language == .python:
      self.line = line
      let function: ScriptValue = try evaluate(callee, scope)
      try run(call: function, try arguments(argumentList, scope))
    case .expression(let value, let line):
      self.line = line
      _ = try evaluate(value, scope)
    case .declare(let target, let value, let line):
      self.line = line
      let found = try value.map { value throws(ScriptStop) in try evaluate(value, scope) }
      try put(found ?? .nothing, into: target, scope, isNew: true)
    case .define(let function, let decorators, let line):
      self.line = line
      var value = closure(function, scope)
      for decorator in decorators.reversed() {
        let decorate = try evaluate(decorator, scope)
        value = try call(decorate, ScriptArguments([value]))
      }
      declare(function.name, value, in: scope)
    case .conditional(let cases, let otherwise):
      for (condition, body) in cases where isTrue(try evaluate(condition, scope)) {
        return try run(body, scope)
      }
      return try run(otherwise, scope)
    case .whileLoop(let condition, let body):
      while isTrue(try evaluate(condition, scope)) {
        if let flow = try iterate(body, scope, of: statement) { return flow }
      }
    case .forEach(let target, let list, let ofKeys, let body):
      let value = try evaluate(list, scope)
      let items = ofKeys ? keys(of: value) : try items(of: value)
      return try run(.forEachValue(target, items[...], body), scope)
    case .forEachValue(let target, var items, let body):
      while let item = items.popFirst() {
        try put(item, into: target, scope, isNew: true)
        if let flow = try iterate(body, scope, of: .forEachValue(target, items, body)) {
          return flow
        }
      }
    case .resumedLoop(let rest, let loop):
      if let flow = try iterate(rest, scope, of: loop) { return flow }
      return try run(loop, scope)
    case .resumedCall(let rest, let callScope): _ = try run(function: rest, callScope)
    case .block(let body):
      return try run(body, memory.add(ScriptObject(kind: "scope", parent: scope)))
    case .freeze(let names): memory[scope].constants += names
    case .forLoop(let start, let condition, let update, let body):
      _ = try run(start, scope)
      while try condition.map({ value throws(ScriptStop) in isTrue(try evaluate(value, scope)) })
        ?? true
      {
        if let flow = try iterate(body, scope, of: statement) { return flow }
        if let update { _ = try evaluate(update, scope) }
      }
    case .tryCatch(let body, let catches, let elseBody, let finallyBody):
      return try attempt(body, catches, elseBody, finallyBody, scope)
    case .raise(let value, let line):
      self.line = line
      guard let value else { throw .raised(caught) }
      let problem = try evaluate(value, scope)
      // `raise ValueError` makes an error of that kind.
      if case .library = problem { throw .raised(try call(problem, ScriptArguments())) }
      throw .raised(problem)
    case .returnValue(let value):
      return .returnValue(
        try value.map { value throws(ScriptStop) in try evaluate(value, scope) } ?? .nothing)
    case .breakLoop: return .breakLoop
    case .continueLoop: return .continueLoop
    case .global(let names): memory[scope].globalNames += names
    }
    return .next
  }

  /// Runs one iteration of a loop. Returns the flow that ends the loop, or nil to continue.
  /// - Parameter loop: The statement that runs the remaining iterations after a sleep.
  private mutating func iterate(
    _ body: [ScriptStatement], _ scope: Int, of loop: ScriptStatement
  ) throws(ScriptStop) -> Flow? {
    try step()
    do throws(ScriptStop) {
      switch try run(body, scope) {
      case .breakLoop: return .next
      case .returnValue(let value): return .returnValue(value)
      default: return nil
      }
    } catch {
      throw suspending(error) { suspension in
        suspension.rest = [.resumedLoop(suspension.rest, then: loop)]
        if case .forEachValue(_, let items, _) = loop { suspension.roots += items }
        if case .whileLoop(.value, _) = loop { suspension.isEndless = true }
      }
    }
  }

  private mutating func attempt(
    _ body: [ScriptStatement], _ catches: [ScriptCatch], _ elseBody: [ScriptStatement],
    _ finallyBody: [ScriptStatement], _ scope: Int
  ) throws(ScriptStop) -> Flow {
    var outcome: Result<Flow, ScriptStop>
    var reachedEnd = false
    do throws(ScriptStop) {
      let flow: Flow = try run(body, scope)
      if case .next = flow { reachedEnd = true }
      outcome = .success(flow)
    } catch {
      outcome = .failure(
        suspending(error) {
          $0.rest = [.tryCatch($0.rest, catches, otherwise: elseBody, finally: finallyBody)]
        })
      if case .raised(let value) = error,
        let catchClause = catches.first(where: { isCaught(value, by: $0.kinds) })
      {
        let outer = caught
        caught = value
        defer { caught = outer }
        do throws(ScriptStop) {
          if let name = catchClause.name { try put(value, into: name, scope, isNew: true) }
          outcome = .success(try run(catchClause.body, scope))
        } catch {
          // The rest of the handler catches the error again, so that a bare `raise` still has it.
          outcome = .failure(
            suspending(error) {
              let handler = ScriptCatch(kinds: [], name: nil, body: $0.rest)
              $0.rest = [
                .tryCatch([.raise(.value(value), line: line)], [handler], finally: finallyBody)
              ]
              $0.roots.append(value)
            })
        }
      }
    }
    if reachedEnd, !elseBody.isEmpty {
      // The `else` block has the same `finally` block, but no handlers.
      return try attempt(elseBody, [], [], finallyBody, scope)
    }
    switch outcome {
    case .failure(.host), .failure(.sleeping): return try outcome.get()
    default: break
    }
    // Prevent `finally` from sleeping, because a suspension would lose the outcome.
    expressionDepth += 1
    defer { expressionDepth -= 1 }
    let end = try run(finallyBody, scope)
    if case .next = end { return try outcome.get() }
    return end
  }

  private func isCaught(_ value: ScriptValue, by kinds: [String]) -> Bool {
    let name = object(value)?.fields["name"].map { text($0) } ?? ""
    let parents: [String] =
      switch name {
      case "FileNotFoundError", "TimeoutError", "OSError": ["OSError", "IOError"]
      case "ModuleNotFoundError": ["ImportError"]
      case "JSONDecodeError": ["ValueError"]
      case "KeyError", "IndexError": ["LookupError"]
      default: []
      }
    return kinds.isEmpty
      || (parents + [name, "Exception", "BaseException"]).contains(where: kinds.contains)
  }

  // MARK: Functions

  mutating func closure(_ function: ScriptFunction, _ scope: Int) -> ScriptValue {
    .object(memory.add(ScriptObject(kind: "function", code: function, parent: scope)))
  }

  private mutating func run(function body: [ScriptStatement], _ scope: Int) throws(ScriptStop)
    -> ScriptValue
  {
    do throws(ScriptStop) {
      if case .returnValue(let value) = try run(body, scope) { return value }
      return .nothing
    } catch {
      throw suspending(error) {
        $0.rest = [.resumedCall($0.rest, scope: scope)]
        $0.roots.append(.object(scope))
      }
    }
  }

  mutating func call(
    _ callee: ScriptValue, _ arguments: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue {
    switch callee {
    case .library(let name): return try callLibrary(name, arguments)
    case .method(let value, let name): return try callMethod(value, name, arguments)
    case .object(let id):
      if memory[id].kind == "router" { return try callMethod(callee, "handle", arguments) }
      guard let function = memory[id].code else { break }
      guard depth < 40 else { throw .unsupported("more than 40 nested calls") }
      depth += 1
      defer { depth -= 1 }
      let scope = memory.add(ScriptObject(kind: "scope", parent: memory[id].parent))
      var values: ArraySlice<ScriptValue> = arguments.values[...]
      var named: ScriptFields = arguments.named
      for target in function.parameters {
        switch target {
        case .rest(.rest(let rest)): try put(record(named), into: rest, scope, isNew: true)
        case .rest(let rest):
          try put(list(Array(values), isTuple: true), into: rest, scope, isNew: true)
          values = []
        case .name(let name), .withDefault(.name(let name), _):
          try put(named[name] ?? values.popFirst() ?? .nothing, into: target, scope, isNew: true)
          named[name] = nil
        default: try put(values.popFirst() ?? .nothing, into: target, scope, isNew: true)
        }
      }
      return try run(function: function.body, scope)
    default: break
    }
    throw error(
      "TypeError",
      language == .python
        ? "'\(kind(of: callee))' object is not callable" : "\(text(callee)) is not a function")
  }
}
