import AppSupport
import Cluster
import Console
import Driver
import LessonContent
import LessonProofs
import Lessons
import Messages
import Replay
import TranscriptFormat
import Typography

extension NewLessonCommand {
  /// Replays a sandbox transcript, and drafts a lesson from the commands that changed the world.
  static func draft(from path: String, id: String, _ language: Language) throws -> LessonDraft {
    let transcript: Transcript = try TranscriptFiles.read(path)
    let start: SessionStart = try TranscriptFiles.replayable(transcript, path)
    guard start.kind == .sandbox else {
      throw ExitError(
        path: path,
        Text(
          "--from needs a sandbox transcript; record one with kubestep sandbox --record FILE",
          "--from 需要沙箱的记录；可用 kubestep sandbox --record 文件 录制"))
    }
    var replay = Replay(transcript, session: try SessionFactory().session(start, path))
    var commands = DraftCommands()
    while !replay.isAtEnd {
      let before: Console = replay.session.console
      let record: LineRecord = transcript.lines[replay.played].record
      _ = replay.next()
      for file in record.files
      where !file.path.hasSuffix("/") && DiskQuery(request: file.path) == nil
        && DocsRequest(request: file.path) == nil
      {
        if let text = file.text { commands.add(file: file.path, text) }
      }
      for read in record.reads {
        if case .whole(let text) = read.access { commands.add(file: read.path, text) }
      }
      commands.add(
        record.line, edited: record.edits.last?.text, from: before, to: replay.session.console)
    }
    let world: LessonStart = try SessionFactory.world(of: start, path)
    guard
      let draft = LessonDraft(id: id, start: world, commands, end: replay.session.console, language)
    else {
      throw ExitError(
        path: path, Text("no command in this session changed anything", "这次会话中没有任何命令带来变化"))
    }
    for line in draft.omitted.map(TerminalSanitizer.line) {
      CLIMessages.warn(
        Text(
          "left out, because it is interactive or fails in a lesson: \(line)",
          "以下命令需要交互或在课程中会失败，已略去：\(line)"))
    }
    return draft
  }
}
