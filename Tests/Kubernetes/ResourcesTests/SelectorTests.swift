import Resources
import Testing
import Tree

@Suite struct SelectorTests {
  private static let labelSets: [StringMap] = [
    [:], ["app": "web"], ["app": "db"], ["app": "web", "tier": "a"], ["tier": "c", "old": ""],
  ]

  @Test(arguments: [
    ("", [0, 1, 2, 3, 4]), ("app=web", [1, 3]), ("tier in (a,b)", [3]),
    ("app notin (web)", [0, 2, 4]), ("tier,!old", [3]),
  ])
  func textAndObjectsMatchAlike(text: String, expected: [Int]) throws {
    let object = try LabelSelector(parsing: text)
    for selector in [try Selector(parsing: text), try object.selector(), Selector(object)] {
      #expect(Self.labelSets.indices.filter { selector.matches(Self.labelSets[$0]) } == expected)
    }
  }

  @Test(arguments: [
    ("Gt", ["3"], true), ("Gt", ["4"], false), ("Lt", ["5"], true), ("Gt", ["x"], false),
    ("Gt", ["1", "2"], false), ("NotIn", [], false), ("Exists", [], true), ("Near", ["4"], false),
  ])
  func nodeRequirements(name: String, values: [String], matches: Bool) throws {
    let requirement = try NodeSelectorRequirement(
      tree: ["key": "cores", "operator": .string(name), "values": .array(values.map(Value.string))])
    #expect(Selector(nodeRequirements: [requirement]).matches(["cores": "4"]) == matches)
  }

  @Test func anOmittedSelectorMatchesNothing() {
    let omitted = Selector(LabelSelector?.none)
    #expect(!omitted.isEmpty && !omitted.matches([:]))
    #expect(!Selector.everything.adding(omitted).matches([:]))
  }

  @Test func addedRequirementsMustAllHold() {
    let selector = Selector(labels: ["app": "web"]).requiring("tier", in: ["a"], negated: true)
    #expect(Self.labelSets.filter(selector.matches) == [["app": "web"]])
    #expect(!selector.adding(Selector(labels: ["tier": "b"])).matches(["app": "web"]))
  }
}
