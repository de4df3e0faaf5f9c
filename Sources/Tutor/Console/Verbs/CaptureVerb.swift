import Cluster
import Machines
import Messages
import Narration
import Simulation
import Snapshots
import Timeline

/// A packet capture in progress.
struct CaptureRun: Sendable {
  let path: String
  /// True for `capture FILE COMMAND`, which ends when its command does.
  let isOfLine: Bool
}

/// `capture start FILE.pcapng` and `capture stop`: record the frames of all interfaces in one file.
struct CaptureVerb: ConsoleVerb {
  let names = ["capture"]
  let summary = Text("write network traffic to a pcapng file", "把帧写入 pcapng 文件")
  let usage = Text(
    "capture FILE.pcapng COMMAND… | capture start FILE.pcapng | capture stop\nCaptures every frame on every interface. Open the file with Wireshark or tcpdump -r.",
    "capture FILE.pcapng 命令… | capture start FILE.pcapng | capture stop\n记录每个接口上的每一帧，供 Wireshark 和 tcpdump -r 读取。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    switch (arguments.first, arguments.count) {
    case ("start", 2): return console.startCapture(arguments[1], isOfLine: false)
    case ("stop", 1):
      guard let capture = console.debugger.capture else {
        return .refused(Text("No capture is running.", "没有正在进行的抓包。")[console.language], exit: 1)
      }
      return console.endCapture(capture)
    default:
      return console.usageError(
        self, Text("capture takes a file and a command.", "capture 需要一个文件和一条命令。"))
    }
  }
}

extension Console {
  mutating func startCapture(_ path: String, isOfLine: Bool) -> Outcome {
    guard path.hasSuffix(".pcapng") else {
      return .refused(
        Text(
          "The file name must end in .pcapng: capture web.pcapng COMMAND…",
          "capture 只写以 .pcapng 结尾的文件：capture web.pcapng 命令…")[language], exit: 2)
    }
    if let capture = debugger.capture {
      return .refused(
        Text(
          "A capture to \(capture.path) is still running; type capture stop first.",
          "仍在抓取 \(capture.path)：capture stop")[
            language], exit: 1)
    }
    debugger.capture = CaptureRun(path: path, isOfLine: isOfLine)
    timeline.inject(.observe(true))
    return Outcome()
  }

  /// Handles `capture FILE COMMAND…`: starts a capture, and runs the command exactly as typed.
  mutating func captureLine(_ line: String, file: String) {
    let outcome = startCapture(file, isOfLine: true)
    guard outcome.exit == 0 else { return say(outcome) }
    var rest = line[...]
    for _ in 0..<2 {
      rest = rest.drop { $0 == " " }
      rest = rest.drop { $0 != " " }
    }
    start(String(rest.drop { $0 == " " }))
  }

  mutating func endCaptureOfLine() {
    guard let capture = debugger.capture, capture.isOfLine else { return }
    var outcome = endCapture(capture)
    outcome.exit = running.exit
    say(outcome)
  }

  mutating func endCapture(_ run: CaptureRun) -> Outcome {
    debugger.capture = nil
    let frames = world.network?.frames
    timeline.inject(.observe(false))
    var file = Capture()
    for frame in frames ?? PagedArray() {
      file.add(frame, comment: HopText.comment(frame, language))
    }
    queueWrite(out: run.path, file.bytes)
    return Outcome(
      out: Text("\(file.count) frames to \(run.path)\n", "\(file.count) 帧写入 \(run.path)\n")[
        language])
  }
}
