import Charts
import Cluster
import Messages

extension ChartSource {
  /// Checks the `apiVersion` in a folder's Chart.yaml, by which Helm chooses a loader. `show`,
  /// `lint` and `dependency` skip this.
  static func detect(in folder: String, _ system: inout System) throws(Halt) {
    let path: String = system.absolute(folder + "/Chart.yaml")
    guard let text = try system.find(folder + "/Chart.yaml").text else {
      system.explain(
        Reason(
          .command, .missing(.file(path)),
          Text(
            "The folder \(folder) has no Chart.yaml, so it is not a chart",
            "目录 \(folder) 中没有 Chart.yaml，因此不是 chart"),
          fix: Text(
            "Give the folder that contains Chart.yaml, spelled exactly so",
            "改用包含 Chart.yaml 的目录，文件名的大小写和扩展名都要一致"),
          evidence: [Evidence("ls " + shellQuoted(folder)).lacking("Chart.yaml")]))
      throw .helm("unable to detect chart at \(path): open \(path): no such file or directory")
    }
    do throws(ChartFailure) { try ChartMetadata.checkAPIVersion(in: text) } catch {
      throw error.halt(&system)
    }
  }
}
