import Files
import Resources
import Simulation
import Tree

/// The containers of a node and their logs.
protocol PodLogSource: Sendable {
  var now: Instant { get }

  func runtimeListing(of node: String) -> RuntimeListing
  func log(at place: ProcessContext.Place) -> ContainerLog?
}

/// The logs of a node's containers as its kubelet keeps them: `/var/log/pods`, with links to them in `/var/log/containers`.
struct PodLogFiles<Source: PodLogSource>: FileLayer {
  private static var pods: String { "/var/log/pods" }
  private static var links: String { "/var/log/containers" }

  let source: Shared<Source>
  let node: String

  private struct Entry {
    let container: ListedContainer
    /// The restart count of the container run that the file belongs to.
    let attempt: Int32

    var folder: String {
      let pod = container.sandbox
      return "\(PodLogFiles.pods)/\(pod.namespace)_\(pod.name)_\(pod.uid)/\(container.name)"
    }
    var path: String { "\(folder)/\(attempt).log" }
    var link: String {
      let pod = container.sandbox
      return
        "\(PodLogFiles.links)/\(pod.name)_\(pod.namespace)_\(container.name)-\(container.id).log"
    }
  }

  private var entries: [Entry] {
    source.wrappedValue.runtimeListing(of: node).containers.flatMap { container in
      [container.attempt, container.attempt - 1].filter { $0 >= 0 }.map {
        Entry(container: container, attempt: $0)
      }
    }
  }

  subscript(path: String) -> FileEntry? {
    guard path.hasSuffix(".log"), path.hasPrefix(Self.pods + "/") || path.hasPrefix(Self.links)
    else { return nil }
    for entry in entries {
      if entry.path == path { return .node(file(of: entry)) }
      if entry.link == path, entry.attempt == entry.container.attempt {
        return .node(FileNode(.link(entry.path)))
      }
    }
    return nil
  }

  func names(in folder: String) -> [String] {
    guard folder.hasPrefix("/var/log") else { return [] }
    let paths = entries.flatMap { [$0.path, $0.link] }
    return paths.filter { $0.hasPrefix(folder + "/") }
      .map { String($0.dropFirst(folder.utf8.count + 1).prefix { $0 != "/" }) }
  }

  private func file(of entry: Entry) -> FileNode {
    let log: ContainerLog? = source.wrappedValue.log(at: entry.container.place)
    let isCurrent: Bool = entry.attempt == entry.container.attempt
    return FileNode(mode: 0o640, changed: source.wrappedValue.now.unixSeconds) {
      log?.fileText(isCurrent: isCurrent) ?? ""
    }
  }
}

extension ContainerLog {
  /// The log in the CRI format: `TIME STREAM F TEXT`, where `F` marks a full line.
  fileprivate func fileText(isCurrent: Bool) -> String {
    guard let pieces = isCurrent ? current : previous else { return "" }
    return ContainerLog.lines(pieces).map { line in
      let time = Timestamp(microseconds: line.at.unixMicroseconds).microText.dropLast()
      return "\(time)000Z \(line.stream == .error ? "stderr" : "stdout") F \(line.text)\n"
    }.joined()
  }
}
