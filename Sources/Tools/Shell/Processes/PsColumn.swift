import Cluster
import Simulation
import Tree

/// A column of `ps`, by the name that `-o` and `--sort` take.
struct PsColumn {
  var title: String
  let width: Int
  /// True for a column that is aligned to the right.
  let isNumber: Bool
  let text: (ProcessEntry) -> String

  private init(_ title: String, left width: Int, _ text: @escaping (ProcessEntry) -> String) {
    self.title = title
    self.width = width
    isNumber = false
    self.text = text
  }

  private init(_ title: String, right width: Int, _ text: @escaping (ProcessEntry) -> String) {
    self.title = title
    self.width = width
    isNumber = true
    self.text = text
  }

  /// Nil for an unknown column name.
  /// - Parameter memory: the machine's total memory in bytes.
  init?(_ name: String, users: AccountNames, memory: Int64, now: Instant) {
    func two(_ number: Int64) -> String { String(number).leftPadded(to: 2, with: "0") }
    func age(_ entry: ProcessEntry) -> Int64 { (now - entry.startedAt).count / 1000 }
    func used(_ entry: ProcessEntry) -> Int64 { age(entry) *| entry.cpu / 1000 }
    func clock(_ time: Int64) -> String {
      [time / 3600, time / 60 % 60, time % 60].map(two).joined(separator: ":")
    }
    switch name {
    case "pid": self.init("PID", right: 7) { String($0.number) }
    case "ppid": self.init("PPID", right: 7) { String($0.parent) }
    case "uid": self.init("UID", right: 5) { String($0.user) }
    case "user": self.init("USER", left: 8) { users.text($0.user) }
    case "c": self.init("C", right: 2) { String(min(99, $0.cpu / 10)) }
    case "%cpu", "pcpu":
      self.init("%CPU", right: 4) {
        $0.cpu > 999 ? String($0.cpu / 10) : ProcessFormat.tenths($0.cpu)
      }
    case "%mem", "pmem":
      self.init("%MEM", right: 4) { ProcessFormat.tenths($0.memory *| 1000 / memory) }
    case "vsz": self.init("VSZ", right: 6) { String($0.memory / 1024 * 3) }
    case "rss": self.init("RSS", right: 5) { String($0.memory / 1024) }
    case "tty", "tt", "tname": self.init(name == "tname" ? "TTY" : "TT", left: 8) { _ in "?" }
    case "s", "state": self.init("S", left: 1) { $0.state }
    case "stat": self.init("STAT", left: 4) { $0.state + ($0.number == 1 ? "s" : "") }
    case "stime", "start_time":
      self.init(name == "stime" ? "STIME" : "START", left: 5) { ProcessFormat.clock($0.startedAt) }
    case "time": self.init("TIME", right: 8) { clock(used($0)) }
    case "bsdtime": self.init("TIME", right: 6) { "\(used($0) / 60):\(two(used($0) % 60))" }
    case "etime":
      self.init("ELAPSED", right: 11) { String(clock(age($0)).dropFirst(age($0) < 3600 ? 3 : 0)) }
    case "comm", "ucmd": self.init(name == "comm" ? "COMMAND" : "CMD", left: 15) { $0.name }
    case "args", "command", "cmd":
      self.init(name == "cmd" ? "CMD" : "COMMAND", left: 27) { $0.command }
    case "cgroup": self.init("CGROUP", left: 27) { "0::" + $0.isolation.cgroup }
    default:
      guard let kind = Isolation.Kind.allCases.first(where: { $0.name + "ns" == name }) else {
        return nil
      }
      self.init(name.uppercased(), right: 10) { String($0.isolation.inode(kind)) }
    }
  }

  func precedes(_ left: ProcessEntry, _ right: ProcessEntry) -> Bool {
    let left = text(left)
    let right = text(right)
    return isNumber && left.count != right.count ? left.count < right.count : left.precedes(right)
  }

  /// Pads or truncates text to the column's width. The last text column is left as it is.
  func cell(_ text: String, isLast: Bool) -> String {
    if isNumber { return text.leftPadded(to: width) }
    return isLast ? text : String(text.prefix(width)).rightPadded(to: width)
  }
}

/// Formats times and percentages for ps and top.
enum ProcessFormat {
  static func clock(_ instant: Instant) -> String {
    let minutes = instant.unixSeconds / 60 % 1440
    func two(_ number: Int64) -> String { String(number).leftPadded(to: 2, with: "0") }
    return two(minutes / 60) + ":" + two(minutes % 60)
  }

  /// Formats a count of tenths: `12.5` for 125.
  static func tenths(_ number: Int64) -> String { "\(number / 10).\(number % 10)" }
}
