format: 1
id: week-3-selectors
lesson: selectors
pass: 70
due: 2026-12-20 23:59 +08:00
