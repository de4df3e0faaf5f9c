import Cluster
import Manifest
import Resources
import Tree

import enum Machines.Laboratory
import struct Wire.CIDR
import struct Wire.IPv4Address

/// An error in a world file, with its location.
package struct WorldFileError: Error, Hashable, Sendable {
  package let line: Int?
  /// The field, such as `machines[2].cpu`.
  package var path: String = ""
  package let problem: String
  package var message: String { (line.map { "line \($0): " } ?? "") + problem }
}

extension WorldSetup {
  private static let sections = [
    "format", "name", "seed", "cluster", "clock", "network", "machines", "docker", "objects",
    "kubernetes",
  ]
  fileprivate static let machineFields = [
    "name", "cpu", "memory", "pods", "storage", "address", "labels", "annotations", "taints",
    "images", "staticPods",
  ]
  /// The largest cluster that Kubernetes supports.
  private static let nodeLimit = 5_000

  package init(_ root: Value) throws(WorldFileError) { try self.init(root, WorldFileReader(nil)) }

  init(_ root: Value, _ reader: WorldFileReader) throws(WorldFileError) {
    self.init()
    try reader.check(root, at: "", fields: Self.sections)
    if let format = root["format"]?.int, format != 1 {
      throw reader.error(
        "format",
        "unsupported format \(format); this version of kubestep reads format 1")
    }
    if let found = root["name"] { name = try reader.string(found, "name") }
    if let found = root["seed"] { seed = UInt64(bitPattern: try reader.int(found, "seed")) }
    let requestedRelease: Release = try reader.release(root["kubernetes"], "kubernetes")
    if let cluster = root["cluster"] {
      try reader.check(
        cluster, at: "cluster",
        fields: ["podCIDR", "serviceCIDR", "controlPlane", "etcdMembers", "cloud", "hostedDNS"])
      for (field, property) in [("cloud", \Self.hasCloud), ("hostedDNS", \Self.hostedDNS)] {
        guard let flag = (cluster[field] ?? false).bool else {
          throw reader.error("cluster.\(field)", "cluster.\(field) must be true or false")
        }
        self[keyPath: property] = flag
      }
      if let found = cluster["controlPlane"] {
        controlPlane = try reader.string(found, "cluster.controlPlane")
      }
      if let found = cluster["etcdMembers"] {
        storeMembers = Int(try reader.int(found, "cluster.etcdMembers"))
        guard [1, 3, 5, 7].contains(storeMembers) else {
          throw reader.error("cluster.etcdMembers", "cluster.etcdMembers must be 1, 3, 5 or 7")
        }
      }
      if let found = cluster["podCIDR"] { podRange = try reader.range(found, "cluster.podCIDR") }
      if let found = cluster["serviceCIDR"] {
        serviceRange = try reader.range(found, "cluster.serviceCIDR")
      }
    }
    if let clock = root["clock"] {
      try reader.check(clock, at: "clock", fields: ["age"])
      if let found = clock["age"] {
        age = try reader.int(found, "clock.age")
        guard (0...3_600).contains(age) else {
          throw reader.error("clock.age", "clock.age must be between 0 and 3600 seconds")
        }
      }
    }
    // A laboratory is a fixed set of machines without a cluster, so the remaining sections do not
    // apply.
    if let network = root["network"] {
      try reader.check(network, at: "network", fields: ["laboratory"])
      let text = try reader.string(network["laboratory"] ?? "", "network.laboratory")
      guard let kind = Laboratory(rawValue: text) else {
        throw reader.error(
          "network.laboratory", "network.laboratory must be udp, vxlan, host-gw or bare")
      }
      laboratory = kind
      age = 0
      return
    }
    try readMachines(root["machines"] ?? [], reader)
    if let found = root["docker"] {
      let names = found.array?.compactMap(\.string) ?? []
      guard !names.isEmpty, names.count == found.array?.count, names.count <= 100,
        !names.contains(where: { name in nodes.contains { $0.name == name } })
      else {
        throw reader.error(
          "docker", "docker must list 1 to 100 host names that differ from the node names")
      }
      dockerHosts = names
    }
    guard case .array(let found) = root["objects"] ?? [] else {
      throw reader.error("objects", "objects must be a list of manifests")
    }
    objects = found
    use(requestedRelease)
    try checkPodRange(reader)
    guard controlPlane.isEmpty || nodes.contains(where: { $0.name == controlPlane }) else {
      throw reader.error(
        "cluster.controlPlane", "cluster.controlPlane must name one of the machines")
    }
  }

  /// Checks that the pod CIDR has a /24 for each node.
  private func checkPodRange(_ reader: WorldFileReader) throws(WorldFileError) {
    let bits = podRange.split(separator: "/").last.flatMap { Int($0) } ?? 16
    let room = 1 << (24 - bits)
    guard nodes.count > room else { return }
    throw reader.error(
      "cluster.podCIDR",
      "cluster.podCIDR \(podRange) has room for \(room) nodes, but the world has \(nodes.count); use a larger range, such as 10.128.0.0/9"
    )
  }

