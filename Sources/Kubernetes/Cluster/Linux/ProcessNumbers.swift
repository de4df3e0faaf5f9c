import Tree

/// Assigns the PIDs of one PID namespace. Each PID is derived from the process's identity, so it
/// stays the same each time the table is built.
///
/// Every `Process` has a block of eight PIDs: the first for itself, and the others for its nested
/// commands.
struct ProcessNumbers {
  static let block = 8
  /// The PID of the shell that runs the lines typed on a machine.
  static let loginShell = 1207
  /// The first child of a container's PID 1. The runtime's threads have used the PIDs in between.
  static let firstChild = 7
  static let firstInContainer = 40
  static let firstOnMachine = 50_000

  private let firstBlock: Int
  private var taken: Set<Int> = []

  init(isMachine: Bool) { firstBlock = isMachine ? Self.firstOnMachine : Self.firstInContainer }

  /// Takes the first free PID from `preferred` on. It skips the first PID of each block.
  mutating func take(from preferred: Int) -> Int {
    var number = preferred
    while number >= firstBlock && number.isMultiple(of: Self.block)
      || !taken.insert(number).inserted
    {
      number += 1
    }
    return number
  }

  /// Takes a machine PID for a process of the container or sandbox with this ID. With `isEarly`,
  /// the PID has four digits.
  mutating func take(for id: String, offset: Int = 0, isEarly: Bool = false) -> Int {
    var hash = TextHash()
    hash.mix(id)
    let spread = Int(UInt(bitPattern: hash.value) % 30_000)
    return take(from: 2000 + (isEarly ? spread % 7500 : spread) + offset)
  }
}

extension ProcessTable {
  /// The PID that a place shows for process `pid`, or for its nested command `level` levels down.
  static func visibleNumber(
    of pid: Int, level: Int = 0, at place: ProcessContext.Place, _ env: some ProcessTableSource
  ) -> Int {
    let offset = pid * ProcessNumbers.block + level
    guard case .container = place else { return ProcessNumbers.firstOnMachine + offset }
    guard env.runtime.mainProcesses[place] == pid, hasOwnProcessIDs(place, env) else {
      return ProcessNumbers.firstInContainer + offset
    }
    if env.runtime.standaloneContainer(at: place)?.spec.usesInit == true {
      return ProcessNumbers.firstChild + level
    }
    return level == 0 ? 1 : ProcessNumbers.firstChild + level - 1
  }

  /// False for a container that has joined the PID namespace of its pod or of another container.
  private static func hasOwnProcessIDs(
    _ place: ProcessContext.Place, _ env: some ProcessTableSource
  ) -> Bool {
    env.debugTarget(of: place) == nil
      && env.container(at: place)?.pod.spec.rest["shareProcessNamespace"]?.bool != true
  }
}
