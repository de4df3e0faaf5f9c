import AppSupport
import Assignments
import Grades
import Platform

/// Grades transcripts in worker processes, so that a crash or a timeout affects only one of them.
/// Results are delivered in the order of submission.
package final class WorkerPool {
  typealias Completion = (Grade) throws -> Void

  /// The most undelivered jobs, which bounds the results that wait behind a slow job.
  private static let window: Int = 512

  private let size: Int
  private let limits: Limits
  private let makeWorker: () throws -> WorkerProcess
  private var workers: [WorkerProcess] = []
  /// The undelivered jobs by number. The grade is nil while a job is running.
  private var pending: [Int: (grade: Grade?, completion: Completion)] = [:]
  private var submitted: Int = 0

  init(size: Int, limits: Limits, makeWorker: @escaping () throws -> WorkerProcess) {
    self.size = size
    self.limits = limits
    self.makeWorker = makeWorker
  }

  deinit { for worker in workers { worker.kill() } }

  /// Starts grading a transcript, as soon as a worker is free.
  ///
  /// - Parameters:
  ///   - stateFolder: the student's folder on the class's server; nil for a handed-in file.
  ///   - page: the path at which the worker writes the replay page.
  func submit(
    _ transcript: String, file: String, stateFolder: String?, window: StudentWindow?,
    page: String? = nil,
    completion: @escaping Completion
  ) throws {
    while pending.count >= Self.window || workers.count(where: { $0.job != nil }) >= size {
      try wait()
    }
    if !workers.contains(where: { $0.job == nil }) { workers.append(try makeWorker()) }
    workers.first { $0.job == nil }?.assign(
      transcript, file: file, stateFolder: stateFolder, window: window, page: page, job: submitted)
    pending[submitted] = (nil, completion)
    submitted += 1
  }

  /// Delivers a grade that needs no replay, in its turn.
  func submit(_ grade: Grade, completion: @escaping Completion) throws {
    while pending.count >= Self.window { try wait() }
    pending[submitted] = (grade, completion)
    submitted += 1
    try deliver()
  }

  package func finish() throws { while !pending.isEmpty { try wait() } }

  /// Handles the workers' messages for up to a second.
  ///
  /// - Returns: true if `input` has become readable.
  @discardableResult
  func wait(orFor input: FileDescriptor? = nil) throws -> Bool {
    let busy = workers.filter { $0.job != nil }
    let ready: [Bool] = FileDescriptor.poll(busy.map(\.output) + [input], milliseconds: 1_000)
    for (worker, isReady) in zip(busy, ready) {
      guard isReady, let job = worker.job else { continue }
      let (grade, isGone) = worker.read()
      pending[job]?.grade = isGone ? replace(worker, job: job) : grade
    }
    try deliver()
    return ready[busy.count]
  }

  /// Removes a worker that has failed. Returns its job's grade, unless a new worker takes over.
  private func replace(_ worker: WorkerProcess, job: Int) -> Grade? {
    let (grade, retry) = worker.fail(limits)
    workers.removeAll { $0 === worker }
    guard let retry, let successor = try? makeWorker() else { return grade }
    workers.append(successor)
    successor.assign(retry, job: job)
    return nil
  }

  /// Delivers the finished jobs that have no unfinished job before them.
  private func deliver() throws {
    while let next = pending[submitted - pending.count], let grade = next.grade {
      pending[submitted - pending.count] = nil
      try next.completion(grade)
    }
  }
}

extension WorkerPool {
  /// Processes that replay transcripts.
  ///
  /// - Parameter assignment: the file's text.
  package static func graders(
    jobs: Int?, limits: Limits, lessons: String?, assignment: String?, options: [String]
  ) -> WorkerPool {
    var arguments: [String] = [
      "grade", "--worker", "--limit=\(limits.seconds)", "--lang=" + CLIMessages.language.rawValue,
    ]
    if let lessons { arguments.append("--lessons=" + lessons) }
    return WorkerPool(size: min(jobs ?? CurrentProcess.processorCount, 256), limits: limits) {
      try WorkerProcess(arguments + options, assignment: assignment)
    }
  }
}
