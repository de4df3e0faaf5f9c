import Files

/// A file that an image's real server reads at startup. Hiding it with a volume breaks the server.
package struct RequiredFile: Sendable {
  package let path: String
  /// The error with which the server exits; empty if that depends on its configuration.
  package var error: String = ""
  var isFolder: Bool = false

  /// The directories of shared libraries and system configuration.
  package static let systemFolders: [String] = [
    "/etc", "/lib", "/usr", "/usr/lib", "/usr/local/lib", "/usr/share",
  ]

  var node: FileNode {
    isFolder ? .folder : FileNode(.text("# kubestep does not simulate this file's content.\n"))
  }

  static func all(of image: Image) -> [RequiredFile] {
    let missing: String = "No such file or directory"
    switch image.program {
    case "httpd-foreground":
      let root = "/usr/local/apache2/"
      let configuration = "/usr/local/apache2/conf/httpd.conf"
      return [
        RequiredFile(
          path: configuration,
          error: "httpd: Could not open configuration file \(configuration): \(missing)"),
        RequiredFile(path: root + "conf/mime.types"), RequiredFile(path: root + "bin/apachectl"),
        RequiredFile(path: root + "modules/mod_unixd.so"),
      ]
    case "apache2-foreground":
      let configuration: String = "/etc/apache2/apache2.conf"
      return [
        RequiredFile(
          path: configuration,
          error: "apache2: Could not open configuration file \(configuration): \(missing)"),
        RequiredFile(path: "/etc/apache2/sites-available/000-default.conf"),
        RequiredFile(path: "/etc/apache2/mods-enabled/dir.load"),
      ]
    case "mysqld" where image.repository == "docker.io/library/mysql":
      let error: String = "mysqld: Can't read dir of '/etc/mysql/conf.d/' (OS errno 2 - \(missing))"
      return [RequiredFile(path: "/etc/mysql/conf.d", error: error, isFolder: true)]
    case "registry":
      let path: String =
        image.majorVersion == "2"
        ? "/etc/docker/registry/config.yml" : "/etc/distribution/config.yml"
      return [
        RequiredFile(
          path: path, error: "configuration error: open \(path): \(missing.lowercased())")
      ]
    case "postgres": return [RequiredFile(path: "/usr/share/postgresql/postgresql.conf.sample")]
    case "php" where image.isServer: return [RequiredFile(path: "/var/www/html/adminer.php")]
    default: return []
    }
  }
}
