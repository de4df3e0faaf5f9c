import Cluster
import Messages

/// Well-known packages of Debian and Alpine. The lists are not complete, so a name that is missing may still exist.
enum RealPackages {
  static func exists(_ name: String, isAlpine: Bool) -> Bool {
    if isForeign(name, isAlpine: isAlpine) { return false }
    return common.contains(name) || (isAlpine ? alpine : debian).contains(name) || isPassive(name)
      || families.contains(where: name.hasPrefix) || name.hasSuffix("-dev")
  }

  /// True for a name that is a misspelling, or that only the other distribution uses.
  static func isMistake(_ name: String, isAlpine: Bool) -> Bool {
    isForeign(name, isAlpine: isAlpine)
      || name.utf8.count < 40
        && (common + debian + alpine).contains { Spelling.distance($0, name) == 1 }
  }

  /// True if the package adds nothing that the simulation lacks, so installing it needs no note.
  static func isPassive(_ name: String) -> Bool { passive.contains(name) }

  /// True if apt installs other packages along with it on a minimal system, and therefore asks first.
  static func hasDependencies(_ name: String, withRecommended: Bool) -> Bool {
    !standalone.contains(name) && (withRecommended || !recommending.contains(name))
  }

  /// The programs of a package that is not simulated.
  static func programs(of name: String) -> [String] {
    if let names = programs[name] { return WordList.split(names) }
    let isLibrary: Bool = families.contains(where: name.hasPrefix) || name.contains("-")
    return isLibrary ? [] : [name]
  }

  private static func isForeign(_ name: String, isAlpine: Bool) -> Bool {
    (isAlpine ? debian : alpine).contains(name) || name.hasSuffix("-devel")
  }

  private static let programs: [String: String] = [
    "apache2": "apache2 apache2ctl apachectl", "apache2-utils": "ab htpasswd", "bind9": "named",
    "build-base": "cc g++ gcc make", "build-essential": "cc g++ gcc make", "cron": "cron crontab",
    "default-jdk": "java javac", "default-jre": "java", "default-mysql-client": "mysql",
    "dumb-init": "dumb-init",
    "gettext": "envsubst", "gettext-base": "envsubst", "gnupg": "gpg", "gnupg2": "gpg",
    "golang": "go",
    "lsb-release": "lsb_release", "mariadb-client": "mariadb mysql", "mysql-client": "mysql",
    "nfs-common": "mount.nfs showmount", "nfs-kernel-server": "exportfs", "nodejs": "node",
    "openssh-server": "sshd", "postgresql-client": "pg_isready psql", "py3-pip": "pip pip3 python3",
    "python3": "python3", "python3-pip": "pip pip3 python3", "redis-tools": "redis-cli",
    "software-properties-common": "add-apt-repository", "stress-ng": "stress-ng",
    "su-exec": "su-exec",
    "supervisor": "supervisorctl supervisord", "sysstat": "iostat mpstat pidstat sar",
    "xz-utils": "unxz xz",
  ]

  /// Packages with only data, or with programs that every simulated system already has.
  private static let passive: [String] = WordList.split(
    """
    apt-transport-https apt-utils bash bash-completion bsdextrautils ca-certificates coreutils
    findutils gawk grep gzip passwd sed shadow tar tzdata
    """)

  /// Packages whose dependencies a minimal Debian already has.
  private static let standalone: [String] = WordList.split(
    """
    acl apparmor apt-transport-https apt-utils attr bash bash-completion bridge-utils bsdextrautils
    btop busybox bzip2 coreutils cpio debian-archive-keyring dos2unix dumb-init e2fsprogs
    etcd-client figlet findutils fzf gettext-base gosu grep gzip hey iperf iputils-tracepath less
    lsb-release lz4 m4 make net-tools netcat-traditional ninja-build p7zip passwd patch pigz psmisc
    pv ripgrep sed shellcheck stress sudo tar tini traceroute tree tzdata unzip util-linux
    uuid-runtime whois xz-utils zstd
    """)

  /// Packages that need no further dependencies, but recommend other packages.
  private static let recommending: [String] = WordList.split(
    "neofetch runc sshpass wireguard-tools zip")

  /// Prefixes of libraries, modules and versioned packages.
  private static let families: [String] = WordList.split(
    """
    font- fonts- g++- gcc- golang- lib linux- lua mariadb- mysql- nginx- node- openjdk perl- php
    postgresql py3- python3- python3. ruby- texlive
    """)

  /// In both distributions.
  private static let common: [String] = WordList.split(EmbeddedFiles["packages/common.txt"])

  /// Only in Debian and Ubuntu.
  private static let debian: [String] = WordList.split(EmbeddedFiles["packages/debian.txt"])

  /// Only in Alpine.
  private static let alpine: [String] = WordList.split(EmbeddedFiles["packages/alpine.txt"])
}
