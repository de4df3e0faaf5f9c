import Cluster
import Flags
import Messages
import Resources
import Simulation
import Tree

/// The state of one kubectl invocation: its identity, namespace and connection to the API server.
///
/// Every verb receives a session and sends its requests through `request`, which adds credentials
/// and prints warnings. Helm uses a session too. The session owns a copy of `System`, so its
/// creator must copy `system` back on every exit, including a suspension.
///
/// The extensions in `Core` resolve kinds, targets and manifests, print objects and record failure
/// reasons. Those in `Writing` build write requests, and those in `Containers` select pods and
/// containers.
package struct KubectlSession: Sendable {
  /// Boxed, to keep the code that copies this type small.
  private var sharedSystem: Shared<System>
  package var system: System {
    _read { yield sharedSystem.wrappedValue }
    _modify { yield &sharedSystem.wrappedValue }
  }
  /// From `-n`, else from the configuration's context, else `default`.
  package var namespace: String
  /// True when `-n` was given.
  package let isNamespaceSet: Bool
  /// The API server's URL, from the configuration.
  package let server: String
  /// kubectl's own release.
  package let release: Release
  /// Standard input.
  package let input: Bytes
  /// The running verb.
  package let verb: any Verb
  /// The field manager for writes: `--field-manager`, or a default such as `kubectl-create`.
  package var manager: String
  /// The user from `--as`, if any.
  private let impersonated: User?
  /// The user's credentials; nil for the certificate of `User.admin`.
  let credentials: Credentials?
  /// From `--request-timeout`; zero leaves the timeout to the server.
  private let timeout: Milliseconds
  /// Nil when the configuration names no server.
  private let endpoint: Endpoint?
  private var isConnected: Bool = false
  var hasPrintedYAML: Bool = false
  /// The older API version in which the command line or a manifest names each autoscaler. The empty
  /// key applies to all autoscalers.
  var olderVersions: [ObjectKey: String] = [:]
  /// Nil in the sessions of other clients, such as Helm.
  var sources: RequestSources?
  /// The server warnings printed so far. Each is printed only once.
  private(set) var warned: [String] = []

  init(
    _ system: System, _ configuration: Configuration, _ endpoint: Endpoint?,
    _ credentials: Credentials?, _ flags: ParsedFlags, input: Bytes, verb: any Verb
  ) throws(Halt) {
    self.credentials = credentials
    var system: System = system
    release = system.kubectlRelease()
    sharedSystem = Shared(wrappedValue: system)
    server = configuration.server
    self.endpoint = endpoint
    isNamespaceSet = flags.isSet("namespace")
    namespace = flags.string("namespace")
    if namespace.isEmpty { namespace = configuration.namespace }
    self.input = input
    self.verb = verb
    let managerFlag = flags.string("field-manager")
    manager = managerFlag.isEmpty ? "kubectl-" + (verb.path.first ?? "") : managerFlag
    timeout = try Self.timeout(flags.string("request-timeout"))
    let name = flags.string("as")
    var user = User(name, groups: Self.groups(name, flags.list("as-group")))
    if flags.isSet("as-uid") { user.details = UserDetails(uid: flags.string("as-uid")) }
    impersonated = name.isEmpty ? nil : user
    if name.isEmpty, flags.isSet("as-group") || flags.isSet("as-uid") {
      let contextUser = configuration.context(configuration.currentContext)?.text("user") ?? ""
      throw .failure(
        "error: requesting uid, groups or user-extra for \(contextUser) without impersonating a user"
      )
    }
  }

  /// Parses `--request-timeout`: a Go duration such as `5s`, or a number of seconds.
  private static func timeout(_ text: String) throws(Halt) -> Milliseconds {
    if let seconds = Int64(text) { return .seconds(max(0, min(seconds, 1 << 40))) }
    guard let duration = try? GoDuration(parsing: text.isEmpty ? "0s" : text) else {
      throw .failure(
        "error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)"
      )
    }
    return Milliseconds(max(0, duration.nanoseconds / 1_000_000))
  }

  /// The groups of an impersonated user, as the API server adds them.
  private static func groups(_ name: String, _ requested: [String]) -> [String] {
    if name == "system:anonymous" { return requested + ["system:unauthenticated"] }
    let parts = name.split(separator: ":")
    let isServiceAccount = name.hasPrefix("system:serviceaccount:") && parts.count == 4
    let effective =
      isServiceAccount && requested.isEmpty
      ? ["system:serviceaccounts", "system:serviceaccounts:\(parts[2])"] : requested
    return effective + ["system:authenticated"]
  }

  /// Sends a request with the session's identity, connecting first if necessary, and prints the
  /// response's warnings. An API or transport error is returned in the response, not thrown.
  package mutating func request(_ request: Request) throws(Halt) -> Response {
    guard let endpoint else {
      throw .failure(
        "The connection to the server localhost:8080 was refused - did you specify the right host or port?"
      )
    }
    var request = request
    request.source = sources?.source(of: request)
    if let impersonated { request.user = impersonated }
    if let credentials { request.credentials = credentials }
    // `kubectl` is the default of a request that names no field manager.
    if request.manager == "kubectl" { request.manager = manager }
    // Describers read the newest version.
    if request.kind == Catalog.autoscalers, verb.path.first != "describe",
      let version = olderVersions[ObjectKey(request.namespace, request.name)]
        ?? olderVersions[ObjectKey("", "")]
    {
      request.apiVersion = version
    }
    if timeout > .zero { request.timeout = timeout }
    let failure: Status? = isConnected ? nil : try endpoint.connect(timeout: timeout, &system)
    isConnected = failure == nil
    var response: Response
    if let failure {
      response = Response(.failure(failure))
    } else {
      response = try system.request(request)
    }
    if response.failure?.isNoResponse == true { explainNoResponse() }
    // Code 0 marks a transport error, for which there was no HTTP response.
    if var status = response.failure, status.code == 0 {
      if status.reason == Status.connectionRefused.reason { status = endpoint.connectionRefused }
      status.transport = transportError(request, status)
      response.body = .failure(status)
    }
    explainUnknownFields(of: request, response)
    for warning in response.warnings where !warned.contains(warning) {
      warned.append(warning)
      system.printError("Warning: " + warning)
    }
    return response
  }

  package mutating func print(_ text: String) { system.print(text) }
  /// Prints text without adding a newline.
  package mutating func write(_ text: String) {
    if !text.isEmpty { system.print(text, terminator: "") }
  }
  package mutating func warn(_ text: String) { system.printError(text) }

  package var language: Language { system.context.language }

  /// The effective user of requests.
  package var user: User { impersonated ?? system.context.user }

  /// Returns the namespace for requests about a resource, which is empty if it is cluster-scoped.
  package func namespace(for resource: Resource) -> String {
    resource.isNamespaced ? namespace : ""
  }
}
