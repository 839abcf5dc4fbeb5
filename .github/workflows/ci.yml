name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  quick:
    name: quick tier
    runs-on: ubuntu-24.04
    timeout-minutes: 30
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
      - name: Run the README's test command without root
        run: .ci/run --only quick
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-quick
          path: |
            target/ci
            */target/*-reports
            */*/target/*-reports

  gate:
    name: shard ${{ matrix.shard }} of the gate
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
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
      - name: Run the static checks and the integration tests
        # It installs packages and creates network namespaces.
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run --only checks,integration ${{ matrix.shard }}/2
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.shard }}
          path: |
            target/ci
            */target/*-reports
            */*/target/*-reports

  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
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
      - name: Build the release
        run: node/package/release.sh "-Domerta.home=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: test -f "target/release/omerta-${GITHUB_REF_NAME#v}.deb"
      - name: Install the package and run a scenario
        working-directory: ${{ runner.temp }}
        run: |
          sudo apt-get update
          sudo apt-get install -y "$GITHUB_WORKSPACE"/target/release/omerta-*.deb
          omerta run /usr/share/omerta/scenarios/protocol/happy-path.yaml
          test -f /usr/share/omerta/site/index.html
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
