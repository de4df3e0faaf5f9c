import ArgumentParser
import Console
import Lessons

extension PassMark: ExpressibleByArgument {
  package init?(argument: String) { self.init(parsing: argument) }

  static var help: ArgumentHelp {
    ArgumentHelp(
      "The percentage of the points that passes, 0 to 100; for a lesson 60 unless given.",
      valueName: "percent")
  }
}
