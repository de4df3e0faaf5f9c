import Machines

extension FuzzTarget {
  /// Fuzzes the packet dissectors and the network stack. An input is the seed for a batch of
  /// frames.
  static func frames(seed: UInt64) -> FuzzTarget {
    FuzzTarget(
      "frames", extremes: 0, seed: seed, extreme: { _ in "" },
      random: { String($0.below(1 << 30)) }, seeds: [],
      attempt: { text in
        let batchSeed = UInt64(text) ?? 0
        _ = MachinesFuzz.dissectors(runs: 1_000, seed: batchSeed)
        _ = MachinesFuzz.stack(runs: 20, seed: batchSeed)
        return nil
      })
  }
}
