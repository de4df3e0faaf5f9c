format: 1
id: "quiz-1"
quiz: {count: 3, topics: ["selectors"]}
due: "2026-12-01 23:59:59 +00:00"
