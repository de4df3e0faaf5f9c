import Resources
import Tree

extension OracleRunner {
  static let patchTables = [
    OracleTable("apply_three_way") { testCase, _ in
      guard let last = testCase["lastApplied"], let modified = testCase["modified"],
        let current = testCase["current"]
      else { return "a document is missing" }
      let shape: any MergeShape = Typed<Deployment>().mergeShape
      var differences = Differences()
      do throws(PatchError) {
        let patch = try StrategicMerge.threeWay(
          lastApplied: last, modified: modified, current: current, shape: shape)
        differences.expect("error", .null, is: testCase["error"])
        differences.expect("patch", patch.json(), is: testCase["patch"]?.json())
        let result = try StrategicMerge.applied(patch, to: current, shape: shape)
        differences.expect("result", result.json(), is: testCase["result"]?.json())
      } catch {
        differences.expect("error", .string(error.description), is: testCase["error"])
      }
      do throws(PatchError) {
        let patch = try MergePatch.threeWay(
          lastApplied: last, modified: modified, current: current)
        differences.expect("merge patch", patch.json(), is: testCase["jsonMergePatch"]?.json())
      } catch {
        differences.expect("error", .string(error.description), is: testCase["jsonMergeError"])
      }
      return differences.summary(of: testCase)
    }
  ]
}
