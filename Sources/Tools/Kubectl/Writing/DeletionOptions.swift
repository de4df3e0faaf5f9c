import Cluster
import Flags
import Tree

/// The deletion flags that `delete` and `replace --force` share.
struct DeletionOptions {
  /// The grace period in seconds, or nil to use the object's default.
  var gracePeriod: Int64?
  var propagation = Propagation.background
  var isForced = false
  var waits = true
  var timeout = GoDuration(nanoseconds: 0)

  static let flags = [
    FlagSpec("grace-period", nil, .int, default: "-1"), FlagSpec("force", nil, .bool),
    FlagSpec("now", nil, .bool),
    FlagSpec("cascade", default: "background", noOptionDefault: "background"),
    FlagSpec("wait", nil, .bool, default: "true"), FlagSpec("timeout", nil, .duration),
  ]

  init(_ flags: ParsedFlags, _ kubectl: KubectlSession) throws(Halt) {
    propagation = try Self.propagation(flags, kubectl)
    isForced = flags.bool("force")
    waits = flags.bool("wait")
    timeout = flags.duration("timeout")
    var grace = flags.int("grace-period")
    if flags.isKnown("now"), flags.bool("now") {
      if grace != -1 { throw kubectl.fail("--now and --grace-period cannot be specified together") }
      grace = 1
    }
    if grace == 0, !isForced {
      // Without --force, kubectl turns a grace period of 0 into 1 second, and waits.
      grace = 1
      waits = true
    }
    if isForced, grace < 0 { grace = 0 }
    gracePeriod = grace >= 0 ? Int64(grace) : nil
    if isForced, gracePeriod == 0, !flags.isSet("wait") { waits = false }
  }

  static func propagation(
    _ flags: ParsedFlags, _ kubectl: KubectlSession
  ) throws(Halt) -> Propagation {
    switch flags.string("cascade") {
    case "background", "true": return .background
    case "foreground": return .foreground
    case "orphan", "false": return .orphan
    case let word:
      throw kubectl.fail(
        "invalid cascade value (\(word)). Must be \"background\", \"foreground\", or \"orphan\"")
    }
  }

  func warn(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) {
    if let cascades = FlagText.bool(flags.string("cascade")) {
      kubectl.warn(
        "warning: --cascade=\(cascades) is deprecated (boolean value) and can be replaced with --cascade=\(cascades ? "background" : "orphan")."
      )
    }
    if isForced, gracePeriod == 0 {
      kubectl.warn(
        "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely."
      )
    }
  }

  func request(_ target: Target, isDryRun: Bool = false) -> Request {
    var apiRequest = target.request(.delete)
    apiRequest.gracePeriod = gracePeriod
    apiRequest.propagation = propagation
    apiRequest.isDryRun = isDryRun
    return apiRequest
  }
}
