import Machines

extension World {
  /// The latest request that meets a condition and has ended because its name was not resolved.
  package func lastFailedLookup(where isWanted: (SentRequest) -> Bool) -> SentRequest? {
    lastRequest { sent in
      guard [.unknownName, .nameServer].contains(sent.stages.failure) else { return false }
      let tool: HostProcess? = sent.tool.flatMap { network?.fabric.processes[$0] }
      return (tool == nil || tool?.exitStatus != nil) && isWanted(sent)
    }
  }
}
