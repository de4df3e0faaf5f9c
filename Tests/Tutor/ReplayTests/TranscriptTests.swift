import Foundation
import Grades
import Lessons
import Replay
import Testing
import TranscriptFormat

@Suite struct TranscriptTests {
  @Test func whatWasRecordedReplays() throws {
    let replay = try SampleSession.replay(SampleSession.recorded)
    #expect(replay.divergence == nil)
    #expect(replay.played == SampleSession.lines.count)
  }

  @Test func aForgedLineIsFound() throws {
    let text = SampleSession.recorded.replacing("replicas=2", with: "replicas=3")
    #expect(try Transcript(parsing: text).changedAt == 8)
    #expect(try SampleSession.replay(text).divergence?.number == 3)
  }

  /// Lines taken out, doubled and swapped; the time, the learner and the output changed.
  @Test func whateverIsChangedIsNoticed() throws {
    let rows = SampleSession.recorded.split(separator: "\n").map(String.init)
    #expect(try Transcript(parsing: SampleSession.recorded).changedAt == nil)
    for place in 1..<(rows.count - 2) {
      var less = rows
      less.remove(at: place)
      #expect(try isNoticed(less), "without \(rows[place])")
      var more = rows
      more.insert(rows[place], at: place)
      #expect(try isNoticed(more), "twice \(rows[place])")
      var other = rows
      other.swapAt(place, place + 1)
      if rows[place] != rows[place + 1] { #expect(try isNoticed(other), "later \(rows[place])") }
    }
    for (old, new) in [("anna", "otto"), ("\"exit\\\":0", "\"exit\\\":1"), ("created", "deleted")] {
      #expect(try isNoticed([SampleSession.recorded.replacing(old, with: new)]), "\(old)")
    }
  }

  private func isNoticed(_ rows: [String]) throws -> Bool {
    let transcript = try Transcript(parsing: rows.map { $0 + "\n" }.joined())
    return transcript.changedAt != nil || transcript.start == nil
  }

  @Test func aTornLastLineIsNoError() throws {
    for cut in stride(from: 1, to: 300, by: 7) {
      let transcript = try Transcript(parsing: String(SampleSession.recorded.dropLast(cut)))
      #expect(!transcript.hasEndRecord || cut <= 20)
      #expect(transcript.changedAt == nil)
    }
  }

  @Test func editorsMayHaveSavedIt() throws {
    let text = "\u{FEFF}" + SampleSession.recorded.replacing("\n", with: "\r\n")
    let transcript = try Transcript(parsing: text)
    #expect(transcript.changedAt == nil && transcript.hasEndRecord)
    #expect(transcript.lines.count == SampleSession.lines.count)
  }

  @Test func whatIsNoTranscriptIsRefusedWithItsPlace() {
    for (text, line) in [("", 1), ("{}", 1), ("{\"version\":2}\n", 1), ("[1]", 1)] {
      do throws(TranscriptError) {
        _ = try Transcript(parsing: text)
        Issue.record("\(text) was taken for a transcript")
      } catch { #expect(error.line == line) }
    }
  }

  @Test func otherFormatsAreSaidSo() throws {
    let header = CastHeader().line + "\n"
    for (record, words) in [
      (#"{\"what\":\"start\",\"format\":3}"#, "newer"), (#"{\"what\":\"request\"}"#, "cannot"),
    ] {
      let transcript = try Transcript(parsing: header + "[0,\"k\",\"\(record)\"]\n")
      #expect { try transcript.replayable() } throws: { error in
        (error as? TranscriptError)?.problem.english.contains(words) ?? false
      }
    }
  }

  /// A session that was left and taken up again is one recording, and so is one whose last line was lost.
  @Test func aRecordingGoesOn() throws {
    let cut = try Transcript(parsing: String(SampleSession.recorded.dropLast(200)))
    #expect(cut.lines.count < SampleSession.lines.count)
    var replay = Replay(cut, session: SampleSession.console)
    replay.finish()
    var session = replay.session
    var recorder = Recorder(continuing: cut, session, at: 1_000)
    var text = String(decoding: SampleSession.recorded.utf8.prefix(cut.resumeOffset), as: UTF8.self)
    text += SampleSession.record(["kubectl get deployments", "map"], &recorder, &session)
    let whole = try SampleSession.replay(text)
    #expect(whole.divergence == nil && whole.played == cut.lines.count + 2)
    #expect(try Transcript(parsing: text).changedAt == nil)
  }

  @Test func anInterruptComesAtItsPlace() throws {
    var session: any Session = SampleSession.console
    var (recorder, text) = Recorder.begin(CastHeader(), SampleSession.start, at: 0)
    text += recorder.typed("sleep 1000; kubectl get nodes", &session, at: 1)
    session.submit("sleep 1000; kubectl get nodes")
    _ = session.advance(events: 7)
    recorder.interrupted(after: session.rounds)
    session.interrupt()
    text += recorder.output(session.takeText(), at: 2)
    text += recorder.finished(session, at: 3)
    let replay = try SampleSession.replay(text.map { $0 + "\n" }.joined())
    #expect(replay.divergence == nil)
    #expect(replay.session.eventCount == session.eventCount && replay.session.exit == 130)
  }

  /// Every transcript in the repository replays as it was recorded.
  @Test func everyKeptTranscriptReplays() throws {
    let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .deletingLastPathComponent()
      .deletingLastPathComponent()
      .deletingLastPathComponent().appendingPathComponent("transcripts")
    let files = try FileManager.default.contentsOfDirectory(atPath: folder.path)
      .filter { $0.hasPrefix("sandbox") && $0.hasSuffix(".cast") }.sorted()
    #expect(!files.isEmpty)
    for file in files {
      let text = try String(contentsOf: folder.appendingPathComponent(file), encoding: .utf8)
      #expect(try Transcript(parsing: text).changedAt == nil, "\(file)")
      let divergence = try SampleSession.replay(text).divergence
      #expect(divergence == nil, "\(file): \(String(describing: divergence))")
    }
  }
}
