import AppSupport
import HTTPServer
import Platform
import Synchronization

/// Slow work for a request, such as a replay page. It runs beside the server, at low priority.
enum WebJob {
  private static let running = Atomic<Int>(0)

  static var count: Int { running.load(ordering: .relaxed) }

  /// Answers a request on a new thread. The job is passed a temporary folder, which is removed
  /// afterward.
  static func start(
    _ request: WebRequest, _ job: @escaping @Sendable (String) throws -> ServerResponse
  ) throws {
    try DetachedThread.start {
      // A child process inherits the priority of the thread that starts it.
      DetachedThread.lowerPriority()
      let response = Result<ServerResponse, any Error> {
        let folder: String = try FileSystem.makeTemporaryDirectory()
        defer { FileSystem.removeTree(folder) }
        return try job(folder)
      }
      Self.running.subtract(1, ordering: .relaxed)
      do { request.respond(try response.get()) } catch {
        request.respond(WebError(error).response(in: request.language))
      }
    }
    Self.running.add(1, ordering: .relaxed)
  }

  /// Runs a `kubestep` command that writes the file `output` in the folder.
  static func run(_ arguments: [String], in folder: String, _ request: WebRequest) throws {
    let options: [String] = ["--output=\(folder)/output", "--lang=" + request.language.rawValue]
    try ChildProcess.run(arguments + options)
  }

  /// A transcript's replay page, which is built within the grader's limits.
  static func page(of path: String, lessons: String?, in folder: String, _ request: WebRequest)
    throws -> String
  {
    let options: [String] = ["--to=html"] + (lessons.map { ["--lessons=" + $0] } ?? [])
    try run(["transcript", "convert", path] + options, in: folder, request)
    let html: [UInt8] = (try? Disk.bytes(folder + "/output", limit: 64 << 20)) ?? []
    guard !html.isEmpty else { throw WebError.noPage }
    return String(decoding: html, as: UTF8.self)
  }
}
