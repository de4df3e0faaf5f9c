import Cluster

// Indexed arrays (bash manual, 6.7). Each element is stored as a variable named like `a[1]`, except
// that element 0 is `a` itself.
extension ShellSession {
  static func element(_ index: Int, of name: String) -> String {
    index == 0 ? name : "\(name)[\(index)]"
  }

  /// The indices that are set, in ascending order.
  func indices(of name: String) -> [Int] {
    let start = name + "["
    return variables.keys.compactMap { key -> Int? in
      if key == name { return 0 }
      return key.hasPrefix(start) ? Int(key.dropFirst(start.count).dropLast()) : nil
    }.sorted()
  }

  /// Replaces all elements of an array.
  mutating func set(_ name: String, to elements: [String]) {
    for index in indices(of: name) { variables[Self.element(index, of: name)] = nil }
    for (index, text) in elements.enumerated() { variables[Self.element(index, of: name)] = text }
  }
}

extension ShellInterpreter {
  /// The variable that holds an element; a negative index counts from the end.
  mutating func element(_ index: Word?, of name: String, _ system: inout System) throws(Halt)
    -> String
  {
    guard let index else { return name }
    var position = try evaluateArithmetic(index, &system)
    if position < 0 { position += (try indices(of: name, &system).last ?? -1) + 1 }
    guard (0..<1 << 48).contains(position) else {
      throw .exit(1, "bash: \(name): bad array subscript")
    }
    return ShellSession.element(position, of: name)
  }

  private func indices(of name: String, _ system: inout System) throws(Halt) -> [Int] {
    try system.spend(system.session.variables.count)
    return system.session.indices(of: name).filter { (0..<1 << 49).contains($0) }
  }

  /// The elements of `$@`, `${a[@]}` or `${!a[@]}`, with the parameter's operator applied.
  mutating func list(_ parameter: Parameter, _ system: inout System) throws(Halt) -> [String] {
    var texts = system.session.arguments
    if parameter.index != nil {
      if let text = shellVariable(parameter.name, &system) { return [text] }
      texts = try indices(of: parameter.name, &system).map {
        parameter.isIndices
          ? String($0)
          : system.session.variables[ShellSession.element($0, of: parameter.name)] ?? ""
      }
    }
    try system.spend(bytes: texts.reduce(0) { $0 + $1.utf8.count })
    if parameter.operator == ":" {
      if parameter.index == nil { texts.insert(system.session.name, at: 0) }
      return try slice(texts, parameter, &system)
    }
    for index in texts.indices { texts[index] = try edited(texts[index], parameter, &system) }
    return texts
  }

  /// Carries out `a=(x y)`, `a[1]=x`, and both with `+=`.
  mutating func assign(_ assignment: Assignment, isLocal: Bool, _ system: inout System) throws(Halt)
  {
    let name = assignment.name
    try requireWritable(name, system)
    guard let words = assignment.list else {
      let target = try element(assignment.index, of: name, &system)
      let new = try expandToString(assignment.value, &system)
      guard isBash(system) else {
        system.printError(notFound(target + (assignment.isAppending ? "+=" : "=") + new, system))
        substitutionStatus = 127
        return
      }
      if isLocal { makeLocal(name, &system) }
      let old = assignment.isAppending ? system.session.variables[target] ?? "" : ""
      try system.spend(bytes: old.utf8.count)
      return try store(target, old + new, &system)
    }
    try requireBash(system)
    for case .text(let text, false)? in words.map(\.parts.first)
    where text.hasPrefix("[") && text.contains("]=") {
      throw system.unsimulated("bash NAME=([KEY]=VALUE)", status: 2)
    }
    let texts = try expandToFields(words, &system)
    if isLocal { makeLocal(name, &system) }
    if !assignment.isAppending { system.session.set(name, to: []) }
    let first = (try indices(of: name, &system).last ?? -1) + 1
    for (offset, text) in texts.enumerated() {
      try store(ShellSession.element(first + offset, of: name), text, &system)
    }
  }

  /// Throws a syntax error for bash's `((…))` or `a=(…)` in any other dialect.
  func requireBash(_ system: System) throws(Halt) {
    if !isBash(system) { throw .exit(2, "\(errorPrefix): Syntax error: \"(\" unexpected") }
  }
}
