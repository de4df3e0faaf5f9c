import AppSupport
import ArgumentParser
import Tree

extension ReferencePage {
  /// Adds an index and a section for each subcommand, from the parser's JSON description.
  mutating func addSubcommands(of root: any ParsableCommand.Type) throws {
    let commands = Self.leaves(of: try Value(json: root._dumpHelp())["command"] ?? .null, under: [])
    table(
      localized("Command", "命令"),
      commands.map { name, command in
        ("[`\(name)`](#\(name.replacing(" ", with: "-")))", command["abstract"]?.string ?? "")
      })
    for (name, command) in commands { addSection(name, command) }
  }

  private static func leaves(of command: Value, under parents: [String]) -> [(String, Value)] {
    guard let name = command["commandName"]?.string, name != "help",
      command["shouldDisplay"] != false
    else { return [] }
    let path = parents + [name]
    let children = (command["subcommands"]?.array ?? []).flatMap { leaves(of: $0, under: path) }
    return children.isEmpty ? [(path.joined(separator: " "), command)] : children
  }

  private mutating func addSection(_ name: String, _ command: Value) {
    let arguments = (command["arguments"]?.array ?? []).filter {
      $0["shouldDisplay"] == true && !["--help", "--version"].contains(Self.syntax(of: $0))
    }
    let synopsis = arguments.filter { $0["kind"] == "positional" || $0["isOptional"] == false }
      .map { $0["isOptional"] == true ? "[\(Self.syntax(of: $0))]" : Self.syntax(of: $0) }
    let options = synopsis.count < arguments.count ? ["[options]"] : []
    heading(3, name)
    paragraph("```\n" + ([name] + synopsis + options).joined(separator: " ") + "\n```")
    let prose = [command["abstract"]?.string, command["discussion"]?.string].compactMap { $0 }
    paragraph(Self.escaped(prose.joined(separator: " ")))
    table(
      localized("Argument", "参数"),
      arguments.map { (Self.code([Self.syntax(of: $0)]), Self.description(of: $0)) })
  }

  private static func syntax(of argument: Value) -> String {
    let value = "<\(argument["valueName"]?.string ?? "")>"
    guard let name = argument["preferredName"]?["name"]?.string else {
      return value + (argument["isRepeating"] == true ? " ..." : "")
    }
    let option = (argument["preferredName"]?["kind"] == "long" ? "--" : "-") + name
    return argument["kind"] == "flag" ? option : option + " " + value
  }

  private static func description(of argument: Value) -> String {
    var text = argument["abstract"]?.string ?? ""
    if let values = argument["allValues"]?.array {
      let list = code(values.compactMap(\.string))
      text += localized(" Values: \(list).", "可选值：\(list)。")
    }
    if let value = argument["defaultValue"]?.string {
      text += localized(" Default: `\(value)`.", "默认：`\(value)`。")
    }
    return text
  }
}
