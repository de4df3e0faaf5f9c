import Cluster
import Console
import LessonContent
import Lessons
import Replay
import TranscriptFormat
import Tree

/// A short session in the sandbox, and its recording.
enum SampleSession {
  static let lines = [
    "kubectl get nodes", "kubectl create deployment web --image=nginx:1.25 --replicas=2",
    "kubectl get pods", "back 3", "step 2", "kubectl scale deployment web --replicas=1",
    "why deploy/web .spec.replicas", "nonsense", "undo", "map",
  ]

  static let console: Console = {
    var console = Console(.standard)
    console.settings.typingTime = Console.sandboxTypingTime
    return console
  }()

  static let start: SessionStart = {
    var start = SessionStart(kind: .sandbox, setup: ["world": WorldSetup.standard.tree])
    start.learner = "anna"
    return start
  }()

  static let recorded: String = {
    var session: any Session = console
    var (recorder, text) = Recorder.begin(CastHeader(), start, at: 0)
    return text.map { $0 + "\n" }.joined() + record(lines, &recorder, &session)
  }()

  /// Types lines, and gives back what goes into the file.
  static func record(
    _ lines: [String], _ recorder: inout Recorder, _ session: inout any Session
  ) -> String {
    var text: [String] = []
    for (place, line) in lines.enumerated() {
      text += recorder.play(line, &session, at: Int64(place * 10))
    }
    text += recorder.end(status: session.exit, at: Int64(lines.count * 10))
    return text.map { $0 + "\n" }.joined()
  }

  static func replay(_ text: String) throws -> Replay {
    let transcript = try Transcript(parsing: text)
    let world = try LessonStart(recorded: transcript.replayable().setup["world"] ?? .null)
    var session = Console(world.setup)
    session.settings.typingTime = Console.sandboxTypingTime
    var replay = Replay(transcript, session: session)
    replay.finish()
    return replay
  }
}
