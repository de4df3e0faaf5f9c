format: 1
id: "week-1"
title: "Labels and selectors"
lesson: "selectors"
attempts: 2
opens: "2026-12-01 08:00:00 +00:00"
closes: "2999-01-01 23:59:59 +00:00"
