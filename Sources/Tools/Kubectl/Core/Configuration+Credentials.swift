import Cluster
import Flags
import TLS
import Tree

// The user that kubectl speaks as: the context's, or the one that the line gives instead (client-go's `tools/clientcmd`).
extension Configuration {
  /// The credentials for the API server; nil for the certificate of `User.admin`.
  func credentials(
    _ system: inout System, _ flags: ParsedFlags, _ verb: any Verb
  ) throws(Halt) -> Credentials? {
    let ownFlags = verb.flags.map(\.name)
    func given(_ flag: String) -> String { ownFlags.contains(flag) ? "" : flags.string(flag) }
    if !given("token").isEmpty { return .token(given("token")) }
    var name = context(currentContext)?["user"]?.string ?? ""
    if !given("user").isEmpty { name = given("user") }
    var user = entry("user", name)
    for field in ["client-certificate", "client-key"] where flags.isSet(field) {
      if user == nil { user = .emptyObject }
      user?[field] = .string(flags.string(field))
      user?[field + "-data"] = nil
    }
    for plugin in ["exec", "auth-provider"] where user?.has(plugin) == true {
      system.report(KubectlLimitations.kubeconfig[plugin])
      throw .failure("Unable to connect to the server: getting credentials: \(plugin) failed")
    }
    guard let user, !user.isNull else { return try asked(&system) }
    if let token = user["token"]?.string, !token.isEmpty { return .token(token) }
    if let path = user["tokenFile"]?.string, case .text(let text) = try system.find(path) {
      return .token(text.split(whereSeparator: \.isWhitespace).first.map(String.init) ?? "")
    }
    guard user["client-certificate-data"] != nil || user["client-certificate"] != nil else {
      return try asked(&system)
    }
    return try certificate(of: name, user, &system)
  }

  /// The certificate of a user, whose key must be there too.
  private func certificate(
    of name: String, _ user: Value, _ system: inout System
  ) throws(Halt) -> Credentials? {
    // Nearly every request carries this pair, so its signature is not verified again each time.
    if user["client-certificate-data"]?.string == Kubeconfig.certificateData,
      user["client-key-data"]?.string == Kubeconfig.keyData
    {
      return nil
    }
    guard user["client-key-data"] != nil || user["client-key"] != nil else {
      throw .failure(
        "error: client-key-data or client-key must be specified for \(name) to use the clientCert authentication method."
      )
    }
    var texts: [String] = []
    var problems: [String] = []
    for (field, title) in [("client-certificate", "client-cert"), ("client-key", "client-key")] {
      if let data = user[field + "-data"]?.string {
        texts.append(String(decoding: Base64.decoded(data) ?? [], as: UTF8.self))
      } else if let path = user[field]?.string {
        if case .text(let text) = try system.find(path) {
          texts.append(text)
        } else {
          problems.append(
            "unable to read \(title) \(path) for \(name) due to open \(path): no such file or directory"
          )
        }
      }
    }
    guard problems.isEmpty, texts.count == 2 else {
      throw .failure(
        problems.count == 1
          ? "Error in configuration: \(problems[0])"
          : "Error in configuration: \n" + problems.map { "* \($0)" }.joined(separator: "\n"))
    }
    do throws(KeyPair.Problem) { _ = try KeyPair(certificate: texts[0], key: texts[1]) } catch {
      // Files are read anew for each connection, what stands in the configuration once.
      throw .failure(
        (user["client-certificate-data"] != nil ? "error: " : "Unable to connect to the server: ")
          + error.text)
    }
    return .certificate(texts[0], key: texts[1])
  }

  /// Asks a user without any proof for a name and a password, which no API server takes any more.
  private func asked(_ system: inout System) throws(Halt) -> Credentials {
    if server.hasPrefix("http://") { return .none }
    guard let name = try system.readLine(prompt: "Please enter Username: ") else {
      system.print("Please enter Username: ", terminator: "")
      throw .failure("error: EOF")
    }
    _ = try system.readLine(prompt: "Please enter Password: ")
    return .token("basic " + name)
  }
}
