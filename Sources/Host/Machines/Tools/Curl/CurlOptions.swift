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
  /// `--path-as-is`: keeps `.` and `..` in the URL's path.
  private(set) var keepsDots: Bool = false
  private(set) var isVerbose = false
  private(set) var failsOnError = false
  private(set) var followsRedirects = false
  /// `-k`: skips certificate verification.
  private(set) var isInsecure = false
  /// The format of `--write-out`.
  private(set) var format: String?
  private var outputs: ArraySlice<String> = []
  var output: String? { outputs.first }
  /// `--connect-timeout`, in microseconds.
  private(set) var connectTimeout: Int64?
  /// `--max-time`, in microseconds.
  private(set) var maxTime: Int64?
  private var urls: ArraySlice<String> = []
  var url: String { urls.first ?? "" }
  /// `--resolve`: addresses to use instead of a DNS lookup.
  private(set) var addresses: [(name: String, port: UInt16, address: IPv4Address)] = []
  /// The path of `--cacert`. The file's text arrives on standard input.
  private(set) var trustedFile: String?
  /// The client certificate; the shell replaces the path of `--cert` with the file's text.
  private(set) var certificate: Certificate?
  private(set) var maxTLSVersion = SecureVersion.tls13
  private(set) var speaksHTTP2 = true

  /// The files of `-c` and `-D`.
  private(set) var cookieJar: String?
  private(set) var headerFile: String?
  private(set) var agent: String = "curl/7.88.1"
  private var sendsQuery: Bool = false
  private var hasMethod: Bool = false

  init(_ host: inout HostSystem) throws(Interruption) {
    var words = Array(host.arguments.dropFirst())[...]
    var remaining: [String] = []
    while let word = words.popFirst() {
      switch word {
      case "--connect-timeout": connectTimeout = words.popFirst().flatMap(parseSeconds)
      case "--cacert": trustedFile = words.popFirst()
      case "-E", "--cert": certificate = Certificate.all(in: words.popFirst() ?? "")?.first
      case "--key": _ = words.popFirst()
      case "--tls-max": if words.popFirst() == "1.2" { maxTLSVersion = .tls12 }
      case "-#", "--no-progress-meter": continue
      case "--path-as-is": keepsDots = true
      case "--http1.1": speaksHTTP2 = false
      case "--url": remaining.append(words.popFirst() ?? "")
      case "--data-raw": remaining += ["-d", words.popFirst() ?? ""]
      case "--data-urlencode": remaining += ["-d", Self.encoded(words.popFirst() ?? "")]
      case "--json":
        remaining += ["-d", words.popFirst() ?? "", "-H", "Content-Type: application/json"]
        remaining += ["-H", "Accept: application/json"]
      case "--oauth2-bearer": headers.append("Authorization: Bearer " + (words.popFirst() ?? ""))
      case "-V":
        host.print("curl 7.88.1 (x86_64-pc-linux-gnu) libcurl/7.88.1 OpenSSL/3.0.17 nghttp2/1.52.0")
        host.print("Release-Date: 2023-02-20\nProtocols: http https\nFeatures: HTTP2 SSL")
        throw .exited(0)
      case "--resolve":
        let text = words.popFirst() ?? ""
        guard let entry = Self.address(text) else {
          throw host.fail("curl: (49) Couldn't parse CURLOPT_RESOLVE entry '\(text)'", status: 49)
        }
        addresses.append(entry)
      default: remaining.append(word)
      }
    }
    let commandLine = Arguments(remaining, flags: "sSiIvfkLGO", values: "XHdowmAuebcD")
    if let problem = commandLine.problem {
      throw host.fail(
        "curl: option \(problem)\ncurl: try 'curl --help' or 'curl --manual' for more information",
        status: 2)
    }
    for (letter, value) in commandLine.options { take(letter, value) }
    urls = commandLine.operands[...]
    if let file = commandLine.all("d").first(where: { $0.hasPrefix("@") }),
      !host.arguments.contains("--data-raw")
    {
      throw host.unsupported("curl -d " + file, status: 2)
    }
    if commandLine.has("O") { outputs += urls.map { String($0.split(separator: "/").last ?? "") } }
    if sendsQuery, let query = body {
      urls = urls.map { $0 + ($0.contains("?") ? "&" : "?") + query }[...]
      body = nil
      if !hasMethod, !onlyHead { method = "GET" }
    }
  }

  /// Moves to the next URL and its `-o`. Returns false if there is none.
  mutating func advance() -> Bool {
    urls = urls.dropFirst()
    outputs = outputs.dropFirst()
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
    case "L": followsRedirects = true
    case "X":
      method = value
      hasMethod = true
    case "G": sendsQuery = true
    case "A": agent = value
    case "u": headers.append(Curl.authorization(value))
    case "e": headers.append("Referer: " + value)
    case "b": if value.contains("=") { headers.append("Cookie: " + value) }
    case "c": cookieJar = value
    case "D": headerFile = value
    case "H": headers.append(value)
    case "d":
      body = body.map { $0 + "&" + value } ?? value
      if method == "GET", !hasMethod { method = "POST" }
    case "o": outputs.append(value)
    case "w": format = value
    case "m": maxTime = parseSeconds(value)
    default: break
    }
  }

  /// `NAME=VALUE` or a bare value, with the value percent-encoded.
  private static func encoded(_ text: String) -> String {
    let name = text.contains("=") ? String(text.prefix { $0 != "=" }) + "=" : ""
    return name
      + text.dropFirst(name.count).utf8.map { byte in
        let character = Character(Unicode.Scalar(byte))
        if byte < 128, character.isLetter || character.isNumber || "-._~".contains(character) {
          return String(character)
        }
        return byte == 32 ? "+" : "%" + hexByte(byte).uppercased()
      }.joined()
  }

  /// Parses a `--resolve` entry, such as `shop.example:443:10.0.0.7`.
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
