import Resources

/// A server package that `apt-get` or `apk` can install in a container.
package struct ServerPackage: Sendable {
  package let programs: [String]
  package var files = StringMap()

  package init?(_ name: String, on base: ImageBase) {
    switch name {
    case "nginx", "nginx-light", "nginx-full":
      programs = ["/usr/sbin/nginx"]
      files = (base == .alpine ? Self.alpineNginx : Self.debianNginx).merging(NginxFiles.parameters)
    case "redis", "redis-server": programs = ["/usr/bin/redis-server", "/usr/bin/redis-cli"]
    default: return nil
    }
  }

  private static let debianNginx = nginx(
    user: "www-data", includes: ["conf.d/*.conf", "sites-enabled/*"]
  ).merging([
    "/var/www/html/index.nginx-debian.html": NginxFiles.welcome,
    "/etc/nginx/proxy_params": proxyHeaders,
    "/etc/nginx/sites-enabled/default": EmbeddedFiles["nginx/debian-site.conf"],
  ])

  private static let proxyHeaders: String = [
    "Host $http_host", "X-Real-IP $remote_addr", "X-Forwarded-For $proxy_add_x_forwarded_for",
    "X-Forwarded-Proto $scheme",
  ].map { "proxy_set_header \($0);\n" }.joined()

  private static let alpineNginx = nginx(user: "nginx", includes: ["http.d/*.conf"]).merging([
    "/etc/nginx/http.d/default.conf":
      "server {\n\tlisten 80 default_server;\n\tlocation / {\n\t\treturn 404;\n\t}\n}\n"
  ])

  private static func nginx(user: String, includes: [String]) -> StringMap {
    [
      "/etc/nginx/mime.types": NginxFiles.types, "/var/log/nginx/access.log": "",
      "/var/log/nginx/error.log": "",
      "/etc/nginx/nginx.conf": """
      user \(user);
      worker_processes auto;
      pid /run/nginx.pid;
      error_log /var/log/nginx/error.log;

      events {
      \tworker_connections 768;
      }

      http {
      \tinclude /etc/nginx/mime.types;
      \tdefault_type application/octet-stream;
      \taccess_log /var/log/nginx/access.log;
      \(includes.map { "\tinclude /etc/nginx/\($0);\n" }.joined())}

      """,
    ]
  }
}
