import Cluster
import Getopt

extension Arguments {
  /// Parses the arguments of the program `name`, which exits with `status` on an invalid option.
  package init(
    _ arguments: [String], of name: String, flags: String, values: String = "",
    long: [String: Character] = [:], status: Int32 = 1
  ) throws(Halt) {
    self.init(arguments, flags: flags, values: values, long: long)
    if let problem { throw .exit(status, "\(name): \(problem)") }
  }

  func number(_ letter: Character) throws(Halt) -> Int? {
    guard let text = self[letter] else { return nil }
    guard let number = Int(text) else { throw .exit(1, "invalid number: '\(text)'") }
    return min(max(number, -Self.largest), Self.largest)
  }

  /// Larger numbers mean no more to any program here, and sums of these stay whole.
  private static let largest = 1 << 40
}
