import Messages

/// The "not simulated" notes for real programs that kubestep lacks. Callers look for a simulated
/// program first.
package enum MissingPrograms {
  package static let tables: [LimitationTable] = [tools, utilities]

  /// The note for a program that every real image of this base has.
  package static func limitation(_ name: String, on base: ImageBase) -> Limitation? {
    let lists: [[String]] =
      switch base {
      case .debian, .ubuntu: [gnu, debian]
      case .redhat: [gnu, ["dnf", "microdnf", "rpm", "yum"]]
      case .alpine: [applets, ["getconf", "iconv", "ldconfig", "ldd"]]
      case .busybox: [applets, busyboxOnly]
      case .distroless: []
      }
    return lists.contains { $0.contains(name) } ? installed(name) : nil
  }

  /// The note for a program that is commonly installed on a workstation or a node.
  package static func limitation(onMachine name: String) -> Limitation? {
    tools[name] ?? limitation(name, on: .debian)
      ?? (machines.contains(name) ? installed(name) : nil)
  }

  /// The note for a program that is known to be installed.
  package static func installed(_ name: String) -> Limitation? {
    tools[name] ?? utilities[anyUtility, shownAs: name]
  }

  private static let anyUtility: String = "other programs of Debian, BusyBox and installed packages"

  private static let utilities = LimitationTable(
    "Linux commands", in: .shell, values: ["anyUtility": anyUtility])

  private static let tools = LimitationTable("Other tools", in: .shell)

  /// From coreutils, util-linux, diffutils, gzip, glibc, ncurses and shadow.
  private static let gnu: [String] = WordList.split(EmbeddedFiles["programs/gnu.txt"])

  /// The rest of Debian's essential packages.
  private static let debian: [String] = WordList.split(EmbeddedFiles["programs/debian.txt"])

  /// In Alpine's BusyBox and in the busybox image.
  private static let applets: [String] = WordList.split(EmbeddedFiles["programs/busybox.txt"])

  /// Applets that Alpine leaves out.
  private static let busyboxOnly: [String] = WordList.split(
    EmbeddedFiles["programs/busybox-only.txt"])

  /// Common on servers and workstations.
  private static let machines: [String] = WordList.split(EmbeddedFiles["programs/machines.txt"])
}
