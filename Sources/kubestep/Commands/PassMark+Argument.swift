import ArgumentParser
import Console

extension PassMark: ExpressibleByArgument {
  /// Reads `75` or `75%`.
  package init?(argument: String) {
    guard let percent = Int(argument.dropLast(argument.hasSuffix("%") ? 1 : 0)),
      (0...100).contains(percent)
    else { return nil }
    self.init(percent: percent)
  }

  static var help: ArgumentHelp {
    ArgumentHelp(
      "The percentage of the points that passes, 0 to 100; for a lesson 60 unless given.",
      valueName: "percent")
  }
}
