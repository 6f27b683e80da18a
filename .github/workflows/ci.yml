# Checks the site and reports its doc-diff. Runs the program's tests too, unless a pull request or push changes only content.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  merge_group:
permissions: {}
concurrency:
  # A push is tested only for its own changes, so a later one must not replace its run.
  group: ci-${{ github.event_name == 'push' && github.run_id || github.ref }}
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
          BASE: ${{ github.event_name == 'pull_request' && 'HEAD^1' || github.event.merge_group.base_sha || github.event.before }}
  # The parts `slow` and `browser` include these tests.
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
          # A plugin or hook of the site may read the history.
          fetch-depth: 0
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      # The runner's image has Chromium. GitHub sets CI, so a browser test that finds none fails.
      - run: make test-site
  # GitHub limits anonymous downloads, so one job gets the test data for all parts.
  download:
    needs: scope
    if: needs.scope.outputs.changed != 'content'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        id: cache
        with:
          path: build/data
          key: data-${{ hashFiles('tools/data.toml') }}
          # After a failed run or a change to the manifest, only the missing files are downloaded.
          restore-keys: data-
      - run: make data
        id: download
        timeout-minutes: 40
      - uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: build/data
          key: ${{ steps.download.outcome == 'success' && steps.cache.outputs.cache-primary-key || format('data-partial-{0}-{1}', github.run_id, github.run_attempt) }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: test-data
          path: build/data
          include-hidden-files: true
          overwrite: true
          retention-days: 7
  part:
    needs: download
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # `.ci/run --list` prints these, `maintainer`, and `exhaustive`, which newest.yml runs.
        part: [lint, quick, next-python, browser, server, data, slow]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          # The upgrade tests run earlier releases.
          fetch-depth: 0
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        if: matrix.part == 'next-python'
        with:
          python-version: "3.15"
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        if: matrix.part != 'lint' && matrix.part != 'next-python'
        with:
          name: test-data
          path: build/data
      - run: bash .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
  # Apiglot's README, manual steps and house style. The owner of a site may change those, so `test` does not need this job.
  maintainer:
    needs: scope
    if: vars.APIGLOT_MAINTAINER && needs.scope.outputs.changed != 'content'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      - run: bash .ci/run maintainer
  # One check for branch protection to require, whatever the parts are called.
  test:
    needs: [docs, scope, site, download, part]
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
