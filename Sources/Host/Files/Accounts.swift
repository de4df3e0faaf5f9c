/// The users and groups of a machine or container, parsed from `/etc/passwd` and `/etc/group`.
package struct Accounts: Sendable {
  package struct User: Hashable, Sendable {
    package let name: String
    package let number: Int64
    package let group: Int64
    package let home: String
    package let shell: String
  }

  package struct Group: Hashable, Sendable {
    package let name: String
    package let number: Int64
    package let members: [String]
  }

  package let users: [User]
  package let groups: [Group]

  package init(passwd: String, group: String) {
    users = Self.rows(passwd).compactMap { row in
      guard row.count > 3, let number = Int64(row[2]), let group = Int64(row[3]) else { return nil }
      return User(
        name: row[0], number: number, group: group, home: row.count > 5 ? row[5] : "/",
        shell: row.count > 6 ? row[6] : "")
    }
    groups = Self.rows(group).compactMap { row in
      guard row.count > 2, let number = Int64(row[2]) else { return nil }
      let members = row.count > 3 ? row[3].split(separator: ",").map(String.init) : []
      return Group(name: row[0], number: number, members: members)
    }
  }

  private static func rows(_ text: String) -> [[String]] {
    text.split(separator: "\n").map {
      $0.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    }
  }

  package func user(named name: String) -> User? { users.first { $0.name == name } }
  package func group(named name: String) -> Group? { groups.first { $0.name == name } }

  /// The name of the user with this user ID; nil if there is none.
  package func userName(of number: Int64) -> String? { users.first { $0.number == number }?.name }

  /// Resolves `USER[:GROUP]`, as passed to a Dockerfile's `USER`, `--user` or `su`. Each part is a
  /// name or a numeric ID (`GetExecUser` in moby/sys/user).
  package func find(_ text: String) throws(AccountProblem) -> (user: FileUser, home: String) {
    let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      .map(String.init)
    let name = parts.first ?? ""
    let groupName = parts.count > 1 ? parts[1] : ""
    let account = users.first {
      name.isEmpty ? $0.number == 0 : $0.name == name || String($0.number) == name
    }
    guard let number = account?.number ?? (name.isEmpty ? 0 : Int64(name)), number >= 0 else {
      throw AccountProblem(
        text: "unable to find user \(name): no matching entries in passwd file")
    }
    var group = account?.group ?? 0
    var supplementaryGroups: [Int64] = []
    if groupName.isEmpty {
      if let account {
        supplementaryGroups = groups.filter { $0.members.contains(account.name) }.map(\.number)
      }
    } else if let found = groups.first(where: {
      $0.name == groupName || String($0.number) == groupName
    })?.number ?? Int64(groupName) {
      group = found
    } else {
      throw AccountProblem(
        text: "unable to find group \(groupName): no matching entries in group file")
    }
    let all = [group] + supplementaryGroups.filter { $0 != group }
    return (FileUser(user: number, group: group, groups: all), account?.home ?? "/")
  }
}

/// The error for a user or group that cannot be resolved.
package struct AccountProblem: Error, Hashable, Sendable { package let text: String }
