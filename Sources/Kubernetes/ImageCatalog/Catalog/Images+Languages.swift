extension ImageRegistry {
  /// Language runtimes. An interactive interpreter exits at once if it has no input.
  static let languages: [ImageRecipe] = [
    ImageRecipe(
      "library/python",
      ImageTags(
        "2.7.18 3.4.10 3.5.10 3.6.15 3.7.17 3.8.20 3.9.24 3.10.19 3.11.14 3.12.12 3.13.9 3.14.0",
        variants: "alpine slim"), megabytes: 380, small: 45, runs: ["python3"],
      environment: ["PYTHON_VERSION": "{version}", "LANG": "C.UTF-8"], isForBuilding: true),
    ImageRecipe(
      "library/node",
      ImageTags(
        "4.9.1 6.17.1 7.10.1 8.17.0 9.11.2 10.24.1 11.15.0 12.22.12 13.14.0 14.21.3 15.14.0 16.20.2 17.9.1 18.20.8 19.9.0 20.19.5 21.7.3 22.21.0 23.11.1 24.10.0",
        names: [
          ("lts", "22"), ("current", "24"), ("gallium", "16"), ("hydrogen", "18"), ("iron", "20"),
          ("jod", "22"),
        ], variants: "alpine slim", hasEveryMinor: true), megabytes: 400,
      small: 75, entrypoint: ["docker-entrypoint.sh"], runs: ["node"],
      environment: ["NODE_VERSION": "{version}"],
      users: [ImageUser(name: "node", number: 1000, home: "/home/node", shell: "/bin/bash")],
      isForBuilding: true),
    ImageRecipe(
      "library/golang",
      ImageTags(
        "1.9.7 1.10.8 1.11.13 1.12.17 1.13.15 1.14.15 1.15.15 1.16.15 1.17.13 1.18.10 1.19.13 1.20.14 1.21.13 1.22.12 1.23.12 1.24.9 1.25.3",
        variants: "alpine"), megabytes: 300, small: 85, runs: ["bash"],
      environment: ["GOLANG_VERSION": "{version}", "GOPATH": "/go"], folder: "/go",
      isForBuilding: true),
    ImageRecipe(
      "library/perl",
      ImageTags(
        "5.18.4 5.20.3 5.22.4 5.24.4 5.26.3 5.28.3 5.30.3 5.32.1 5.34.3 5.36.3 5.38.5 5.40.3 5.42.0",
        names: [("stable", "5.42")], variants: "slim threaded bookworm bullseye buster"),
      megabytes: 340, small: 55,
      runs: ["perl"], folder: "/usr/src/app", isForBuilding: true),
    ImageRecipe(
      "library/ruby",
      ImageTags(
        "2.5.9 2.6.10 2.7.8 3.0.7 3.1.7 3.2.9 3.3.10 3.4.7", variants: "alpine slim"),
      megabytes: 380, small: 75, runs: ["irb"], environment: ["RUBY_VERSION": "{version}"],
      greeting: ["Switch to inspect mode."], endsWith: 0,
      isForBuilding: true),
    ImageRecipe(
      "library/openjdk",
      ImageTags("8 11 17 21", variants: "jdk jre slim alpine oracle", hasLatest: false),
      megabytes: 240, small: 210, runs: ["jshell"],
      environment: ["JAVA_HOME": "/usr/local/openjdk-{series}", "LANG": "C.UTF-8"],
      // From 17 on, the default tags are built on Oracle Linux.
      presets: Dictionary(
        uniqueKeysWithValues: ["17", "21"].flatMap { series in
          ["", "-jdk", "-oracle"].map {
            (series + $0, ["JAVA_HOME": "/usr/java/openjdk-" + series])
          }
        }), greeting: ["|  Welcome to JShell"], endsWith: 0),
    ImageRecipe(
      "library/eclipse-temurin",
      ImageTags("8 11 17 21 25", variants: "jdk jre alpine focal jammy noble"),
      on: .ubuntu, megabytes: 200, small: 140, runs: ["jshell"],
      environment: ["JAVA_HOME": "/opt/java/openjdk", "LANG": "en_US.UTF-8"],
      greeting: ["|  Welcome to JShell"],
      endsWith: 0, tools: "curl wget openssl"),
    ImageRecipe(
      "library/rust",
      ImageTags(
        "1.60.0 1.70.0 1.75.0 1.80.1 1.85.1 1.90.0",
        variants: "alpine slim",
        hasEveryMinor: true),
      megabytes: 560, small: 280, runs: ["bash"], environment: ["RUST_VERSION": "{version}"],
      isForBuilding: true),
    ImageRecipe(
      "library/gcc", ImageTags("9.5.0 10.5.0 11.5.0 12.5.0 13.4.0 14.3.0 15.2.0"), megabytes: 500,
      runs: ["bash"], environment: ["GCC_VERSION": "{version}"], isForBuilding: true),
    ImageRecipe(
      "library/maven",
      ImageTags(
        "3.5.4 3.6.3 3.8.8 3.9.11",
        variants: "alpine slim eclipse temurin amazoncorretto openjdk jdk 8 11 17 21"), on: .ubuntu,
      megabytes: 240,
      runs: ["mvn"], environment: ["JAVA_HOME": "/opt/java/openjdk", "LANG": "en_US.UTF-8"],
      greeting: ["[INFO] BUILD FAILURE", "[ERROR] No goals have been specified for this build."],
      endsWith: 1, tools: "curl git wget openssl"),
  ]
}
