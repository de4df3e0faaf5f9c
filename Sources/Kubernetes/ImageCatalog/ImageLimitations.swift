import Files
import Getopt
import Messages
import Resources

/// The limitation notes about images, programs and variables that are not simulated.
package enum ImageLimitations {
  package static let tables: [LimitationTable] = [images, programs, standIns, variables, hidden]

  private static let images = LimitationTable(
    "Images", prefix: imagePrefix,
    [
      LimitationTable.Row(
        ["IMAGE"], real: mayExist, instead: offer("IMAGE"))
    ])

  private static let imagePrefix = Text("the image ", "镜像 ")
  private static let mayExist = Text(
    "It may well exist: the pull fails because the simulated registries have only a small catalog.",
    "它很可能真实存在：拉取失败是因为模拟的镜像仓库只收录了少量镜像。")

  private static func offer(_ image: String) -> Text {
    guard let known = ImageRegistry.namesake(of: image) else {
      return Text(
        "To run it as a labeled placeholder, enter: placeholder \(image)",
        "要用带标记的占位容器代替它运行，请输入：placeholder \(image)")
    }
    return Text(
      "If it works like \(known), enter: placeholder \(image) --as \(known)",
      "如果它的用法与 \(known) 相同，请输入：placeholder \(image) --as \(known)")
  }

  /// Returns the note for an image that is not in the catalog.
  /// - Parameter tag: A tag to suggest instead of a placeholder, which cannot do an add-on's work.
  package static func unknown(_ image: String, suggesting tag: String? = nil) -> Limitation {
    let advice: Text? = tag.map {
      Text("Use a simulated release, such as the tag \($0).", "请改用已模拟的版本，例如标签 \($0)。")
    }
    return Limitation(
      Text(imagePrefix.english + image, imagePrefix.chinese + image), real: mayExist,
      instead: advice ?? offer(image))
  }

  /// The image that a note made by `unknown` names; nil for any other note.
  package static func image(in limitation: Limitation) -> String? {
    guard limitation.real == mayExist else { return nil }
    return String(limitation.subject.english.dropFirst(imagePrefix.english.count))
  }

  private static let programs = LimitationTable(
    "Programs in images", prefix: Text("the program ", "程序 "),
    [
      LimitationTable.Row(
        ImagePrograms.names,
        real: Text("The real image includes it and would run it.", "真实镜像包含该程序，可以正常运行。"),
        instead: Text(
          "Here, use a shell command such as echo or sleep in its place, or a small Python or Node.js server.",
          "在这里可以改用 echo、sleep 等 shell 命令，或者简单的 Python、Node.js 服务。"))
    ])

  /// Returns the note for a program that only the real image can run. All such programs share one
  /// table row, which is looked up by the name `go`.
  package static func program(_ name: String) -> Limitation? { programs["go", shownAs: name] }

  /// The note for a program that is run in a placeholder.
  static func program(_ name: String, inPlaceholder image: String) -> Limitation {
    Limitation(
      Text("the program \(name) of \(image)", "\(image) 中的程序 \(name)"),
      real: Text(
        "The real image may include it, but this container is a placeholder.",
        "真实镜像可能包含该程序，但这个容器只是占位容器。"),
      instead: Text(
        "A placeholder has only a shell and the common Linux tools.", "占位容器里只有 shell 和常用的 Linux 工具。"
      ))
  }

  private static let standIns = LimitationTable("Servers that only open their ports", in: .images)

  private static let variables = LimitationTable(
    "Environment variables of images", prefix: Text("the environment variable ", "环境变量 "),
    FlagTables.settings["image variables"].rows(
      instead: Text(
        "Here it has no effect, and the server runs as if it were not set.",
        "这里它不起作用，服务的行为与未设置时相同。")))

  /// Name prefixes of the variables that real images read but the simulated servers ignore.
  private static let ignoredVariables: [(repository: String, prefixes: [String])] = [
    ("library/postgres", ["POSTGRES_INITDB_", "POSTGRES_USER_FILE", "POSTGRES_DB_FILE"]),
    ("library/mysql", ["MYSQL_ROOT_HOST", "MYSQL_ONETIME_PASSWORD"]),
    (
      "library/mariadb",
      ["MARIADB_ROOT_HOST", "MARIADB_AUTO_UPGRADE", "MARIADB_MASTER_", "MARIADB_REPLICATION_"]
    ),
    ("library/wordpress", ["WORDPRESS_CONFIG_EXTRA", "WORDPRESS_DEBUG", "WORDPRESS_TABLE_PREFIX"]),
    (
      "library/registry",
      ["REGISTRY_AUTH", "REGISTRY_HTTP_TLS_", "REGISTRY_PROXY_", "REGISTRY_STORAGE_DELETE_"]
    ),
    ("bitnami/postgresql", ["POSTGRESQL_", "ALLOW_EMPTY_PASSWORD"]),
    ("bitnami/redis", ["REDIS_PASSWORD", "REDIS_REPLICATION_", "REDIS_MASTER_", "REDIS_EXTRA_"]),
    ("bitnami/mysql", ["MYSQL_REPLICATION_", "MYSQL_MASTER_", "ALLOW_EMPTY_PASSWORD"]),
  ]

  /// The notes for the variables of a container that its real image would act on.
  package static func ignored(_ environment: StringMap, by image: Image) -> [Limitation] {
    let repository: String = image.stock.repository
    guard let row = ignoredVariables.first(where: { repository.hasSuffix($0.repository) })
    else { return [] }
    return environment.compactMap { variable in
      row.prefixes.first { variable.key.hasPrefix($0) }
        .flatMap { variables[$0, shownAs: variable.key] }
    }
  }

  private static let hidden = LimitationTable("Files of images", in: .images)

  /// The note for a server that starts without a file or directory of its image.
  package static func hidden(_ path: String, from image: Image) -> Limitation? {
    hidden[
      "a server's own files",
      shownAs: "\(path) (\(FamiliarName.repository(ImageName(image.stock.repository))))"]
  }

  /// Returns the note for a stand-in server. All stand-ins share the table row of `mongo`.
  package static func standIn(_ image: Image) -> Limitation? {
    standIns["mongo", shownAs: FamiliarName.repository(ImageName(image.repository))]
  }
}
