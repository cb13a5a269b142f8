# The long runs of what ".ci/run all" runs briefly, and the mutation tests. The number of the run is its seed.
name: soak

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: chaos
            arguments: -Dsoak -Dtest=ChaosTest,HammerTest -pl idempotent-cdi -am test
          - name: load
            arguments: -Dsoak -Pfull -Dgroups=nightly -pl idempotent-jaxrs-filter -am test
          - name: redeployments
            arguments: -Dsoak -Pfull -Dtest=None -Dit.test=WildFlyIT,OpenLibertyIT verify
          - name: pools
            arguments: -Dsoak -Pfull -Dtest=None -Dit.test=ServerGuaranteeIT verify
          - name: crashes
            arguments: -Dsoak -Pfull -Dtest=None -Dit.test=CrashIT,RollingUpgradeIT verify
          - name: fuzzing
            arguments: -Dtest='*FuzzTest' -Dfuzz.seconds=600 -pl idempotent-jaxrs-filter -am test
          - name: mutations
            arguments: -Pmutation -pl idempotent-jaxrs-filter -am process-test-classes
    steps:
      - uses: actions/checkout@v5
        with:
          # .ci/previous-release needs the history.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - run: .ci/previous-release
      - run: mvn ${{ matrix.arguments }} -Dsoak.seed=${{ github.run_number }} -Dfuzz.seed=${{ github.run_number }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: reports-${{ matrix.name }}
          path: |
            **/target/*-reports/
            **/target/fuzz/
            **/target/pit-*/
            **/target/tests-*.log
          retention-days: 14
