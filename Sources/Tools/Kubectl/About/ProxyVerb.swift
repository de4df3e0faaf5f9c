import Cluster
import Flags
import Tree

/// `kubectl proxy`, which forwards a local port to the API server (`kubectl/pkg/cmd/proxy`).
struct ProxyVerb: Verb {
  let path = ["proxy"]
  let flags = [
    FlagSpec("accept-hosts", default: "^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$"),
    FlagSpec("accept-paths", default: "^.*"), FlagSpec("address", default: "127.0.0.1"),
    FlagSpec("api-prefix", default: "/"), FlagSpec("append-server-path", nil, .bool),
    FlagSpec("disable-filter", nil, .bool), FlagSpec("keepalive", nil, .duration),
    FlagSpec("port", "p", .int, default: "8001"), FlagSpec("reject-methods", default: "^$"),
    FlagSpec("reject-paths", default: "^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach"),
    FlagSpec("unix-socket", "u"), FlagSpec("www", "w"),
    FlagSpec("www-prefix", "P", default: "/static/"),
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {

    var listener = APIListener(as: kubectl.user, with: kubectl.credentials)
    listener.address = flags.string("address")
    guard let port = UInt16(exactly: flags.int("port")) else {
      throw kubectl.fail("listen tcp: address \(flags.int("port")): invalid port")
    }
    listener.port = port
    let prefix = flags.string("api-prefix")
    listener.prefix = prefix.hasSuffix("/") ? prefix : prefix + "/"
    if !listener.prefix.hasPrefix("/") { listener.prefix = "/" + listener.prefix }
    if flags.bool("disable-filter") {
      kubectl.warn(
        "Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious")
    } else {
      let filter = Self.filter(flags)
      if let problem = filter.problem { throw kubectl.fail("Error compiling re: \(problem)") }
      listener.filter = filter
    }
    let (boundPort, problem) = try kubectl.system.open(listener)
    guard problem.isEmpty else {
      throw kubectl.fail("listen tcp \(listener.address):\(port): \(problem)")
    }
    kubectl.print("Starting to serve on \(listener.address):\(boundPort)")
    try kubectl.system.stay()
    return 0
  }

  private static func filter(_ flags: ParsedFlags) -> ProxyFilter {
    func expressions(_ flag: String) -> [String] {
      flags.string(flag).split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    return ProxyFilter(
      hosts: expressions("accept-hosts"), paths: expressions("accept-paths"),
      without: expressions("reject-paths"), withoutMethods: expressions("reject-methods"))
  }
}
