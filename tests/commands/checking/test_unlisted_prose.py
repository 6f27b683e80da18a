"""`sync` names the pages with prose that no catalog can translate."""

from tests.i18n.catalog_guides import create_guides, edit_guides
from tests.i18n.projects import run

TABLE = "# Fees\n\n| Plan | Fee |\n|---|---|\n{% if beta -%}\n| Beta | Free |\n{% endif -%}\n"


def test_a_sync_that_changes_something_names_the_line(tmp_path):
    project = create_guides(tmp_path, {"care.md": "# Care\n\n- [x] `wipe`\n\n<script>wipe()</script>\n"})

    printed = edit_guides(project, {"fees.md": TABLE})

    assert "docs/en/guides/fees.md:6: this text is in no message" in printed
    assert "care.md" not in printed
    assert "fees.md" not in run(project, "sync")
