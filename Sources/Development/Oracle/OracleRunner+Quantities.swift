import Tree

extension OracleRunner {
  static let quantityTables = [
    OracleTable("quantity_parse") { testCase, _ in
      var differences = Differences()
      do throws(QuantityError) {
        let quantity = try Quantity(parsing: testCase["in"]?.string ?? "")
        differences.expect("error", .null, is: testCase["error"])
        differences.expect("text", .string(quantity.text), is: testCase["canonical"])
        differences.expect(
          "canonical", .string(quantity.canonicalText), is: testCase["canonicalBytes"])
        differences.expect("format", .string(quantity.format.rawValue), is: testCase["format"])
        differences.expect("value", .int(quantity.value), is: testCase["value"])
        differences.expect("milli", .int(quantity.milliValue), is: testCase["milli"])
      } catch {
        differences.expect("error", .string(error.description), is: testCase["error"])
      }
      return differences.summary(of: testCase)
    },
    OracleTable("quantity_arith") { testCase, _ in
      guard let left = try? Quantity(parsing: testCase["a"]?.string ?? ""),
        let right = try? Quantity(parsing: testCase["b"]?.string ?? "")
      else { return "cannot be parsed: \(testCase.json())" }
      var differences = Differences()
      differences.expect("cmp", .int(Int64(Quantity.compare(left, right))), is: testCase["cmp"])
      differences.expect("sum", .string((left + right).text), is: testCase["sum"])
      differences.expect("difference", .string((left - right).text), is: testCase["difference"])
      return differences.summary(of: testCase)
    },
  ]
}
