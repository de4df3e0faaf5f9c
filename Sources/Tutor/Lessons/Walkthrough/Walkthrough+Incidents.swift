import Console
import Judging
import LessonContent
import Messages
import Resources
import Scoring

/// Tasks with an `incident`, whose goal, hints and solution come from a fault that is drawn when the
/// step begins.
extension Walkthrough {
  package var hiddenSetups: Int { incidentFaults.count }

  /// Breaks the application if the step asks for that. Returns the reason if it cannot.
  mutating func beginIncident() -> Incident.Obstacle? {
    guard let source = step.incident else { return nil }
    let drawn: Result<Incident, Incident.Obstacle> = Incident.draw(
      from: source.faults, on: source.url, in: console, after: incidentFaults)
    switch drawn {
    case .failure(let obstacle): return obstacle
    case .success(let found):
      incident = found
      incidentFaults.append(found.fault.id)
      restoreConsole(to: found.broken)
      console.settings.hidesCauses = true
      return nil
    }
  }

  /// Ends a step whose incident could not begin.
  mutating func leaveUnchecked(_ obstacle: Incident.Obstacle) {
    score.steps[index].settle(.unchecked)
    page { $0.explain(obstacle) }
    phase = .over
  }

  mutating func showAlert() {
    guard let incident else { return }
    page { page in
      page.blank()
      page.announce(incident)
    }
  }

  mutating func showPostmortem() {
    guard let incident, !settings.withholdsSolutions else { return }
    page { $0.showPostmortem(of: incident) }
  }
}
