import Tree

extension OracleRunner {
  private static let pathExceptions: [KnownException] = [
    KnownException(
      where: "template", is: "{.*}",
      reason: "Go visits a map's values in random order, and the model's order is fixed")
  ]

  static let pathTables = [
    OracleTable("jsonpath", exceptions: pathExceptions) { testCase, table in
      var differences = Differences()
      let path: JSONPath
      do throws(JSONPathError) {
        path = try JSONPath(parsing: testCase["template"]?.string ?? "")
        differences.expect("parse error", nil, is: testCase["parseError"])
      } catch {
        differences.expect(
          "parse error", .string(error.description), is: testCase["parseError"])
        return differences.summary(of: testCase)
      }
      do throws(JSONPathError) {
        let text = try path.text(
          in: table["document"]?.withFloats ?? .null,
          allowingMissingKeys: testCase["allowMissingKeys"]?.bool ?? false)
        differences.expect("error", nil, is: testCase["execError"])
        differences.expect("output", .string(text), is: testCase["output"])
      } catch {
        differences.expect("error", .string(error.description), is: testCase["execError"])
      }
      return differences.summary(of: testCase)
    }
  ]
}
