import Messages

/// Ends the program with a message on standard error and a status.
package struct ExitError: Error {
  package let status: Int32
  package let message: String
  /// The message in both languages, without the program's name and the location.
  package var text: Text?
  /// The file and the line that the message names.
  package var location: (path: String?, line: Int?)
  /// The path of the field that the message is about; empty if there is none.
  package var field: String = ""

  package init(status: Int32, message: String = "") {
    self.status = status
    self.message = message
  }

  package init(_ error: any Error) {
    self = error as? ExitError ?? ExitError(status: 2, message: "\(error)")
  }
}

extension ExitError {
  /// A usage error, or an error in a file that the user named.
  package init(path: String? = nil, line: Int? = nil, _ text: Text, status: Int32 = 2) {
    let place = path.map { [$0 + (line.map { ":\($0)" } ?? "")] } ?? []
    let parts = ["kubestep"] + place + [text[CLIMessages.language]]
    self.init(status: status, message: parts.joined(separator: localized(": ", "：")))
    self.text = text
    self.location = (path, line)
  }

  /// The usage error for a number outside its range.
  package init(option: String, outside range: ClosedRange<Int>) {
    let low = range.lowerBound
    let high = range.upperBound
    self.init(
      Text("\(option) must be between \(low) and \(high)", "\(option) 应为 \(low) 到 \(high) 的整数"))
  }

  /// The usage error for a name that is not among the choices.
  package init(unknown kind: Text, _ name: String, choices: [String]) {
    let list = choices.joined(separator: localized(", ", "、"))
    self.init(
      Text(
        "unknown \(kind.english) \"\(name)\"; choose from \(list)",
        "未知的\(kind.chinese)“\(name)”；可选值：\(list)"))
  }

  /// The message without the program's name.
  package var reason: String {
    String(message.trimmingPrefix("kubestep").drop(while: ":： ".contains))
  }
}
