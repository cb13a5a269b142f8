# Runs CheckDatabase and the database tests on the servers that the build cannot install, in their free containers.
# Starting it accepts the licences of those containers.
name: databases

on:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  database:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        name: [oracle, sqlserver, db2]
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/tools
      - run: .ci/database ${{ matrix.name }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-reports-${{ strategy.job-index }}
          path: |
            **/target/*-reports/
            **/target/tests-*.log
          retention-days: 7
