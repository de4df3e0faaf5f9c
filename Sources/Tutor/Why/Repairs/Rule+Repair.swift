import Cluster
import Messages
import Narration

extension Reason.Rule {
  /// Returns a sentence saying that this problem is fixed. `thing` is the subject's display name.
  func repair(of thing: String) -> Text {
    switch self {
    case .missing(.image(let image), _):
      return Text("\(thing) no longer waits for the image \(image)", "\(thing) 不再等待镜像 \(image)")
    case .missing(.variable(let name), _):
      return Text("\(thing) no longer fails without \(name)", "\(thing) 不再因缺少 \(name) 而失败")
    case .stale, .overridden, .unused:
      return Text("The change has taken effect in \(thing)", "修改已在 \(thing) 中生效")
    case .unavailable(.program(let name)): return Text("\(name) works again", "\(name) 已恢复工作")
    case .mismatch(let setting, _, _):
      return Text(
        "\(thing) no longer has a mismatch in \(setting.title.english)",
        "\(thing) 的不匹配问题（\(setting.title.chinese)）已消除")
    case .missing(let setting, _): return Self.repair(of: setting, in: thing)
    default: return Self.repair(of: setting ?? .command, in: thing)
    }
  }

  private static func repair(of setting: Setting, in thing: String) -> Text {
    Text(
      "\(thing) no longer has a problem with \(setting.title.english)",
      "\(thing) 的问题（\(setting.title.chinese)）已解决")
  }
}

extension Setting {
  fileprivate var title: Text {
    switch self {
    case .object(let kind, let name): Text(name: kind + " " + name)
    case .field(let name), .selector(let name), .flag(let name), .variable(let name),
      .value(let name), .file(let name), .directive(let name, _), .resource(let name),
      .address(let name), .program(let name):
      Text(name: name)
    case .mount(let path): Text("the mount at \(path)", "\(path) 处的挂载")
    case .image(let name): Text("the image \(name)", "镜像 \(name)")
    case .port(let number): Text("port \(number)", "端口 \(number)")
    case .permission(let action): Text("permission to \(action)", "\(action) 权限")
    case .command: Text("its command", "命令")
    case .network: Text("the network", "网络")
    }
  }
}
