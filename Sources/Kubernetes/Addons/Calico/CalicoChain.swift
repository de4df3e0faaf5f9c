/// An iptables chain as Felix passes it to iptables-restore. Each rule has a `cali:HASH` comment by
/// which Felix recognizes it later.
struct CalicoChain: Sendable {
  /// One iptables rule. Its text must match Felix's exactly, because the comment is a hash of it.
  struct Line: Sendable {
    var comments: [String] = []
    var match = ""
    var action = ""

    fileprivate func text(_ chain: String, _ hash: String) -> String {
      let arguments = comments.map { "-m comment --comment \"\($0)\"" } + [match, action]
      return (["-A \(chain) \(hash)"] + arguments.filter { !$0.isEmpty }).joined(separator: " ")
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
    let hashes = CalicoName.ruleHashes(of: name, lines.map { $0.text(name, "HASH") })
    return zip(lines, hashes).map { line, hash in
      line.text(name, "-m comment --comment \"cali:\(hash)\"") + "\n"
    }.joined()
  }
}

/// The bits of the packet mark in which chains pass results to each other.
enum CalicoMark {
  static let accept = "0x10000"
  static let pass = "0x20000"
  /// Scratch bits for a policy rule that needs several iptables rules. `all` is set while every
  /// part has matched so far, and `both` is a mask of `all` and the bit for the current part.
  static let all = "0x80000"
  static let both = "0x180000"

  static func set(_ mark: String) -> String { "--jump MARK --set-mark \(mark)/\(mark)" }
  static func clear(_ mark: String) -> String { "--jump MARK --set-mark 0/\(mark)" }
  static func isSet(_ mark: String) -> String { "-m mark --mark \(mark)/\(mark)" }
  static func isClear(_ mark: String) -> String { "-m mark --mark 0/\(mark)" }
}
