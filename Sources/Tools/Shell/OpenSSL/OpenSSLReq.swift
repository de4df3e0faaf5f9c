import Cluster
import Messages
import TLS
import Tree

/// `openssl req`: creates a certificate signing request, or a self-signed certificate (`-x509`).
struct OpenSSLReq {
  private let options: OpenSSLOptions
  private let input: String

  init(_ words: [String], _ input: String, _ system: inout System) throws(Halt) {
    self.input = input
    options = try OpenSSLOptions(
      words, of: "req", flags: "new x509 nodes noenc noout text subject verify pubkey modulus",
      values: "newkey key keyout in out days subj addext config extensions reqexts set_serial",
      &system)
  }

  func run(_ system: inout System) throws(Halt) -> Int32 {
    guard options.has("new") || options.has("x509") || options.has("newkey") else {
      return try show(&system)
    }
    var settings = OpenSSLSettings("")
    if let file = options["config"] {
      settings = OpenSSLSettings(try OpenSSLOptions.read(file, "config", &system))
    }
    let key = try key(&system)
    let subject = try subject(settings, &system)
    let extensions = try extensions(settings, key.publicKey, &system)
    let days = try options.number("days", of: "req", default: 30)
    let serial = options.serial(&system)
    let now = system.now().unixSeconds
    let isCertificate = options.has("x509")
    let text = system.signed {
      guard isCertificate else {
        return CertificateRequest(subject, key, extensions)?.pem ?? ""
      }
      var body = CertificateBody(
        subject, key.publicKey, serial: serial, from: now, days: days)
      body.extensions = extensions
      return body.signed(by: subject, key)?.pem ?? ""
    }
    if options.has("text"), !isCertificate, let request = CertificateRequest(pem: text) {
      system.print(request.text, terminator: "")
    }
    return options.has("noout") ? 0 : try options.write(text, &system)
  }

  /// Prints an existing request.
  private func show(_ system: inout System) throws(Halt) -> Int32 {
    let text = try options.read("certificate request", input, &system)
    guard let request = CertificateRequest(pem: text) else {
      throw .exit(
        1,
        "Unable to load X509 request\nerror:0480006C:PEM routines:get_name:no start line:Expecting: CERTIFICATE REQUEST"
      )
    }
    if options.has("verify") {
      let isGood = request.isSignedByItself
      system.printError(
        "Certificate request self-signature verify \(isGood ? "OK" : "failure")")
    }
    if options.has("text") { system.print(request.text, terminator: "") }
    if options.has("subject") { system.print("subject=\(request.subject.text)") }
    if options.has("modulus") { system.print(OpenSSLX509.modulus(request.key)) }
    if options.has("pubkey") { system.print(request.key.pem, terminator: "") }
    return options.has("noout") ? 0 : try options.write(request.pem, &system)
  }

  /// Reads the key that `-key` names, or generates and saves a new one.
  private func key(_ system: inout System) throws(Halt) -> RSAKey {
    if let file = options["key"], !options.has("newkey") {
      return try CertificateSigning.key(file, "private key", &system)
    }
    let kind = options["newkey"] ?? "rsa:2048"
    guard kind == "rsa" || kind.hasPrefix("rsa:") else {
      throw system.unsimulated("openssl: \(kind)", kind: "keys other than RSA")
    }
    guard options.has("nodes") || options.has("noenc") else {
      throw system.unsimulated("openssl req without -nodes")
    }
    let key = try OpenSSLKeyGeneration.make(
      kind == "rsa" ? "2048" : String(kind.dropFirst(4)), for: options["keyout"] ?? "", "req",
      &system)
    system.printError("-----")
    try OpenSSLOptions.write(
      key.pem, to: options["keyout"] ?? "privkey.pem", isSecret: true, &system)
    return key
  }

  private func extensions(
    _ settings: OpenSSLSettings, _ key: PublicKey, _ system: inout System
  ) throws(Halt) -> [CertificateExtension] {
    let isCertificate = options.has("x509")
    let option = isCertificate ? "x509_extensions" : "req_extensions"
    let section =
      (isCertificate ? options["extensions"] : options["reqexts"] ?? options["extensions"])
      ?? settings["req"].first { $0.key == option }?.value
    var extensions: [CertificateExtension] = []
    if let section {
      extensions = try settings.extensions(section, key: key, issuer: key, "req")
    } else if isCertificate, !options.has("config") {
      // The defaults in Debian's /etc/ssl/openssl.cnf.
      extensions = CertificateExtension.authority(key)
    }
    for text in options.all("addext") {
      let added = try OpenSSLSettings(text).extensions(
        "", key: key, issuer: key, "req -addext")
      extensions.removeAll { old in added.contains { $0.identifier == old.identifier } }
      extensions += added
    }
    return extensions
  }

  // MARK: Names

  private func subject(
    _ settings: OpenSSLSettings, _ system: inout System
  ) throws(Halt) -> DistinguishedName {
    guard let text = options["subj"] else {
      let requestSettings = settings["req"]
      if requestSettings.contains(where: { $0.key == "prompt" && $0.value == "no" }) {
        let section = requestSettings.first { $0.key == "distinguished_name" }?.value ?? ""
        let parts = settings[section].map { "/\($0.key)=\($0.value)" }.joined()
        if let (name, _) = try? DistinguishedName.parse(parts) { return name }
      }
      return try ask(&system)
    }
    do throws(DistinguishedName.Problem) {
      let (name, unknown) = try DistinguishedName.parse(text)
      for type in unknown {
        system.printError("req warning: Skipping unknown subject name attribute \"\(type)\"")
      }
      return name
    } catch {
      throw .exit(
        1,
        "req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '\(text)'"
      )
    }
  }

  private static let questions = [
    ("C", "Country Name (2 letter code)", "AU"),
    ("ST", "State or Province Name (full name)", "Some-State"),
    ("L", "Locality Name (eg, city)", ""),
    ("O", "Organization Name (eg, company)", "Internet Widgits Pty Ltd"),
    ("OU", "Organizational Unit Name (eg, section)", ""),
    ("CN", "Common Name (e.g. server FQDN or YOUR name)", ""),
    ("emailAddress", "Email Address", ""),
  ]

  /// Prompts for each field of the subject's name.
  private func ask(_ system: inout System) throws(Halt) -> DistinguishedName {
    system.printError(
      """
      You are about to be asked to enter information that will be incorporated
      into your certificate request.
      What you are about to enter is what is called a Distinguished Name or a DN.
      There are quite a few fields but you can leave some blank
      For some fields there will be a default value,
      If you enter '.', the field will be left blank.
      -----
      """)
    var parts: [(String, String)] = []
    var lines = input.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)[...]
    if input.isEmpty { lines = [] }
    for (type, question, defaultValue) in Self.questions {
      let prompt = "\(question) [\(defaultValue)]:"
      var line = lines.popFirst()
      if line == nil { line = try system.readLine(prompt: prompt) }
      guard let line else {
        system.printError(prompt, terminator: "")
        throw .exit(
          1,
          "Error making certificate request\n"
            + Text(
              "Give the name with the command: -subj '/CN=shop.example'",
              "请在命令中直接给出名称：-subj '/CN=shop.example'")[system.context.language])
      }
      let value = line.withoutBlanks
      if value != ".", !(value.isEmpty && defaultValue.isEmpty) {
        parts.append((type, value.isEmpty ? defaultValue : value))
      }
    }
    return DistinguishedName(parts)
  }
}
