import Controllers
import Getopt
import Messages

/// The limitation notes about node features that are not simulated.
package enum KubeletLimitations {
  package static let tables: [LimitationTable] = [
    volumes, storageDrivers, runtime, fields, flags, reboot,
  ]

  package static let reboot = LimitationTable("Reboots", in: .nodes)

  private static let otherStorage = Text("$otherStorage", in: .nodes)

  static let volumes = LimitationTable(
    "Volume types", prefix: Text("the volume type ", "卷类型 "),
    [
      .init(
        ["nfs", "iscsi", "fc", "flexVolume"],
        real: Text(
          "A real node mounts it if the storage server is reachable and the client tools are installed. There is no such server here, so the mount fails.",
          "真实节点在存储服务器可达、客户端工具已安装时可以挂载。这里没有这类服务器，所以挂载会失败。"),
        instead: otherStorage),
      .init(
        InTreeVolume.all.map(\.field),
        real: Text(
          "A real cluster attaches an existing disk through the provider's CSI driver. No such disk exists here, so the pod does not start.",
          "真实集群通过云厂商的 CSI 驱动挂接已有的磁盘。这里没有这样的磁盘，所以 Pod 无法启动。"),
        instead: otherStorage),
      .init(
        ["gitRepo"],
        real: Text(
          "A real kubelet clones the repository if the node has git.",
          "节点上装有 git 时，真实的 kubelet 会克隆该仓库。"),
        instead: Text(
          "This type is deprecated. Fill an emptyDir from an init container.",
          "该类型已弃用，可以用 Init 容器把内容写入 emptyDir。")),
    ])

  static let storageDrivers = LimitationTable("Storage drivers", in: .nodes)

  static func storageDriver(_ name: String) -> Limitation? {
    storageDrivers["CSI drivers and external provisioners", shownAs: name]
  }

  package static let runtime = LimitationTable("Container runtime on nodes", in: .nodes)

  package static let fields: LimitationTable = settings(
    "Kubelet configuration fields", Text("the kubelet setting ", "kubelet 配置项 ")
  ) { $0.hasPrefix("-") ? nil : $0 }

  package static let flags: LimitationTable = settings(
    "Kubelet flags", Text("the kubelet flag --", "kubelet 参数 --")
  ) { $0.hasPrefix("-") ? String($0.dropFirst(2)) : nil }

  private static func settings(_ title: String, _ prefix: Text, naming: (String) -> String?)
    -> LimitationTable
  {
    let keys = KubeletSettings.fields.map(\.key)
    let instead = Text(
      "These settings work here: \(keys.joined(separator: ", ")).",
      "这里生效的配置项有：\(keys.joined(separator: "、"))。")
    return LimitationTable(
      title, prefix: prefix,
      FlagTables.controlPlane["kubelet"].rows(instead: instead, naming: naming))
  }
}
