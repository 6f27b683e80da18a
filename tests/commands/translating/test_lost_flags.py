"""An export without flags fails `check` if it publishes an outdated text that has another meaning."""

import pytest

from tests.i18n.projects import configure, edit_entry, make_project, po_file, run, write_crd
from tests.support.git_commands import git


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wording", "ignored", "severity"),
    [("is never cold", [], "error"), ("stays cold", [], "warning"), ("is never cold", ["negation-missing"], "warning")],
)
@pytest.mark.parametrize("is_committed", [True, False])
@pytest.mark.ci_each_value
def test_lost_flags_fail_only_if_a_text_has_another_meaning(tmp_path, wording, ignored, severity, is_committed):
    before = {f"shelf{number}": f"Shelf {number} is cold." for number in range(3)}
    project = make_project(tmp_path, "en,de", before)
    configure(project, checks={"ignore": [{"id": check, "reason": "A false alarm."} for check in ignored]})
    for number, english in enumerate(before.values()):
        edit_entry(project, "de", english, msgstr=f"Regal {number} ist kalt.")
    after = {name: english.replace("is cold", wording) for name, english in before.items()}
    run(project, "import", write_crd(project, after), "--update")
    if is_committed:
        git(project, "init", "-q")
        git(project, "add", "-A")
        git(project, "commit", "-qm", "Release")
    flagged = po_file(project, "de").read_text("utf-8")
    lines = flagged.splitlines(keepends=True)
    po_file(project, "de").write_text("".join(line for line in lines if not line.startswith("#")), "utf-8")
    run(project, "update")

    assert f"{severity} flags-lost" in run(project, "check", "--only", "catalogs", code=int(severity == "error"))
    if severity != "error":
        return

    approved = po_file(project, "de").read_text("utf-8")
    restored, corrected = flagged, approved.replace("ist kalt", "ist niemals kalt")
    dismissed = approved.replace("\n\n", "\n\n# apiglot-ignore: negation-missing\n")
    for text in (dismissed, corrected, restored):
        po_file(project, "de").write_text(text, "utf-8")
        run(project, "check", "--only", "catalogs")
