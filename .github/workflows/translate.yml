# A reusable workflow that drafts the missing translations of the default branch, and keeps one pull request with them.
# docs/en/guides/machine-translation.md shows how to call it. The caller grants `contents: write` and `pull-requests: write`.
name: translate
on:
  workflow_call:
    inputs:
      package:
        description: The Apiglot that pip installs, such as a git URL or the path of a wheel in the project.
        type: string
        required: true
      base-url:
        description: The endpoint that may receive the key. Without a key, the project's setting is enough.
        type: string
        default: ""
      project:
        description: The directory that contains apiglot.yml.
        type: string
        default: .
      branch:
        description: The branch of the pull request. Each project in a repository needs its own.
        type: string
        default: apiglot/translations
      python:
        description: The Python version.
        type: string
        default: "3.14"
    secrets:
      api-key:
        description: The key of the endpoint.
        required: false
      token:
        description: A token for the push and the pull request. With the default one, a maintainer must approve the checks of the pull request.
        required: false
permissions: {}
jobs:
  draft:
    # Only merged code runs next to the key. `pull_request_target` and `workflow_run` also have the default branch's ref.
    if: >-
      ${{ contains(fromJSON('["push", "schedule", "workflow_dispatch"]'), github.event_name)
      && github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
      && !github.event.repository.fork }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: write
      pull-requests: write
    concurrency:
      group: apiglot-translate-${{ inputs.branch }}
    defaults:
      run:
        shell: bash
        working-directory: ${{ inputs.project }}
    env:
      BASE: ${{ github.ref_name }}
      BRANCH: ${{ inputs.branch }}
      GH_REPO: ${{ github.repository }}
      REGENERATED: Regenerate the translated pages and documents
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The newest commit, because this run may have waited for another.
          ref: ${{ github.ref }}
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: ${{ inputs.python }}
      - name: Install Apiglot
        env:
          PACKAGE: ${{ inputs.package }}
        run: pip install "$PACKAGE" 'openai>=1.60'
      - name: Find the pull request
        id: find
        env:
          GH_TOKEN: ${{ secrets.token || github.token }}
        run: |
          tip=$(git rev-parse --quiet --verify "refs/remotes/origin/$BRANCH" || true)
          # A fork can have a branch of the same name.
          pulls=$(gh pr list --head "$BRANCH" --base "$BASE" --state all --json number,state,headRefOid,isCrossRepository \
            --jq '.[] | select(.isCrossRepository | not) | "\(.state) \(.headRefOid) \(.number)"')
          {
            echo "tip=$tip"
            echo "number=$(awk '$1 == "OPEN" { print $3; exit }' <<< "$pulls")"
            echo "state=$(awk -v tip="$tip" '$2 == tip { print $1; exit }' <<< "$pulls")"
          } >> "$GITHUB_OUTPUT"
      - name: Bring the branch up to date
        id: merge
        env:
          NUMBER: ${{ steps.find.outputs.number }}
          STATE: ${{ steps.find.outputs.state }}
          TIP: ${{ steps.find.outputs.tip }}
        run: |
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          base=$(git rev-parse HEAD)
          # The branch starts anew only if everything on it has been merged.
          if [ -z "$TIP" ] || [ "$STATE" = MERGED ] || git merge-base --is-ancestor "$TIP" "$base"; then
            git checkout --quiet -B "$BRANCH"
          else
            git checkout --quiet -B "$BRANCH" "$TIP"
            if [ -n "$NUMBER" ]; then
              git merge-tree --write-tree HEAD "$base" > /dev/null || echo "publish=true" >> "$GITHUB_OUTPUT"
            elif [ "$STATE" != CLOSED ]; then
              echo "publish=true" >> "$GITHUB_OUTPUT"
            fi
          fi

          # PO files are merged entry by entry. `apiglot update` writes the POT files again.
          git config merge.po.driver "python -P -m apiglot.commands.translating.merge_driver %O %A %B %P"
          git config merge.pot.driver "cp %B %A"
          printf '%s\n' '*.po merge=po' '*.pot merge=pot' >> "$(git rev-parse --git-path info/attributes)"
          # `generate` fails if a reviewer has typed into a translated document.
          has_no_edits() {
            local copy && copy=$(mktemp -d "$RUNNER_TEMP/apiglot-XXXXXX")
            git worktree add --quiet --detach "$copy" HEAD && (cd "$copy/$(git rev-parse --show-prefix)" && apiglot generate --quiet)
          }
          if ! git merge --quiet --no-edit "$base"; then
            # A catalog that only one side still has is kept, so that `apiglot update` can move or archive its texts.
            git status --porcelain -z | while IFS= read -r -d '' line; do
              case $line in UD*.po | DU*.po | UD*.pot | DU*.pot) git add -- ":(top,literal)${line:3}" ;; esac
            done
            # Generated files start again from the default branch, all together, since some have checksums of others.
            git log --no-merges --no-renames --fixed-strings --grep="$REGENERATED" --format= --name-only -z "$base..HEAD" |
              sort -zu > "$RUNNER_TEMP/apiglot-generated"
            git diff --name-only --diff-filter=U -z | sort -zu > "$RUNNER_TEMP/apiglot-conflicts"
            if [ -n "$(comm -z -12 "$RUNNER_TEMP"/apiglot-{generated,conflicts} | tr -d '\0')" ] && has_no_edits; then
              while IFS= read -r -d '' file; do
                git rm --quiet --force --ignore-unmatch -- ":(top,literal)$file"
                if git cat-file -e "$base:$file" 2> /dev/null; then git checkout --quiet "$base" -- ":(top,literal)$file"; fi
              done < "$RUNNER_TEMP/apiglot-generated"
            fi
            if ! git commit --quiet --no-edit; then
              echo "::error::$BRANCH cannot be merged with $BASE, and was not changed. Resolve the conflict on that branch."
              exit 1
            fi
          fi

          apiglot update --quiet
          git ls-files -z --modified --others --exclude-standard -- '*.po' '*.pot' | xargs -0 -r git add --
          git diff --cached --quiet || git commit --quiet --message "Update the translation catalogs"
      - name: Draft translations
        id: draft
        env:
          APIGLOT_API_KEY: ${{ secrets.api-key }}
          APIGLOT_BASE_URL: ${{ inputs.base-url }}
        run: |
          # If the endpoint fails halfway, the finished drafts are still published.
          status=0
          apiglot translate --format markdown > "$RUNNER_TEMP/apiglot-drafts.md" || status=$?
          echo "status=$status" >> "$GITHUB_OUTPUT"
          git ls-files -z --modified --others --exclude-standard -- '*.po' '*.pot' | xargs -0 -r git add --
          if ! git diff --cached --quiet; then
            git commit --quiet --message "Draft translations"
            echo "publish=true" >> "$GITHUB_OUTPUT"
          fi
      - name: Regenerate the outputs
        id: generate
        env:
          STATE: ${{ steps.find.outputs.state }}
        run: |
          list_changes() { git ls-files -z --modified --others --exclude-standard -- :/ | sort -zu; }
          list_changes > "$RUNNER_TEMP/apiglot-before"
          if ! apiglot generate --quiet; then
            echo "::warning::apiglot generate failed, so the pull request has only the catalogs."
            exit 0
          fi
          # Whatever git does not ignore is a committed output. It can be outside the project's directory.
          list_changes | comm -z -13 "$RUNNER_TEMP/apiglot-before" - | xargs -0 -r git --literal-pathspecs add --
          if ! git diff --cached --quiet; then
            git commit --quiet --message "$REGENERATED"
            [ "$STATE" = CLOSED ] || echo "publish=true" >> "$GITHUB_OUTPUT"
          fi
      - name: Open or update the pull request
        if: >-
          steps.merge.outputs.publish == 'true' || steps.draft.outputs.publish == 'true'
          || steps.generate.outputs.publish == 'true'
        env:
          GH_TOKEN: ${{ secrets.token || github.token }}
          TIP: ${{ steps.find.outputs.tip }}
        run: |
          remote() { git -c credential.helper= -c credential.helper='!gh auth git-credential' "$@"; }
          # The lease fails if a reviewer has pushed since the checkout. Their commits are then merged first.
          for attempt in 1 2 3; do
            remote push --quiet --force-with-lease="refs/heads/$BRANCH:$TIP" origin "HEAD:refs/heads/$BRANCH" && break
            [ "$attempt" != 3 ] || exit 1
            TIP=$(remote ls-remote origin "refs/heads/$BRANCH" | cut -f 1)
            if [ -n "$TIP" ]; then
              remote fetch --quiet origin "refs/heads/$BRANCH"
              TIP=$(git rev-parse FETCH_HEAD)
              git merge --quiet --no-edit "$TIP"
            fi
          done

          body=$RUNNER_TEMP/apiglot-drafts.md
          number=$(gh pr list --head "$BRANCH" --base "$BASE" --state open --json number,isCrossRepository \
            --jq 'map(select(.isCrossRepository | not)) | .[0].number // empty')
          if [ -z "$number" ]; then
            gh pr create --head "$BRANCH" --base "$BASE" --title "Draft translations" --body-file "$body"
          elif [ -s "$body" ]; then
            gh pr edit "$number" --body-file "$body"
          fi
      - name: Report failures
        if: steps.draft.outputs.status != '0'
        env:
          STATUS: ${{ steps.draft.outputs.status }}
        run: |
          if [ "$STATUS" != 1 ]; then
            echo "::error::apiglot translate stopped. The step \"Draft translations\" has the reason."
            exit 1
          fi
          echo "::warning::Some messages got no draft. The step \"Draft translations\" lists them."
