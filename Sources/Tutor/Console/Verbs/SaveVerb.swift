import Cluster
import Messages
import Snapshots
import Timeline
import Tree

/// `save FILE|FOLDER`: copies files of the session to the disk.
struct SaveVerb: ConsoleVerb {
  /// As many as a browser session can keep.
  private static let mostFiles: Int = 100

  let names = ["save"]
  let summary = Text("copy a file or folder from the session to your disk", "把会话中的文件或目录复制到磁盘")
  let usage = Text(
    "save FILE|FOLDER [NAME]\nCopies a file, or a folder of up to \(Self.mostFiles) files, to your disk, optionally as NAME. It never overwrites a file or adds to an existing folder. Until then, files written by >, tee or an editor exist only in the session, so that you can undo them. A file saved under its own name is read from disk afterward.",
    "save 文件|目录 [名称]\n>、tee 和编辑器写的文件只在会话中，因此可以撤销。save 把文件或目录（最多 \(Self.mostFiles) 个文件）复制到磁盘，可另取名称；不会覆盖已有的文件，也不会写入已有的目录。按原名保存后，会话改从磁盘读取。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let typed = arguments.first, arguments.count <= 2 else {
      return console.usageError(self, Text("save takes a file or a folder.", "save 需要一个文件或目录。"))
    }
    // The simulated home is the folder on the disk in which kubestep started.
    let name: String = typed.hasPrefix("~/") ? ShellSession.home + typed.dropFirst() : typed
    let target = String((arguments.last ?? typed).trimmingPrefix("~/"))
    let files: [(path: String, text: String)] = console.world.writtenFiles(at: name)
    guard !files.isEmpty else {
      return .refused(
        Text(
          "\(name) was not written in this session. If it exists, it is already on your disk.",
          "\(name) 不是在本会话中写的：如果有这个文件，它已经在磁盘上。")[console.language], exit: 1)
    }
    guard files.count <= Self.mostFiles else {
      let limit: Int = Self.mostFiles
      let text = Text(
        "\(name) has \(files.count) files, and save copies at most \(limit).",
        "\(name) 有 \(files.count) 个文件，save 最多复制 \(limit) 个。")
      return .refused(text[console.language], exit: 1)
    }
    console.begin(Saving(name: name, target: target, files: files))
    return Outcome()
  }
}

/// A `save` in progress. Each file is read back after it is written, so that success or failure is a
/// recorded input of the session and a replay needs no disk.
struct Saving: Sendable {
  let name: String
  let target: String
  /// The files below the folder `name`, by relative path. A single file has one entry with no path.
  let files: [(path: String, text: String)]
  /// The index of the file that is being written.
  var index: Int = 0

  var text: String { files[index].text }
  /// The path on the disk of the file that is being written.
  var request: String { Self.joined(target, files[index].path) }

  static func joined(_ folder: String, _ path: String) -> String {
    path.isEmpty || folder.hasSuffix("/") ? folder + path : folder + "/" + path
  }

  static let keyWarning = Text(
    "kubestep: warning: this file contains a private key. Keys made in kubestep are weak by design, and anyone can recover them. Never use one on a real system.\n",
    "kubestep: 警告：该文件含有私钥。kubestep 生成的密钥是刻意简化的弱密钥，任何人都能还原，切勿用于真实系统。\n")
}

extension String {
  /// True if the text holds a PEM private key, as is or in Base64 as in a Secret or a kubeconfig.
  fileprivate var hasPrivateKey: Bool {
    let marker = "PRIVATE KEY-----"
    if contains(marker) { return true }
    // Finds runs of Base64 characters: letters, `/` and digits (0x2F...0x39), `+` and newlines.
    let runs = utf8.split { byte in
      !(Character(Unicode.Scalar(byte)).isLetter || (0x2F...0x39).contains(byte) || byte == 0x2B
        || byte == 0x0A)
    }
    return runs.contains { run in
      let digits = run.filter { $0 != 0x0A }
      let whole = String(decoding: digits.prefix(digits.count / 4 * 4), as: UTF8.self)
      return String(decoding: Base64.decoded(whole) ?? [], as: UTF8.self).contains(marker)
    }
  }
}

extension Console {
  fileprivate mutating func begin(_ saving: Saving) {
    queueWrite(out: saving.request, saving.text.bytes)
    running.activity = .saving(saving)
  }

  /// Finishes one file of a `save`. `found` is the file as read back from the disk, and `problem` is
  /// the error message if the write failed.
  mutating func finish(_ saving: Saving, found: String?, problem: String) {
    running.activity = .idle
    let name: String = saving.name
    let target: String = saving.target
    guard found == saving.text else {
      let text: Text =
        problem == DiskFile.existingFileProblem
        ? Text(
          "\(target) already exists on your disk and was not overwritten. To use another name, type save \(name) NAME.",
          "磁盘上已有 \(target)，不会覆盖。可用 save \(name) 名称 另存。")
        : Text(
          "\(saving.request) cannot be written: \(problem). \(name) stays in the session.",
          "无法写入 \(saving.request)：\(problem)。\(name) 仍保留在会话中。")
      return say(laidOut(.refused(text[language], exit: 1)))
    }
    var next: Saving = saving
    next.index += 1
    guard next.index == saving.files.count else { return begin(next) }
    for file in saving.files {
      let copy: String = Saving.joined(target, file.path)
      guard let path = world.diskPath(of: Saving.joined(name, file.path), savedAs: copy) else {
        continue
      }
      saved[path] = DiskFile(path: path, text: file.text)
      timeline.inject(.saved(path: path))
    }
    let listing: [String] = saving.files.filter { !$0.path.isEmpty }.map { "  \($0.path)\n" }
    let report = Text("Copied \(name) to \(target).\n", "已把 \(name) 复制到 \(target)。\n")
    let hasKey: Bool = saving.files.contains { $0.text.hasPrivateKey }
    say(
      laidOut(
        Outcome(
          out: report[language] + listing.joined(), err: hasKey ? Saving.keyWarning[language] : ""))
    )
  }
}
