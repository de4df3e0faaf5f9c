import Machines
import Messages
import Typography
import Wire

/// Renders a traced packet as one line per header, outermost first, and marks what the last hop
/// changed.
package struct TracePacket {
  /// How a changed field is marked, besides its tint.
  package enum Marking {
    case unmarked
    /// `TTL *63*`.
    case asterisks
    /// `TTL 63  ◂ TTL was 64`, within a width.
    case oldValues(width: Int)
  }

  package let step: Trace.Step
  /// The same packet at its previous hop.
  package let earlier: HeaderStack?
  package let marking: Marking
  package let showsEthernet: Bool
  package let language: Language

  package init(
    step: Trace.Step, earlier: HeaderStack?, marking: Marking, showsEthernet: Bool,
    language: Language
  ) {
    self.step = step
    self.earlier = earlier
    self.marking = marking
    self.showsEthernet = showsEthernet
    self.language = language
  }

  package var lines: [TintedText] {
    var lines: [TintedText] = []
    if !step.removed.isEmpty {
      let label: String = Text("- gone: ", "- 已去掉：")[language]
      lines.append(TintedText(label + step.removed.joined(separator: ", "), .changed))
    }
    for (layerIndex, layer) in step.dissection.layers.enumerated() where isShown(layer.name) {
      guard let fieldText = fieldText(of: layer, layerIndex) else { continue }
      let name: String = layer.name.padded(to: 10)
      let line: TintedText =
        isNew(layerIndex) ? "\("+ " + name, .changed)\(fieldText)" : "  \(name)\(fieldText)"
      guard case .oldValues(let width) = marking, let note = note(on: layer, layerIndex) else {
        lines.append(line)
        continue
      }
      if line.displayWidth + 2 + note.displayWidth <= width {
        lines.append("\(line)  \(note, .changed)")
      } else {
        let indent = String(repeating: " ", count: 12)
        lines.append(line)
        lines += note.wrapped(width: width, indent: indent, continuation: indent + "  ")
          .map { TintedText($0, .changed) }
      }
    }
    return lines
  }

  private func isShown(_ layer: String) -> Bool { showsEthernet || layer != "Ethernet" }

  /// True when the last hop added or changed every field of a header.
  private func isNew(_ layerIndex: Int) -> Bool {
    let fields = step.dissection.layers[layerIndex].fields
    return !fields.isEmpty && step.changed.count { $0.layer == layerIndex } == fields.count
  }

  private func isChanged(_ field: String, _ layerIndex: Int) -> Bool {
    // A trace treats a packet with a translated address as a new packet and lists no changed
    // fields, so compare the values here.
    if case .oldValues = marking, isTranslated, let old = oldValue(field, layerIndex) {
      return old != step.dissection.layers[layerIndex].value(field)
    }
    let index: Int? = step.dissection.layers[layerIndex].fields.firstIndex { $0.name == field }
    return !isNew(layerIndex)
      && step.changed.contains { $0.layer == layerIndex && $0.field == index }
  }

  private var isTranslated: Bool {
    step.frame.hops.contains { if case .translated = $0 { true } else { false } }
  }

  private func oldValue(_ field: String, _ layerIndex: Int) -> String? {
    earlier?.counterpart(of: layerIndex, in: HeaderStack(step.dissection))?.value(field)
  }

  private static let fieldNames: [(field: String, name: Text)] = [
    ("source", Text("source", "源地址")), ("destination", Text("destination", "目的地址")),
    ("source port", Text("source port", "源端口")),
    ("destination port", Text("destination port", "目的端口")), ("TTL", Text("TTL", "TTL ")),
    ("total length", Text("length", "长度")),
  ]

  /// Returns a note with the previous values of the header's changed fields, or nil if none
  /// changed.
  private func note(on layer: Dissection.Layer, _ layerIndex: Int) -> String? {
    let changed = Self.fieldNames.filter { isChanged($0.field, layerIndex) }
    guard !changed.isEmpty else { return nil }
    if layer.name == "Ethernet", changed.count == 2 {
      return Text("◂ both changed", "◂ 两个地址都变了")[language]
    }
    let notes: [String] = changed.map { field, name in
      guard let old = oldValue(field, layerIndex), old != layer.value(field) else {
        return Text("\(name.english) changed", "\(name.chinese)已改变")[language]
      }
      return Text("\(name.english) was \(old)", "\(name.chinese)原为 \(old)")[language]
    }
    return "◂ " + notes.joined(separator: Text(", ", "，")[language])
  }

  private func fieldText(of layer: Dissection.Layer, _ layerIndex: Int) -> TintedText? {
    func value(_ name: String) -> TintedText {
      let text: String = layer.value(name) ?? ""
      guard isChanged(name, layerIndex) else { return "\(text)" }
      if case .asterisks = marking { return "*\(text)*" }
      return TintedText(text, .changed)
    }
    let ends: TintedText = "\(value("source")) > \(value("destination"))"
    switch layer.name {
    case "Ethernet": return ends
    case "ARP":
      return layer.value("operation") == "request"
        ? "who-has \(value("target IP")) tell \(value("sender IP"))"
        : "\(value("sender IP")) is-at \(value("sender MAC"))"
    case "IPv4":
      let size: String = Text("bytes", "字节")[language]
      let flags: String = layer.value("flags").map { $0 == "none" ? "" : "  \($0)" } ?? ""
      return "\(ends)  TTL \(value("TTL"))  \(value("total length")) \(size)\(flags)"
    case "ICMP": return layer.value("type").map { TintedText($0.words(from: 1), nil) }
    case "UDP": return "\(value("source port")) > \(value("destination port"))"
    case "TCP":
      return "\(value("source port")) > \(value("destination port"))  \(value("flags"))"
    case "VXLAN": return "VNI \(value("VNI"))"
    default: return nil
    }
  }
}
