import Machines
import Typography

/// The machines on a packet's way side by side, the wire below them, and a mark where the packet is.
package struct TracePicture: Sendable {
  /// The machines of the nodes on the way, each with its devices from the pod down to the wire.
  private var columns: [(machine: String, places: [String])] = []

  init(_ steps: [Trace.Step], _ fabric: Fabric) {
    for step in steps {
      let space = fabric.space(step.frame.interface.namespace)
      // A switch is the line between the nodes.
      guard space.devices.contains(where: { $0?.name == "eth0" }) else { continue }
      add(step.frame.place, to: fabric.machines[space.machine.index].name)
    }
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

  /// The lines of the picture, `place` marked. Places that the packet has not reached are faint.
  package func lines(at place: String, reached: Set<String>, width: Int, hashes: NameHashes)
    -> [TintedText]
  {
    let count = max(1, columns.count)
    let room = min(width, 96) / count
    let height = columns.map(\.places.count).max() ?? 0
    var lines: [TintedText] = []
    for row in 0..<height {
      var line: TintedText = ""
      for (index, column) in columns.enumerated() {
        // The wire is at the bottom.
        let number = row - (height - column.places.count)
        line = line.padded(to: index * room)
        guard number >= 0 else { continue }
        let name = column.places[number]
        let tint: Tint? = name == place ? .changed : reached.contains(name) ? nil : .faint
        let shown: TintedText = hashes.dimmed(TintedText(name, tint)).laidOut(
          as: name.truncated(to: room - 6))
        line.append(name == place ? "\("==>[", tint)\(shown)\("]", tint)" : "    \(shown)")
      }
      lines.append(line)
    }
    guard columns.count > 1 else { return lines }
    let isOnWire = !columns.contains { $0.places.contains(place) }
    let reach = (count - 1) * room - 1
    let label = isOnWire ? "==>[\(place)]" : ""
    let left = max(0, (reach - label.displayWidth) / 2)
    let right = max(0, reach - label.displayWidth - left)
    let start: String = "+" + String(repeating: "-", count: left)
    let end: String = String(repeating: "-", count: right) + "+"
    lines.append("    \(start, .faint)\(label, .changed)\(end, .faint)")
    return lines
  }
}