  private mutating func readMachines(_ tree: Value, _ reader: WorldFileReader)
    throws(WorldFileError)
  {
    guard case .array(let machines) = tree, !machines.isEmpty else {
      throw reader.error("machines", "machines must list at least one machine")
    }
    guard machines.count <= Self.nodeLimit else {
      throw reader.error("machines", "a world can have at most \(Self.nodeLimit) machines")
    }
    for (index, machine) in machines.enumerated() {
      let place = "machines[\(index)]"
      try reader.check(machine, at: place, fields: Self.machineFields)
      guard let name = machine["name"]?.string, NameRules.dns1123Subdomain(name).isEmpty else {
        throw reader.error(
          place + ".name", "a machine needs a name of lowercase letters, digits and hyphens")
      }
      if nodes.contains(where: { $0.name == name }) {
        throw reader.error(place + ".name", "duplicate machine name \(name)")
      }
      var node = NodeSetup(name)
      try node.update(with: machine, at: place, reader)
      nodes.append(node)
    }
  }
}

extension WorldSetup.NodeSetup {
  /// Applies a machine's fields, except its name. New labels are merged with the existing ones.
  /// - Parameter place: the machine's path in the file, for error messages.
  package mutating func update(with machine: Value, at place: String) throws(WorldFileError) {
    try WorldFileReader(nil).check(machine, at: place, fields: WorldSetup.machineFields)
    let existing: StringMap = labels
    try update(with: machine, at: place, WorldFileReader(nil))
    for key in existing.keys where labels[key] == nil { labels[key] = existing[key] }
  }

  fileprivate mutating func update(with machine: Value, at place: String, _ reader: WorldFileReader)
    throws(WorldFileError)
  {
    for (field, path) in [
      ("cpu", \Self.cpu), ("memory", \Self.memory), ("pods", \Self.pods),
      ("storage", \Self.storage),
    ] {
      if let found = machine[field] {
        self[keyPath: path] = try reader.quantity(found, place + "." + field)
      }
    }
    if let found = machine["address"] {
      self.address = try reader.string(found, place + ".address")
      guard IPv4Address(parsing: self.address, as: .strict) != nil else {
        throw reader.error(
          place + ".address", "\(place).address must be an IPv4 address such as 192.168.49.2")
      }
    }
    if let found = machine["labels"] { self.labels = try reader.decode(found, place + ".labels") }
    if let found = machine["annotations"] {
      self.annotations = try reader.decode(found, place + ".annotations")
    }
    if let found = machine["staticPods"] {
      guard case .array(let pods) = found else {
        throw reader.error(place + ".staticPods", "staticPods must be a list of Pod manifests")
      }
      self.staticPods = pods
    }
    if let found = machine["taints"] { self.taints = try reader.decode(found, place + ".taints") }
    if let found = machine["images"] {
      let images: [String] = try reader.decode(found, place + ".images")
      self.images = images
    }
  }
}

/// Reads typed fields from a world file. Errors include a line number if the document is known.
struct WorldFileReader {
  private let document: ManifestDocument?

  init(_ document: ManifestDocument?) { self.document = document }

  func error(_ path: String, _ problem: String) -> WorldFileError {
    WorldFileError(line: document?.position(of: path)?.line, path: path, problem: problem)
  }

  /// Throws unless `tree` is a mapping whose keys are all in `fields`.
  func check(_ tree: Value, at path: String, fields: [String]) throws(WorldFileError) {
    guard case .object(let members) = tree else {
      throw error(
        path,
        "\(path.isEmpty ? "the file" : path) must be a mapping with these fields: \(fields.joined(separator: ", "))"
      )
    }
    for name in members.names where !fields.contains(name) {
      let place = path.isEmpty ? name : path + "." + name
      throw error(place, "unknown field \(name); expected one of \(fields.joined(separator: ", "))")
    }
  }

  func string(_ tree: Value, _ path: String) throws(WorldFileError) -> String {
    guard let text = tree.string else { throw error(path, "\(path) must be a string") }
    return text
  }

  func int(_ tree: Value, _ path: String) throws(WorldFileError) -> Int64 {
    guard let number = tree.int else { throw error(path, "\(path) must be an integer") }
    return number
  }

  func release(_ tree: Value?, _ path: String) throws(WorldFileError) -> Release {
    guard let tree else { return .defaultRelease }
    guard let release = Release(named: tree.string ?? tree.json()) else {
      throw error(path, "\(path) must be one of \(Release.supportedNames)")
    }
    return release
  }

  func range(_ tree: Value, _ path: String) throws(WorldFileError) -> String {
    let text = try string(tree, path)
    guard let range = CIDR(parsing: text, as: .strict), (4...24).contains(range.length)
    else { throw error(path, "\(path) must be a CIDR from /4 to /24, such as 10.244.0.0/16") }
    return text
  }

  func quantity(_ tree: Value, _ path: String) throws(WorldFileError) -> String {
    let text = tree.string ?? tree.int.map(String.init) ?? ""
    guard let quantity = try? Quantity(parsing: text), !quantity.isNegative else {
      throw error(path, "\(path) must be a quantity such as 4, 500m or 8Gi")
    }
    return text
  }

  func decode<T: Coded>(_ tree: Value, _ path: String) throws(WorldFileError) -> T {
    do throws(DecodingFailure) { return try T(tree: tree) } catch {
      throw self.error(path, "\(path): \(error.message)")
    }
  }
}
