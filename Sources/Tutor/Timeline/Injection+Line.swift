import Cluster

extension Injection {
  /// The command line that caused the injection; nil for one that was not typed, such as a file or
  /// elapsed time.
  package var line: String? {
    switch self {
    case .line(let line, _), .input(_, let line): line
    case .fault(_, let fault, let name): fault.verb + " " + name
    case .machineFault(let fault): fault.line
    case .placeholders(let images, .image(let known)):
      (["placeholder"] + images + ["--as", known]).joined(separator: " ")
    case .placeholders(let images, .placeholder(let ports)):
      (["placeholder"] + images + ports.map { "--port \($0)" }).joined(separator: " ")
    case .interrupt, .stopWatch: "^C"
    case .file, .saved, .edited, .advance, .observe, .remember: nil
    }
  }
}

extension Injection {
  /// True for a fault or a line for a shell or a program. `undo` reverts these.
  package var isTypedLine: Bool {
    switch self {
    case .line, .input, .fault, .machineFault, .placeholders: true
    default: false
    }
  }
}

extension ComponentFault {
  fileprivate var verb: String {
    switch self {
    case .stop: "stop"
    case .start: "start"
    case .crash: "crash"
    case .hang: "hang"
    case .slow: "slow"
    }
  }
}

extension MachineFault {
  fileprivate var line: String {
    switch self {
    case .unplug(let host): "unplug \(host)"
    case .plug(let host): "plug \(host)"
    case .partition(let hosts): "partition \(hosts.joined(separator: " "))"
    case .heal: "heal"
    }
  }
}
