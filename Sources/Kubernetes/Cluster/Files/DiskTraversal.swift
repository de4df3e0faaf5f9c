import Simulation

/// Why a program reads the files of a folder on the real disk. The driver's read policy uses it to
/// decide which files to allow. It is not recorded in the transcript.
package struct DiskTraversal: Sendable {
  package enum Purpose: Sendable {
    /// Helm needs the file to load or render a chart.
    case chart
    /// A chart's template reads the file through `.Files`.
    case chartData
    /// The command uses each file, as `kubectl apply -f` does.
    case reading
    /// The command copies every file without reading it, as `tar` and bind mounts do.
    case copying
    /// Like `copying`, after Docker has applied `.dockerignore`.
    case building
    /// Compose looks up variables in the env file `root`.
    case variables
    /// A build may mount the file `root` as a secret.
    case secret

    /// True if the files enter the simulation as `DeferredFile`s.
    package var defersContents: Bool { !isForChart && self != .reading }
    /// True if the command itself records the files, in whole or in part.
    package var isRecordedAtOnce: Bool { !defersContents || self == .variables }
    package var isForChart: Bool { self == .chart || self == .chartData }
    /// True if the command names the file itself, which may hold secrets.
    package var isNamedSecret: Bool { self == .variables || self == .secret }
  }

  /// The error for a file that the read policy leaves out of a copy, with a notice.
  package static let omitted: String = "left out by kubestep"

  package let purpose: Purpose
  /// The folder that the command names, as a path on the real disk.
  package let root: String
}

extension System {
  /// Runs `work` with its disk reads marked as part of a traversal from `root`.
  package mutating func traversing<Result>(
    _ root: String, for purpose: DiskTraversal.Purpose,
    _ work: (inout System) throws(Halt) -> Result
  ) throws(Halt) -> Result {
    let outer: DiskTraversal? = diskTraversal
    diskTraversal = DiskTraversal(purpose: purpose, root: World.diskPath(absolute(root)))
    defer {
      diskTraversal = outer
      prefetched = [:]
    }
    return try work(&self)
  }
}

extension World {
  /// The traversal of the typed command that waits for this file.
  package func traversal(waitingFor path: String) -> DiskTraversal? {
    for pid in commands(waitingFor: path) {
      if case .diskFiles(_, let traversal?)? = processes[pid].tape.pending { return traversal }
    }
    return nil
  }
}
