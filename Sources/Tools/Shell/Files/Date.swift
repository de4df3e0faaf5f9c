import Cluster
import Getopt
import Messages
import Simulation
import Tree

/// `date`: prints the simulated time, always in UTC.
struct Date: Command {
  let name = "date"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options: Arguments = try system.checked(
      Arguments(
        arguments.map(Self.withPrecision), for: name, flags: "uR", values: "dsI3",
        long: ["rfc-3339": "3", "rfc-2822": "R", "rfc-822": "R"]), of: name)
    let now = system.now()
    var seconds = now.unixSeconds
    let setsClock: Bool = options.has("s")
    if let text = options["s"] ?? options["d"] {
      switch DateInput.parse(text, now: seconds, isBusybox: system.imageBase.isBusybox) {
      case .time(let time): seconds = time
      case .invalid: throw .exit(1, "date: invalid date ‘\(text)’")
      case .tooFar: throw system.refuse(Limit(9_999, "years in a date", "年（日期）"))
      case .unsupported: throw system.unsimulated("date -d '\(text)'")
      }
    }
    let format: String = try format(options, &system)
    if !options.has("u"), let zone = system.session.environment["TZ"],
      !["", "UTC", "UTC0", "Etc/UTC"].contains(zone)
    {
      system.note("TZ=\(zone) date", kind: "ignored options")
    } else if !options.has("u"), let zone = system.worldFile("/etc/localtime"),
      zone != TimeZoneFiles.utc
    {
      system.note("date with the time zone of /etc/localtime", kind: "ignored options")
    }
    let status = setsClock ? setClock(&system) : 0
    let micro = now.microseconds % 1_000_000
    let isExplicitTime: Bool = setsClock || options.has("d")
    system.print(Self.text(format, seconds, microseconds: isExplicitTime ? 0 : micro))
    return status
  }

  private func setClock(_ system: inout System) -> Int32 {
    if system.fileUser.user == 0, system.has(.sysTime) {
      system.note("date --set", kind: "ignored options")
      return 0
    }
    let isBusybox = system.imageBase.isBusybox
    system.printError("date: \(isBusybox ? "can't" : "cannot") set date: Operation not permitted")
    return isBusybox ? 0 : 1
  }

  /// Gives `-I` its default precision, because its value is optional.
  private static func withPrecision(_ word: String) -> String {
    if word == "--iso-8601" { return "-Idate" }
    return word == "-I" || word == "-uI" ? word + "date" : word
  }

  private static let precisions: KeyValuePairs<String, String> = [
    "date": "%F", "hours": "%FT%H+00:00", "minutes": "%FT%R+00:00", "seconds": "%FT%T+00:00",
    "ns": "%FT%T,%N+00:00",
  ]

  private func format(_ options: Arguments, _ system: inout System) throws(Halt) -> String {
    if let word = options.operands.first {
      guard word.hasPrefix("+") else {
        if word.count >= 8, word.allSatisfy({ $0.isWholeNumber || $0 == "." }) {
          throw system.unsimulated("date MMDDhhmm")
        }
        throw .exit(1, "date: invalid date ‘\(word)’")
      }
      let format: String = word.dropFirst().replacing("%:z", with: "+00:00").replacing(
        "%r", with: "%I:%M:%S %p"
      ).description
      // Report the conversions and flags that `Timestamp.formatted` does not implement.
      for part in format.replacing("%%", with: "").split(
        separator: "%", omittingEmptySubsequences: false
      ).dropFirst() {
        let conversion: Substring = part.trimmingPrefix("-")
        if let letter = conversion.first, "CEGOPUVWXgklqx_^#:0123456789".contains(letter),
          conversion.dropFirst().first != "N"
        {
          system.note("date +%\(letter)")
        }
      }
      return format
    }
    guard let precision = options["I"] ?? options["3"] else {
      return options.has("R") ? "%a, %d %b %Y %T +0000" : "%a %b %e %T UTC %Y"
    }
    guard let format = Self.precisions.first(where: { $0.key.hasPrefix(precision) })?.value else {
      throw .exit(
        1,
        "date: invalid argument ‘\(precision)’ for ‘--\(options.has("I") ? "iso-8601" : "rfc-3339")’"
      )
    }
    return options.has("I") ? format : format.replacing("FT", with: "F ").replacing(",", with: ".")
  }

  static func text(_ format: String, _ seconds: Int64, microseconds: Int64) -> String {
    Timestamp(microseconds: seconds * 1_000_000 + microseconds).formatted(format)
  }
}
