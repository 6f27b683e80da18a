# Publishes the package and the manual from a tag. RELEASING.md has the steps before and after it.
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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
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
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: dist
          path: dist/
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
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
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: dist
          path: dist
      - uses: pypa/gh-action-pypi-publish@dc37677b2e1c63e2034f94d8a5b11f265b73ba33 # v1.14.2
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
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
        with:
          artifact_name: ${{ needs.build.outputs.manual }}
