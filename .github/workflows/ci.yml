# Checks the site and reports its doc-diff. Runs the program's tests too, unless a pull request changes only content.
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
  docs:
    uses: ./.github/workflows/docs.yml
    permissions:
      contents: read
      pull-requests: write
    with:
      package: .
      ack: .github/acknowledgements.yml
  scope:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    outputs:
      changed: ${{ steps.scope.outputs.changed }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0
      - id: scope
        run: echo "changed=$(bash .ci/scope "$BASE")" >> "$GITHUB_OUTPUT"
        env:
          # Empty for a push, which runs everything.
          BASE: ${{ github.event_name == 'pull_request' && 'HEAD^1' || github.event.merge_group.base_sha }}
  # The part `slow` includes these tests.
  site:
    needs: scope
    if: needs.scope.outputs.changed == 'content'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: make test-all ARGS=tests/test_site.py WORKERS=0
  part:
    needs: scope
    if: needs.scope.outputs.changed != 'content'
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
    needs: [docs, scope, site, part]
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - run: test "$DOCS $TESTS" = "success success"
        env:
          DOCS: ${{ needs.docs.result }}
          TESTS: ${{ needs.scope.outputs.changed == 'content' && needs.site.result || needs.part.result }}
