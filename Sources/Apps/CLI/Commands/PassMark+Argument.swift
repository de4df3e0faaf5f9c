import AppSupport
import ArgumentParser
import Assignments
import Scoring

extension PassMark: ExpressibleByArgument {
  package init?(argument: String) { self.init(parsing: argument) }

  static var help: ArgumentHelp {
    .localized(
      "Pass mark, from 0 to 100 (default: 60).", "及格线，0 到 100（默认为 60）。",
      valueName: "percent")
  }
}
