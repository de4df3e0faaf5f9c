/// The system that an image is built on: it decides about the shell, the tools and their words.
package enum ImageBase: Hashable, Sendable {
  case debian, ubuntu, alpine, busybox
  /// Oracle Linux, Rocky, CentOS and Fedora.
  case redhat
  /// Only its own program: no shell, no tools.
  case distroless

  package var hasShell: Bool { self != .distroless }

  /// True when the base uses busybox's tools, with busybox's messages.
  package var isBusybox: Bool { self == .alpine || self == .busybox }

  /// `/etc/os-release` of the systems that have Debian's folders.
  var release: String {
    switch self {
    case .ubuntu:
      """
      PRETTY_NAME="Ubuntu 24.04.3 LTS"
      NAME="Ubuntu"
      VERSION_ID="24.04"
      VERSION="24.04.3 LTS (Noble Numbat)"
      VERSION_CODENAME=noble
      ID=ubuntu
      ID_LIKE=debian
      HOME_URL="https://www.ubuntu.com/"
      SUPPORT_URL="https://help.ubuntu.com/"
      BUG_REPORT_URL="https://bugs.launchpad.net/ubuntu/"
      PRIVACY_POLICY_URL="https://www.ubuntu.com/legal/terms-and-policies/privacy-policy"
      UBUNTU_CODENAME=noble
      LOGO=ubuntu-logo

      """
    case .redhat:
      """
      NAME="Oracle Linux Server"
      VERSION="9.6"
      ID="ol"
      ID_LIKE="fedora"
      VARIANT="Server"
      VARIANT_ID="server"
      VERSION_ID="9.6"
      PLATFORM_ID="platform:el9"
      PRETTY_NAME="Oracle Linux Server 9.6"

      """
    default:
      """
      PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
      NAME="Debian GNU/Linux"
      VERSION_ID="12"
      VERSION="12 (bookworm)"
      VERSION_CODENAME=bookworm
      ID=debian
      HOME_URL="https://www.debian.org/"
      SUPPORT_URL="https://www.debian.org/support"
      BUG_REPORT_URL="https://bugs.debian.org/"

      """
    }
  }
}
