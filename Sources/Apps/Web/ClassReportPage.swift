import Messages
import Tree

/// The index page of `grade --format html`.
package enum ClassReportPage {
  /// - Parameter data: the tree of a `ClassReport`.
  package static func html(_ data: Value, language: Language) -> String {
    WebPage(
      title: Text("Class report", "班级报告")[language], language: language, bundle: .report, data: data
    ).html
  }
}
