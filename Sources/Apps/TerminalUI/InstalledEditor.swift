import AppSupport
import Messages
import Platform

/// An editor on the user's computer.
struct InstalledEditor {
  /// The program's name after resolving symbolic links, such as Debian's `editor`.
  let name: String

  /// Nil if the program is not installed.
  init?(_ program: String) {
    let folders: [Substring] = (CurrentProcess.environment["PATH"] ?? "/usr/bin:/bin")
      .split(separator: ":")
    let paths: [String] = program.contains("/") ? [program] : folders.map { "\($0)/\(program)" }
    guard let path = paths.first(where: FileSystem.isExecutable), let real = Disk.realPath(path)
    else { return nil }
    let file = String(real.split(separator: "/").last ?? "")
    // Debian names its builds vim.basic and vim.tiny, and BusyBox is one file for many programs.
    name = file == "busybox" ? program : String(file.prefix { $0 != "." })
  }

  /// Returns instructions for saving and exiting, or nil for an unknown editor.
  static func keys(of name: String) -> Text? {
    switch name {
    case "vi", "vim", "nvi", "nvim":
      Text(
        "Press i to type. To save and exit, press Esc and type :wq and Enter; :q! exits without saving.",
        "按 i 开始输入。按 Esc 后输入 :wq 并回车，即可保存并退出；:q! 表示不保存退出。")
    case "nano", "pico":
      Text("Press Ctrl-O and Enter to save, and Ctrl-X to exit.", "按 Ctrl-O 再回车保存，按 Ctrl-X 退出。")
    case "emacs":
      Text(
        "Press Ctrl-X Ctrl-S to save, and Ctrl-X Ctrl-C to exit.",
        "按 Ctrl-X Ctrl-S 保存，按 Ctrl-X Ctrl-C 退出。")
    default: nil
    }
  }

  /// The notice that this editor opens in place of a missing one.
  func notice(replacing missing: String) -> Text {
    let keys: Text =
      Self.keys(of: name) ?? Text("Save the file and close it to return here.", "保存文件并关闭编辑器即可返回。")
    return Text(
      "\(missing) is not installed on this computer, so \(name) opens instead. \(keys.english)",
      "这台计算机没有安装 \(missing)，将改用 \(name) 打开。\(keys.chinese)")
  }
}
