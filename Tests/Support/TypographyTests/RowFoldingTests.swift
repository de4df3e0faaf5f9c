import Testing
import Typography

@Suite struct RowFoldingTests {
  @Test func labelsTheColumnsThatDoNotFit() {
    let table = """
      NAME    READY   STATUS    IP           NODE     GATES
      web-1   1/1     Running   10.244.0.3   node-1   <none>
      db      1/1     Running   10.244.0.2   node-2   <none>

      """
    var folding = RowFolding()
    #expect(
      folding.text(table, width: 40) == """
        NAME    READY   STATUS    IP
        web-1   1/1     Running   10.244.0.3
            NODE: node-1   GATES: <none>
        db      1/1     Running   10.244.0.2
            NODE: node-2   GATES: <none>

        """)
    // A watch goes on with rows, and other lines have nothing to do with the table.
    #expect(
      folding.text("db      0/1     Error     10.244.0.2   node-2   <none>\n", width: 40)
        == "db      0/1     Error     10.244.0.2\n    NODE: node-2   GATES: <none>\n")
    #expect(folding.text("the end\n", width: 40) == "the end\n")
    #expect(folding.text(table, width: 80) == table)
  }

  @Test func lastColumnGoesOnBelowItself() {
    let events = """
      Events:
        Type    Reason   Message
        ----    ------   -------
        Normal  Pulling  Pulling image "nginx" from the registry of the course

      """
    var folding = RowFolding()
    #expect(
      folding.text(events, width: 60) == """
        Events:
          Type    Reason   Message
          ----    ------   -------
          Normal  Pulling  Pulling image "nginx" from the registry
                           of the course

        """)
  }

  @Test func dropsOverflowThatSaysNothing() {
    let table = """
      NAME   NODE     NOMINATED NODE   READINESS GATES
      web    node-1   <none>           <none>
      db     <none>   node-2           <none>

      """
    var folding = RowFolding()
    #expect(
      folding.text(table, width: 28)
        == "NAME   NODE\nweb    node-1\ndb     <none>\n    NOMINATED NODE: node-2\n")
  }

  @Test func foldsATableWithTabs() {
    let table = "REVISION\tSTATUS  \tDESCRIPTION     \n1       \tdeployed\tInstall complete\n"
    var folding = RowFolding()
    #expect(
      folding.text(table, width: 34)
        == "REVISION  STATUS\n1         deployed\n    DESCRIPTION: Install complete\n")
    #expect(folding.text(table, width: 80) == table)
  }

  @Test func leavesOtherLinesToTheTerminal() {
    var folding = RowFolding()
    let join =
      "kubeadm join 192.168.56.10:6443 --token abc --discovery-token-ca-cert-hash sha256:1\n"
    #expect(folding.text(join, width: 30) == join)
    #expect(folding.text("one ", width: 12) == "one ")
    #expect(folding.text("two three four\nfive\n", width: 12) == "two three four\nfive\n")
  }

  @Test func dropsTheFrameOfAWideTable() {
    let table = """
      +----------------+------------------+-----------+
      |    ENDPOINT    |        ID        | IS LEADER |
      +----------------+------------------+-----------+
      | 127.0.0.1:2379 | 8e9e05c52164694d |      true |
      +----------------+------------------+-----------+

      """
    var folding = RowFolding()
    #expect(
      folding.text(table, width: 40)
        == "ENDPOINT        ID\n127.0.0.1:2379  8e9e05c52164694d\n    IS LEADER: true\n")
    #expect(folding.text(table, width: 80) == table)
  }
}
