import Tree

/// One step of a path such as `.spec.containers[0].image`.
package enum PathStep {
  case field(String)
  case index(Int)

  /// Splits a path, in which dots in names are written `\.`.
  package static func all(in path: String) -> [PathStep] {
    var steps: [PathStep] = []
    var name: String = ""
    var isEscaped: Bool = false
    func endName() {
      var indexes: [PathStep] = []
      while name.last == "]", let open = name.lastIndex(of: "[") {
        guard let number = Int(name[open...].dropFirst().dropLast()) else { break }
        indexes.insert(.index(number), at: 0)
        name = String(name[..<open])
      }
      if !name.isEmpty { steps.append(.field(name)) }
      steps += indexes
      name = ""
    }
    for character in path {
      if isEscaped {
        name.append(character)
        isEscaped = false
      } else if character == "\\" {
        isEscaped = true
      } else if character == "." {
        endName()
      } else {
        name.append(character)
      }
    }
    endName()
    return steps
  }
}

extension Value {
  /// Empty if there is no such value.
  package func text(at path: String) -> String { value(at: path)?.brief ?? "" }
  package func list(at path: String) -> [Value] { value(at: path)?.array ?? [] }

  /// The value at a path of `PathStep`s.
  package func value(at path: String) -> Value? {
    PathStep.all(in: path).reduce(self) { (here: Value?, step: PathStep) -> Value? in
      switch step {
      case .field(let name): here?[name]
      case .index(let number): here?[number]
      }
    }
  }
}
