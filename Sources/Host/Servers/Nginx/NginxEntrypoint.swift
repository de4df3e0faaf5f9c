import Files
import Tree

/// The entrypoint script of the nginx image, which substitutes environment variables into templates
/// before it starts nginx.
enum NginxEntrypoint {
  private static let name = "/docker-entrypoint.sh"
  private static let folder = "/docker-entrypoint.d/"

  static func run(_ host: inout ServerHost) {
    for line in [
      "\(folder) is not empty, will attempt to perform configuration",
      "Looking for shell scripts in \(folder)",
      "Launching \(folder)10-listen-on-ipv6-by-default.sh",
      "Sourcing \(folder)15-local-resolvers.envsh",
      "Launching \(folder)20-envsubst-on-templates.sh",
    ] { host.print("\(name): \(line)") }
    for file in host.files.list("/etc/nginx/templates") where file.hasSuffix(".template") {
      let source = "/etc/nginx/templates/" + file
      let target = "/etc/nginx/conf.d/" + file.dropLast(9)
      host.print(
        "20-envsubst-on-templates.sh: Running envsubst on \(source) to \(target)")
      var text = host.files.entry(at: source)?.text ?? ""
      // Only variables that are set are replaced, which leaves nginx's own variables intact.
      for variable in host.variables.keys.sortedByBytes() {
        text = text.replacing("${\(variable)}", with: host.variables[variable] ?? "")
      }
      try? host.write(target, text)
    }
    host.print("\(name): Launching \(folder)30-tune-worker-processes.sh")
    host.print("\(name): Configuration complete; ready for start up")
  }
}
