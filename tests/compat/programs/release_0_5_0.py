"""A program written against release 0.5.0. Run it in an empty directory, with two versions of a CRD as arguments."""

import shutil
import sys
from pathlib import Path

from apiglot import Project

if __name__ == "__main__":
    before, after = sys.argv[1:]
    shutil.copy(after, "lamps.yaml")
    imports = []
    project = Project.create(
        "reference", "lamps.yaml", locales=["en", "uk", "ko"], layout="compact", on_imported=imports.append
    )
    assert len(imports) == 1
    assert Path("reference/locales/uk/LC_MESSAGES/light.po").is_file()

    one, both = project.list_untranslated("uk"), project.list_untranslated(["uk", "ko"], redo=[])
    assert 0 < len(one) < len(both) == len(project.list_untranslated())

    with Path("reference/apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write('outputs: [{format: source, folder: "lamps.{locale}.yaml"}]\n')
    project.reload()
    project.import_and_update()
    assert "The power." in Path("reference/lamps.uk.yaml").read_text(encoding="utf-8")
    assert [finding for finding in project.check() if finding.severity == "error"] == []

    # The field `oil` is removed. That is an error only if the last release has it.
    assert {change.level for change in project.diff(before, api_only=True, released=before).changes} == {"error"}
    assert "error" not in {change.level for change in project.diff(before, api_only=True, released=after).changes}

    teas = Project.create("teas", Path(after).parents[1] / "japanese/tea.yaml", locales=["ja", "en"], site=False)
    assert "茶葉の産地です。" in [entry.msgid for _, entry in teas.list_untranslated("en")]
