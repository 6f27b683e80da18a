# Runs this repository's checks and tests on a clean checkout.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  merge_group:
permissions: {}
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  part:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # `.ci/run --list` prints these.
        part: [lint, quick, browser, server, data, slow]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version: "3.11"
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        if: matrix.part != 'lint'
        with:
          path: build/data
          key: data-${{ hashFiles('tools/data.toml') }}
          # After a change to the manifest, only the new files are downloaded.
          restore-keys: data-
      - run: make data
        if: matrix.part != 'lint'
      - run: bash .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
  # One check for branch protection to require, whatever the parts are called.
  test:
    needs: part
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - run: test "$RESULT" = success
        env:
          RESULT: ${{ needs.part.result }}
