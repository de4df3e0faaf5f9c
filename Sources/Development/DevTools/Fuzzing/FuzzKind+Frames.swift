import Machines

extension FuzzKind {
  /// Frames for the dissectors and the kernels, a thousand an input.
  static func frames(seed: UInt64) -> FuzzKind {
    FuzzKind(
      "frames", extremes: 0, seed: seed, extreme: { _ in "" },
      random: { String($0.below(1 << 30)) }, seeds: [],
      attempt: { text in
        let own = UInt64(text) ?? 0
        _ = MachinesFuzz.dissectors(runs: 1_000, seed: own)
        _ = MachinesFuzz.stack(runs: 20, seed: own)
        return nil
      })
  }
}
