/// The registry of servers that a container can run, by program name.
package enum Servers {
  private static let all: [(name: String, type: any Server.Type)] = [
    ("agnhost", Agnhost.self), ("apache2-foreground", Apache.self),
    ("coredns", CoreDNS.self),
    ("echo-server", RequestEcho.self), ("hello", HelloWorld.self), ("hello-app", HelloApp.self),
    ("etcd", ClusterProgram.self), ("http-echo", HTTPEcho.self),
    ("httpd", BusyboxHTTPD.self),
    ("httpd-foreground", Apache.self), ("kube-apiserver", ClusterProgram.self),
    ("kube-controller-manager", ClusterProgram.self), ("kube-scheduler", ClusterProgram.self),
    ("local-path-provisioner", StorageProvisioner.self), ("mariadbd", MySQL.self),
    ("metrics-server", MetricsServer.self), ("mysqld", MySQL.self), ("nginx", Nginx.self),
    ("nginx-ingress-controller", IngressNginx.self),
    ("node", NodeServer.self), ("nodejs", NodeServer.self), ("pause", Pause.self),
    ("postgres", Postgres.self),
    ("python", PythonServer.self), ("python3", PythonServer.self), ("redis-server", Redis.self),
    ("registry", RegistryServer.self),
    ("/usr/local/bin/run.sh", EchoServer.self), ("storage-provisioner", StorageProvisioner.self),
    ("whoami", Whoami.self),
  ]

  /// Finds the server for a program's name or path, such as `nginx` or `/usr/sbin/nginx`.
  package static func find(_ program: String) -> (any Server.Type)? {
    let name = program.utf8.lastIndex(of: UInt8(ascii: "/")).map {
      program[program.utf8.index(after: $0)...]
    }
    let baseName: Substring = name ?? program[...]
    if baseName.hasPrefix("python3."), Int(baseName.dropFirst(8)) != nil {
      return PythonServer.self
    }
    return all.first { $0.name == baseName || $0.name == program }?.type
  }

  package static func isNode(_ program: String) -> Bool { find(program) == NodeServer.self }

  package static func isInterpreter(_ program: String) -> Bool {
    isNode(program) || find(program) == PythonServer.self
  }

  /// The servers that are parts of BusyBox.
  package static let applets = all.filter { $0.type.isApplet }.map(\.name)

  package static var names: [String] { all.map(\.name) }
}
