format: 1
id: "week-1"
lesson: "selectors"
attempts: 2
closes: "2999-01-01 23:59:59 +08:00"
decisions:
  - {learner: "s02@example.edu", accept: ["in-progress"], basis: "50dfe47a/32472201599/open", percent: 50}
closed: "2027-01-06 03:26:27 +08:00"
