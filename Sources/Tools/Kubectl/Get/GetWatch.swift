import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `get --watch`, which prints the current objects and then a row or document for each change.
struct GetWatch {
  var listing: Listing
  let format: OutputFormat
  let flags: ParsedFlags

  func run(_ kubectl: inout KubectlSession) throws(Halt) {
    guard listing.parts.count == 1, var part = listing.parts.first else {
      throw kubectl.fail(
        "you may only specify a single resource type: watch is only supported on individual resources and resource collections"
      )
    }
    let name = part.request.name
    if part.isNamed {
      // Fail if the object does not exist. Then list and watch it by field selector.
      _ = try kubectl.requireSuccess(part.request)
      part.request.verb = .list
      part.request.name = ""
      part.request.fieldSelector = "metadata.name=" + name
    }
    var request = part.request
    let response = try kubectl.request(request)
    if let status = response.failure {
      throw kubectl.fail(kubectl.enhanced(status, part.resource, listing.query))
    }
    guard case .list(let list) = response.body else { throw kubectl.fail("nothing to watch") }
    var printer = try WatchPrinter(self, part, &kubectl)
    if !flags.bool("watch-only") {
      for record in list.records { try printer.print(record, "ADDED", &kubectl) }
      printer.flush(&kubectl)
    }
    request.verb = .watch
    request.resourceVersion = list.resourceVersion
    guard case .watching(let watch) = try kubectl.requireSuccess(request).body else { return }
    while let event = try kubectl.system.nextEvent(watch, for: .changes) {
      try printer.print(event.record, event.type.rawValue, &kubectl)
      printer.flush(&kubectl)
    }
  }
}

/// Prints watch events one at a time, keeping the column widths between them.
private struct WatchPrinter {
  private let layout: TablePrinting
  private let columns: [(name: String, priority: Int)]
  private let resource: Resource
  private let release: Release
  private let format: OutputFormat
  private let flags: ParsedFlags
  private var table = RememberedTable()
  private var rows: [[String]] = []
  private var hasPrinted = false

  init(_ watch: GetWatch, _ part: Listing.Part, _ kubectl: inout KubectlSession) throws(Halt) {
    layout = TablePrinting(watch.flags, watch.format, watch.listing)
    release = kubectl.system.serverRelease()
    columns = release.adjusted(kubectl.kinds()[part.kind].columnNames, of: part.kind)
    resource = part.resource
    format = watch.format
    flags = watch.flags
  }

  mutating func print(
    _ record: any Record, _ event: String, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    if format.isStandard {
      if !hasPrinted, layout.showsHeaders { rows.append(layout.headers(columns, resource)) }
      let row = ObjectTable.Row(cells: record.cells(kubectl.system.now()), record: record)
      rows.append(layout.line(release.adjusted(row), columns, resource, event: event))
    } else {
      var tree = record.tree
      if flags.bool("output-watch-events") {
        tree = ["type": .string(event), "object": tree.withoutManagedFields]
      }
      try kubectl.printObject(tree, format, flags)
    }
    hasPrinted = true
  }

  mutating func flush(_ kubectl: inout KubectlSession) {
    kubectl.write(table.text(rows))
    rows = []
  }
}
