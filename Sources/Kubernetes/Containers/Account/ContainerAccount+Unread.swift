import Files
import Messages
import Servers

// Compares the files that the learner mounted or copied with the paths that a server opens.
extension ContainerAccount {
  /// The files in the layers that the learner built, and in the volumes.
  var suppliedFiles: [String] {
    let mounted: [String] = surroundings.volumes.filter { $0.kind != .host(path: "/") }.flatMap {
      lookup.search.view.files(below: $0.point, lookup.search.disks)
    }
    return mounted
      + surroundings.layers.filter { !$0.origin.isEmpty }.flatMap {
        $0.files.all(below: "").map(\.path)
      }
  }

  /// Reports files that the learner supplied but the server never opened, if the server uses only
  /// the image's files of that kind.
  ///
  /// - Parameter hasFailed: True if a request failed. Otherwise, a server that loaded any of the
  ///   learner's configuration is assumed to work, and scripts are assumed to be for later use.
  package func unreadFiles(hasFailed: Bool) -> Reason? {
    let searches: [FileSearch] = servers.flatMap(\.server.searches).filter {
      hasFailed || $0.kind != .scripts
    }
    guard !searches.isEmpty else { return nil }
    // nginx's entrypoint script renders its templates into `conf.d`.
    let supplied: [String] = suppliedFiles.map {
      $0.hasPrefix("/etc/nginx/templates/")
        ? $0.replacing("/templates/", with: "/conf.d/").replacing(".template", with: "") : $0
    }
    for search in searches {
      func isOpened(_ path: String) -> Bool {
        search.paths.contains { FilePath.isWithin(path, $0) }
      }
      let isWritten: Bool = search.paths.contains {
        lookup.search.disks[DiskName.layer(place)]?.names(in: $0).isEmpty == false
      }
      if isWritten || supplied.contains(where: isOpened) {
        if hasFailed { continue } else { return nil }
      }
      let unread: [String] = supplied.filter { path in
        search.matches(path) && node(at: path)?.isFile == true && !path.contains("/node_modules/")
          && !path.contains("-packages/") && !words.contains { $0.contains(path) }
      }
      guard let path = unread.first, let target = search.paths.last else { continue }
      let files: String = unread.prefix(3).joined(separator: ", ")
      let places: String = search.paths.joined(separator: ", ")
      let restart: Text =
        search.kind == .scripts ? Text(", and start from an empty volume", "，并从空卷重新启动") : .none
      return Reason(
        subject, .mismatch(.file(path), wanted: path, found: target),
        titled(
          Text(
            "has \(files), which its server never opened: it looks only in \(places)",
            "中有 \(files)，但服务器从未打开过：它只查找 \(places)")),
        fix: Text(
          "Mount or copy the file to \(target)\(restart.english)",
          "把该文件挂载或复制到 \(target)\(restart.chinese)"),
        evidence: listing(of: path))
    }
    return nil
  }
}
