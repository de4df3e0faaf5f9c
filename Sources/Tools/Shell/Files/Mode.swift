import Cluster
import Files
import Getopt

/// A mode as `chmod` takes it: `644`, `u+x,go-w`, `a=r` (POSIX.1-2017, chmod).
struct Mode {
  private let parts: [Part]

  private struct Part {
    let classes: UInt16
    let sign: Character
    let letters: Substring
  }

  init?(_ text: String) {
    if let number = UInt16(text, radix: 8), number <= 0o7777 {
      parts = [Part(classes: 0, sign: "0", letters: Substring(String(number)))]
      return
    }
    var parts: [Part] = []
    for piece in text.split(separator: ",", omittingEmptySubsequences: false) {
      var classes: UInt16 = 0
      var rest = piece[...]
      while let letter = rest.first,
        let mask = ["u": 0o4700, "g": 0o2070, "o": 0o1007, "a": 0o7777][letter]
      {
        classes |= UInt16(mask)
        rest.removeFirst()
      }
      guard !rest.isEmpty else { return nil }
      while let sign = rest.first {
        guard "+-=".contains(sign) else { return nil }
        rest.removeFirst()
        let letters = rest.prefix { "rwxXst".contains($0) }
        rest = rest.dropFirst(letters.count)
        parts.append(Part(classes: classes == 0 ? 0o7777 : classes, sign: sign, letters: letters))
      }
    }
    self.parts = parts
  }

  func applied(to node: FileNode) -> UInt16 {
    parts.reduce(node.mode) { mode, part in
      if part.sign == "0" { return UInt16(part.letters) ?? mode }
      var bits: UInt16 = 0
      for letter in part.letters {
        switch letter {
        case "r": bits |= 0o444
        case "w": bits |= 0o222
        case "x": bits |= 0o111
        case "X": if node.isFolder || mode & 0o111 != 0 { bits |= 0o111 }
        case "s": bits |= 0o6000
        default: bits |= 0o1000
        }
      }
      bits &= part.classes
      switch part.sign {
      case "+": return mode | bits
      case "-": return mode & ~bits
      default: return mode & ~(part.classes & 0o777) | bits
      }
    }
  }
}

/// `chmod`, `chown` and `chgrp`.
struct Chmod: Command {
  let name: String

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    // `chmod -x FILE` takes a mode away.
    let isMode =
      name == "chmod" && arguments.first.map { $0.hasPrefix("-") && Mode($0) != nil } == true
    let options = try Arguments(
      isMode ? Array(arguments.dropFirst()) : arguments, of: name, flags: "Rfvch",
      long: ["recursive": "R"])
    var operands = options.operands[...]
    guard let operand = isMode ? arguments.first : operands.popFirst(), !operands.isEmpty else {
      throw .exit(1, "\(name): missing operand")
    }
    let change = try change(operand, &system)
    var status: Int32 = 0
    for path in operands {
      status = max(status, apply(change, to: path, options.has("R"), &system))
    }
    return status
  }

  private typealias Change = (inout FileNode) -> Void

  private func change(_ operand: String, _ system: inout System) throws(Halt) -> Change {
    if name == "chmod" {
      guard let mode = Mode(operand) else { throw .exit(1, "chmod: invalid mode: ‘\(operand)’") }
      return { $0.mode = mode.applied(to: $0) }
    }
    let parts = operand.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    let (user, group) =
      name == "chgrp" ? ("", operand) : (String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
    let userNumber = try Names.users(&system).number(of: user)
    let groupNumber = try Names.groups(&system).number(of: group)
    if !user.isEmpty, userNumber == nil { throw .exit(1, "\(name): invalid user: ‘\(operand)’") }
    if !group.isEmpty, groupNumber == nil { throw .exit(1, "\(name): invalid group: ‘\(operand)’") }
    return {
      if let userNumber { $0.user = userNumber }
      if let groupNumber { $0.group = groupNumber }
    }
  }

  private func apply(
    _ change: Change, to path: String, _ isRecursive: Bool, _ system: inout System
  ) -> Int32 {
    if case .failure(let problem) = system.node(at: path) {
      system.printError("\(name): cannot access '\(path)': \(problem.text)")
      return 1
    }
    if let problem = system.changeNode(at: path, change) {
      let act =
        name == "chmod"
        ? "changing permissions" : name == "chown" ? "changing ownership" : "changing group"
      system.printError("\(name): \(act) of '\(path)': \(problem.text)")
      return 1
    }
    var status: Int32 = 0
    guard isRecursive else { return status }
    for name in system.names(in: path) ?? [] {
      status = max(status, apply(change, to: path + "/" + name, true, &system))
    }
    return status
  }
}
