import Files

/// The root file system of each base distribution, before an image adds its own files.
package enum BaseFiles {
  /// Returns the bottom layer of images on this base.
  static func layer(of base: ImageBase) -> FileTree {
    switch base {
    case .debian, .ubuntu, .redhat: debian
    case .alpine: alpine
    case .busybox: busybox
    case .distroless: distroless
    }
  }

  static let users: [ImageBase: [Accounts.User]] = {
    let debian = Accounts(passwd: debianUsers, group: "").users
    let busybox = Accounts(passwd: busyboxUsers, group: "").users
    return [
      .debian: debian, .ubuntu: debian, .redhat: debian, .busybox: busybox, .distroless: busybox,
      .alpine: Accounts(passwd: alpineUsers, group: "").users,
    ]
  }()

  private static let distroless = tree(
    folders: ["dev", "etc", "proc", "sys"], links: [:],
    texts: ["passwd": busyboxUsers, "group": busyboxGroups])

  /// The file that represents any compiled program. It contains only the ELF magic number.
  package static let program = FileNode(.text("\u{7F}ELF"), mode: 0o755)

  /// The contents of `/dev`. Each device is represented by an empty file.
  package static let devices = FileTree(
    ["null", "zero", "full", "random", "urandom", "tty"].map {
      ("/dev/" + $0, FileNode(.text(""), mode: 0o666))
    } + [
      ("/dev/stdin", FileNode(.link("/proc/self/fd/0"))),
      ("/dev/stdout", FileNode(.link("/proc/self/fd/1"))),
      ("/dev/stderr", FileNode(.link("/proc/self/fd/2"))), ("/dev/shm", .sharedFolder),
      ("/dev/pts", .folder),
    ])

  package static let debian = tree(
    folders: [
      "boot", "dev", "etc", "home", "media", "mnt", "opt", "proc", "run", "srv", "sys", "usr/bin",
      "usr/lib", "usr/local/bin", "usr/sbin", "usr/share", "var/cache", "var/lib", "var/log",
      "var/spool", "etc/default", "etc/profile.d", "etc/skel", "run/lock", "usr/include",
      "usr/local/lib", "usr/local/sbin", "usr/local/share", "usr/local/src", "usr/src", "var/mail",
    ],
    links: [
      "bin": "usr/bin", "lib": "usr/lib", "sbin": "usr/sbin", "var/lock": "/run/lock",
      "var/run": "/run",
    ],
    texts: ["os-release": ImageBase.debian.release, "passwd": debianUsers, "group": debianGroups],
    programs: [
      ("/usr/bin/bash", program), ("/usr/bin/dash", program),
      ("/usr/bin/sh", FileNode(.link("dash"))),
    ])

  static let busybox = tree(
    folders: [
      "bin", "dev", "etc", "home", "lib", "proc", "sys", "usr/sbin", "var/spool/mail", "var/www",
    ], links: ["lib64": "lib"], texts: ["passwd": busyboxUsers, "group": busyboxGroups],
    programs: Applets.files(on: .busybox))

  static let alpine = tree(
    folders: [
      "bin", "dev", "etc", "home", "lib", "media", "mnt", "opt", "proc", "run", "sbin", "srv",
      "sys", "usr/bin", "usr/lib", "usr/local/bin", "usr/sbin", "usr/share", "var/cache",
      "var/lib", "var/log", "etc/profile.d", "usr/local/lib", "usr/local/share", "var/cache/apk",
    ], links: ["var/run": "/run"],
    texts: [
      "os-release": EmbeddedFiles["alpine/os-release"], "alpine-release": "3.22.1\n",
      "passwd": alpineUsers, "group": alpineGroups,
    ], programs: Applets.files(on: .alpine))

  /// Builds a root file system. Paths in `texts` are relative to `/etc`, and those in `folders` and
  /// `links` to `/`.
  private static func tree(
    folders: [String], links: KeyValuePairs<String, String>, texts: KeyValuePairs<String, String>,
    programs: [(String, FileNode)] = []
  ) -> FileTree {
    var nodes = folders.map { ("/" + $0, FileNode.folder) }
    nodes += links.map { ("/" + $0.key, FileNode(.link($0.value))) }
    nodes += texts.map { ("/etc/" + $0.key, FileNode(.text($0.value))) }
    nodes += [
      ("/root", FileNode(.folder, mode: 0o700)), ("/tmp", .sharedFolder),
      ("/var/tmp", .sharedFolder),
    ]
    if !programs.isEmpty {
      nodes += [
        ("/etc/mtab", FileNode(.link("/proc/mounts"))),
        ("/etc/shadow", FileNode(.text("root:*:20000:0:99999:7:::\n"), mode: 0o640)),
      ]
    }
    return FileTree(nodes + programs)
  }

  private static let debianUsers: String = EmbeddedFiles["debian/passwd"]

  private static let debianGroups: String = EmbeddedFiles["debian/group"]

  private static let busyboxGroups: String = EmbeddedFiles["busybox/group"]

  private static let alpineGroups: String = EmbeddedFiles["alpine/group"]

  private static let busyboxUsers: String = EmbeddedFiles["busybox/passwd"]

  private static let alpineUsers: String = EmbeddedFiles["alpine/passwd"]
}
