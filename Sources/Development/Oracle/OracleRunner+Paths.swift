import Tree

extension OracleRunner {
  private static let pathExceptions: [KnownException] = [
    KnownException(
      where: "template", is: "{.*}",
      reason: "Go visits a map's values in random order, and the model's order is fixed")
  ]

  static let pathTables = [
    OracleTable("jsonpath", exceptions: pathExceptions) { oneCase, table in
      var differences = Differences()
      let path: JSONPath
      do throws(JSONPathError) {
        path = try JSONPath(parsing: oneCase["template"]?.string ?? "")
        differences.expect("parse error", nil, is: oneCase["parseError"])
      } catch {
        differences.expect(
          "parse error", .string(error.description), is: oneCase["parseError"])
        return differences.summary(of: oneCase)
      }
      do throws(JSONPathError) {
        let text = try path.text(
          in: table["document"]?.withFloats ?? .null,
          allowingMissingKeys: oneCase["allowMissingKeys"]?.bool ?? false)
        differences.expect("error", nil, is: oneCase["execError"])
        differences.expect("output", .string(text), is: oneCase["output"])
      } catch {
        differences.expect("error", .string(error.description), is: oneCase["execError"])
      }
      return differences.summary(of: oneCase)
    }
  ]
}
