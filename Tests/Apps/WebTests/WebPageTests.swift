import Hashing
import Testing
import Tree
import Web

@Suite struct WebPageTests {
  private static let markup: String = "</script><!--<script>\"'&</title>"
  private let page = WebPage(
    title: markup, language: .chinese, bundle: .live,
    data: ["name": .string(markup)])

  private func content(after opening: String, before closing: String) throws -> String {
    let start = try #require(page.html.firstRange(of: opening)).upperBound
    let end = try #require(page.html[start...].firstRange(of: closing)).lowerBound
    return String(page.html[start..<end])
  }

  @Test(arguments: ["script", "style"]) func policyHasTheHashOf(element: String) throws {
    let text = try content(after: "<\(element)>", before: "</\(element)")
    let hash = Base64.encoded(SHA256.bytes(of: Array(text.utf8)))
    #expect(page.contentSecurityPolicy.contains("\(element)-src 'sha256-\(hash)';"))
    #expect(page.contentSecurityPolicy.contains("connect-src 'none'"))
  }

  @Test func dataAndTitleStayText() throws {
    let json = try content(after: "id=\"page-data\">", before: "</script>")
    #expect(try Value(json: json) == ["name": .string(Self.markup)])
    #expect(!json.contains("<"))
    #expect(
      try content(after: "<title>", before: "</title>")
        == "&#60;/script&#62;&#60;!--&#60;script&#62;&#34;&#39;&#38;&#60;/title&#62;")
  }

  @Test(arguments: WebAssets.Bundle.allCases)
  func onlyTheTutorHasTheEditor(bundle: WebAssets.Bundle) {
    let html = WebPage(title: "", language: .english, bundle: bundle).html
    #expect(html.contains("CodeMirror") == (bundle == .tutor))
  }
}
