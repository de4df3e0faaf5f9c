import Assignments
import Grades
import Messages

/// Who handed in a file, according to its path.
enum Sender: Hashable {
  /// The roster ID of the student.
  case listed(String)
  /// A learning platform's label for someone whom no roster identifies.
  case platform(String)
  /// A folder or file name that looks like an ID, in a class without a roster.
  case named(String)

  var label: String {
    switch self {
    case .listed(let label), .platform(let label), .named(let label): label
    }
  }
}

/// One student's attempts at one piece of work.
struct Portfolio {
  struct File {
    /// In the gradebook's spool.
    let position: Int
    let name: String
    /// True if the file is the one that the platform's `Upload` is about.
    let isUploaded: Bool
  }

  let assignment: AssignmentFile?
  /// Empty if the work is unknown.
  let work: String
  /// The canonical ID of the student; nil if it is unknown.
  var owner: String?
  var sender: Sender?
  /// The student's ID and name, for messages.
  var label: String = ""
  var files: [File] = []
  /// The spool positions of the attempts that a class server recorded.
  var hosted: [Int] = []
  /// What the learning platform says about the submission.
  var upload: Upload?
  /// How to correct a file that counts for nobody, or for an ID that is in doubt.
  var advice: Text?
}

/// The portfolios of a class. Files from different senders are never in the same one.
struct Portfolios {
  private struct Key: Hashable {
    let work: String
    var owner: String?
    var sender: Sender?
  }

  private(set) var all: [Portfolio] = []
  /// Portfolio indices by owner, by sender, and by both.
  private var indices: [Key: [Int]] = [:]

  subscript(index: Int) -> Portfolio {
    get { all[index] }
    _modify { yield &all[index] }
  }

  /// Finds the portfolio for an attempt, or starts one.
  ///
  /// - Parameter new: the portfolio to start, with what is known about the attempt.
  mutating func index(for new: Portfolio, isHosted: Bool) -> Int {
    guard let index = match(for: new), !isHosted || all[index].hosted.isEmpty else {
      all.append(new)
      register(all.count - 1, unless: [])
      return all.count - 1
    }
    let known: [Key] = keys(of: all[index])
    all[index].owner = all[index].owner ?? new.owner
    all[index].sender = all[index].sender ?? new.sender
    register(index, unless: known)
    return index
  }

  /// True if another sender's files have the same ID, and no roster says that it is this sender's.
  func isShared(_ portfolio: Portfolio) -> Bool {
    if case .listed = portfolio.sender { return false }
    guard portfolio.sender != nil, let owner = portfolio.owner else { return false }
    return indices[Key(work: portfolio.work, owner: owner), default: []].count > 1
  }

  /// Another portfolio of the same sender on a platform, which has a different ID.
  func sibling(of portfolio: Portfolio) -> Portfolio? {
    guard case .platform = portfolio.sender else { return nil }
    let own: [Int] = indices[Key(work: portfolio.work, sender: portfolio.sender)] ?? []
    return own.first { all[$0].owner != portfolio.owner }.map { all[$0] }
  }

  private func match(for new: Portfolio) -> Int? {
    guard !new.work.isEmpty else { return nil }
    let first = { (owner: String?, sender: Sender?) -> Int? in
      indices[Key(work: new.work, owner: owner, sender: sender)]?.first
    }
    if let exact = first(new.owner, new.sender) { return exact }
    // Otherwise join a portfolio whose sender or owner is not known yet.
    if let index = first(new.owner, nil), all[index].sender == nil { return index }
    if let index = first(nil, new.sender), all[index].owner == nil { return index }
    return nil
  }

  private func keys(of portfolio: Portfolio) -> [Key] {
    let keys: Set<Key> = [
      Key(work: portfolio.work, owner: portfolio.owner),
      Key(work: portfolio.work, sender: portfolio.sender),
      Key(work: portfolio.work, owner: portfolio.owner, sender: portfolio.sender),
    ]
    return keys.filter { $0.owner != nil || $0.sender != nil }
  }

  private mutating func register(_ index: Int, unless known: [Key]) {
    for key in keys(of: all[index]) where !known.contains(key) {
      indices[key, default: []].append(index)
    }
  }
}
