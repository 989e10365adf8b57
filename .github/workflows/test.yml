name: Tests
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  everything:
    name: cargo xtask test
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: Swatinem/rust-cache@v2
      - run: .ci/run

  systems:
    name: Build on ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v5
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask binary

  trunk:
    name: cargo xtask test trunk
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: Swatinem/rust-cache@v2
      - run: cargo install --locked trunk@0.21.14
      - run: cargo xtask test trunk

  site:
    name: cargo xtask test ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # The site with every link, and sample sites of other documentation tools.
        part: [site, tools]
    steps:
      - uses: actions/checkout@v5
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask test ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: matrix.part == 'tools'
        with:
          name: pictures of the sample sites
          path: target/tools/*.png

  dependencies:
    name: Dependencies and workflows
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: EmbarkStudios/cargo-deny-action@v2
      - run: npm audit --audit-level=high
      - run: npm audit --audit-level=high
        working-directory: site
      - uses: docker://rhysd/actionlint:1.7.12
