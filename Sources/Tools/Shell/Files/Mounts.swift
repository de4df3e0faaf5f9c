import Cluster
import Files
import Getopt
import Simulation
import Tree

/// `mount` without operands, which lists the mounts. Mounting is not simulated.
struct MountTool: Command {
  let name = "mount"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(arguments, of: name, flags: "afnrvwl", values: "to")
    if !options.operands.isEmpty {
      if system.has(.sysAdmin) {
        throw system.unsimulated(
          "mount \(options.operands.joined(separator: " "))", kind: "mount", status: 32)
      }
      throw .exit(1, "mount: permission denied (are you root?)")
    }
    for mount in system.mounts() where options["t"].map({ $0 == mount.type }) ?? true {
      system.print(
        "\(mount.source) on \(mount.point) type \(mount.type) (\(mount.isReadOnly ? "ro" : "rw"),relatime)"
      )
    }
    return 0
  }
}

/// `df`: prints the used and free space of file systems.
struct Df: Command {
  let name = "df"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "hHkmaTPil", values: "tx", ignored: "itx")
    let all = system.mounts()
    var mounts =
      options.operands.isEmpty
      ? all.filter { !["proc", "sysfs", "cgroup2"].contains($0.type) } : []
    if !options.has("a"), !system.imageBase.isBusybox { mounts = Self.deduplicated(mounts) }
    for path in options.operands {
      guard let real = system.realPath(path) else {
        throw .exit(
          1,
          system.imageBase.isBusybox
            ? "df: \(path): can't find mount point" : "df: \(path): No such file or directory")
      }
      mounts += all.filter { FilePath.isWithin(real, $0.point) }.suffix(1)
    }
    let isHuman = options.has("h") || options.has("H")
    if system.imageBase.isBusybox {
      let unit: Int64 = options.has("m") ? 1 << 20 : 1 << 10
      return showAsBusybox(mounts, unit: isHuman ? nil : unit, &system)
    }
    var rows = [
      [
        "Filesystem", isHuman ? "Size" : "1K-blocks", "Used", isHuman ? "Avail" : "Available",
        "Use%", "Mounted on",
      ]
    ]
    if options.has("T") { rows[0].insert("Type", at: 1) }
    for mount in mounts {
      let space = system.space(of: mount)
      func text(_ bytes: Int64) -> String {
        isHuman ? HumanSize.text(Int(bytes)) : String(bytes / 1024)
      }
      let share = (space.used *| 100).dividedRoundingUp(by: space.size)
      rows.append(
        [mount.source] + (options.has("T") ? [mount.type] : [])
          + [
            text(space.size), text(space.used), text(space.size - space.used), "\(share)%",
            mount.point,
          ])
    }
    let last = rows[0].count - 1
    let widths = rows[0].indices.map { column in
      max(column == last - 1 ? 4 : 5, rows.map { $0[column].count }.max() ?? 0)
    }
    for row in rows {
      let cells: [String] = row.indices.map { column in
        if column == last { return row[column] }
        let isText = column == 0 || column == 1 && options.has("T")
        return isText
          ? row[column].rightPadded(to: max(14, widths[column]))
          : row[column].leftPadded(to: widths[column])
      }
      system.print(cells.joined(separator: " "))
    }
    return 0
  }

  /// Prints BusyBox's fixed-width columns. `unit` is the block size, or nil for human-readable
  /// sizes.
  private func showAsBusybox(
    _ mounts: [Mount], unit: Int64?, _ system: inout System
  ) -> Int32 {
    let title = unit.map { $0 == 1 << 20 ? "1M-blocks" : "1K-blocks" } ?? "     Size"
    system.print("Filesystem           \(title)      Used Available Use% Mounted on")
    for mount in mounts {
      let space = system.space(of: mount)
      let cells = [space.size, space.used, space.size - space.used].map { bytes in
        (unit.map { String(bytes / $0) } ?? HumanSize.tenths(bytes)).leftPadded(to: 9)
      }
      let share = space.size == 0 ? 0 : (space.used * 100 + space.size / 2) / space.size
      system.print(
        "\(mount.source.rightPadded(to: 20)) \(cells.joined(separator: " ")) \(String(share).leftPadded(to: 3))% \(mount.point)"
      )
    }
    return 0
  }

  /// Keeps one mount for each device: the shortest mount point (coreutils, `filter_mount_list`).
  private static func deduplicated(_ mounts: [Mount]) -> [Mount] {
    mounts.filter { mount in
      guard mount.source.hasPrefix("/dev/") else { return true }
      let same = mounts.filter { $0.source == mount.source }
      return same.min { $0.point.utf8.count < $1.point.utf8.count }?.point == mount.point
    }
  }
}
