import Files
import Servers
import Tree

/// The simulated BusyBox applets and their paths.
package enum Applets {
  /// The applets that Alpine installs in `/bin`. It installs the rest in `/usr/bin`.
  private static let binApplets = words(
    "ash base64 busybox cat chgrp chmod chown cp date dd df echo egrep false fgrep grep gunzip gzip hostname kill ln ls mkdir mktemp more mount mv netstat nice pidof ping printenv ps pwd rev rm rmdir sed sh sleep stat sync tar touch true uname vi watch zcat"
  )
  private static let usrBinApplets = words(
    "[ [[ arp arping awk basename brctl chroot clear cmp cut diff dirname du env expr fallocate find free head hexdump id ifconfig ip killall less lsof md5sum nc nl nohup nslookup paste pgrep pkill printf readlink realpath route seq setsid sha256sum shuf sort split sysctl tac tail tee test time timeout top tr traceroute truncate uniq uptime wc wget which whoami xargs yes"
  )

  private static func words(_ text: String) -> [String] {
    text.split(separator: " ").map(String.init)
  }

  /// The applets in byte order; Alpine builds its BusyBox without telnet and the servers.
  package static func names(on base: ImageBase) -> [String] {
    (binApplets + usrBinApplets + (base == .busybox ? ["telnet"] + Servers.applets : []))
      .sortedByBytes()
  }

  package static func path(of name: String, on base: ImageBase) -> String {
    (base == .busybox || base == .alpine && binApplets.contains(name) ? "/bin/" : "/usr/bin/")
      + name
  }

  /// The applets as files: hard links in BusyBox's own image, symbolic ones on Alpine.
  static func files(on base: ImageBase) -> [(String, FileNode)] {
    names(on: base).map { name in
      let isLink = base == .alpine && name != "busybox"
      return (
        path(of: name, on: base), isLink ? FileNode(.link("/bin/busybox")) : BaseFiles.program
      )
    }
  }
}
