import Flags
import Getopt
import Messages

/// The commands and flags of etcdctl and etcdutl 3.5 that are not simulated.
package enum EtcdLimitations {
  package static let tables: [LimitationTable] = [commands, databases, values, prompts, flags]

  /// The note for a real subcommand that is not simulated, if `words` start with one.
  static func command(_ words: [String], of program: String) -> Limitation? {
    commands.command([program] + words, depth: 3)
  }

  private static let available = Text(
    "Run etcdctl --help for the commands that work here.", "运行 etcdctl --help 查看这里可用的命令。")

  private static let commands = LimitationTable(
    "etcd commands", in: .controlPlane,
    adding: FlagTables.clients["commands of etcd"].rows(instead: available))

  static let databases = LimitationTable("etcd files", in: .controlPlane)

  static let values = LimitationTable("etcd values", in: .controlPlane)

  static let prompts = LimitationTable("etcdctl prompts", in: .controlPlane)

  static let flags = LimitationTable(
    "etcdctl flags", prefix: Text("etcdctl ", "etcdctl "),
    FlagTables.clients["etcdctl"].rows(
      instead: Text("Here the command runs as if you had omitted it.", "这里会按未指定该选项的方式执行。")))
}
