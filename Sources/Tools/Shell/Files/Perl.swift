import Cluster

/// perl, as the documentation's Job runs it: it prints the first digits of pi, which it works out.
struct Perl: ImageSpecificCommand {
  let name = "perl"

  func isPresent(_ system: inout System) -> Bool { !system.imageBase.isBusybox }

  func run(
    _ arguments: [String], input: String, _ system: inout System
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

  /// The spigot of Rabinowitz and Wagon (1995), four digits at a time.
  static func pi(_ count: Int) -> String {
    let length = (count / 4 + 3) * 14
    var terms = [Int](repeating: 2000, count: length + 1)
    var text = ""
    var carry = 0
    var end = length
    while end > 0, text.utf8.count < count + 4 {
      var sum = 0
      for place in stride(from: end, to: 0, by: -1) {
        sum = sum * place + 10_000 * terms[place]
        terms[place] = sum % (2 * place - 1)
        sum /= 2 * place - 1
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
