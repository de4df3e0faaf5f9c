import Cluster
import Files
import Getopt
import Simulation
import Tree

/// `ls`: lists folders.
struct Ls: Command {
  let name = "ls"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "alA1hRdtrFinLHS", long: ["all": "a", "almost-all": "A"],
      status: 2, ignored: "Fi")
    let operands: [String] = options.operands.isEmpty ? ["."] : options.operands
    let listing = try Listing(options, operands, &system)
    var status: Int32 = 0
    var files: [String] = []
    var folders: [String] = []
    for path in listing.sorted(operands, in: "", &system) {
      switch listing.node(path, in: "", &system) {
      case .success(let node) where node.isFolder && !options.has("d"): folders.append(path)
      case .success(let node) where !node.isFolder && path.hasSuffix("/"):
        system.printError(listing.errorMessage(path, "Not a directory", &system))
        status = listing.isBusybox ? 1 : 2
      case .success: files.append(path)
      case .failure where system.isLink(path) && !options.has("L") && !options.has("H"):
        files.append(path)
      case .failure(let problem):
        system.printError(listing.errorMessage(path, problem.text, &system))
        status = listing.isBusybox ? 1 : 2
      }
    }
    listing.show(files, in: "", &system)
    let hasTitles = options.operands.count > 1 || options.has("R")
    var isFirst = files.isEmpty
    while !folders.isEmpty {
      try system.spend(20)
      let folder = folders.removeFirst()
      if hasTitles { system.print((isFirst ? "" : "\n") + folder + ":") }
      isFirst = false
      let below = try listing.show(folder: folder, &system)
      if options.has("R") { folders.insert(contentsOf: below, at: 0) }
    }
    return status
  }
}

/// The options and file metadata with which one run of `ls` formats its output.
struct Listing {
  let isBusybox: Bool
  private let options: Arguments
  private let users: AccountNames
  private let groups: AccountNames
  private let now: Int64
  private let disk: DiskSurvey

  init(_ options: Arguments, _ operands: [String], _ system: inout System) throws(Halt) {
    self.options = options
    isBusybox = system.imageBase.isBusybox
    let isLong = options.has("l") || options.has("n")
    users = try isLong ? .users(&system) : .none
    groups = try isLong ? .groups(&system) : .none
    now = isLong ? system.now().unixSeconds : 0
    var depth: Int = options.has("R") ? .max : 1
    if options.has("d") { depth = 0 }
    disk = try system.survey(
      operands, depth: depth,
      matching: "aA".contains(where: options.has) ? DiskQuery.everything : DiskQuery.visible)
  }

  /// The file that an entry describes. `folder` is empty for an operand.
  func node(_ name: String, in folder: String, _ system: inout System) -> Result<
    FileNode, FileProblem
  > {
    let followsOperand: Bool =
      options.has("H") || name.hasSuffix("/") || !"lnd".contains(where: options.has)
    let found: Result<FileNode, FileProblem> = system.node(
      at: folder + name, followsLast: options.has("L") || folder.isEmpty && followsOperand, or: disk
    )
    return name == ".." && found == .failure(.missing) ? .success(.folder) : found
  }

  /// Orders entries by name, or by time or size with the largest first.
  func sorted(_ names: [String], in folder: String, _ system: inout System) -> [String] {
    var names: [String] = names.sortedByBytes()
    if options.has("t") || options.has("S") {
      let keys: [Int64] = names.map { name in
        let file: FileNode? = try? node(name, in: folder, &system).get()
        return options.has("S") ? Int64(file?.size ?? 0) : file?.changed ?? 0
      }
      names = zip(names, keys).sorted { $0.1 > $1.1 }.map(\.0)
    }
    return options.has("r") ? names.reversed() : names
  }

  func errorMessage(_ path: String, _ reason: String, _ system: inout System) -> String {
    let reason =
      reason.isEmpty || reason == "no such file or directory" ? FileProblem.missing.text : reason
    return isBusybox ? "ls: \(path): \(reason)" : "ls: cannot access '\(path)': \(reason)"
  }

  /// Lists a directory. With `-R`, returns its subdirectories.
  func show(folder: String, _ system: inout System) throws(Halt) -> [String] {
    guard let all = system.names(in: folder, or: disk)
    else {
      if system.context.place != .workstation {
        system.printError("ls: cannot open directory '\(folder)': Permission denied")
      }
      return []
    }
    // Recursive commands skip the kubeconfig that the workstation starts with, but `ls` shows its folder.
    let hasKubeconfig: Bool =
      system.context.place == .workstation && system.absolute(folder) == ShellSession.home
      && !all.contains(".kube") && system.simulatedFile(ShellSession.home + "/.kube") == .folder
    var names = (hasKubeconfig ? (all + [".kube"]).sortedByBytes() : all).filter {
      options.has("a") || options.has("A") || !$0.hasPrefix(".")
    }
    if options.has("a") { names = [".", ".."] + names }
    let prefix = folder.hasSuffix("/") ? folder : folder + "/"
    names = sorted(names, in: prefix, &system)
    show(names, in: prefix, &system, withTotal: true)
    return names.filter { $0 != "." && $0 != ".." }.map { prefix + $0 }.filter {
      options.has("R")
        && (try? system.node(at: $0, followsLast: false, or: disk).get())?.isFolder ?? false
    }
  }

