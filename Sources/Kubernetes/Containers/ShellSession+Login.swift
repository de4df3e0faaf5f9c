// The sessions that login shells start with.
extension ShellSession {
  package static var workstationLogin: ShellSession {
    ShellSession(
      environment: [
        "HOME": ShellSession.home, "USER": "learner", "PATH": "/usr/local/bin:/usr/bin:/bin",
        "SHELL": "/bin/sh", "LANG": "C.UTF-8", "PWD": ShellSession.home,
      ], folder: ShellSession.home)
  }

  package static func rootLogin(on name: String) -> ShellSession {
    ShellSession(
      environment: [
        "HOME": "/root", "USER": "root",
        "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "HOSTNAME": name, "PWD": "/root",
      ], folder: "/root")
  }
}
