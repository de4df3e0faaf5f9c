import Charts
import Cluster
import Files
import Flags

/// `helm create`, which writes the chart in `Data/scaffold` with CHARTNAME replaced by its name.
struct CreateVerb: HelmVerb {
  let path: [String] = ["create"]
  let usage: String = "NAME"
  let arguments: ClosedRange<Int> = 1...1
  let flags: [FlagSpec] = [FlagSpec("starter", "p")]

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let argument: String = flags.positional[0]
    system.print("Creating \(argument)")
    let folder: String = system.absolute(argument)
    let name: String = FilePath.split(folder).name
    guard (1...250).contains(name.utf8.count) else {
      throw .helm("chart name must be between 1 and 250 characters")
    }
    guard name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) })
    else { throw .helm("chart name must match the regular expression \"^[a-zA-Z0-9._-]+$\"") }
    let parent: String = system.absolute(folder + "/..")
    if parent != system.absolute("."), try !ChartFolder.exists(parent, &system) {
      throw .helm("stat \(parent): no such file or directory")
    }
    let found: FileLookup = try system.find(folder)
    if case .bytes = found { throw .helm("file \(folder) already exists and is not a directory") }
    let files: [ChartFile] = ChartFolder.embedded("scaffold").map {
      let parts: [Substring] = $0.content.split(
        separator: "CHARTNAME", omittingEmptySubsequences: false)
      return ChartFile(path: $0.path, content: parts.joined(separator: name))
    }
    if case .folder = found {
      for file in files {
        guard try ChartFolder.exists(folder + "/" + file.path, &system) else { continue }
        system.printError(
          "WARNING: File \"\(folder)/\(file.path)\" already exists. Overwriting.")
      }
    }
    try ChartFolder.write(files, below: folder, &system)
    system.makeFolders(folder + "/charts")
    return 0
  }
}
