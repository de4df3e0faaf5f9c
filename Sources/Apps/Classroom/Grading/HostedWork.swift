import AppSupport
import Assignments
import Driver
import Scoring
import TranscriptFormat

/// Groups the transcripts in the state folders of a class's students into attempts at the same work.
package struct HostedWork {
  /// How grading treats one file.
  enum Verdict {
    /// The file is not in such a folder.
    case unrelated
    /// The file is in a student's folder, but is irrelevant or belongs to another file's group.
    case ignored
    /// A group of attempts at the same work. Only the group's first file gets this verdict.
    case attempts([AttemptFile], AssignmentFile?)
    /// The practice copy of an assignment that the learner has not started.
    case practice(Transcript)
    /// No assignment of the class has the transcript's assignment ID.
    case unassigned(SessionStart, isSameWork: Bool)
  }

  /// The learner IDs of the folders seen so far.
  private(set) var learners: Set<String> = []
  let namedClass: NamedClass
  private let assignment: AssignmentFile?
  private let includesPractice: Bool
  private let classAssignments: ClassAssignments
  /// The verdicts of one state folder at a time, because a folder's files are read consecutively.
  private var verdicts: (state: String, byPath: [String: Verdict]) = ("", [:])

  package init(
    in namedClass: NamedClass, assignment: AssignmentFile?, includesPractice: Bool,
    course: SessionFactory
  ) {
    self.namedClass = namedClass
    self.assignment = assignment
    self.includesPractice = includesPractice
    classAssignments = ClassAssignments(course: course)
  }

  mutating func verdict(on path: String) -> Verdict {
    guard let path = Disk.realPath(path), let state = namedClass.stateFolder(containing: path)
    else {
      return .unrelated
    }
    if verdicts.state != state {
      verdicts = (state, [:])
      for student in StudentFolder(state, includesPractice: true).byStudent {
        learners.insert(student.learner)
        let found: [String: Verdict] = group(student, in: state)
        verdicts.byPath.merge(found) { $1 }
      }
    }
    return verdicts.byPath[path] ?? .ignored
  }

  private func group(_ student: StudentFolder, in state: String) -> [String: Verdict] {
    var verdicts: [String: Verdict] = [:]
    var groups: [[String]: [AttemptFile]] = [:]
    var practice: [(path: String, transcript: Transcript)] = []
    for file in student.files {
      guard let start = file.start else {
        // A damaged file also gets a row of its own.
        verdicts[file.path] = .attempts([file], nil)
        continue
      }
      if !start.assignment.isEmpty {
        if let assignment, assignment.id != start.assignment {
          guard classAssignments.lacks(start.assignment, near: state) else { continue }
          verdicts[file.path] = .unassigned(start, isSameWork: file.isSameWork(as: assignment))
          continue
        }
        groups[[start.assignment], default: []].append(file)
      } else if includesPractice, start.kind != .sandbox {
        groups[["", start.learner, start.kind == .lesson ? start.lesson : file.path], default: []]
          .append(file)
      } else if assignment?.mode == start.kind,
        start.kind != .lesson || assignment?.work == .lesson(start.lesson),
        let transcript = try? Transcript(parsing: file.text, isBrief: true),
        !transcript.lines.isEmpty
      {
        practice.append((file.path, transcript))
      }
    }
    for (key, files) in groups {
      let file: AssignmentFile? = assignment ?? classAssignments.file(key[0], near: state)
      verdicts[files[0].path] = .attempts(file.map(student.attempts) ?? files.oldestFirst, file)
    }
    if groups.isEmpty,
      let best = practice.max(by: {
        Points($0.transcript.items).score < Points($1.transcript.items).score
      })
    {
      verdicts[best.path] = .practice(best.transcript)
    }
    return verdicts
  }
}
