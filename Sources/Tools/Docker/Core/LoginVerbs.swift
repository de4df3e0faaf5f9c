import Cluster
import Flags
import Tree

/// `docker login`: a name at a registry, without which nobody may push there.
struct LoginVerb: DockerVerb {
  let path = ["login"]
  let arguments = "[OPTIONS] [SERVER]"
  let count = WordCount.atMost(1)
  let flags = [
    FlagSpec("password", "p"), FlagSpec("password-stdin", nil, .bool), FlagSpec("username", "u"),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    // Typed input is kept in recordings, so no password is asked for.
    docker.report(feature: "docker login")
    guard !flags.string("username").isEmpty else { return 1 }
    var accounts = docker.accounts
    accounts[LoginFile.server(flags.positional.first)] = .object([
      "auth": .string(Base64.encoded(Array((flags.string("username") + ":").utf8)))
    ])
    docker.save(accounts)
    docker.system.print("Login Succeeded")
    return 0
  }
}

/// `docker logout`.
struct LogoutVerb: DockerVerb {
  let path = ["logout"]
  let arguments = "[SERVER]"
  let count = WordCount.atMost(1)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let server = LoginFile.server(flags.positional.first)
    var accounts = docker.accounts
    guard accounts[server] != nil else {
      docker.system.print("Not logged in to \(server)")
      return 0
    }
    accounts[server] = nil
    docker.save(accounts)
    docker.system.print("Removing login credentials for \(server)")
    return 0
  }
}

/// The file in which the command line keeps one's names at registries (`~/.docker/config.json`).
enum LoginFile {
  static let hub = "https://index.docker.io/v1/"

  static func server(_ given: String?) -> String {
    guard let given, given != "docker.io", given != "index.docker.io" else { return hub }
    return given
  }
}

extension DockerClient {
  private var folder: String { (system.session.variables["HOME"] ?? "/root") + "/.docker" }

  /// User names by registry, from the world's own file; the file on the real disk is never read.
  var accounts: Fields {
    mutating get {
      guard let text = system.worldFile(folder + "/config.json") else { return Fields() }
      return (try? Value(json: text))?["auths"]?.object ?? Fields()
    }
  }

  mutating func save(_ accounts: Fields) {
    system.makeFolder(folder)
    system.writeFile(
      folder + "/config.json",
      Value.object(["auths": .object(accounts)]).indentedJSON(by: 8) + "\n")
  }

  /// True for a repository that one may push to: at Docker Hub only those under one's own name.
  mutating func mayPush(_ repository: String) -> Bool {
    guard repository.hasPrefix("docker.io/") else { return true }
    let owner = repository.split(separator: "/").dropFirst().first.map(String.init) ?? ""
    let secret = accounts[LoginFile.hub]?["auth"]?.string ?? ""
    let name = Base64.decoded(secret).map { String(decoding: $0, as: UTF8.self) } ?? ""
    return !owner.isEmpty && name == owner + ":"
  }
}
