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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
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
          git diff --unified=0 requirements.lock | grep -E '^[-+][a-z]' || true
      - run: make site ARGS=--strict
      - run: make test
        if: ${{ !cancelled() && steps.upgrade.outcome == 'success' }}
      - name: Test with the newest themes, plugins and site generators
        if: ${{ !cancelled() && steps.upgrade.outcome == 'success' }}
        run: |
          make materialx MATERIALX_PINS=
          make test-extended ARGS="-m 'materialx or not (lowest or data or browser)' tests/guest tests/site/test_materialx.py tests/browser/test_materialx.py"
  exhaustive:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          # The upgrade tests run earlier releases.
          fetch-depth: 0
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: "26"
      # ci.yml fills this cache.
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: build/data
          key: data-${{ hashFiles('tools/data.toml') }}
          restore-keys: data-
      - run: make data
      - run: bash .ci/run exhaustive
        env:
          APIGLOT_MAINTAINER: ${{ vars.APIGLOT_MAINTAINER }}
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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version-file: .python-version
      - run: pipx install --python python .
      - run: bash .ci/readme
      # The Makefile needs a POSIX system.
      - run: make site test
        if: ${{ !cancelled() && runner.os == 'macOS' }}
