import Cluster
import Getopt
import Simulation
import Tree

/// `top`. It prints one screen, because each refresh would only repeat it.
struct Top: Command {
  let name = "top"

  /// The processes that fit on a screen. Batch mode lists all.
  private static let screenRows: Int = 20

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "bcH", values: "ndopuw", ignored: "cHopu")
    if system.isUnattended, !options.has("b"), !system.imageBase.isBusybox,
      !system.context.isTerminal
    {
      throw .exit(1, system.session.variables["TERM"] == nil ? "" : "top: failed tty get")
    }
    try show(rows: options.has("b") ? .max : Self.screenRows, &system)
    if system.isUnattended, !options.has("n"),
      system.outputSink == .screen(.output) || system.outputSink == .nowhere
    {
      try system.sleep(.seconds(1_000_000_000))
    }
    return 0
  }

  private func show(rows: Int, _ system: inout System) throws(Halt) {
    let table = system.processTable()
    let users = try AccountNames.users(&system)
    let (total, used) = system.memory()
    let now = system.now()
    let running = table.count { $0.cpu > 0 }
    let load = table.reduce(Int64(0)) { $0 + $1.cpu }
    let minutes = now.microseconds / 60_000_000
    let loadText =
      "\(load / 1000).\(String(load % 1000 / 10).leftPadded(to: 2, with: "0"))"
    let sorted = table.sorted { ($0.cpu, $0.memory) > ($1.cpu, $1.memory) }
    let capacity = max(1, system.processors()) * 1000
    if system.imageBase.isBusybox {
      return showAsBusybox(
        sorted, rows: rows, users, (total, used), load: (load, capacity, loadText), &system)
    }
    let seconds = String(now.unixSeconds % 60).leftPadded(to: 2, with: "0")
    system.print(
      "top - \(ProcessFormat.clock(now)):\(seconds) up \(minutes) min,  0 user,  load average: \(loadText), \(loadText), \(loadText)"
    )
    system.print(
      "Tasks: \(String(table.count).leftPadded(to: 3)) total, \(String(max(1, running)).leftPadded(to: 3)) running, \(String(table.count - max(1, running)).leftPadded(to: 3)) sleeping,   0 stopped,   0 zombie"
    )
    let busy = min(1000, load * 1000 / capacity)
    system.print(
      "%Cpu(s): \(ProcessFormat.tenths(busy).leftPadded(to: 4)) us,  0.0 sy,  0.0 ni,\(ProcessFormat.tenths(1000 - busy).leftPadded(to: 5)) id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st "
    )
    let cache = min(total - used, total / 6)
    func mebibytes(_ bytes: Int64) -> String {
      ProcessFormat.tenths((bytes * 10) >> 20).leftPadded(to: 8)
    }
    system.print(
      "MiB Mem : \(mebibytes(total)) total, \(mebibytes(total - used - cache)) free, \(mebibytes(used)) used, \(mebibytes(cache)) buff/cache     "
    )
    system.print(
      "MiB Swap: \(mebibytes(0)) total, \(mebibytes(0)) free, \(mebibytes(0)) used. \(mebibytes(total - used)) avail Mem "
    )
    system.print("")
    system.print("    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND")
    for entry in sorted.prefix(rows) {
      let program = entry.name
      let used = (now - entry.startedAt).count *| entry.cpu / 10_000
      let time =
        "\(used / 6000):\(String(used / 100 % 60 + 100).dropFirst()).\(String(used % 100 + 100).dropFirst())"
      let cells = [
        String(entry.number).leftPadded(to: 7), users.text(entry.user).rightPadded(to: 8),
        " 20   0",
        String(entry.memory * 3 / 1024).leftPadded(to: 7),
        String(entry.memory / 1024).leftPadded(to: 6),
        String(entry.memory / 2048).leftPadded(to: 6), entry.state,
        ProcessFormat.tenths(entry.cpu).leftPadded(to: 5),
        ProcessFormat.tenths(entry.memory * 1000 / max(1, total)).leftPadded(to: 5),
        time.leftPadded(to: 9),
        program,
      ]
      system.print(cells.joined(separator: " "))
    }
  }
}

extension Top {
  private func showAsBusybox(
    _ table: [ProcessEntry], rows: Int, _ users: AccountNames,
    _ memory: (total: Int64, used: Int64),
    load: (sum: Int64, capacity: Int64, text: String), _ system: inout System
  ) {
    let cache = min(memory.total - memory.used, memory.total / 6)
    let busy = min(100, load.sum * 100 / load.capacity)
    system.print(
      "Mem: \((memory.used + cache) / 1024)K used, \((memory.total - memory.used - cache) / 1024)K free, 1024K shrd, \(cache / 10_240)K buff, \(cache * 9 / 10_240)K cached"
    )
    system.print(
      "CPU: \(String(busy).leftPadded(to: 3))% usr   0% sys   0% nic \(String(100 - busy).leftPadded(to: 3))% idle   0% io   0% irq   0% sirq"
    )
    system.print(
      "Load average: \(load.text) \(load.text) \(load.text) \(max(1, table.count { $0.cpu > 0 }))/\(table.count + 180) \(table.map(\.number).max() ?? 1)"
    )
    system.print("  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND")
    for entry in table.prefix(rows) {
      let size = entry.memory * 3 / 1024
      let cells = [
        String(entry.number).leftPadded(to: 5), String(entry.parent).leftPadded(to: 5),
        users.text(entry.user).rightPadded(to: 8), (entry.state).rightPadded(to: 4),
        (size > 99_999 ? "\(size / 1024)m" : String(size)).leftPadded(to: 5),
        String(entry.memory * 300 / max(1, memory.total)).leftPadded(to: 3) + "%",
        "  0", String(entry.cpu * 100 / load.capacity).leftPadded(to: 3) + "%", entry.command,
      ]
      system.print(cells.joined(separator: " "))
    }
  }
}
