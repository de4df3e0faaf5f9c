import Files

/// The command line of nginx.
struct NginxOptions {
  private(set) var configuration = "/etc/nginx/nginx.conf"
  /// Global directives of `-g`.
  private(set) var directives = ""
  private(set) var isTest = false
  private(set) var showsConfiguration = false
  private(set) var isQuiet = false

  /// Parses the arguments. Options that print information or send a signal exit the program.
  init(_ host: inout ServerHost, _ version: String) throws(ServerHalt) {
    var words = host.arguments.dropFirst()
    while let word = words.popFirst() {
      guard word.hasPrefix("-") else { throw Self.invalid("invalid option: \"\(word)\"", &host) }
      var letters = word.dropFirst()
      while let letter = letters.popFirst() {
        switch letter {
        case "v", "V":
          host.print("nginx version: nginx/\(version)", isError: true)
          if letter == "V" {
            host.print("built with OpenSSL 3.0.16 11 Feb 2025", isError: true)
            host.print("TLS SNI support enabled", isError: true)
          }
          throw .exit(0)
        case "h", "?":
          host.print("nginx version: nginx/\(version)\n\(Self.usage)", isError: true)
          throw .exit(0)
        case "t": isTest = true
        case "T":
          isTest = true
          showsConfiguration = true
        case "q": isQuiet = true
        case "c", "g", "s", "p", "e":
          guard let value = letters.isEmpty ? words.popFirst() : String(letters) else {
            throw Self.invalid(
              "option \"-\(letter)\" requires \(Self.needs[letter] ?? "a value")", &host)
          }
          letters = ""
          if letter == "c" {
            configuration = FilePath.absolute(value, in: "/etc/nginx")
          } else if letter == "g" {
            directives = value
          } else if letter == "s" {
            try Self.send(value, &host)
          }
        default: throw Self.invalid("invalid option: \"\(letter)\"", &host)
        }
      }
    }
    if host.arguments.contains("-s") { throw .exit(0) }
  }

  private static let needs: [Character: String] = [
    "c": "file name", "g": "parameter", "s": "parameter", "p": "directory name", "e": "file name",
  ]

  private static func invalid(_ text: String, _ host: inout ServerHost) -> ServerHalt {
    host.print("nginx: \(text)", isError: true)
    host.failure = .rejected(text)
    return .exit(1)
  }

  private static func send(_ word: String, _ host: inout ServerHost) throws(ServerHalt) {
    let signals = ["reload": "HUP", "stop": "TERM", "quit": "QUIT", "reopen": "USR1"]
    guard let signal = signals[word] else {
      throw invalid("invalid option: \"-s \(word)\"", &host)
    }
    host.send(signal: signal)
  }

  /// Prints every configuration file, for `-T`.
  func show(_ path: String, _ host: inout ServerHost) {
    var parser = NginxParser(host.files)
    _ = try? parser.parse(path)
    for file in parser.read {
      host.print("# configuration file \(file):")
      host.print(host.files.entry(at: file)?.text ?? "")
    }
  }

  private static let usage = """
    Usage: nginx [-?hvVtTq] [-s signal] [-p prefix]
                 [-e filename] [-c filename] [-g directives]
    """
}

extension ServerHost {
  /// Appends a line to a log file. In the images, the log files are links to the container's
  /// output.
  mutating func log(_ line: String, to path: String) {
    let text = String(line.last == "\n" ? line.dropLast() : line[...])
    var destination = path
    if let found = try? files.view.find(path, files.disks, as: .root, followsLast: false),
      let target = found.node.target
    {
      destination = target
    }
    switch destination {
    case "/dev/stdout": print(text)
    case "/dev/stderr", "stderr": print(text, isError: true)
    case "/dev/null", "off": break
    default: try? write(destination, ((try? read(destination)) ?? "") + line)
    }
  }
}
