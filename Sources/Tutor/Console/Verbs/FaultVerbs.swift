import Cluster
import Messages
import Simulation
import Snapshots
import Timeline

/// `stop`, `start`, `crash` and `hang`, each with a `PROCESS[@HOST]`.
struct FaultVerb: ConsoleVerb {
  static let stop = FaultVerb(
    names: ["stop"], fault: .stop,
    summary: Text("stop a process with SIGTERM", "停止一个组件，直到 start"),
    usage: .ofFault(
      "stop PROCESS[@HOST]\nSends SIGTERM. The process stays down until you run start.",
      "stop PROCESS[@HOST]\n通知组件退出（SIGTERM），在 start 之前一直停止。"))
  static let start = FaultVerb(
    names: ["start"], fault: .start,
    summary: Text("restore a stopped, hung or slow process", "重新启动停止的组件"),
    usage: .ofFault(
      "start PROCESS[@HOST]\nStarts a stopped process, resumes a hung one, or removes the delay from a slow one.",
      "start PROCESS[@HOST]\n重新启动组件；hang 之后继续运行，slow 之后恢复正常速度。"))
  static let crash = FaultVerb(
    names: ["crash"], fault: .crash,
    summary: Text("kill a process with SIGKILL", "用 SIGKILL 杀死进程"),
    usage: .ofFault(
      "crash PROCESS[@HOST]\nSends SIGKILL. The process's supervisor (systemd or the kubelet), if it has one, decides whether to restart it.",
      "crash PROCESS[@HOST]\nSIGKILL：之后如何由监管它的程序（systemd、kubelet，或没有）决定。"))
  static let hang = FaultVerb(
    names: ["hang"], fault: .hang,
    summary: Text("suspend a process with SIGSTOP", "用 SIGSTOP 挂起进程，直到 start"),
    usage: .ofFault(
      "hang PROCESS[@HOST]\nSends SIGSTOP. The process is suspended until you run start.",
      "hang PROCESS[@HOST]\nSIGSTOP：进程保持原状，直到 start 之前什么也不做。"))

  let names: [String]
  let fault: ComponentFault
  let summary: Text
  let usage: Text
  let arguments: TutorCommand.Arguments = .programs

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.inflict(fault, arguments, self)
  }
}

/// `slow PROCESS[@HOST] [SECONDS]`: delays each of the process's responses until `start`.
struct SlowVerb: ConsoleVerb {
  let names = ["slow"]
  let arguments: TutorCommand.Arguments = .programs
  let summary = Text("delay a process's responses", "让进程的每个应答都变慢")
  let usage = Text.ofFault(
    "slow PROCESS[@HOST] [SECONDS]\nDelays every response by SECONDS (default: 1) until you run start.",
    "slow PROCESS[@HOST] [秒]\n进程的每个应答都晚这么久（默认 1 秒），直到 start。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    var delay: Int64 = 1_000_000
    if arguments.count == 2 {
      guard let microseconds = Console.microseconds(arguments[1]) else {
        return console.usageError(self, Text("SECONDS is a number such as 0.5.", "秒数形如 0.5。"))
      }
      delay = microseconds
    }
    let names = arguments.count == 2 ? Array(arguments.prefix(1)) : arguments
    return console.inflict(.slow(delay), names, self)
  }
}

extension Text {
  /// The usage of a fault's verb, with the examples that all of them share.
  fileprivate static func ofFault(_ english: String, _ chinese: String) -> Text {
    Text(
      english
        + "\nExamples of PROCESS: etcd, kube-scheduler, kubelet@node-1, containerd@node-1, dockerd, nginx@POD.",
      chinese
        + "\nPROCESS 可以是任何进程，例如 etcd、kube-scheduler、kubelet@node-1、containerd@node-1、dockerd、nginx@POD。"
    )
  }
}

extension Console {
  /// Applies a fault to every process that matches the one `PROCESS[@HOST]` argument.
  fileprivate mutating func inflict(
    _ fault: ComponentFault, _ arguments: [String], _ verb: any ConsoleVerb
  ) -> Outcome {
    guard let typed = arguments.first, arguments.count == 1 else {
      return usageError(verb, Text("Name one component.", "请指定一个组件。"))
    }
    do throws(ProgramName.Problem) {
      let name = ProgramName(typed)
      let components = try name.components(in: world)
      debugger.undoLimit = min(debugger.undoLimit, timeline.position)
      for component in components { timeline.inject(.fault(component, fault, name: name.text)) }
      if !settings.isManual { running.activity = .settling(latest: world.now + Self.settlingTime) }
      if fault == .start, staysDown(components) {
        let text = Text("\(name.text) did not start", "\(name.text) 未能启动")
        return Outcome(out: text[language] + "\n")
      }
      let count = components.count
      let several = count > 1 ? Text(" (\(count) of them)", "（共 \(count) 个）")[language] : ""
      return Outcome(out: Self.sentence(fault, name.text)[language] + several + "\n")
    } catch {
      return usageError(verb, error.text)
    }
  }

  /// True if something other than `stop` keeps a component from running, such as a wrong flag.
  private func staysDown(_ components: [Component]) -> Bool {
    var trial: Console = self
    _ = trial.run(toward: world.now + .seconds(15), atMost: 5_000)
    return components.contains(where: trial.world.isDown)
  }

  private static func sentence(_ fault: ComponentFault, _ name: String) -> Text {
    switch fault {
    case .stop: Text("\(name) is stopped", "\(name) 已停止")
    case .start: Text("\(name) is started", "\(name) 已启动")
    case .crash: Text("\(name) is killed", "\(name) 已被杀死")
    case .hang: Text("\(name) hangs", "\(name) 已挂起")
    case .slow: Text("\(name) is slow", "\(name) 变慢了")
    }
  }
}
