import Files
import Resources
import Simulation
import Tree

/// The mounts, CPUs and memory that a machine or container sees.
protocol HardwareSource: Sendable {
  func fileView(at place: ProcessContext.Place) -> FileView
  func processors(at place: ProcessContext.Place) -> Int64
  func machineMemory(at place: ProcessContext.Place) -> (total: Int64, used: Int64)
}

/// The system-wide files of `/proc`.
enum KernelFiles {
  /// The kernel's information files, such as `/proc/uptime`.
  static func status(uptime: Milliseconds) -> GeneratedFiles {
    GeneratedFiles([
      "/proc/uptime": {
        let up = uptime.count / 10
        let fraction = String(up % 100 + 100).dropFirst()
        return "\(up / 100).\(fraction) \(up / 100).\(fraction)\n"
      },
      "/proc/swaps": { "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n" },
      "/proc/version": {
        "Linux version 6.1.0-32-amd64 (debian-kernel@lists.debian.org) (gcc-12 (Debian 12.2.0-14) 12.2.0, GNU ld (GNU Binutils for Debian) 2.40) #1 SMP PREEMPT_DYNAMIC Debian 6.1.129-1 (2025-03-06)\n"
      },
    ])
  }

  /// The files about mounts, CPUs and memory. A container sees its machine's CPUs and memory.
  static func hardware(
    _ source: Shared<some HardwareSource>, _ place: ProcessContext.Place
  ) -> GeneratedFiles {
    GeneratedFiles([
      "/proc/mounts": {
        source.wrappedValue.fileView(at: place).mounts.map {
          "\($0.source) \($0.point) \($0.type) \($0.isReadOnly ? "ro" : "rw"),relatime 0 0\n"
        }.joined()
      },
      "/proc/cpuinfo": {
        let count = source.wrappedValue.processors(at: place)
        return (0..<count).map { number in
          """
          processor\t: \(number)
          vendor_id\t: GenuineIntel
          cpu family\t: 6
          model\t\t: 85
          model name\t: Intel(R) Xeon(R) CPU @ 2.20GHz
          cpu MHz\t\t: 2200.000
          cpu cores\t: \(count)

          """
        }.joined(separator: "\n")
      },
      "/proc/meminfo": {
        let (total, used) = source.wrappedValue.machineMemory(at: place)
        let cache = min(total - used, total / 6)
        let rows: [(String, Int64)] = [
          ("MemTotal", total), ("MemFree", total - used - cache), ("MemAvailable", total - used),
          ("Buffers", cache / 10), ("Cached", cache * 9 / 10), ("SwapCached", 0), ("SwapTotal", 0),
          ("SwapFree", 0),
        ]
        return rows.map { name, bytes in
          let title = name + ":"
          let number = String(bytes / 1024)
          return title
            + String(repeating: " ", count: max(1, 24 - title.utf8.count - number.utf8.count))
            + number + " kB\n"
        }.joined()
      },
    ])
  }
}
