/// A chain as Felix hands it to iptables-restore: each rule carries a mark by which Felix knows it again.
struct CalicoChain: Sendable {
  /// A rule in the words that Felix writes, since its marks are hashes of them.
  struct Line: Sendable {
    var comments: [String] = []
    var match = ""
    var action = ""

    fileprivate func text(_ chain: String, _ mark: String) -> String {
      let words = comments.map { "-m comment --comment \"\($0)\"" } + [match, action]
      return (["-A \(chain) \(mark)"] + words.filter { !$0.isEmpty }).joined(separator: " ")
    }
  }

  let name: String
  var lines: [Line] = []

  init(_ name: String, _ lines: [Line] = []) {
    self.name = name
    self.lines = lines
  }

  mutating func add(_ action: String, when match: String = "", _ comment: String = "") {
    lines.append(Line(comments: comment.isEmpty ? [] : [comment], match: match, action: action))
  }

  var text: String {
    let marks = CalicoName.marks(of: name, lines.map { $0.text(name, "HASH") })
    return zip(lines, marks).map { line, mark in
      line.text(name, "-m comment --comment \"cali:\(mark)\"") + "\n"
    }.joined()
  }
}

/// The bits of a packet's mark by which chains tell each other what they found.
enum CalicoMark {
  static let accept = "0x10000"
  static let pass = "0x20000"
  /// Mark bits for a multi-line rule: `all` means all parts match so far; `both` adds the bit for the current part.
  static let all = "0x80000"
  static let both = "0x180000"

  static func set(_ mark: String) -> String { "--jump MARK --set-mark \(mark)/\(mark)" }
  static func clear(_ mark: String) -> String { "--jump MARK --set-mark 0/\(mark)" }
  static func isSet(_ mark: String) -> String { "-m mark --mark \(mark)/\(mark)" }
  static func isClear(_ mark: String) -> String { "-m mark --mark 0/\(mark)" }
}
