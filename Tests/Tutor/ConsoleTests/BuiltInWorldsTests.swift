import Cluster
import Console
import Manifest
import Testing
import Tree

@Suite struct BuiltInWorldsTests {
  @Test(arguments: Worlds.all.map(\.name))
  func loadsAndExportsAStandaloneFile(name: String) throws {
    let setup: WorldSetup = try #require(Worlds.named(name))
    let text: String = setup.tree.yaml()
    #expect(!text.contains("${"), "a variable has no value")
    #expect(try WorldSetup(StrictYAML.document(text).value).tree == setup.tree)
    for object in setup.objects + setup.nodes.flatMap(\.staticPods) {
      #expect(object["kind"]?.string != nil)
    }
  }

  @Test func defaultWorldIsTheStandardSetup() {
    #expect(Worlds.all.first?.setup.tree == WorldSetup.standard.tree)
  }

  @Test func sharedFilesAreNotWorlds() {
    #expect(Worlds.named("../manifests/flannel") == nil)
  }
}
