import AppSupport
import Assignments
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Messages
import Platform
import Submissions
import Tree

/// The zip that Gradescope builds an autograder from: this program, its libraries and the course.
package struct GradescopePackage {
  private typealias Entry = (name: String, path: String)

  private static let sizeLimit: Int = 512 << 20

  package let assignment: String
  package let roster: String?
  package let classRoster: String?
  /// The name of the time zone in which the assignment is read.
  package let zone: String?
  package let loaded: LoadedCourse
  package let settings: GradescopeSettings

  package init(
    assignment: String, roster: String?, classRoster: String?, zone: String?,
    loaded: LoadedCourse, settings: GradescopeSettings
  ) {
    self.assignment = assignment
    self.roster = roster
    self.classRoster = classRoster
    self.zone = zone
    self.loaded = loaded
    self.settings = settings
  }

  package func write(to path: String) throws {
    #if !arch(x86_64)
      throw ExitError(
        Text(
          "Gradescope runs only x86-64 programs, and this kubestep is built for another processor; run autograder with an x86-64 build",
          "Gradescope 只能运行 x86-64 程序，而当前的 kubestep 是为其他处理器编译的；请用 x86-64 版本运行 autograder"))
    #else
      try writeZip(to: path)
    #endif
  }

  private func writeZip(to path: String) throws {
    let temporary: String = path + ".\(CurrentProcess.id).new"
    let files: [Entry] = try programFiles() + courseFiles() + zoneFiles
    _ = try Disk.at(path) { try FileDescriptor.open(temporary, [.writeOnly, .create]) }
    defer { FileSystem.removeFile(temporary) }
    let failure = ExitError(
      path: path, Text("cannot write the zip; is the disk full?", "无法写入 zip 文件；请检查磁盘是否已满"))
    guard let zip = ZipWriter(path: temporary) else { throw failure }
    for (name, bytes) in generatedFiles {
      guard zip.add(name, bytes, isExecutable: bytes.starts(with: "#!".utf8)) else { throw failure }
    }
    var size: Int = 0
    for (name, source) in files {
      let bytes: [UInt8] = TextFile.converted(
        try Disk.bytes(source, limit: Self.sizeLimit), at: name, declared: .declared)
      size += bytes.count
      guard size <= Self.sizeLimit else {
        throw ExitError(path: source, Text("the package would exceed 512 MiB", "评分包将超过 512 MiB"))
      }
      let isProgram: Bool = name.hasPrefix("bin/") || name.hasPrefix("lib/")
      guard zip.add(name, bytes, isExecutable: isProgram) else { throw failure }
    }
    guard zip.close() else { throw failure }
    try Disk.at(path) { try FileSystem.rename(temporary, to: path) }
  }

  /// The course's path in the package. It keeps the name of a scenario's folder or zip, because
  /// that is the scenario's ID.
  private var courseName: String {
    let root: String = loaded.files.root
    if let zip = CourseDisk.zipPath(of: root) {
      return Self.name(ofZip: zip) + root.dropFirst(zip.count)
    }
    return loaded.files.scenarios["."] == nil ? "course" : "course/" + CourseDisk.name(of: root)
  }

  private static func name(ofZip path: String) -> String {
    "course/" + (path.split(separator: "/").last ?? "")
  }

  private var generatedFiles: [(String, [UInt8])] {
    var settings: GradescopeSettings = settings
    if !loaded.isBuiltIn {
      let lesson: String? = loaded.course.items.first { $0.id == loaded.namedLesson }?.folder
      settings.lessons = courseName + "/" + (lesson ?? ".")
    }
    let texts: [(String, String)] =
      ["setup.sh", "run_autograder"].map { ($0, EmbeddedFiles.text("gradescope/" + $0) ?? "") }
      + [("assignment.yaml", assignment), (GradescopeSettings.fileName, settings.tree.json())]
    let optional: [(String, String?)] = [
      ("roster.csv", roster), (ClassRoster.fileName, classRoster), (ClassTimeZone.fileName, zone),
    ]
    return (texts + optional.compactMap { name, text in text.map { (name, $0) } }).map {
      ($0, Array($1.utf8))
    }
  }

  /// The class's time zone file, because Gradescope's image may have no tz database.
  private var zoneFiles: [Entry] {
    guard let zone, let path = SystemTimeZone.file(of: zone) else { return [] }
    return [("share/zoneinfo/" + zone, path)]
  }

  /// The binary, and the libraries and the loader that it uses on this machine.
  private func programFiles() throws -> [Entry] {
    var environment: [String: String] = CurrentProcess.environment
    environment["LD_TRACE_LOADED_OBJECTS"] = "1"
    let listing: [UInt8] = try Disk.at(Disk.binaryPath) {
      var pipe: (read: FileDescriptor, write: FileDescriptor?) = try FileDescriptor.pipe()
      let process = try Subprocess(
        CurrentProcess.executable, arguments: ["kubestep"], environment: environment,
        input: .standardInput, output: pipe.write.take() ?? .standardOutput)
      defer { _ = process.wait() }
      return try pipe.read.readAll()
    }
    // The loader prints "libz.so.1 => /lib/libz.so.1 (0x…)", and its own path without a name.
    let libraries: [Entry] = String(decoding: listing, as: UTF8.self).split(separator: "\n")
      .compactMap { line in
        guard let start = line.firstIndex(of: "/"), let end = line.lastIndex(of: "("), start < end
        else { return nil }
        let path: String = line[start..<end].trimmed
        return ("lib/" + path.reversed().prefix { $0 != "/" }.reversed(), path)
      }
    return [("bin/kubestep", CurrentProcess.executable)] + libraries
  }

  /// The built-in course and its sample transcripts, laid out as in an installation, and the
  /// teacher's course.
  private func courseFiles() -> [Entry] {
    let builtIn: String? = loaded.isBuiltIn ? loaded.files.root : CourseFolder.builtInPath
    let samples: [Entry] = Self.files(
      in: PublishedSamples.folder, as: "share/kubestep/transcripts")
    // Leave out any submissions and rosters that are stored beside a lesson.
    let teacherFiles: [Entry] = Self.files(
      in: loaded.isBuiltIn ? nil : loaded.files.root, as: courseName
    )
    .filter { entry in ![".cast", ".zip", ".csv"].contains(where: entry.name.hasSuffix) }
    let zip: [Entry] =
      CourseDisk.zipPath(of: loaded.files.root).map { [(Self.name(ofZip: $0), $0)] } ?? []
    return Self.files(in: builtIn, as: "share/kubestep/lessons") + zip
      + samples.filter { $0.name.hasSuffix(PublishedSamples.name(ofLesson: "")) } + teacherFiles
  }

  /// The regular files below a folder, without hidden folders and links to folders.
  private static func files(in folder: String?, as name: String) -> [Entry] {
    guard let folder else { return [] }
    return (Disk.list(folder) ?? []).flatMap { child -> [Entry] in
      let entry: Entry = (name + "/" + child, folder + "/" + child)
      if (try? FileStatus(of: entry.path, followingLinks: false))?.isDirectory == true {
        return child.hasPrefix(".") ? [] : files(in: entry.path, as: entry.name)
      }
      return Disk.isRegularFile(entry.path) && Disk.isInside(folder, child) ? [entry] : []
    }
  }
}
