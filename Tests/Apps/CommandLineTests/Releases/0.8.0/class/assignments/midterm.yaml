format: 1
id: "midterm"
title: "期中考试"
exam: {minutes: 12, tasks: 2, topics: ["ckad"]}
accommodations:
  - {learner: "s01", extraMinutes: 5}
  - {learner: "s02@example.edu", extraMinutes: 5}
  - {learner: "s01", attempts: 2}
