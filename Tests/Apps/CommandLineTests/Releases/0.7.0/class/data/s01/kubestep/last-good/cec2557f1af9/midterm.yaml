format: 1
id: "midterm"
title: "期中考试"
exam: {minutes: 12, tasks: 2, topics: ["ckad"]}
solutions: "2999-01-01 00:00:00 +00:00"
accommodations:
  - {learner: "s01", minutes: 17}
  - {learner: "s01", attempts: 2}
