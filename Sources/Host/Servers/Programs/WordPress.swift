/// WordPress before anybody has set it up: it wants its database first, then a title and a password.
enum WordPress {
  /// The page that the image brings; its script copies it to where Apache looks.
  static let source = "/usr/src/wordpress/index.php"

  /// nil for what Apache answers by itself.
  static func answer(
    to request: HTTPRequest, database: String, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse? {
    let path = request.path
    guard path == "/" || path.hasSuffix(".php") || path.hasPrefix("/wp-admin") else { return nil }
    let parts = database.split(separator: ":")
    let port = parts.count > 1 ? UInt16(parts[1]) ?? 3306 : 3306
    guard case .bytes = try host.ask(parts.first.map(String.init) ?? "mysql", port, [0]) else {
      return page(
        500, "Database Error", "<h1>Error establishing a database connection</h1>")
    }
    guard path == "/wp-admin/install.php" else {
      var answer = HTTPResponse(302, "", type: "text/html; charset=UTF-8")
      answer.reason = "Found"
      answer.headers.add("X-Redirect-By", "WordPress")
      answer.headers.add(
        "Location", "http://\(request.headers["Host"] ?? host.address)/wp-admin/install.php")
      return answer
    }
    return page(
      200, "WordPress &rsaquo; Installation",
      "<h1>Welcome</h1>\n<p>Welcome to the famous five-minute WordPress installation process!</p>")
  }

  private static func page(_ status: Int, _ title: String, _ body: String) -> HTTPResponse {
    HTTPResponse(
      status,
      "<!DOCTYPE html>\n<html lang=\"en-US\">\n<head>\n\t<title>\(title)</title>\n</head>\n<body>\n\(body)\n</body>\n</html>\n",
      type: "text/html; charset=utf-8")
  }
}
