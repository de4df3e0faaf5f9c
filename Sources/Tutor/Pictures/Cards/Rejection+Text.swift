import Cluster
import Messages

extension Rejection {
  /// The scheduler's message in English, and a summary of it in Chinese.
  var text: Text {
    let english: String = reasons.joined(separator: ", ")
    let resources: String = reasons.compactMap { $0.split(separator: " ").last }.joined(
      separator: "、")
    let chinese: String =
      switch plugin {
      case "NodeResourcesFit": resources + " 余量不足"
      case "TaintToleration": "有未被容忍的污点"
      case "NodeUnschedulable": "节点不可调度"
      case "NodeAffinity": "不符合节点亲和性或 nodeSelector"
      case "NodeName": "不是指定的节点"
      case "NodePorts": "宿主机端口被占用"
      case "InterPodAffinity": "不符合 Pod 间的亲和性或反亲和性"
      case "PodTopologySpread": "不符合拓扑分布约束"
      case "VolumeBinding", "VolumeZone", "VolumeRestrictions": "卷在此节点不可用"
      case "NodeVolumeLimits": "卷的数量已达上限"
      default: english
      }
    return Text(english, chinese)
  }
}
