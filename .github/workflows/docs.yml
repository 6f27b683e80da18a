# A reusable workflow that checks an Apiglot project, reports its API changes and uploads the built site.
# docs/en/guides/ci.md shows how to call it.
#
# GitHub refuses to start a called workflow that requests more than its caller grants, even for a skipped job. So
# neither the workflow nor its comment job declares permissions: the comment job inherits the caller's.
name: docs
on:
  workflow_call:
    inputs:
      project:
        description: The directory that contains apiglot.yml.
        type: string
        default: .
      package:
        description: Where pip gets Apiglot, which is not on PyPI. A git URL, or the path of a wheel in the project.
        type: string
        required: true
      ack:
        description: A file of accepted API changes, relative to the project.
        type: string
        default: ""
      regenerate:
        description: Regenerate catalogs and pages before the check. If false, stale committed files fail the run.
        type: boolean
        default: true
      build:
        description: "Build the site. Set it to false for a project with `site: false`."
        type: boolean
        default: true
      python:
        description: The Python version.
        type: string
        default: "3.12"
      fail-on:
        description: "The lowest level of API change that fails the run: error, warning, info or none."
        type: string
        default: error
      comment:
        description: Whether a pull request gets a comment, which later runs update.
        type: boolean
        default: true
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
        working-directory: ${{ inputs.project }}
    env:
      BASE: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha || github.event.before }}
      ACK: ${{ inputs.ack }}
      FAIL_ON: ${{ inputs.fail-on }}
      PACKAGE: ${{ inputs.package }}
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          # The diff reads the model of the base branch out of git.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@0b93645e9fea7318ecaed2b359559ac225c90a2b # v5.3.0
        with:
          python-version: ${{ inputs.python }}
      - name: Install Apiglot
        run: pip install "$PACKAGE"
      - name: Regenerate catalogs and pages
        if: inputs.regenerate
        run: |
          apiglot update --if-translated
          apiglot generate
          if [ -n "$(git status --porcelain -- '*.pot')" ]; then
            echo "::warning::Translators do not have the latest messages. Run apiglot update and commit the result."
          fi
      - name: Check
        id: check
        if: ${{ !cancelled() }}
        run: apiglot check --format github
      - name: Report API changes
        id: diff
        if: ${{ !cancelled() && env.BASE != '' }}
        run: |
          mkdir -p "$RUNNER_TEMP/apiglot"
          apiglot diff "$BASE" ${ACK:+--ack "$ACK"} --format markdown --fail-on none > "$RUNNER_TEMP/apiglot/comment.md"
          apiglot diff "$BASE" ${ACK:+--ack "$ACK"} --format github --fail-on "$FAIL_ON"
      - name: Build the site
        if: ${{ !cancelled() && inputs.build }}
        run: apiglot build --strict --site "$RUNNER_TEMP/apiglot/site"
      - name: Upload the comment
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@b4b15b8c7c6ac21ea08fcf65892d2ee8f75cf882 # v4.4.3
        with:
          name: apiglot-comment
          path: ${{ runner.temp }}/apiglot/comment.md
          if-no-files-found: ignore
      - name: Upload the site
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@b4b15b8c7c6ac21ea08fcf65892d2ee8f75cf882 # v4.4.3
        with:
          name: apiglot-pages
          path: ${{ runner.temp }}/apiglot/site
          include-hidden-files: true
          if-no-files-found: ignore
  comment:
    needs: check
    # The token of a pull request from a fork is read-only. Its report is in the job summary.
    if: >-
      ${{ !cancelled() && inputs.comment && github.event_name == 'pull_request'
      && github.event.pull_request.head.repo.full_name == github.repository }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    env:
      GH_TOKEN: ${{ github.token }}
      NUMBER: ${{ github.event.pull_request.number }}
      REPOSITORY: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@fa0a91b85d4f404e444e00e005971372dc801d16 # v4.1.8
        with:
          name: apiglot-comment
          path: comment
      - name: Create or update the comment
        shell: bash
        run: |
          skip() {
            echo "::warning::Cannot comment. Grant pull-requests: write, or set comment: false. The report is in the job summary."
            exit 0
          }
          marker='<!-- apiglot diff -->'
          id=$(gh api --paginate "repos/$REPOSITORY/issues/$NUMBER/comments" \
            --jq ".[] | select(.user.type == \"Bot\") | select(.body | startswith(\"$marker\")) | .id" | sed -n 1p) || skip
          if [ -n "$id" ]; then
            gh api --silent --method PATCH "repos/$REPOSITORY/issues/comments/$id" --field body=@comment/comment.md || skip
          else
            gh api --silent --method POST "repos/$REPOSITORY/issues/$NUMBER/comments" --field body=@comment/comment.md || skip
          fi
