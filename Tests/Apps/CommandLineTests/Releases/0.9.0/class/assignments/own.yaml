format: 1
id: "own"
lesson: "./own.zip"
