/// WordPress before its installation. It logs in to its database for each page.
struct WordPress: Sendable {
  private let address: String
  private let user: String
  private let password: String
  private let database: String
  /// Images before 5.7 default to root and create the database.
  private let isLegacy: Bool
  /// The image writes wp-config.php only if it is given a setting.
  private let isConfigured: Bool

  /// Nil if the image has no WordPress.
  init?(_ host: ServerHost) {
    guard host.files.entry(at: "/usr/src/wordpress/index.php") != nil else { return nil }
    let version: [Int] = host.release.prefix { $0 != "-" }.split(separator: ".").compactMap {
      Int($0)
    }
    let isLegacy: Bool =
      version.first == 4 || version.first == 5 && version.dropFirst().first ?? 9 < 7
    func setting(_ name: String) -> String? {
      let file: String? = host.variables["WORDPRESS_DB_\(name)_FILE"].flatMap { try? host.read($0) }
      return file?.trimmingNewlines ?? host.variables["WORDPRESS_DB_" + name]
    }
    user = setting("USER") ?? (isLegacy ? "root" : "example username")
    self.isLegacy = isLegacy
    address = setting("HOST") ?? "mysql"
    password =
      setting("PASSWORD")
      ?? (isLegacy ? "" : "example password")
    database = setting("NAME") ?? "wordpress"
    isConfigured = host.variables.keys.contains { $0.hasPrefix("WORDPRESS_") }
  }

  /// Returns nil for a path that Apache serves without WordPress.
  func answer(to request: HTTPRequest, _ host: inout ServerHost) throws(ServerHalt) -> HTTPResponse?
  {
    let path: String = request.path
    guard path == "/" || path.hasSuffix(".php") || path.hasPrefix("/wp-admin") else { return nil }
    if isConfigured, try !connect(&host) {
      return Self.page(500, "Database Error", "<h1>Error establishing a database connection</h1>")
    }
    let form: String = isConfigured ? "/wp-admin/install.php" : "/wp-admin/setup-config.php"
    guard path == form else {
      var answer = HTTPResponse(302, "", type: "text/html; charset=UTF-8")
      answer.reason = "Found"
      answer.headers.add("X-Redirect-By", "WordPress")
      answer.headers.add("Location", "http://\(request.headers["Host"] ?? host.address)\(form)")
      return answer
    }
    guard isConfigured else {
      return Self.page(
        200, "WordPress &rsaquo; Setup Configuration File",
        "<p>Enter the details of your database.</p>")
    }
    return Self.page(
      200, "WordPress &rsaquo; Installation",
      "<h1>Welcome</h1>\n<p>Welcome to the famous five-minute WordPress installation process!</p>")
  }

  /// Logs in and selects the database.
  private func connect(_ host: inout ServerHost) throws(ServerHalt) -> Bool {
    let parts: [Substring] = address.split(separator: ":")
    let port: UInt16 = parts.count > 1 ? UInt16(parts[1]) ?? 3306 : 3306
    let creates: Bool = isLegacy && user == "root"
    let login = MySQLMessage.Query(
      user: user, password: password, database: creates ? "" : database,
      text: creates ? "CREATE DATABASE IF NOT EXISTS `\(database)`" : "SELECT 1")
    guard
      case .bytes(let reply) = try host.ask(
        String(parts.first ?? "localhost"), port, login.bytes)
    else { return false }
    guard let result = MySQLMessage.answers(in: reply).first else { return false }
    if case .failure = result { return false }
    return true
  }

  private static func page(_ status: Int, _ title: String, _ body: String) -> HTTPResponse {
    HTTPResponse(
      status,
      "<!DOCTYPE html>\n<html lang=\"en-US\">\n<head>\n\t<title>\(title)</title>\n</head>\n<body>\n\(body)\n</body>\n</html>\n",
      type: "text/html; charset=utf-8")
  }
}
