format: 1
id: "week-1"
lesson: "selectors"
attempts: 2
closes: "2999-01-01 23:59:59 +08:00"
decisions:
  - {learner: "s02@example.edu", accept: ["in-progress"], basis: "ff8ced0d/32472201599/open", percent: 50}
closed: "2027-01-04 13:22:30 +08:00"
