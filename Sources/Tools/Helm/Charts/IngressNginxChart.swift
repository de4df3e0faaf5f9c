import Charts
import Messages
import Sites
import Sprig
import Tree

/// A reduced ingress-nginx chart at the project's repository. Its values.yaml lists every value that it supports.
enum IngressNginxChart {
  static let name: String = "ingress-nginx"
  static let values = LimitationTable("ingress-nginx chart values", in: .helm)
  static let versions = LimitationTable("ingress-nginx chart versions", in: .helm)

  static let repository = ChartRepository(
    url: "https://kubernetes.github.io/ingress-nginx", entries: entries,
    versions: versions
  ) {
    "github.com/kubernetes/ingress-nginx/releases/download/helm-chart-\($0.version)/\($0.archiveName)"
  }

  /// The annotation that distinguishes this chart, even a pulled copy, from the real one.
  static let marker: String = "kubestep.example/reduced"

  private static let entries: [ChartRepository.Entry] = AddOnReleases.ingressNginx.reversed()
    .flatMap { release in
      release.charts.reversed().map { entry(version: $0, tag: release.tag) }
    }

  private static func entry(version: String, tag: String) -> ChartRepository.Entry {
    ChartRepository.Entry(metadata: [
      "apiVersion": "v2", "name": .string(name), "version": .string(version),
      "appVersion": .string(String(tag.dropFirst())),
      "description": "The ingress-nginx controller, reduced for kubestep",
      "annotations": .object([marker: "true"]),
    ])
  }

  static func files(_ metadata: Value) -> [ChartFile] {
    let release: String = metadata["appVersion"]?.string ?? ""
    var files: [ChartFile] = ChartFolder.embedded("charts/" + name)
    for index in files.indices where files[index].path == "values.yaml" {
      files[index].content.replace("<tag>", with: "v" + release)
      files[index].content.replace(
        "<snippets>", with: String(ChartRepository.satisfies(release, "<1.9.0")))
    }
    return [ChartFile(path: "Chart.yaml", content: metadata.yaml())] + files
  }
}
