import Resources

/// Packages that can be installed, but do nothing.
enum PackageLimitations {
  static let system = LimitationTable(
    "Packages of apt and apk", prefix: Text("the package ", "软件包 "),
    [
      LimitationTable.Row(
        ["other real packages"],
        real: Text(
          "A real system installs its programs and libraries; here the installation succeeds, but they do not work.",
          "真实系统会安装其中的程序和库；这里安装会成功，但它们无法使用。"),
        instead: Text(
          "Continue if no later step needs them, or use an image that has the program.",
          "如果后续步骤用不到它们，可以继续；否则请使用自带该程序的镜像。")),
      LimitationTable.Row(
        ["packages that the simulator does not know"],
        real: Text(
          "It may exist: the simulator knows only the names of well-known packages.",
          "它可能真实存在：模拟器只知道常见软件包的名称。"),
        instead: Text("Check the spelling, or leave it out here.", "请检查拼写，或在这里去掉它。")),
    ])

  static let languages = LimitationTable(
    "Packages of pip and npm", prefix: Text("the package ", "软件包 "),
    [
      LimitationTable.Row(
        ["other packages"],
        real: Text(
          "A real installation downloads its code, or fails if there is no such package; here it is only recorded as installed.",
          "真实的安装会下载其代码，包不存在时则会失败；这里只是把它记录为已安装。"),
        instead: Text(
          "Programs that use it will not run here; Flask, FastAPI, Express and the Redis clients work.",
          "使用它的程序在这里无法运行；Flask、FastAPI、Express 和 Redis 客户端可以使用。"))
    ])

  /// The note for those of the packages that the simulated interpreters lack.
  static func limitation(installing names: [String], simulated: [String]) -> Limitation? {
    let others: [String] = names.filter { !simulated.contains($0) }
    return others.isEmpty
      ? nil : languages["other packages", shownAs: others.joined(separator: ", ")]
  }
}
