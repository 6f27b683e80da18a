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
    description: A git revision to compare the API with. By default, nothing is compared.
    default: ""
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
    - uses: actions/setup-python@0b93645e9fea7318ecaed2b359559ac225c90a2b # v5.3.0
      with:
        python-version: ${{ inputs.python }}
    - name: Install Apiglot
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
      if: inputs.base != ''
      shell: bash
      working-directory: ${{ inputs.project }}
      env:
        ACK: ${{ inputs.ack }}
        BASE: ${{ inputs.base }}
        FAIL_ON: ${{ inputs.fail-on }}
      run: apiglot diff "$BASE" ${ACK:+--ack "$ACK"} --format github --fail-on "$FAIL_ON"
    - name: Build the site
      if: inputs.build == 'true'
      shell: bash
      env:
        PROJECT: ${{ inputs.project }}
        SITE: ${{ inputs.site }}
      run: apiglot build --strict --project "$PROJECT" --site "$SITE"
