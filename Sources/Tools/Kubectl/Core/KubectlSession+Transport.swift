import Cluster
import Simulation
import Tree

// Builds the errors of Go's HTTP client for a request that got no response. Some verbs print these
// instead of kubectl's usual message.
extension KubectlSession {
  /// Returns an error such as `Get "https://…/pods": dial tcp 127.0.0.1:6443: connect: connection
  /// refused`.
  mutating func transportError(_ request: Request, _ status: Status) -> String {
    let method =
      switch request.verb {
      case .get, .list, .watch: "Get"
      case .create: "Post"
      case .update: "Put"
      case .patch: "Patch"
      case .delete, .deletecollection: "Delete"
      }
    return "\(method) \"\(server)\(path(of: request))\": \(reason(status))"
  }

  private func reason(_ status: Status) -> String {
    if status.reason == "ConnectionRefused" {
      let address = server.split(separator: "/").last.map(String.init) ?? server
      return "dial tcp \(address): connect: connection refused"
    }
    let prefix = "Unable to connect to the server: "
    return status.message.hasPrefix(prefix)
      ? String(status.message.dropFirst(prefix.count)) : status.message
  }

  private mutating func path(of request: Request) -> String {
    if !request.path.isEmpty { return request.path }
    let resource = resource(request.kind)
    var path = resource.group.isEmpty ? "/api/v1" : "/apis/\(resource.apiVersion)"
    if !request.namespace.isEmpty { path += "/namespaces/" + request.namespace }
    path += "/" + resource.plural
    if !request.name.isEmpty, request.verb != .create || !request.subresource.isEmpty {
      path += "/" + request.name
    }
    if !request.subresource.isEmpty { path += "/" + request.subresource }
    let options = options(of: request)
    return options.isEmpty ? path : path + "?" + options.joined(separator: "&")
  }

  private func options(of request: Request) -> [String] {
    var options: [String] = []
    if request.isDryRun { options.append("dryRun=All") }
    // Token requests come from a typed client, which sets no field manager.
    if [.create, .update, .patch].contains(request.verb), request.subresource != "token" {
      options.append("fieldManager=" + request.manager)
      if request.fieldValidation != .warn {
        options.append("fieldValidation=" + request.fieldValidation.rawValue)
      }
    }
    if request.verb == .list { options.append("limit=500") }
    return options
  }
}

extension KubectlSession {
  /// Returns the current time in klog's format, `MMDD hh:mm:ss.uuuuuu`.
  mutating func logStamp() -> String {
    let now = system.now()
    let time = CivilTime(unixSeconds: now.unixSeconds)
    func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
    let fraction = String(now.microseconds % 1_000_000 + 1_000_000).dropFirst()
    let clock = [time.hour, time.minute, time.second].map(twoDigits).joined(separator: ":")
    return "\(twoDigits(time.month))\(twoDigits(time.day)) \(clock).\(fraction)"
  }
}
