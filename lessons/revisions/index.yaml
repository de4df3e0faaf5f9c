# Written by `kubestep archive`. Transcripts are graded against these revisions.
format: 1
revisions:
  - {subject: lesson-selectors, number: 1, releases: ["0.2.0"], contents: ["8f382129edd620e00c0801498632ea42"]}
  - {subject: lesson-pod-network, number: 1, releases: ["0.2.0"], contents: ["a9f2fd8f6ba40d38e39a10dd7ae03e0b"]}
  - {subject: lesson-flannel, number: 1, releases: ["0.2.0"], contents: ["3c80e05daa47dc7b44953bd95946c458"]}
  - {subject: lesson-docker-and-kubernetes, number: 1, releases: ["0.4.0"], contents: ["31735e77c56b7c0eee93b0e6dd675abe"]}
  - {subject: lesson-architecture, number: 1, releases: ["0.4.0"], contents: ["a2461f2e2470b7aaa7b8f89c3917f8c0"]}
  - {subject: lesson-selectors, number: 2, releases: ["0.4.0"], contents: ["5d4f129b6537e9bf7f073bc6da66ab0b"]}
  - {subject: lesson-pod-network, number: 2, releases: ["0.4.0"], contents: ["cf29ee3ddc0bcce389fb42c960643f15"]}
  - {subject: lesson-flannel, number: 2, releases: ["0.4.0"], contents: ["c4940584aec4b41c6c5936958db5c327"]}
  - {subject: lesson-services, number: 1, releases: ["0.4.0"], contents: ["09ded7cf8da6345ea75898ebe6990ddb"]}
  - {subject: lesson-ingress, number: 1, releases: ["0.4.0"], contents: ["2ba0751797dc865fd3d627e3c10e95f9"]}
  - {subject: quiz, number: 1, releases: ["0.4.0"], contents: ["64984d331b9dd3135fdc07e3f312e500"]}
  - {subject: exam, number: 1, releases: ["0.4.0"], contents: ["f9ce85bd496b0fdb17a6d2beebe02ebb"]}
  - {subject: interview, number: 1, releases: ["0.4.0"], contents: ["0b40192a08a6249fb1a9186aa9516eff"]}
