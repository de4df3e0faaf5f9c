/// A change to the members of an etcd cluster.
package enum MembershipChange: Sendable {
  case add(peerURLs: [String], isLearner: Bool)
  case remove(UInt64)
  case promote(UInt64)
}

extension Etcd {
  package struct UnstartedMember: Sendable {
    package let id: UInt64
    let peerURLs: [String]
    let isLearner: Bool
  }

  /// A row of the member list. A member that has not started has no name and no client URLs.
  package struct ListedMember: Sendable {
    package let id: UInt64
    package let name: String
    package let peerURLs: [String]
    package let clientURLs: [String]
    package let isLearner: Bool
  }

  package var listing: [ListedMember] {
    members.filter { !$0.isRemoved }.map {
      ListedMember(
        id: $0.id, name: $0.name, peerURLs: [$0.peerURL], clientURLs: [$0.clientURL],
        isLearner: $0.isLearner)
    }
      + unstarted.map {
        ListedMember(
          id: $0.id, name: "", peerURLs: $0.peerURLs, clientURLs: [], isLearner: $0.isLearner)
      }
  }

  private static let tooFewStarted: String =
    "re-configuration failed due to not enough started members"

  /// The error of `--strict-reconfig-check`, which is on by default; nil if the change keeps the quorum.
  ///
  /// Follows `mayAddMember` and `mayRemoveMember` in server/etcdserver/server.go.
  func refusal(of change: MembershipChange) -> String? {
    let started = members.count(where: \.isVoter)
    switch change {
    case .add(_, let isLearner):
      // A cluster of one may always grow, although it then has no quorum until the new member starts.
      if !isLearner, voterCount > 1, started <= (voterCount + 1) / 2 { return Self.tooFewStarted }
      return activeVoterCount < voterCount ? "unhealthy cluster" : nil
    case .remove(let id):
      guard let member = members.first(where: { $0.id == id && $0.isVoter }) else { return nil }
      if started - 1 <= (voterCount - 1) / 2 { return Self.tooFewStarted }
      return member.isUp && activeVoterCount - 1 <= (voterCount - 1) / 2 ? "unhealthy cluster" : nil
    case .promote: return nil
    }
  }

  /// Commits a change at a Unix time. Returns etcd's error if it is invalid.
  mutating func apply(_ change: MembershipChange, at time: Int64) -> String? {
    switch change {
    case .add(let urls, let isLearner):
      if listing.contains(where: { $0.peerURLs.contains(where: urls.contains) }) {
        return "Peer URLs already exists"
      }
      if isLearner, listing.contains(where: \.isLearner) {
        return "too many learner members in cluster"
      }
      let id = Self.memberID(urls.joined() + String(time))
      unstarted.append(UnstartedMember(id: id, peerURLs: urls, isLearner: isLearner))
    case .remove(let id):
      guard listing.contains(where: { $0.id == id }) else { return "member not found" }
      unstarted.removeAll { $0.id == id }
      if let index = members.firstIndex(where: { $0.id == id }) { members[index].isRemoved = true }
    case .promote(let id):
      guard let member = listing.first(where: { $0.id == id }) else { return "member not found" }
      guard member.isLearner else { return "can only promote a learner member" }
      guard let index = members.firstIndex(where: { $0.id == id && $0.isUp }) else {
        return "can only promote a learner member which is in sync with leader"
      }
      members[index].isLearner = false
    }
    checkLeader()
    return nil
  }

  /// Starts a removed etcd process as the newly added member with the same peer URL. Returns false
  /// if no such member was added.
  mutating func join(_ index: Int) -> Bool {
    let url = members[index].peerURL
    guard let entry = unstarted.firstIndex(where: { $0.peerURLs.contains(url) }) else {
      return false
    }
    let added = unstarted.remove(at: entry)
    members[index].assignedID = added.id
    members[index].isLearner = added.isLearner
    members[index].isRemoved = false
    return true
  }

  mutating func resetMembership() {
    unstarted = []
    for index in members.indices {
      members[index].assignedID = nil
      members[index].isLearner = false
      members[index].isRemoved = false
    }
  }
}
