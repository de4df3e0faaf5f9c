import Cluster
import Messages
import Snapshots
import Timeline
import Tree

/// `save FILE`: copies a file of the session to the disk.
struct SaveVerb: ConsoleVerb {
  let names = ["save"]
  let summary = Text("copy a file from the session to your disk", "把会话中的文件复制到磁盘")
  let usage = Text(
    "save FILE [NAME]\nCopies a file to your disk, optionally as NAME, and never overwrites an existing file. Until then, files written by >, tee or an editor exist only in the session, so that you can undo them. A file saved under its own name is read from disk afterward.",
    "save 文件 [名称]\n>、tee 和编辑器写的文件只在会话中，因此可以撤销。save 把文件复制到磁盘，可另取名称；不会覆盖磁盘上已有的文件。按原名保存后，会话改从磁盘读取它。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let name = arguments.first, arguments.count <= 2 else {
      return console.usageError(self, Text("save takes a file.", "save 需要一个文件。"))
    }
    guard let text = console.world.writtenText(name) else {
      return .refused(
        Text(
          "\(name) was not written in this session. If it exists, it is already on your disk.",
          "\(name) 不是在本会话中写的：如果有这个文件，它已经在磁盘上。")[console.language], exit: 1)
    }
    let target = arguments.last ?? name
    console.queueWrite(out: target, text.bytes)
    console.running.activity = .saving(Saving(name: name, target: target, text: text))
    return Outcome()
  }
}

/// A `save` in progress. The file is read back after it is written, so that success or failure is a
/// recorded input of the session and a replay needs no disk.
struct Saving: Sendable {
  let name: String
  let target: String
  let text: String

  /// True if the file holds a PEM private key, as is or in Base64 as in a Secret or a kubeconfig.
  var hasPrivateKey: Bool {
    let marker = "PRIVATE KEY-----"
    if text.contains(marker) { return true }
    // Finds runs of Base64 characters: letters, `/` and digits (0x2F...0x39), `+` and newlines.
    let runs = text.utf8.split { byte in
      !(Character(Unicode.Scalar(byte)).isLetter || (0x2F...0x39).contains(byte) || byte == 0x2B
        || byte == 0x0A)
    }
    return runs.contains { run in
      let digits = run.filter { $0 != 0x0A }
      let whole = String(decoding: digits.prefix(digits.count / 4 * 4), as: UTF8.self)
      return String(decoding: Base64.decoded(whole) ?? [], as: UTF8.self).contains(marker)
    }
  }

  static let keyWarning = Text(
    "kubestep: warning: this file contains a private key. Keys made in kubestep are weak by design, and anyone can recover them. Never use one on a real system.\n",
    "kubestep: 警告：该文件含有私钥。kubestep 生成的密钥是刻意简化的弱密钥，任何人都能还原，切勿用于真实系统。\n")
}

extension Console {
  /// Finishes a `save`. `found` is the file as read back from the disk, and `problem` is the error
  /// message if the write failed.
  mutating func finish(_ saving: Saving, found: String?, problem: String) {
    running.activity = .idle
    let name = saving.name
    let target = saving.target
    guard found == saving.text else {
      let text =
        problem == DiskFile.existingFileProblem
        ? Text(
          "\(target) already exists on your disk and was not overwritten. To use another name, type save \(name) NAME.",
          "磁盘上已有 \(target)，不会覆盖。可用 save \(name) 名称 另存。")
        : Text(
          "\(target) cannot be written: \(problem). \(name) stays in the session.",
          "无法写入 \(target)：\(problem)。\(name) 仍保留在会话中。")
      return say(laidOut(.refused(text[language], exit: 1)))
    }
    if let path = world.diskPath(of: name, savedAs: target) {
      saved[path] = DiskFile(path: path, text: saving.text)
      timeline.inject(.saved(path: path))
    }
    say(
      laidOut(
        Outcome(
          out: Text("Copied \(name) to \(target).\n", "已把 \(name) 复制到 \(target)。\n")[language],
          err: saving.hasPrivateKey ? Saving.keyWarning[language] : "")))
  }
}
