/// The distribution that an image's tag selects, and the standard files that depend on it.
package struct SystemRelease {
  private let image: Image
  /// For example `12.11` or `3.22.1`. Ubuntu's 24.04 can appear as `24.4`, so only its major number
  /// is used.
  private let version: String
  private let codename: String

  private var major: Int { Int(version.prefix { $0 != "." }) ?? 0 }

  /// The release's name in package repositories: `bookworm`, `jammy` or `v3.22`.
  package var suite: String {
    image.base == .alpine
      ? "v" + version.split(separator: ".").prefix(2).joined(separator: ".") : codename
  }

  /// The files that at least one distribution has.
  static let paths: [String] = WordList.split(
    "/etc/alpine-release /etc/apk/repositories /etc/apt/apt.conf.d/docker-clean /etc/apt/sources.list /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list.d/ubuntu.sources /etc/bash.bashrc /etc/centos-release /etc/debian_version /etc/environment /etc/fstab /etc/issue /etc/issue.net /etc/lsb-release /etc/motd /etc/nsswitch.conf /etc/os-release /etc/profile /etc/redhat-release /etc/shells /etc/system-release /etc/ssl/certs/ca-certificates.crt /etc/localtime /etc/timezone /usr/lib/os-release /etc/apk/arch /etc/apk/world /root/.bashrc /root/.profile"
  )
  private static let known: Set<String> = Set(paths)

  /// The text of a standard file; nil if the image has none at this path.
  static func text(at path: String, of image: Image) -> String? {
    guard known.contains(path), image.base.hasShell, image.base != .busybox else { return nil }
    let release = SystemRelease(image)
    let distributionFile: String? =
      switch image.base {
      case .alpine: release.alpineFile(path)
      case .redhat: release.redHatFile(path)
      case .ubuntu: release.ubuntuFile(path) ?? release.aptFile(path)
      default: release.debianFile(path) ?? release.aptFile(path)
      }
    return path == "/usr/lib/os-release"
      ? text(at: "/etc/os-release", of: image) : distributionFile ?? release.commonFile(path)
  }

  package init(_ image: Image) {
    self.image = image
    let (name, defaultVersion): (String, String) =
      switch image.base {
      case .alpine: ("alpine", "3.22")
      case .ubuntu: ("ubuntu", "24.04")
      default: ("debian", "12")
      }
    let repository: String = "docker.io/library/" + name
    guard image.base != .redhat,
      let tags = ImageRegistry.systems.first(where: { $0.repository == repository })?.tags
    else {
      version = image.version
      codename = ""
      return
    }
    // A variant such as `3.12-bullseye` or `20-alpine3.19` names the release.
    let named: [String] = image.tag.split(separator: "-").compactMap { word in
      if image.base == .alpine { return word.hasPrefix("alpine") ? String(word.dropFirst(6)) : nil }
      return word.first?.isLetter == true && !["latest", "stable", "slim"].contains(word)
        ? String(word) : nil
    }
    // Use the first release named in the tag that the catalog knows, or else the default. A
    // distribution's own image uses its own version.
    let selected: String? = (named + [defaultVersion]).lazy.compactMap {
      tags.match($0)?.version?.text
    }
    .first
    version =
      image.repository == repository && !image.version.isEmpty
      ? image.version : selected ?? defaultVersion
    let major = String(version.prefix { $0 != "." })
    codename = tags.name(of: name == "ubuntu" ? major + ".04" : major)
  }

  private func commonFile(_ path: String) -> String? {
    switch path {
    case "/etc/shells":
      "# valid login shells\n/bin/sh\n" + (image.base == .alpine ? "/bin/ash\n" : "/bin/bash\n")
    case "/etc/profile": "# System-wide settings for login shells.\n"
    case "/etc/ssl/certs/ca-certificates.crt"
    where image.base == .alpine || image.includesProgram("curl"):
      ""
    case "/etc/nsswitch.conf": "hosts: files dns\n"
    case "/etc/fstab": "# No file systems are configured.\n"
    case "/etc/motd" where image.base != .ubuntu:
      image.base == .alpine ? "Welcome to Alpine!\n" : ""
    case "/etc/environment" where image.base != .alpine: ""
    case "/root/.bashrc" where image.base != .alpine: "# Settings for interactive bash shells.\n"
    default: nil
    }
  }

  private func aptFile(_ path: String) -> String? {
    switch path {
    case "/etc/apt/apt.conf.d/docker-clean":
      "Dir::Cache::pkgcache \"\";\nDir::Cache::srcpkgcache \"\";\n"
    case "/etc/bash.bashrc": "# System-wide settings for interactive bash shells.\n"
    case "/root/.profile": "# Settings for login shells.\n"
    default: nil
    }
  }

  /// Package sources in the one-line format, or in deb822 format if there is a keyring (sources.list(5)).
  private func sources(
    _ archives: [(address: String, suites: [String])], _ components: String, keyring: String? = nil
  ) -> String {
    guard let keyring else {
      return archives.flatMap { archive in
        archive.suites.map { "deb \(archive.address) \(codename)\($0) \(components)\n" }
      }.joined()
    }
    return archives.map { archive in
      let suites: String = archive.suites.map { codename + $0 }.joined(separator: " ")
      return
        "Types: deb\nURIs: \(archive.address)\nSuites: \(suites)\nComponents: \(components)\nSigned-By: /usr/share/keyrings/\(keyring)-archive-keyring.gpg\n"
    }.joined(separator: "\n")
  }

  private func debianFile(_ path: String) -> String? {
    let archives: [(address: String, suites: [String])] = [
      ("http://deb.debian.org/debian", ["", "-updates"]),
      ("http://deb.debian.org/debian-security", [major < 11 ? "/updates" : "-security"]),
    ]
    return switch path {
    case "/etc/os-release":
      ImageBase.debian.release.replacing("12", with: "\(major)")
        .replacing("bookworm", with: codename)
    case "/etc/debian_version": version + "\n"
    case "/etc/localtime": TimeZoneFiles.utc
    case "/etc/timezone" where major < 13: "Etc/UTC\n"
    case "/etc/issue": "Debian GNU/Linux \(major) \\n \\l\n\n"
    case "/etc/issue.net": "Debian GNU/Linux \(major)\n"
    case "/etc/apt/sources.list" where major < 12: sources(archives, "main")
    case "/etc/apt/sources.list.d/debian.sources" where major >= 12:
      sources(archives, "main", keyring: "debian")
    default: nil
    }
  }

  /// The last point release of each Ubuntu release, its name, and the Debian release that it derives from.
  private static let ubuntu: [Int: (point: Int, name: String, debian: String)] = [
    14: (6, "Trusty Tahr", "jessie"), 16: (7, "Xenial Xerus", "stretch"),
    18: (6, "Bionic Beaver", "buster"), 20: (6, "Focal Fossa", "bullseye"),
    22: (5, "Jammy Jellyfish", "bookworm"), 24: (3, "Noble Numbat", "trixie"),
  ]

  private func ubuntuFile(_ path: String) -> String? {
    guard let facts = Self.ubuntu[major] else { return nil }
    let title: String = "Ubuntu \(major).04.\(facts.point) LTS"
    let archives: [(address: String, suites: [String])] = [
      ("http://archive.ubuntu.com/ubuntu/", ["", "-updates", "-backports"]),
      ("http://security.ubuntu.com/ubuntu/", ["-security"]),
    ]
    let components: String = "main restricted universe multiverse"
    return switch path {
    case "/etc/os-release":
      ImageBase.ubuntu.release.replacing("24.04.3", with: "\(major).04.\(facts.point)")
        .replacing("24.04", with: "\(major).04").replacing("Noble Numbat", with: facts.name)
        .replacing("noble", with: codename)
    case "/etc/debian_version": facts.debian + "/sid\n"
    case "/etc/issue": title + " \\n \\l\n\n"
    case "/etc/issue.net": title + "\n"
    case "/etc/lsb-release":
      "DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=\(major).04\nDISTRIB_CODENAME=\(codename)\nDISTRIB_DESCRIPTION=\"\(title)\"\n"
    case "/etc/apt/sources.list":
      major < 24
        ? sources(archives, components)
        : "# Ubuntu sources have moved to /etc/apt/sources.list.d/ubuntu.sources\n"
    case "/etc/apt/sources.list.d/ubuntu.sources" where major >= 24:
      sources(archives, components, keyring: "ubuntu")
    default: nil
    }
  }

  private func alpineFile(_ path: String) -> String? {
    let series: String = version.split(separator: ".").prefix(2).joined(separator: ".")
    return switch path {
    case "/etc/os-release":
      "NAME=\"Alpine Linux\"\nID=alpine\nVERSION_ID=\(version)\nPRETTY_NAME=\"Alpine Linux v\(series)\"\nHOME_URL=\"https://alpinelinux.org/\"\nBUG_REPORT_URL=\"https://gitlab.alpinelinux.org/alpine/aports/-/issues\"\n"
    case "/etc/alpine-release": version + "\n"
    case "/etc/apk/arch": "x86_64\n"
    case "/etc/apk/world": "alpine-baselayout\nalpine-keys\napk-tools\nbusybox\n"
    case "/etc/issue": "Welcome to Alpine Linux \(series)\nKernel \\r on \\m (\\l)\n\n"
    case "/etc/apk/repositories":
      ["main", "community"].map { "https://dl-cdn.alpinelinux.org/alpine/v\(series)/\($0)\n" }
        .joined()
    default: nil
    }
  }

  private func redHatFile(_ path: String) -> String? {
    let distribution: (name: String, id: String)? =
      switch image.repository {
      case "docker.io/library/centos": ("CentOS Linux", "centos")
      case "docker.io/library/fedora": ("Fedora Linux", "fedora")
      case "docker.io/library/rockylinux": ("Rocky Linux", "rocky")
      case "docker.io/library/amazonlinux": ("Amazon Linux", "amzn")
      default: nil
      }
    // Any other image of the Red Hat family is treated as Oracle Linux.
    let title: String =
      distribution.map { "\($0.name) release \(version)\n" } ?? "Oracle Linux Server release 9.6\n"
    switch path {
    case "/etc/os-release":
      guard let distribution else { return ImageBase.redhat.release }
      let number: String = distribution.id == "centos" ? "\(major)" : version
      return
        "NAME=\"\(distribution.name)\"\nVERSION=\"\(number)\"\nID=\"\(distribution.id)\"\nVERSION_ID=\"\(number)\"\nPRETTY_NAME=\"\(distribution.name) \(number)\"\n"
    case "/etc/system-release": return title
    case "/etc/redhat-release" where distribution?.id != "amzn":
      return distribution == nil ? "Red Hat Enterprise Linux release 9.6 (Plow)\n" : title
    case "/etc/centos-release" where distribution?.id == "centos": return title
    case "/etc/issue", "/etc/issue.net": return "\\S\nKernel \\r on an \\m\n"
    default: return nil
    }
  }
}
