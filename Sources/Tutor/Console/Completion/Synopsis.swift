import Flags
import Resources

/// The operands, flags and summaries on a client's `--help` page, read from the layout of `HelpPage`.
struct Synopsis {
  /// The placeholders in the usage line, such as `IMAGE` and `[ARG...]`.
  let operands: [String]
  private var rows: [(syntax: [String], text: String)] = []

  init(_ lines: [Substring]) {
    operands = (lines.first ?? "").split(separator: " ").dropFirst()
      .drop { $0.allSatisfy { $0.isLowercase || $0 == "-" } }.filter { $0 != "[OPTIONS]" }
      .map(String.init)
    for line in lines where line.hasPrefix("  ") {
      let cells: [String] = line.split(separator: "  ").map { String($0.drop { $0 == " " }) }
      if !line.hasPrefix("   "), let syntax = cells.first {
        rows.append(
          (syntax.split { " ,".contains($0) }.map(String.init), cells.dropFirst().joined()))
      } else if let last = rows.last {
        rows[rows.count - 1].text += (last.text.last?.isASCII == true ? " " : "") + cells.joined()
      }
    }
  }

  var flags: [FlagSpec] {
    rows.compactMap { syntax, text in
      let names: [String] = Array(syntax.prefix { $0.hasPrefix("-") })
      guard let long = names.last, long.hasPrefix("--") else { return nil }
      return FlagSpec(
        String(long.dropFirst(2)), names.count > 1 ? names[0].last : nil,
        names.count < syntax.count ? .string : .bool, help: Text(text, text))
    }
  }

  func summary(of command: String) -> String { rows.first { $0.syntax == [command] }?.text ?? "" }

  func placeholder(of flag: FlagSpec) -> String {
    rows.first { $0.syntax.prefix(2).contains("--" + flag.name) }?.syntax.last ?? ""
  }

  func operand(at index: Int) -> String? {
    index < operands.count ? operands[index] : operands.last { $0.contains("...") }
  }
}
