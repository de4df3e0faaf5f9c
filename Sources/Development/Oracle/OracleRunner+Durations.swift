import Tree

extension OracleRunner {
  static let durationTables = [
    OracleTable("human_duration") { oneCase, _ in
      let seconds = Int(oneCase["seconds"]?.int ?? 0)
      var differences = Differences()
      differences.expect(
        "human", .string(HumanDuration.text(seconds: seconds)), is: oneCase["human"])
      return differences.summary(of: oneCase)
    }
  ]
}
