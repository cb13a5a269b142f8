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
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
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
