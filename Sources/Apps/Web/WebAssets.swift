/// The front end's files, which `scripts/bundle` builds from `Data`.
package enum WebAssets {
  /// An entry point in `Data/js/pages` and `Data/css/pages`.
  package enum Bundle: String, CaseIterable, Sendable {
    case tutor, teacher, live, player, report

    var script: String { EmbeddedFiles[rawValue + ".js"] }
    var style: String { EmbeddedFiles[rawValue + ".css"] }
    var byteCount: Int { script.utf8.count + style.utf8.count }
  }

  package static func text(_ path: String) -> String? { EmbeddedFiles.text(path) }
}
