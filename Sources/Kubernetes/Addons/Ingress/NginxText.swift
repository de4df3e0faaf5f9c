/// Builds an indented nginx configuration.
struct NginxText: Sendable {
  private(set) var text = ""
  private var depth = 0
  private let indent: String

  init(indent: String = "    ") { self.indent = indent }

  mutating func line(_ line: String) {
    text += String(repeating: indent, count: depth) + line + "\n"
  }

  mutating func block(_ head: String, _ inside: (inout NginxText) -> Void) {
    line(head + " {")
    depth += 1
    inside(&self)
    depth -= 1
    line("}")
  }

  /// Writes an `upstream` block. Each address has the form `HOST:PORT`.
  mutating func upstream(_ name: String, _ addresses: [String], options: [String] = []) {
    block("upstream " + name) { text in
      for option in options { text.line(option + ";") }
      for address in addresses { text.line("server \(address);") }
    }
  }
}
