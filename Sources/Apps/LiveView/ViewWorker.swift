import AppSupport
import HTTPServer
import Platform
import Synchronization
import Tree

/// Renders pictures in order on a thread of its own, so that no input waits for one.
package final class ViewWorker: Sendable {
  private typealias Job = @Sendable () -> Void

  package static let shared = ViewWorker()
  private static let limit: Int = 32

  /// The queued jobs; nil while no worker thread is running.
  private let jobs = Mutex<[Job]?>(nil)

  /// Queues a request for a picture, or throws `busy` if the queue is full.
  ///
  /// - Parameter yields: true to render at low priority, so that other students' inputs go first.
  /// - Parameter notify: tells the server that the response is ready.
  package func answer(
    _ request: WebRequest, from frames: FrameHistory, yields: Bool,
    notify: @escaping @Sendable () -> Void
  ) throws(WebError) {
    let isAdded: Bool = add(yields) {
      let service: String? = request.fields["service"]?.string
      if let value = frames.value(
        at: request.strings("path"), streamingTo: service, hasPrompt: true)
      {
        request.respond(.json(value.json(escapingHTML: true), status: 200))
      } else {
        request.respond(WebError.notFound.response(in: request.language))
      }
      notify()
    }
    guard isAdded else { throw .busy }
  }

  /// Queues a job and starts the thread if necessary. Returns false if the queue is full. If no
  /// thread can be started, the job runs on the calling thread.
  private func add(_ yields: Bool, _ job: @escaping Job) -> Bool {
    let waiting: Int? = jobs.withLock { jobs in
      let count: Int? = jobs?.count
      if count != Self.limit { jobs = (jobs ?? []) + [job] }
      return count
    }
    guard waiting == nil else { return waiting != Self.limit }
    do {
      try DetachedThread.start(blockingSignals: true) {
        if yields { DetachedThread.lowerPriority() }
        self.work()
      }
    } catch { work() }
    return true
  }

  private func work() {
    while let job = takeJob() { job() }
  }

  private func takeJob() -> Job? {
    jobs.withLock { jobs in
      if jobs?.isEmpty == true { jobs = nil }
      return jobs?.removeFirst()
    }
  }
}
