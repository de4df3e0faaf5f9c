import Platform

/// Reads files, folders and zips depth first, one file at a time, without writing to disk.
///
/// Arguments are read in order, folders in byte order of their names, and zips in stored order.
package final class SubmissionReader {
  private var arguments: ArraySlice<String>
  private var containers: [any Container] = []
  private let encoding: TextEncoding?
  private let reads: (String) -> Bool

  /// - Parameter reads: returns false for a file in a folder that should be listed as skipped
  ///   instead of being read.
  package init(
    paths: [String], encoding: TextEncoding? = .declared,
    reads: @escaping (String) -> Bool = { _ in true }
  ) {
    self.encoding = encoding
    self.reads = reads
    arguments = paths[...]
  }

  /// Returns the next file, or nil after the last. A file that fails never stops the rest.
  package func next() -> Submission? {
    while let item = nextItem() {
      switch item {
      case .file(let submission): return submission
      case .container(let container):
        (container as? FolderContainer)?.reads = reads
        containers.append(container)
      }
    }
    return nil
  }

  private func nextItem() -> Item? {
    while let container = containers.last {
      if let item = container.next() { return item }
      containers.removeLast()
    }
    guard let argument = arguments.popFirst() else { return nil }
    return FolderContainer.item(
      path: Array(argument.utf8CString), at: Location(argument: argument, encoding: encoding),
      parent: nil)
  }
}
