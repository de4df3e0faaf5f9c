/// A line for a log file.
package struct LogLine: Hashable, Sendable {
  package let path: String
  package let text: String

  package init(path: String, text: String) {
    self.path = path
    self.text = text
  }
}

extension NginxExchange {
  /// The log lines of the finished request: errors first, then the line of the access log.
  package func logLines() -> [LogLine] {
    errorLines() + accessLines()
  }

  private func errorLines() -> [LogLine] {
    let setting = settings["error_log"].first?.arguments ?? ["/var/log/nginx/error.log", "error"]
    let levels = ["debug", "info", "notice", "warn", "error", "crit", "alert", "emerg"]
    let minimumLevel = levels.firstIndex(of: setting.count > 1 ? setting[1] : "error") ?? 4
    return errors.compactMap { level, text in
      guard (levels.firstIndex(of: level) ?? 0) >= minimumLevel, let path = setting.first else {
        return nil
      }
      let parts = text.split(separator: "\u{0}", omittingEmptySubsequences: false)
      let upstream = parts.count > 1 ? ", \(parts[1])" : ""
      let hostField = request.headers["Host"].map { ", host: \"\($0)\"" } ?? ""
      return LogLine(
        path: path,
        text:
          "\(HTTPDate(now).slashed) [\(level)] 29#29: *\(connection.number) \(parts[0]), client: \(connection.client), server: \(server?.name ?? ""), request: \"\(value("request"))\"\(upstream)\(hostField)\n"
      )
    }
  }

  private func accessLines() -> [LogLine] {
    let logs = settings["access_log"].map(\.arguments)
    let all = logs.isEmpty ? [["/var/log/nginx/access.log"]] : logs
    return all.compactMap { words -> LogLine? in
      guard let path = words.first, path != "off" else { return nil }
      let condition = words.first { $0.hasPrefix("if=") }.map { text(String($0.dropFirst(3))) }
      if condition == "" || condition == "0" { return nil }
      let name = words.count > 1 && !words[1].contains("=") ? words[1] : "combined"
      let format = configuration.formats[name] ?? NginxConfiguration.combined
      // An empty variable is logged as a dash.
      let line = NginxTemplate(format).parts.map { part -> String in
        switch part {
        case .text(let text): return text
        case .variable(let name):
          let value = value(name)
          return value.isEmpty ? "-" : value
        }
      }.joined()
      return LogLine(path: text(path), text: line + "\n")
    }
  }
}
