import Cluster

/// The disk space that pip, npm and Yarn use in a container, for libraries and for their download cache.
struct LibrarySizes {
  /// Nil if caching is off.
  private let cache: String?

  /// Nominal sizes with dependencies. Any other library counts as 1 MB.
  private static let megabytes: [String: Int] = [
    "boto3": 30, "django": 40, "eslint": 15, "express": 3, "fastapi": 12, "flask": 5, "jest": 35,
    "matplotlib": 130, "mongoose": 10, "next": 300, "nodemon": 2, "numpy": 70, "pandas": 140,
    "pillow": 18, "psycopg2-binary": 10, "pytest": 10, "react-dom": 6, "react-scripts": 250,
    "redis": 3, "requests": 3, "scikit-learn": 250, "scipy": 200, "sqlalchemy": 20,
    "tensorflow": 1800, "torch": 5000, "typescript": 23, "vite": 20, "webpack": 20,
  ]

  init(pip arguments: [String], _ system: inout System) {
    let home: String = system.session.variables["HOME"] ?? "/root"
    // Any value of the variable turns the cache off, even `false`.
    let isOff: Bool =
      arguments.contains { $0.hasPrefix("--no-cache") }
      || system.session.variables["PIP_NO_CACHE_DIR"]?.isEmpty == false
    let folder: String =
      Self.value(of: "--cache-dir", in: arguments) ?? system.session.variables["PIP_CACHE_DIR"]
      ?? home + "/.cache/pip"
    cache = isOff ? nil : folder + "/http-v2"
  }

  init(isYarn: Bool, _ system: inout System) {
    let home: String = system.session.variables["HOME"] ?? "/root"
    if isYarn {
      let parent: String = system.fileUser.user == 0 ? "/usr/local/share" : home
      cache = (system.session.variables["YARN_CACHE_FOLDER"] ?? parent + "/.cache/yarn") + "/v6"
    } else {
      let configured: String? =
        system.session.variables["npm_config_cache"] ?? system.session.variables["NPM_CONFIG_CACHE"]
      cache = (configured ?? home + "/.npm") + "/_cacache"
    }
  }

  private static func value(of option: String, in arguments: [String]) -> String? {
    let words: [Substring] = arguments.flatMap { $0.split(separator: "=", maxSplits: 1) }
    return words.drop { $0 != option }.dropFirst().first.map(String.init)
  }

  func install(_ name: String, in folder: String, _ system: inout System) {
    let path: String = folder + "/contents"
    guard system.simulatedFile(path)?.isFile != true else { return }
    let kilobytes: Int = Self.megabytes[name, default: 1] * 1000
    system.addNominalFile(path, kilobytes: kilobytes)
    guard let cache else { return }
    system.addNominalFile(
      cache + "/" + name.replacing("/", with: "-"), kilobytes: kilobytes * 3 / 10)
  }

  /// Returns the number of files removed.
  @discardableResult
  func clearCache(_ system: inout System) -> Int {
    cache.map { system.removeNominalFiles(in: $0) } ?? 0
  }
}
