import Testing
import Typography

@Suite struct RowFoldingTests {
  @Test func breaksATableBetweenColumns() {
    let table = """
      NAME    READY   STATUS    IP           NODE     GATES
      web-1   1/1     Running   10.244.0.3   node-1   <none>
      db      1/1     Running   10.244.0.2   node-2   <none>

      """
    var folding = RowFolding()
    #expect(
      folding.text(table, width: 40) == """
        NAME    READY   STATUS    IP
            NODE     GATES
        web-1   1/1     Running   10.244.0.3
            node-1   <none>
        db      1/1     Running   10.244.0.2
            node-2   <none>

        """)
    // A watch goes on with rows, and other lines have nothing to do with the table.
    #expect(
      folding.text("db      0/1     Error     10.244.0.2   node-2   <none>\n", width: 40)
        == "db      0/1     Error     10.244.0.2\n    node-2   <none>\n")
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

  @Test func breaksOtherLinesBetweenWordsAndNotWithin() {
    var folding = RowFolding()
    #expect(folding.text("one two three four\n", width: 12) == "one two\n    three\n    four\n")
    #expect(folding.text("token: abcdefghijklmnop\n", width: 12) == "token: abcdefghijklmnop\n")
    // A line that a program prints piece by piece is left to the terminal to wrap.
    #expect(folding.text("one ", width: 12) == "one ")
    #expect(folding.text("two three four\nfive\n", width: 12) == "two three four\nfive\n")
  }
}
