import Getopt
import TLS
import Wire

/// The command line of curl.
struct CurlOptions {
  private(set) var method = "GET"
  private(set) var headers: [String] = []
  private(set) var body: String?
  private(set) var isSilent = false
  private(set) var showsErrors = false
  private(set) var showsHead = false
  private(set) var onlyHead = false
  private(set) var isVerbose = false
  private(set) var failsOnError = false
  private(set) var follows = false
  /// `-k`: any certificate is good enough.
  private(set) var isInsecure = false
  private(set) var format: String?
  private var outputs: ArraySlice<String> = []
  var output: String? { outputs.first }
  private(set) var connectLimit: Int64?
  private(set) var limit: Int64?
  private var urls: ArraySlice<String> = []
  var url: String { urls.first ?? "" }
  /// `--resolve`: addresses that no resolver is asked for.
  private(set) var addresses: [(name: String, port: UInt16, address: IPv4Address)] = []
  /// The file of `--cacert`; its text comes on standard input.
  private(set) var trustedFile: String?
  private(set) var newest = SecureVersion.tls13
  private(set) var speaksHTTP2 = true

  private static let long: [String: Character] = [
    "--silent": "s", "--show-error": "S", "--include": "i", "--head": "I", "--verbose": "v",
    "--fail": "f", "--request": "X", "--header": "H", "--data": "d", "--output": "o",
    "--write-out": "w", "--max-time": "m", "--insecure": "k", "--location": "L",
    "--user-agent": "A", "--user": "u",
  ]

  init(_ host: inout HostSystem) throws(Interruption) {
    var words = Array(host.arguments.dropFirst())[...]
    var short: [String] = []
    while let word = words.popFirst() {
      switch word {
      case "--connect-timeout": connectLimit = words.popFirst().flatMap(parseSeconds)
      case "--cacert": trustedFile = words.popFirst()
      case "--tls-max": if words.popFirst() == "1.2" { newest = .tls12 }
      case "--http1.1": speaksHTTP2 = false
      case "--http2", "--tlsv1.2", "--tlsv1.3", "--no-progress-meter": continue
      case "--resolve":
        let text = words.popFirst() ?? ""
        guard let entry = Self.address(text) else {
          throw host.fail("curl: (49) Couldn't parse CURLOPT_RESOLVE entry '\(text)'", status: 49)
        }
        addresses.append(entry)
      default: short.append(Self.long[word].map { "-\($0)" } ?? word)
      }
    }
    let given = Arguments(short, flags: "sSiIvfkL4g", values: "XHdowmAu")
    if let problem = given.problem {
      throw host.fail(
        "curl: option \(problem)\ncurl: try 'curl --help' or 'curl --manual' for more information",
        status: 2)
    }
    for (letter, value) in given.options { take(letter, value) }
    urls = given.operands[...]
  }

  /// Goes on to the next URL and its `-o`; false behind the last.
  mutating func advance() -> Bool {
    (urls, outputs) = (urls.dropFirst(), outputs.dropFirst())
    return !urls.isEmpty
  }

  private mutating func take(_ letter: Character, _ value: String) {
    switch letter {
    case "s": isSilent = true
    case "S": showsErrors = true
    case "i": showsHead = true
    case "I":
      method = "HEAD"
      onlyHead = true
    case "v": isVerbose = true
    case "f": failsOnError = true
    case "k": isInsecure = true
    case "L": follows = true
    case "X": method = value
    case "H": headers.append(value)
    case "d":
      body = value
      if method == "GET" { method = "POST" }
    case "o": outputs.append(value)
    case "w": format = value
    case "m": limit = parseSeconds(value)
    default: break
    }
  }

  /// `shop.example:443:10.0.0.7`.
  private static func address(
    _ text: String
  ) -> (name: String, port: UInt16, address: IPv4Address)? {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 3, !parts[0].isEmpty, let port = UInt16(parts[1]),
      let address = parts[2].split(separator: ",").first.flatMap({
        IPv4Address(parsing: String($0))
      })
    else { return nil }
    return (parts[0].lowercased(), port, address)
  }
}
