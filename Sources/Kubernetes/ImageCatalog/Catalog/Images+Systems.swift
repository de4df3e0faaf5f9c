extension ImageRegistry {
  /// Base operating system images. Their shell exits at once if it has no input. `on` defaults to
  /// Debian, and `small` is the size of a small variant, such as `slim`, in megabytes.
  static let systems: [ImageRecipe] = [
    ImageRecipe(
      "library/busybox",
      ImageTags(
        "1.24.2 1.25.1 1.26.2 1.27.2 1.28.4 1.29.3 1.30.1 1.31.1 1.32.1 1.33.1 1.34.1 1.35.0 1.36.1 1.37.0",
        names: [("stable", "1.36"), ("unstable", "1.37")], variants: "glibc musl uclibc"),
      on: .busybox, megabytes: 2, runs: ["sh"]),
    ImageRecipe(
      "library/alpine",
      ImageTags(
        "2.7 3.5.3 3.6.5 3.7.3 3.8.5 3.9.6 3.10.9 3.11.13 3.12.12 3.13.12 3.14.10 3.15.11 3.16.9 3.17.10 3.18.12 3.19.8 3.20.7 3.21.4 3.22.1",
        names: [("edge", "3.22")]), on: .alpine, megabytes: 3, runs: ["/bin/sh"]),
    ImageRecipe(
      "library/debian",
      ImageTags(
        "8.11 9.13 10.13 11.11 12.11 13.1",
        names: [
          ("jessie", "8"), ("stretch", "9"), ("buster", "10"), ("bullseye", "11"),
          ("bookworm", "12"), ("trixie", "13"), ("stable", "13"), ("oldstable", "12"),
        ], variants: "slim backports"), megabytes: 48, small: 28, runs: ["bash"]),
    ImageRecipe(
      "library/ubuntu",
      ImageTags(
        dated: [
          ("trusty", "14.04"), ("xenial", "16.04"), ("bionic", "18.04"), ("focal", "20.04"),
          ("jammy", "22.04"), ("noble", "24.04"),
        ]), on: .ubuntu, megabytes: 29, runs: ["/bin/bash"]),
    ImageRecipe(
      "library/centos", ImageTags("6.10 7.9 8.4", variants: "centos7 centos8"), on: .redhat,
      megabytes: 83, runs: ["/bin/bash"]),
    ImageRecipe(
      "library/fedora", ImageTags("38 39 40 41 42 43"), on: .redhat, megabytes: 60,
      runs: ["/bin/bash"]),
    ImageRecipe(
      "library/rockylinux", ImageTags("8.9 9.3", variants: "minimal", hasLatest: false),
      on: .redhat, megabytes: 70, runs: ["/bin/bash"]),
    ImageRecipe(
      "library/amazonlinux", ImageTags("1 2 2023"), on: .redhat, megabytes: 54,
      runs: ["/bin/bash"]),
    ImageRecipe(
      "library/bash", ImageTags("4.4.23 5.0.18 5.1.16 5.2.37 5.3.3", variants: "alpine"),
      on: .alpine, megabytes: 6, entrypoint: ["docker-entrypoint.sh"], runs: ["bash"], tools: "bash"
    ),
    // This image has no version numbers, so its versions are empty.
    ImageRecipe(
      "library/hello-world", ImageTags("", names: [("linux", "")]), on: .distroless, megabytes: 1,
      runs: ["/hello"]),
  ]
}
