import Cluster
import Files
import Getopt
import Tree

/// `chmod`, `chown` and `chgrp`.
struct Chmod: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    // In `chmod -x FILE`, `-x` is a mode and not an option.
    let isMode =
      name == "chmod" && arguments.first.map { $0.hasPrefix("-") && FileMode($0) != nil } == true
    let options = try system.options(
      isMode ? Array(arguments.dropFirst()) : arguments, of: name, flags: "Rfvch",
      long: ["recursive": "R"], ignored: "vc")
    var operands = options.operands[...]
    guard let operand = isMode ? arguments.first : operands.popFirst(), !operands.isEmpty else {
      throw .exit(1, "\(name): missing operand")
    }
    let change = try change(operand, &system)
    var status: Int32 = 0
    for path in operands {
      try system.traversing(path, for: .copying) { system throws(Halt) in
        status = max(status, try apply(change, to: path, options.has("R"), &system))
      }
    }
    return status
  }

  private typealias Change = (inout FileNode) -> Void

  private func change(_ operand: String, _ system: inout System) throws(Halt) -> Change {
    if name == "chmod" {
      guard let mode = FileMode(operand) else {
        throw .exit(1, "chmod: invalid mode: ‘\(operand)’")
      }
      return { $0.mode = mode.applied(to: $0) }
    }
    let parts = operand.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    let ownerGroup: String = parts.count > 1 ? String(parts[1]) : ""
    let user: String = name == "chgrp" ? "" : String(parts[0])
    let group: String = name == "chgrp" ? operand : ownerGroup
    let userNumber = try AccountNames.users(&system).number(of: user)
    let groupNumber = try AccountNames.groups(&system).number(of: group)
    if !user.isEmpty, userNumber == nil { throw .exit(1, "\(name): invalid user: ‘\(operand)’") }
    if !group.isEmpty, groupNumber == nil { throw .exit(1, "\(name): invalid group: ‘\(operand)’") }
    return {
      if let userNumber { $0.user = userNumber }
      if let groupNumber { $0.group = groupNumber }
    }
  }

  private func apply(
    _ change: Change, to path: String, _ isRecursive: Bool, _ system: inout System
  ) throws(Halt) -> Int32 {
    try system.spend(20)
    guard try system.copyUp(path) else { return 0 }
    if case .failure(let problem) = system.node(at: path) {
      system.printError("\(name): cannot access '\(path)': \(problem.text)")
      return 1
    }
    if let problem = system.changeNode(at: path, change) {
      let action: String =
        switch name {
        case "chmod": "changing permissions"
        case "chown": "changing ownership"
        default: "changing group"
        }
      system.printError("\(name): \(action) of '\(path)': \(problem.text)")
      return 1
    }
    var status: Int32 = 0
    guard isRecursive else { return status }
    for name in try system.simulatedFile(path) == .folder
      ? system.entries(in: path).map(\.name) : []
    where !system.isLink(path + "/" + name) {
      status = max(status, try apply(change, to: path + "/" + name, true, &system))
    }
    return status
  }
}
