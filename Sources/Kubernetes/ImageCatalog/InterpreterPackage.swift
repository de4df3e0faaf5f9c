import Resources
import Servers

/// A package of apt or apk that provides Python, Node.js, their installers or a Python library.
package struct InterpreterPackage: Sendable {
  /// The versions of its programs by path, including those of its dependencies.
  package private(set) var programs = StringMap()
  package private(set) var files = StringMap()
  /// The name of the Python library that it holds.
  package private(set) var library: String?

  /// The versions of Python, pip, Node.js and npm, in that order, by distribution release.
  private static let versions: [String: String] = [
    "trixie": "3.13.5 25.1.1 20.19.2 9.2.0", "bookworm": "3.11.2 23.0.1 18.20.4 9.2.0",
    "bullseye": "3.9.2 20.3.4 12.22.12 7.5.2", "buster": "3.7.3 18.1 10.24.0 5.8.0",
    "noble": "3.12.3 24.0 18.19.1 9.2.0", "jammy": "3.10.12 22.0.2 12.22.9 8.5.1",
    "focal": "3.8.10 20.0.2 10.19.0 6.14.4", "bionic": "3.6.9 9.0.1 8.10.0 3.5.2",
    "xenial": "3.5.2 8.1.1 4.2.6 3.5.2", "v3.22": "3.12.11 25.1.1 22.16.0 11.3.0",
    "v3.21": "3.12.11 24.3.1 22.15.1 10.9.1", "v3.20": "3.12.11 24.0 20.15.1 10.9.1",
    "v3.19": "3.11.13 23.3.1 20.15.1 10.2.5", "v3.18": "3.11.12 23.1.2 18.20.1 9.6.6",
    "v3.17": "3.10.15 22.3.1 18.20.1 9.1.2", "v3.16": "3.10.14 22.1.1 16.20.2 8.10.0",
    "v3.15": "3.9.18 20.3.4 16.20.2 8.1.3", "v3.14": "3.9.17 20.3.4 14.21.3 7.17.0",
    "v3.13": "3.8.15 20.3.4 14.20.1 6.14.17", "v3.12": "3.8.10 20.1.1 12.22.12 6.14.16",
  ]
  /// The releases whose Python is externally managed (PEP 668).
  private static let managed: [String] = WordList.split(
    "bookworm trixie noble v3.19 v3.20 v3.21 v3.22")

  package init?(_ name: String, on release: SystemRelease) {
    guard let versions = Self.versions[release.suite].map(WordList.split) else { return nil }
    let isAlpine: Bool = release.suite.hasPrefix("v")
    func add(_ names: String, _ index: Int) {
      for name in WordList.split(names) { programs[SystemPackage.path(of: name)] = versions[index] }
    }
    if name == "nodejs" || name == "npm" {
      add(isAlpine ? "node" : "node nodejs", 2)
      if name == "npm" { add("npm npx", 3) }
      return
    }
    let python: String = "python" + ScriptInterpreter.series(of: versions[0])
    var part: String = name.replacing(python, with: "python3")
    if isAlpine, part.hasPrefix("py3-") {
      part.removeFirst(4)
    } else if part == "python3-dev" || !isAlpine && part.hasPrefix("python3-") {
      part.removeFirst(8)
    } else if part != "python3", isAlpine || !["python-is-python3", "gunicorn"].contains(part) {
      return nil
    }
    add("python3 " + python, 0)
    if part == "python-is-python3" || isAlpine && release.suite >= "v3.17" { add("python", 0) }
    if part == "pip" {
      add(["xenial", "bionic", "buster"].contains(release.suite) ? "pip3" : "pip pip3", 1)
    }
    if isAlpine || part == "venv" || part == "full" {
      files["/usr/lib/\(python)/ensurepip/__init__.py"] = ""
    }
    if Self.managed.contains(release.suite) {
      files["/usr/lib/\(python)/EXTERNALLY-MANAGED"] = "[externally-managed]\n"
    }
    if !WordList.split("dev full minimal pip python-is-python3 python3 venv").contains(part) {
      library = part
      files["\(ScriptInterpreter.distributionFolder)/\(part)/__init__.py"] = ""
    }
  }
}
