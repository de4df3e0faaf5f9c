import Tree

extension OracleRunner {
  static let durationTables = [
    OracleTable("human_duration") { testCase, _ in
      let seconds = Int(testCase["seconds"]?.int ?? 0)
      var differences = Differences()
      differences.expect(
        "human", .string(HumanDuration.text(seconds: seconds)), is: testCase["human"])
      return differences.summary(of: testCase)
    }
  ]
}
