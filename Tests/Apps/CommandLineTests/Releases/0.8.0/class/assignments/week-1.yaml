format: 1
id: "week-1"
lesson: "selectors"
attempts: 2
closes: "2999-01-01 23:59:59 +08:00"
decisions:
  - {learner: "s02@example.edu", accept: ["in-progress"], basis: "0d530f35/32472201599/open", percent: 50}
closed: "2026-12-31 20:28:45 +08:00"
