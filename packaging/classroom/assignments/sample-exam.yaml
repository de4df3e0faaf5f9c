format: 1
id: sample-exam
exam: {topics: [ckad], tasks: 4, minutes: 30}
