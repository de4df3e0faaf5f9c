import Cluster
import TLS
import Tree

/// `openssl genrsa` and `openssl genpkey -algorithm RSA`.
struct OpenSSLKeyGeneration {
  private let verb: String
  private let options: OpenSSLOptions

  init(_ verb: String, _ words: [String], _ system: inout System) throws(Halt) {
    self.verb = verb
    options = try OpenSSLOptions(
      words, of: verb, flags: "traditional", values: "out algorithm pkeyopt", &system)
  }

  func run(_ system: inout System) throws(Halt) -> Int32 {
    var length = options.operands.first
    if verb == "genpkey" {
      guard let algorithm = options["algorithm"] else {
        throw .exit(1, "genpkey: Use -help for summary.")
      }
      guard algorithm.uppercased() == "RSA" else {
        throw system.unsimulated("openssl: \(algorithm)", kind: "keys other than RSA")
      }
      length =
        options.all("pkeyopt").compactMap { option in
          option.hasPrefix("rsa_keygen_bits:") ? String(option.dropFirst(16)) : nil
        }.last
    }
    let key = try Self.make(length ?? "2048", for: options["out"] ?? "", verb, &system)
    let text = options.has("traditional") ? key.traditionalPEM : key.pem
    return try options.write(text, isSecret: true, &system)
  }

  /// Generates a key. `length` is its size in bits, as typed.
  static func make(
    _ length: String, for purpose: String, _ verb: String, _ system: inout System
  ) throws(Halt) -> RSAKey {
    guard let bits = Int(length) else {
      throw .exit(
        1, "\(verb): Can't parse \"\(length)\" as a number\n\(verb): Use -help for summary.")
    }
    guard let key = RSAKey(bits: bits, seed: system.uniqueBytes(for: purpose)) else {
      throw system.unsimulated("openssl \(verb) \(bits)", kind: "keys other than RSA")
    }
    return key
  }
}

/// `openssl rsa` and `openssl pkey`: print a key's details and its public key.
struct OpenSSLPkey {
  private let options: OpenSSLOptions
  private let verb: String
  private let input: String

  init(_ verb: String, _ words: [String], _ input: String, _ system: inout System) throws(Halt) {
    self.verb = verb
    self.input = input
    options = try OpenSSLOptions(
      words, of: verb, flags: "noout modulus pubin pubout check traditional",
      values: "in out outform", &system)
  }

  func run(_ system: inout System) throws(Halt) -> Int32 {
    if options.has("pubin") {
      let text: String = try options.read("public key", input, &system)
      guard let block = PEM.blocks(in: text).first(where: { $0.label == "PUBLIC KEY" }) else {
        throw .exit(1, "Could not read public key from \(options["in"] ?? "<stdin>")")
      }
      if options.has("modulus") { throw system.unsimulated("openssl \(verb) -pubin") }
      return try write(block.text, isSecret: false, &system)
    }
    let text = try options.read("private key", input, &system)
    guard case .rsa(let key)? = PrivateKey(pem: text) else {
      throw .exit(1, "Could not read private key from \(options["in"] ?? "<stdin>")")
    }
    if options.has("modulus") { system.print(OpenSSLX509.modulus(key.publicKey)) }
    if options.has("check") { system.print(verb == "rsa" ? "RSA key ok" : "Key is valid") }
    if options.has("pubout") { return try write(key.publicKey.pem, isSecret: false, &system) }
    return try write(
      options.has("traditional") ? key.traditionalPEM : key.pem, isSecret: true, &system)
  }

  private func write(_ pem: String, isSecret: Bool, _ system: inout System) throws(Halt) -> Int32 {
    if options.has("noout") { return 0 }
    let format: String = options["outform"]?.uppercased() ?? "PEM"
    guard ["PEM", "DER"].contains(format) else {
      throw system.unsimulated("openssl \(verb) -outform")
    }
    if verb == "rsa" { system.printError("writing RSA key") }
    let bytes: [UInt8] = PEM.blocks(in: pem).first?.bytes ?? []
    return try options.write(
      format == "DER" ? bytes.text : pem, isSecret: isSecret, &system)
  }
}
