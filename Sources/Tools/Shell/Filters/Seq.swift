import Cluster
import Tree

/// `seq`: prints a sequence of integers.
struct Seq: Command {
  let name = "seq"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    var separator = "\n"
    var isPadded = false
    var words: [String] = []
    var rest = arguments[...]
    while let word = rest.popFirst() {
      if word == "-w" {
        isPadded = true
      } else if word.hasPrefix("-s"), word.count > 2 {
        separator = String(word.dropFirst(2))
      } else if word == "-s" {
        separator = rest.popFirst() ?? ""
      } else {
        words.append(word)
      }
    }
    var numbers: [Int] = []
    for word in words {
      guard let number = Int(word) else {
        if Double(word) != nil { throw system.unsimulated("seq \(word)") }
        throw system.rejection(
          of: word.hasPrefix("-") ? word : nil, by: name,
          "seq: invalid floating point argument: ‘\(word)’")
      }
      numbers.append(number)
    }
    guard (1...3).contains(numbers.count) else { throw .exit(1, "seq: missing operand") }
    let first = numbers.count > 1 ? numbers[0] : 1
    let step = numbers.count > 2 ? numbers[1] : 1
    let last = numbers[numbers.count - 1]
    guard step != 0 else { throw .exit(1, "seq: invalid Zero increment value: ‘0’") }
    let width = isPadded ? max(String(first).count, String(last).count) : 0
    var text = ""
    for number in stride(from: first, through: last, by: step) {
      if number != first { text += separator }
      text += String(number).leftPadded(to: width, with: "0")
      try system.spend(1 + (separator.utf8.count + width) / 8)
    }
    if !text.isEmpty { system.print(text) }
    return 0
  }
}
