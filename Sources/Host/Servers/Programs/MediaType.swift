/// MIME types by file extension, for servers that have no configurable table.
enum MediaType {
  static func of(_ path: String) -> String? {
    let name = path.split(separator: "/").last ?? ""
    guard name.contains("."), let fileExtension = name.split(separator: ".").last else {
      return nil
    }
    return types[fileExtension.lowercased()]
  }

  private static let types = [
    "html": "text/html", "htm": "text/html", "css": "text/css", "txt": "text/plain",
    "csv": "text/csv", "js": "text/javascript", "json": "application/json",
    "xml": "application/xml", "png": "image/png", "jpg": "image/jpeg", "jpeg": "image/jpeg",
    "gif": "image/gif", "svg": "image/svg+xml", "ico": "image/vnd.microsoft.icon",
    "pdf": "application/pdf", "yaml": "application/yaml", "yml": "application/yaml",
  ]
}
