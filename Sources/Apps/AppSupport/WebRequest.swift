import HTTPServer
import Messages
import Platform
import Synchronization
import Tree

/// A page's request, which the server's thread receives and the main thread answers.
package final class WebRequest: Sendable {
  package enum Action: String {
    case course, replay, start, open, state, input, interrupt, complete, check, view, close
    case transcript, page, files, upload, download, delete, preview, verdict
    /// Any request of the teacher's page. Its field `action` says which.
    case teacher
  }

  package let action: Action
  package let fields: Value
  /// The arrival time, in milliseconds of the monotonic clock.
  package let received: Int64 = SystemClock.monotonic.milliseconds
  private let storedResponse = Mutex<ServerResponse?>(nil)

  package init(_ action: Action, _ fields: Value) {
    self.action = action
    self.fields = fields
  }

  package var response: ServerResponse? { storedResponse.withLock { $0 } }
  package var language: Language {
    fields["language"]?.string.flatMap(Language.init(rawValue:)) ?? .english
  }
  /// The width of the page's output, in characters.
  package var columns: Int { integer("columns").map { min(max($0, 40), 200) } ?? 80 }

  /// True for a dry run, which describes a change without making it.
  package var isPreview: Bool { fields["preview"] == true }

  /// Only the first response counts.
  package func respond(_ response: ServerResponse) {
    storedResponse.withLock { $0 = $0 ?? response }
  }

  package func integer(_ name: String) -> Int? { fields[name]?.int.map { Int(clamping: $0) } }
  package func strings(_ name: String) -> [String] {
    (fields[name]?.array ?? []).compactMap(\.string)
  }

  package func string(_ name: String) throws(WebError) -> String {
    guard let text = fields[name]?.string else { throw .invalid("\(name) must be a string") }
    return text
  }

}

/// The requests that wait for the main thread.
package final class RequestQueue: Sendable {
  private static let limit: Int = 32

  private let requests = Mutex<[WebRequest]>([])
  /// A socket pair: `add` writes to the second socket to wake `wait`, which polls the first.
  private let wakeSockets: (FileDescriptor, FileDescriptor)

  package init() throws(SystemError) { wakeSockets = try Sockets.pair() }

  /// Returns false if the queue is full.
  package func add(_ request: WebRequest) -> Bool {
    defer { Sockets.wake(wakeSockets.1) }
    return requests.withLock { requests in
      guard requests.count < Self.limit else { return false }
      requests.append(request)
      return true
    }
  }

  /// Removes the oldest request that matches.
  package func take(where matches: (WebRequest) -> Bool = { _ in true }) -> WebRequest? {
    requests.withLock { requests in
      requests.firstIndex(where: matches).map { requests.remove(at: $0) }
    }
  }

  /// Waits until a request may have arrived.
  package func wait(milliseconds: Int32) {
    if wakeSockets.0.poll(milliseconds: milliseconds) { _ = try? wakeSockets.0.read(upTo: 4_096) }
  }
}
