import Files
import Messages
import Servers

/// The files of real images, of which the model has only a few.
package enum RealImageFiles {
  package static let table = LimitationTable("Missing files of images", in: .networkTools)

  private static let systemFolders: [String] = [
    "/bin", "/etc", "/lib", "/lib64", "/opt", "/root/.local", "/sbin", "/usr", "/var",
  ]
  /// These hold people's own projects.
  private static let projectFolders: [String] = [
    "/usr/src", "/usr/app", "/var/www", "/usr/share/nginx/html",
  ]

  /// True for a path at which a real base image, or a package installed in it, may have files.
  package static func isSystemPath(_ path: String) -> Bool {
    systemFolders.contains { FilePath.isWithin(path, $0) }
      && !projectFolders.contains { FilePath.isWithin(path, $0) }
  }

  /// The note for a call that failed on a missing path which the real image may have.
  ///
  /// Nil if the path was deleted, is hidden by a volume or looks like a mistake.
  /// What a command misses under `/opt` is usually the learner's own file.
  package static func advice(about call: FailedCall?, in view: FileView, _ disks: Disks)
    -> Limitation?
  {
    guard case .open(let path, .missing, _)? = call, isSystemPath(path),
      !FilePath.isWithin(path, "/opt"), !path.contains(" "),
      view.mount(of: path)?.point == "/", !view.isHidden(path, disks),
      !isTypo(path, in: view, disks)
    else { return nil }
    return table["missing system files", shownAs: path]?.asAdvice
  }

  /// True if the first missing name on the path is one letter away from one that exists.
  private static func isTypo(_ path: String, in view: FileView, _ disks: Disks) -> Bool {
    var folder: String = "/"
    for name in path.split(separator: "/").map(String.init) {
      let found: String? = try? view.find(folder, disks).path
      let names: [String] = view.names(in: found ?? folder, disks)
      guard names.contains(name) else {
        return name.utf8.count < 64 && names.contains { Spelling.distance($0, name) == 1 }
      }
      folder = FilePath.absolute(name, in: folder)
    }
    return false
  }
}
