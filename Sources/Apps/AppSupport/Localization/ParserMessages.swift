import ArgumentParser
import Messages

/// Translates the fixed headings and errors of swift-argument-parser, which has no localization hook.
/// Our own text never belongs here. `test_help.py` fails when the parser's wording changes.
package enum ParserMessages {
  /// Whole lines, with `%` for text that is carried over. The first match applies.
  private static let templates: [Text] = [
    Text("OVERVIEW: Show subcommand help information.", "概述：显示子命令的帮助。"),
    Text("OVERVIEW: %", "概述：%"),
    Text("USAGE: %", "用法：%"),
    Text("Usage: %", "用法：%"),
    Text("Help:  %", "说明：%"),
    Text("ARGUMENTS:", "参数："),
    Text("OPTIONS:", "选项："),
    Text("SUBCOMMANDS:", "子命令："),
    Text("LEARN SUBCOMMANDS:", "学习："),
    Text("TEACH SUBCOMMANDS:", "教学："),
    Text("WRITE SUBCOMMANDS:", "编写课程："),
    Text("  %Show the version.", "  %显示版本。"),
    Text("  %Show help information.", "  %显示帮助。"),
    Text("  See '%' for detailed help.", "  运行 % 查看详细帮助。"),
    Text("  See '%' for more information.", "  更多信息见 %。"),
    Text("  % (values: %; default: %)", "  %（可选值：%；默认：%）"),
    Text("  % (values: %)", "  %（可选值：%）"),
    Text("  % (default: %)", "  %（默认：%）"),
    // Padded to the same width, to keep the next column aligned.
    Text("  % (default)%", "  %（默认）  %"),
    Text("Error: Unknown option '%'. Did you mean '%'?", "错误：未知选项 %。你是想输入 % 吗？"),
    Text("Error: Unknown option '%'", "错误：未知选项 %。"),
    Text("Error: Invalid option: %", "错误：无效选项 %。"),
    Text("Error: Unexpected argument '%'", "错误：多余的参数 %。"),
    Text("Error: % unexpected arguments: %", "错误：有 % 个多余的参数：%"),
    Text("Error: Missing value for '%'", "错误：% 缺少值。"),
    Text("Error: Missing expected argument '%'", "错误：缺少参数 %。"),
    Text(
      "Error: The option '%' does not take any value, but '%' was specified.",
      "错误：选项 % 不接受值，但指定了 %。"),
    Text(
      "Error: The value '%' is invalid for '%'. Please provide one of the following:",
      "错误：% 不是 % 的有效值。可选值："),
    Text(
      "Error: The value '%' is invalid for '%'. Please provide one of % and %.",
      "错误：% 不是 % 的有效值。请使用 % 或 %。"),
    Text(
      "Error: The value '%' is invalid for '%'. Please provide one of % or %.",
      "错误：% 不是 % 的有效值。请使用 % 或 %。"),
    Text("Error: The value '%' is invalid for '%'", "错误：% 不是 % 的有效值。"),
    Text("Error: %", "错误：%"),
  ]

  /// The help or usage error that the parser threw, in the user's language and not yet wrapped.
  package static func text(for error: any Error, in root: any ParsableCommand.Type) -> String {
    // The parser would break lines by counting characters, which is wrong for Chinese.
    let text = root.fullMessage(for: error, columns: 10_000)
    guard CLIMessages.language != .english else { return text }
    return text.split(separator: "\n", omittingEmptySubsequences: false).map(translated)
      .joined(separator: "\n")
  }

  private static func translated(_ line: Substring) -> String {
    for template in templates {
      guard let values = captures(in: line, between: literals(of: template.english)) else {
        continue
      }
      return zip(literals(of: template[CLIMessages.language]), values + [""]).map { "\($0)\($1)" }
        .joined()
    }
    return String(line)
  }

  private static func literals(of template: String) -> [Substring] {
    template.split(separator: "%", omittingEmptySubsequences: false)
  }

  private static func captures(in line: Substring, between literals: [Substring]) -> [Substring]? {
    guard line.hasPrefix(literals[0]) else { return nil }
    var rest = line.dropFirst(literals[0].count)
    guard let suffix = literals.dropFirst().last else { return rest.isEmpty ? [] : nil }
    var values: [Substring] = []
    for literal in literals.dropFirst().dropLast() {
      guard let range = rest.firstRange(of: literal) else { return nil }
      values.append(rest[..<range.lowerBound])
      rest = rest[range.upperBound...]
    }
    return rest.hasSuffix(suffix) ? values + [rest.dropLast(suffix.count)] : nil
  }
}
