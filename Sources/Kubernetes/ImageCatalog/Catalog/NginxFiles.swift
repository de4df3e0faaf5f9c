import Resources

/// The files of nginx's images.
enum NginxFiles {
  /// Symbolic links that send nginx's logs to the container's output.
  static let links: StringMap = [
    "/var/log/nginx/access.log": "/dev/stdout", "/var/log/nginx/error.log": "/dev/stderr",
  ]
  static let folders = ["/var/cache/nginx", "/etc/nginx/conf.d"]

  static let all = files(port: 80, pid: "/run/nginx.pid", user: "user  nginx;\n")
  static let unprivileged = files(port: 8080, pid: "/tmp/nginx.pid", user: "")

  /// Returns the files of an nginx that handles every request with one directive.
  static func withDirective(_ directive: String) -> StringMap {
    all.merging([
      "/etc/nginx/conf.d/default.conf":
        "server {\n    listen 80;\n    default_type text/html;\n    location / {\n        \(directive);\n    }\n}\n"
    ])
  }

  /// Returns the files of an nginx that responds to every request with `text`, in which nginx
  /// variables are expanded.
  static func answering(_ text: String) -> StringMap { withDirective("return 200 '\(text)\\n'") }

  /// The files of NGINX Gateway Fabric's nginx. The controller writes the sites into `conf.d`.
  static let gateway: StringMap = [
    "/etc/nginx/mime.types": types,
    "/etc/nginx/nginx.conf": EmbeddedFiles["nginx/gateway-nginx.conf"],
  ]

  private static func files(port: Int, pid: String, user: String) -> StringMap {
    let siteFiles: StringMap = [
      "/usr/share/nginx/html/index.html": welcome,
      "/usr/share/nginx/html/50x.html": EmbeddedFiles["nginx/50x.html"],
      "/etc/nginx/nginx.conf": configuration(pid: pid, user: user),
      "/etc/nginx/conf.d/default.conf": site(port),
      "/etc/nginx/mime.types": types,
    ]
    return siteFiles.merging(parameters)
  }

  /// The files that pass a request's CGI variables to an application server.
  static let parameters: StringMap = [
    "/etc/nginx/fastcgi_params": parameterFile("fastcgi_param"),
    "/etc/nginx/scgi_params": parameterFile("scgi_param"),
    "/etc/nginx/uwsgi_params": parameterFile("uwsgi_param"),
  ]

  private static func parameterFile(_ directive: String) -> String {
    let variables: [String] = [
      "content_length", "content_type", "document_root", "query_string", "remote_addr",
      "remote_port", "request_method", "request_uri", "server_name", "server_port",
      "server_protocol",
    ]
    return variables.map { "\(directive) \($0.uppercased()) $\($0);\n" }.joined()
  }

  static let welcome: String = EmbeddedFiles["nginx/index.html"]

  private static func configuration(pid: String, user: String) -> String {
    EmbeddedFiles["nginx/nginx.conf"].replacing("<user>", with: user).replacing("<pid>", with: pid)
  }

  private static func site(_ port: Int) -> String {
    EmbeddedFiles["nginx/default.conf"].replacing("<port>", with: String(port))
  }

  static let types: String = EmbeddedFiles["nginx/mime.types"]
}
