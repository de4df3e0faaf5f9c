import Tree

extension Value {
  /// The value at a path such as `.spec.containers[0].image`; dots in names are written `\.`.
  package func value(at path: String) -> Value? {
    var here: Value? = self
    var name = ""
    var isEscaped = false
    func descend() {
      guard !name.isEmpty else { return }
      var key = name
      var indexes: [Int] = []
      while key.last == "]", let open = key.lastIndex(of: "[") {
        let inside = key[key.index(after: open)..<key.index(before: key.endIndex)]
        guard let number = Int(inside) else { break }
        indexes.insert(number, at: 0)
        key = String(key[..<open])
      }
      if !key.isEmpty { here = here?[key] }
      for index in indexes { here = here?[index] }
      name = ""
    }
    for character in path {
      if isEscaped {
        name.append(character)
        isEscaped = false
      } else if character == "\\" {
        isEscaped = true
      } else if character == "." {
        descend()
      } else {
        name.append(character)
      }
    }
    descend()
    return here
  }

}
