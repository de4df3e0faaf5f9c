import HTTPServer
import Inspection
import Messages
import Platform
import Tree
import Web

/// The live view's URLs. All of this runs on the server's thread.
///
/// - `/`: the page.
/// - `/events`: a stream of `{first, summaries}`: the oldest frame's number and the new frames.
/// - `/frames/N`: a frame.
/// - `/frames/N/ID`: the details of one object in the frame, or null.
/// - `/changes/N/K/ID`: the same at the frame's K-th change.
/// - `/scenes/N/K,L,…`: the scenes at some of its changes; with `/packet`, also the Packet scene.
/// - `/commands/N/ID`: the commands that name an object, or null.
/// - `/stop/N/K` and `/hop/N/K`: the line that moves the session to stop or hop K of the frame's
///   `FrameTrack`, or null.
struct ViewRoutes: Sendable {
  let history: FrameHistory
  let language: Language

  func response(to request: ServerRequest) -> ServerResponse {
    let path = request.path
    if path == [""] {
      let page = WebPage(
        title: "kubestep", language: language, body: WebAssets.text("live.html") ?? "",
        bundle: .live, connects: true)
      return .content(page.html, type: "text/html", policy: page.contentSecurityPolicy)
    }
    if path == ["events"] { return .events { update(after: &$0) } }
    guard let value = history.value(at: path) else { return .notFound }
    return .content(value.json(escapingHTML: true), type: "application/json")
  }

  /// Returns the next message of `/events`, or nil if there is no new frame.
  ///
  /// - Parameter cursor: the number of the last frame that this stream has sent.
  private func update(after cursor: inout Int?) -> String? {
    let entries = history.entries
    guard let first = entries.first, let last = entries.last, last.number != cursor else {
      return nil
    }
    let added = entries.drop { $0.number <= cursor ?? -1 }
    cursor = last.number
    let summaries: [Value] = added.map { entry in
      var summary: Value = entry.summary
      // Counting ticks computes a frame's changes, so do it only for recent frames. A page that
      // opens late must not wait for the changes of a whole session.
      if last.number - entry.number < 100, last.events - entry.events < 200_000 {
        summary["ticks"] = .int(Int64(entry.numbered.tickCount))
      }
      return summary
    }
    let update: Value = [
      "first": .int(Int64(first.number)),
      "summaries": .array(summaries),
    ]
    return update.json(escapingHTML: true)
  }
}

extension FrameHistory {
  /// The time budget of a `/scenes` request, in milliseconds. After it, the response has the scenes
  /// rendered so far, so that a request for a new frame is not delayed.
  private static let sequenceTime: Int64 = 25

  /// Returns the JSON value for a path of `ViewRoutes`, or nil if the path or its frame is unknown.
  ///
  /// - Parameter service: see `ViewFrame.streamedService`.
  /// - Parameter hasPrompt: see `ViewFrame.hasPrompt`.
  func value(at path: [String], streamingTo service: String? = nil, hasPrompt: Bool = false)
    -> Value?
  {
    guard path.count >= 2, let number = Int(path[1]) else { return nil }
    let frames: [NumberedFrame] = entries.filter { $0.number <= number }.map(\.numbered)
    guard var last = frames.last, last.number == number else { return nil }
    last.frame.streamedService = service
    last.frame.hasPrompt = hasPrompt
    switch (path[0], path.count) {
    case ("frames", 2):
      var tree: Value = last.tree
      tree["track"] = FrameTrack(of: last, in: frames).tree
      return tree
    case ("frames", 3): return last.frame.details(of: path[2]) ?? Value.null
    case ("changes", 4):
      return Int(path[2]).map { last.details(of: path[3], atChange: $0) ?? Value.null }
    case ("scenes", 3...4) where path.count == 3 || path[3] == "packet":
      let end: Int64 = SystemClock.monotonic.milliseconds + Self.sequenceTime
      let indices: [Int] = path[2].split(separator: ",").map { Int($0) ?? .max }
      return last.sequence(indices, withPacket: path.count == 4) {
        SystemClock.monotonic.milliseconds < end
      }
    case ("commands", 3): return last.frame.snapshot.commands(about: path[2]) ?? Value.null
    case ("stop", 3), ("hop", 3):
      guard let index = Int(path[2]) else { return nil }
      let track = FrameTrack(of: last, in: frames)
      let line: String? = path[0] == "hop" ? track.line(toHop: index) : track.line(toStop: index)
      return line.map(Value.string) ?? Value.null
    default: return nil
    }
  }
}
