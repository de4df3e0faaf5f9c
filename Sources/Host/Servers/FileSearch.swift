import Files

/// Where a server looks for one kind of file, for `why`. Nothing in the simulation reads it.
package struct FileSearch: Sendable {
  package enum Kind: Sendable { case configuration, pages, scripts }

  package let kind: Kind
  /// The files and directories that it opens. The last is the usual place for a user's file.
  package let paths: [String]
  /// True if a path looks like a file of this kind, even when it is in the wrong place.
  package let matches: @Sendable (String) -> Bool

  static func pages(in roots: [String]) -> FileSearch {
    FileSearch(kind: .pages, paths: roots) {
      [".html", ".htm", ".php"].contains(where: $0.hasSuffix)
    }
  }

  /// - Parameter folders: where the server's distributions keep configuration.
  static func configuration(_ files: [String], folders: [String]) -> FileSearch {
    FileSearch(kind: .configuration, paths: files) { path in
      let name: String = FilePath.split(path).name
      return files.contains { FilePath.split($0).name == name }
        || folders.contains { FilePath.isWithin(path, $0) }
          && (name.contains(".conf") || !name.contains("."))
    }
  }
}

package protocol FileReadingServer: Server {
  var fileSearches: [FileSearch] { get }
}

extension Server {
  package var searches: [FileSearch] {
    guard let database = self as? any DatabaseServer, database.catalog.product != .redis else {
      return (self as? any FileReadingServer)?.fileSearches ?? []
    }
    return [
      FileSearch(kind: .scripts, paths: ["/docker-entrypoint-initdb.d"]) { $0.hasSuffix(".sql") }
    ]
  }
}
