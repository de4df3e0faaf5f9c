import Cluster
import Tree

/// `perl`, only for the Job in the Kubernetes documentation that prints digits of pi with `bpi`.
struct Perl: ImageSpecificCommand {
  let name = "perl"

  func isPresent(_ system: inout System) -> Bool { !system.imageBase.isBusybox }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    // An empty program on standard input.
    if arguments.isEmpty, input.isEmpty { return 0 }
    if arguments.first == "-v" {
      system.print(
        "\nThis is perl 5, version 34, subversion 3 (v5.34.3) built for x86_64-linux-gnu")
      return 0
    }
    let program = arguments.last { !$0.hasPrefix("-") } ?? ""
    let digits = program.drop { !$0.isNumber }.prefix { $0.isNumber }
    guard program.hasPrefix("print bpi("), program.hasSuffix(")"), let count = Int(digits),
      (1...10_000).contains(count)
    else { throw system.unsimulated("perl", status: 2) }
    system.print(Self.pi(count))
    return 0
  }

  /// Computes `count` digits with the spigot algorithm of Rabinowitz and Wagon (1995), four at a
  /// time.
  static func pi(_ count: Int) -> String {
    let length = (count / 4 + 3) * 14
    var terms = [Int](repeating: 2000, count: length + 1)
    var text = ""
    var carry = 0
    var end = length
    while end > 0, text.utf8.count < count + 4 {
      var sum = 0
      for index in stride(from: end, to: 0, by: -1) {
        sum = sum * index + 10_000 * terms[index]
        terms[index] = sum % (2 * index - 1)
        sum /= 2 * index - 1
      }
      let group = String(carry + sum / 10_000)
      text += String(repeating: "0", count: 4 - group.count) + group
      carry = sum % 10_000
      end -= 14
    }
    let digits = text.prefix(count)
    return digits.prefix(1) + (count > 1 ? "." : "") + digits.dropFirst()
  }
}
