# Publishes the package and the manual from a tag. tools/RELEASING.md has the steps before and after it.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions: {}
concurrency: release
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    outputs:
      manual: manual-${{ github.run_attempt }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.14"
      - name: Check that the tag was prepared for this repository
        run: python -m tools.release --check --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" --version "$GITHUB_REF_NAME"
      - name: Run the release checks
        run: make release-check
      - name: Build the wheel and the sdist
        run: .venv/bin/python -m hatchling build -d dist
      - name: Build the manual
        run: |
          manual=$(.venv/bin/python -c 'from apiglot.bundled import read_project_url; print(read_project_url("Documentation"))')
          make site ARGS="--strict --site-url ${manual%en/guides/}"
      # Both are uploaded before the next step runs dependencies that are not locked.
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: dist
          path: dist/
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          # deploy-pages refuses a name that two attempts have used.
          name: manual-${{ github.run_attempt }}
          path: site
          include-hidden-files: true
          # As long as a job can be rerun. The default is one day.
          retention-days: 30
      - name: Run the README's commands with the wheel
        run: |
          python -m venv "$RUNNER_TEMP/wheel"
          "$RUNNER_TEMP/wheel/bin/pip" install --quiet dist/*.whl
          APIGLOT_MAINTAINER=true APIGLOT_BIN="$RUNNER_TEMP/wheel/bin" .venv/bin/python -m pytest tests/manual/test_readme.py
  # This job can publish, so it runs none of the repository's code.
  package:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: dist
          path: dist
      - uses: pypa/gh-action-pypi-publish@7245906fb61fa33a13554f9d5fb856fe61758086 # v1.14.3
  # The manual says to install the package by name, so it waits until the package exists.
  manual:
    needs: [build, package]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    permissions:
      pages: write
      id-token: write
    steps:
      - id: deployment
        uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
        with:
          artifact_name: ${{ needs.build.outputs.manual }}
