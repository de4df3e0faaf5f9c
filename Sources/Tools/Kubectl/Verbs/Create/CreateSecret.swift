import Cluster
import Flags
import TLS
import Tree

/// `kubectl create secret generic`.
struct CreateGenericSecret: Generator {
  let path = ["create", "secret", "generic"]
  let failure: String? = "failed to create secret"
  let ownFlags =
    KeyedSources.flags
    + [FlagSpec.appendHash, FlagSpec("type")]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var sources = KeyedSources("Secret", name)
    try sources.read(flags, &kubectl)
    var tree = Value.object("v1", "Secret", name)
    if !sources.entries.isEmpty { tree["data"] = .secret(sources.entries) }
    if !flags.string("type").isEmpty { tree["type"] = .string(flags.string("type")) }
    return tree
  }
}

/// `kubectl create secret tls`.
struct CreateTLSSecret: Generator {
  let path = ["create", "secret", "tls"]
  let failure: String? = "failed to create secret"
  let ownFlags = [FlagSpec("cert"), FlagSpec.appendHash, FlagSpec("key")]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    let certificatePath = flags.string("cert")
    let keyPath = flags.string("key")
    if certificatePath.isEmpty || keyPath.isEmpty {
      throw kubectl.fail("key and cert must be specified")
    }
    let certificate = try read(certificatePath, &kubectl)
    let key = try read(keyPath, &kubectl)
    do throws(KeyPair.Problem) { _ = try KeyPair(certificate: certificate, key: key) } catch {
      throw kubectl.fail(error.text)
    }
    var tree = Value.object("v1", "Secret", name)
    tree["type"] = "kubernetes.io/tls"
    tree["data"] = .secret([("tls.crt", certificate), ("tls.key", key)])
    return tree
  }

  private func read(_ file: String, _ kubectl: inout KubectlSession) throws(Halt) -> String {
    do throws(Halt) { return try kubectl.system.readFile(file) } catch {
      guard case .exit = error else { throw error }
      throw kubectl.fail("Cannot read file \(file), open \(file): no such file or directory")
    }
  }
}

/// `kubectl create secret docker-registry`.
struct CreateRegistrySecret: Generator {
  let path = ["create", "secret", "docker-registry"]
  let failure: String? = "failed to create secret"
  let ownFlags = [
    FlagSpec.appendHash, FlagSpec("docker-username"), FlagSpec("docker-password"),
    FlagSpec("docker-email"), FlagSpec("docker-server", default: "https://index.docker.io/v1/"),
    FlagSpec("from-file", nil, .stringList),
  ]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var tree = Value.object("v1", "Secret", name)
    tree["type"] = "kubernetes.io/dockerconfigjson"
    if flags.isSet("from-file") {
      var sources = KeyedSources("Secret", name)
      try sources.read(flags, &kubectl)
      tree["data"] = .secret(sources.entries)
      return tree
    }
    let user = flags.string("docker-username")
    let password = flags.string("docker-password")
    let server = flags.string("docker-server")
    if user.isEmpty || password.isEmpty || server.isEmpty {
      throw kubectl.fail(
        "either --from-file or the combination of --docker-username, --docker-password and --docker-server is required"
      )
    }
    let login = Base64.encoded((user + ":" + password).utf8)
    let email = flags.string("docker-email")
    // Built as text to keep Docker's field order, which is not alphabetical.
    let members =
      [("username", user), ("password", password)]
      + (email.isEmpty ? [] : [("email", email)]) + [("auth", login)]
    let body = members.map { "\(goJSON($0.0)):\(goJSON($0.1))" }.joined(separator: ",")
    tree["data"] = .secret([(".dockerconfigjson", "{\"auths\":{\(goJSON(server)):{\(body)}}}")])
    return tree
  }

  private func goJSON(_ text: String) -> String { Value.string(text).json() }
}

extension Value {
  /// Builds a Secret's `data` map, with Base64-encoded values.
  static func secret(_ entries: [(key: String, text: String)]) -> Value {
    .object(Fields(entries.map { ($0.key, .string(Base64.encoded($0.text.bytes))) }))
  }
}
