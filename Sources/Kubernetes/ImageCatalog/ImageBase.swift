/// The distribution that an image is built on, which determines its shell, its tools and their
/// messages.
package enum ImageBase: Hashable, Sendable {
  case debian, ubuntu, alpine, busybox
  /// Oracle Linux, Rocky, CentOS and Fedora.
  case redhat
  /// Contains only the main program, with no shell or tools.
  case distroless

  package var hasShell: Bool { self != .distroless }

  /// True when the base uses busybox's tools, with busybox's messages.
  package var isBusybox: Bool { self == .alpine || self == .busybox }

  /// The `/etc/os-release` of the bases that share Debian's directory layout.
  var release: String {
    switch self {
    case .ubuntu: EmbeddedFiles["ubuntu/os-release"]
    case .redhat: EmbeddedFiles["redhat/os-release"]
    default: EmbeddedFiles["debian/os-release"]
    }
  }
}
