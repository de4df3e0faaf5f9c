import CourseFormat
import Messages
import Timeline
import Tree

/// Translates a Killercoda or Katacoda scenario into a generated `lesson.yaml` (`definition`) and
/// `en.md` (`text`), which the usual lesson decoder then reads.
package struct ScenarioLesson {
  static let worldFile: String = "kubestep.yaml"
  private static let mostAssets: Int = 1_000
  private static let assetBytes: Int = 32 << 20
  private static let scriptBytes: Int = 256 << 10

  package private(set) var definition: String = ""
  package private(set) var text: String = ""
  /// The setup scripts and assets that `index.json` names and the folder lacks.
  fileprivate private(set) var missingSetupFiles: [String] = []

  private let files: LessonFiles
  private let index: ScenarioIndex
  private var notices: [Text] = []

  /// - Parameter files: the scenario's own folder.
  package init(id: String, _ files: LessonFiles) throws(LessonProblem) {
    self.files = files
    index = try ScenarioIndex(in: files)
    let machines = ScenarioMachines(image: index.image, isKatacoda: index.isKatacoda)
    notices = machines.notices
    var world: Value = machines.world
    world["files"] = .array(machines.files + (try assets()))
    for (field, entry) in try additions() { world[field] = entry.value }
    text = "# \(index.title ?? id)\n"
    var steps: [Value] = []
    for page in index.pages { steps.append(try step(page)) }
    var lesson: Value = [
      "format": 1, "id": .string(id), "version": 1, "title": .string(index.title ?? id),
      "minutes": .int(Int64(index.minutes)), "world": world, "steps": .array(steps),
      "unusedFiles": "*",
      "unsimulated": .array(
        notices.map { ["en": .string($0.english), "zh-Hans": .string($0.chinese)] }),
    ]
    lesson["summary"] = index.summary.map(Value.string)
    if !machines.hasCluster { lesson["scene"] = "docker" }
    definition = lesson.json(escapingHTML: false)
  }

  /// The fields of the world file that a teacher can put beside `index.json`.
  private func additions() throws(LessonProblem) -> [(name: String, entry: Entry)] {
    guard files.has(Self.worldFile) else { return [] }
    return try DataFile(Self.worldFile, in: files).root.only("images", "urls").members
  }

  private mutating func notice(_ english: String, _ chinese: String) {
    let text = Text(english.withoutControlCharacters, chinese.withoutControlCharacters)
    if !notices.contains(text) { notices.append(text) }
  }

  private mutating func noticeMissing(_ path: String) {
    notice(
      "\(path), which index.json names but the scenario's folder lacks.",
      "\(path)：index.json 引用了它，但场景目录中没有。")
  }

  /// Reads one of the scenario's files, and adds a notice for each unsimulated platform feature in
  /// it.
  private mutating func read(_ path: String?) -> String? {
    guard let path else { return nil }
    guard let text = files.contents(path) else {
      noticeMissing(path)
      return nil
    }
    if ["{{TRAFFIC_", "[[HOST_SUBDOMAIN]]", "/etc/killercoda/host"].contains(where: {
      text.contains($0)
    }) {
      notice(
        "links to the machine's ports. Use `curl localhost:PORT` instead.",
        "指向机器端口的链接。请改用 `curl localhost:端口`。")
    }
    if ["172.30.1.2", "172.30.2.2", "_IP]]"].contains(where: { text.contains($0) }) {
      notice(
        "the platform's host addresses. `hostname -I` shows this machine's.",
        "该平台的主机地址。可用 `hostname -I` 查看本机地址。")
    }
    if text.contains("data-filename=") {
      notice("the platform's editor. Create its files with `vi FILE`.", "该平台的编辑器。请用 `vi 文件名` 创建文件。")
    }
    return text.withoutControlCharacters
  }

  private mutating func step(_ page: ScenarioIndex.Page) throws(LessonProblem)
    -> Value
  {
    var step: Value = ["id": .string(page.id), "kind": "text"]
    for field in ["background", "foreground", "verify"] {
      guard let path = page.files[field] else { continue }
      // Katacoda also finds scripts among the assets.
      guard
        var script = read(!files.has(path) && files.has("assets/" + path) ? "assets/" + path : path)
      else {
        if field != "verify" { missingSetupFiles.append(path) }
        continue
      }
      guard script.utf8.count <= Self.scriptBytes else {
        throw LessonProblem(files.location(of: path), nil, "a script can have at most 256 KiB")
      }
      if field == "verify", index.verifiesByOutput {
        script = """
          (
          \(script)
          ) | grep -q done || { echo "The Katacoda verify script did not print 'done'."; exit 1; }
          """
      }
      step[field] = .string(script)
    }
    if page.files["hint"] != nil { notice("Katacoda's hint scripts.", "Katacoda 的提示脚本。") }
    if step["verify"] != nil { step["kind"] = "task" }
    text += "\n## \(page.id): \(page.title)\n\n"
    if let path = page.files["text"], read(path) != nil {
      // Without the prefix, these names mean the generated files.
      let prefix: String = ["en.md", "zh-Hans.md"].contains(path) ? "./" : ""
      text += "<!-- scenario text: \(prefix + path) -->\n"
    }
    if let path = page.files["answer"], read(path) != nil {
      text += "<details><summary>Solution</summary>\n<!-- scenario text: \(path) -->\n</details>\n"
    }
    return step
  }

  /// The world's `files` for the scenario's assets. A pattern selects files under `assets`, and
  /// each keeps its relative path under the target folder.
  private mutating func assets() throws(LessonProblem) -> [Value] {
    guard let hosts = index.root["details"]?["assets"]?.object else { return [] }
    let tooMany: LessonProblem = index.problem(
      "details.assets: a scenario can have 1,000 assets with 32 MiB in all")
    guard let available = files.subfolder("assets").allPaths(atMost: 10 * Self.mostAssets) else {
      throw tooMany
    }
    var placed: [Value] = []
    var bytes: Int = 0
    for host in hosts.names {
      guard ["host01", "client"].contains(host) else {
        notice(
          "assets for \(host). Only the first machine gets assets.", "\(host) 的资源文件。只有第一台机器会收到资源文件。"
        )
        continue
      }
      for (position, asset) in (hosts[host]?.array ?? []).enumerated() {
        guard let pattern = asset["file"]?.string, let target = (asset["target"] ?? "~").string
        else {
          throw index.problem("details.assets.\(host)[\(position)]: expected file and target")
        }
        let matches: [String] = available.filter { Self.matches($0, pattern) }
        if matches.isEmpty {
          noticeMissing("assets/" + pattern)
          missingSetupFiles.append("assets/" + pattern)
        }
        let mode: String = asset["chmod"]?.brief ?? ""
        let isExecutable: Bool =
          Int(mode, radix: 8).map { $0 & 0o100 != 0 } ?? (mode.contains("x") && !mode.contains("-"))
        let folder: String = target.hasPrefix("~") ? "/root" + target.dropFirst() : target
        for path in matches {
          bytes += files.read("assets/" + path)?.utf8.count ?? 0
          guard placed.count < Self.mostAssets, bytes <= Self.assetBytes else { throw tooMany }
          placed.append([
            "path": .string(folder + "/" + path), "from": .string("assets/" + path),
            "executable": .bool(isExecutable),
          ])
        }
      }
    }
    return placed
  }

  /// True if a glob matches the path or a folder above it. `**` matches any number of folders.
  private static func matches(_ path: String, _ pattern: String) -> Bool {
    let names: [String] = path.split(separator: "/").map(String.init)
    // The numbers of path components that the pattern so far can match.
    var ends: [Int] = [0]
    for part in pattern.split(separator: "/") where part != "." {
      guard let first = ends.first else { break }
      ends =
        part == "**"
        ? Array(first...names.count)
        : ends.filter { $0 < names.count && names[$0].isLike(String(part)) }.map { $0 + 1 }
    }
    return !ends.isEmpty
  }
}

extension Lesson {
  /// For a scenario, the setup scripts and assets that its `index.json` names and its folder lacks.
  package var missingSetupFiles: [String] {
    guard isScenario, let files = definition.file.files else { return [] }
    return (try? ScenarioLesson(id: id, files.subfolder(folder)))?.missingSetupFiles ?? []
  }
}
