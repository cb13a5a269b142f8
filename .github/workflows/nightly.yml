# Every test, each night and for the tag of each release.
name: nightly

on:
  schedule:
    - cron: '43 1 * * *'
  push:
    tags: ['**']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          # .ci/previous-release needs the history.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run all
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-reports
          path: |
            target/ci/
            **/target/tests-*.log
          retention-days: 7

  # The library uses internals of Quarkus, which any release can change. A failure here must not hold up a release.
  newest-quarkus:
    if: github.ref_type != 'tag'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/tools
      - run: .ci/run quarkus
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: newest-quarkus-reports
          path: |
            target/ci/
            src-it/target/servers/run/*/printed.log
            **/target/tests-*.log
          retention-days: 7
