/// One directive of a configuration, with its block.
package struct NginxDirective: Sendable {
  package let name: String
  package let arguments: [String]
  package let file: String
  package let line: Int
  package internal(set) var block: [NginxDirective] = []

  var source: ConfigurationLine {
    ConfigurationLine(name: name, arguments: arguments, file: file, line: line)
  }

  func problem(_ text: String) -> NginxProblem { NginxProblem(text, in: file, line: line) }

  /// The first directive of a name in the block.
  func first(_ name: String) -> NginxDirective? { block.first { $0.name == name } }
  func all(_ name: String) -> [NginxDirective] { block.filter { $0.name == name } }
}

/// A set of configuration contexts, which determine where a directive is allowed.
struct NginxContext: OptionSet, Hashable, Sendable {
  let rawValue: Int

  static let main = Self(rawValue: 1)
  static let events = Self(rawValue: 2)
  static let http = Self(rawValue: 4)
  static let server = Self(rawValue: 8)
  static let location = Self(rawValue: 16)
  static let upstream = Self(rawValue: 32)
  static let ifInServer = Self(rawValue: 64)
  static let ifInLocation = Self(rawValue: 128)
  static let limitExcept = Self(rawValue: 256)
  static let stream = Self(rawValue: 512)
  static let streamServer = Self(rawValue: 1024)
  static let streamUpstream = Self(rawValue: 2048)
  /// A block that holds key-value pairs instead of directives, such as `map`, `types` or `geo`.
  static let pairs = Self(rawValue: 4096)

  /// The context inside the block of the directive `name`; nil if that directive has no block.
  func inside(_ name: String) -> NginxContext? {
    switch name {
    case "events": .events
    case "http": .http
    case "stream": .stream
    case "server": contains(.stream) ? .streamServer : .server
    case "location": .location
    case "upstream": contains(.stream) ? .streamUpstream : .upstream
    case "if": contains(.server) ? .ifInServer : .ifInLocation
    case "limit_except": .limitExcept
    case "map", "types", "geo", "split_clients", "charset_map": .pairs
    default: nil
    }
  }
}
