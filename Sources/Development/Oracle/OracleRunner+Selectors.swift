import Resources
import Tree

extension OracleRunner {
  static let selectorTables = [
    OracleTable("labels_parse_match") { testCase, _ in
      var differences = Differences()
      let text = testCase["selector"]?.string ?? ""
      do throws(SelectorError) {
        let selector = try Selector(parsing: text)
        differences.expect("error", .null, is: testCase["error"])
        differences.expect("text", .string(selector.text), is: testCase["canonical"])
        for match in testCase["matches"]?.array ?? [] {
          let labels = match["labels"].flatMap { try? StringMap(tree: $0) } ?? [:]
          differences.expect(
            "match of \(labels.tree.json())", .bool(selector.matches(labels)),
            is: match["matches"])
        }
      } catch {
        differences.expect("error", .string(error.description), is: testCase["error"])
        return differences.summary(of: testCase)
      }
      do throws(SelectorError) {
        let selector = try LabelSelector(parsing: text)
        differences.expect("label selector", selector.tree, is: testCase["labelSelector"])
      } catch {
        differences.expect(
          "label selector's error", .string(error.description),
          is: testCase["labelSelectorError"])
      }
      return differences.summary(of: testCase)
    },
    OracleTable("labelselector_as_selector") { testCase, _ in
      var differences = Differences()
      do throws(SelectorError) {
        let object = labelSelector(of: testCase["selector"] ?? .emptyObject)
        let selector = try object.selector()
        differences.expect("error", .null, is: testCase["error"])
        differences.expect("text", .string(selector.text), is: testCase["string"])
        differences.expect("formatted", .string(object.formatted), is: testCase["formatted"])
        for match in testCase["matches"]?.array ?? [] {
          let labels = match["labels"].flatMap { try? StringMap(tree: $0) } ?? [:]
          differences.expect(
            "scheduler's match of \(labels.tree.json())", .bool(Selector(object).matches(labels)),
            is: match["matches"])
          differences.expect(
            "match of \(labels.tree.json())", .bool(selector.matches(labels)),
            is: match["matches"])
        }
      } catch {
        differences.expect("error", .string(error.description), is: testCase["error"])
      }
      return differences.summary(of: testCase)
    },
    OracleTable("fields_parse") { testCase, _ in
      var differences = Differences()
      do throws(SelectorError) {
        let selector = try FieldSelector(parsing: testCase["selector"]?.string ?? "")
        differences.expect("error", .null, is: testCase["error"])
        differences.expect("text", .string(selector.text), is: testCase["string"])
        for match in testCase["matches"]?.array ?? [] {
          let fields = match["fields"].flatMap { try? StringMap(tree: $0) } ?? [:]
          differences.expect(
            "match of \(fields.tree.json())", .bool(selector.matches(fields)),
            is: match["matches"])
        }
      } catch {
        differences.expect("error", .string(error.description), is: testCase["error"])
      }
      return differences.summary(of: testCase)
    },
    OracleTable("name_validation") { testCase, _ in
      let rules: [(String, (String) -> [String])] = [
        ("configMapKey", NameRules.configMapKey), ("dns1035Label", NameRules.dns1035Label),
        ("dns1123Label", NameRules.dns1123Label),
        ("dns1123Subdomain", NameRules.dns1123Subdomain),
        ("envVarName", NameRules.envVarName), ("labelValue", NameRules.labelValue),
        ("portName", NameRules.portName), ("qualifiedName", NameRules.qualifiedName),
        ("wildcardSubdomain", NameRules.wildcardDNS1123Subdomain),
      ]
      var differences = Differences()
      for (name, rule) in rules {
        let theirs = testCase[name]?.array ?? []
        let ours = rule(testCase["in"]?.string ?? "")
        differences.expect(name, ours.map { .string($0) }, is: theirs)
      }
      return differences.summary(of: testCase)
    },
  ]

  private static func labelSelector(of tree: Value) -> LabelSelector {
    let expressions = (tree["matchExpressions"]?.array ?? []).map { expression in
      LabelSelector.Requirement(
        key: expression["key"]?.string ?? "", operation: expression["operator"]?.string ?? "",
        values: (expression["values"]?.array ?? []).compactMap(\.string))
    }
    return LabelSelector(
      matchLabels: tree["matchLabels"].flatMap { try? StringMap(tree: $0) } ?? [:],
      matchExpressions: expressions)
  }
}
