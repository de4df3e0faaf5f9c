format: 1
id: "quiz-1"
quiz: {count: 3, topics: ["selectors"]}
due: "2020-01-01 23:59:59 +08:00"
decisions:
  - {learner: "s01", accept: ["late"], basis: "e3b0c442/1577894399/open"}
