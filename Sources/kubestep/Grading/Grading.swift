import FoundationEssentials
import Glibc
import Transcripts

/// Grades any number of transcripts in worker processes; what one of them does costs its worker and nothing else.
struct Grading {
  let paths: [String]
  let jobs: Int
  let limits: Limits
  /// The command-line arguments of the workers.
  let arguments: [String]

  /// `report` gets each grade when it is ready, in the order of the paths.
  func run(report: (Grade) -> Void) throws {
    var waiting = Array(paths.enumerated().reversed())
    var ready: [Int: Grade] = [:]
    var reported = 0
    var workers: [WorkerProcess] = []
    defer { for worker in workers { _ = worker.end(limits, isLate: true) } }
    while reported < paths.count {
      while workers.count < min(jobs, waiting.count) || workers.isEmpty {
        workers.append(try WorkerProcess(arguments))
      }
      for worker in workers where worker.path == nil {
        guard let (place, path) = waiting.popLast() else { break }
        worker.give(path, place: place)
      }
      wait(workers)
      workers.removeAll { worker in
        guard worker.path != nil else { return false }
        let place = worker.place
        let isLate = worker.isLate(limits)
        let news = isLate ? (nil, true) : worker.hasNews ? worker.read() : (nil, false)
        ready[place] = news.0 ?? (news.1 ? worker.end(limits, isLate: isLate) : nil)
        return news.1
      }
      while let grade = ready.removeValue(forKey: reported) {
        report(grade)
        reported += 1
      }
    }
  }

  /// Until a worker has something to say, or a second has passed.
  private func wait(_ workers: [WorkerProcess]) {
    var ends = workers.map { pollfd(fd: $0.output, events: Int16(POLLIN), revents: 0) }
    guard poll(&ends, nfds_t(ends.count), 1_000) > 0 else { return }
    for (worker, end) in zip(workers, ends) { worker.hasNews = end.revents != 0 }
  }
}
