import Tree
import Wire

/// `brctl` of bridge-utils 1.7.
enum BridgeControl {
  static let tool = HostTool("brctl") { host throws(Interruption) in
    guard let verb = host.arguments.dropFirst().first else { throw host.fail(usage) }
    try host.exitIfUnsupported(verb, of: "brctl")
    let operands: [String] = Array(host.arguments.dropFirst(2))
    switch (verb, operands.count) {
    case ("show", _): try show(operands, &host)
    case ("showmacs", 1...): try showAddresses(of: operands[0], &host)
    case ("addbr", 1): try addBridge(operands[0], &host)
    case ("delbr", 1): try deleteBridge(operands[0], &host)
    case ("addif", 2...), ("delif", 2...):
      for port in operands.dropFirst() {
        try setPort(port, of: operands[0], isAdded: verb == "addif", &host)
      }
    case ("addbr", _), ("delbr", _), ("addif", _), ("delif", _), ("showmacs", _):
      throw host.fail("Incorrect number of arguments for command\n" + usage)
    default: throw host.fail("never heard of command [\(verb)]\n" + usage)
    }
    return 0
  }

  private static let usage: String =
    "Usage: brctl { addbr | delbr | addif | delif | show | showmacs } ..."

  private static func device(_ name: String, _ host: inout HostSystem) throws(Interruption)
    -> Device?
  {
    let space: NetworkNamespace = try host.view().space
    return space.device(named: name).flatMap { space.devices[$0] }
  }

  private static func addBridge(_ name: String, _ host: inout HostSystem) throws(Interruption) {
    guard try device(name, &host) == nil else {
      throw host.fail("device \(name) already exists; can't create bridge with the same name")
    }
    var words = Words(["name", name, "type", "bridge"])
    _ = try LinkAddition(&words, &host).apply(&host)
  }

  private static func deleteBridge(_ name: String, _ host: inout HostSystem) throws(Interruption) {
    guard let bridge = try device(name, &host), bridge.kind == .bridge else {
      throw host.fail("bridge \(name) doesn't exist; can't delete it")
    }
    if bridge.isUp { throw host.fail("bridge \(name) is still up; can't delete it") }
    _ = try host.exitStatus(host.change(.deleteDevice(name)))
  }

  private static func setPort(
    _ name: String, of bridge: String, isAdded: Bool, _ host: inout HostSystem
  ) throws(Interruption) {
    guard let port = try device(name, &host) else {
      throw host.fail("interface \(name) does not exist!")
    }
    guard try device(bridge, &host) != nil else {
      throw host.fail("bridge \(bridge) does not exist!")
    }
    if isAdded, port.port != nil {
      throw host.fail(
        "device \(name) is already a member of a bridge; can't add it to bridge \(bridge).")
    }
    if !isAdded, port.port?.bridge != (try host.view().space.device(named: bridge)) {
      throw host.fail("device \(name) is not a port of \(bridge)")
    }
    _ = try host.exitStatus(host.change(.setMaster(name, isAdded ? bridge : nil)))
  }

  /// The forwarding database, without the bridge's own address (br_fdb_fillbuf).
  private static func showAddresses(of name: String, _ host: inout HostSystem) throws(Interruption)
  {
    let view: HostView = try host.view()
    guard let bridge = view.space.device(named: name) else {
      throw host.fail("read of forward table failed: No such device")
    }
    guard view.space.devices[bridge]?.kind == .bridge else {
      throw host.fail("read of forward table failed: Operation not supported")
    }
    host.print("port no\tmac addr\t\tis local?\tageing timer")
    let entries: [ForwardingEntry] = view.forwarding.filter { $0.device == bridge }.map(\.entry)
    for entry in entries.sorted(by: { $0.mac.bits < $1.mac.bits }) {
      guard let index = entry.target.device, let port = view.space.devices[index]?.port else {
        continue
      }
      let age: Int64 = entry.isPermanent ? 0 : view.now.microseconds - entry.updated.microseconds
      let seconds: String = String(age / 1_000_000).leftPadded(to: 4)
      let hundredths: Int64 = age / 10_000 % 100
      let columns: [String] = [
        String(port.number).leftPadded(to: 3), "\(entry.mac)",
        entry.target == .local(index) ? "yes\t" : "no\t",
        "\(seconds).\(hundredths / 10)\(hundredths % 10)",
      ]
      host.print(columns.joined(separator: "\t"))
    }
  }

  private static func show(_ names: [String], _ host: inout HostSystem) throws(Interruption) {
    let space: NetworkNamespace = try host.view().space
    let all: [String] = space.devices.compactMap { $0?.kind == .bridge ? $0?.name : nil }
    for (index, name) in (names.isEmpty ? all.sortedByBytes() : names).enumerated() {
      guard let device = space.device(named: name).flatMap({ space.devices[$0] }) else {
        throw host.fail("bridge \(name) does not exist!")
      }
      guard let bridge = device.bridge else { throw host.fail("device \(name) is not a bridge!") }
      if index == 0 { host.print("bridge name\tbridge id\t\tSTP enabled\tinterfaces") }
      let ports: [String] = bridge.ports.map { space.deviceName($0) }.sortedByBytes()
      let identifier: String = "\(device.mac)".filter { $0 != ":" }
      host.print(
        "\(name)\t\t8000.\(identifier)\tno\t\t" + ports.joined(separator: "\n\t\t\t\t\t\t\t"))
    }
  }
}

extension ForwardingEntry.Target {
  fileprivate var device: DeviceIndex? {
    switch self {
    case .local(let index), .port(let index): index
    case .remote: nil
    }
  }
}