  func show(
    _ names: [String], in folder: String, _ system: inout System, withTotal: Bool = false
  ) {
    guard options.has("l") || options.has("n") else {
      if system.context.isTerminal, system.outputSink == .screen(.output), !options.has("1") {
        for line in Self.columns(names, in: system.context.columns) { system.print(line) }
      } else {
        for name in names { system.print(name) }
      }
      return
    }
    var rows: [(cells: [String], end: String)] = []
    var blocks = 0
    for name in names {
      guard case .success(let node) = node(name, in: folder, &system) else {
        if system.isLink(folder + name) { system.printError(errorMessage(name, "", &system)) }
        continue
      }
      if node.target == nil { blocks += (node.size + 4095) / 4096 * 4 }
      let isNumeric = options.has("n")
      rows.append(
        (
          [
            FileText.mode(node), String(system.linkCount(of: node, at: folder + name)),
            isNumeric ? String(node.user) : users.text(node.user),
            isNumeric ? String(node.group) : groups.text(node.group),
            options.has("h") ? HumanSize.text(node.size) : String(node.size),
          ],
          "\(FileText.date(node.changed, now: now)) \(name)"
            + (node.target.map { " -> " + $0 } ?? "")
        ))
    }
    let total: String = isBusybox ? "\(blocks)K" : HumanSize.text(blocks * 1024)
    if withTotal {
      system.print("total " + (options.has("h") && blocks > 0 ? total : String(blocks)))
    }
    let widths = (0..<5).map { column in rows.map { $0.cells[column].count }.max() ?? 0 }
    for row in rows {
      let cells = row.cells
      system.print(
        isBusybox
          ? "\(cells[0]) \(cells[1].leftPadded(to: 4)) \(cells[2].rightPadded(to: 8)) \(cells[3].rightPadded(to: 8)) \(cells[4].leftPadded(to: 9)) \(row.end)"
          : "\(cells[0]) \(cells[1].leftPadded(to: widths[1])) \(cells[2].rightPadded(to: widths[2])) \(cells[3].rightPadded(to: widths[3])) \(cells[4].leftPadded(to: widths[4])) \(row.end)"
      )
    }
  }
}

extension Listing {
  /// Arranges names in as many columns as fit in `width`, each as wide as its longest name
  /// (coreutils, `many_per_line`).
  static func columns(_ names: [String], in width: Int) -> [String] {
    guard !names.isEmpty else { return [] }
    let sizes = names.map(\.unicodeScalars.count)
    var height = 1
    var widths = sizes.map { $0 + 2 }
    while height < names.count {
      let columns = (names.count + height - 1) / height
      widths = (0..<columns).map { column in
        (sizes.dropFirst(column * height).prefix(height).max() ?? 0) + 2
      }
      if widths.reduce(0, +) - 2 < width { break }
      height += 1
    }
    if height == names.count { return names }
    return (0..<height).map { row in
      var line = ""
      for (column, index) in stride(from: row, to: names.count, by: height).enumerated() {
        let isLast = index + height >= names.count
        line += isLast ? names[index] : names[index].rightPadded(to: widths[column])
      }
      return line
    }
  }
}

/// Human-readable sizes, such as `4.0K` and `1.2M`.
enum HumanSize {
  /// BusyBox's format, which always has one decimal: `95.8G` (`make_human_readable_str`).
  static func tenths(_ bytes: Int64) -> String {
    if bytes < 1024 { return String(bytes) }
    var value = bytes.multiplied(by: 10, dividedBy: 1024)
    var letters = "KMGTPE"[...]
    while value >= 10_240, letters.count > 1 {
      value /= 1024
      letters.removeFirst()
    }
    return "\(value / 10).\(value % 10)\(letters.first ?? "K")"
  }

  /// GNU's format, which rounds up and has a decimal only below 10.
  static func text(_ bytes: Int, unit: Int = 1024) -> String {
    if bytes < unit { return String(bytes) }
    var size = Int64(bytes)
    var letters = Array("KMGTPE")
    while true {
      let letter = letters.removeFirst()
      let tenths = (size *| 10).dividedRoundingUp(by: Int64(unit))
      if tenths < 100 { return "\(tenths / 10).\(tenths % 10)\(letter)" }
      let whole = size.dividedRoundingUp(by: Int64(unit))
      if whole < unit || letters.isEmpty { return "\(whole)\(letter)" }
      size = whole
    }
  }
}
