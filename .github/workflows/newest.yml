# Tries the newest Python and dependencies each week. The lock files hide them from ci.yml, but users install them.
# Also runs the repetitions that ci.yml leaves out, and the README's commands on Windows and macOS.
name: newest
on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions: {}
jobs:
  test:
    name: Python ${{ matrix.python }}
    strategy:
      fail-fast: false
      matrix:
        # The newest Python, and the newest one that has a wheel of the CEL library.
        python: ["3.x", "3.14"]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    permissions:
      contents: read
    env:
      # Otherwise the Makefile prefers a Python of the runner that has the CEL library.
      PYTHON: python
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: ${{ matrix.python }}
          check-latest: true
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      - name: Upgrade the dependencies
        id: upgrade
        run: |
          make lock ARGS=--upgrade
          git diff --unified=0 tools/requirements.lock | grep -E '^[-+][a-z]' || true
      - run: make site ARGS=--strict
      - run: make test-full
        if: ${{ !cancelled() && steps.upgrade.outcome == 'success' }}
      - name: Test with the newest themes, plugins and site generators
        if: ${{ !cancelled() && steps.upgrade.outcome == 'success' }}
        run: |
          make materialx MATERIALX_PINS=
          make test-extended ARGS="-m 'materialx or not (lowest or data or browser)' tests/guest tests/site/test_materialx.py tests/browser/test_materialx.py"
  exhaustive:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The upgrade tests run earlier releases.
          fetch-depth: 0
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      # ci.yml fills this cache.
      - uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
        with:
          path: build/data
          key: data-${{ hashFiles('tools/data.toml') }}
          restore-keys: data-
      - run: make data
      - run: bash .ci/run exhaustive
        env:
          APIGLOT_MAINTAINER: ${{ vars.APIGLOT_MAINTAINER }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: always()
        with:
          name: cpu-times-exhaustive
          path: build/cpu-times.tsv
          overwrite: true
  readme:
    name: README on ${{ matrix.system }}
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 40
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - run: pipx install --python python .
      - run: bash .ci/readme
      # The Makefile needs a POSIX system.
      - run: make site test-full
        if: ${{ !cancelled() && runner.os == 'macOS' }}
