"""A program written against release 0.6.0. Run it in an empty directory, with two versions of a REST API."""

import shutil
import sys
from pathlib import Path

from apiglot import Project

if __name__ == "__main__":
    before, after = sys.argv[1:]
    shutil.copy(after, "api.yaml")
    project = Project.create("reference", "api.yaml", locales=["en", "uk"])

    (place,) = project.update_catalogs(review=["The color of the glaze."], locales=["uk"]).places
    assert (place.locale, place.key) == ("uk", ("", "The color of the glaze."))
    lines = Path("reference", place.file).read_text(encoding="utf-8").splitlines()
    assert "The color of the glaze." in lines[place.line - 1]

    assert "A secret." not in [entry.msgid for _, entry in project.list_untranslated("uk")]
    with Path("reference/apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("show_internal: true\n")
    project.reload()
    project.update_catalogs()
    assert "A secret." in [entry.msgid for _, entry in project.list_untranslated("uk")]

    (removal,) = [change for change in project.diff(before, api_only=True).changes if change.level == "error"]
    assert (removal.deprecated, removal.sunset, removal.unstable) == (True, "2099-01-01", False)
