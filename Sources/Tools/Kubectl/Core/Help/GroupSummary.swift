import Resources

/// Words that lead to commands and are none themselves, and the order in which `kubectl` alone lists everything.
enum GroupSummary {
  static func text(of path: [String]) -> Text {
    switch path.joined(separator: " ") {
    case "auth": Text("Inspect authorization.", "检查授权。")
    case "certificate": Text("Modify certificate resources.", "处理证书签名请求。")
    case "config": Text("Modify kubeconfig files.", "修改 kubeconfig 文件。")
    case "create secret":
      Text("Create a secret using a specified subcommand.", "用子命令创建 Secret。")
    case "create service":
      Text("Create a service using a specified subcommand.", "用子命令创建 Service。")
    case "plugin":
      Text("Provides utilities for interacting with plugins.", "管理插件。")
    case "rollout": Text("Manage the rollout of a resource.", "管理资源的发布。")
    case "set": Text("Set specific features on objects.", "设置对象的特定字段。")
    case "top": Text("Display resource (CPU/memory) usage.", "显示资源（CPU/内存）用量。")
    default: .none
    }
  }

  static let overview: [(title: Text, words: [String])] = [
    (Text("Basic Commands (Beginner):", "基本命令（初级）："), ["create", "expose", "run", "set"]),
    (Text("Basic Commands (Intermediate):", "基本命令（中级）："), ["explain", "get", "edit", "delete"]),
    (Text("Deploy Commands:", "部署命令："), ["rollout", "scale", "autoscale"]),
    (
      Text("Cluster Management Commands:", "集群管理命令："),
      ["certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint"]
    ),
    (
      Text("Troubleshooting and Debugging Commands:", "排查与调试命令："),
      [
        "describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth", "debug",
        "events",
      ]
    ),
    (
      Text("Advanced Commands:", "高级命令："),
      ["diff", "apply", "patch", "replace", "wait", "kustomize"]
    ),
    (Text("Settings Commands:", "设置命令："), ["label", "annotate", "completion"]),
    (Text("Subcommands provided by plugins:", "插件提供的子命令："), []),
    (
      Text("Other Commands:", "其他命令："),
      ["api-resources", "api-versions", "config", "plugin", "version"]
    ),
  ]
}
