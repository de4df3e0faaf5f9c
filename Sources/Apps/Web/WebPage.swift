import Hashing
import Messages
import Tree

/// A self-contained HTML page, whose content security policy allows only its own script and style.
package struct WebPage: Sendable {
  package let html: String
  /// The value of a `Content-Security-Policy` header. The page also has the policy in its head.
  package let contentSecurityPolicy: String

  /// - Parameters:
  ///   - body: trusted markup, such as an HTML file of `WebAssets`. Pass all text in it through
  ///     `escaped`.
  ///   - data: the value that `pageData()` returns in JavaScript.
  ///   - connects: whether the script may send requests to the page's own origin.
  package init(
    title: String, language: Language, body: String = "", bundle: WebAssets.Bundle,
    data: Value? = nil, connects: Bool = false
  ) {
    let style: String = bundle.style
    let script: String = bundle.script
    let policy = """
      default-src 'none'; script-src \(Self.hashSource(script)); \
      style-src \(Self.hashSource(style)); img-src data:; \
      connect-src \(connects ? "'self'" : "'none'"); base-uri 'none'; form-action 'none'; \
      require-trusted-types-for 'script'; trusted-types 'none'
      """
    // Browsers accept frame-ancestors only in a header.
    contentSecurityPolicy = policy + "; frame-ancestors 'none'"
    // The JSON has no "<", so it can neither close its element nor open a comment.
    let json = (data ?? .null).json(escapingHTML: true)
    let needsScript = Text("This page needs JavaScript.", "此页面需要启用 JavaScript。")
    html = """
      <!DOCTYPE html>
      <html lang="\(language.rawValue)">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="\(policy)">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta name="referrer" content="no-referrer">
      <meta name="color-scheme" content="light dark">
      <title>\(Self.escaped(title))</title>
      <link rel="icon" href="data:image/svg+xml;base64,\(Self.icon)">
      <style>\(style)</style>
      </head>
      <body>
      <noscript><p>\(needsScript[language])</p></noscript>
      \(body)
      <script type="application/json" id="page-data">\(json)</script>
      <script>\(script)</script>
      </body>
      </html>

      """
  }

  /// Escapes text for an element's content or a quoted attribute value.
  package static func escaped(_ text: String) -> String {
    var result = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&", "<", ">", "\"", "'": result += "&#\(scalar.value);"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  private static let icon: String = Base64.encoded((WebAssets.text("icon.svg") ?? "").utf8)

  private static func hashSource(_ text: String) -> String {
    "'sha256-\(Base64.encoded(SHA256.bytes(of: Array(text.utf8))))'"
  }
}
