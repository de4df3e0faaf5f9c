import Messages
import Platform
import Timeline

/// Why a front end did not write a file of `save` or `capture`.
package enum WriteFailure {
  case fileExists
  case other(Text)

  var reason: Text {
    switch self {
    case .fileExists: SystemError.fileExists.text
    case .other(let reason): reason
    }
  }

  /// The problem that the session receives and its transcript stores.
  func problem(_ language: Language) -> String {
    switch self {
    case .fileExists: DiskFile.existingFileProblem
    case .other(let reason): reason[language]
    }
  }
}
