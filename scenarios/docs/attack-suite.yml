# Runs the attacks of scenarios/attacks-v3 for every pull request, and with more seeds every night.
# Copy it to .github/workflows. It needs no secrets.
name: Attacks

on:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read
  security-events: write # for the alerts

jobs:
  attacks:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Carry out the attacks
        run: ./omerta suite scenarios/attacks-v3 --replications ${{ github.event_name == 'schedule' && 100 || 10 }}
      - name: Show what did not hold beside the code
        # Pull requests from forks may not write alerts.
        if: (success() || failure()) && !github.event.pull_request.head.repo.fork
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: out/latest/results.sarif
          category: attacks
      - name: Keep the report
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: attacks
          path: |
            out
            !out/latest
