import Files
import Foundation
import Servers

/// A file of `Recordings`: files, requests and what a real server answered.
struct Recording {
  struct Part {
    let title: String
    let text: String
  }

  let name: String
  let parts: [Part]

  static func all(in folder: String) -> [Recording] {
    let root = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "Recordings/" + folder)
    let names = (try? FileManager.default.contentsOfDirectory(atPath: root.path())) ?? []
    return names.sorted().filter { $0.hasSuffix(".txt") }.map { name in
      let text = (try? String(contentsOf: root.appending(path: name), encoding: .utf8)) ?? ""
      let sections = ("\n" + text.dropLast()).components(separatedBy: "\n=== ").dropFirst()
      return Recording(
        name: name,
        parts: sections.map { section in
          let end = section.firstIndex(of: "\n") ?? section.endIndex
          return Part(
            title: String(section[..<end]),
            text: String(section[end...].dropFirst()) + "\n")
        })
    }
  }
}

/// The files of a recording, all changed at one moment, as a server without root's rights sees them.
struct RecordedFiles {
  private var tree = FileTree()
  static let moment: Int64 = 1_767_323_045

  mutating func write(_ path: String, _ text: String, isReadable: Bool = true) {
    var folder = FilePath.split(path).folder
    while !folder.isEmpty {
      tree[folder] = .node(FileNode(.folder, changed: Self.moment))
      folder = FilePath.split(folder).folder
    }
    let mode: UInt16 = isReadable ? 0o644 : 0
    tree[path] = .node(FileNode(.text(text), mode: mode, changed: Self.moment))
  }

  var files: ProgramFiles {
    var root = Mount("/", source: "overlay", type: "overlay")
    root.layers = [tree]
    let user = FileUser(user: 33, group: 33)
    return ProgramFiles(FileView([root]), Disks(), user: user, time: Self.moment)
  }
}
