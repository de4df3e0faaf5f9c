import TLS
import Testing

@Suite struct RSAKeyTests {
  @Test func aRememberedSignatureBelongsToItsKeyAndMessage() throws {
    let keys = try [1, 2].map { try #require(RSAKey(bits: 2048, seed: [$0])) }
    func signAll() -> [[UInt8]] { keys.flatMap { [$0.signature(of: [1]), $0.signature(of: [2])] } }
    let first = signAll()
    #expect(Set(first).count == 4 && first.allSatisfy { $0.count == 256 })
    #expect(signAll() == first)
  }
}
