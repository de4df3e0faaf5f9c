import Charts
import Messages
import Tree

/// A small stand-in for one of the Bitnami charts that public exercises install.
struct BitnamiChart: Sendable {
  let name: String
  let title: String
  /// The folder in `Data/bitnami` whose files are added to those in `common`.
  let folder: String
  /// The text for each `<variable>` in the files, besides `name` and `tag`.
  let variables: KeyValuePairs<String, String>
  /// Published chart versions with their application versions, newest first.
  let versions: KeyValuePairs<String, String>

  private static let all: [BitnamiChart] = [
    BitnamiChart(
      name: "apache", title: "Apache", folder: "web",
      variables: ["image": "httpd", "host": "example.local"],
      versions: ["11.3.5": "2.4.63", "11.3.2": "2.4.63", "11.3.0": "2.4.62"]),
    BitnamiChart(
      name: "nginx", title: "NGINX", folder: "web",
      variables: ["image": "nginx", "host": "nginx.local"],
      versions: ["21.0.8": "1.29.0", "18.2.4": "1.27.2", "17.1.0": "1.26.0"]),
    BitnamiChart(
      name: "redis", title: "Redis", folder: "redis", variables: ["image": "redis"],
      versions: ["21.2.12": "8.0.3", "21.2.6": "8.0.2", "20.11.4": "7.4.2"]),
  ]

  static let limitations = LimitationTable("Bitnami charts", in: .helm)
  static let registryURL: String = "oci://registry-1.docker.io/bitnamicharts"
  static let repository = ChartRepository(
    url: "https://charts.bitnami.com/bitnami", entries: all.flatMap(\.entries),
    standIns: limitations
  ) { "charts.bitnami.com/bitnami/" + $0.archiveName }

  /// The annotation that identifies the stand-in, even in a pulled copy.
  private static let marker: String = "kubestep.example/stand-in"

  static func described(by metadata: Value) -> BitnamiChart? {
    all.first { $0.name == metadata["annotations"]?[marker]?.string }
  }

  private var entries: [ChartRepository.Entry] {
    versions.map { version, application in
      ChartRepository.Entry(metadata: [
        "apiVersion": "v2", "name": .string(name), "version": .string(version),
        "appVersion": .string(application),
        "description": .string("A stand-in for \(title)"),
        "annotations": .object([Self.marker: .string(name)]),
      ])
    }
  }

  func files(_ metadata: Value) -> [ChartFile] {
    var files: [ChartFile] = ["common", folder].flatMap { ChartFolder.embedded("bitnami/" + $0) }
    for index in files.indices where files[index].content.utf8.contains(UInt8(ascii: "<")) {
      files[index].content.replace("<name>", with: name)
      files[index].content.replace("<tag>", with: metadata["appVersion"]?.string ?? "")
      for (key, text) in variables { files[index].content.replace("<\(key)>", with: text) }
    }
    return [ChartFile(path: "Chart.yaml", content: metadata.yaml())] + files
  }
}
