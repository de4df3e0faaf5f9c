import Cluster
import Files
import Tree

/// A filter's input: the named files, or standard input if there are none or the name is `-`. An
/// unreadable file prints an error and sets `hasFailed`.
struct FilterInput {
  var all: [(name: String, bytes: Bytes)] = []
  var hasFailed = false

  /// No input at all.
  init() {}

  init(
    _ names: [String], input: Bytes, of program: String, _ system: inout System
  ) throws(Halt) {
    for name in names.isEmpty ? ["-"] : names {
      if system.isEndlessDevice(name) {
        if system.writesToPipe { throw system.refuse(EndlessText.limit, by: name) }
        // /dev/zero never ends, so a program that buffers it grows until the kernel kills it.
        if system.absolute(name) == "/dev/zero" { throw try system.exhaustMemory() }
        throw system.unsimulated("\(program) \(name)", kind: "endless random input")
      }
      if name == "-" || name == "/dev/stdin" {
        try system.readInputToEnd()
        all.append((name, input))
        continue
      }
      switch try system.find(name) {
      case .bytes(let bytes):
        try system.spend(bytes: bytes.count)
        all.append((name, bytes))
      case .folder:
        system.printError("\(program): \(name): Is a directory")
        hasFailed = true
      case .missing(let reason):
        if system.machineName != nil, system.absolute(name).hasPrefix("/var/log/") {
          system.report(ShellLimitations.features[system.absolute(name)])
        }
        system.printError(Self.missing(name, reason, program, system))
        hasFailed = true
      }
    }
  }

  /// The error message for a file that cannot be read, in BusyBox's or the GNU program's wording.
  static func missing(
    _ name: String, _ reason: String = "", _ program: String, _ system: System
  ) -> String {
    let reason = reason == FileProblem.denied.text ? reason : FileProblem.missing.text
    if system.imageBase.isBusybox {
      return "\(program): can't open '\(name)': \(reason)"
    }
    switch program {
    case "head", "tail": return "\(program): cannot open '\(name)' for reading: \(reason)"
    case "sed": return "sed: can't read \(name): \(reason)"
    case "sort": return "sort: cannot read: \(name): \(reason)"
    default: return "\(program): \(name): \(reason)"
    }
  }

  var bytes: Bytes { all.reduce(into: []) { $0 += $1.bytes } }
  var text: String { bytes.text }
  var lines: [String] { all.flatMap { Lines.split($0.bytes.text) } }
  var status: Int32 { hasFailed ? 1 : 0 }
}
