import Machines
import Typography

/// A text diagram of a traced packet's path: one column of interfaces per machine, a line for the
/// network between the machines, and a marker at the packet's position.
package struct TracePicture: Sendable {
  /// The machines on the path. `places` lists a machine's interfaces as `HOST/DEVICE`, from the pod
  /// down to the uplink.
  private var columns: [(machine: String, places: [String])] = []

  init(_ steps: [Trace.Step], _ fabric: Fabric) {
    for step in steps {
      let space = fabric.space(step.frame.interface.namespace)
      // Skip the switch, which has no eth0. It is drawn as the line between the machines.
      guard space.devices.contains(where: { $0?.name == "eth0" }) else { continue }
      add(step.frame.interfaceLabel, to: fabric.machines[space.machine.index].name)
    }
    // After the first machine, the packet travels upward, from the uplink to the pod.
    for index in columns.indices.dropFirst() { columns[index].places.reverse() }
    // A machine's uplink is next to the wire, even if an earlier packet used it before a tunnel.
    for (index, column) in columns.enumerated() where columns.count > 1 {
      let uplink: String = column.machine + "/eth0"
      columns[index].places =
        column.places.filter { $0 != uplink } + column.places.filter { $0 == uplink }
    }
  }

  private mutating func add(_ place: String, to machine: String) {
    let column = columns.firstIndex { $0.machine == machine } ?? columns.count
    if column == columns.count { columns.append((machine, [])) }
    if !columns[column].places.contains(place) { columns[column].places.append(place) }
  }

  /// Returns the diagram with a marker at the interface `place`. Interfaces not in `reached` are
  /// dimmed.
  package func lines(at place: String, reached: Set<String>, width: Int, hashes: NameHashes)
    -> [TintedText]
  {
    let count = max(1, columns.count)
    let columnWidth = min(width, 96) / count
    let height = columns.map(\.places.count).max() ?? 0
    var lines: [TintedText] = []
    for row in 0..<height {
      var line: TintedText = ""
      for (index, column) in columns.enumerated() {
        // The wire is at the bottom.
        let number = row - (height - column.places.count)
        line = line.padded(to: index * columnWidth)
        guard number >= 0 else { continue }
        let name = column.places[number]
        let tint: Tint? =
          if name == place {
            .changed
          } else if reached.contains(name) {
            nil
          } else {
            .faint
          }
        let shown: TintedText = hashes.dimmed(TintedText(name, tint)).laidOut(
          as: name.truncated(to: columnWidth - 6))
        line.append(name == place ? "\("==>[", tint)\(shown)\("]", tint)" : "    \(shown)")
      }
      lines.append(line)
    }
    guard columns.count > 1 else { return lines }
    let isOnWire = !columns.contains { $0.places.contains(place) }
    let wireLength = (count - 1) * columnWidth - 1
    let label = isOnWire ? "==>[\(place)]" : ""
    let left = max(0, (wireLength - label.displayWidth) / 2)
    let right = max(0, wireLength - label.displayWidth - left)
    let start: String = "+" + String(repeating: "-", count: left)
    let end: String = String(repeating: "-", count: right) + "+"
    lines.append("    \(start, .faint)\(label, .changed)\(end, .faint)")
    return lines
  }
}
