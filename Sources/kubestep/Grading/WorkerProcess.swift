import FoundationEssentials
import Glibc
import Transcripts
import Tree

/// A worker as `grade` sees it: a process, the transcript that it has, and the line that it plays.
final class WorkerProcess {
  private let process: ChildProcess
  var output: Int32 { process.output }
  /// The transcript that it has.
  private(set) var path: String?
  /// The transcript's index among all transcripts.
  private(set) var place = 0
  /// True when the worker's pipe has something to read.
  var hasNews = false
  private var began = Date()
  private var last: (number: Int64, line: String) = (0, "")

  init(_ arguments: [String]) throws { process = try ChildProcess(arguments) }

  func give(_ path: String, place: Int) {
    (self.path, self.place, began, last) = (path, place, Date(), (0, ""))
    process.send(Value.string(path).json())
  }

  func isLate(_ limits: Limits) -> Bool {
    path != nil && Date().timeIntervalSince(began) > Double(limits.clockSeconds)
  }

  /// Takes what has come; gives back the grade once it is there, and whether the process has ended.
  func read() -> (grade: Grade?, isGone: Bool) {
    hasNews = false
    guard process.receive() else { return (nil, true) }
    while let line = process.nextLine() {
      guard let value = try? Value(json: line) else { continue }
      if let number = value["at"]?.int {
        last = (number, value["line"]?.string ?? "")
      } else if let grade = Grade(value) {
        path = nil
        return (grade, false)
      }
    }
    return (nil, false)
  }

  /// Ends the process, and says of the transcript that it still has why there is no grade.
  func end(_ limits: Limits, isLate: Bool = false) -> Grade? {
    let (status, usage) = process.end(isKilled: isLate)
    guard let path else { return nil }
    let reason = limits.reason(status: status, usage, isLate: isLate)
    let place =
      last.number == 0 ? "before its first line" : "at line \(last.number) (\(last.line))"
    return Grade(path, problem: "stopped \(place): \(reason)", status: 4)
  }
}
