import Cluster
import Files
import Getopt
import Tree

/// Small commands that print a fact about the machine, such as `uptime`, `nproc`, `tty`, `lsblk`,
/// `who` and `arch`. `sync` and `swapoff` have nothing to do, and succeed silently.
struct MachineFact: Command {
  let name: String
  var isInContainers: Bool { !Self.machinesOnly.contains(name) }

  private static let machinesOnly = [
    "hostnamectl", "runc", "swapoff", "swapon", "timedatectl",
  ]
  static let all: [any Command] =
    (["uptime", "nproc", "tty", "lsblk", "who", "arch", "sync"] + machinesOnly).map {
      MachineFact(name: $0)
    }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    if ["hostnamectl", "runc", "timedatectl"].contains(name) {
      let accepted = name.hasSuffix("ctl") ? [[], ["status"]] : [["--version"], ["-v"]]
      guard accepted.contains(arguments) else {
        throw system.unsimulated(([name] + arguments.prefix(2)).joined(separator: " "))
      }
    }
    let longOptions: [String: Character] =
      switch name {
      case "swapon": ["show": "s"]
      case "nproc": ["all": "a"]
      default: [:]
      }
    let options = try system.options(
      name == "tty" || FlagTables.linux[name].flags.isEmpty ? [] : arguments, of: name,
      flags: name.hasPrefix("swap") ? "asv" : "", long: longOptions)
    switch name {
    case "who": system.note("who", kind: "login sessions")
    case "uptime": uptime(&system)
    case "nproc": system.print(String(max(1, system.processors())))
    case "arch": system.print("x86_64")
    case "tty":
      guard system.context.isInteractive else {
        system.print("not a tty")
        return 1
      }
      system.print("/dev/pts/0")
    case "lsblk":
      guard let disk = system.mounts().first(where: { $0.source == "/dev/sda1" }) else { return 0 }
      let size = HumanSize.text(Int(system.space(of: disk).size)).leftPadded(to: 5)
      let isMachine = disk.point == "/"
      system.print("NAME   MAJ:MIN RM  SIZE RO TYPE MOUNTPOINTS")
      system.print("sda      8:0    0 \(size)  0 disk ")
      system.print("└─sda1   8:1    0 \(size)  0 part \(isMachine ? "/" : disk.point)")
    case "runc": system.print("runc version 1.2.2")
    case "hostnamectl":
      system.print(
        """
         Static hostname: \(system.hostName)
               Icon name: computer-vm
                 Chassis: vm
          Virtualization: kvm
        Operating System: Debian GNU/Linux 12 (bookworm)
                  Kernel: Linux 6.1.0-32-amd64
            Architecture: x86-64
        """)
    case "timedatectl":
      let time = CivilTime(unixSeconds: system.now().unixSeconds)
      func two(_ number: Int) -> String { String(number).leftPadded(to: 2, with: "0") }
      let text =
        "\(time.weekdayName) \(time.year)-\(two(time.month))-\(two(time.day)) \(time.clock)"
      system.print(
        """
                       Local time: \(text) UTC
                   Universal time: \(text) UTC
                         RTC time: \(text)
                        Time zone: Etc/UTC (UTC, +0000)
        System clock synchronized: yes
                      NTP service: active
                  RTC in local TZ: no
        """)
    case "swapon", "swapoff":
      // No machine has swap, so there is nothing to list or turn off.
      if let device = options.operands.first {
        throw system.unsimulated("\(name) \(device)", kind: "swap")
      }
    default: break
    }
    return 0
  }

  private func uptime(_ system: inout System) {
    let now = system.now()
    let load = system.processTable().reduce(Int64(0)) { $0 + $1.cpu }
    let text = "\(load / 1000).\(String(load % 1000 / 10).leftPadded(to: 2, with: "0"))"
    let minutes: Int64 =
      (Int64(system.worldFile("/proc/uptime")?.prefix { $0 != "." } ?? "") ?? 0) / 60
    let hours = minutes / 60
    let rest = String(minutes % 60).leftPadded(to: 2, with: "0")
    let up = hours > 0 ? "\(hours):\(rest)" : "\(minutes) min"
    let seconds = String(now.unixSeconds % 60).leftPadded(to: 2, with: "0")
    system.print(
      " \(ProcessFormat.clock(now)):\(seconds) up \(up),  0 users,  load average: \(text), \(text), \(text)"
    )
  }
}

/// `pidof` prints the PIDs of a program's processes, and `killall` sends them a signal.
struct Pidof: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    var signal = "TERM"
    var programs: [String] = []
    var words = arguments[...]
    while var word = words.popFirst() {
      if name == "killall", ["-s", "--signal"].contains(word) {
        word = "-" + (words.popFirst() ?? "")
      }
      if word.hasPrefix("-") {
        if let known = ShellInterpreter.signalName(String(word.dropFirst())) {
          signal = known
        } else if word != "-q" {
          throw system.rejection(
            of: word, by: name, "\(name): invalid option -- '\(word.dropFirst())'")
        }
      } else {
        programs.append(word)
      }
    }
    guard !programs.isEmpty else { return 1 }
    var found: [Int] = []
    for entry in system.processTable() {
      if programs.contains(ProcessEntry.program(of: entry.command)) { found.append(entry.number) }
    }
    if name == "pidof" {
      if !found.isEmpty {
        system.print(found.reversed().map(String.init).joined(separator: " "))
      }
    } else if found.isEmpty {
      system.printError("\(programs[0]): no process found")
    } else {
      for number in found { _ = try system.signal(number: number, signal) }
    }
    return found.isEmpty ? 1 : 0
  }
}
