name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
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

  platforms:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    defaults:
      run:
        shell: bash
    steps:
      - name: Allow the chart's symbolic links and long paths
        if: runner.os == 'Windows'
        run: git config --global core.symlinks true && git config --global core.longpaths true
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - name: Build, and run the default tests
        run: mvn -B verify -Parchive --fail-at-end
      - name: Unpack the CLI archive
        run: unzip -q ledger-core/server/cli/archive/target/tallystick-cli-*.zip -d target && mv target/tallystick-[0-9]* target/cli
      - name: Run a development network
        if: runner.os != 'Windows'
        run: target/cli/bin/tallystick devnet --check
      - name: Create a node's keys with the Windows launcher
        if: runner.os == 'Windows'
        shell: cmd
        run: target\cli\bin\tallystick.cmd -d target\node init first
      - name: Keep the test reports of a failure
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.os }}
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

  site:
    name: Documentation site
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: '20'
      - name: Build the site
        run: sh .ci/site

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

  release:
    name: Release files
    if: github.ref_type == 'tag'
    needs: [verify, javascript, acceptance]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - name: Compare the tag with the version
        run: grep -qxF "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '17'
      - uses: actions/setup-node@v4
        with:
          node-version: '20'
      - name: Build the release, and try it as a new user
        run: sh .ci/release-check
      - name: Build it again, and compare
        run: sh .ci/reproducible target/release
      - uses: actions/upload-artifact@v4
        with:
          name: release-${{ github.ref_name }}
          path: target/release
          if-no-files-found: error
