name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      options: --init
    steps:
      - run: apt-get update && apt-get install --yes make
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: make dist test-dist CASES="archive deb wheel"
      - run: make publish
        env:
          TAG: ${{ github.ref_name }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
