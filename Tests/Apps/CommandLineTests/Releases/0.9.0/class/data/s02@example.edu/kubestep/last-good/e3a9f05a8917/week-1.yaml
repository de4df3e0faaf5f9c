format: 1
id: "week-1"
lesson: "selectors"
attempts: 2
closes: "2999-01-01 23:59:59 +08:00"
