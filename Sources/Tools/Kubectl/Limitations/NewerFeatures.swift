import Cluster
import Flags
import Messages
import Resources

/// The parts of releases after 1.32 that are not simulated. They get a note only in a release that
/// has them. A lookup in a `LimitationTable` returns nil for an unlisted key, and `system.report`
/// ignores nil, so callers can pass any flag, kind or field.
enum NewerFeatures {
  private static let kindChanges: [(change: ReleaseChange, group: String, kinds: [String])] = [
    (.serviceCIDRs, "networking.k8s.io", ["ServiceCIDR", "IPAddress"]),
    (
      .resourceClaims, "resource.k8s.io",
      ["DeviceClass", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice"]
    ),
    (.volumeAttributesClasses, "storage.k8s.io", ["VolumeAttributesClass"]),
    (
      .mutatingAdmissionPolicies, "admissionregistration.k8s.io",
      ["MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding"]
    ),
  ]
  fileprivate static let fieldChanges: [(change: ReleaseChange, field: String, owners: [String])] =
    [
      (.stopSignalField, "stopSignal", ["Lifecycle", "ContainerStatus"]),
      (.autoscalerToleranceField, "tolerance", ["HPAScalingRules"]),
    ]

  /// Reports the newer flags on the command line that have no effect.
  static func check(_ flags: ParsedFlags, _ release: Release, _ system: inout System) {
    for name in flags.order { system.report(commands["--" + name]) }
    if release.has(.severalWaitConditions), flags.given["for", default: []].count > 1 {
      system.report(commands["wait with several --for flags"])
    }
  }

  /// Reports an unknown kind or resource name as not simulated if the server's release has it.
  static func report(kind word: String, _ system: inout System) {
    let release: Release = system.serverRelease()
    let name: String = word.prefix { $0 != "." }.lowercased()
    for kind in kindChanges.filter({ release.has($0.change) }).flatMap(\.kinds) {
      let singular: String = kind.lowercased()
      if [singular, singular + "s", singular + "es", singular.dropLast() + "ies"].contains(name) {
        system.report(api[kind])
      }
    }
  }

  /// Reports that discovery leaves out kinds of the server's release, in one API group or in any.
  static func reportDiscovery(of group: String?, _ system: inout System) {
    let release: Release = system.serverRelease()
    if kindChanges.contains(where: { release.has($0.change) && $0.group == group ?? $0.group }) {
      system.report(api["newer kinds in API discovery"])
    }
  }

  /// Reports unknown fields, given by their paths, if the server's release has them.
  static func report(fields paths: [String], _ system: inout System) {
    let names: [Substring] = paths.compactMap { $0.split(whereSeparator: "./".contains).last }
    for (change, field, _) in fieldChanges
    where names.contains(field[...]) && system.serverRelease().has(change) {
      system.report(api[field])
      // The command continues with its other objects, but this is the cause of its failure.
      system.explain(api[field].map { Reason(.command, .limitation, $0.explanation) })
    }
  }

  static let commands = LimitationTable("kubectl features of releases after 1.32", in: .kubectl)

  static let api = LimitationTable(
    "Kinds and fields of releases after 1.32",
    [
      LimitationTable.Row(
        kindChanges.flatMap(\.kinds),
        real: Text("A real API server of this release serves this kind.", "该版本的真实 API 服务器提供这种资源。"),
        instead: Text("Use a real cluster to try it.", "请在真实集群中尝试。")),
      LimitationTable.Row(
        ["newer kinds in API discovery"],
        real: Text(
          "A real API server also lists the kinds that were added after 1.32, such as ServiceCIDR.",
          "真实的 API 服务器还会列出 1.32 之后新增的资源类型，例如 ServiceCIDR。"),
        instead: Text("Use a real cluster for the full list.", "要查看完整列表，请使用真实集群。")),
      LimitationTable.Row(
        fieldChanges.map(\.field),
        real: Text("A real API server of this release knows this field.", "该版本的真实 API 服务器能识别这个字段。"),
        instead: Text("Remove the field to run the manifest here.", "要在这里运行该清单，请删除这个字段。")),
    ])
}

extension Structure {
  /// True for a field that a newer release has, and that the schema leaves out.
  package func hasUnsimulatedField(_ name: String) -> Bool {
    NewerFeatures.fieldChanges.contains { $0.field == name && $0.owners.contains(self.name) }
  }
}
