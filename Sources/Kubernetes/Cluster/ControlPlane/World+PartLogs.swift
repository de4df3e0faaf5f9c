import Servers
import Tree

// The log output of running control plane components.
extension World {
  /// A part writes that it leads from now on, where it runs in a container.
  mutating func logLead(of component: Component) {
    guard let plane = controlPlane,
      let part = plane.parts.first(where: { $0.component == component && $0.isUp })
    else { return }
    let time = Timestamp(microseconds: now.unixMicroseconds).klogText
    let text =
      "I\(time)       1 leaderelection.go:271] successfully acquired lease kube-system/\(component.name)\n"
    log([ServerHost.LogPiece(text: text, isError: true)], at: plane.place(of: part))
  }
}
