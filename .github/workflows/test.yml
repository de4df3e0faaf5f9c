name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        # The oldest supported toolchain, and the one that a newcomer downloads.
        image: ["swift:6.3-bookworm", "swift:latest"]
    runs-on: ubuntu-latest
    container:
      image: ${{ matrix.image }}
      options: --init
    env:
      # The checkout belongs to the runner's user, and the container runs as root.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - run: apt-get update && apt-get install --yes make zstd
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - if: github.event_name != 'schedule'
        uses: actions/cache@v6
        with:
          path: .build
          key: build-${{ matrix.image }}-${{ hashFiles('Package.swift') }}-${{ github.sha }}
          restore-keys: build-${{ matrix.image }}-${{ hashFiles('Package.swift') }}-
      - if: github.event_name != 'schedule'
        run: make restore-times test test-slow
      - if: github.event_name == 'schedule'
        run: make test-full simulate FIRST=$((GITHUB_RUN_NUMBER * 50))
