name: Apiglot
description: Checks an Apiglot project and builds its site.
inputs:
  project:
    description: The directory that contains apiglot.yml.
    default: .
  package:
    description: A git URL or wheel to install. By default, the action installs its own copy of Apiglot.
    default: ""
  regenerate:
    description: Regenerate catalogs and pages before the check. If false, stale committed files fail the run.
    default: "true"
  base:
    description: A git revision to compare the API with, such as HEAD^1 in a pull request. By default, nothing is compared.
    default: ""
  diff-artifact:
    description: The name of the artifact with the page diff. If it is empty, nothing is uploaded.
    default: apiglot-diff
  fail-on:
    description: "The lowest level of API change that fails the run: error, warning, info or none."
    default: error
  ack:
    description: A file of accepted API changes, relative to the project.
    default: ""
  python:
    description: The Python version.
    default: "3.12"
  build:
    description: "Build the site. Set it to false for a project with `site: false`."
    default: "true"
  site:
    description: The folder for the built site, relative to the top of the repository.
    default: site
runs:
  using: composite
  steps:
    - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
      with:
        python-version: ${{ inputs.python }}
    - name: Install Apiglot
      id: install
      shell: bash
      env:
        PACKAGE: ${{ inputs.package || github.action_path }}
      run: pip install "$PACKAGE"
    - name: Regenerate catalogs and pages
      if: inputs.regenerate == 'true'
      shell: bash
      working-directory: ${{ inputs.project }}
      run: |
        apiglot update --if-translated
        apiglot generate
    - name: Check
      shell: bash
      env:
        PROJECT: ${{ inputs.project }}
      run: apiglot check --format github --project "$PROJECT"
    - name: Report API changes
      if: ${{ !cancelled() && steps.install.outcome == 'success' && inputs.base != '' }}
      shell: bash
      working-directory: ${{ inputs.project }}
      env:
        ACK: ${{ inputs.ack }}
        BASE: ${{ inputs.base }}
        FAIL_ON: ${{ inputs.fail-on }}
      run: apiglot diff "$BASE" ${ACK:+--ack "$ACK"} --format github --fail-on "$FAIL_ON"
    - name: Render the page diff
      id: pages
      if: ${{ !cancelled() && steps.install.outcome == 'success' && inputs.base != '' && inputs.diff-artifact != '' }}
      shell: bash
      working-directory: ${{ inputs.project }}
      env:
        ACK: ${{ inputs.ack }}
        BASE: ${{ inputs.base }}
      run: apiglot diff "$BASE" ${ACK:+--ack "$ACK"} --format html --fail-on none > "$RUNNER_TEMP/apiglot-diff.html"
    - name: Upload the page diff
      if: ${{ !cancelled() && steps.pages.outcome == 'success' }}
      uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
      with:
        name: ${{ inputs.diff-artifact }}
        path: ${{ runner.temp }}/apiglot-diff.html
        overwrite: true
    - name: Build the site
      if: inputs.build == 'true'
      shell: bash
      env:
        PROJECT: ${{ inputs.project }}
        SITE: ${{ inputs.site }}
      run: apiglot build --strict --project "$PROJECT" --site "$SITE"
