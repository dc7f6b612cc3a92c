name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        java: ['17', '25']
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - name: Build, check and test
        run: mvn -B verify -Pfull
      - name: Keep the test reports of a failure
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-jdk${{ matrix.java }}
          path: '**/target/surefire-reports'
          retention-days: 7

  coverage:
    name: Coverage
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - name: Measure and check the coverage
        run: .ci/coverage
      - name: Keep the reports
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: coverage
          path: '**/target/site/jacoco'
          retention-days: 7

  javascript:
    name: JavaScript
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: '20'
          cache: npm
          cache-dependency-path: .ci/js/package-lock.json
      - name: Check layout, lint and types, test, and pack
        run: .ci/javascript

  acceptance:
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/acceptance --shard 1/3
          - .ci/acceptance --shard 2/3
          - .ci/acceptance --shard 3/3
          - .ci/long
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: | # the last is the default; MixedJavaIT needs both
            25
            17
          cache: maven
      - name: Test with real clusters, programs and a browser
        run: ${{ matrix.command }}
      - name: Keep the test reports and screenshots of a failure
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: acceptance-reports-${{ strategy.job-index }}
          path: |
            **/target/failsafe-reports
            **/target/long-run-reports
            examples/acceptance/target/screenshots
          retention-days: 7
