name: All tests

on:
  schedule:
    - cron: "17 3 * * *"
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    name: shard ${{ matrix.shard }} of all tests
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-python@v6
        with: {python-version: "3.15"}
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      - uses: actions/setup-go@v6
        with: {go-version: "1.27", cache: false}
      - uses: mamba-org/setup-micromamba@v2
      - run: micromamba create -y -p "$RUNNER_TEMP/gcc" -c conda-forge gcc=16 && echo "$RUNNER_TEMP/gcc/bin" >>"$GITHUB_PATH"
      - name: Run every test once
        # It installs packages, and starts containers and VMs.
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run --all ${{ matrix.shard }}/4
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: reports-${{ matrix.shard }}
          path: |
            target/ci
            */target/*-reports
            */*/target/*-reports
