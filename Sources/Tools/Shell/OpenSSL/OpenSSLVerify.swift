import Cluster
import TLS

/// `openssl verify`: checks that certificates chain to a trusted one.
struct OpenSSLVerify {
  private let options: OpenSSLOptions
  private let input: String

  init(_ words: [String], _ input: String, _ system: inout System) throws(Halt) {
    self.input = input
    options = try OpenSSLOptions(
      words, of: "verify", flags: "partial_chain show_chain x509_strict",
      values: "CAfile CApath untrusted purpose", &system)
  }

  func run(_ system: inout System) throws(Halt) -> Int32 {
    var anchors: [Certificate] = []
    if let file = options["CAfile"] {
      guard let text = try system.find(file).text, let found = Certificate.all(in: text),
        !found.isEmpty
      else { throw .exit(1, "Error loading file \(file)") }
      anchors = found
    }
    var intermediates: [Certificate] = []
    for file in options.all("untrusted") {
      let text = try OpenSSLOptions.read(file, "untrusted certificates", &system)
      intermediates += Certificate.all(in: text) ?? []
    }
    let trust = Trust(anchors, acceptsAnyAnchor: options.has("partial_chain"))
    let now = system.now().unixSeconds
    var status: Int32 = 0
    for file in options.operands.isEmpty ? ["stdin"] : options.operands {
      let text =
        options.operands.isEmpty
        ? input : try OpenSSLOptions.read(file, "certificate file", &system)
      guard let certificate = Certificate.all(in: text)?.first else {
        throw .exit(
          2, "Could not read certificate file from \(file)\nUnable to load certificate file")
      }
      if let problem = trust.check([certificate] + intermediates, at: now).problem {
        system.printError(problem.certificate.subject.text)
        system.printError(
          "error \(problem.code) at \(problem.depth) depth lookup: \(problem.text)")
        system.printError("error \(file): verification failed")
        status = 2
      } else {
        system.print("\(file): OK")
      }
    }
    return status
  }
}
