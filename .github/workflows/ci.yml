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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - id: scope
        run: echo "changed=$(bash .ci/scope "$BASE")" >> "$GITHUB_OUTPUT"
        env:
          BASE: ${{ github.event_name == 'pull_request' && 'HEAD^1' || github.event.merge_group.base_sha || github.event.before }}
  # The parts `quick` and `browser` include these tests.
  site:
    needs: scope
    if: needs.scope.outputs.changed == 'content'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # A plugin or hook of the site may read the history.
          fetch-depth: 0
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        id: cache
        with:
          path: build/data
          key: data-${{ hashFiles('tools/data.toml') }}
          # After a failed run or a change to the manifest, only the missing files are downloaded.
          restore-keys: data-
      - run: make data
        id: download
        timeout-minutes: 40
      - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: build/data
          key: ${{ steps.download.outcome == 'success' && steps.cache.outputs.cache-primary-key || format('data-partial-{0}-{1}', github.run_id, github.run_attempt) }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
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
        part: [lint, quick, disk, next-python, browser, server, data, slow-1, slow-2]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The upgrade tests run earlier releases.
          fetch-depth: 0
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        if: matrix.part == 'next-python'
        with:
          python-version: "3.15"
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        if: matrix.part != 'lint' && matrix.part != 'next-python'
        with:
          name: test-data
          path: build/data
      - run: bash .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
      # Also after a failure or a timeout, when the times are needed most.
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always() && matrix.part != 'lint'
        with:
          name: cpu-times-${{ matrix.part }}
          path: build/cpu-times.tsv
          overwrite: true
  # Apiglot's README, manual steps and house style. The owner of a site may change those, so `test` does not need this job.
  maintainer:
    needs: scope
    if: vars.APIGLOT_MAINTAINER && needs.scope.outputs.changed != 'content'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      - run: bash .ci/run maintainer
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: cpu-times-maintainer
          path: build/cpu-times.tsv
          overwrite: true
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
